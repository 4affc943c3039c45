/**
 * Small random protocols whose machines are tables: in each state, a message, a timer or an input leads to another
 * state, marks the context and sends messages. Many of their steps are independent, and many only seem so.
 */
import * as fc from 'fast-check'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import { broadcast, type Protocol, protocol, send } from '../../../../protocols/model/index.js'

const states = ['s0', 's1', 's2'] as const
const types = ['a', 'b', 'c', 'd'] as const
const roles = ['p', 'q', 'r'] as const

/** Reaction to an event. Messages go to the node that stands `to` places further, in the order of all nodes. */
interface Row {
  readonly target: number | undefined
  readonly mark: string | undefined
  readonly sent: readonly { readonly to: number; readonly type: number }[]
}

export interface Tables {
  readonly machines: readonly {
    readonly count: number
    readonly rows: readonly (readonly (Row | undefined)[])[]
    readonly timers: readonly (Row | undefined)[]
    readonly inputs: readonly (Row | undefined)[]
    /** True if it counts the messages that it handles. Taken alone, it then has no end. */
    readonly counts?: boolean
  }[]
  readonly inputs: number | 'unbounded'
  readonly order: 'fifo' | 'unordered'
  readonly unhandled: 'keep' | 'consume'
  readonly loss: number | 'unbounded'
  readonly duplication: number | 'unbounded'
  readonly crash: { readonly max: number; readonly restart: boolean; readonly midStep: boolean } | undefined
  readonly partition: boolean
  readonly losesMessages?: boolean | undefined
  readonly facts: readonly (readonly Fact[])[]
  readonly within: readonly Fact[]
}

/** Fact about a node: its state or its mark. */
interface Fact {
  readonly node: number
  readonly is: string
}

const some = <T>(arbitrary: fc.Arbitrary<T>, weight: number) =>
  fc.oneof({ arbitrary, weight }, { arbitrary: fc.constant(undefined), weight: 1 })

const rowWith = (types: fc.Arbitrary<number>, mostSent: number): fc.Arbitrary<Row> =>
  fc.record({
    target: some(fc.nat(states.length - 1), 2),
    mark: some(fc.constantFrom('x', 'y'), 1),
    sent: fc.array(fc.record({ to: fc.nat(3), type: types }), { maxLength: mostSent }),
  })

/** A message is only answered with later types, so that most protocols are finite. */
const onMessage = fc.tuple(
  ...types.map((_, type) =>
    some(
      type + 1 < types.length
        ? rowWith(fc.integer({ min: type + 1, max: types.length - 1 }), 2)
        : rowWith(fc.constant(0), 0),
      3,
    ),
  ),
)

const facts = (...of: string[]): fc.Arbitrary<Fact[]> =>
  fc.array(fc.record({ node: fc.nat(3), is: fc.constantFrom(...of) }), { minLength: 1, maxLength: 3 })
const seldom = <T, N>(arbitrary: fc.Arbitrary<T>, otherwise: N) =>
  fc.oneof({ arbitrary, weight: 1 }, { arbitrary: fc.constant(otherwise), weight: 3 })
const budget = seldom(fc.constantFrom<number | 'unbounded'>(1, 'unbounded'), 0)

export const tables: fc.Arbitrary<Tables> = fc.record({
  machines: fc.array(
    fc.record({
      count: fc.integer({ min: 1, max: 2 }),
      rows: fc.tuple(onMessage, onMessage, onMessage),
      timers: fc.array(seldom(rowWith(fc.nat(types.length - 1), 1), undefined), { minLength: 3, maxLength: 3 }),
      inputs: fc.array(some(rowWith(fc.nat(types.length - 1), 2), 1), { minLength: 3, maxLength: 3 }),
    }),
    { minLength: 2, maxLength: 3 },
  ),
  inputs: fc.constantFrom<number | 'unbounded'>(1, 1, 2, 'unbounded'),
  order: fc.constantFrom('fifo', 'unordered'),
  unhandled: fc.constantFrom('keep', 'consume'),
  loss: budget,
  duplication: budget,
  crash: seldom(fc.record({ max: fc.constant(1), restart: fc.boolean(), midStep: fc.boolean() }), undefined),
  partition: seldom(fc.constant(true), false),
  facts: fc.array(facts(...states, 'x', 'y'), { minLength: 0, maxLength: 2 }),
  // Facts that are false in the initial state, which has to be inside of the bound.
  within: seldom(facts('s1', 's2', 'x', 'y'), []),
  // Partial order leaves losses that matter to the full search, so `false` is drawn as often as the default.
  losesMessages: fc.constantFrom(undefined, undefined, true, false, false),
})

interface Marked {
  readonly nodes: readonly string[]
  readonly place: number
  readonly x: boolean
  readonly y: boolean
}

/** Sends to the node that stands some places further. */
const sendByPlace = (to: number, type: string) =>
  send(({ context }: { context: Marked }) => context.nodes[(context.place + to) % context.nodes.length]!, { type })

/** Answers, or sends to all nodes of a role, so that its nodes stay interchangeable. */
const sendByRole =
  (used: readonly string[], named: Named | undefined) =>
  (to: number, type: string): unknown =>
    broadcast({ type }, {
      to: ({ event }: { event: { from?: string } }) =>
        to === 3 && named === 'receiver' ? 'p1' : (to === 0 && event.from) || used[to % used.length]!,
    } as never)

function machineOf(
  { rows, timers, inputs, counts }: Tables['machines'][number],
  sendTo: (to: number, type: string) => unknown,
): AnyStateMachine {
  const counting = counts ? [assign(({ context }) => ({ handled: (context.handled ?? 0) + 1 }))] : []
  const transition = (row: Row | undefined, first: readonly unknown[] = []) =>
    row && {
      ...(row.target !== undefined && { target: states[row.target] }),
      actions: [
        ...first,
        ...(row.mark ? [assign(markOf(row.mark) as never)] : []),
        ...row.sent.map(({ to, type }) => sendTo(to, types[type]!)),
      ],
    }
  const config = states.map((name, state) => [
    name,
    {
      on: Object.fromEntries([
        ...types.flatMap((type, at) => (rows[state]![at] ? [[type, transition(rows[state]![at], counting)]] : [])),
        ...(inputs[state] ? [['go', transition(inputs[state])]] : []),
      ]),
      ...(timers[state] && { after: { 10: transition(timers[state]) } }),
    },
  ])
  return createMachine({
    context: ({ input }: { input: object }) => ({ ...input, x: false, y: false }),
    initial: 's0',
    states: Object.fromEntries(config),
  } as never) as AnyStateMachine
}

/** `y` holds the sender of the message, if there is one. */
const markOf = (mark: string) =>
  mark === 'x' ? { x: true } : { y: ({ event }: { event: { from?: string } }) => event.from ?? true }

interface Seen {
  readonly value: unknown
  readonly context: Marked
}

const areTrue = (facts: readonly Fact[], view: Record<string, readonly Seen[]>): boolean => {
  const nodes = roles.flatMap((role) => view[role] ?? [])
  return facts.every(({ node, is }) => {
    return isTrue(is, nodes[node % nodes.length]!)
  })
}

const isTrue = (is: string, { context, value }: Seen): boolean =>
  is === 'x' || is === 'y' ? Boolean(context[is]) : value === is

/** Does each fact hold for some node of a role? If a fact is in the list twice, two nodes are necessary. */
const areTrueOfRoles = (facts: readonly Fact[], view: Record<string, readonly Seen[]>): boolean => {
  const used = roles.filter((role) => view[role])
  const placeOf = ({ node }: Fact) => node % used.length
  return facts.every((fact) => {
    const least = facts.filter((other) => other.is === fact.is && placeOf(other) === placeOf(fact)).length
    return view[used[placeOf(fact)]!]!.filter((node) => isTrue(fact.is, node)).length >= least
  })
}

/** What names a single node although its role has others. */
export type Named = 'receiver' | 'facts'

/** As {@link tableProtocol}, but the nodes of a role are interchangeable, except for what is `named`. */
export function roleProtocol(spec: Tables, named: Named | undefined): Protocol {
  const used = roles.slice(0, spec.machines.length)
  return declared(spec, named === 'facts' ? areTrue : areTrueOfRoles, (machine, at) => ({
    machine: machineOf(machine, sendByRole(used, named)),
    count: at === 0 ? machine.count + 1 : machine.count,
    input: () => ({}),
  }))
}

/** The protocol of some tables. Each list of facts is a property: some state in which all of them are true. */
export function tableProtocol(spec: Tables): Protocol {
  const used = roles.slice(0, spec.machines.length)
  return declared(spec, areTrue, (machine) => ({
    machine: machineOf(machine, sendByPlace),
    count: machine.count,
    input: (id: string, _peers: unknown, nodes: Record<string, readonly string[]>) => {
      const all = used.flatMap((each) => nodes[each]!)
      return { nodes: all, place: all.indexOf(id) } satisfies Partial<Marked>
    },
  }))
}

function declared(
  spec: Tables,
  areTrue: (facts: readonly Fact[], view: never) => boolean,
  nodesOf: (machine: Tables['machines'][number], at: number) => object,
): Protocol {
  const { machines, order, unhandled, loss, duplication, crash, partition, within, losesMessages } = spec
  const used = roles.slice(0, machines.length)
  const budgetOf = (max: number | 'unbounded') => (max === 'unbounded' ? max : { max })
  return protocol({
    name: 'Tables',
    nodes: Object.fromEntries(used.map((role, at) => [role, nodesOf(machines[at]!, at)])),
    inputs: Object.fromEntries(used.map((role) => [role, [{ event: { type: 'go' }, max: spec.inputs }]])),
    network: { order, unhandled, loss: budgetOf(loss), duplication: budgetOf(duplication) },
    faults: {
      ...(crash && { crash: { ...crash, losesMessages } }),
      ...(partition && { partition: { max: 1, losesMessages } }),
    },
    ...(within.length > 0 && { within: (view: never) => !areTrue(within, view) }),
    properties: ({ reachable, noDeadlock }: { reachable(is: unknown): unknown; noDeadlock(): unknown }) => ({
      // Partial order refuses deadlocks in a set of messages.
      ...((order === 'fifo' || duplication !== 'unbounded') && { ends: noDeadlock() }),
      ...Object.fromEntries(
        spec.facts.map((all, at) => [`facts ${at}`, reachable((view: never) => areTrue(all, view))]),
      ),
    }),
  } as never) as unknown as Protocol
}
