/** Runs a search for bugs as a check does, but alone, and without swallowing its errors. */

import type { Protocol } from '../../../../../protocols/model/index.js'
import { auditsOf } from '../../../../../server/audits/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { heedingInvariants } from '../../../../../server/common/util/invariant.js'
import type { WorkAllowance } from '../../../../../server/engine/checker/attempts/attempt.js'
import { emptyObservations } from '../../../../../server/engine/checker/attempts/observations.js'
import { checkInPhases } from '../../../../../server/engine/checker/attempts/phases.js'
import { Searches } from '../../../../../server/engine/checker/attempts/searches.js'
import { thresholds } from '../../../../../server/engine/checker/attempts/thresholds.js'
import { Gate } from '../../../../../server/engine/checker/gate/gate.js'
import { holdingPatches, type Incident, restartFor } from '../../../../../server/engine/confinement/index.js'
import { prepared, type SearchOptions } from '../../../../../server/engine/search/index.js'

export const searchesForBugs = { mishaps: { member: 'deviations' }, runs: { member: 'randomRuns' } } as const

/** Begins again whenever a run meets an incident for which the protocol was not prepared. */
export async function withIncidents<T>(declared: Protocol, search: (protocol: Protocol) => Promise<T>): Promise<T> {
  for (let incidents: readonly Incident[] = ['manyIds', 'freshIds']; ;) {
    try {
      return await heedingInvariants(() => holdingPatches(() => search(prepared(declared, declared, incidents))))
    } catch (error) {
      const met = restartFor(error, 'incident')?.incidents
      if (!met || met.every((each) => incidents.includes(each))) throw error
      incidents = [...new Set([...incidents, ...met])]
    }
  }
}

class OneTurn implements WorkAllowance {
  mayFinish = true

  constructor(public workLeft: number) {}

  get isStopped(): boolean {
    return this.workLeft <= 0
  }

  async spend(work: number) {
    this.workLeft -= work
  }
}

export const searchAlone = (declared: Protocol, options: SearchOptions, work: number): Promise<CheckReport> =>
  withIncidents(declared, (protocol) =>
    new Searches({ warnings: new Set() }, checkInPhases).begin({
      declared,
      protocol,
      options: { order: 'hunt', takesTurns: true, seconds: Number.POSITIVE_INFINITY, ...options },
      turns: new OneTurn(work),
      thresholds,
      gate: new Gate(declared, options.signal),
      audits: auditsOf(declared, false),
      premises: { ignoredOrders: { collections: false, keys: [] }, datesMatter: false },
      observations: emptyObservations(protocol),
    }),
  )
