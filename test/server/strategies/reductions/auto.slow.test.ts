/** `reductions: 'auto'`: the same verdicts, few states, and reasons for what was not used. */
import assert from 'node:assert/strict'
import { type AnyStateMachine, createMachine } from 'xstate'
import { type PropertyKinds, type Protocol, protocol } from '../../../../protocols/model/index.js'
import type { PropertyReport } from '../../../../server/common/report/report.js'
import { check } from '../../../../server/engine/checker/check.js'
import { raft } from '../../../bench/raft.js'
import { longTest, test } from '../../../effort.js'
import { changRoberts } from '../../../models/changRoberts.js'
import { shardedTickets } from '../../../models/shardedTickets.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'

const ring = (size: number) => changRoberts(Array.from({ length: size }, () => true)) as unknown as Protocol

test('a small state space is searched in full, with the report of a check without reductions', async () => {
  const { statistics, properties } = await check(ring(5), { reductions: 'auto' })
  const plain = await check(ring(5))
  assert.equal(statistics.distinct, plain.statistics.distinct)
  assert.equal(statistics.reductions, undefined)
  assert.deepEqual(properties, plain.properties)
})

longTest('a ring is reduced by partial order, and keeps the shortest runs that were found before', async () => {
  const declared = ring(8)
  const early = ({ member }: { member: readonly { matches(state: string): boolean }[] }) =>
    !member[1]!.matches('candidate')
  const properties = { ...declared.properties, 'the second one never stands': { kind: 'always', predicate: early } }
  const options = { reductions: 'auto', complete: true } as const
  const { statistics, verdict, properties: found } = await check({ ...declared, properties } as never, options)
  assert.equal(verdict, 'violated')
  const { trace, verdict: shortest } = (found as Record<string, PropertyReport>)['the second one never stands']!
  assert.equal(shortest, 'violated')
  assert.equal(trace?.shortest, true)
  assert.ok(statistics.distinct < 10_000)
  const reduced = await check(declared, options)
  assert.equal(reduced.verdict, 'holds')
  assert.equal(reduced.statistics.distinct, 1 + 8 + 36)
  assert.equal(reduced.statistics.reductions?.fullAbove, 100_000)
  assert.match(reduced.statistics.reductions!.refused!.join(), /^The reduction `symmetry` is refused: member1 and/)
})

longTest('equal nodes are reduced by symmetry if partial order leaves too many states', async () => {
  const { statistics, verdict } = await check(twoPhaseCommit(7), { reductions: 'auto' })
  assert.equal(verdict, 'holds')
  assert.equal(statistics.distinct, 920)
  assert.match(statistics.reductions!.refused!.join(), /`partialOrder` is not used: it saves too little/)
})

/** `complete` keeps macro steps and random searches from deciding first. */
const withoutShortcuts = { reductions: 'auto', complete: true } as const

longTest('macro steps decide the invariants of a large search', async () => {
  const { statistics, verdict } = await check(raft({ terms: 2, candidates: 3 }), { reductions: 'auto' })
  assert.deepEqual([verdict, statistics.distinct], ['holds', 184])
})

longTest('few equal nodes are reduced by symmetry only if there is no room for all states', async () => {
  const three = raft({ terms: 2, candidates: 3 }) as unknown as Protocol
  const { statistics: all } = await check(three, withoutShortcuts)
  assert.equal(all.distinct, 285_684)
  assert.equal(all.reductions?.fullAbove, undefined)
  assert.match(all.reductions!.refused!.join(), /`symmetry` is not used: with only 6 renamings/)
  const { statistics, verdict } = await check(three, { ...withoutShortcuts, states: 120_000 })
  assert.equal(verdict, 'holds')
  assert.equal(statistics.distinct, 47_708)
})

longTest(
  'equal nodes of one role are reduced if those of another role differ, together with partial order',
  async () => {
    const machine = createMachine({
      context: ({ input }: { input: object }) => input,
      initial: 'one',
      states: { one: { after: { 10: 'two' } }, two: { after: { 10: 'done' } }, done: {} },
    } as never) as AnyStateMachine
    const workers = protocol({
      name: 'Workers',
      nodes: {
        equal: { machine, count: 8, input: () => ({}) },
        ranked: { machine, count: 3, input: (id: string) => ({ rank: Number(id.slice(-1)) }) },
      },
      properties: ({ noDeadlock }: PropertyKinds<never>) => ({ lives: noDeadlock() }),
    } as never) as unknown as Protocol
    const { statistics, verdict } = await check(workers, { reductions: 'auto', complete: true })
    assert.equal(verdict, 'violated')
    const { symmetry, partialOrder, refused } = statistics.reductions!
    assert.deepEqual(symmetry?.roles, ['equal'])
    // One node after the other takes its two steps.
    assert.equal(statistics.distinct, 1 + 2 * 11)
    assert.equal(partialOrder?.reduced, 2 * 11 - 2)
    assert.match(refused!.join(), /`symmetry` is refused: ranked1 and ranked2 differ at the start/)
  },
)

test('without a reduction, the report says why', async () => {
  const { statistics } = await check(ring(4), { reductions: 'auto', order: 'depth-first' })
  assert.deepEqual(statistics.reductions?.refused, ['No reduction is used: the order is depth-first.'])
})

const workers = (count: number, properties: (kinds: PropertyKinds<never>) => object) => {
  const machine = createMachine({
    initial: 'one',
    states: { one: { after: { 10: 'two' } }, two: { after: { 10: 'done' } }, done: {} },
  })
  return protocol({
    name: 'Workers',
    nodes: { worker: { machine, count } },
    properties,
  } as never) as unknown as Protocol
}

longTest('without the option, a check of very many states chooses partial order', async () => {
  const declared = workers(15, ({ noDeadlock }) => ({ lives: noDeadlock() }))
  const { verdict, statistics, limits } = await check(declared, { complete: true })
  assert.equal(verdict, 'violated')
  assert.deepEqual(limits, [])
  assert.equal(statistics.distinct, 1 + 2 * 15)
  assert.equal(statistics.reductions?.fullAbove, 5_000_000)
  assert.equal(statistics.reductions?.symmetry, undefined)
})

test('without the option or with none, a check of fewer states visits all of them', async () => {
  for (const reductions of [undefined, 'none'] as const) {
    const { statistics } = await check(
      workers(11, () => ({})),
      { reductions, complete: true },
    )
    assert.equal(statistics.distinct, 3 ** 11)
    assert.equal(statistics.reductions, undefined)
  }
})

longTest('the search goes on after its pause, with the same counts for any number of threads', async () => {
  const three = raft({ terms: 2, candidates: 3 }) as unknown as Protocol
  const { statistics: plain } = await check(three, { reductions: 'none' })
  for (const threads of [1, 2]) {
    const { statistics } = await check(three, { ...withoutShortcuts, threads })
    assert.deepEqual(
      [statistics.distinct, statistics.generated, statistics.depth],
      [plain.distinct, plain.generated, plain.depth],
    )
  }
})

longTest('a reduced search that the depth has cut does not replace the search of all states', async () => {
  const declared = workers(14, ({ noDeadlock }) => ({ lives: noDeadlock() }))
  const { statistics, limits } = await check(declared, { reductions: 'auto', depth: 10 })
  assert.deepEqual(
    limits.map(({ limit }) => limit),
    ['depth'],
  )
  assert.deepEqual(statistics.reductions?.symmetry?.roles, ['worker'])
  assert.equal(statistics.reductions?.partialOrder, undefined)
})

longTest('partial order is used for many states if it saves most of the first levels', async () => {
  const { statistics, verdict } = await check(shardedTickets(5) as unknown as Protocol, { reductions: 'auto' })
  assert.equal(verdict, 'holds')
  assert.ok(statistics.distinct > 10_000)
  assert.ok(statistics.reductions?.partialOrder)
})
