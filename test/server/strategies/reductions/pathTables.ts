/**
 * Tiny random protocols for liveness without dead messages. Their machines have loops, timers that messages set again, and
 * late states that ignore most messages. Each kind of action has every level of fairness.
 */
import { assign, createMachine, emit } from 'xstate'
import {
  broadcast,
  type Fairness,
  type Protocol,
  partiallySynchronous,
  protocol,
  synchronous,
  toss,
} from '../../../../protocols/model/index.js'
import { Random } from '../../../../server/engine/search/random.js'
import { lossOptions } from '../../../oracles/reference/random/withFaults.js'

interface Seen {
  readonly up: boolean
  readonly context: { readonly x: boolean }
  matches(state: string): boolean
}
type View = Record<string, readonly Seen[]>
type Kinds = Record<string, (...given: unknown[]) => unknown>

const states = ['s0', 's1', 's2']
const types = ['a', 'b', 'c']
const allRoles = ['p', 'q', 'r']

// All protocols share these, because reading a new function takes longer than searching a small protocol.
const sender = ({ event }: { event: { from: string } }) => event.from
const sendings = types.map((type) => [sender, ...allRoles].map((to) => broadcast({ type }, { to } as never)))
const assignments = [true, false, () => toss()].map((x) => assign({ x }))
const emissions = ['e', 'f'].map((type) => emit({ type }))
const guards = [({ context }: Seen) => context.x, ({ context }: Seen) => !context.x]
const ofNodes = [({ up }: Seen) => up, ...guards, ...states.map((state) => (node: Seen) => node.matches(state))]
const facts = ['p', 'q'].flatMap((role) =>
  ofNodes.flatMap((fact) => [(view: View) => view[role].some(fact), (view: View) => !view[role].some(fact)]),
)
const readsMessages = ({ messages }: View) => messages.length === 0
const isNotLast = ({ q }: View) => !q[0].matches('s2')
const answered = createMachine({
  initial: 'idle',
  states: { idle: { on: { e: 'asked' } }, asked: { tags: 'pending', on: { f: 'idle' } } },
})

const timings = [
  synchronous({ delta: 0, tick: 10 }),
  synchronous({ delta: 10, tick: 10 }),
  synchronous({ delta: 10, tick: 10 }),
  synchronous({ delta: 0, tick: 10, drift: 0.1 }),
  partiallySynchronous({ delta: 10, tick: 10 }),
]

/** @param hasDeadLetters gives it a timing, crashes without a restart, and retries from `q` to `p` */
export function drawLivenessProtocol(seed: number, hasDeadLetters = false): Protocol {
  const random = new Random(seed)
  const often = (chance: number) => random.unit() < chance
  const oneOf = <T>(...items: readonly T[]): T => items[random.below(items.length)]
  const roles = allRoles.slice(0, oneOf(2, 2, 2, hasDeadLetters && often(0.6) ? 2 : 3))
  const emits = often(0.15)
  const isSet = often(0.2)

  const sending = (mayReply: boolean) => oneOf(...sendings)[mayReply && often(0.6) ? 0 : 1 + random.below(roles.length)]

  /** A step sends more messages than it takes only if it leaves its state for a later one, so most protocols are finite. */
  function row(state: number, isDelivery: boolean) {
    const target = often(0.85) ? Math.min(state + oneOf(0, 0, 1), states.length - 1) : random.below(states.length)
    const mostSent = Number(isDelivery) + Number(target > state || isSet || often(0.05))
    return {
      target: states[target],
      reenter: often(0.6),
      ...(often(0.15) && { guard: oneOf(...guards) }),
      actions: [
        ...(often(0.25) ? [oneOf(...assignments)] : []),
        ...Array.from({ length: mostSent }).flatMap(() => (often(0.65) ? [sending(isDelivery)] : [])),
        ...(emits && often(0.4) ? [oneOf(...emissions)] : []),
      ],
    }
  }

  const retry = (state: number) => ({ target: states[state], reenter: true, actions: oneOf(...sendings)[1] })

  function stateOf(state: number, role: string) {
    const rows = types.flatMap((type) => (often(0.65 - 0.15 * state) ? [[type, row(state, true)]] : []))
    const on = Object.fromEntries([...rows, ...(often(0.3) ? [['go', row(state, false)]] : [])])
    if (hasDeadLetters && role === 'q' && often(0.3)) return { on, after: { 10: retry(state) } }
    return { on, ...(often(0.35) && { after: { 10: row(state, false) } }) }
  }

  const machineOf = (role: string) =>
    createMachine({
      context: { x: false },
      initial: 's0',
      entry: Array.from({ length: hasDeadLetters ? 1 : oneOf(1, 1, 2) }, () => sending(false)),
      states: Object.fromEntries(states.map((name, state) => [name, stateOf(state, role)])),
    } as never)

  const level = () => oneOf('weak', 'strong', 'none')
  const fairness = (): Fairness => ({
    deliveries: oneOf<Fairness['deliveries']>('weak', 'weak', 'strong', { a: level(), b: level() }),
    timers: oneOf('weak', 'weak', 'strong', 'none'),
    inputs: level(),
    restarts: level(),
    heals: level(),
    chance: oneOf('none', 'none', 'fair'),
  })
  const fact = () => (often(0.003) ? readsMessages : oneOf(...facts))
  const max = () => oneOf<number | 'unbounded'>(1, 'unbounded')
  const crash = {
    max: max(),
    nodes: [hasDeadLetters && often(0.8) ? 'p' : oneOf(...roles)],
    restart: often(hasDeadLetters ? 0 : 0.8),
    midStep: often(hasDeadLetters ? 0.05 : 0.25),
    losesMessages: oneOf(...lossOptions),
  }
  const input = {
    event: { type: 'go' },
    max: max(),
    ...(often(0.2) && { fairness: oneOf('weak', 'strong') }),
    ...(often(0.2) && { when: fact() }),
  }
  return protocol({
    name: `Seed ${seed}`,
    nodes: Object.fromEntries(
      roles.map((role) => [role, { machine: machineOf(role), durable: often(0.5) ? ['x'] : [] }]),
    ),
    inputs: { [oneOf(...roles)]: [input] },
    network: {
      order: !isSet && often(0.4) ? 'fifo' : 'unordered',
      unhandled: often(0.12) ? 'keep' : 'consume',
      loss: often(0.25) ? oneOf<unknown>({ max: 1 }, 'unbounded') : { max: 0 },
      duplication: isSet ? 'unbounded' : { max: Number(often(0.1)) },
    },
    faults: {
      ...(often(hasDeadLetters ? 1 : 0.25) && { crash }),
      ...(often(0.15) && { partition: { max: 1, losesMessages: oneOf(...lossOptions) } }),
    },
    ...(hasDeadLetters && { timing: oneOf(...timings) }),
    fairness: fairness(),
    ...(often(0.1) && { within: isNotLast }),
    properties: (kinds: Kinds) => ({
      eventually: kinds.eventually(fact()),
      leadsTo: kinds.leadsTo(fact(), fact(), { fairness: fairness() }),
      infinitelyOften: kinds.infinitelyOften(fact(), { fairness: fairness() }),
      stabilizes: kinds.stabilizes(fact()),
      ...(often(0.2) && { settles: kinds.settles(fact()) }),
      ...(often(0.3) && { alwaysPossible: kinds.alwaysPossible(fact()) }),
      ...(often(0.2) && { each: kinds.forEach([fact(), fact()], (goal: unknown) => kinds.eventually(goal)) }),
      ...(emits && { answered: kinds.monitor(answered) }),
      ...(hasDeadLetters && {
        always: kinds.always(fact()),
        noDeadlock: kinds.noDeadlock(),
        quiescent: kinds.quiescent(fact()),
        step: kinds.step(fact()),
      }),
    }),
  } as never) as unknown as Protocol
}
