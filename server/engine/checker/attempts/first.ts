/** Builds the first attempt of a check from the user's protocol and options. */

import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { inTask } from '../../confinement/index.js'
import { baselineOf } from '../../properties/index.js'
import { incidentsOf, prepared, type SearchOptions, unprepared } from '../../search/index.js'
import { refuseUnknownOrder } from '../../semantics/index.js'
import { Gate } from '../gate/gate.js'
import { forProtocol, withOnlyProperties } from './attempt.js'
import { checkInPhases, checkTopLevel } from './phases.js'
import { type CheckHelpers, type FirstAttempt, Searches } from './searches.js'
import type { Thresholds } from './thresholds.js'

export function firstAttempt(given: Protocol, options: SearchOptions, thresholds: Thresholds): FirstAttempt {
  const { reductions, checkpoint, cluster } = options
  const declared = baselineOf(given.properties)?.renewed(given) ?? given
  // A random search needs no finite state space, so it always uses fresh ids.
  const protocol = prepared(
    withOnlyProperties(declared, options.only),
    declared,
    options.order === 'hunt' ? ['manyIds', 'freshIds'] : [],
  )
  refuseUnknownOrder(protocol)
  if (reductions === 'verify' && checkpoint !== undefined && !cluster)
    throw new ProtocolError(
      "`reductions: 'verify'` makes several searches, which cannot share a file. Remove `checkpoint`.",
    )
  return {
    declared,
    ...forProtocol(protocol),
    options: {
      ...options,
      ...(options.everyFailure && { complete: true }),
      ...(typeof reductions === 'object' && { askedFor: reductions }),
    },
    thresholds,
    gate: new Gate(declared, options.signal),
    audits: [],
    premises: { ignoredOrders: { collections: false, keys: [] }, datesMatter: false },
  }
}

/** Runs the first attempt, after checking the properties' baseline protocol and replaying the `from` steps. */
export async function checkFirst(asked: FirstAttempt, helpers: CheckHelpers): Promise<CheckReport> {
  const searches = new Searches(helpers, checkInPhases)
  const search = async (changes?: SearchOptions) => {
    const first = { ...asked, options: { ...asked.options, ...changes } }
    return searches.begin(asked.options.from ? await withFromPrefix(first) : first, helpers.workerTask ?? checkTopLevel)
  }
  const baseline = baselineOf(asked.protocol.properties)
  return baseline ? asked.gate.pass(await baseline.check(asked.protocol, asked.options, search), asked) : search()
}

/** Replays the `from` steps. Replaying runs the machines, so their side effects must already be intercepted. */
async function withFromPrefix(attempt: FirstAttempt): Promise<FirstAttempt> {
  const { protocol, declared, options } = attempt
  const { startingFrom } = await import('../../following/index.js')
  return inTask(() => {
    const prefixed = prepared(startingFrom(unprepared(protocol), options), declared, incidentsOf(protocol))
    return { ...attempt, ...forProtocol(prefixed) }
  })
}
