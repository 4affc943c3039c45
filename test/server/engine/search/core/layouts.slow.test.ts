/** Keys whose layout changes during a search: at once, piece by piece, and while threads have cached recent keys. */

import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { coreSearch } from '../../../../../server/engine/search/assemble.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import { pairOf } from '../../../../../server/engine/search/vectorPairs.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { longTest, test } from '../../../../effort.js'
import { counters } from '../../../../models/counters.js'
import { described } from '../../checker/described.js'

const now = performance.now.bind(performance)

/**
 * Runs a search to the end, in slices of some milliseconds.
 *
 * @returns number of pauses in the middle of a change
 */
async function run(search: CoreSearch, threads: number, slice = 20): Promise<number> {
  let met = 0
  search.expander.startThreads(threads, 1)
  try {
    while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    while (!pure(() => search.run(now, now() + slice))) if (!search.isConsistent) met++
  } finally {
    search.expander.stopThreads()
  }
  return met
}

function searchOf(nodes: number, most: number, far = 0) {
  const model = new Model(counters(nodes, most, far) as unknown as Protocol)
  return pure(() => coreSearch(model, { complete: true }))
}

for (const threads of [1, 2, 3]) {
  const declare = threads === 2 ? test : longTest
  declare(`no state is lost or met twice when layouts change, ${threads} threads`, async () => {
    // The cache of recent keys (recent.ts) must be emptied, because in a new layout the same key is another state.
    for (const [nodes, most, far] of [
      [2, 30, 0],
      [5, 6, 0],
      [3, 4, 150],
    ]) {
      const search = searchOf(nodes, most, far)
      await run(search, threads)
      const states = (most + 1) ** nodes * (far + 1)
      const outside = nodes * (most + 1) ** (nodes - 1) * (far + 1) + (most + 1) ** nodes
      assert.equal(search.states.size, states, `${nodes} counters to ${most}, one to ${far}`)
      assert.equal(search.generated, 1 + (nodes + 1) * states)
      assert.equal(search.outside, outside)
      assert.equal(search.schedule.depth, nodes * most + far + 1)
    }
  })

  test(`keys that are packed anew piece by piece are those that are packed at once, ${threads} threads`, async () => {
    const { maxStatesRepackedAtOnce } = ComponentIds
    const atOnce = searchOf(3, 17)
    await run(atOnce, 1)
    ComponentIds.maxStatesRepackedAtOnce = 0
    try {
      const search = searchOf(3, 17)
      const met = await run(search, threads, 0)
      assert.ok(met > 20, `${met} pauses`)
      assert.equal(search.generated, atOnce.generated)
      assert.deepEqual(search.levelEnds, atOnce.levelEnds)
      const told = (of: CoreSearch) => Array.from({ length: of.states.size }, (_, state) => described(of, state)).sort()
      assert.deepEqual(told(search), told(atOnce))
      for (let state = 0; state < search.states.size; state += 97) {
        assert.equal(search.numberOf(pairOf(search, state)), state)
      }
    } finally {
      ComponentIds.maxStatesRepackedAtOnce = maxStatesRepackedAtOnce
    }
  })
}
