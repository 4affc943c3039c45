/** Compares canonical values with a text of each value's contents. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  CanonicalValues,
  ForgottenOrders,
  isSame,
  NotPlainError,
  restartFor,
} from '../../../../../server/engine/confinement/index.js'
import { effort, scaledTest, test } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

/**
 * Text of a value's contents, as a program sees them.
 *
 * @param isOrdered does the order of keys and items count?
 */
function meaning(value: unknown, isOrdered = true): string {
  const of = (part: unknown) => meaning(part, isOrdered)
  const joined = (parts: string[]) => (isOrdered ? parts : parts.sort()).join()
  if (Array.isArray(value)) return `[${value.map(of).join()}]`
  if (value instanceof Map) {
    return `Map ${joined([...value].map(([k, v]) => `${of(k)}=>${of(v)}`))}`
  }
  if (value instanceof Set) return `Set ${joined([...value].map(of))}`
  if (typeof value === 'object' && value !== null) {
    const parts = Object.entries(value).map(([name, part]) => `${JSON.stringify(name)}:${of(part)}`)
    return `{${joined(parts)}}`
  }
  return typeof value === 'string'
    ? JSON.stringify(value)
    : `${typeof value} ${Object.is(value, -0) ? '-0' : String(value)}`
}

const leaf = fc.oneof(
  fc.constantFrom<unknown>(0, -0, 1, 10, Number.NaN, 1n, '', '1', 'u', 't', true, false, null, undefined, '__proto__'),
  fc.integer(),
  fc.string(),
)
const value = fc.letrec((tie) => ({
  any: fc.oneof({ maxDepth: 4, withCrossShrink: true }, leaf, tie('list'), tie('object'), tie('map'), tie('set')),
  list: fc.array(tie('any'), { maxLength: 40 }),
  object: fc.dictionary(fc.oneof(fc.constantFrom('__proto__', 'toString', '10', '9', 'a'), fc.string()), tie('any'), {
    maxKeys: 5,
  }),
  // Canonical values refuse a Map or Set with two objects of equal contents.
  map: fc
    .uniqueArray(fc.tuple(tie('any'), tie('any')), { maxLength: 5, selector: ([key]) => meaning(key, false) })
    .map((entries) => new Map(entries)),
  set: fc
    .uniqueArray(tie('any'), { maxLength: 6, selector: (item) => meaning(item, false) })
    .map((items) => new Set(items)),
})).any

/** The same value, filled in the reverse order. */
function refilled(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(refilled)
  if (value instanceof Map) return new Map([...value].reverse().map(([k, v]) => [refilled(k), refilled(v)]))
  if (value instanceof Set) return new Set([...value].reverse().map(refilled))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([k, v]) => [k, refilled(v)]),
  )
}

/**
 * Makes values canonical without their orders, as a search does: it learns which keys come in several orders, and
 * starts again.
 */
function forgetting(all: readonly unknown[]): { values: CanonicalValues; here: ReturnType<CanonicalValues['of']>[] } {
  const forgotten = new ForgottenOrders()
  for (;;) {
    const values = new CanonicalValues(forgotten)
    try {
      return { values, here: all.map((each) => values.of(each)) }
    } catch (error) {
      const order = restartFor(error, 'order')
      if (!order) throw error
      forgotten.learn(order.moved!)
    }
  }
}

test('the two zeros are two values', () => {
  assert.ok(isSame([0, -0], [0, -0]))
  assert.ok(!isSame(0, -0) && !isSame({ a: [-0] }, { a: [0] }))
})

for (const isOrdered of [true, false]) {
  scaledTest(
    `values with one meaning are one, in one table and by their texts in two, orders ${isOrdered ? 'kept' : 'forgotten'}`,
    async () => {
      await fc.assert(
        fc.property(fc.array(value, { minLength: 1, maxLength: 4 }), (some) => {
          const all = [...some, ...some.map(refilled)]
          const made = () => {
            const values = new CanonicalValues()
            return isOrdered ? { values, here: all.map((each) => values.of(each)) } : forgetting(all)
          }
          const { values, here } = made()
          const { here: there } = made()
          const means = all.map((each) => meaning(each, isOrdered))
          for (const [i, a] of here.entries()) {
            assert.equal(meaning(a.value, isOrdered), means[i])
            assert.ok(Object.is(values.of(a.value).value, a.value), 'a representative is its own')
            assert.equal(a.sortedKey, here[i % some.length]!.sortedKey)
            for (const [j, b] of here.entries()) {
              const isSameMeaning = means[i] === means[j]
              assert.equal(a.name === b.name, isSameMeaning)
              assert.equal(Object.is(a.value, b.value), isSameMeaning)
              assert.equal(a.key === there[j]!.key, isSameMeaning)
              if (isSameMeaning) assert.deepEqual([a.a, a.b], [there[j]!.a, there[j]!.b])
              // `isSame` may miss that two values are equal. But two values that it calls equal may differ in their
              // orders only.
              assert.ok(meaning(all[i], false) === meaning(all[j], false) || !isSame(all[i], b.value))
            }
          }
        }),
        { seed: seedOr(1), numRuns: effort(25, 500) },
      )
    },
  )
}

scaledTest('logs: longer, cut, changed and put together, each is what it is', async () => {
  const entry = fc.record({ term: fc.nat(2), value: fc.constantFrom('x', 'y') }, { noNullPrototype: true })
  const change = fc.oneof(
    fc.record({ type: fc.constant('longer' as const), by: fc.array(entry, { minLength: 1, maxLength: 20 }) }),
    fc.record({ type: fc.constant('cut' as const), at: fc.nat(60) }),
    fc.record({ type: fc.constant('changed' as const), at: fc.nat(60), by: entry }),
    fc.record({ type: fc.constant('back' as const), to: fc.nat(30) }),
  )
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 40 }), (changes) => {
      const values = new CanonicalValues()
      const all: (readonly unknown[])[] = [values.of([]).value as unknown[]]
      const found = new Map<string, unknown>()
      for (const change of changes) {
        const log = all[all.length - 1]
        let next: readonly unknown[]
        if (change.type === 'longer') next = [...log, ...change.by]
        else if (change.type === 'cut') next = log.slice(0, change.at)
        else if (change.type === 'back') next = all[change.to % all.length]
        else next = log.map((item, at) => (at === change.at ? change.by : item))
        const { value } = values.of(next)
        assert.deepEqual(value, next)
        const known = found.get(meaning(next))
        if (known) assert.equal(value, known)
        found.set(meaning(next), value)
        all.push(value as unknown[])
      }
    }),
    { seed: seedOr(1), numRuns: effort(25, 500) },
  )
})

test('nothing can be changed in a representative', () => {
  const { value } = new CanonicalValues().of({ list: [1], map: new Map([[1, 2]]), set: new Set([1]) })
  const { list, map, set } = value as { list: number[]; map: Map<number, number>; set: Set<number> }
  assert.throws(() => list.push(2), /not extensible/)
  assert.throws(() => map.set(1, 3), /in place.*new Map/)
  assert.throws(() => map.delete(1), /in place/)
  assert.throws(() => set.add(2), /in place.*new Set/)
  assert.throws(() => set.clear(), /in place/)
  assert.deepEqual([...new Set(set).add(2)], [1, 2], 'a copy can')
  assert.deepEqual([...structuredClone(set).add(2)], [1, 2])
})

test('what is no plain value is told with its place', () => {
  const values = new CanonicalValues()
  const cyclic: unknown[] = []
  cyclic.push({ again: cyclic })
  const cases: [unknown, string][] = [
    [{ log: [0, { when: new WeakMap() }] }, '.log[1].when is a new WeakMap with hidden state'],
    [new Map([['k', () => 0]]), '.get("k") is a new function'],
    [{ s: new Set([Symbol('x')]) }, '.s<item> is a new symbol'],
    [{ jobs: new Set([{ size: 1 }, { size: 1 }]) }, '.jobs has two equal objects as items'],
    [
      new Map([
        [[1], 'a'],
        [[1], 'b'],
      ] as const),
      'the value has two equal objects as keys',
    ],
    [cyclic, '[0].again contains itself'],
    [{ [Symbol('x')]: 1 }, 'the value has a symbol'],
  ]
  for (const [value, message] of cases) {
    assert.throws(
      () => values.of(value),
      (error: unknown) => error instanceof NotPlainError && error.message.startsWith(message),
      message,
    )
  }
  assert.equal(values.of([1]).name, values.of([1]).name, 'an error leaves nothing behind')
})

test('a value that is nested too deeply is refused, be it given whole or grown around itself', () => {
  const values = new CanonicalValues()
  const around = (inner: unknown, levels: number) => {
    let value = inner
    for (let level = 0; level < levels; level++) value = { next: value }
    return value
  }
  const refusal = /^context\.next.*… is nested more than 500 levels deep; keep a list/
  for (const levels of [501, 100_000])
    assert.throws(() => values.of(around(0, levels), 'context'), { name: 'NotPlainError', message: refusal })
  const known = values.of(around(0, 499)).value
  const whole = values.of([known])
  assert.equal(whole.levels, 500)
  for (const grown of [
    [whole.value],
    new Set([whole.value]),
    new Map([[0, whole.value]]),
    { whole: whole.value, next: 1 },
  ])
    assert.throws(() => values.of({ log: [0, grown] }, 'context'), {
      message: /^context\.log\[1\] is nested more than/,
    })
})

scaledTest('a value is recognised by its canonical one without being made canonical', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.array(fc.string()), (json, items) => {
      const value = { json, set: new Set(items), map: new Map(items.map((item) => [item, { item }])) }
      assert.ok(isSame(value, new CanonicalValues().of(value).value))
    }),
    { seed: seedOr(1), numRuns: effort(25, 500) },
  )
})
