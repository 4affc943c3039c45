/**
 * The local state of a handler combines all its runs, so many steps advance the same run in the same way. The result
 * of a replay depends only on its recording, unless it draws a value, prints or reads an order.
 */
import type { Advanced, Recording } from '../../../../protocols/model/roles/asyncRuntime.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isPlainObject, isReadOnly } from '../../../engine/code/objects.js'
import type { Note, Substitutions } from '../../../engine/confinement/substitutions.js'
import { hasItems, partsOf } from '../../../engine/confinement/values/identity/parts.js'
import { fieldsOf } from '../../../engine/confinement/values/instances/classes.js'
import { isWatchedForOrder, keysIn } from '../../../engine/confinement/values/orders.js'
import { running } from '../../../engine/confinement/values/running.js'
import type { SharedReplays } from './sharedReplays.js'

type Replayer = () => { readonly advanced: Advanced; readonly hasPrinted: boolean }

/** A tree of the recordings of one node. Values of states are keys by their identity, and are not kept alive. */
export class KnownReplays {
  #byObject: WeakMap<object, KnownReplays> | undefined
  #byPrimitive: Map<unknown, KnownReplays> | undefined
  #hasRun = false
  #result: Advanced | undefined

  /** The second result is kept, so that a step that runs twice still compares two replays. */
  get(recording: Recording, replay: Replayer, node: Substitutions, shared: SharedReplays): Advanced {
    const { id, event, history, clients = [] } = recording
    const leaf = this.#afterAll([id, event, clients.length, ...clients, ...history])
    if (!leaf) return replay().advanced
    if (!leaf.#hasRun) leaf.#result ??= shared.borrow(recording, node)
    if (leaf.#result) return leaf.#result
    const reads = running.orderReads
    const notes: Note[] = []
    const { advanced, hasPrinted } = node.collecting(notes, replay)
    if (hasPrinted || running.orderReads !== reads) return advanced
    const added = advanced.history.slice(history.length)
    if (leaf.#hasRun && added.every((entry) => !('drawn' in entry)) && isData([added, advanced.end])) {
      leaf.#result = advanced
      shared.lend(recording, advanced, notes)
    }
    leaf.#hasRun = true
    return advanced
  }

  /** The latest result of a call is not yet part of a state, so it counts by its keys and parts. */
  #after(value: unknown): KnownReplays | undefined {
    if (Object(value) !== value) {
      const key = Object.is(value, -0) ? negativeZero : value
      return getOrMake((this.#byPrimitive ??= new Map()), key, () => new KnownReplays())
    }
    const object = value as object
    // `Object.isFrozen` would list the keys of a watched object.
    if (isWatchedForOrder(object) || isReadOnly(object))
      return getOrMake((this.#byObject ??= new WeakMap()), object, () => new KnownReplays())
    const fields = isPlainError(object) ? fieldsOf(object) : isPlainObject(object) && object
    if (!fields) return undefined
    const keys = keysIn(fields)
    return this.#afterAll([isPlainError(object) ? errorMark : objectMark, keys.length, ...keys, ...partsOf(fields)])
  }

  #afterAll(values: readonly unknown[]): KnownReplays | undefined {
    let tree: KnownReplays | undefined = this
    for (let at = 0; tree && at < values.length; at++) tree = tree.#after(values[at])
    return tree
  }
}

const [negativeZero, objectMark, errorMark] = [Symbol(), Symbol(), Symbol()]

const isPlainError = (object: object): boolean => Object.getPrototypeOf(object) === Error.prototype

/** A function or an instance that two steps return would be taken for a constant. */
function isData(value: unknown): boolean {
  if (Object(value) !== value) return typeof value !== 'symbol'
  const object = value as object
  return (hasItems(object) || isPlainObject(object) || isPlainError(object)) && partsOf(object).every(isData)
}
