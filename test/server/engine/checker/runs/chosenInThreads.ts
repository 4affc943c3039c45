/** Compares the runs that searches choose by content, on a random protocol. */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import { atOnce, pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { ContentIndex } from '../../../../../server/engine/search/contentRuns/contentIndex.js'
import { firstStep, RunEndings } from '../../../../../server/engine/search/contentRuns/endings.js'
import { LowestRanked, RunChooser } from '../../../../../server/engine/search/contentRuns/runChooser.js'
import { type Finding, faultCost } from '../../../../../server/engine/search/index.js'
import { isOneOf, pairOf } from '../../../../../server/engine/search/vectorPairs.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { traceOf } from '../../../../../server/engine/traces/writer.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { searchedCompactly } from '../../search/storage/compactSearches.js'
import { withFarProperties } from './farProperties.js'

const never = Number.POSITIVE_INFINITY

const randomCase = fc.record({
  spec: protocolSpec,
  inFlight: fc.constantFrom(2, 3, 4),
  threads: fc.constantFrom(2, 3),
  compactFrom: fc.constantFrom(0, 50, never),
})

/**
 * @returns the number of chosen runs; `undefined` if the protocol is refused
 * @throws AssertionError if they depend on the search, or if the core has skipped a better state
 */
export async function compareChosenOn(seed: number): Promise<number | undefined> {
  const [{ spec, inFlight, threads, compactFrom }] = await fc.sample(randomCase, { seed, numRuns: 1 })
  try {
    const random = protocolOf(spec)
    if (pure(() => new Model(random)).relative) return 0
    const limits = { inFlight, depth: 14, states: 1000 }
    const whole = withFarProperties(random, limits)
    const { depth, decided } = await searchedCompactly(whole, { threads: 1, from: never, limits }, (search) => ({
      depth: search.schedule.depth,
      decided: search.findings.map(({ property }) => property),
    }))
    if (decided.length === 0) return 0
    // Without the other properties, the search stops in the middle of a level.
    const properties = Object.fromEntries(Object.entries(whole.properties).filter(([name]) => decided.includes(name)))
    const protocol: Protocol = { ...whole, properties }
    const common = { limits: { inFlight, depth }, complete: false }
    const alone = await searchedCompactly(protocol, { ...common, threads: 1, from: never }, (search) => {
      for (const finding of chosenFindings(search)) assertLeast(search, finding)
      return tracesOf(search)
    })
    if (Object.keys(alone).length === 0) return 0
    assert.deepEqual(await searchedCompactly(protocol, { ...common, threads, from: compactFrom }, tracesOf), alone)
    for (const trace of Object.values(alone)) replay(protocol, trace)
    return Object.keys(alone).length
  } catch (error) {
    if (error instanceof ProtocolError) return undefined
    throw error
  }
}

const chooserOf = (search: CoreSearch) => new RunChooser(search, new ContentIndex(search.model, search.store))

const chosenFindings = (search: CoreSearch) => search.findings.filter((finding) => search.levelOfFinding(finding) >= 0)

function tracesOf(search: CoreSearch) {
  return Object.fromEntries(
    chosenFindings(search).map((finding) => {
      const shown = resultOf(chooserOf(search).runTo(finding))
      assert.ok(shown)
      const isGoal = search.model.protocol.properties[finding.property].kind === 'reachable'
      return [
        finding.property,
        { ...atOnce(traceOf(search, finding, isGoal ? 'witness' : 'violation', '', shown)), shortest: true },
      ]
    }),
  )
}

/** Holds each choice for a finding against that among all states of the level, which needs no filter of the core. */
function assertLeast(search: CoreSearch, finding: Finding): void {
  const { levelEnds, successors } = search
  const chooser = chooserOf(search)
  const endings = new RunEndings(search.model, search.limits, finding.property)
  let targets: ReturnType<typeof pairOf>[] | undefined
  for (let level = search.levelOfFinding(finding); level >= 0; level--) {
    const range = [levelEnds[level - 1] ?? 0, levelEnds[level]] as const
    const choice = resultOf(
      targets ? chooser.statesBefore(range, targets) : chooser.lastStates(range, finding.property),
    )
    const isTarget = isOneOf(targets ?? [])
    const least = new LowestRanked<string>()
    for (let state = range[0]; state < range[1]; state++) {
      const pair = pairOf(search, state)
      const step = targets && firstStep(successors, pair, () => isTarget(successors))
      if (step) least.offer(faultCost(step.action.kind) + chooser.contents.unitHashOf(state), JSON.stringify(pair))
      if (!targets && endings.from(pair)) least.offer(chooser.contents.rankOf(state), JSON.stringify(pair))
    }
    assert.deepEqual(choice?.states.map((pair) => JSON.stringify(pair)).sort(), least.choice?.states.toSorted())
    targets = [...choice!.states]
  }
}

/** @throws AssertionError also for a `ProtocolError`, which is not the fault of the protocol here */
function resultOf<T>(work: Generator<void, T>): T {
  try {
    for (;;) {
      const step = work.next()
      if (step.done) return step.value
    }
  } catch (error) {
    assert.fail((error as Error).stack)
  }
}
