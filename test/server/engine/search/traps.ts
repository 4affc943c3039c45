/**
 * A trap is a tiny protocol whose verdict is evident, and which gets the other one if a search drops one condition of
 * its soundness. test/oracles/faults/planted has some such faults, each with the trap that catches it.
 */
import assert from 'node:assert/strict'
import { assign, createMachine, emit } from 'xstate'
import { type PropertyKinds, type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import type { Verdict } from '../../../../server/common/report/report.js'
import { test } from '../../../effort.js'
import { allStates, type Searches, searchesOfAnyProtocol } from './trapSearches.js'

export interface Seen {
  readonly up: boolean
  readonly context: { readonly id: string; readonly x: number; readonly y: number }
  matches(state: string): boolean
  can(event: { readonly type: string }): boolean
}

export interface View extends Record<Role, readonly Seen[]> {
  readonly messages: readonly { readonly from: string; readonly message: { readonly type: string } }[]
  readonly stabilised: boolean
}

const roles = ['p', 'q', 'r'] as const
type Role = (typeof roles)[number]

/** Each role is given by the states of its machine. It starts in `s0`, and also has the states `bad` and `end`. */
export interface Trap extends Partial<Record<Role, object>> {
  /** Number of nodes in the role `p`. Default: 1. */
  readonly count?: number
  /** Default: `{ x: 0, y: 0 }`. `x` survives a crash. */
  readonly context?: object
  /** The rest of the protocol's declaration. */
  readonly model?: object
  /** Default: no node ever enters `bad`. */
  readonly property?: (kinds: PropertyKinds<View>) => unknown
  /** Default: `violated`. */
  readonly verdict?: Verdict
  /** `true` if a search may answer by refusing the protocol, or by leaving the property open. */
  readonly mayRefuse?: boolean
}

type Traps = Readonly<Record<string, Trap | readonly Trap[]>>

/**
 * Declares a test for each trap. Where it depends on an arbitrary order whether a faulty search is lucky, a trap is a
 * list of protocols, one for each order.
 *
 * @param searches those for which the traps are made
 * @param others they may refuse any trap, but must not be wrong either
 */
export function testTraps(searches: Searches, traps: Traps, others: Searches = {}): void {
  for (const [title, variants] of Object.entries(traps)) {
    test(title, async () => {
      for (const trap of [variants].flat()) {
        const { verdict = 'violated', mayRefuse } = trap
        const declared = protocolOf(trap)
        assert.equal(await allStates(declared), verdict, 'The search of all states disagrees with the trap.')
        for (const [name, search] of Object.entries({ ...searches, ...others })) {
          const found = await search(declared)
          if (found === 'unknown' && (mayRefuse || !(name in searches))) continue
          assert.equal(found, verdict, `The verdict by ${name} is "${found}", but has to be "${verdict}".`)
        }
      }
    })
  }
}

/** For traps that any reduction could fall into. */
export const testTrapsEverywhere = (searches: Searches, traps: Traps): void =>
  testTraps(searches, traps, searchesOfAnyProtocol)

export function protocolOf(trap: Trap): Protocol {
  const { count = 1, context = { x: 0, y: 0 }, model, property = never(hasBadNode) } = trap
  const nodes = roles
    .filter((role) => trap[role])
    .map((role) => {
      const machine = createMachine({ context, initial: 's0', states: { bad: {}, end: {}, ...trap[role] } } as never)
      return [role, { machine, count: role === 'p' ? count : 1, durable: ['x'] }]
    })
  const properties = (kinds: PropertyKinds<View>) => ({ safe: property(kinds) })
  return protocol({ name: 'Trap', nodes: Object.fromEntries(nodes), properties, ...model } as never) as never
}

const hasBadNode = ({ p, q = [], r = [] }: View): boolean => [...p, ...q, ...r].some((node) => node.matches('bad'))

/** The invariant that no state is like this. */
export const never =
  (isBad: (view: View) => boolean): NonNullable<Trap['property']> =>
  ({ always }) =>
    always((view: View) => !isBad(view))

/** The property that no step is like this. */
export const noStep =
  (isBad: (before: View, after: View, action: { readonly type: string }) => boolean): NonNullable<Trap['property']> =>
  ({ step }) =>
    step((before: View, after: View, action) => !isBad(before, after, action))

/** A monitor with these states. It starts in `s0`, and must not enter `bad`. */
export const watching =
  (states: object, context: object = {}): NonNullable<Trap['property']> =>
  ({ monitor }) =>
    monitor(
      createMachine({ context, initial: 's0', states: { bad: { tags: 'violation' }, end: {}, ...states } } as never),
    )

export const to = (target: string, ...actions: unknown[]) => ({ target, actions })

/** A state with one timer. */
export const later = (target: string, ...actions: unknown[]) => ({ after: { 10: to(target, ...actions) } })

/** A state with one timer for each transition. Without a timing, any of them may fire first. */
export const oneOf = (...transitions: unknown[]) => ({
  after: Object.fromEntries(transitions.map((transition, index) => [10 * (index + 1), transition])),
})

/** A state whose timer leads to `bad` or to `end`. */
export const badIf = (guard: (args: never) => boolean) => oneOf([{ guard, target: 'bad' }, to('end')])

export const tell = (id: string, type: string): unknown => send(id, { type })
export const emits = (type: string): unknown => emit({ type })
export const setX = (x: number): unknown => assign({ x })
export const xIs =
  (x: number) =>
  ({ context }: Seen): boolean =>
    context.x === x

/** A machine that sends some messages when it starts, and does nothing else. */
export const sending = (id: string, ...types: string[]) => ({ s0: { entry: types.map((type) => tell(id, type)) } })

/** The part of a declaration which gives the input `go` to the role `p`. Its nodes share the budget. */
export const going = (max: number) => ({ inputs: { p: [{ event: { type: 'go' }, max }] } })

export const fifo = { network: { order: 'fifo' } }

/** A node `r` whose only step is visible and must come last, so that partial order has something to postpone. */
export const bystander: Trap = {
  r: { s0: later('end') },
  property: never((view) => view.r[0].matches('s0') && hasBadNode(view)),
}

/** A context in which a node knows its own id. */
export const withId = ({ input }: { input: { id: string } }) => ({ id: input.id, x: 0, y: 0 })
export const hasId =
  (id: string) =>
  ({ context }: Seen): boolean =>
    context.id === id

export const inBothOrders = <T>(one: T, other: T, trapOf: (first: T, second: T) => Trap): Trap[] => [
  trapOf(one, other),
  trapOf(other, one),
]
