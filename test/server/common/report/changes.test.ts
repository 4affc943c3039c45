/** Differences between values, as texts for users. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { changesBetween } from '../../../../server/common/report/trace/changes.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { changesText } from '../../../../server/common/wording/values.js'

const textOfChange = (before: JsonValue, after: JsonValue) => changesText(changesBetween(before, after, 'context.all'))
const map = (entries: { [key: string]: JsonValue }): JsonValue => ({ $map: Object.entries(entries) })

test('changes of a list name removed and added items, but not items that only moved', () => {
  assert.equal(textOfChange(['ann', 'ben', 'cem', 'dan'], ['ben', 'cem', 'dan']), 'all: ann removed')
  assert.equal(textOfChange(['ann', 'cem', 'dan'], ['ann', 'ben', 'cem', 'dan']), 'all: ben added')
  assert.equal(textOfChange(['ann', 'ben', 'cem', 'dan'], ['ben', 'cem', 'dan', 'ann']), 'all: ann moved')
  assert.equal(textOfChange(['ann', 'ben'], []), 'all: ann, ben removed')
})

test('a changed item of a list has its index', () => {
  assert.equal(textOfChange([{ term: 1 }, { term: 1 }], [{ term: 1 }, { term: 2 }]), 'all[1].term 1 → 2')
  assert.equal(textOfChange(['ann'], ['ann', 'ben']), 'all[1] is now ben')
})

test('changes are followed into Maps; a Set gains and loses', () => {
  const stock = (apples: number) => map({ shop: map({ apple: apples, pear: 3 }), cellar: 1 })
  assert.equal(textOfChange(stock(5), stock(4)), 'all[shop][apple] 5 → 4')
  assert.equal(textOfChange(map({ a: 1 }), map({ a: 1, b: 2 })), 'all[b] is now 2')
  assert.equal(textOfChange({ $set: ['ann', 'ben'] }, { $set: ['ben', 'cem'] }), 'all: ann removed, cem added')
  assert.equal(
    textOfChange(
      {
        $map: [
          [1, 'x'],
          ['1', 'y'],
        ],
      },
      {
        $map: [
          [1, 'z'],
          ['1', 'y'],
        ],
      },
    ),
    'all Map{1: x, "1": y} → Map{1: z, "1": y}',
  )
})

test('removing and adding the reported items turns the old list into the new one', async () => {
  const items = fc.array(fc.integer({ min: 0, max: 4 }), { maxLength: 8 })
  const counted = (all: readonly JsonValue[]) => [...all].map(String).sort()
  const counts = { compared: 0, skipped: 0 }
  await fc.assert(
    fc.property(items, items, (before, after) => {
      for (const { taken, put } of changesBetween(before, after, 'all')) {
        counts[taken && put ? 'compared' : 'skipped']++
        if (taken && put) assert.deepEqual(counted([...before, ...put]), counted([...after, ...taken]))
      }
    }),
    { seed: 1 },
  )
  assert.deepEqual(counts, { compared: 36, skipped: 333 })
})
