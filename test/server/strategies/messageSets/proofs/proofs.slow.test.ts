import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import { assign, createMachine, setup } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { withImpliedProperty } from '../../../../../server/engine/properties/index.js'
import { checkClosure, checkProof } from '../../../../../server/strategies/messageSets/proofs/checker.js'
import type { ClauseReason } from '../../../../../server/strategies/messageSets/proofs/proof.js'
import { longTest, test } from '../../../../effort.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { checkAt, randomSearches } from '../../../engine/checker/withThresholds.js'
import { election, hasty, leadersIn, voter } from './election.js'
import { finish, outcomesOf, searchedProofs } from './searchedProofs.js'

test('majorities are proved to intersect, and smaller groups are found not to', () => {
  assert.deepEqual(outcomesOf(election(5)), ['proved', 'proved', 'found'])
  assert.deepEqual(outcomesOf(election(4, hasty)), ['found', 'found', 'found'])
})

test('a bound that relates nodes hides no run, and no run leaves it', () => {
  // While the others are at their start, a leader is outside this bound.
  const followed = election(4, hasty).with({
    within: (state) => leadersIn(state) <= state.node.filter((each) => each.matches('follower')).length,
  })
  assert.deepEqual(outcomesOf(followed), ['found', 'found', 'found'])
  assert.deepEqual(outcomesOf(followed.with({ within: (state) => leadersIn(state) <= 1 })), ['left', 'left', 'found'])
})

test('a node restarts before the next one crashes, and no more than `maxDown` are down', () => {
  const machine = createMachine({
    context: { starts: 0 },
    entry: assign({ starts: ({ context }) => Math.min(2, context.starts + 1) }),
  })
  const rolling = protocol({
    name: 'Rolling restart',
    nodes: { node: { machine, count: 6, durable: ['starts'] } },
    faults: { crash: { max: 'unbounded', maxDown: 2 } },
    properties: ({ always, reachable }) => ({
      'all have restarted': reachable(({ node }) => node.every(({ context }) => context.starts === 2)),
      'four are up': always(({ node }) => node.filter(({ up }) => up).length >= 4),
      'five are up': always(({ node }) => node.filter(({ up }) => up).length >= 5),
    }),
  })
  assert.deepEqual(outcomesOf(rolling), ['found', 'proved', 'found'])
})

test('an error counts only if a run leads to it', () => {
  const clash = assign(() => {
    throw new Error('two leaders')
  }) as never
  const outcomes = [voter, hasty].map((machine) =>
    outcomesOf(
      withImpliedProperty({ ...election(5, machine.provide({ actions: { clash } })), properties: {} } as never),
    ),
  )
  assert.deepEqual(outcomes, [['proved'], ['found']])
})

test('no read of a predicate is missed', () => {
  const counter = setup({ types: { context: {} as { n: number } } }).createMachine({
    context: { n: 0 },
    after: { 10: { actions: assign({ n: 1 }) } },
  })
  const orTrue = (read: () => boolean) => {
    try {
      return read()
    } catch {
      return true
    }
  }
  const counters = protocol({
    name: 'counters',
    nodes: { node: { machine: counter, count: 3 } },
    properties: ({ always, step }) => ({
      shared: always(({ node }) => new Set(node.map(({ context }) => context)).size !== 2),
      unchanged: step((before, after) => before.node[0] === after.node[0]),
      caught: always(({ node }) => orTrue(() => node[0].context.n === 0)),
      inspected: always(({ node }) => !inspect(node[0].context).includes('n: 1')),
      described: always(({ node }) => Object.getOwnPropertyDescriptor(node[0].context, 'n')?.value !== 1),
      frozen: always(({ node }) => !Object.isFrozen(node[0]) || node[0].context.n === 0),
      throws: always(({ node }) => node[0].context.n === 0 || node[3].up),
      messages: always(({ messages }) => messages.length === 0),
      action: step((_, __, { type }) => type !== 'timer'),
    }),
  })
  assert.deepEqual(outcomesOf(counters), [...Array(6).fill('found'), 'left', 'left', 'left'])
})

test('a predicate may compare a context with that of a child, but not change objects that outlive it', () => {
  const machine = createMachine({
    context: { n: 0 },
    invoke: { id: 'child', src: createMachine({ context: { n: 1 } }) },
    initial: 'on',
    states: { on: { initial: 'a', states: { a: { after: { 10: 'b' } }, b: { entry: assign({ n: 1 }) } } } },
  })
  const path = new Set<string>()
  const query = { on: '' }
  const declared = protocol({
    name: 'scratch',
    nodes: { node: { machine, count: 2 } },
    properties: ({ always }) => ({
      path: always(({ node: [first] }) => {
        if (path.has(first.id)) return true
        path.add(first.id)
        const { n } = first.context
        path.delete(first.id)
        return n === 0
      }),
      query: always(({ node }) => !['b', 'c'].some((on) => node[0].matches(Object.assign(query, { on })))),
      child: always(({ node }) => node[0].children.child?.context !== node[0].context),
    }),
  })
  assert.deepEqual(outcomesOf(declared), ['left', 'left', 'found'])
})

test('a predicate or a bound that remembers earlier calls is left to the other searches', () => {
  let calls = 0
  const seen = new Set<string>()
  const isNew = (id: string) => !seen.has(id) && Boolean(seen.add(id))
  const declared = protocol({
    name: 'memories',
    nodes: { node: { machine: voter, count: 2 } },
    properties: ({ always }) => ({
      counts: always(() => ++calls < 1e6),
      collects: always(({ node }) => node.every(({ id, matches }) => !matches('leader') || isNew(id))),
      forgets: always(({ node }) => {
        const byValue = new Map<unknown, string[]>()
        for (const { id, value } of node) {
          if (!byValue.has(value)) byValue.set(value, [])
          byValue.get(value)!.push(id)
        }
        return (byValue.get('leader') ?? []).sort().length < 2
      }),
    }),
  })
  assert.deepEqual(outcomesOf(declared), ['left', 'left', 'proved'])
  assert.deepEqual(outcomesOf(declared.with({ within: () => ++calls > 0 })), ['left', 'left', 'left'])
})

function failsWithTwoLeaders(state: Parameters<typeof leadersIn>[0]): boolean {
  if (leadersIn(state) > 1) throw new Error('two leaders')
  return true
}

test('an error of `within` counts only if a run leads to it', () => {
  assert.deepEqual(outcomesOf(election(4).with({ within: failsWithTwoLeaders })), ['proved', 'proved', 'found'])
  assert.throws(() => outcomesOf(election(4, hasty).with({ within: failsWithTwoLeaders })), /two leaders/)
})

longTest('a check fails with an error of `within` that only the search for proofs reaches', async () => {
  const declared = election(7, hasty).with({ within: failsWithTwoLeaders })
  await assert.rejects(check(declared, { threads: 1, states: 200_000 }), {
    name: 'ProtocolError',
    message: /two leaders/,
  })
})

test('the checker refuses a false lemma, a clause that does not follow, and a missing pair', () => {
  const { task } = searchedProofs(election(5) as never)
  const proof = task.proofs.get('one leader')!
  const checkWith = (change: (reason: ClauseReason) => ClauseReason | false) => () => {
    const at = proof.clauses.findIndex(({ reason }) => change(reason))
    const clause = { ...proof.clauses[at], reason: change(proof.clauses[at].reason) as ClauseReason }
    finish(checkProof({ ...proof, clauses: proof.clauses.with(at, clause) }, task.meter))
  }
  assert.throws(
    checkWith((reason) => reason.kind === 'lemma' && { ...reason, lemma: { ...reason.lemma, needs: [], ends: [] } }),
    /a lemma is false/,
  )
  assert.throws(
    checkWith((reason) => reason.kind === 'derived' && { ...reason, from: [] }),
    /does not follow/,
  )
  const { recording } = proof.goal.tables
  const [{ atom }] = recording.messages.values()
  recording.pairs.rows[atom][atom >> 5] &= ~(1 << atom)
  assert.throws(() => finish(checkClosure(recording)), /a pair that is missing/)
})

longTest('a check turns to proofs when message sets do not end soon', async () => {
  const { verdict, properties, statistics, limits } = await check(election(7), { threads: 1 })
  assert.deepEqual([verdict, statistics.complete, limits], ['holds', true, []])
  assert.match(
    properties['one leader'].text,
    /^It holds with any number of messages: proved from \d+ facts? about single nodes\.$/,
  )
  assert.ok(properties['no second leader'].proof && properties['no second leader'].anyMessages)
})

longTest('a proof rules out errors, also if a limit ends the search of all states', async () => {
  const { verdict, assumed } = await check(election(7), { threads: 1, states: 200_000 })
  assert.equal(verdict, 'holds')
  assert.ok(!assumed!.some(({ kind }) => kind === 'partialErrorSearch'))
})

longTest('its counterexamples are short runs of the declared network', async () => {
  const declared = election(7, hasty)
  // Macro steps or a random search would find these runs first.
  const { properties, statistics } = await checkAt({ idle: ['macroSteps', ...randomSearches] }, declared as never, {
    threads: 1,
  })
  assert.ok(statistics.reductions?.proofs)
  for (const { trace } of [properties['one leader'], properties['no second leader']]) {
    assert.equal(trace!.steps.length, 10)
    replay(declared as never, trace!)
  }
})
