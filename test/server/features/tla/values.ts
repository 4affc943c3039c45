/** Values of TLA+ for the evaluator. Equal values have equal keys. */

/** A set, or a function, whose keys are then its arguments. A tuple is an array. */
export class Entries<T> {
  readonly #all = new Map<string, readonly [Value, T]>()
  #key: string | undefined

  constructor(
    readonly kind: 'set' | 'function',
    entries: Iterable<readonly [Value, T]>,
  ) {
    for (const entry of entries) this.#all.set(keyOf(entry[0]), entry)
  }

  get size(): number {
    return this.#all.size
  }

  get keys(): Value[] {
    return [...this.#all.values()].map(([key]) => key)
  }

  get entries(): (readonly [Value, T])[] {
    return [...this.#all.values()]
  }

  has(key: Value): boolean {
    return this.#all.has(keyOf(key))
  }

  get(key: Value): T | undefined {
    return this.#all.get(keyOf(key))?.[1]
  }

  get key(): string {
    this.#key ??= `${this.kind}(${[...this.#all]
      .map(([key, [, value]]) => (this.kind === 'set' ? key : `${key}:${keyOf(value as Value)}`))
      .sort()
      .join()})`
    return this.#key
  }
}

export type TlaSet = Entries<true>
export type TlaFunction = Entries<Value>
export type Value = number | boolean | string | readonly Value[] | TlaSet | TlaFunction

export const setFrom = (items: Iterable<Value>): TlaSet =>
  new Entries<true>(
    'set',
    [...items].map((item) => [item, true] as const),
  )

export const functionFrom = (entries: Iterable<readonly [Value, Value]>): TlaFunction =>
  new Entries<Value>('function', entries)

export const keyOf = (value: Value): string =>
  value instanceof Entries
    ? value.key
    : Array.isArray(value)
      ? `<${(value as readonly Value[]).map(keyOf).join()}>`
      : JSON.stringify(value)
