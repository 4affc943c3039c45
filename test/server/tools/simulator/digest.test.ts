/** A run's hash and its bytes depend on the digest, which must equal that of the text that it never builds. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { CanonicalValues, NotPlainError, strictCopyOf } from '../../../../server/engine/confinement/index.js'
import { Digest } from '../../../../server/tools/simulator/run/digest.js'
import { hashOfText } from '../../../../server/tools/simulator/run/memory.js'
import { scaledTest, test, trials } from '../../../effort.js'
import { Counts, seedOr } from '../../../seeded.js'

/** @returns whether the message could also pass without being interned */
function assertDigested(from: number, to: number, load: unknown): boolean {
  const message = { type: 'm', load }
  const values = new CanonicalValues()
  const digest = new Digest(values)
  const copy = strictCopyOf(message)
  const { value, sortedKey } = values.of(message)
  for (const each of [value as typeof message, copy ?? (value as typeof message)]) {
    const expected = [hashOfText(`${from}>${to} ${sortedKey}`), sortedKey.length]
    assert.deepEqual([digest.of(from, to, each), digest.size], expected, sortedKey)
  }
  return copy !== undefined
}

scaledTest('the digest of a random message is that of its text', async () => {
  const counts = new Counts({ passing: trials(2000), interned: trials(200) })
  const text = fc.string({ unit: fc.oneof(fc.nat(0x7f), fc.nat(0xffff)).map((code) => String.fromCharCode(code)) })
  const load = fc.anything({
    key: fc.oneof(text, fc.nat(20).map(String)),
    values: [text, fc.double(), fc.integer(), fc.bigInt(), fc.constantFrom(true, false, null, undefined, -0)],
    maxDepth: 3,
    withMap: true,
    withSet: true,
    withDate: true,
    withSparseArray: true,
    withNullPrototype: true,
  })
  await counts.draw(
    fc.property(fc.nat(1200), fc.nat(12), load, (from, to, each) => {
      try {
        counts.add(assertDigested(from, to, each) ? 'passing' : 'interned')
      } catch (error) {
        // No message can have a Set with two equal objects, or a Map with two as its keys.
        if (!(error instanceof NotPlainError && error.message.includes('two equal objects'))) throw error
      }
    }),
    { seed: seedOr(1) },
  )
})

class Point {
  y = 1
  x = 2
}

const odd: Record<string, unknown> = {
  numbers: [-0, 0, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 1e21, 1e-7, -5n],
  texts: ['', '"', '\\', '\n\0\x7f', '\ud800', '\udc00x', '😀', '\u2028', '한글'],
  holes: [Object.assign(Array(3), { 1: undefined }), [undefined]],
  'numbers as keys': { 10: 0, 9: 0, b: 0, '-1': 0, '': 0, B: 0, 'a"': 0, 'a!': 0, a: 0 },
  'many keys': Object.fromEntries([...'zyxwvutsrqponmlk'].map((key, at) => [at % 3 ? key : 20 - at, at])),
  'an own __proto__': JSON.parse('{ "__proto__": { "b": 1, "a": 2 } }'),
  depth: [[[[[[[[[[{ b: 1, a: 2 }]]]]]]]]]],
  'a long text': { b: 'x'.repeat(5000), a: Array.from({ length: 2000 }, (_, at) => ({ at })) },
  instances: [new Point(), new Uint8Array([1, 2]), new Date(5), new RangeError('late')],
  collections: [new Set([{ b: 1, a: 2 }, 1]), new Map([[2, { b: 1, a: 2 }]])],
}

for (const [name, load] of Object.entries(odd))
  test(`the digest of a message with ${name} is that of its text`, () => void assertDigested(3, 14, load))
