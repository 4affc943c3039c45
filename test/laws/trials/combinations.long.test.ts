/** The laws on combinations of features that the generator draws too seldom. */
import { test } from 'node:test'
import type { Pinned } from '../../seeded.js'
import { combinations, tryCombination } from '../combinations.js'

const pinned: Record<string, Pinned> = {
  'inputs that name nodes, with symmetry': { compared: 43, refused: 51, skipped: 6 },
  'inputs that name nodes, with partial order': { compared: 40, refused: 51, skipped: 9 },
  'midStep with symmetry': { compared: 30, refused: 56, skipped: 14 },
  'histories with partial order': { compared: 41, refused: 57, skipped: 2 },
  'midStep in simulations': { compared: 58, refused: 5, skipped: 37 },
  'losesMessages as more behaviour': { compared: 75, refused: 9, skipped: 16 },
  'losesMessages in simulations': { compared: 53, refused: 4, skipped: 43 },
}

for (const name of Object.keys(combinations)) {
  test(`the laws hold of ${name}`, async () => {
    const counts = await tryCombination(name, 100)
    counts.pin(pinned[name])
  })
}
