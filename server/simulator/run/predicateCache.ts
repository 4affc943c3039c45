/**
 * Remembers the values of predicates by the data that they read. If contexts grow, nearly every state is new, but most
 * changes concern data that a property does not read. A predicate is a function of the state, so it gives the same
 * value whenever the data that it read is equal.
 *
 * Reads are recorded for the first level of a node's context (`log`, `term`). Everything else of a node counts as read.
 */
import { beyondContext, type Model, TupleTree, type InnerNodeView as View, watchKeys } from '../../semantics/index.js'
import { numberIn } from '../../wire/collections.js'

type LocalState = Model['localStates']['all'][number]

/** Cached results of a predicate for one set of context keys that it reads. */
class Reading {
  readonly #numbers = new Map<string, number>()
  /** For each local state: id of the data that the predicate reads from it. Equal data has the same id. */
  readonly #parts: (number | undefined)[] = []
  readonly #tuple: Int32Array
  readonly #tuples: TupleTree
  /** Local states of the last lookup. Usually only one node has moved since. */
  readonly #last: Int32Array
  /** Cached results, by the id of the tuple of data read: 1 if the predicate is true, 2 if it is false. */
  readonly #known: (1 | 2 | undefined)[] = []
  #at = -1

  /** @param keys ids of the context keys that the predicate reads */
  constructor(
    readonly keys: ReadonlySet<number>,
    readonly parts: Parts,
    width: number,
  ) {
    this.#tuple = new Int32Array(width)
    this.#last = new Int32Array(width).fill(-1)
    this.#tuples = new TupleTree(width)
  }

  /** Remembered value of the predicate in a state; `undefined` if there is none. */
  valueAt(locals: Int32Array): boolean | undefined {
    const stable = this.#tuple.length - 1
    let isOther = this.#at < 0
    for (let place = 0; place <= stable; place++) {
      const local = locals[place]
      if (local === this.#last[place]) continue
      this.#last[place] = local
      const part = place === stable ? local : (this.#parts[local] ?? this.#part(local))
      if (part === this.#tuple[place]) continue
      this.#tuple[place] = part
      isOther = true
    }
    if (isOther) this.#at = this.#tuples.intern(this.#tuple)
    const known = this.#known[this.#at]
    return known === undefined ? undefined : known === 1
  }

  /** Remembers the value of the predicate in a state. */
  set(locals: Int32Array, value: boolean): void {
    this.valueAt(locals)
    this.#known[this.#at] = value ? 1 : 2
  }

  #part(local: number): number {
    const text = this.parts.textOf(local, this.keys)
    const number = numberIn(this.#numbers, text)
    this.#parts[local] = number
    return number
  }
}

/** Assigns ids to context keys, and builds cache keys from the parts of local states that were read. */
class Parts {
  readonly #keys = new Map<string, number>()
  /** Ids of context values. They are canonical, so equal values are the same object. */
  readonly #values = new Map<unknown, number>()
  readonly #places = new Map<LocalState['shape'], string>()

  constructor(readonly model: Model) {}

  /** Interns a context key, and returns its id. */
  keyNumber(key: string): number {
    return numberIn(this.#keys, key)
  }

  /** Cache key of a local state: everything outside the context, plus the values of the given context keys. */
  textOf(local: number, keys: ReadonlySet<number>): string {
    const { node, shape, context } = this.model.localStates.all[local]
    let text = `${node}|${this.#placeOf(shape)}`
    for (const key of Object.keys(context)) {
      text += `|${key}`
      if (keys.has(this.keyNumber(key))) text += `=${this.#valueNumber(context[key as never])}`
    }
    return text
  }

  #placeOf(around: LocalState['shape']): string {
    let text = this.#places.get(around)
    if (text === undefined) {
      const { snapshot, isAbsent } = around
      text = snapshot ? `${snapshot.status}|${snapshot._nodes.map(({ id }: { id: string }) => id)}` : 'down'
      if (isAbsent) text += '|absent'
      if (beyondContext(snapshot)) text += `|${around.number}`
      this.#places.set(around, text)
    }
    return text
  }

  #valueNumber(value: unknown): number {
    return numberIn(this.#values, value)
  }
}

export class PredicateCache {
  readonly #parts: Parts
  readonly #width: number
  readonly #readings = new Map<object, Reading[]>()
  readonly #views: (View | undefined)[] = []
  /** For each context key id: whether the current evaluation has read the key. */
  readonly #read: boolean[] = []

  constructor(model: Model) {
    this.#parts = new Parts(model)
    this.#width = model.nodes.length + 1
  }

  /**
   * Value of a predicate in a state: the remembered one, or a new evaluation.
   *
   * @param predicate identifies the predicate
   * @param evaluate evaluates the predicate, with views from {@link watched}
   * @param isOfNodes tells after an evaluation whether the predicate has read nothing but nodes
   */
  value(predicate: object, locals: Int32Array, evaluate: () => boolean, isOfNodes: () => boolean): boolean {
    let readings = this.#readings.get(predicate)
    if (!readings) {
      readings = []
      this.#readings.set(predicate, readings)
    }
    for (const reading of readings) {
      const known = reading.valueAt(locals)
      if (known !== undefined) return known
    }
    this.#read.fill(false)
    const value = evaluate()
    if (!isOfNodes()) return value
    const keys = new Set(this.#read.flatMap((isRead, key) => (isRead ? [key] : [])))
    let reading = readings.find((each) => each.keys.size === keys.size && [...keys].every((key) => each.keys.has(key)))
    if (!reading) {
      if (readings.length >= maxReadings) return value
      reading = new Reading(keys, this.#parts, this.#width)
      readings.push(reading)
    }
    reading.set(locals, value)
    return value
  }

  /** View of a node that records which keys of its context are read. */
  watched(local: number, view: View): View {
    return (this.#views[local] ??= watchKeys(view, this.#read, this.#keyNumber))
  }

  readonly #keyNumber = (key: string): number => this.#parts.keyNumber(key)
}

/** Maximum number of key sets for each predicate. More sets would take more time than they save. */
const maxReadings = 4
