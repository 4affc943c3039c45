import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { CheckReport, SimulationReport } from '../../../../server/api.js'
import { type Lesson, lessonOf } from './lesson.js'

const lesson = lessonOf('primary-backup')

test('the first counterexample lists the wrong rule, and needs no crash', async () => {
  const [{ properties }] = await lesson.runCell('const eager =')
  const { conditions, steps } = properties['at most one ticket'].trace!
  assert.match(JSON.stringify(conditions), /`context.replicas` \(1\) >= 1/)
  assert.ok(steps.every(({ action }) => action.type !== 'crash'))
})

test('the fix of the first cell holds, after a search of a few hundred states', async () => {
  const { verdict, statistics } = await lesson
    .edit('context.replicas >= 1', 'context.replicas >= 2')
    .run<CheckReport>(`check(boxOffice.with({ nodes: { primary: { machine: eager } } }))`)
  assert.equal(verdict, 'holds')
  assert.ok(statistics.distinct < 1000)
})

const asTold = [
  { at: 0, fault: 'fire', node: 'backup1', timer: 'silence' },
  { at: 0, fault: 'fire', node: 'buyer2', timer: 'timeout' },
]

/** The challenge as a simulation, with the reader's interventions. */
const challenge = (edited: Lesson, interventions: readonly object[], expect = {}) =>
  edited
    .edit('await play(', 'await simulate(')
    .edit('latency: 50 },', `latency: 50 }, ...${JSON.stringify({ interventions, expect })},`)
    .runCell<SimulationReport>('const trusting =')

test('the challenge sells the seat twice if the reader follows its words, and not by itself', async () => {
  await challenge(lesson, asTold, { 'at most one ticket': 'violated' })
  for (const fewer of [[], [asTold[0]], [asTold[1]]]) await challenge(lesson, fewer)
})

test('with the fix of the challenge, the same timers sell the seat once', async () => {
  const fenced = lesson.edit("({ event }) => event.from === 'primary1'", "stateIn('standby')")
  const [{ properties }] = await challenge(fenced, asTold)
  assert.equal(properties['at most one ticket'].judgement, 'not violated')
})

test('the synchronous primary is safe on any network, but waits forever for a backup that stays down', () =>
  lesson.run(`
    const network = { loss: 'unbounded', duplication: { max: 1 } }
    await check(boxOffice.with({ network, faults: { partition: { max: 1 } } }), { only: ['at most one ticket'] })
    await check(boxOffice.with({ faults: { crash: { nodes: ['backup'] } } }), {
      expect: { 'somebody gets the seat': 'violated' },
    })`))

test('only the asynchronous primary sells the seat twice, in half of the runs whose copy is slower than the ticket', async () => {
  for (const each of [lesson, lesson.longer(), ...lesson.halvedAndDoubled('at(200)')])
    await each.run(`
      const [safe, lossy] = Object.values(sales).map(({ points }) =>
        points.map(({ violated }) => violated['at most one ticket'] ?? 0))
      assert.equal(Math.max(...safe), 0)
      const [near, likeTheTicket, , far] = lossy
      assert.ok(near <= 3 && likeTheTicket >= 4 && likeTheTicket < far && far >= 12 && far <= 28, String(lossy))`)
})

test('the synchronous ticket takes a round trip to the backup longer, and its primary crashes too', () =>
  lesson.run(`
    const wait = ({ metrics }) => metrics['time to the primary can sell'].mean
    for (const [index, point] of sales.synchronous.points.entries()) {
      const roundTrip = 2 * Number(point.label)
      assert.ok(Math.abs(wait(point) - wait(sales.asynchronous.points[index]) - roundTrip) < 0.1 * roundTrip)
      assert.equal(point.metrics.crashes.mean, 1)
    }`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [
    "({ primary }) => primary[0].context.owner === 'buyer1',",
    "({ primary, backup }) => [...primary, ...backup].every(({ up, context }) => up && context.owner === 'buyer1'),",
  ])
  const backupWith = (durable: string, rule: string) =>
    `const careful = backupMachine.provide({ guards: { mayStore: ${rule} } })
    const withDisk = boxOffice.with({ nodes: { backup: { machine: careful, durable: [${durable}] } } })`
  await lesson.assertExercise(2, [
    backupWith("'owner'", "stateIn('standby')"),
    backupWith("'owner'", '() => false'),
    backupWith('', '({ context }) => context.owner === null'),
  ])
  await lesson.assertExercise(3, ['const silence = 8', 'const silence = 10'])
})

test('in exercise 3, any silence above 10 ms will do, unless the copy is lost', async () => {
  await lesson.edit('silence = 5', 'silence = 1001').run(`
    await check(punctual, { only: ['at most one ticket'], expect: { 'at most one ticket': 'holds' } })`)
  await lesson.edit('silence = 5', 'silence = 15').run(`
    await check(punctual.with({ network: { loss: { max: 1 } } }), {
      only: ['at most one ticket'], expect: { 'at most one ticket': 'violated' },
    })`)
})
