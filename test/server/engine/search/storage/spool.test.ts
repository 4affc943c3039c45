import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import * as fc from 'fast-check'
import { arrayOf } from '../../../../../server/engine/search/checkpoint/fileFormat.js'
import { RecordFiles, Spool } from '../../../../../server/engine/search/storage/recordFiles.js'
import { scaledTest, test, trials } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

scaledTest('a spool is a sequence, wherever its words are', async (context) => {
  context.after(() => {
    RecordFiles.maxTotalBytes = Number.POSITIVE_INFINITY
  })
  const lengths = fc.array(fc.integer({ min: 0, max: 6000 }), { maxLength: 6 })
  const property = fc.property(lengths, fc.constantFrom(0, 40_000, 2 ** 30), (lengths, roomBytes) => {
    RecordFiles.maxTotalBytes = roomBytes
    const spool = new Spool(new RecordFiles(), 0)
    try {
      for (const length of lengths) {
        spool.push(Array.from({ length }, (_, at) => ~(spool.length + at)))
        for (let at = spool.length - 1; at >= 0; at -= 997) assert.equal(spool.at(at), ~at)
      }
      assert.ok(arrayOf(spool).every((word, at) => word === ~at))
    } finally {
      spool.files.close()
    }
  })
  await fc.assert(property, { seed: seedOr(1), numRuns: trials(40) })
})

test('its words leave the memory, and the folder goes with its files', () => {
  const files = new RecordFiles()
  const spool = new Spool(files, 0)
  spool.push(new Int32Array(1_000_000))
  assert.ok(spool.bytes < 100_000)
  assert.ok(files.peakBytes > 3_000_000)
  const path = dirname(files.folder.file('records-0'))
  assert.ok(existsSync(path))
  files.close()
  assert.ok(!existsSync(path))
})
