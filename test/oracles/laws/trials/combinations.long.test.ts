/** The laws on combinations of features that the generator draws too seldom. */
import { test } from 'node:test'
import { combinations, tryCombination } from '../combinations.js'

const compared: Record<string, number> = {
  'inputs that name nodes, with symmetry': 44,
  'inputs that name nodes, with partial order': 39,
  'midStep with symmetry': 39,
  'histories with partial order': 57,
  'midStep in simulations': 58,
  'several syncs as more behaviour': 10,
  'several syncs without a crash': 10,
  'ids that never settle': 10,
  'losesMessages as more behaviour': 77,
  'losesMessages in simulations': 51,
}

for (const name of Object.keys(combinations)) {
  test(`the laws hold of ${name}`, () => tryCombination(name, compared[name]))
}
