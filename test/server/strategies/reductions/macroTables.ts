/**
 * Small random protocols for macro steps. Their machines are tables with much that properties do not read, with requests
 * and replies, and with states that ignore most messages.
 */
import { assign, createMachine, emit } from 'xstate'
import { broadcast, choose, type Protocol, protocol } from '../../../../protocols/model/index.js'
import { Random } from '../../../../server/engine/search/random.js'
import { lossOptions } from '../../../oracles/reference/random/withFaults.js'

const states = ['s0', 's1', 's2', 's3']
const types = ['a', 'b', 'c', 'd']
const keys = ['x', 'y']

interface Seen {
  readonly up: boolean
  readonly context: Record<string, unknown>
  matches(state: string): boolean
}
type View = Record<string, readonly Seen[]>

// All protocols share these, because reading a new function takes longer than searching a small protocol.
const allRoles = ['p', 'q', 'r']
const sender = ({ event }: { event: { from: string } }) => event.from
const sendings = types.map((type) => [sender, ...allRoles].map((to) => broadcast({ type }, { to } as never)))
const assignments = keys.flatMap((key) =>
  [true, true, false, () => choose([true, false])].map((value) => assign({ [key]: value })),
)
const emissions = ['e', 'f'].map((type) => emit({ type }))
const guards = keys.flatMap((key) =>
  [true, false].map(
    (value) =>
      ({ context }: Seen) =>
        context[key] === value,
  ),
)
const isFromFirst = ({ event }: { event: { from: string } }) => event.from === 'p1'
const isDown = ({ up }: Seen) => !up
const inStates = states.slice(1).map((state) => (node: Seen) => node.matches(state))
const monitors = [undefined, 'efe', 'ffe', 'eef'].map(lastEmitted)

export interface Drawn {
  readonly protocol: Protocol
  /** Roles whose nodes are interchangeable, unless a machine names one. */
  readonly symmetry: readonly string[]
  /** All that the invariant `reads` looks at, whatever the order of a role's nodes. */
  readonly valuesIn: (view: never) => string
  /** Number of walks that may learn nothing before the first round. After few, it assumes much that is wrong. */
  readonly patience: number
}

export function drawProtocol(seed: number): Drawn {
  const random = new Random(seed)
  const often = (chance: number) => random.unit() < chance
  const oneOf = <T>(...items: readonly T[]): T => items[random.below(items.length)]!
  const roles = allRoles.slice(0, oneOf(2, 2, 3))
  const isSymmetric = often(0.25)
  const counts = roles.map((_, at) => (isSymmetric && at === 0 ? (roles.length === 2 ? oneOf(2, 2, 3) : 2) : 1))
  const [emits, listens, speaks] = [oneOf(0, 0.15, 0.3), oneOf(0.3, 0.5, 0.8), oneOf(0.4, 0.7)]

  /** A message is only answered with later types, and timers lead to later states, so most protocols are finite. */
  function sending(firstType: number, mayReply: boolean) {
    if (firstType >= types.length || !often(speaks)) return []
    const receiver = mayReply && often(0.6) ? 0 : 1 + random.below(roles.length)
    return [oneOf(...sendings.slice(firstType))[receiver]]
  }

  function row(state: number, firstType: number, cause: 'message' | 'timer' | 'input') {
    const target = cause === 'timer' ? state + 1 : often(0.8) ? state + oneOf(0, 1, 1, 2) : random.below(states.length)
    // A rare guard names a node. Symmetry must then be refused, unless that makes no difference.
    const namesNode = isSymmetric && cause === 'message' && often(0.03)
    return {
      ...(target !== state && states[target] && { target: states[target] }),
      ...((namesNode || often(0.15)) && { guard: namesNode ? isFromFirst : oneOf(...guards) }),
      actions: [
        ...(often(0.4) ? [oneOf(...assignments)] : []),
        ...sending(firstType, cause === 'message'),
        ...(often(0.3) ? sending(firstType, cause === 'message') : []),
        ...(often(emits) ? [oneOf(...emissions)] : []),
      ],
    }
  }

  const machineOf = () =>
    createMachine({
      context: { x: false, y: false },
      initial: 's0',
      entry: [...sending(0, false), ...sending(0, false)],
      states: Object.fromEntries(
        states.map((name, state) => {
          const rows = types.flatMap((type, at) => (often(listens) ? [[type, row(state, at + 1, 'message')]] : []))
          const on = Object.fromEntries([...rows, ...(often(0.3) ? [['go', row(state, 0, 'input')]] : [])])
          const hasTimer = state + 1 < states.length && often(0.3)
          return [name, { on, ...(hasTimer && { after: { 10: row(state, 1, 'timer') } }) }]
        }),
      ),
    } as never)

  /** A fact about one node. */
  const factOf = (): ((node: Seen) => boolean) => (often(0.1) ? isDown : oneOf(...inStates, guards[0]!, guards[2]!))
  /** A fact about the nodes of a role, which is false at the start. */
  function someNode(): (view: View) => boolean {
    const [role, fact] = [oneOf(...roles), factOf()]
    return (view) => view[role]!.some(fact)
  }

  // The second fact is read only where the first is true, so the search learns of it late.
  const read = roles.flatMap((role) => (often(0.6) ? [{ role, first: factOf(), second: factOf() }] : []))
  const valuesIn = (view: View) =>
    JSON.stringify(
      read.map(({ role, first, second }) =>
        view[role]!.map((node) => (first(node) ? 1 + Number(second(node)) : 0)).sort(),
      ),
    )
  const [one, two, bound, condition] = [someNode(), someNode(), someNode(), someNode()]
  const comparesContexts = (view: View) => view.p![0]!.context === view.q![0]!.context || !one(view)
  const kinds = {
    goal: often(0.3),
    step: often(0.2),
    identity: !isSymmetric && often(0.08),
    messages: often(0.02),
    action: often(0.02),
    stutter: often(0.02),
  }
  const watcher = often(0.3) ? oneOf(...monitors) : monitors[0]
  const budget = () => (often(0.2) ? oneOf<unknown>({ max: 1 }, 'unbounded') : { max: 0 })
  const crash = {
    max: oneOf<unknown>(1, 1, 2, 'unbounded'),
    nodes: often(0.6) ? [oneOf(...roles)] : roles,
    restart: often(0.7),
    ...(often(0.3) && { maxDown: 1 }),
    ...(often(0.2) && { midStep: true }),
    losesMessages: oneOf(...lossOptions),
  }
  const hasCondition = !isSymmetric && often(0.2)
  const declared = protocol({
    name: `Seed ${seed}`,
    nodes: Object.fromEntries(
      roles.map((role, at) => [role, { machine: machineOf(), count: counts[at], durable: often(0.5) ? ['x'] : [] }]),
    ),
    inputs: {
      [oneOf(...roles)]: [{ event: { type: 'go' }, max: oneOf(1, 2), ...(hasCondition && { when: condition }) }],
    },
    network: {
      order: oneOf('fifo', 'unordered', 'unordered'),
      unhandled: often(0.2) ? 'keep' : 'consume',
      loss: budget(),
      duplication: budget(),
    },
    faults: {
      ...(often(0.3) && { crash }),
      ...(often(0.1) && { partition: { max: 1, losesMessages: oneOf(...lossOptions) } }),
    },
    ...(often(0.15) && { within: (view: View) => !bound(view) }),
    properties: ({ always, reachable, step, monitor }: Record<string, (argument: unknown) => unknown>) => ({
      reads: always!((view: View) => valuesIn(view) !== ''),
      ...(emits > 0 && { emitted: monitor!(watcher) }),
      ...(kinds.goal && { goal: reachable!((view: View) => one(view) && two(view)) }),
      ...(kinds.step && { step: step!((before: View, after: View) => !one(before) || two(before) || !two(after)) }),
      ...(kinds.identity && { identity: always!(comparesContexts) }),
      ...(kinds.messages && { messages: always!(({ messages }: { messages: unknown[] }) => messages.length < 3) }),
      ...(kinds.action && {
        action: step!((view: View, _: View, { type }: { type: string }) => type !== 'timer' || !one(view)),
      }),
      ...(kinds.stutter && { stutter: step!((before: View, after: View) => !one(before) || !one(after)) }),
    }),
  } as never) as unknown as Protocol
  return { protocol: declared, symmetry: isSymmetric ? ['p'] : [], valuesIn, patience: oneOf(0, 0, 0, 1, 2, 20) }
}

/** A monitor that remembers the last three observations. */
export function lastEmitted(forbidden: string | undefined) {
  const note = { actions: assign({ last: ({ context, event }) => (context.last + event.type).slice(-3) }) }
  return createMachine({
    context: { last: '' },
    initial: 'watching',
    states: {
      watching: {
        on: { e: note, f: note },
        always: { guard: ({ context }: { context: { last: string } }) => context.last === forbidden, target: 'broken' },
      },
      broken: { tags: 'violation' },
    },
  } as never)
}
