/** A check of `asIfSerial` begins with the search of the serial orders, which its predicate compares with. */
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { nodesIn } from '../../../../protocols/model/roles/failedNodes.js'
import { serialOf, serialProperty } from '../../../../protocols/model/roles/serialProperty.js'
import { withRecords } from '../../../../protocols/model/roles/serialRuns.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Untested } from '../../../common/report/untested.js'
import { plural } from '../../../common/util/amounts.js'
import { sumOf } from '../../../common/util/collections.js'
import { now, Slices } from '../../../engine/confinement/index.js'
import type { Baseline, BaselineLimits } from '../../../engine/properties/baseline.js'
import { progressIntervalMs, type SearchOptions } from '../../../engine/search/index.js'
import { heldKeysOf } from './outcome.js'
import { maxSerialStates, searchSerially } from './search.js'
import {
  apartFromExpiries,
  ensureSerialOrders,
  excusesIn,
  expiryText,
  learnSerialOrders,
  whyNotSerial,
} from './serial.js'

/** Only the context of a handler has both keys. */
const haveOverlap = (state: never): boolean =>
  sumOf(nodesIn<{ context: { $ends?: object; runs: readonly object[] } }>(state), ({ context }) =>
    '$ends' in Object(context) ? context.runs.length : 0,
  ) > 1

export const serialOrders: Baseline = {
  isUsedBy: (property) => serialOf(property) !== undefined,
  renewed: withOwnSerialOrders,
  check: afterSerialOrders,
  prepare: ensureSerialOrders,
  keysOf: heldKeysOf,
  premise: { text: 'two runs overlap', condition: haveOverlap },
  untested: unorderedNodesIn,
  excuses: (property, state) => excusesIn(serialOf(property)!, state),
  explain: (property, state) => whyNotSerial(serialOf(property)!, state),
}

/** A run knows only which runs of its own node had ended. Of two runs, one that begins after the other's end is serial. */
function unorderedNodesIn({ nodes, inputs }: Protocol): Untested[] {
  const handlers = nodesOf({ nodes }).flatMap(({ role }) => asyncTraitsOf(nodes[role].machine)?.handler ?? [])
  const requests = sumOf(Object.values(inputs).flat(), (input) => Number(input?.max))
  const runs = requests + handlers.filter(({ atStart }) => atStart).length
  return handlers.length > 1 && requests > 0 && runs > 2 ? [{ kind: 'unorderedNodes' }] : []
}

/** Each check has its own serial orders, because the user's constants may have changed, or a mutant may be checked. */
function withOwnSerialOrders(protocol: Protocol): Protocol {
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
async function afterSerialOrders(
  protocol: Protocol,
  { signal, progress, seconds = Number.POSITIVE_INFINITY, states: maxStates = maxSerialStates }: BaselineLimits,
  search: (changes: SearchOptions) => Promise<CheckReport>,
): Promise<CheckReport> {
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
    // A race that needs no expiry says more. Other threads and computers would not know of the leniency.
    const changes = { spentSeconds: spentSeconds(), checkpoint: undefined, cluster: undefined, threads: 1 }
    const { properties } = await apartFromExpiries(protocol, () => search(changes))
    const plainer = expiring.filter((name) => properties[name].trace).map((name) => [name, properties[name]])
    return { ...report, properties: { ...report.properties, ...Object.fromEntries(plainer) } }
  }
  // A checkpoint would take the outcomes for judged.
  const report = await search({ spentSeconds: spentSeconds(), checkpoint: undefined })
  const advice = isOver ? 'Give the check more time' : 'Raise `states`'
  const text = `No run hangs, but the search of the serial orders was truncated at ${plural(states, 'state')}. ${advice}, or check fewer runs.`
  const undecided = Object.entries<object>(protocol.properties)
    .filter(([name, property]) => serialOf(property) && report.properties[name]?.verdict === 'holds')
    .map(([name]) => [name, { kind: 'quiescent', verdict: 'unknown', text }])
  return { ...report, properties: { ...report.properties, ...Object.fromEntries(undecided) } }
}
