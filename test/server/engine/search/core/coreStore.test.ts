/**
 * States in the core's memory, with as few bits for each component as its numbers need so far, compared with a map of
 * their texts.
 */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { CoreStore } from '../../../../../server/engine/search/core/coreStore.js'
import { Model, Successors } from '../../../../../server/engine/semantics/index.js'
import { scaledTest, trials } from '../../../../effort.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { seedOr } from '../../../../seeded.js'

const model = new Model(twoPhaseCommit(3) as never)
const count = model.width + model.nodes.length

/** Vectors whose components grow at different rates, up to 16 bits. */
const vectors = fc.array(
  fc
    .tuple(
      fc.integer({ min: 0, max: 16 }),
      fc.array(fc.integer({ min: 0, max: 65535 }), { minLength: count, maxLength: count }),
    )
    // A local state belongs to one node only. So does a mailbox, except for the empty one.
    .map(([bits, numbers]) =>
      numbers.map((number, at) => {
        const small = number >>> (16 - bits)
        return at >= model.width && small === 0 ? 0 : small * count + at
      }),
    ),
  { minLength: 1, maxLength: 400 },
)

scaledTest('every state is found under its number and read as it was, however the layout grows', async () => {
  await fc.assert(
    fc.property(vectors, (all) => {
      const states = new CoreStore(new Successors(model))
      const { configurations } = states
      const expected: number[][] = []
      for (const vector of all) {
        const locals = Int32Array.from(vector.slice(0, model.width))
        const network = Int32Array.from(vector.slice(model.width))
        const known = expected.findIndex((other) => other.join() === vector.join())
        assert.equal(states.numberOf({ configuration: locals, network }), known)
        states.add({ configuration: locals, network })
        if (known < 0) expected.push(vector)
        assert.equal(states.size, expected.length)
      }
      const locals = new Int32Array(model.width)
      const network = new Int32Array(model.nodes.length)
      for (const [state, vector] of expected.entries()) {
        states.read(state, locals, network)
        assert.deepEqual([...locals, ...network], vector)
        configurations.read(states.configuration(state), locals)
        assert.deepEqual([...locals, ...network], vector)
        assert.equal(states.numberOf({ configuration: locals, network }), state)
        assert.equal(states.predecessor(state), -1)
      }
    }),
    { seed: seedOr(20261121), numRuns: trials(40) },
  )
})
