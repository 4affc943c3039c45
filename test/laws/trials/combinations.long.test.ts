/** The laws on combinations of features that the generator draws too seldom. */
import { test } from 'node:test'
import type { Pinned } from '../../seeded.js'
import { combinations, tryCombination } from '../combinations.js'

const pinned: Record<string, Pinned> = {
  'inputs that name nodes, with symmetry': {},
  'inputs that name nodes, with partial order': {},
  'midStep with symmetry': {},
  'histories with partial order': {},
  'midStep in simulations': {},
}

for (const name of Object.keys(combinations)) {
  test(`the laws hold of ${name}`, async () => {
    const counts = await tryCombination(name, 100)
    counts.pin(pinned[name])
  })
}
