/** Long frozen lists behave like any array, and cannot be changed. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { CanonicalValues } from '../../../../../server/engine/confinement/index.js'
import { scaledTest, trials } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

type List = readonly number[]

/** Ways to read a list. */
const questions: readonly ((list: List, n: number) => unknown)[] = [
  (list, n) => list.every((each) => each >= n),
  (list, n) => list.every((each, i, all) => all === list && all[i] === each && each >= n - 50),
  (list, n) => list.some((each) => each === n),
  (list, n) => list.some((...[each, , all]) => all === list && each === n),
  (list, n) => list.find((each, i) => each + i === n),
  (list, n) => list.findIndex((each) => each >= n && each % 2 === 0),
  (list, n) => list.findLast((each) => each < n),
  (list, n) => list.findLastIndex((each) => each < n),
  (list, n) => list.filter((each) => each % 3 === n % 3),
  (list, n) => list.map((each) => each + n),
  (list, n) => list.flatMap((each) => (each > n ? [each, n] : [])),
  (list, n) =>
    list.filter(
      function (this: { least: number }, each) {
        return each > this.least
      },
      { least: n },
    ),
  (list) => {
    const all: unknown[] = []
    list.forEach((each, i) => {
      all.push(each, i)
    })
    return all
  },
  (list, n) => list.includes(n),
  (list, n) => [list.indexOf(n), list.lastIndexOf(n), list.indexOf(n, 40)],
  (list, n) => [list.slice(n), list.slice(-n), list.slice(2, n)],
  (list, n) => [list.concat([n], n), list.join('+'), [...list, n], list.at(-1), list.length],
  (list, n) => list.reduce((sum, each) => sum + each, n),
  (list) => [Object.keys(list), JSON.stringify(list), Array.isArray(list), structuredClone(list)],
  // Methods can be called on other lists too.
  (list, n) => [list.slice.call([n, 1, 2], 1), list.every.call([n], (each) => each === n)],
]

scaledTest('a long list answers as any array does, and cannot be changed', async () => {
  const lists = fc.array(fc.nat(60), { minLength: 40, maxLength: 90 })
  await fc.assert(
    fc.property(lists, fc.nat(60), (plain, n) => {
      const list = new CanonicalValues().of([...plain]).value as number[]
      assert.deepEqual(list, plain)
      for (const ask of questions) assert.deepEqual(ask(list, n), ask(plain, n), ask.toString())
      for (const change of [
        () => list.push(n),
        () => list.sort(),
        () => list.splice(1, 1),
        () => {
          list[3] = -1
        },
        () => {
          list.length = 0
        },
        // A list that a method returns or passes on is a copy, or is frozen.
        () => {
          list.slice().fill(-1)
          list.every((_, i, all: number[]) => (all[i] = -1))
        },
      ]) {
        assert.throws(change, TypeError)
        assert.deepEqual(list, plain)
        assert.deepEqual(list.slice(), plain)
      }
    }),
    { seed: seedOr(1), numRuns: trials(40) },
  )
})
