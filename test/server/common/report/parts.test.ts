import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { Packing, unpacked } from '../../../../server/common/report/simulation/parts.js'

test('values come back from their parts, and a value that is added again takes no room', async () => {
  const value = fc.jsonValue().map((any) => JSON.parse(JSON.stringify(any)))
  await fc.assert(
    fc.property(fc.array(value), (values) => {
      const packing = new Packing()
      const indices = values.map((each) => packing.add(each))
      const size = packing.parts.length
      assert.deepEqual(
        values.map((each) => packing.add(each)),
        indices,
      )
      assert.equal(packing.parts.length, size)
      const all = unpacked(JSON.parse(JSON.stringify(packing.parts)))
      assert.deepEqual(
        indices.map((index) => all[index]),
        values,
      )
    }),
    { seed: 1 },
  )
})
