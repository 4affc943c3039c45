import { test } from 'node:test'
import type { SweepReport } from '../../../../server/api.js'
import { assertBetween, meansOf, scalingsOf } from './figures.js'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('streaming-queries')

// Service times are constant, so a seed changes only a few milliseconds of latency.
for (const each of scalingsOf(lesson, 'length: 100', 'row: 10', 'for(50)'))
  test(`streaming is three times as fast, and a crash nearly doubles its work: ${each.title}`, async () => {
    const costs = await each.run<SweepReport>('costs')
    const [streaming, streamingCrashed, staged, stagedCrashed] = meansOf(costs, 'latency mean')
    assertBetween(staged / streaming, 2.7, 3.1)
    for (const delay of [streamingCrashed - streaming, stagedCrashed - staged])
      assertBetween(delay / streaming, 0.8, 1.2)
    const rows = meansOf(costs, 'rows processed')
    assertBetween(rows[1] / rows[0], 1.8, 2)
    assertBetween(rows[3] / rows[2], 1.1, 4 / 3)
  })

test('on a calm day no stage is repeated', async () => {
  const calm = lesson.edit('max: 1', 'max: 0').edit('.length + 1', '.length')
  await calm.run('check(staged)')
  // This plan has a single stage, so `attempt` never changes.
  await calm.run("check(streaming, { expect: { 'one retry is enough': 'vacuous' } })")
})

test('both plans survive a second crash, with a second retry', async () => {
  await lesson.edit('max: 1', 'max: 2').edit('.length + 1', '.length + 2').runCell('check(staged)')
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [[['() => {}', 'assign({ stored: [] })']]])
  await lesson.assertExercise(2, [[['() => {}', 'assign({ total: ({ context }) => context.total })']]])
  await lesson.assertExercise(3, ['const stages = plans.staged', "const stages = [['price1'], ['sum1']]"])
  await lesson.assertExercise(3, [], "const stages = [['filter1'], ['price1', 'sum1']]")
})
