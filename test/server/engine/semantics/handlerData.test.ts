/** Ordinary arrays and objects are copied and compared directly, with the same results as all other values. */
import assert from 'node:assert/strict'
import { copy, copyEqualsStored, equalsStored } from '../../../../server/features/handlers/replay/data.js'
import { test } from '../../../effort.js'

const leaves = () => [
  ...[0, -0, Number.NaN, '0', null, undefined, [], [undefined], {}, { length: 0 }, { 0: undefined }],
  ...[{ a: undefined }, { b: undefined }, { a: 1, b: 2 }, { b: 2, a: 1 }, JSON.parse('{ "__proto__": [1] }')],
  ...[new Set([1]), new Set([2]), new Map([[1, [2]]]), new Date(1), new Date(2), Uint8Array.of(1), Uint8Array.of(2)],
]
const values = () => leaves().flatMap((leaf) => [leaf, [leaf], { args: [{ leaf }] }])

test('a copy equals its original, and shares no object with it or within itself', () => {
  for (const leaf of leaves()) {
    const made = copy({ twice: [leaf, leaf] })
    assert.deepEqual(made, { twice: [leaf, leaf] })
    if (Object(leaf) === leaf) assert.equal(new Set([leaf, ...made.twice]).size, 3)
  }
})

test('a cycle is refused, also if it leads through a collection', () => {
  for (const wrap of [(part: object) => [part], (part: object) => new Set([part])]) {
    const outer: { inner?: object } = {}
    outer.inner = wrap(outer)
    assert.throws(() => copy(outer), /a value contains itself/)
  }
})

test('the direct comparison agrees with the general one', () => {
  for (const one of values().map(copy))
    for (const other of values()) assert.equal(copyEqualsStored(one, other), equalsStored(one, other))
})
