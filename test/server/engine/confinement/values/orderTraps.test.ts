/** A trap for each way to read the order in which a Set or an object was filled, which a search forgets. */
import { assign } from 'xstate'
import { byCheck, forgettingOrders } from '../../search/trapSearches.js'
import { badIf, never, oneOf, type Trap, testTraps, to } from '../../search/traps.js'

/** The orders have each item in the middle once. One order and its reverse are tried anyway. */
const orders = ['abc', 'bca', 'cab'].map((text) => [...text])

/** The node picks one of three equal collections. Whichever a search keeps, some trap needs another. */
const trapsOf = <T>(collect: (items: string[]) => T, trapOf: (wanted: string) => Trap): Trap[] =>
  ['a', 'b', 'c'].map((wanted) => {
    const { p, ...rest } = trapOf(wanted)
    const s0 = oneOf(...orders.map((items) => to('s1', assign({ y: () => collect(items) }))))
    return { p: { s0, s1: {}, ...p }, ...rest }
  })

const inGuard = <T>(collect: (items: string[]) => T, isBad: (collection: T, wanted: string) => boolean): Trap[] =>
  trapsOf(collect, (wanted) => ({
    p: { s1: badIf(({ context }: { context: { y: T } }) => isBad(context.y, wanted)) },
    mayRefuse: true,
  }))

const setOf = (items: string[]) => new Set(items)
const mapOf = (items: string[]) => new Map(items.map((item) => [item, 1]))
const recordOf = (items: string[]) => Object.fromEntries(items.map((item) => [item, 1]))

testTraps(
  { 'forgetting orders': forgettingOrders },
  {
    'a guard takes an item by its index': inGuard(setOf, (set, wanted) => [...set][1] === wanted),
    'a guard reads the order with forEach': inGuard(setOf, (set, wanted) => {
      const seen: string[] = []
      set.forEach((item) => void seen.push(item))
      return seen[1] === wanted
    }),
    'a sort keeps the order of ties': inGuard(
      setOf,
      (set, wanted) => [...set].sort((one, other) => one.length - other.length)[1] === wanted,
    ),
    'a sum of strings keeps the order': inGuard(
      setOf,
      (set, wanted) => [...set].reduce((sum, item) => sum + item, '')[1] === wanted,
    ),
    'a loop that adds strings keeps the order': inGuard(setOf, (set, wanted) => {
      let sum = ''
      for (const item of set) sum += item
      return sum[1] === wanted
    }),
    'includes skips the first item': inGuard(setOf, (set, wanted) => ![...set].includes(wanted, 1)),
    'of the entries with one key, the last wins': inGuard(
      setOf,
      (set, wanted) => new Map([...set].map((item) => [0, item])).get(0) === wanted,
    ),
    'a callback reads the index': inGuard(
      setOf,
      (set, wanted) => [...set].filter((item, index) => index === 1 && item === wanted).length > 0,
    ),
    'a callback notes the order': inGuard(setOf, (set, wanted) => {
      const seen: string[] = []
      return [...set].filter((item) => seen.push(item)).length > 0 && seen[1] === wanted
    }),
    'a callback in a variable notes the order': inGuard(setOf, (set, wanted) => {
      const seen: string[] = []
      const note = (item: string) => seen.push(item)
      return [...set].filter(note).length > 0 && seen[1] === wanted
    }),
    'one use of a list counts, and another reads the order': inGuard(setOf, (set, wanted) => {
      const items = [...set]
      return items.length > 0 && items[1] === wanted
    }),
    'a copy of a Set has its order': inGuard(setOf, (set, wanted) => [...new Set(set)][1] === wanted),
    'a clone of a Set has its order': inGuard(setOf, (set, wanted) => [...structuredClone(set)][1] === wanted),
    'a clone of a Map has its order': inGuard(mapOf, (map, wanted) => [...structuredClone(map).keys()][1] === wanted),
    'a guard lists the keys of an object': inGuard(recordOf, (record, wanted) => Object.keys(record)[1] === wanted),
    'a spread object has the order of its keys': inGuard(
      recordOf,
      (record, wanted) => Object.keys({ ...record })[1] === wanted,
    ),
    'the JSON of an object has the order of its keys': inGuard(recordOf, (record, wanted) =>
      JSON.stringify(record).includes(`,"${wanted}":1,`),
    ),
  },
)

testTraps(
  { 'a check': byCheck() },
  {
    'a check keeps orders once an invariant has read one': trapsOf(setOf, (wanted) => ({
      property: never(
        ({ p: [node] }) => node.matches('s1') && [...(node.context.y as never as string[])][1] === wanted,
      ),
    })),
  },
)
