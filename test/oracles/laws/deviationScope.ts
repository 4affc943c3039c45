/**
 * A scope is exact: when a search has completed k deviations, it has visited just the states of the runs with at most
 * k.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../protocols/model/index.js'
import type { DeviationCounts } from '../../../server/common/report/established.js'
import { inTask, pure } from '../../../server/engine/confinement/index.js'
import { pairOf, planOf } from '../../../server/engine/search/index.js'
import { Model, type VectorPair } from '../../../server/engine/semantics/index.js'
import { IterativeDeepening } from '../../../server/strategies/bugFinding/deviations/iterativeDeepening.js'
import type { StuckRuns } from '../../../server/strategies/bugFinding/deviations/stuckRuns.js'
import { withIncidents } from '../../server/strategies/bugFinding/deviations/alone.js'
import { directSearch } from '../../server/strategies/searches.js'
import { electionSpec } from './random/drawElections.js'
import { protocolSpec } from './random/drawProtocols.js'
import { protocolOf } from './random/protocols.js'
import { CountedRuns, textOf } from './support/countedRuns.js'
import { type Law, unlessRefused } from './support/law.js'
import { aimedAt } from './support/probes.js'

const maxRuns = 500
const maxDeviations = 3

/** Each count gets its own search, so that none covers for another. @returns the last count that has added states */
function compare(model: Model, counted: keyof DeviationCounts): number {
  const options = { order: 'hunt', takesTurns: true, member: 'deviations', complete: true } as const
  const search = directSearch(model, options, planOf(model, options))
  const isInside = (state: VectorPair) =>
    search.judge.inside(search.configurations.intern(state.configuration), state.configuration, state.network) &&
    (model.protocol.growing?.apart === undefined || model.relative!.isInside(state))
  const sizes: number[] = []
  const steps = new IterativeDeepening(search.schedule.stuck as StuckRuns, counted).deepen((count) => {
    sizes[count] = search.states.size
  })
  const runs = new CountedRuns(model, isInside)
  const levels = runs.levels(counted, maxRuns)
  let last = 0
  for (let count = 0; count <= maxDeviations && !levels.next().done; count++) {
    while (sizes.length <= count) if (steps.next().done) sizes.push(search.states.size)
    const visited = new Set(Array.from({ length: sizes[count] }, (_, state) => textOf(pairOf(search, state))))
    for (const [state, how] of runs.states) assert.ok(visited.has(state), `${count} ${counted} miss ${how}`)
    assert.equal(visited.size, runs.states.size, `${count} ${counted} reach states that need more`)
    if (sizes[count] > sizes[count - 1]) last = count
  }
  return last
}

function compareAll(protocol: Protocol): string {
  const model = new Model(protocol)
  const telling = (['mishaps', 'faults', 'cuts'] as const).filter((counted) => compare(model, counted) > 0)
  return telling.join(', ') || 'no deviation'
}

export const deviationScope: Law = {
  protocols: fc.oneof({ weight: 9, arbitrary: protocolSpec }, { weight: 1, arbitrary: electionSpec }),
  verify({ spec, choice }) {
    // A calm would add states. With `quiescent`, a set of messages notes which have arrived.
    const properties = [aimedAt(choice % 2 ? 'always' : 'quiescent', [])]
    return unlessRefused(() =>
      withIncidents(protocolOf({ ...spec, properties }), async (protocol) =>
        inTask(() => pure(() => compareAll(protocol))),
      ),
    )
  },
}
