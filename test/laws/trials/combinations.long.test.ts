/** The laws on combinations of features that the generator draws too seldom. */
import { test } from 'node:test'
import type { Pinned } from '../../seeded.js'
import { combinations, tryCombination } from '../combinations.js'

const pinned: Record<string, Pinned> = {
  'inputs that name nodes, with symmetry': { compared: 15, refused: 19, skipped: 1 },
  'inputs that name nodes, with partial order': { compared: 12, refused: 20, skipped: 3 },
  'midStep with symmetry': { compared: 11, refused: 21, skipped: 3 },
  'histories with partial order': { compared: 13, refused: 10, skipped: 1 },
  'midStep in simulations': { compared: 19, refused: 1, skipped: 15 },
  'several syncs as more behaviour': { compared: 3 },
  'several syncs without a crash': { compared: 3 },
  'ids that never settle': { compared: 3 },
  'losesMessages as more behaviour': { compared: 27, refused: 1, skipped: 7 },
  'losesMessages in simulations': { compared: 19, skipped: 16 },
}

for (const name of Object.keys(combinations)) {
  test(`the laws hold of ${name}`, async () => {
    const trials = Object.values(pinned[name]).reduce((sum: number, count = 0) => sum + count, 0)
    const counts = await tryCombination(name, trials)
    counts.pin(pinned[name])
  })
}
