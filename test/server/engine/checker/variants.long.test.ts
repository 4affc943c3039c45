/** Checks that take a property's verdict from a variant of the protocol, and what an `unknown` says about that. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, emit } from 'xstate'
import {
  broadcast,
  type PropertyKinds,
  partiallySynchronous,
  protocol,
  readClock,
  reply,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/report.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { checkAt } from './withThresholds.js'

// biome-ignore lint/suspicious/noExplicitAny: the tests build protocols of several shapes
type Any = any
type Properties = (kinds: PropertyKinds<Any>) => object

const voter = createMachine({
  context: { chosen: null as string | null },
  on: {
    ask: {
      guard: ({ context, event }) => (context.chosen ?? event.from) === event.from,
      actions: [assign({ chosen: ({ event }) => event.from }), reply({ type: 'yes' }), emit({ type: 'asked' })],
    },
  },
})

const candidate = createMachine({
  context: ({ input }: Any) => ({ yes: new Set<string>(), quorum: (input.nodes.voter.length >> 1) + 1 }),
  initial: 'asking',
  states: {
    asking: {
      entry: broadcast({ type: 'ask' }, { to: 'voter' }),
      after: { 100: { target: 'asking', reenter: true } },
      on: { yes: { actions: assign({ yes: ({ context, event }) => new Set(context.yes).add(event.from) }) } },
      always: { guard: ({ context }) => context.yes.size >= context.quorum, target: 'leader' },
    },
    leader: { entry: emit({ type: 'won' }) },
  },
})

const hasOneLeader = ({ candidate }: Any) => candidate.filter((node: Any) => node.matches('leader')).length <= 1

/** Candidates ask again and again, so the network grows forever. */
const election = (changes: object, more: Properties = () => ({}), [candidates, voters] = [2, 1]) =>
  protocol({
    name: 'Election',
    nodes: { candidate: { machine: candidate, count: candidates }, voter: { machine: voter, count: voters } },
    properties: (kinds: Any) => ({ 'one leader': kinds.always(hasOneLeader), ...more(kinds) }),
    ...changes,
  } as Any)

/** One node sends `first` and then `second`, after a long time. */
function pair(changes: object, properties: Properties, onSecond: object = {}) {
  const sends = [send('receiver1', { type: 'first' }), send('receiver1', { type: 'second' })]
  const sender = createMachine({
    initial: 'idle',
    states: { idle: { after: { 500: 'sent' } }, sent: { entry: sends } },
  })
  const receiver = createMachine({
    initial: 'empty',
    states: {
      empty: { on: { first: 'ready', second: { target: 'overtaken', ...onSecond } } },
      ready: {},
      overtaken: {},
    },
  })
  const nodes = { sender: { machine: sender }, receiver: { machine: receiver } }
  return protocol({ name: 'Pair', nodes, properties, ...changes } as Any)
}

const fifo = { network: { order: 'fifo' } }
/** The timer of {@link pair} takes 50 ticks, so the timed model has more than 20 states, and the untimed one fewer. */
const timed = { timing: synchronous({ delta: 10 }) }
const checked = (model: Any, options: CheckOptions = {}) => check(model, { threads: 1, states: 20, ...options })
const verdictsOf = async (model: Any) =>
  Object.values((await checked(model)).properties).map(({ verdict, without = [] }) => [verdict, ...without].join(' '))
const exists = ({ sender }: Any) => sender.length === 1
const isInOrder = ({ receiver }: Any) => !receiver[0].matches('overtaken')

test('a search that `fifo` or a timing makes endless ends with the verdict of the looser model', async () => {
  for (const [changes, without] of [
    [fifo, ['fifo']],
    [{ timing: partiallySynchronous({ delta: 100 }) }, ['timing']],
  ] as const) {
    // Links would decide it under `fifo`.
    const report = await checkAt({ idle: ['links'] }, election(changes) as never, { threads: 1, states: 1_000_000 })
    const { verdict, text, without: lacking } = report.properties['one leader']
    assert.deepEqual([verdict, lacking, report.limits], ['holds', without, []])
    assert.match(
      text,
      /any number of .*messages.* This was checked without (`fifo`|the timing), in a model that has all/,
    )
    assert.equal(report.assumptions.includes('messages between two nodes stay in order'), changes === fifo)
  }
})

test('each property gets the loosest model in which it holds', async () => {
  const model = pair({ ...fifo, ...timed }, ({ always }) => ({ exists: always(exists), ordered: always(isInOrder) }))
  assert.deepEqual(await verdictsOf(model), ['holds fifo timing', 'holds timing'])
})

test('a looser model decides nothing that depends on ticks, deadlocks, goals or the view of the network', async () => {
  const swallowing = (read: (state: Any) => boolean) => (state: Any) => {
    try {
      return read(state)
    } catch {
      return true
    }
  }
  const model = pair(timed, ({ always, step, reachable, quiescent }) => ({
    exists: always(exists),
    stable: always((state) => !state.stabilised || state.sender[0].matches('idle')),
    copied: always(swallowing((state) => !{ ...state }.stabilised || state.sender[0].matches('idle'))),
    contents: always(swallowing(({ messages }) => messages[0]?.message.type !== 'third')),
    ticks: step(({ sender }, _, { type }) => sender[0].matches('idle') || type !== 'tick'),
    goal: reachable(({ sender }) => sender[0].matches('sent')),
    rest: quiescent(exists),
  }))
  assert.deepEqual(await verdictsOf(model), ['holds timing', ...Array(6).fill('unknown')])
})

test('the number of messages is the same in a looser model, unless that keeps them in a set', async () => {
  const few: Properties = ({ always }) => ({ few: always(({ messages }) => messages.length <= 2) })
  assert.deepEqual(await verdictsOf(pair(timed, few)), ['holds timing'])
  assert.deepEqual(await verdictsOf(pair({ ...timed, network: { duplication: 'unbounded' } }, few)), ['unknown'])
})

test('a looser model proves nothing if a condition can tell it apart, or if a node may fail in it', async () => {
  const properties: Properties = ({ always }) => ({ exists: always(exists) })
  const within = ({ stabilised, sender }: Any) => stabilised || sender[0].matches('idle')
  const failing = { actions: assign(() => assert.fail('too early')) }
  for (const [model, reason] of [
    [pair({ ...timed, within }, properties), 'a condition reads `stabilised`'],
    [pair(timed, properties, failing), 'a node may fail without the timing'],
  ] as const) {
    const { verdict, obstacles } = await checked(model)
    assert.deepEqual([verdict, obstacles!.at(-1)], ['unknown', { search: 'looserModel', reason }])
  }
})

test('the timing stays if machines read clocks', async () => {
  const model = pair({ timing: synchronous({ delta: 10, skew: 0 }) }, ({ always }) => ({ exists: always(exists) }), {
    guard: () => readClock() > 0,
  })
  const { verdict, obstacles } = await checked(model)
  assert.deepEqual(
    [verdict, obstacles!.at(-1)],
    ['unknown', { search: 'looserModel', reason: 'machines may read clocks (`skew`)' }],
  )
})

test('an unknown names what has ruled out each stronger search', async () => {
  const report = await checked(pair(timed, ({ always }) => ({ ordered: always(isInOrder) })))
  assert.deepEqual(
    report.obstacles!.map(({ search }) => search).filter((search) => search !== 'macroSteps'),
    ['proofs', 'messageSets', 'symmetry', 'partialOrder', 'looserModel'],
  )
  const text = reportText(report).replace(/\s+/g, ' ')
  assert.match(text, /No proof.* message sets.*: the timing is not asynchronous\./)
  assert.match(text, /No symmetry: no role has several nodes\. No partial order: in a protocol with timing/)
  assert.match(report.limits[0].advice, /No looser model: it is violated without the timing\.$/)
  assert.equal((await checked(pair({}, ({ always }) => ({ exists: always(exists) })))).obstacles, undefined)
})

test('an invariant gets its message sets beside a monitor that counts forever', async () => {
  const counter = createMachine({
    context: { count: 0 },
    on: { asked: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
  })
  const { properties } = await checked(
    election({}, ({ monitor }) => ({ counts: monitor(counter) })),
    { states: 2000 },
  )
  assert.deepEqual([properties['one leader'].verdict, properties['one leader'].anyMessages], ['holds', true])
  assert.equal(properties.counts.verdict, 'unknown')
})

test('an invariant is proved beside a monitor, and the report says that no proof covers the monitor', async () => {
  const once = createMachine({
    initial: 'none',
    states: { none: { on: { won: 'one' } }, one: { on: { won: 'two' } }, two: { tags: 'violation' } },
  })
  const model = election({}, ({ monitor }) => ({ 'won once': monitor(once) }), [3, 7])
  const { properties, obstacles } = await checked(model, { states: 200_000 })
  assert.ok(properties['one leader'].proof)
  assert.equal(properties['won once'].verdict, 'unknown')
  assert.deepEqual(obstacles![0], { search: 'proofs', reason: 'proofs cover only `always`, `reachable` and `step`' })
})

test('a looser model gives no `holds` if it has a violation beyond the bound', async () => {
  const counts = { target: 'counting', reenter: true, actions: assign({ n: ({ context }: Any) => context.n + 1 }) }
  const machine = createMachine({
    context: { n: 0 },
    initial: 'counting',
    states: { counting: { after: { 500: counts } } },
  })
  const model = protocol({
    name: 'Counter',
    nodes: { counter: { machine } },
    ...timed,
    within: ({ counter }) => counter[0].context.n <= 3,
    properties: ({ always }) => ({ low: always(({ counter }) => counter[0].context.n !== 4) }),
  })
  assert.notEqual((await checked(model)).properties.low.verdict, 'holds')
})

test('a condition that only a looser model makes true does not earn a tick', async () => {
  const model = pair({ ...fifo, ...timed }, ({ always }) => ({
    sent: always(
      (state) => !isInOrder(state),
      ({ sender }) => sender[0].matches('sent'),
    ),
  }))
  const { verdict, untested } = (await checked(model)).properties.sent
  assert.deepEqual([verdict, untested!.map(({ kind }) => kind)], ['unknown', ['openPremise']])
})
