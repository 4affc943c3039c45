/** A short run of the fuzz with the same protocols each time. `npm run fuzz` tries more. */

import { effort, scaledTest } from '../../effort.js'
import { Counts } from '../../seeded.js'
import { trySeed } from './fuzz.js'
import { sourceOf } from './source.js'

/** Seeds whose protocols take little time. */
const seeds = effort([5], [5, 8, 11, 12])

scaledTest('the checker and the reference agree on random protocols of every kind', async () => {
  const counts = new Counts({ compared: effort(5, 99) })
  for (const seed of seeds) {
    const { tally, disagreement } = await trySeed(seed, effort(5, 25))
    counts.add('compared', tally.protocols - tally.refused)
    counts.add('refused', tally.refused)
    if (disagreement) throw new Error(sourceOf(disagreement.smallest, seed), { cause: disagreement.error })
  }
  counts.assertEnough()
})
