/** Durable keys of a node that a crash may leave. */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { filled, keyOf } from './values.js'

/** The durable keys of a context. */
export type Durable = Readonly<Record<string, unknown>>

/** Storage of a node. */
export interface Storage {
  /** The durable keys. */
  readonly keys: readonly string[]
  /** Does a write survive only after a `sync()`? Otherwise every write survives at once. */
  readonly explicit: boolean
  readonly torn: boolean
  /** May a crash come between two syncs of one step? */
  readonly splitsSteps: boolean
}

export function storageOf({ nodes, faults: { storage, crash }, ...protocol }: Protocol, id: string): Storage {
  const { role } = nodesOf({ nodes, ...protocol }).find((node) => node.id === id)!
  const isAmong = (names?: readonly string[]) => !names || names.includes(id) || names.includes(role)
  const explicit = storage?.sync === 'explicit' && isAmong(storage.nodes)
  const splitsSteps = explicit && Boolean(crash?.max) && crash?.midStep !== false && isAmong(crash?.nodes)
  return { keys: nodes[role]!.durable ?? [], explicit, torn: storage?.torn ?? false, splitsSteps }
}

export const durableOf = ({ keys }: Storage, context: Durable): Durable =>
  Object.fromEntries(keys.filter((key) => key in context).map((key) => [key, context[key]]))

/**
 * Durable keys that a crash may leave after a step, one object for each possibility.
 *
 * @param left the possibilities before the step
 * @param before the durable keys before the step
 * @param synced the durable keys at the step's last `sync()`; `undefined` if there was none
 * @param after the durable keys after the step
 */
export function leftAfter(
  storage: Storage,
  left: readonly Durable[],
  before: Durable,
  synced: Durable | undefined,
  after: Durable,
): readonly Durable[] {
  if (!storage.explicit) return [after]
  const safe = synced ? [synced] : left
  const possible = [...safe, ...writes(synced ?? before, after, storage.torn)]
  return possible.filter((one, index) => possible.findIndex((other) => areSame(other, one)) === index)
}

/** Possible results of one write that is not lost: all of its keys, or any of them if writes may be torn. */
export function writes(before: Durable, after: Durable, torn: boolean): Durable[] {
  if (!torn) return [after]
  const changed = Object.keys(after).filter((key) => !areSame(before[key], after[key]))
  return changed.reduce<Durable[]>(
    (found, key) => found.concat(found.map((part) => ({ ...part, [key]: after[key] }))),
    [before],
  )
}

/** A node that restarts finds its Sets, Maps and objects in the order in which they were stored. */
export const areSame = (a: unknown, b: unknown): boolean => keyOf(filled(a)) === keyOf(filled(b))
