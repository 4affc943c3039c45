/**
 * Small components that are stored as one component, as long as they have few combinations. The states must be the
 * same, with shorter keys.
 */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { coreSearch, directSearch } from '../../../../../server/engine/search/assemble.js'
import { CoreImage } from '../../../../../server/engine/search/checkpoint/coreImage.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import { CoreExpander } from '../../../../../server/engine/search/core/coreExpander.js'
import type { Search } from '../../../../../server/engine/search/search.js'
import { pairOf } from '../../../../../server/engine/search/vectorPairs.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { ranks } from '../../../../models/counters.js'
import { described } from '../../checker/described.js'
import type { SearchKind } from '../searches.js'

// With threads, the last new layout may come at a moment when no grouping can begin. Large searches then try once more.
CoreExpander.minStatesForGrouping = 4000

const now = performance.now.bind(performance)
const protocol = ranks(40) as unknown as Protocol

function made<S extends Search>(create: SearchKind<S>) {
  return pure(() => {
    const model = new Model(protocol)
    return create(model, { complete: true })
  })
}

function outcome(search: Search) {
  const { generated, outside } = search
  const { depth } = search.schedule
  const states = Array.from({ length: search.states.size }, (_, state) => {
    assert.equal(search.numberOf(pairOf(search, state)), state)
    return described(search, state)
  })
  return { generated, outside, depth, states: states.sort() }
}

/** Size of a state's key, in bytes. */
const keyBytes = ({ store: { memory, table } }: CoreSearch) => memory.at(table)

/**
 * Runs a search to the end in slices. Each time after `slices` slices, another search continues from its saved data.
 *
 * @returns the result, and the size of a key in bytes by the number of states
 */
async function run(threads: number, combinations: number, slices = Number.POSITIVE_INFINITY) {
  const { maxStatesRepackedAtOnce, maxCombinations } = ComponentIds
  ComponentIds.maxStatesRepackedAtOnce = 0
  ComponentIds.maxCombinations = combinations
  let search = made(coreSearch)
  let image = new CoreImage(search)
  try {
    const begin = async () => {
      search.expander.startThreads(threads, 1)
      while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    }
    await begin()
    const bytes = new Map<number, number>()
    let savedAfter = 0
    for (let slice = 1; !pure(() => search.run(now, now())); slice++) {
      if (!search.isConsistent) continue
      bytes.set(search.states.size, keyBytes(search))
      // A restored search tries to group again, which may take all slices until the next saving.
      if (slice % slices !== 0 || search.generated === savedAfter) continue
      savedAfter = search.generated
      const saved = image.save()
      search.expander.stopThreads()
      search = made(coreSearch)
      image = new CoreImage(search)
      pure(() => image.restore(saved))
      await begin()
    }
    bytes.set(search.states.size, keyBytes(search))
    return { outcome: outcome(search), bytes }
  } finally {
    search.expander.stopThreads()
    ComponentIds.maxStatesRepackedAtOnce = maxStatesRepackedAtOnce
    ComponentIds.maxCombinations = maxCombinations
  }
}

const plain = made(directSearch)
pure(() => plain.run(now, Number.POSITIVE_INFINITY))
const expected = outcome(plain)

const last = expected.states.length

for (const threads of [1, 2, 3]) {
  test(`grouped, never grouped, and grouped until there are too many, ${threads} threads`, async () => {
    const never = await run(threads, 2)
    assert.deepEqual(never.outcome, expected)
    const grouped = await run(threads, 1024)
    assert.deepEqual(grouped.outcome, expected)
    assert.ok(grouped.bytes.get(last)! < never.bytes.get(last)!, 'keys are shorter')
    for (const most of [48, 64]) {
      const outgrown = await run(threads, most)
      assert.deepEqual(outgrown.outcome, expected)
      assert.equal(outgrown.bytes.get(last), never.bytes.get(last))
      const wereShorter = [...outgrown.bytes].some(([states, bytes]) => bytes < (never.bytes.get(states) ?? 0))
      if (threads === 1) assert.ok(wereShorter, 'they were grouped at some time')
    }
  })
}

for (const threads of [1, 2]) {
  test(`what was saved goes on as it was, ${threads} threads`, async () => {
    const never = await run(threads, 2, 5)
    assert.deepEqual(never.outcome, expected)
    const grouped = await run(threads, 1024, 7)
    assert.deepEqual(grouped.outcome, expected)
    assert.ok(grouped.bytes.get(last)! < never.bytes.get(last)!, 'keys are shorter')
    assert.deepEqual((await run(threads, 48, 5)).outcome, expected)
  })
}
