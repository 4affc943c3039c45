/**
 * Partial-order reduction: the same verdicts and deadlocks with fewer states, counterexamples that are runs, and
 * reasons for refusals.
 */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, createMachine, setup } from 'xstate'
import {
  type Message,
  type NodeInput,
  type PropertyKinds,
  type Protocol,
  protocol,
  reply,
  send,
  type View,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../../server/engine/search/assemble.js'
import { ReductionRefused } from '../../../../server/engine/search/reductions/refusal.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { raft } from '../../../bench/raft.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { ballot } from '../../../models/ballot.js'
import { changRoberts } from '../../../models/changRoberts.js'
import { dolevKlaweRodeh } from '../../../models/dolevKlaweRodeh.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { isSet } from '../../../oracles/reference/globalState.js'
import { withoutLosses } from '../../../oracles/reference/losses.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { reorderable } from '../../../oracles/reference/reducible.js'
import { replay } from '../../../oracles/reference/replay.js'
import { keyOf } from '../../../oracles/reference/values.js'
import { Counts, seedOr } from '../../../seeded.js'
import { onStuck, reducedBy, type SearchKind } from '../../engine/search/searches.js'

const seed = seedOr(20261121)
const most = 3000

scaledTest('random protocols: the same verdicts and the same stuck states, real runs, no more states', async () => {
  const counts = new Counts({
    compared: effort(11, 209),
    'always holds': effort(0, 27),
    'always violated': effort(1, 13),
    'noDeadlock holds': effort(0, 3),
    'noDeadlock violated': effort(1, 23),
    'quiescent holds': effort(0, 24),
    'quiescent violated': effort(0, 1),
    'reachable holds': effort(0, 4),
    'reachable violated': effort(2, 20),
    smaller: effort(3, 87),
  })
  const property = fc.property(protocolSpec, async (spec) => {
    const declared = protocolOf(reorderable(spec))
    const full = await check(declared, { complete: true, states: most, inFlight: 4 }).catch(() => undefined)
    if (!full?.statistics.complete) return counts.add(full ? 'tooLarge' : 'invalid')
    let reduced: Awaited<ReturnType<typeof check>>
    try {
      reduced = await check(declared, { complete: true, inFlight: 4, reductions: { partialOrder: true } })
    } catch (error) {
      if (error instanceof ReductionRefused) return counts.add('refused')
      throw error
    }
    counts.add('compared')
    assert.ok(reduced.statistics.distinct <= full.statistics.distinct)
    if (reduced.statistics.distinct < full.statistics.distinct) counts.add('smaller')
    for (const [name, { kind, verdict, trace }] of Object.entries(reduced.properties)) {
      assert.equal(verdict, full.properties[name]!.verdict, name)
      counts.add(`${kind} ${verdict}`)
      if (trace) replay(declared, trace)
    }
    if (!reduced.statistics.reductions?.partialOrder) return
    // The check has used partial order, so it has left out the losses, which stuck states could tell.
    const stuck = (create: SearchKind) => [...stuckStates(withoutLosses(declared), create)].sort()
    assert.deepEqual(stuck(reducedBy(coreSearch, { partialOrder: true })), stuck(directSearch))
  })
  await counts.draw(property, { seed, verbose: fc.VerbosityLevel.None })
})

/** Texts of all states in which nothing can happen. */
function stuckStates(declared: Protocol, create: SearchKind): ReadonlySet<string> {
  // Partial order refuses deadlocks in a set of messages.
  if (isSet(declared)) return new Set()
  // The core shows stuck states only if a property is about them.
  const properties = { ...declared.properties, lives: { kind: 'noDeadlock' } }
  const model = pure(() => new Model({ ...declared, properties } as Protocol))
  const found = new Set<string>()
  const search = pure(() => create(model, { inFlight: 4, complete: true }))
  onStuck(search, ({ configuration, network }) => {
    const nodes = model.nodes.map((_, node) => {
      const { up, snapshot, context, timers } = model.localStates.all[configuration[node]!]!
      return [up, snapshot?.value, context, timers.map(({ id }) => id)]
    })
    const messages = [...network].map((mailbox) =>
      Array.from({ length: model.mailboxes.count(mailbox) }, (_, position) => {
        const { from, sent } = model.envelopes.all[model.mailboxes.at(mailbox, position)]!
        return keyOf([from, sent])
      }),
    )
    found.add(keyOf([nodes, model.mailboxes.discipline === 'fifo' ? messages : messages.map((all) => all.sort())]))
  })
  pure(() => search.run(() => 0, 1))
  return found
}

longTest('known models: the same verdicts from considerably fewer states and steps', async () => {
  const sizes = async (declared: Protocol, only?: readonly string[]) => {
    const full = await check(declared, { complete: true, ...(only && { only }) })
    const reduced = await check(declared, { complete: true, ...(only && { only }), reductions: { partialOrder: true } })
    for (const [name, { verdict }] of Object.entries(reduced.properties)) {
      assert.equal(verdict, full.properties[name]!.verdict, name)
    }
    return { full: full.statistics, reduced: reduced.statistics }
  }
  const voted = await sizes(ballot as unknown as Protocol)
  assert.ok(voted.reduced.distinct * 3 < voted.full.distinct, `${voted.reduced.distinct} of ${voted.full.distinct}`)
  assert.ok(voted.reduced.generated * 6 < voted.full.generated)
  const ring = await sizes(changRoberts([true, true, true, true, true]) as unknown as Protocol)
  assert.equal(ring.full.distinct, 875)
  // Each node starts, and each candidacy goes on until it is dropped: one order of these steps is enough.
  assert.equal(ring.reduced.distinct, 1 + 5 + 15)
  const inOrder = await sizes(dolevKlaweRodeh(7) as unknown as Protocol)
  assert.equal(inOrder.full.distinct, 995)
  // Four messages go round the ring, or are replaced at each node: the first two values, the largest one, and the result.
  assert.equal(inOrder.reduced.distinct, 1 + 4 * 7)
})

longTest('a message on a link that nobody had used may come before one that seemed to be the first', async () => {
  const judge = createMachine({ initial: 'open', states: { open: { on: { a: 'a', b: 'b' } }, a: {}, b: {} } })
  const early = createMachine({ entry: send('judge1', { type: 'a' }) })
  const late = createMachine({
    context: { n: 0 },
    on: {
      next: [
        { guard: ({ context }) => context.n === 220, actions: send('judge1', { type: 'b' }) },
        { actions: [assign({ n: ({ context }) => context.n + 1 }), send('relay1', { type: 'next' })] },
      ],
    },
  })
  const relay = createMachine({
    entry: send('late1', { type: 'next' }),
    on: { next: { actions: send('late1', { type: 'next' }) } },
  })
  const declared = protocol({
    name: 'Late link',
    nodes: { judge: { machine: judge }, early: { machine: early }, late: { machine: late }, relay: { machine: relay } },
    network: { order: 'fifo' },
    properties: ({ quiescent }) => ({ 'a comes first': quiescent(({ judge }) => judge[0]!.matches('a')) }),
  })
  const { verdict, statistics } = await check(declared, { reductions: { partialOrder: true } })
  assert.ok(statistics.reductions?.partialOrder)
  assert.equal(verdict, 'violated')
})

test('a step that seemed invisible is seen by a property that reads it only later', async () => {
  const early = createMachine({ initial: 'before', states: { before: { after: { 1: 'after' } }, after: {} } })
  const slow = createMachine({
    context: { n: 0 },
    initial: 'counting',
    states: {
      counting: {
        always: { guard: ({ context }) => context.n === 400, target: 'done' },
        after: { 1: { target: 'counting', reenter: true, actions: assign({ n: ({ context }) => context.n + 1 }) } },
      },
      done: {},
    },
  })
  const declared = protocol({
    name: 'Late read',
    nodes: { early: { machine: early }, slow: { machine: slow } },
    network: { order: 'fifo' },
    properties: ({ always }) => ({
      'early ends first': always(({ early, slow }) => !slow[0]!.matches('done') || early[0]!.matches('after')),
    }),
  })
  const { verdict, statistics, properties } = await check(declared, { reductions: { partialOrder: true } })
  assert.ok(statistics.reductions?.partialOrder)
  assert.equal(verdict, 'violated')
  replay(declared as unknown as Protocol, properties['early ends first'].trace!)
})

interface Asked {
  readonly asked: 'never' | 'once' | 'twice'
}

/** Clients that each ask a server of their own, once for each `go`. */
const pairs = (
  count: number,
  properties: (kinds: PropertyKinds<View<{ server: typeof server; client: ReturnType<typeof clientOf> }>>) => object,
) =>
  protocol({
    name: 'Pairs',
    nodes: { client: { machine: clientOf(), count }, server: { machine: server, count } },
    inputs: { client: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties,
  } as never) as unknown as Protocol

const server = setup({
  types: { context: {} as Asked, events: {} as Message<{ type: 'ask' }> },
}).createMachine({
  context: { asked: 'never' },
  on: {
    ask: {
      actions: [
        assign({ asked: ({ context }) => (context.asked === 'never' ? 'once' : 'twice') }),
        reply({ type: 'answer' }),
      ],
    },
  },
})

const clientOf = () =>
  setup({
    types: {
      context: {} as { server: string },
      events: {} as { type: 'go' } | Message<{ type: 'answer' }>,
      input: {} as NodeInput,
    },
  }).createMachine({
    context: ({ input }) => ({ server: input.id.replace('client', 'server') }),
    initial: 'idle',
    states: {
      idle: { on: { go: { target: 'waiting', actions: send(({ context }) => context.server, { type: 'ask' }) } } },
      waiting: { on: { answer: 'done' } },
      done: {},
    },
  })

test('independent pairs: as many states as one pair has for each, not all their combinations', async () => {
  const count = 5
  const declared = pairs(count, ({ quiescent }) => ({
    'all are done': quiescent(({ client }) => client.every((node) => node.matches('done'))),
  }))
  const full = await check(declared, { complete: true })
  const reduced = await check(declared, { complete: true, reductions: { partialOrder: true } })
  assert.equal(full.statistics.distinct, 4 ** count)
  assert.equal(reduced.statistics.distinct, 3 * count + 1)
  assert.equal(reduced.properties['all are done']!.verdict, 'holds')
  assert.match(reduced.properties['all are done']!.text, /All 16 states that the partial-order reduction leaves/)
})

test('what a property looks at is not put off', async () => {
  // The order of the steps determines if two clients wait at the same time.
  const declared = pairs(3, ({ always, reachable }) => ({
    'two do not wait': always(({ client }) => client.filter((node) => node.matches('waiting')).length < 2),
    'all were asked, none is done': reachable(
      ({ server, client }) =>
        server.every(({ context }) => context.asked === 'once') && client.every((node) => node.value === 'waiting'),
    ),
    'none is asked twice': always(({ server }) => server.every(({ context }) => context.asked !== 'twice')),
  }))
  const { properties } = await check(declared, { complete: true, reductions: { partialOrder: true } })
  assert.equal(properties['two do not wait']!.verdict, 'violated')
  assert.equal(properties['two do not wait']!.trace?.shortest, false)
  assert.equal(properties['all were asked, none is done']!.verdict, 'holds')
  assert.equal(properties['none is asked twice']!.verdict, 'holds')
  for (const { trace } of Object.values(properties)) if (trace) replay(declared, trace)
})

test('messages that a property or a bound looks at are not put off', async () => {
  const declared = pairs(3, ({ always, reachable }) => ({
    'two messages at once': reachable(({ messages }) => messages.length === 2),
    'no question and answer at once': always(
      ({ messages }) => new Set(messages.map(({ message }) => message.type)).size < 2,
    ),
    'all are done': reachable(({ client }) => client.every((node) => node.matches('done'))),
  }))
  const verdicts = async (within?: (view: never) => boolean) => {
    const bounded = { ...declared, ...(within && { within }) } as Protocol
    const full = await check(bounded, { complete: true })
    const { properties } = await check(bounded, { complete: true, reductions: { partialOrder: true } })
    return Object.entries(properties).map(([name, { verdict }]) => {
      assert.equal(verdict, full.properties[name]!.verdict, name)
      return verdict
    })
  }
  assert.deepEqual(await verdicts(), ['holds', 'violated', 'holds'])
  type State = { messages: readonly unknown[]; client: readonly { matches(state: string): boolean }[] }
  const one = (({ messages }: State) => messages.length < 2) as never
  // A mere number of messages excuses no run.
  assert.deepEqual(await verdicts(one), ['unknown', 'violated', 'holds'])
  const noSecond = (({ messages }: State) => messages[1] === undefined) as never
  // These bounds are left by the step that violates the invariant.
  assert.deepEqual(await verdicts(noSecond), ['unknown', 'violated', 'holds'])
  const inTurn = (({ client }: State) => client.filter((node) => node.matches('waiting')).length < 2) as never
  assert.deepEqual(await verdicts(inTurn), ['unknown', 'violated', 'holds'])
  // Steps that the bound does not depend on are still postponed.
  const away = { ...declared, properties: { 'all are done': declared.properties['all are done']! } }
  const lax = { ...away, within: (({ client }: State) => !client[0]!.matches('done')) as never } as Protocol
  const full = await check(lax, { complete: true })
  const reduced = await check(lax, { complete: true, reductions: { partialOrder: true } })
  assert.equal(reduced.verdict, full.verdict)
  assert.ok(reduced.statistics.distinct < full.statistics.distinct)
})

test('an endless loop of one node keeps no other from its steps', async () => {
  const spinning = setup({ types: { events: {} as { type: 'turn' } } }).createMachine({
    initial: 'a',
    states: { a: { on: { turn: 'b' } }, b: { on: { turn: 'a' } } },
  })
  const stepping = setup({ types: { events: {} as { type: 'step' } } }).createMachine({
    initial: 'before',
    states: { before: { on: { step: 'after' } }, after: {} },
  })
  const declared = protocol({
    name: 'Loop',
    nodes: { loop: { machine: spinning }, other: { machine: stepping } },
    inputs: {
      loop: [{ event: { type: 'turn' }, max: 'unbounded' }],
      other: [{ event: { type: 'step' }, max: 'unbounded' }],
    },
    properties: ({ always }) => ({ 'the other stays': always(({ other }) => !other[0]!.matches('after')) }),
  }) as unknown as Protocol
  const { verdict } = await check(declared, { reductions: { partialOrder: true } })
  assert.equal(verdict, 'violated')
})

const refused = (declared: Protocol, why: RegExp) =>
  assert.rejects(check(declared, { reductions: { partialOrder: true } }), (error: Error) => {
    assert.ok(error instanceof ReductionRefused, String(error))
    assert.match(error.message, why)
    return true
  })

test('what it does not preserve is refused with the reason', async () => {
  const property = (properties: Parameters<typeof pairs>[1]) => pairs(2, properties)
  await refused(
    property(({ step }) => ({ slow: step(() => true) })),
    /`partialOrder` is refused: "slow" is about single steps/,
  )
  await refused(
    property(({ eventually }) => ({ ends: eventually(() => true) })),
    /"ends" is a liveness property/,
  )
  await refused(
    property(({ causally }) => ({ ordered: causally(() => true) })),
    /"ordered" follows every message/,
  )
  const fine = property(({ noDeadlock }) => ({ lives: noDeadlock() }))
  const timing = { kind: 'synchronous', delta: 1 } as const
  await refused({ ...fine, timing } as Protocol, /in a protocol with timing, a tick of the clock depends on every node/)
})

test('a protocol in which every step matters is searched without the reduction, and the report says so', async () => {
  const declared = raft({ terms: 2, candidates: 1 }) as unknown as Protocol
  const plain = await check(declared, { complete: true })
  const { statistics, verdict } = await check(declared, { complete: true, reductions: { partialOrder: true } })
  assert.equal(verdict, 'holds')
  assert.equal(statistics.distinct, plain.statistics.distinct)
  assert.equal(statistics.reductions?.partialOrder, undefined)
  assert.match(statistics.reductions!.refused!.join(), /`partialOrder` is not used: it saves too little/)
})

longTest("reductions: 'verify' compares both reductions and reports the sizes", async () => {
  const { statistics, verdict } = await check(twoPhaseCommit(3), { reductions: 'verify' })
  assert.equal(verdict, 'holds')
  const { full, symmetry, partialOrder } = statistics.reductions!
  assert.deepEqual(full, { distinct: 288, generated: 1146 })
  assert.equal(symmetry?.renamings, 6)
  assert.ok(partialOrder!.distinct! <= 288 && partialOrder!.reduced > 0)
})
