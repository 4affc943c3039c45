import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  Fingerprint,
  FingerprintSet,
  missProbability,
} from '../../../../../server/engine/search/storage/fingerprints.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

scaledTest('a set of fingerprints knows what was added, and nothing else', async () => {
  const half = fc.oneof(
    fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 }),
    fc.constantFrom(0, 1, -1, 1 << 22, 2 ** 31 - 1),
  )
  // Many fingerprints have one half in common, so that they come into the same part of the table and the same slot.
  const fingerprints = fc.array(fc.tuple(fc.constantFrom(0, 1, -1, 5, 1 << 22, (1 << 22) + 1), half), {
    maxLength: 300,
  })
  await fc.assert(
    fc.property(fingerprints, (pairs) => {
      const set = new FingerprintSet()
      const known = new Set<string>()
      for (const [high, low] of pairs) {
        // No fingerprint has this value, see `Fingerprint`.
        if (high % (1 << 22) === 0 && low === 0) continue
        assert.equal(set.has(high, low), known.has(`${high} ${low}`))
        assert.equal(set.add(high, low), !known.has(`${high} ${low}`))
        known.add(`${high} ${low}`)
        assert.ok(set.has(high, low))
      }
      assert.equal(set.size, known.size)
    }),
    { seed: seedOr(1), numRuns: effort(50, 500) },
  )
})

longTest('a fingerprint takes 8 to 9 bytes, however many there are', () => {
  const set = new FingerprintSet()
  const fingerprint = new Fingerprint()
  for (let state = 1; state <= 400_000; state++) {
    fingerprint.of(Int32Array.of(state), Int32Array.of(0))
    set.add(fingerprint.high, fingerprint.low)
    if (state > 20_000 && state % 10_000 === 0) assert.ok(set.bytes / set.size <= 9, `${set.bytes / set.size}`)
  }
  assert.equal(set.size, 400_000)
})

longTest('fingerprints of states that differ little spread like random numbers', () => {
  // All vectors of small numbers, which local states and mailboxes have. A bad hash would map them to few values.
  const fingerprint = new Fingerprint()
  const seen = { high: new Set<number>(), low: new Set<number>(), mixed: new Set<number>(), all: new Set<string>() }
  const network = new Int32Array(3)
  const configuration = new Int32Array(4)
  let count = 0
  for (let number = 0; number < 8 ** 6; number++) {
    for (let place = 0; place < 6; place++) {
      const digit = (number >>> (3 * place)) & 7
      if (place < 3) configuration[place] = digit
      else network[place - 3] = digit
    }
    fingerprint.of(configuration, network)
    const { high, low } = fingerprint
    seen.high.add(high)
    seen.low.add(low)
    seen.mixed.add((high << 16) | (low >>> 16))
    seen.all.add(`${high} ${low}`)
    count++
  }
  // Expected number of equal pairs among n random numbers of 32 bits: n²/2^33.
  const expected = count ** 2 / 2 ** 33
  for (const half of [seen.high, seen.low, seen.mixed])
    assert.ok(count - half.size < expected + 6 * Math.sqrt(expected))
  assert.equal(seen.all.size, count)
})

test('the probability of a missed state is that of two equal ones among random numbers of 64 bits', () => {
  assert.equal(missProbability(1), 0)
  assert.ok(Math.abs(missProbability(2 ** 20) / 2 ** -25 - 1) < 1e-5)
  const half = Math.sqrt(2 * Math.LN2) * 2 ** 32
  assert.ok(Math.abs(missProbability(half) - 0.5) < 1e-3)
})
