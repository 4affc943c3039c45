/** The short path of a node that owns its context gives the same reports, and the same refusals, as interned steps. */
import assert from 'node:assert/strict'
import { existsSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import * as xstate from 'xstate'
import * as library from '../../../../protocols/model/index.js'
import { StepCache } from '../../../../server/tools/simulator/run/memory.js'
import { ringOf } from '../../../bench/simulator/rings.js'
import { effort, scaledTest, test, trials } from '../../../effort.js'
import { protocolSpec } from '../../../oracles/laws/random/drawProtocols.js'
import { protocolOf } from '../../../oracles/laws/random/protocols.js'
import { declaredWorld, forSimulation } from '../../../oracles/laws/runsAreRuns.js'
import { owning } from '../../../oracles/laws/simulations/owning.js'
import { seedOr } from '../../../seeded.js'
import { withHeartbeat } from './heartbeat.js'
import { compared, outcomeOf } from './ownedOrNot.js'

const { assign, createMachine } = xstate
const enqueueActions = xstate.enqueueActions<xstate.MachineContext, xstate.AnyEventObject, undefined>
const { broadcast, exponential, protocol, readClock, reply, send } = library

scaledTest('owning its context changes no run of a random protocol that assigns', async () => {
  const count = effort(24, 400)
  let [owned, passing] = [0, 0]
  for (const [seed, drawn] of (await fc.sample(protocolSpec, { seed: seedOr(1), numRuns: count })).entries()) {
    // Properties would intern the contexts that they see.
    const spec = { ...withHeartbeat(forSimulation(drawn)), ...(seed % 3 > 0 && { properties: [] }), fuel: 25 }
    const duration = spec.network.duplication === 'unbounded' ? 60 : 400
    const options = { ...declaredWorld(spec, seed), metrics: true, runs: 2, duration }
    const { ownedSteps, passingMessages } = await compared(protocolOf(spec), options, `protocol ${seed}`)
    if (ownedSteps > 10) owned++
    if (passingMessages > 10) passing++
  }
  assert.ok(owned >= count / 2 && passing >= count / 4, `${owned} had many owned steps, ${passing} passing messages`)
})

for (const kind of ['context', 'messages', 'timers'] as const)
  test(`owning its context changes no run of a ring that counts: ${kind}`, async () => {
    const { ownedSteps, passingMessages } = await compared(ringOf(xstate, library, 5, kind), { duration: 6000 })
    assert.ok(ownedSteps > 8000 && passingMessages > 8000, `${ownedSteps} steps, ${passingMessages} messages`)
  })

test('passing messages and owned timers outlast a renewal of the tables', async (context) => {
  let asked = 0
  context.mock.getter(StepCache.prototype, 'isFull', () => ++asked % 13 === 0)
  const { renewals, passingMessages } = await compared(ringOf(xstate, library, 5, 'timers'), { duration: 600 })
  assert.ok(renewals > 5 && passingMessages > 500, `${renewals} renewals, ${passingMessages} messages`)
})

interface Args {
  context: { count: number; list: object[]; kept: unknown }
  event: { type: string; count?: number }
}

/** Two nodes that count, and call `late` only long after they have come to own their contexts. */
function pairWith(place: 'context' | 'message', late: (args: Args) => unknown, more: unknown[] = []): library.Protocol {
  const valueIn = (here: typeof place, args: Args) => (here === place && args.context.count > 600 ? late(args) : 0)
  const pass = send(
    ({ self }) => (self.id === 'node1' ? 'node2' : 'node1'),
    (args) => ({ type: 'token', count: args.context.count, load: valueIn('message', args as never) }),
  )
  const count = assign({ count: ({ context }) => context.count + 1, kept: (args) => valueIn('context', args as never) })
  const machine = createMachine({
    context: () => ({ count: 0, list: [{ id: 1 }], kept: 0 }),
    entry: pass,
    on: { token: { actions: [count, pass, ...more] } },
  } as never)
  return protocol({ name: 'A pair', nodes: { node: { machine, count: 2 } } }) as library.Protocol
}

function* naturals(): Generator<number> {
  for (let next = 0; ; next++) yield next
}
const hidden = naturals()

const lateSteps: Record<string, (args: Args) => unknown> = {
  'a write to the context': ({ context }) => context.count++,
  'a write to a list': ({ context }) => context.list.push({ id: context.count }),
  'a write to the message': ({ event }) => event.count!++,
  'the clock': () => readClock(),
  'collections and odd numbers': ({ context }) =>
    [Number.NaN, -0, 0, new Set([context.count]), Array(2)][context.count % 5],
}

const notPlain: Record<string, [late: () => unknown, refusal: RegExp]> = {
  'a function': [() => () => 0, /^node\d.* is a new function/],
  'a symbol as a key': [() => ({ [Symbol.iterator]: 1 }), /^node\d.* has a symbol as a key/],
}

async function assertRefused(model: library.Protocol, expected: RegExp, duration: number): Promise<void> {
  for (const when of ['never', 'soon'] as const)
    assert.match((await owning(when, () => outcomeOf(model, { duration }))).refusal ?? 'no refusal', expected)
}

for (const place of ['context', 'message'] as const) {
  for (const [name, late] of Object.entries(lateSteps))
    test(`an owned step that computes its ${place} notices ${name}`, async () => {
      const { report, refusal, ownedSteps } = await compared(pairWith(place, late), { duration: 2500 })
      assert.ok(report && ownedSteps > 1300, refusal ?? `${ownedSteps} steps`)
    })

  test(`hidden state in the ${place} of an owned node is noticed by the next step that runs as in a check`, () =>
    assertRefused(
      pairWith(place, () => hidden.next().value),
      /the same step gave two different results/,
      2000,
    ))
}

for (const [name, [late, expected]] of Object.entries(notPlain)) {
  test(`an owned step that sends ${name} is refused at once`, async () => {
    const { refusal, ownedSteps } = await compared(pairWith('message', late), { duration: 2500 })
    assert.match(refusal!, expected)
    assert.ok(ownedSteps > 1000, `${ownedSteps} steps`)
  })

  test(`an owned node that holds ${name} is refused when its context is next counted or interned`, async () => {
    for (const from of [600, 1500])
      await assertRefused(
        pairWith('context', ({ context }) => context.count > from && late()),
        expected,
        from === 600 ? 2000 : 8000,
      )
  })
}

test('an owned, compiled step skips an action with a real effect', async () => {
  const file = join(tmpdir(), `short-steps-${process.pid}`)
  const save = () => writeFileSync(file, 'has run')
  const late = enqueueActions(({ context, enqueue }) => {
    if (context.count > 50) enqueue(save)
  })
  const model = pairWith('context', () => 0, [save, late])
  const { report, ownedSteps, compiledSteps } = await compared(model, { duration: 500 })
  assert.ok(report && ownedSteps > 200 && compiledSteps > 200, `${ownedSteps} owned, ${compiledSteps} compiled`)
  assert.equal(existsSync(file), false)
})

/** What a step does to a timer. */
const timerOrder = fc.record({
  does: fc.constantFrom('restart', 'restart', 'restart', 'cancel', 'set', 'set and cancel', 'set without id'),
  key: fc.nat(11),
  delay: fc.constantFrom(0, 5, 10, 10, 40, 90),
})

scaledTest('owning its context changes no run with many timers', async () => {
  const plans = fc.record({
    steps: fc.array(fc.array(timerOrder, { maxLength: 4 }), { minLength: 8, maxLength: 20 }),
    areKeyed: fc.boolean(),
    last: fc.constantFrom(40, 1000),
  })
  const drawn = await fc.sample(plans, { seed: seedOr(1), numRuns: trials(100) })
  for (const [seed, { steps, areKeyed, last }] of drawn.entries()) {
    const work = enqueueActions(({ context: { count }, event, enqueue }) => {
      enqueue.assign({ count: count + 1 })
      enqueue(send('sink1', { type: 'rang', count, timer: event.key, setAt: event.count }))
      // Only every other ring sets timers, so that they do not multiply.
      if (event.type === 'ring' && (count % 2 || count > 150)) return
      for (const { does, key, delay } of steps[count % steps.length]) {
        const id = does === 'set without id' && !areKeyed ? undefined : `t${key}`
        if (areKeyed || does === 'restart' || does === 'cancel') enqueue.cancel(`t${key}`)
        if (does !== 'cancel') enqueue.raise({ type: 'ring', key, count }, { delay, id })
        if (does === 'set and cancel') enqueue.cancel(`t${key}`)
      }
    })
    const machine = createMachine({
      context: { count: 0 },
      initial: 'on',
      states: {
        on: {
          after: { 7: { target: 'on', reenter: true, actions: work } },
          on: { ring: { actions: work } },
          always: { guard: ({ context }: Args) => context.count >= last, target: 'off' },
        },
        off: { type: 'final' },
      },
    } as never)
    const nodes = { clock: { machine }, sink: { machine: createMachine({ on: { rang: {} } }) } }
    const model = protocol({ name: 'Timers', nodes }) as library.Protocol
    const { report, ownedSteps } = await compared(model, { duration: 500, metrics: true }, `plan ${seed}`)
    assert.ok(report && ownedSteps > 20, `${ownedSteps} steps in plan ${seed}`)
  }
})

interface Gossip {
  messages: { message: { type: string; list?: number[] } }[]
}

/** Each node tells the others a list. They change it, and answer with all that they have heard. */
function gossipWith(more: object = {}): library.Protocol {
  const tell = broadcast(({ context }) => ({ type: 'tell', list: context.list }))
  const hear = enqueueActions(({ context, event, enqueue }) => {
    event.list.push(context.list[0])
    context.list[1] = (context.list[1] * 31 + event.list.length + event.list[0]) % 1009
    enqueue(reply({ type: 'heard', list: event.list }) as never)
  })
  const machine = createMachine({
    context: () => ({ list: [0, 0] }),
    initial: 'on',
    on: {
      tell: { actions: hear },
      heard: { actions: ({ context }: { context: { list: number[] } }) => void context.list[0]++ },
    },
    states: { on: { after: { 10: { target: 'on', reenter: true, actions: tell } } } },
  } as never)
  return protocol({ name: 'Gossip', nodes: { node: { machine, count: 3 } }, ...more } as never) as library.Protocol
}

const unreliable = { network: { loss: 'unbounded', duplication: 'unbounded' } }
const stormy = { network: { latency: exponential(15), loss: 0.2, duplication: 0.3 } }
const isBelow = (limit: number) => (state: Gossip) => state.messages.every(({ message }) => message.list![0] < limit)
const claiming = (kind: string, predicate: (before: Gossip, after: Gossip) => boolean) => ({
  properties: (kinds: Record<string, (predicate: unknown) => unknown>) => ({ claim: kinds[kind](predicate) }),
})

const networks: Record<string, [more: object, options: object, judgement?: string]> = {
  'duplicates and losses': [unreliable, stormy],
  'a crash': [{}, { timeline: ({ at }: never) => [(at as CallableFunction)(200).crash('node2').for(50)] }],
  'an invariant on messages': [{ ...unreliable, ...claiming('always', isBelow(40)) }, stormy, 'violated'],
  'a step property on messages': [
    { ...unreliable, ...claiming('step', (before, after) => isBelow(40)(after) || !isBelow(40)(before)) },
    stormy,
    'violated',
  ],
}

for (const [name, [more, options, judgement]] of Object.entries(networks))
  test(`passing messages change no run with ${name}`, async () => {
    const { report, refusal, passingMessages } = await compared(gossipWith(more), {
      duration: 500,
      metrics: true,
      ...options,
    })
    assert.ok(report && passingMessages > 100, refusal ?? `${passingMessages} messages`)
    assert.equal(report.properties.claim?.judgement, judgement)
  })

/** Two nodes that pass a token, and change sides with each step. After 1,500 steps, the first one is late. */
function flipping(invariant: (nodes: library.NodeView<xstate.AnyStateMachine>[]) => boolean): library.Protocol {
  const pass = send(({ self }) => (self.id === 'node1' ? 'node2' : 'node1'), { type: 'token' })
  const count = assign({ count: ({ context }) => context.count + 1 })
  const machine = createMachine({
    context: ({ input }) => ({ count: 0, limit: input.id === 'node1' ? 1500 : 3000 }),
    entry: pass,
    type: 'parallel',
    states: {
      side: {
        initial: 'left',
        states: {
          left: { on: { token: { target: 'right', actions: [count, pass] } } },
          right: { on: { token: { target: 'left', actions: [count, pass] } } },
        },
      },
      age: {
        initial: 'early',
        states: {
          early: { always: { guard: ({ context }) => context.count > context.limit, target: 'late' } },
          late: {},
        },
      },
    },
  } as never)
  return protocol({
    name: 'Flipping',
    nodes: { node: { machine, count: 2 } },
    properties: ({ always }) => ({ invariant: always(({ node }) => invariant(node as never)) }),
  }) as library.Protocol
}

const lateViolations: Record<string, Parameters<typeof flipping>[0]> = {
  'the states of one node': ([one]) => !one.matches({ age: 'late' }),
  'a context, too': ([one]) => one.matches({ side: 'left' }) || one.context.count < 1000,
  'the states of two nodes': ([one, other]) => {
    const isLate = one.matches({ age: 'late' })
    return other.matches({ age: 'late' }) === other.matches({ age: 'early' }) || !isLate
  },
}

for (const [name, invariant] of Object.entries(lateViolations))
  test(`a property that reads ${name} is violated in the first state in which it is false`, async () => {
    const violation = async (when: 'never' | 'soon', judged: typeof invariant) => {
      const { report } = await owning(when, () => outcomeOf(flipping(judged), { duration: 10_000 }))
      return report!.runs[0].violations[0]?.at
    }
    // A function that asks a guard runs after every event.
    const expected = await violation(
      'never',
      (nodes) => nodes.every((node) => node.can({ type: 'token' })) && invariant(nodes),
    )
    assert.ok(expected > 0)
    assert.equal(await violation('soon', invariant), expected)
  })
