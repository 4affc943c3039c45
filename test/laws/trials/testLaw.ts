import assert from 'node:assert/strict'
import { scaledTest } from '../../effort.js'
import { Counts, type Pinned } from '../../seeded.js'
import { type LawName, tryLaw } from '../laws.js'
import { onlyProofs } from '../messageSets.js'
import { timeLimited } from '../neutralOptions.js'

/** Declares the test of a law on the same protocols each time. `npm run fuzz` tries others. */
export function testLaw(name: LawName, protocols: number, pinned: Pinned, seed = 0): void {
  scaledTest(`the law ${name} holds of ${protocols} random protocols${seed ? ` of seed ${seed}` : ''}`, async () => {
    const { outcomes, broken } = await tryLaw(name, seed, protocols)
    if (broken) assert.fail(broken)
    const counts = new Counts()
    for (const [outcome, count] of Object.entries(outcomes))
      counts.add(['refused', 'skipped', timeLimited, onlyProofs].includes(outcome) ? outcome : 'compared', count)
    counts.pin(pinned)
  })
}
