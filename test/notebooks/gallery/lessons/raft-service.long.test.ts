import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const service = lessonOf('raft-service').withOptions('few metrics', () => ({ metrics: ['operations'] }))

const latencies = "Object.values(reads).map(({ metrics }) => metrics['latency mean'].mean)"

test('a lease halves the latency of a read', async () => {
  // No step of these runs repeats, which makes them slow. So they are brief.
  const brief = service.edit('duration: seconds(1)', 'duration: seconds(0.75)').edit('think: 40', 'think: 100')
  for (const each of [
    brief.withOptions('5 seeds', () => ({ runs: 5 })),
    ...brief.halvedAndDoubled('uniform(4, 6)'),
    brief.edit('byLease(120)', 'byLease(62)'),
  ]) {
    const [log, confirmation, lease] = await each.run<number[]>(latencies)
    for (const other of [log, confirmation])
      assert.ok(Math.abs(other / lease - 2) < 0.3, `${each.title}: ${other} and ${lease}`)
  }
})

test('only a lease gives stale reads when the clock is set back', async () => {
  for (const setBackMs of [500, 2000]) await service.run(`await cutOff(byLease(120), ${setBackMs}, 'violated')`)
  await service.run("await cutOff(pair, 2000, 'not violated')")
})

test('it serves again after a crash, a partition and a power cut', async () => {
  for (const fault of ["crash('leader')", "partition('leader')", "crash('server').for(100)"])
    await service.run(`
      const sold = within(seconds(2), ({ client }) => client.every(({ context }) => context.result >= 10))
      await simulate(byLease(120), {
        scenario: calm,
        workload: workload.closed({ to: 'client', think: 150, event: ask('add') }),
        timeline: ({ at }) => [at(450).input('server', { type: 'compact' }), at(500).${fault}],
        deadlines: { sold },
      })`)
})

test('exercises 2 and 3 reject wrong answers', async () => {
  await service.edit('runs: 4', 'runs: 1').assertExercise(2, ['const lease = 100', 'const lease = 200'])
  const disk = (key: string) => `nodes: { server: { durable: ['term', 'hasVoted', 'snapshot', '${key}'] } },`
  await service.assertExercise(3, ['commit', 'applied'].map(disk))
})

test('exercise 1 rejects rules that are right only for the first read', async () => {
  // These pass the check in any case, so one term is enough, and much cheaper.
  await service.edit('term <= 2', 'term <= 1').assertExercise(
    1,
    ['echoed > 0', 'reads[0].stamp === echoed'].map(
      (rule) => `const mayAnswer = ({ reads, echoed }) => reads.length > 0 && ${rule}`,
    ),
  )
})

test('the checks that run only on request hold', () =>
  service.run('await check(reading, { states: 80_000 }); await check(compacting)'))
