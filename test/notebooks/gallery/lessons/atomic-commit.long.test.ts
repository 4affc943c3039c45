import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const commit = lessonOf('atomic-commit')

test('a crash hurts until the slowest decision has arrived, and more often with ten banks', async () => {
  const scaled = (factor: number) =>
    commit
      .edit('uniform(5, 15)', `uniform(${5 * factor}, ${15 * factor})`)
      .edit(/values: \[10, .*\]/, `values: [${[10, 30, 45].map((moment) => moment * factor)}]`)
  for (const each of [scaled(0.5), scaled(2), scaled(1).longer()])
    await each.run(`
      const [two, ten] = Object.values(crashes).map(({ points }) => points.map((at) => at.violated['everybody knows']))
      assert.deepEqual([two[0], ten[0], two[2], ten[2]], [25, 25, 0, 0])
      assert.ok(ten[1] > 0 && two[1] < ten[1])`)
})

test('on a calm day every transfer commits', async () => {
  await commit.run(`await check(twoPhase.with({
    inputs: { bank: [] },
    timing: synchronous({ delta: 50 }),
    properties: ({ eventually }) => ({
      done: eventually(({ bank }) => bank.every((each) => each.matches('committed'))),
    }),
  }))`)
})

test('the exercises reject wrong answers', async () => {
  await commit.assertExercise(1, [
    'const mayChange = (from, to) => from === to',
    "const mayChange = (from, to) => from !== 'abort' || to === 'abort'",
    "const mayChange = (from, to) => from === 'nothing' || to !== 'nothing'",
    "const mayChange = (from, to) => from !== 'commit' || to !== 'abort'",
  ])
  const writes = (...entries: string[]) => `const written = ${JSON.stringify(entries)}`
  await commit.assertExercise(2, [writes('asked', 'commit', 'abort')], writes('asked', 'commit'))
  await commit.assertExercise(2, [writes('commit', 'promised')], writes('commit', 'abort'))
  await commit.assertExercise(3, ['const answer = 160', 'const answer = 180'], 'const answer = 170')
})
