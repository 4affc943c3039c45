import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Simulation } from '../../../../server/api.js'
import { assertAbove, assertBetween, samplesOf, scalingsOf } from './figures.js'
import { type Lesson, lessonOf } from './lesson.js'

const lesson = lessonOf('grading-service')

const gradingIn = (seconds: number): Lesson => lesson.edit('seconds(1.5)', `seconds(${seconds})`)
const submitting = (perSecond: number): Lesson =>
  lesson.edit(/\b300\b/g, `${300 * perSecond}`).edit('seconds(second)', `seconds(second / ${perSecond})`)
const withTimeToFinish = (variation: Lesson): Lesson => variation.edit('minutes(6)', 'minutes(10)')
const waitingAfter = async (variation: Lesson, night: string): Promise<number> =>
  samplesOf(await variation.run<Simulation>(`await ${night}`), 'submissions waiting').at(-1)!

/** Each with a bound below the share of the instance that hangs. Of two machines, none would remain. */
const nights: (readonly [Lesson, minLost: number])[] = [
  ...[
    ...lesson.variations('at(minutes(4))'),
    lesson.edit('at(minutes(2))', 'at(minutes(1))'),
    gradingIn(0.75),
    gradingIn(1.9),
    withTimeToFinish(gradingIn(3)),
  ].map((each) => [each, 40] as const),
  [lesson.edit('at(minutes(2))', 'at(minutes(4))'), 15],
  [lesson.edit('count: 4', 'count: 8'), 20],
  [submitting(0.5), 20],
  [withTimeToFinish(submitting(2)), 80],
]
const otherIntervals = scalingsOf(lesson, 'interval: seconds(5)').map((each) => [each, 40] as const)

for (const [each, minLost] of [...nights, ...otherIntervals])
  test(`shallow checks lose many submissions, and deep ones few: ${each.title}`, async () => {
    const shallow = await waitingAfter(each, "inInstances('Shallow', instance)")
    assertAbove(shallow, minLost)
    assertBetween(await waitingAfter(each, "inInstances('Deep', honest)"), 1, shallow / 3)
  })

for (const each of [...nights.map(([night]) => night), ...scalingsOf(lesson, 'visibility: seconds(15)', 'pause: 200')])
  test(`the durable queue loses no submission: ${each.title}`, async () => {
    assert.equal(await waitingAfter(each, "inQueue('Durable')"), 0)
  })

test('the health checks never drop a working instance', async () => {
  await lesson.run(`for (const each of [service, wellChecked.with(hanging)])
    await check(each.with({
      properties: ({ always }) => ({
        kept: always(({ balancer: [{ context }], instance }) =>
          instance.every((node) => !node.up || node.matches('stalled') || context.healthy.includes(node.id))),
      }),
    }))`)
})

test('a crash of the queue may repeat a submission, but loses none', async () => {
  await lesson.run(`await check(queueCrashes.with({ nodes: { grader: { count: 2 } }, timing: durable.timing }), {
    only: ['nothing is graded twice'],
    expect: { 'nothing is graded twice': 'violated' },
  })`)
})

test('without its repeated request, a grader waits forever if the queue crashes', async () => {
  await lesson
    .edit(/after: \{ pause: .*/g, '')
    .edit('empty: {}', "empty: { target: 'taking', reenter: true }")
    .run(`await check(queueCrashes, { ...kept, expect: { 'what is accepted is graded': 'violated' } })`)
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [
    'const saving = queue.provide({ actions: { persist: () => {}, show: sync() } })',
    'const saving = queue.provide({ actions: { accept: sync() } })',
  ])
  const done = "enqueue(send('queue1', { type: 'done', work })) // ←"
  const neverDone = [done, ''] as const
  const swapped = [neverDone, ["{ type: 'graded', work }))", `{ type: 'graded', work })); ${done}`]] as const
  const doneLast = [
    'finish: () => {}',
    "finish: send('queue1', ({ context }) => ({ type: 'done', ...context }))",
  ] as const
  await lesson.assertExercise(2, [[], [neverDone], swapped], [neverDone, doneLast])
  await lesson.assertExercise(3, ['const visibility = 60', 'const visibility = 80'])
})

test('"graded twice" tells submissions apart', async () => {
  await lesson.edit('work: 1 }', 'work: 2 }').runCell('A crash between two messages')
  await lesson.run(`await check(durable.with({
    nodes: { grader: { count: 1 } },
    inputs: { queue: [1, 2].map((work) => ({ event: { type: 'add', work }, max: 1 })) },
    faults: { crash: { max: 0 } },
  }), { only: ['nothing is graded twice'] })`)
})
