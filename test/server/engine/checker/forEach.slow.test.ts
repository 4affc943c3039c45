/** `forEach` with the other features, nested properties, and published results that need both it and fair inputs. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { choose, type Property, type PropertyKinds, protocol, type View } from '../../../../protocols/model/index.js'
import { check, doubt, simulate } from '../../../../server/api.js'

const client = createMachine({
  context: { tickets: 1 },
  initial: 'idle',
  states: {
    idle: { after: { 10: 'waiting' } },
    waiting: { after: { 10: { guard: ({ context }) => context.tickets >= 1, target: 'served' } } },
    served: {},
    lost: {},
  },
})
type State = View<{ client: typeof client }>

const clients = (claim: (kinds: PropertyKinds<State>) => Property<State>) =>
  protocol({
    name: 'Clients',
    nodes: { client: { machine: client, count: 2 } },
    properties: (kinds) => ({ claim: claim(kinds) }),
  })

const isIn = (i: number, name: 'waiting' | 'served' | 'lost') => (state: State) => state.client[i].matches(name)

/** Only the second client has a goal that it never reaches. */
const goalOf = (i: number) => isIn(i, i === 1 ? 'lost' : 'served')

const failing: Record<string, (kinds: PropertyKinds<State>, i: number) => Property<State>> = {
  eventually: ({ eventually }, i) => eventually(goalOf(i)),
  leadsTo: ({ leadsTo }, i) => leadsTo(isIn(i, 'waiting'), goalOf(i)),
  infinitelyOften: ({ infinitelyOften }, i) => infinitelyOften(goalOf(i)),
  stabilizes: ({ stabilizes }, i) => stabilizes(goalOf(i)),
  settles: ({ settles }, i) => settles(goalOf(i)),
  converges: ({ converges }, i) => converges((state) => [goalOf(i)(state), true]),
  always: ({ always }, i) => always(isIn(i, 'served'), goalOf(i)),
  step: ({ step }, i) => step((_, after) => !isIn(i, 'served')(after) || goalOf(i)(after)),
  quiescent: ({ quiescent }, i) => quiescent(goalOf(i)),
  alwaysPossible: ({ alwaysPossible }, i) => alwaysPossible(goalOf(i)),
}

const namesSecond = /^(For client2:|client2[ '])/

for (const [kind, make] of Object.entries(failing)) {
  test(`a check and a simulation name the node that violates ${kind}`, async () => {
    const declared = clients((kinds) => kinds.forEach('client', (i) => make(kinds, i)))
    const { properties, asExpected } = await check(declared, { only: ['claim'], expect: { claim: 'violated' } })
    assert.deepEqual([Object.keys(properties), properties.claim.kind, asExpected], [['claim'], kind, true])
    assert.match(properties.claim.trace!.reason!, namesSecond)
    if (kind === 'alwaysPossible') return
    const simulated = await simulate(declared, { duration: 200, liveness: 100, runs: 1 })
    assert.match(simulated.properties.claim.causes[0].trace!.reason!, namesSecond)
  })
}

test('a simulation without a deadline waits until each instance has come true', async () => {
  const judged = async (goal: typeof goalOf) => {
    const declared = clients(({ forEach, eventually }) => forEach('client', (i) => eventually(goal(i))))
    return (await simulate(declared, { duration: 200, runs: 1 })).properties.claim.judgement
  }
  const inTurn = (i: number) => isIn(0, i === 0 ? 'waiting' : 'served')
  assert.equal(await judged(inTurn), await judged(() => isIn(0, 'served')))
  assert.notEqual(await judged(goalOf), await judged(inTurn))
})

test('the shortest counterexample of all instances is shown, with their values and their own reason', async () => {
  const declared = clients(({ forEach, alwaysPossible }) =>
    forEach(['waiting', 'lost'], (name) =>
      forEach('client', (i, id) => alwaysPossible(isIn(i, name), { because: `${id} is never ${name}.` })),
    ),
  )
  const { steps, reason } = (await check(declared)).properties.claim.trace!
  assert.deepEqual([steps.length, reason], [0, 'For `name = "lost"`, client1: client1 is never lost.'])
})

test('a variant with more nodes has more instances', async () => {
  const two = clients(({ forEach, eventually }) =>
    forEach('client', (i) => eventually(isIn(i, i < 2 ? 'served' : 'lost'))),
  )
  assert.equal((await check(two)).verdict, 'holds')
  assert.equal((await check(two.with({ nodes: { client: { count: 3 } } }))).verdict, 'violated')
})

test('it may test nothing only if the condition of no instance is ever true', async () => {
  const untested = async (asked: typeof goalOf) => {
    const declared = clients(({ forEach, leadsTo }) => forEach('client', (i) => leadsTo(asked(i), isIn(i, 'served'))))
    return (await check(declared)).properties.claim.untested?.filter(({ kind }) => kind === 'condition').length ?? 0
  }
  assert.deepEqual([await untested(goalOf), await untested((i) => isIn(i, 'lost'))], [0, 1])
})

test('symmetry takes an invariant for each node, and refuses liveness', async () => {
  const reductions = { symmetry: true }
  const safe = clients(({ forEach, always }) => forEach('client', (i) => always((state) => !isIn(i, 'lost')(state))))
  const { verdict, statistics } = await check(safe, { reductions })
  assert.deepEqual([verdict, statistics.distinct], ['holds', 6])
  const live = clients(({ forEach, eventually }) => forEach('client', (i) => eventually(isIn(i, 'served'))))
  await assert.rejects(check(live, { reductions }), /"claim" is a liveness property/)
})

test('it kills the mutants that separate properties kill', async () => {
  const joined = clients(({ forEach, eventually }) => forEach('client', (i) => eventually(isIn(i, 'served'))))
  const apart = joined.with({
    properties: ({ eventually }) => ({ claim: eventually(isIn(0, 'served')), other: eventually(isIn(1, 'served')) }),
  })
  const outcomes = async (declared: typeof joined) => (await doubt(declared)).mutants.map(({ outcome }) => outcome)
  const found = await outcomes(joined)
  assert.ok(found.includes('killed'))
  assert.deepEqual(found, await outcomes(apart as never))
})

test('what cannot be one property is refused', () => {
  const p = isIn(0, 'served')
  const refused: [Parameters<typeof clients>[0], RegExp][] = [
    [(k) => k.forEach('server' as never, () => k.always(p)), /over a role \("client"\); it has "server"/],
    [(k) => k.forEach('client', k.always(p) as never), /needs a function that returns a property/],
    [(k) => k.forEach('client', (() => true) as never), /for client1, its result is true/],
    [(k) => k.forEach('client', () => k.reachable(p)), /does not take reachable/],
    [(k) => k.forEach('client', (i) => (i ? k.always(p) : k.eventually(p))), /differs between client1 and client2/],
    [(k) => k.forEach('client', (i) => k.eventually(p, i ? { fairness: { timers: 'none' } } : {})), /differs/],
    [(k) => k.forEach('client', () => k.eventually(true as never)), /"claim" needs a function of the state/],
  ]
  for (const [claim, message] of refused) assert.throws(() => clients(claim), message)
})

test('a property that a predicate takes for a condition is refused', async () => {
  const nested: Parameters<typeof clients>[0][] = [
    (k) => k.always(({ client }) => client.every((node, i) => !node.matches('waiting') || k.eventually(goalOf(i)))),
    (k) => k.eventually(({ client }) => client.some((_, i) => k.always(goalOf(i)))),
    (k) => k.step(() => !k.eventually(goalOf(0))),
    (k) => k.always((() => k.eventually(goalOf(0))) as never),
  ]
  for (const claim of nested) await assert.rejects(check(clients(claim)), /"claim" failed: .* `forEach\(role/)
})

test('a predicate may make a property that it drops, or whose function it calls', async () => {
  const isKept = (state: State) => !isIn(0, 'lost')(state)
  const harmless: Parameters<typeof clients>[0][] = [
    (k) => k.always((state) => ({ unused: k.eventually(isKept), isKept }).isKept(state)),
    (k) =>
      k.always((state) => {
        const made = k.always(isKept)
        return made && made.kind === 'always' && made.predicate(state)
      }),
  ]
  for (const claim of harmless) assert.equal((await check(clients(claim))).verdict, 'holds')
})

/** Merz's simple allocator, with three clients and two resources. A set of resources is a bit mask. */
function allocator(keepsUntilSatisfied: boolean) {
  const ids = [0, 1, 2]
  type Books = { wants: number[]; has: number[] }
  const someOf = (set: number) => choose([1, 2, 3].filter((part) => (part & set) === part))
  const available = ({ wants, has }: Books, c: number) => has.reduce((rest, held) => rest & ~held, wants[c])
  const books = setup({
    types: { context: {} as Books, events: {} as { type: 'request' | 'grant' | 'release' | 'releaseAll'; c: number } },
  }).createMachine({
    context: { wants: [0, 0, 0], has: [0, 0, 0] },
    on: {
      request: {
        guard: ({ context: { wants, has }, event: { c } }) => wants[c] + has[c] === 0,
        actions: assign({ wants: ({ context, event: { c } }) => context.wants.with(c, someOf(3)) }),
      },
      grant: {
        guard: ({ context, event: { c } }) => available(context, c) > 0,
        actions: assign(({ context, context: { wants, has }, event: { c } }) => {
          const granted = someOf(available(context, c))
          return { wants: wants.with(c, wants[c] - granted), has: has.with(c, has[c] + granted) }
        }),
      },
      release: {
        guard: ({ context, event: { c } }) => context.has[c] > 0,
        actions: assign({ has: ({ context: { has }, event: { c } }) => has.with(c, has[c] - someOf(has[c])) }),
      },
      releaseAll: {
        guard: ({ context: { wants, has }, event: { c } }) => has[c] > 0 && !(keepsUntilSatisfied && wants[c] > 0),
        actions: assign({ has: ({ context, event: { c } }) => context.has.with(c, 0) }),
      },
    },
  })
  const max = 'unbounded'
  return protocol({
    name: 'Allocator',
    nodes: { books: { machine: books } },
    inputs: {
      books: ids.flatMap(
        (c) =>
          [
            { event: { type: 'request', c }, max },
            { event: { type: 'grant', c }, max, fairness: 'strong' },
            { event: { type: 'release', c }, max },
            { event: { type: 'releaseAll', c }, max, fairness: 'weak' },
          ] as const,
      ),
    },
    properties: ({ forEach, infinitelyOften, leadsTo }) => ({
      returns: forEach(ids, (c) =>
        leadsTo(
          ({ books: [{ context }] }) => context.wants[c] === 0,
          ({ books: [{ context }] }) => context.has[c] === 0,
        ),
      ),
      obtains: forEach(ids, (c) =>
        forEach([1, 2], (resource) =>
          leadsTo(
            ({ books: [{ context }] }) => (context.wants[c] & resource) > 0,
            ({ books: [{ context }] }) => (context.has[c] & resource) > 0,
          ),
        ),
      ),
      satisfied: forEach(ids, (c) => infinitelyOften(({ books: [{ context }] }) => context.wants[c] === 0)),
    }),
  })
}

const verdictsOf = ({ properties }: Awaited<ReturnType<typeof check>>) =>
  Object.values(properties).map(({ verdict }) => verdict)

test('the allocator has 400 states and serves each client, unless clients keep a part of what they want', async () => {
  const report = await check(allocator(false))
  assert.deepEqual([report.statistics.distinct, verdictsOf(report)], [400, ['holds', 'holds', 'holds']])
  assert.match(report.properties.obtains.text, /inputs of grant with each payload that are possible again and again/)
  assert.deepEqual(verdictsOf(await check(allocator(true))), ['holds', 'violated', 'violated'])
})

/** Dijkstra's ring, from every start. */
function ring(size: number, values: number) {
  const range = (length: number) => Array.from({ length }, (_, index) => index)
  const hasToken = (counters: number[], at: number) => (counters[at] === counters.at(at - 1)) === (at === 0)
  const machine = setup({
    types: { context: {} as { counters: number[] }, events: {} as { type: 'move'; at: number } },
  }).createMachine({
    context: () => ({ counters: range(size).map(() => choose(range(values))) }),
    on: {
      move: {
        guard: ({ context, event }) => hasToken(context.counters, event.at),
        actions: assign(({ context: { counters }, event: { at } }) => ({
          counters: counters.with(at, at === 0 ? (counters[0] + 1) % values : counters[at - 1]),
        })),
      },
    },
  })
  return protocol({
    name: 'Ring',
    nodes: { ring: { machine } },
    inputs: { ring: range(size).map((at) => ({ event: { type: 'move' as const, at }, max: 'unbounded' as const })) },
    fairness: { inputs: 'weak' },
    properties: ({ forEach, infinitelyOften, stabilizes }) => ({
      one: stabilizes(({ ring }) => range(size).filter((at) => hasToken(ring[0].context.counters, at)).length === 1),
      turns: forEach(range(size), (at) => infinitelyOften(({ ring }) => hasToken(ring[0].context.counters, at))),
    }),
  })
}

test('the token ring stabilises from every start, unless its counters have too few values', async () => {
  const report = await check(ring(4, 4))
  assert.deepEqual([report.statistics.distinct, verdictsOf(report)], [4 ** 4, ['holds', 'holds']])
  assert.equal((await check(ring(4, 2))).properties.one.verdict, 'violated')
})
