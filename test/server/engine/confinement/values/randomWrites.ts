/** Random changes in place of nested data, with aliases, moves and deletions. */

export type Draw = (count: number) => number

export class Box {
  item: unknown = 0
}

export const firstData = () => ({
  log: [{ n: 0 }] as unknown[],
  index: new Map<unknown, unknown>([['a', 1]]),
  seen: new Set<unknown>([1, 2]),
  table: { x: [1], y: 2 } as Record<string, unknown>,
})

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

export const partsIn = (object: object): unknown[] =>
  object instanceof Map || object instanceof Set ? [...object.values()] : Object.values(object)

/** All objects in a value, each once, the value first. */
export function objectsIn(value: unknown, found: object[] = []): object[] {
  if (!isObject(value) || found.includes(value)) return found
  found.push(value)
  for (const part of partsIn(value)) objectsIn(part, found)
  return found
}

/** Changes one object inside the data. The keys of the data itself stay. Values are few, so that changes often cancel out. */
export function writeAtRandom(data: object, draw: Draw): void {
  const all = objectsIn(data).slice(1)
  const target = all[draw(all.length)]
  const movable = all.filter((each) => !objectsIn(each).includes(target))
  const fresh = [() => ({ n: draw(2) }), () => [draw(2)], () => new Map([['a', draw(2)]]), () => new Box()]
  const kind = all.length > 12 ? 0 : draw(3)
  const value = kind === 0 ? draw(2) : kind === 1 || !movable.length ? fresh[draw(4)]() : movable[draw(movable.length)]
  const key = ['a', 'n', '7'][draw(3)]
  const ways = waysToChange(target, key, value, draw)
  ways[draw(ways.length)]()
}

function waysToChange(target: object, key: string, value: unknown, draw: Draw): (() => unknown)[] {
  if (Array.isArray(target))
    return [
      () => target.push(value),
      () => target.unshift(value),
      () => target.pop(),
      () => target.shift(),
      () => target.reverse(),
      () => target.splice(draw(target.length + 1), 1, value),
      () => (target.length = draw(target.length + 1)),
    ]
  if (target instanceof Map)
    return [() => target.set(key, value), () => target.set(key, value), () => target.delete(key), () => target.clear()]
  if (target instanceof Set) return [() => target.add(draw(3)), () => target.delete(draw(3))]
  const fields = target as Record<string, unknown>
  if (target instanceof Box) return [() => (target.item = value)]
  return [() => (fields[key] = value), () => (fields[key] = value), () => delete fields[key]]
}

/** Tells all values apart that differ in a check: also by class and by order. */
export function textOf(value: unknown): string {
  if (!isObject(value)) return String(value)
  const entries = value instanceof Map || value instanceof Set ? [...value.entries()] : Object.entries(value)
  const length = Array.isArray(value) ? value.length : ''
  const kind = [Array, Map, Set, Box].findIndex((each) => value instanceof each)
  return `${kind} ${length}{${entries.map(([key, part]) => `${key}:${textOf(part)}`)}}`
}
