/**
 * In most random protocols, little happens within the few levels that the reference searches. These are tiny, but most
 * events have an effect, and most searches are complete. So faults, time and fairness decide their verdicts.
 */
import * as fc from 'fast-check'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import { type Machines, type Protocol, protocol, send, synchronous } from '../../../protocols/model/index.js'
import { effort, scaledTest } from '../../effort.js'
import { Counts, seedOr } from '../../seeded.js'
import { agree } from '../reference/agreement.js'
import type { AnyView } from '../reference/view.js'
import { shrinksFailures } from '../shrinking.js'

const places = ['s0', 's1', 'away'] as const
const move = fc.record({ to: fc.constantFrom(...places, 'history'), flips: fc.constantFrom(false, false, true) })
const maybeMove = fc.option(move, { freq: 3 })
const state = fc.record({ timer: maybeMove, ping: maybeMove, go: maybeMove })
const level = fc.constantFrom('weak', 'weak', 'strong', 'none')

const worlds = {
  'no fault': {},
  'a crash': { faults: { crash: { max: 1, restart: true } } },
  'a partition': { faults: { partition: { max: 1 } } },
  'a loss': { network: { loss: { max: 1 } } },
  duplicates: { network: { duplication: 'unbounded' } },
  'a bound': { within: ({ a }: AnyView) => !a[0].context.kept },
  'a timing': { timing: synchronous({ delta: 20, tick: 10 }) },
} as const

const spec = fc.record({
  states: fc.tuple(state, state, state),
  pings: fc.constantFrom(1, 1, 2),
  inputs: fc.constantFrom<1 | 'unbounded'>(1, 'unbounded'),
  fairness: fc.record({ timers: level, deliveries: level, inputs: level }),
})

type Drawn<T> = T extends fc.Arbitrary<infer Value> ? Value : never

const flip = assign(({ context }) => ({ kept: !context.kept, lost: !context.lost }))

function machineOf(states: readonly Drawn<typeof state>[]): AnyStateMachine {
  const transition = ({ to, flips }: Drawn<typeof move>) => ({
    target: `#${to}`,
    reenter: true,
    actions: flips ? [flip] : [],
  })
  const [s0, s1, away] = states.map(({ timer, ping, go }, at) => ({
    id: places[at],
    tags: places[at],
    after: timer ? { 20: transition(timer) } : {},
    on: { ...(ping && { ping: transition(ping) }), ...(go && { go: transition(go) }) },
  }))
  const home = { initial: 's0', states: { s0, s1, history: { id: 'history', type: 'history' } } }
  return createMachine({
    context: { kept: false, lost: false },
    initial: 'home',
    states: { home, away },
  } as never) as never
}

function protocolOf({ states, pings, inputs, fairness }: Drawn<typeof spec>, world: object): Protocol {
  const sender = createMachine({ entry: Array(pings).fill(send('a1', { type: 'ping' })) })
  return protocol<Machines, string>({
    name: 'Busy',
    nodes: { a: { machine: machineOf(states), durable: ['kept'] }, b: { machine: sender } },
    inputs: { a: [{ event: { type: 'go' }, max: inputs }] },
    ...world,
    fairness,
    properties: ({ always, alwaysPossible, eventually, infinitelyOften, noDeadlock }) => ({
      'in flight': always(({ a, messages }) => messages.length > 0 || !a[0].hasTag('s0')),
      moves: noDeadlock(),
      'may return': alwaysPossible(({ a }) => a[0].hasTag('s0')),
      leaves: eventually(({ a }) => a[0].hasTag('away')),
      'is often in s0': infinitelyOften(({ a }) => a[0].hasTag('s0')),
      'is often elsewhere': infinitelyOften(({ a }) => !a[0].hasTag('s0')),
    }),
  }) as Protocol
}

for (const [index, [name, world]] of Object.entries(worlds).entries()) {
  scaledTest(`the checker and the reference agree on tiny, busy protocols with ${name}`, async () => {
    const counts = new Counts({ compared: effort(6, 60) })
    const agrees = fc.property(spec, async (drawn) => {
      if (await agree(protocolOf(drawn, world), 2, 60)) counts.add('compared')
    })
    await counts.draw(agrees, {
      seed: seedOr(index),
      plugins: [fc.unbiased()],
      endOnFailure: !shrinksFailures,
    })
  })
}
