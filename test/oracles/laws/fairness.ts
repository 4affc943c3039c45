/**
 * Law 5: fairness belongs to one timer or one message. So telling timers or messages apart shows no new violation, and
 * faults, which are never owed, hide none.
 */

import { moreFaults } from './moreBehaviour.js'
import { livenessSpec } from './random/drawProtocols.js'
import type { ProtocolSpec } from './random/protocols.js'
import { type Law, pick, type Trial } from './support/law.js'
import { assertRunsKept } from './support/probes.js'

/** Strong fairness is about equal messages that are sent again and again, so it does depend on their content. */
const weakened = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  fairness: { ...spec.fairness, deliveries: 'weak', timers: 'weak' },
  properties: spec.properties.map((each) => ({ ...each, fairness: undefined })),
})

function toldApart({ spec: given, choice }: Trial, alternates: 'timers' | 'messages'): Promise<string | undefined> {
  // The names are kept in the context, so they would make deliveries count that `keep` lets wait, and a set larger.
  const { network } = given
  const duplication = network.duplication === 'unbounded' && alternates === 'messages' ? undefined : network.duplication
  // Timers with different names do not share a budget.
  const timers = alternates === 'timers' ? undefined : given.timers
  const spec = weakened({ ...given, timers, network: { ...network, unhandled: 'consume', duplication } })
  return assertRunsKept({ spec: { ...spec, alternates }, choice }, `equal ${alternates}`, { spec })
}

export const fairness: Law = {
  protocols: livenessSpec,
  verify(trial) {
    const { spec, choice } = trial
    if (choice % 2 === 0) return toldApart(trial, choice % 4 === 0 ? 'timers' : 'messages')
    const faults = moreFaults(spec)
    const duplicates = choice % 4 === 1 && pick({ 'unbounded duplication': faults['unbounded duplication'] }, 0)
    return assertRunsKept(trial, ...(duplicates || pick(faults, choice >> 2)!))
  },
}
