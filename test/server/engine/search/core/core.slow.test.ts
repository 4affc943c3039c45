/**
 * Compares the core with the same search in plain TypeScript: the same states in the same order, with the same counts
 * and findings.
 */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { coreSearch, directSearch } from '../../../../../server/engine/search/assemble.js'
import { CoreImage } from '../../../../../server/engine/search/checkpoint/coreImage.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import type { Limits } from '../../../../../server/engine/search/limits.js'
import { planOf } from '../../../../../server/engine/search/plan.js'
import type { Search } from '../../../../../server/engine/search/search.js'
import { pairOf } from '../../../../../server/engine/search/vectorPairs.js'
import type { CodedAction } from '../../../../../server/engine/semantics/actions.js'
import { ActionKind, Model } from '../../../../../server/engine/semantics/index.js'
import { effort, longTest, scaledTest } from '../../../../effort.js'
import { choices } from '../../../../models/choices.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { described } from '../../checker/described.js'
import type { SearchKind } from '../searches.js'

const now = performance.now.bind(performance)

/** Result of a search, or the error that ended it. */
function outcome(create: SearchKind, protocol: Protocol, limits: Limits, complete: boolean, kept = false) {
  const make = () => {
    const model = new Model(protocol)
    return create(model, { ...limits, complete })
  }
  /** Runs a search for some states, and returns a second one that continues from its saved data. */
  const gone = (first: Search) => {
    const image = new CoreImage(first as CoreSearch)
    if (first.run(now, 0)) return first
    const second = make()
    new CoreImage(second as CoreSearch).restore(image.save())
    return second
  }
  let search: Search
  try {
    search = pure(() => {
      const made = kept ? gone(make()) : make()
      made.run(now, Number.POSITIVE_INFINITY)
      return made
    })
  } catch (error) {
    return { fault: String(error) }
  }
  const { generated, outside, cutByDepth, cutByInFlight, cutByStates, done, findings } = search
  const { depth } = search.schedule
  const states = Array.from({ length: search.states.size }, (_, state) => {
    const number = search.numberOf(pairOf(search, state))
    return [number, search.states.predecessor(state), described(search, state)]
  })
  return {
    ...{ generated, outside, cutByDepth, cutByInFlight, cutByStates, depth, done },
    findings: findings.map(({ last, ...finding }) => ({ ...finding, last: last && actionOf(search, last) })),
    states,
  }
}

/** The action with the contents of its message, because each search numbers messages differently. */
const actionOf = ({ model }: Search, { kind, a, b }: CodedAction) =>
  kind <= ActionKind.lose ? [kind, model.envelopes.all[a]?.event, model.envelopes.all[a]?.to, b] : [kind, a, b]

/** Runs a function in which keys are packed piece by piece from the first state on, with groups of small components. */
function groupingEarly(run: () => void) {
  const { maxStatesRepackedAtOnce, maxCombinations } = ComponentIds
  ComponentIds.maxStatesRepackedAtOnce = 0
  ComponentIds.maxCombinations = 64
  try {
    run()
  } finally {
    ComponentIds.maxStatesRepackedAtOnce = maxStatesRepackedAtOnce
    ComponentIds.maxCombinations = maxCombinations
  }
}

const limits: fc.Arbitrary<Limits> = fc.record(
  {
    depth: fc.integer({ min: 1, max: 6 }),
    states: fc.integer({ min: 1, max: 400 }),
    inFlight: fc.integer({ min: 0, max: 4 }),
  },
  { requiredKeys: [] },
)

scaledTest('on random protocols the core does what plain TypeScript does', async () => {
  const counts = new Counts({ compared: effort(13, 145), resumed: effort(0, 4) })
  await counts.draw(
    fc.property(protocolSpec, limits, fc.boolean(), fc.boolean(), (spec, limits, complete, early) => {
      const protocol = protocolOf(spec)
      const bounded = { states: 1500, ...limits }
      const expected = outcome(directSearch, protocol, bounded, complete)
      assert.deepEqual(outcome(coreSearch, protocol, bounded, complete), expected)
      counts.add('fault' in expected ? 'refused' : 'compared')
      if (early)
        groupingEarly(() =>
          assert.deepEqual(outcome(coreSearch, protocol, bounded, complete), expected, 'small components as one'),
        )
      const hasImage = planOf(new Model(protocol), { checkpoint: 'file' }).engine === 'core'
      if (hasImage && 'states' in expected && expected.states.length > 300) {
        assert.deepEqual(outcome(coreSearch, protocol, bounded, complete, true), expected, 'kept and gone on with')
        counts.add('resumed')
      }
    }),
    { seed: seedOr(20261121) },
  )
})

longTest('with vectors of several leaves and tables that grow', () => {
  assert.deepEqual(
    outcome(coreSearch, twoPhaseCommit(5) as unknown as Protocol, {}, true),
    outcome(directSearch, twoPhaseCommit(5) as unknown as Protocol, {}, true),
  )
})

longTest('with more successors of a state than have room at a time', () => {
  const protocol = choices as unknown as Protocol
  assert.deepEqual(outcome(coreSearch, protocol, {}, true), outcome(directSearch, protocol, {}, true))
})

longTest('the core that is shipped was compiled from its source', async () => {
  const folder = new URL('../../../../../../server/engine/search/core/', import.meta.url)
  const { compile } = (await import(new URL('assembly/build.mjs', folder).href)) as { compile(): Promise<string> }
  assert.equal(fs.readFileSync(new URL('coreBinary.ts', folder), 'utf8'), await compile(), 'run: npm run core')
})
