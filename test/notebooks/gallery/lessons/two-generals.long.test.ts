import { test } from 'node:test'
import type { SweepReport } from '../../../../server/api.js'
import { lessonOf } from './lesson.js'
import { assertShare } from './share.js'

const lesson = lessonOf('two-generals')

test('each change that the text suggests leaves a general alone', async () => {
  await lesson.edit('generals(3)', 'generals(6)').runCell('generals(6)')
  await lesson
    .edit('{ max: 1 }', "'unbounded'")
    .run("await check(repeating(2), { expect: { 'nobody attacks alone': 'violated' } })")
})

test('both properties fail as often as all six copies are captured', async () => {
  const { points } = await lesson.run<SweepReport>('sixCopies')
  for (const { value, runs, violated } of points)
    for (const property of ['nobody attacks alone', 'both attack'])
      assertShare(violated[property] ?? 0, runs, Number(value) ** 6, `${property} at ${value}`)
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [[['number = 0', 'number = 2']]], [['const answer: number = 0', lesson.solution(1)]])
  await lesson.assertExercise(2, ['const enough = 3', 'const enough = 5'])
  await lesson.assertExercise(3, ['mayCharge: () => false,', 'mayCharge: ({ context }) => context.charges <= 1,'])
})
