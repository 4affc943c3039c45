/** Notices handlers whose runs all throw before their first call. A verdict about them would say nothing. */
import type { Advanced } from '../../../protocols/model/roles/asyncRuntime.js'
import { errorMessage } from '../../wire/errors.js'
import { errorAt } from '../machine/machineError.js'
import type { Substitutions } from '../substitutions.js'

/** What a run has thrown before its first call, as data that may pass between threads. */
export interface EarlyThrow {
  readonly role: string
  readonly message: string
  readonly stack: string
}

/** How far some runs have got: `true` if one has called a service or returned, `undefined` if none has ended. */
export type Reach = true | EarlyThrow | undefined

type Nodes = readonly { readonly role: string; readonly stepper: { readonly substitutions: Substitutions } }[]

/** By the records of a node, which last as long as its model. */
const reaches = new WeakMap<Substitutions, true | Omit<EarlyThrow, 'role'>>()

/** @param thrown the error with which the run has ended, before it was copied */
export function noteReach(node: Substitutions, { history, end }: Advanced, thrown: unknown): void {
  if ((end && 'value' in end) || history.some((entry) => 'method' in entry)) reaches.set(node, true)
  else if (end && !reaches.has(node))
    reaches.set(node, { message: errorMessage(thrown), stack: thrown instanceof Error ? (thrown.stack ?? '') : '' })
}

export const furthest = (one: Reach, other: Reach): Reach => (other === true ? other : (one ?? other))

export const reachOf = (nodes: Nodes): Reach =>
  nodes
    .map(({ role, stepper }): Reach => {
      const reach = reaches.get(stepper.substitutions)
      return typeof reach === 'object' ? { role, ...reach } : reach
    })
    .reduce(furthest, undefined)

const textOf = ({ role, message }: EarlyThrow): string =>
  `Every run of ${role} throws before its first call of a service, so nothing after that is tested: ${message}`

/** @throws ProtocolError with the error of the runs, if each of them has thrown before its first call */
export function requireReach(reach: Reach): void {
  if (typeof reach === 'object') throw errorAt(textOf(reach), reach.stack, reach.message)
}

/** A warning for each role whose runs all throw early, while those of another role get further. */
export const reachWarnings = (nodes: Nodes): string[] =>
  [...new Set(nodes.map(({ role }) => role))].flatMap((role) => {
    const reach = reachOf(nodes.filter((node) => node.role === role))
    return typeof reach === 'object' ? textOf(reach) : []
  })
