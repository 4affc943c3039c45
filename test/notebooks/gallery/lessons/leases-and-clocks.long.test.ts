import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('leases-and-clocks')

test('the lease passes on if its holder crashes', () =>
  lesson.run(`await simulate(lease, {
    duration: 2000,
    runs: 20,
    timeline: ({ at }) => [at(20).crash('client1')],
    deadlines: { acts: within(70, ({ client }) => client[1].matches('acting')) },
  })`))

test('with an expiry time, the delay of a grant does not matter', async () => {
  await lesson.edit('delta: 10, skew', 'delta: 20, skew').runCell('check(dated(20))')
})

test('fencing loses no change with crashes if the tokens are on disk', () =>
  lesson.run(`
    await check(fileCrashes.with({ nodes: { file: { durable: ['value', 'newest'] } } }))
    await check(lockCrashes.with({ nodes: { lock: { durable: ['token'] } } }))`))

test('each worker adds one, on a calm day and after a stall', () =>
  lesson.run(`
    for (const timeline of [[], ({ at }) => [at(10).partition('worker1').for(500)]])
      await simulate(safe, {
        timeline,
        runs: 20,
        deadlines: { done: within(1000, ({ file, worker }) =>
          file[0].context.value === 2 && worker.every((node) => node.matches('done'))) },
      })`))

test('a restarted worker loses no change', () =>
  lesson.run("check(safe.with({ faults: { crash: { max: 1, nodes: ['worker'] } } }))"))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const hold = 10', 'const hold = 30'])
  await lesson.assertExercise(2, ['const term = 70', 'const term = 90'])
  await lesson.assertExercise(3, ["nodes: { file: { machine: file, durable: ['writtenBy'] } },"])
})
