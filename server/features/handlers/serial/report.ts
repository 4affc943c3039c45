/** A check of `asIfSerial` begins with the search of the serial orders, which its predicate compares with. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { serialNameIn, serialOf, serialProperty } from '../../../../protocols/model/roles/serialProperty.js'
import { withRecords } from '../../../../protocols/model/roles/serialRuns.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { plural } from '../../../common/wire/text/amounts.js'
import { mergeVerdicts } from '../../../engine/checker/attempts/merge.js'
import { now, Slices } from '../../../engine/confinement/index.js'
import {
  apartFromExpiries,
  expiryText,
  learnSerialOrders,
  maxSerialStates,
  searchSerially,
} from '../../../engine/properties/index.js'
import { progressIntervalMs, type SearchOptions } from '../../../engine/search/index.js'

/** Each check has its own serial orders, because the user's constants may have changed, or a mutant may be checked. */
export function withOwnSerialOrders(protocol: Protocol): Protocol {
  if (serialNameIn(protocol) === undefined) return protocol
  const properties = Object.entries<object>(protocol.properties).map(([name, property]) => {
    if (!serialOf(property)) return [name, property]
    const descriptors = {
      ...Object.getOwnPropertyDescriptors(property),
      ...Object.getOwnPropertyDescriptors(serialProperty()),
    }
    return [name, Object.defineProperties({}, descriptors)]
  })
  return withRecords({ ...protocol, properties: Object.fromEntries(properties) })
}

/** @param search checks the protocol, with these changes to its options */
export async function afterSerialOrders(
  protocol: Protocol,
  { signal, progress, seconds = Number.POSITIVE_INFINITY, states: maxStates = maxSerialStates }: SearchOptions,
  search: (changes?: SearchOptions) => Promise<CheckReport>,
): Promise<CheckReport> {
  if (serialNameIn(protocol) === undefined) return search()
  const started = now()
  const spentSeconds = () => (now() - started) / 1000
  let [isOver, states] = [false, 0]
  const mayGoOn = (count: number) => (states = count) <= maxStates && !isOver
  let reportedAt = started
  const orders = await new Slices(() => {
    isOver = Boolean(signal?.aborted) || spentSeconds() >= seconds
    if (!isOver && now() - reportedAt < progressIntervalMs) return
    reportedAt = now()
    const counts = { distinct: states, generated: states, depth: 0, queue: 0, statesPerSecond: 0, memoryBytes: 0 }
    progress?.({ protocol: protocol.name, ...counts, stage: { doing: 'serialOrders' } })
  }).run(searchSerially(protocol, mayGoOn))
  learnSerialOrders(protocol, orders)
  if (orders.isComplete) {
    const report = await search({ spentSeconds: spentSeconds() })
    const expiring = Object.keys(report.properties).filter((name) =>
      report.properties[name].trace?.reason?.includes(expiryText),
    )
    if (expiring.length === 0) return report
    // A race that needs no expiry says more. Other threads and machines would not know of the leniency.
    const changes = { spentSeconds: spentSeconds(), checkpoint: undefined, cluster: undefined, threads: 1 }
    const { properties } = await apartFromExpiries(protocol, () => search(changes))
    const plainer = expiring.filter((name) => properties[name].trace).map((name) => [name, properties[name]])
    return mergeVerdicts(report, Object.fromEntries(plainer))
  }
  // A checkpoint would take the outcomes for judged.
  const report = await search({ spentSeconds: spentSeconds(), checkpoint: undefined })
  const advice = isOver ? 'Give the check more time' : 'Raise `states`'
  const text = `No run hangs, but the search of the serial orders was cut at ${plural(states, 'state')}. ${advice}, or check fewer runs.`
  const undecided = Object.entries<object>(protocol.properties)
    .filter(([name, property]) => serialOf(property) && report.properties[name]?.verdict === 'holds')
    .map(([name]) => [name, { kind: 'quiescent', verdict: 'unknown', text }])
  return mergeVerdicts(report, Object.fromEntries(undecided))
}
