/** The laws on combinations of features that the generator draws too seldom. */
import { test } from 'node:test'
import type { Pinned } from '../../seeded.js'
import { combinations, tryCombination } from '../combinations.js'

const pinned: Record<string, Pinned> = {
  'inputs that name nodes, with symmetry': { compared: 40, refused: 51, skipped: 9 },
  'inputs that name nodes, with partial order': { compared: 44, refused: 47, skipped: 9 },
  'midStep with symmetry': { compared: 41, refused: 50, skipped: 9 },
  'histories with partial order': { compared: 52, refused: 45, skipped: 3 },
  'midStep in simulations': { compared: 52, refused: 4, skipped: 44 },
}

for (const name of Object.keys(combinations)) {
  test(`the laws hold of ${name}`, async () => {
    const counts = await tryCombination(name, 100)
    counts.pin(pinned[name])
  })
}
