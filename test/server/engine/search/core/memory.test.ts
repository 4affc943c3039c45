import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { CoreMemory } from '../../../../../server/engine/search/core/coreMemory.js'
import { scaledTest, test, trials } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

/** A step allocates a block of `words`, or frees the block at `index`. */
const steps = fc.array(fc.record({ frees: fc.boolean(), words: fc.integer({ min: 1, max: 200 }), index: fc.nat() }), {
  minLength: 200,
  maxLength: 600,
})

scaledTest('blocks keep their content, and all freed memory becomes one block again', async () => {
  await fc.assert(
    fc.property(steps, (all) => {
      const memory = new CoreMemory()
      const start = memory.bytes
      const blocks: { at: number; words: number }[] = []
      const contentOf = (at: number, words: number) => memory.words.subarray(at / 4, at / 4 + words)
      const free = (index: number) => {
        const { at, words } = blocks.splice(index, 1)[0]!
        assert.ok(contentOf(at, words).every((word) => word === at))
        memory.core.free(at, 4 * words)
      }
      for (const [step, { frees, words, index }] of all.entries()) {
        if (frees && step > 100 && blocks.length > 0) {
          free(index % blocks.length)
          continue
        }
        const at = memory.allocate(4 * words)
        assert.ok(contentOf(at, words).every((word) => word === 0))
        contentOf(at, words).fill(at)
        blocks.push({ at, words })
      }
      while (blocks.length > 0) free(blocks.length >> 1)
      assert.equal(memory.core.freeBytes(), memory.bytes - start)
      assert.equal(memory.allocate(memory.bytes - start), start)
    }),
    { seed: seedOr(1), numRuns: trials(20) },
  )
})

test('a block can be read if only its last byte is in memory that has just been added', () => {
  const memory = new CoreMemory()
  const end = memory.words.byteLength
  memory.allocate(end)
  assert.equal(memory.block(end - 16, 17).length, 17)
})
