import assert from 'node:assert/strict'
import { scaledTest } from '../../../effort.js'
import type { Minimums } from '../../../seeded.js'
import { type LawName, tryLaw } from '../laws.js'

/** Declares the test of a law on the same protocols each time. `npm run fuzz` tries others. */
export function testLaw(name: LawName, minimums: Minimums & { readonly compared: number }, seed = 0): void {
  scaledTest(`the law ${name} holds of ${minimums.compared} random protocols of seed ${seed}`, async () => {
    const { broken } = await tryLaw(name, seed, minimums)
    if (broken) assert.fail(broken)
  })
}
