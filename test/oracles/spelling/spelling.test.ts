import { join } from 'node:path'
import { test } from 'node:test'
import { Random } from '../../../server/engine/search/random.js'
import { root } from '../../docs/pages.js'
import { Counts, seedOr } from '../../seeded.js'
import { assertNeutral } from './law.js'

/** Each of these cases of `test/system/defaults` takes less than a second. */
const cheapCases = [
  ...['constant-map', 'for-each', 'lock-survives-crash', 'made-up-error', 'misspelt-input', 'never-exercised'],
  ...['never-quiescent', 'next-index', 'no-return', 'random-int', 'unknown-field', 'unknown-key', 'unknown-value'],
  ...['json-of-set', 'objects-as-text', 'uuid-named-maker', 'uuid-order', 'uuid-table-keys'],
]

const sampleSize = 3

test('a respelt notebook has the same verdicts, vacuity and exit code', async () => {
  const counts = new Counts({
    ...{ 'renamed key': 2, 'ambiguous key': 4 },
    ...{ 'named function': 20, 'inline function': 2, 'named guard': 1, 'named action': 1 },
    ...{ 'function in assign': 2, 'constant in assign': 1, 'one assigner': 1, 'an assigner for each key': 1 },
    ...{ 'change in place': 5, assign: 1 },
    ...{ if: 2, '?:': 1, '?: for a connective': 1, '||': 1 },
    ...{ 'Object.entries': 1, 'Object.keys': 1, 'for…in': 1 },
  })
  const order = new Random(seedOr(1)).shuffled(cheapCases.length)
  const sample = order.slice(0, sampleSize).map((index) => cheapCases[index])
  for (const [folder, name] of [
    ['test/oracles/spelling/fixtures', 'orders'],
    ...sample.map((name) => ['test/system/defaults/fixtures', name]),
  ])
    for (const rewrite of await assertNeutral({ folder: join(root, folder), notebook: `${name}.protocol.md` }))
      counts.add(rewrite)
  counts.assertEnough()
})
