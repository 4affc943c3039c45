/** What only larger tables do: short keys get a group, and threads repack keys together. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { now, pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { coreSearch } from '../../../../../server/engine/search/assemble.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import { CoreExpander } from '../../../../../server/engine/search/core/coreExpander.js'
import { WorkerThreads } from '../../../../../server/engine/search/core/threads.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'

async function searched(threads: number, groupedFrom: number): Promise<CoreSearch> {
  CoreExpander.minStatesForGrouping = groupedFrom
  const model = new Model(twoPhaseCommit(6) as unknown as Protocol)
  const search = pure(() => coreSearch(model, { depth: 11, complete: true }))
  try {
    // Threads start late, because with them a grouping can begin whenever a number outgrows its bits.
    while (search.states.size < 33_000 || !search.isConsistent) pure(() => search.run(now, now()))
    search.expander.startThreads(threads, 1)
    while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    pure(() => search.run(now, Number.POSITIVE_INFINITY))
  } finally {
    search.expander.stopThreads()
  }
  return search
}

/** Asserts for a sample of states that each is found under its number, and is a successor of its predecessor. */
function assertLinked(search: CoreSearch): void {
  const { states, successors } = search
  for (let state = 1; state < states.size; state += 97) {
    search.load(state)
    assert.equal(search.find(), state)
    const found: number[] = []
    search.load(states.predecessor(state))
    pure(() => successors.expand({ successor: () => found.push(search.find()) > 0 }))
    assert.ok(found.includes(state), `predecessor of ${state}`)
  }
}

const keyBytes = ({ store: { memory, table } }: CoreSearch) => memory.at(table)

test('mailboxes that get the same broadcasts are grouped, by one thread or by all', async (context) => {
  const { minStatesForGrouping } = CoreExpander
  const { maxStatesRepackedAtOnce } = ComponentIds
  context.after(() => {
    CoreExpander.minStatesForGrouping = minStatesForGrouping
    ComponentIds.maxStatesRepackedAtOnce = maxStatesRepackedAtOnce
  })
  // No grouping begins when keys are repacked at once.
  ComponentIds.maxStatesRepackedAtOnce = Number.POSITIVE_INFINITY
  const repack = context.mock.method(WorkerThreads.prototype, 'repack')
  const ungrouped = await searched(1, Number.POSITIVE_INFINITY)
  for (const threads of [1, 3]) {
    const search = await searched(threads, 34_000)
    assert.deepEqual([search.levelEnds, search.generated], [ungrouped.levelEnds, ungrouped.generated])
    assert.ok(keyBytes(search) < keyBytes(ungrouped))
    assertLinked(search)
  }
  assert.ok(repack.mock.callCount() > 0, 'threads have shared a piece')
})
