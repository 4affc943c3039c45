/**
 * A function that reads the order of a collection is run with all orders. The results are compared with those of all
 * orders tried by hand.
 */
import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import { serialize } from 'node:v8'
import * as fc from 'fast-check'
import {
  CanonicalValues,
  ForgottenOrders,
  inAnyOrder,
  patchProcess,
  pure,
  restartFor,
} from '../../../../../server/engine/confinement/index.js'
import { copy, equalsStored } from '../../../../../server/features/handlers/replay/data.js'
import { effort, scaledTest, test } from '../../../../effort.js'
import { Counts, seedOr } from '../../../../seeded.js'

const isOrderRestart = (error: unknown) => restartFor(error, 'order') !== undefined

type Items = Set<string>

/** Ways to make a Set from another one; below, ways to compute a result from a Set. */
const changes: Record<string, (items: Items) => Items> = {
  copy: (items) => new Set(items),
  clone: (items) => structuredClone(items),
  more: (items) => new Set(items).add('x'),
  spread: (items) => new Set(['y', ...items]),
  'without the first': ([, ...rest]) => new Set(rest),
  'without a': (items) => new Set([...items].filter((item) => item !== 'a')),
  'the last to the front': (items) => new Set([[...items].at(-1) ?? 'none', ...items]),
  'changed on the way'(items) {
    const copy = new Set(items)
    for (const item of copy) if (item === 'b') copy.delete('c')
    return copy
  },
  'by a Map': (items) => new Set(new Map([...items].map((item) => [item, 1])).keys()),
}
const ends: Record<string, (items: Items) => unknown> = {
  size: ({ size }) => size,
  first: ([item]) => item,
  last: (items) => [...items].at(-1),
  text: (items) => [...items].join(),
  sorted: (items) => [...items].sort().join(),
  'some a': (items) => [...items].some((item) => item === 'a'),
  'a before b': (items) => [...items].indexOf('a') < [...items].indexOf('b'),
  'second of many': (items) => items.size > 2 && [...items][1],
  fails: (items) => {
    if ([...items][0] === 'b') throw new Error('b is first')
  },
}

function permutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((item, place) =>
    permutations(items.filter((_, other) => other !== place)).map((rest) => [item, ...rest]),
  )
}

const outcomeOf = (run: () => unknown): string => {
  try {
    return JSON.stringify([run()])
  } catch (error) {
    if (restartFor(error, 'order')) throw error
    return String(error)
  }
}

scaledTest('what comes of a Set hangs on its order, or is said to, wherever it does', async () => {
  const counts = new Counts({ compared: effort(141, 667), orderMatters: effort(57, 324) })
  const program = fc.record({
    size: fc.nat(4),
    steps: fc.array(fc.constantFrom(...Object.keys(changes)), { maxLength: 3 }),
    end: fc.constantFrom(...Object.keys(ends)),
  })
  await counts.draw(
    fc.property(program, ({ size, steps, end }) => {
      const run = (items: Items) => ends[end]!(steps.reduce((at, step) => changes[step]!(at), items))
      const items = ['a', 'b', 'c', 'd'].slice(0, size)
      const outcomes = new Set(permutations(items).map((order) => outcomeOf(() => run(new Set(order)))))
      const forgotten = new ForgottenOrders()
      forgotten.learn('collections')
      const { value } = new CanonicalValues(forgotten).of(new Set(items))
      const tried = () => pure(() => outcomeOf(() => inAnyOrder(() => run(value as Items))))
      if (outcomes.size > 1) {
        assert.throws(tried, isOrderRestart)
        counts.add('orderMatters')
      } else {
        try {
          assert.deepEqual(new Set([tried()]), outcomes)
          counts.add('compared')
        } catch (error) {
          // A Set that is read twice counts as two Sets, which have more orders together than the Set has.
          if (!restartFor(error, 'order')) throw error
          assert.ok(steps.length + Number(end !== 'size') > 1 || end === 'a before b')
          counts.add('refused')
        }
      }
    }),
    { seed: seedOr(1) },
  )
})

test('the keys of an object are watched once they have come in another order', () => {
  const forgotten = new ForgottenOrders()
  const first = new CanonicalValues(forgotten)
  first.of({ type: 'votes', ann: 1, bob: 2 })
  assert.throws(
    () => first.of({ type: 'votes', bob: 2, ann: 1 }),
    (error) => restartFor(error, 'order')?.moved?.toString() === 'bob,ann',
  )
  forgotten.learn(['ann', 'bob'])
  const values = new CanonicalValues(forgotten)
  const { value } = values.of({ type: 'votes', ann: 1, bob: 2 })
  assert.equal(values.of({ type: 'votes', bob: 2, ann: 1 }).value, value)
  const votes = value as Record<string, unknown>
  assert.equal(
    inAnyOrder(() => Object.keys(votes)[0]),
    'type',
  )
  assert.throws(() => inAnyOrder(() => Object.keys({ ...votes })[1]), isOrderRestart)
  assert.equal(
    inAnyOrder(() => values.of({ ...votes, cat: 3 }).name),
    values.of({ type: 'votes', bob: 2, ann: 1, cat: 3 }).name,
  )
})

patchProcess()
/** Methods that are stored before the tested functions run, as a cell of a notebook may do. */
const { entries, forEach, keys, values } = Set.prototype
const clone = structuredClone
const known = new WeakMap<object, unknown>()

/** @returns the first item that `tell` passes on */
function firstTold(tell: (note: (item: unknown) => void) => void): unknown {
  const told: unknown[] = []
  tell((item) => told.push(item))
  return told[0]
}

type Seeing<T> = Record<string, (value: T) => unknown>

const ofCollections: Seeing<Set<string> & Map<string, string>> = {
  'a loop': (items) =>
    firstTold((note) => {
      for (const item of items) note(String(item))
    }),
  spread: (items) => String([...items][0]),
  destructuring: ([first]) => String(first),
  'Array.from': (items) => Array.from(items, String)[0],
  'a method': (items) => firstTold((note) => items.forEach(note)),
  'a borrowed method': (items) => items.constructor.prototype.keys.call(items).next().value,
  'a borrowed iterator': (items) => String(items.constructor.prototype[Symbol.iterator].call(items).next().value),
  'Reflect.apply': (items) => firstTold((note) => Reflect.apply(items.constructor.prototype.forEach, items, [note])),
  'a copy': (items) => String([...new (items.constructor as SetConstructor)(items)][0]),
  'a copy by a borrowed structuredClone': (items) => String([...clone({ items }).items][0]),
  'structuredClone with options': (items) => String([...structuredClone(items, {})][0]),
  'a clone in an object of no class': (items) => {
    const around: { items?: typeof items } = Object.assign(Object.create(null), { items })
    return String([...(structuredClone(around).items ?? [])][0])
  },
  'Object.fromEntries': (items) => Object.keys(Object.fromEntries(Array.from(items, (item) => [String(item), 1])))[0],
  JSON: (items) => JSON.stringify([...items]),
  inspect: (items) => inspect(items),
  'inspect from outside': (items) => inspect({ in: [items] }, { depth: 9 }),
  serialize: (items) => serialize({ items }).toString('hex'),
  'a memory': (items) => {
    if (!known.has(items)) known.set(items, String([...items][0]))
    return known.get(items)
  },
}

const ofSets: Seeing<Set<string>> = {
  'values taken hold of': (items) => values.call(items).next().value,
  'keys taken hold of': (items) => keys.call(items).next().value,
  'entries taken hold of': (items) => String(entries.call(items).next().value),
  'forEach taken hold of': (items) => firstTold((note) => forEach.call(items, note)),
}

const ofObjects: Seeing<Record<string, number>> = {
  'for in': (object) =>
    firstTold((note) => {
      for (const key in object) note(key)
    }),
  'Object.keys': (object) => Object.keys(object)[0],
  'Object.values': (object) => Object.values(object)[0],
  'Object.entries': (object) => String(Object.entries(object)[0]),
  'Object.getOwnPropertyNames': (object) => Object.getOwnPropertyNames(object)[0],
  'Object.getOwnPropertyDescriptors': (object) => Object.keys(Object.getOwnPropertyDescriptors(object))[0],
  'Reflect.ownKeys': (object) => Reflect.ownKeys(object)[0],
  spread: (object) => Object.keys({ ...object })[0],
  'the rest': ({ none, ...rest }) => Object.keys(rest)[0],
  'Object.assign': (object) => Object.keys(Object.assign({}, object))[0],
  JSON: (object) => JSON.stringify(object),
  'a copy by a borrowed structuredClone': (object) => Object.keys(clone(object))[0],
  inspect: (object) => inspect(object),
  'inspect from outside': (object) => inspect([{ object }], { depth: 9 }),
  'inspect, loaded while the code runs': (object) => process.getBuiltinModule('util').inspect(object),
  serialize: (object) => serialize(object).toString('hex'),
}

for (const [what, ways, value] of [
  ['a Set', { ...ofCollections, ...ofSets }, new Set(['a', 'b', 'c'])],
  ['a Map', ofCollections, new Map(['a', 'b', 'c'].map((key) => [key, key]))],
  ['an object', ofObjects, { a: 1, b: 2, c: 3 }],
] as [string, Seeing<unknown>, object][]) {
  for (const [way, see] of Object.entries(ways)) {
    test(`the order of ${what} is not seen unnoticed: ${way}`, () => {
      const forgotten = new ForgottenOrders()
      forgotten.learn('collections')
      forgotten.learn(['a', 'b', 'c'])
      // Node.js 26 inspects a proxy without its traps, so there only the protocol's code shows it.
      if (way.startsWith('inspect')) forgotten.serve({ see })
      const tried = (run: (shown: unknown) => unknown, trapsWrites: boolean) => () => {
        const { value: shown } = new CanonicalValues(forgotten, trapsWrites).of(value)
        pure(() => inAnyOrder(() => run(shown)))
      }
      const seeCopy = (shown: unknown) => see(copy(copy({ shown })).shown)
      assert.throws(tried(see, false), isOrderRestart)
      assert.throws(tried(seeCopy, false), isOrderRestart)
      assert.throws(tried(seeCopy, true), isOrderRestart)
    })
  }
}

/** A table in which the keys a, b and c, and all collections, have come in several orders. */
function valuesInAnyOrder(): CanonicalValues {
  const forgotten = new ForgottenOrders()
  forgotten.learn('collections')
  forgotten.learn(['a', 'b', 'c'])
  return new CanonicalValues(forgotten)
}

test('copying, changing, comparing and storing a state needs no other order', () => {
  const values = valuesInAnyOrder()
  const state = {
    rows: { a: 1, b: 2 } as Record<string, number>,
    set: new Set('ab'),
    map: new Map().set(1, {}).set(2, {}),
  }
  const stored = values.of(state).value as typeof state
  let runs = 0
  const step = () => {
    runs++
    const own = copy(stored)
    assert.ok(equalsStored(own, stored))
    own.rows.c = 3
    own.set.add('c')
    own.map.delete(1)
    return values.of(own).value
  }
  const after = pure(() => inAnyOrder(step))
  assert.equal(runs, 1)
  assert.equal(after, values.of({ rows: { c: 3, a: 1, b: 2 }, set: new Set('cab'), map: new Map().set(2, {}) }).value)
})

test('a copy shows the order of its keys if another key is between them', () => {
  const values = valuesInAnyOrder()
  const stored = values.of({ a: 1, between: 0, b: 2 }).value as { a?: number }
  const firstWithoutA = () => {
    const own = copy(stored)
    delete own.a
    return Object.keys(own)[0]
  }
  assert.throws(() => pure(() => inAnyOrder(firstWithoutA)), isOrderRestart)
})
