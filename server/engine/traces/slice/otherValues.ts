/** Values to try in place of a context key or of a message's field. */
import type { EventObject } from 'xstate'
import { fieldAt } from '../../../common/report/trace/fields.js'
import { getOrMake } from '../../../common/util/collections.js'
import { localEventOf } from '../../semantics/index.js'
import type { Replayed } from '../explain/replayed.js'
import { distinct } from '../reason/deciding.js'

/** Largest number of values that are taken from the run. */
const maxValues = 3
/** A step that crosses most thresholds, such as a timeout in milliseconds. */
const far = 1000

export class OtherValues {
  readonly #first: number
  readonly #ofKeys = new Map<string, readonly unknown[]>()

  /** @param states number of states at the end of the run from which values are taken */
  constructor(
    readonly run: Replayed,
    states: number,
  ) {
    this.#first = Math.max(0, run.states.length - states)
  }

  /**
   * Values that a key has elsewhere in the run: first the one before its latest change, then the node's others, then its
   * peers'. There are none for a key that no node of the role ever changes, such as `peers`.
   */
  ofKey(state: number, node: number, key: string): unknown[] {
    const { nodes } = this.run.model
    const peers = [...nodes.keys()].filter((other) => nodes[other].role === nodes[node].role)
    const changing = [node, ...peers].map((each) => this.#all(each, key)).filter(({ length }) => length > 1)
    const earlier = this.#between(this.#first, state, node, key).reverse().slice(0, 2)
    const [actual] = this.#between(state, state, node, key)
    // A value may decide by being too old or too new, while all those of the run have the same effect.
    const moved = changing.length > 0 ? [shifted(actual, -far), shifted(actual, far)] : []
    return [...some([...earlier, ...changing.flat()], actual), ...some(moved, actual)]
  }

  /** Values that a field has in other events of the run, and variants of its own. */
  ofField(event: EventObject, path: string): unknown[] {
    const { model, states, coded } = this.run
    const actual = fieldAt(event, path)
    const seen = coded.slice(this.#first).flatMap((action, index) => {
      const other = localEventOf(model, action, states[this.#first + index].locals)?.event
      return other?.type === event.type ? [fieldAt(other, path)] : []
    })
    const ids = model.nodes.map(({ id }) => id)
    return [...variantsOf(actual, ids), ...some(seen, actual)]
  }

  #all(node: number, key: string): readonly unknown[] {
    const find = () => this.#between(this.#first, this.run.states.length, node, key).reverse()
    return getOrMake(this.#ofKeys, `${node} ${key}`, find)
  }

  /** The values of a key from one state to another, both included. A node that is down may lack it. */
  #between(first: number, last: number, node: number, key: string): unknown[] {
    const { model, states } = this.run
    const contexts = states
      .slice(first, last + 1)
      .map(({ locals }) => Object(model.localStates.all[locals[node]].context))
    return [...new Set(contexts.flatMap((context) => (key in context ? [context[key]] : [])))]
  }
}

const some = (values: readonly unknown[], except: unknown): unknown[] =>
  distinct(values, except)
    .slice(0, maxValues)
    .map(([, value]) => value)

/** A value with all its numbers moved. */
function shifted(value: unknown, by: number): unknown {
  if (typeof value === 'number') return value + by
  if (Array.isArray(value)) return value.map((item) => shifted(item, by))
  if (!value || Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, shifted(part, by)]))
}

/** @param ids the nodes, of which another can replace one */
export function variantsOf(value: unknown, ids: readonly string[] = []): unknown[] {
  if (typeof value === 'boolean') return [!value]
  if (typeof value === 'number') return [value - 1, value + 1, value - far, value + far]
  if (typeof value === 'string') return ids.includes(value) ? some(ids, value) : [`${value}?`]
  if (Array.isArray(value)) return value.length > 0 ? [[], value.slice(1), value.slice(0, -1)] : []
  return value instanceof Set && value.size > 0 ? [new Set()] : []
}
