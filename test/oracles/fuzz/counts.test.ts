/** A random trial draws until it has compared enough, and cannot pass otherwise. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { Counts } from '../../seeded.js'

test('seeds are drawn until every minimum is met', () => {
  const tally = new Counts({ even: 3, odd: 1 })
  const seeds: number[] = []
  for (const seed of tally.seeds(10)) {
    seeds.push(seed)
    tally.add(seed % 2 ? 'odd' : 'even')
  }
  assert.deepEqual(seeds, [10, 11, 12, 13, 14])
})

test('a property runs until the minimum is met', async () => {
  const counts = new Counts({ compared: 150 })
  let runs = 0
  const property = fc.property(fc.nat(), async () => counts.add(++runs % 2 ? 'skipped' : 'compared'))
  await counts.draw(property, { seed: 1 })
  assert.equal(runs, 300)
})

test('a trial that compares too little fails, and says what it has counted', async () => {
  const counts = new Counts({ compared: 1 })
  const property = fc.property(fc.nat(), () => counts.add('refused'))
  await assert.rejects(
    async () => counts.draw(property, { seed: 1 }),
    /too few cases after 220 draws: 0 of 1 "compared"\. It has counted \{ refused: 220 \}/,
  )
  assert.throws(() => new Counts({ compared: 1 }).assertEnough(), /too few cases: 0 of 1 "compared"/)
})

test('a trial that demands nothing is refused', () => {
  assert.throws(() => new Counts({}), /has to compare something/)
})

test('a failure in the last case is reported, and shrunk', async () => {
  const counts = new Counts({ compared: 1 })
  const property = fc.property(fc.nat(), (number) => {
    counts.add('compared')
    return number < 7
  })
  await assert.rejects(() => counts.draw(property, { seed: 1, plugins: [fc.unbiased()] }), /Counterexample: \[7\]/)
})
