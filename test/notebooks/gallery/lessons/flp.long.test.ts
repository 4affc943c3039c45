import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const flp = lessonOf('flp').withOptions('without traces', () => ({ shrink: 0, shortest: 0, metrics: ['emitted'] }))

test('10 ms of jitter end the bad night, and 5 ms do not', async () => {
  const ends = flp.edit('[0, 10, 15, 20, 30, 50, 100]', '[5, 10, 200]')
  const decided = "nights.points.map(({ metrics }) => metrics['time to 1 can win']?.count ?? 0)"
  assert.deepEqual(await ends.edit('runs: 10', 'runs: 20').run(decided), [0, 20, 20])
  assert.deepEqual(await ends.edit('runs: 10', 'runs: 1').longer().run(decided), [0, 1, 1])
})

test('over links that take several timeouts, only the coin decides', async () => {
  const slow = (latencyMs: number) => flp.edit('[40, 400, 4000]', `[${latencyMs}]`).edit('runs: 10', 'runs: 20')
  for (const each of [slow(400), ...slow(800).halvedAndDoubled('uniform(10, 110)')])
    assert.deepEqual(
      await each.run("[timeouts, coins].map(({ points }) => points[0].violated['a decision'])"),
      [20, 0],
      each.title,
    )
})

test('with a coin, both survivors of a crash decide', async () => {
  await flp.run(`await simulate(agree('A crash', benOr).with({ properties: () => ({}) }), {
    timeline: ({ at, any }) => [at(2).crash(any('server'))],
    deadlines: {
      decided: within(seconds(4), ({ server }) => server.every((node) => !node.up || node.matches('decided'))),
    },
    runs: 20,
  })`)
})

test('with bounded delays, they also decide from other values', () =>
  flp.edit('Value] = [0, 1, 1]', 'Value] = [0, 0, 1]').run<void>('await check(punctual, { only: promises })'))

test('the exercises reject wrong answers', async () => {
  await flp.assertExercise(1, ['const start = [0, 0, 0]', 'const start = [1, 0, 1]'])
  await flp.assertExercise(2, ['const patience = 30'])
  await flp.assertExercise(3, ["const broken = 'validity'", "const broken = 'somebody decides'"])
})

test('the table also shows a decision for 0', async () => {
  await flp
    .edit('Value] = [0, 1, 1]', 'Value] = [0, 0, 1]')
    .edit('[0, 10, 15, 20, 30, 50, 100]', '[50]')
    .edit("'never'", "assert.fail('The table says never.')")
    .runCell('const nights')
})

test('a fixed timeout as long as the slow links ends the bad night in one round', async () => {
  const fixed = flp.edit('[0, 10, 15, 20, 30, 50, 100]', '[0]').edit('? 10 :', '? 40 :')
  assert.equal(await fixed.run('rounds[0][1]'), 1)
})
