/** How far the runs of handlers get: whether all throw or hang before their first call, and whether any call rejects. */
import type { Advanced } from '../../../../protocols/model/roles/asyncRuntime.js'
import { errorMessage } from '../../../common/util/errors.js'
import type { Note, Substitutions } from '../../../engine/confinement/substitutions.js'
import { errorAt } from '../../../engine/semantics/machine/machineError.js'

/** What a run has thrown before its first call. */
interface EarlyThrow {
  readonly message: string
  readonly stack: string
  /** Set if it has not thrown, but waits for a pool or a client. */
  readonly hangs?: true
}

/**
 * How far the runs of each role have got, as data that may pass between threads: `true` if one has called a service or
 * returned. A role is missing if none has ended.
 */
export type Reach = Readonly<Record<string, true | EarlyThrow>>

type Nodes = readonly { readonly role: string; readonly stepper: { readonly substitutions: Substitutions } }[]

/** By the records of a node, which last as long as its model. */
const reaches = new WeakMap<Substitutions, true | EarlyThrow>()
const rejected = new WeakSet<Substitutions>()

/** @param thrown the error with which the run has ended, before it was copied */
export function noteOfReach({ history, open, end }: Advanced, thrown: unknown): Note {
  const isReached = (end !== undefined && 'value' in end) || history.some((entry) => 'method' in entry)
  const waits = open.flatMap((at) => Object(history[at]).waitsFor ?? [])
  const hangs = !end && waits.length > 0 && waits.length === open.length
  const isRejected = history.some((entry) => 'error' in entry)
  return (node) => {
    if (isRejected) rejected.add(node)
    if (isReached) reaches.set(node, true)
    else if (hangs && !reaches.has(node)) reaches.set(node, { message: `it waits for ${waits[0]}.`, stack: '', hangs })
    else if (end && !reaches.has(node))
      reaches.set(node, { message: errorMessage(thrown), stack: thrown instanceof Error ? (thrown.stack ?? '') : '' })
  }
}

/** The roles of which a call has been rejected. */
export const rejectedIn = (nodes: Nodes): string[] =>
  nodes.flatMap(({ role, stepper }) => (rejected.has(stepper.substitutions) ? role : []))

export function furthest(one: Reach, other: Reach): Reach {
  const further = Object.entries(other).filter(([role, reach]) => reach === true || !Object.hasOwn(one, role))
  return { ...one, ...Object.fromEntries(further) }
}

export const reachOf = (nodes: Nodes): Reach =>
  nodes
    .map(({ role, stepper }): Reach => {
      const reach = reaches.get(stepper.substitutions)
      return reach ? { [role]: reach } : {}
    })
    .reduce(furthest, {})

/**
 * One role may be meant to fail at once, as a caller without permission is.
 *
 * @returns a warning for each role whose runs all throw before their first call
 * @throws ProtocolError with such an error, if no role gets further
 */
export function judgeReach(reach: Reach): string[] {
  const early = Object.entries(reach).filter((entry): entry is [string, EarlyThrow] => entry[1] !== true)
  const texts = early.map(
    ([role, { message, hangs }]) =>
      `Every run of ${role} ${hangs ? 'hangs' : 'throws'} before its first call of a service, so nothing after that is tested: ${message}`,
  )
  if (early.length === 0 || Object.values(reach).includes(true)) return texts
  const [[, { stack, message }]] = early
  throw errorAt(texts[0], stack, message)
}
