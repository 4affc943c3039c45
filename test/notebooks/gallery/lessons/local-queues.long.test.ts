import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Simulation, SweepReport } from '../../../../server/api.js'
import { assertAbove, assertBetween, meansOf } from './figures.js'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('local-queues')

const ofBursts = ['constant(5000)', 'constant(20)', 'count: 100', '500:']
const ofShop = ['service: 50', 'latency: 1', 'places(100)']

for (const each of lesson.variations(...ofBursts, ...ofShop))
  test(`without room in the queue, a ticket takes at least twice as long: ${each.title}`, async () => {
    const [roomy, full] = await each.run<Simulation[]>('Object.values(bursting)')
    assertAbove(full.metrics['latency p50'].mean, 2 * roomy.metrics['latency p50'].mean)
  })

test('with larger or more frequent bursts, that shop sells fewer tickets', async () => {
  for (const each of [lesson.edit('constant(20)', 'constant(40)'), lesson.edit('constant(5000)', 'constant(2500)')]) {
    const [roomy, full] = await each.run<Simulation[]>('Object.values(bursting)')
    assertAbove(roomy.metrics['operations answered'].mean, full.metrics['operations answered'].mean)
  }
})

for (const each of lesson.edit('[1, 2, 3, 4, 6, 12]', '[1, 2]').variations('120 /', "buyers', 12"))
  test(`stages multiply the throughput, and do not help a single buyer: ${each.title}`, async () => {
    const [alone, crowd] = await each.run<SweepReport[]>('Object.values(pipelines)')
    assert.equal(new Set(meansOf(alone, 'latency mean')).size, 1)
    const [one, two] = meansOf(crowd, 'operations per second')
    assertBetween(two / one, 1.95, 2.05)
    const [slow, quick] = meansOf(crowd, 'latency mean')
    assertAbove(slow, quick)
  })

test('more stages than buyers add no throughput', async () => {
  const sweep = await lesson.edit('[1, 2, 3, 4, 6, 12]', '[2, 4]').run<SweepReport>("await byStages('Two buyers', 2)")
  const [two, four] = meansOf(sweep, 'operations per second')
  assertBetween(four / two, 0.99, 1.01)
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const answer = 2', 'const answer = 4'])
  await lesson.assertExercise(2, ["nodes: { receiver: { durable: ['customer'] } },"])
  await lesson.assertExercise(3, ['const threads = [1, 1, 2]', 'const threads = [2, 2, 1]'])
})

test('the gap closes with a small burst, or a pause as long as the work on two tickets', async () => {
  for (const each of [lesson.edit('constant(20)', 'constant(4)'), lesson.edit('500:', '100:')]) {
    const [roomy, full] = await each.run<Simulation[]>('Object.values(bursting)')
    assertBetween(full.metrics['latency p50'].mean / roomy.metrics['latency p50'].mean, 0.9, 1.1)
  }
})
