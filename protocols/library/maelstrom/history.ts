/** Long lists in the context of a machine: cheap to extend. */

/** A list stored in chunks of at most {@link most} items, so that appending copies only the last chunk. */
export type History<T> = readonly (readonly T[])[]

const most = 100

export function extended<T>(history: History<T>, item: T): History<T> {
  const last = history.at(-1)
  return last && last.length < most ? [...history.slice(0, -1), [...last, item]] : [...history, [item]]
}

/** An item as JSON text. A machine's step takes time for each object in its context, but hardly any for a string. */
export const packed = (item: object): string =>
  JSON.stringify(item, (_, value) => (typeof value === 'bigint' ? { $bigint: `${value}` } : value))

const mostCached = 50_000
const cached = new Map<string, unknown>()

/** The items of a history of {@link packed} texts. */
export function unpacked<T>(history: History<string>): readonly T[] {
  if (cached.size > mostCached) cached.clear()
  return history.flat().map((text) => {
    if (!cached.has(text)) cached.set(text, JSON.parse(text, withBigints))
    return cached.get(text) as T
  })
}

const withBigints = (_: string, value: { readonly $bigint?: string } | null): unknown =>
  /^-?\d+$/.test(value?.$bigint ?? '') ? BigInt(value?.$bigint ?? 0) : value
