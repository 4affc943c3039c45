import { test } from 'node:test'
import { assertBetween, sweepMeans } from './figures.js'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('map-reduce')

const jobParameters = ['length: 24', 'parts: 4', 'map: seconds(1)', 'reduce: seconds(0.5)', 'concurrency: 4']

for (const each of lesson.variations(...jobParameters, 'patience: seconds(60)', 'fetchPatience: seconds(1)'))
  test(`the speedup is linear at first, and then falls behind: ${each.title}`, async () => {
    const [one, two, many] = await sweepMeans(each.edit('[1, 2, 4, 8, 12, 24]', '[1, 2, 24]'), 'byWorkers')
    assertBetween(one / two, 1.9, 2.1)
    assertBetween(one / many, 4, 22)
  })

test('without a timeout for map tasks, the job does not end', () =>
  lesson
    .edit(/ *after: \{ timeout: \{ target: 'mapping'.*\n/, '')
    .run(`await check(oneWord, { expect: { 'the job ends': 'violated' } })`))

test('a reduce task that starts too soon commits a total of 1', () =>
  lesson.edit('counts.every(', 'counts.some(').run(`
    const { properties } = await check(oneWord, { expect: { 'the total is right': 'violated' } })
    assert.match(properties['the total is right'].trace.steps.at(-1).text, /commit\\(total 1\\)/)`))

test('on a calm day the job ends without a retry', () =>
  lesson.run(`await check(trying.with({ faults: { crash: { max: 0 } } }), { only: ['the job ends'] })`))

test('words that name members of every object are counted, too', () =>
  lesson.edit("['to be or', 'not to be']", "['constructor __proto__', 'constructor']", 'map-reduce.ts').run(`
    const isCounted = ({ storage: [{ context }] }) =>
      JSON.stringify(Object.entries(context.files[0] ?? {}).sort()) === '[["__proto__",1],["constructor",2]]'
    await check(timely.with({
      faults: { crash: { max: 0 } },
      properties: ({ eventually }) => ({
        'the count is right': timely.properties['the count is right'],
        counted: eventually(isCounted),
      }),
    }))`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const merge = (old) => old', 'const merge = (old, added) => (old + added) / 2'])
  await lesson.assertExercise(2, ['const tries = 0', 'const tries = 1'])
  await lesson.assertExercise(3, ["nodes: { worker: { durable: ['disk'] }, storage: { durable: [] } },"])
})

test('the time of a job is that of its rounds of map and reduce tasks', () =>
  lesson.run(`
    for (const { value, metrics } of byWorkers.points) {
      const explained = 1000 * Math.ceil(24 / value) + 500 * Math.ceil(4 / value)
      assert.ok(Math.abs(metrics['latency mean'].mean / explained - 1) < 0.05, value + ' workers')
    }`))

test('the job also ends after a premature timeout', () =>
  lesson.run(`
    for (const delays of [{ patience: 40 }, { fetchPatience: 60 }])
      await check(timely.with({ delays }), { only: ['the job ends'], states: 100_000 })`))
