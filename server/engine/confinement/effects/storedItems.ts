/** The contents of a node's `localStorage` and `sessionStorage`. They are part of its state, and survive a crash. */

/** By the name of the storage and the key, as in `localStorage.theme`. `null` hides an item of the top-level code. */
export type Items = Readonly<Record<string, string | null>>

/** Key under which a crashed node has its items, next to its durable keys. */
export const itemsKey = '$items'

export const withItems = (durable: object, items: Items | undefined): object =>
  items ? { ...durable, [itemsKey]: items } : durable

export const itemsIn = (survived: object | undefined): Items | undefined => survived?.[itemsKey as never]

export function withoutItems(survived: object | undefined): object | undefined {
  if (!itemsIn(survived)) return survived
  const { [itemsKey]: _, ...durable } = survived as Record<string, unknown>
  return durable
}
