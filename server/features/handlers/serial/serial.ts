/** Judges states by `asIfSerial`. See docs/internals/async.md. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { failedNodes } from '../../../../protocols/model/roles/failedNodes.js'
import { serialJudge, serialOf } from '../../../../protocols/model/roles/serialProperty.js'
import { listed } from '../../../common/util/amounts.js'
import { runToEnd } from '../../../common/util/collections.js'
import { pure } from '../../../engine/confinement/index.js'
import { Comparison } from './comparison.js'
import { differenceText, type Excuse, excuseOf } from './difference.js'
import { asyncNodesIn, hasMetExpiry, outcomeOf, type State } from './outcome.js'
import { maxSerialStates, type SerialOrders, searchSerially } from './search.js'

/** By the `serial` of a property. */
const known = new WeakMap<object, { readonly protocol: Protocol; readonly comparison: Comparison }>()

/** The properties that accept, for the moment, all that follows an expiry. */
const lenient = new WeakSet<object>()

export const expiryText = 'A key expires before the runs have ended: `expires: false` in its store rules that out.'

/** During `search`, only a run in which no call follows an expiry violates the properties. */
export async function apartFromExpiries<T>(protocol: Protocol, search: () => Promise<T>): Promise<T> {
  for (const serial of serialsOf(protocol)) lenient.add(serial)
  try {
    return await search()
  } finally {
    for (const serial of serialsOf(protocol)) lenient.delete(serial)
  }
}

const serialsOf = ({ properties }: Protocol): object[] =>
  Object.values<object>(properties).flatMap((property) => serialOf(property) ?? [])

/** Gives the `asIfSerial` properties of a protocol what they compare with. */
export function learnSerialOrders(protocol: Protocol, orders: SerialOrders): void {
  const comparison = new Comparison(orders)
  for (const serial of serialsOf(protocol)) known.set(serial, { protocol, comparison })
}

/** Searches the serial orders at once, unless a check has done so. No predicate can, because it must take no step. */
export function ensureSerialOrders(protocol: Protocol): void {
  if (serialsOf(protocol).every((serial) => known.has(serial))) return
  pure(() => {
    const search = searchSerially(protocol, (states) => states <= maxSerialStates)
    learnSerialOrders(protocol, runToEnd(search))
  })
}

const waitingIn = (protocol: Protocol, state: State) =>
  asyncNodesIn(protocol, state).filter(({ traits, context }) => traits.handler && context.runs.length > 0)

/** Unless all serial outcomes are known, only a run that hangs is a violation, and a check does not say `holds`. */
function isAsIfSerial(serial: object, state: State): boolean {
  const { protocol, comparison } = known.get(serial)!
  const { ids, isComplete } = comparison.orders
  if (lenient.has(serial) && hasMetExpiry(protocol, state)) return true
  if (failedNodes(state).length > 0 || waitingIn(protocol, state).length > 0) return false
  return !isComplete || comparison.allows(outcomeOf(protocol, state, ids))
}

/** If all runs have ended, in a way that is serial only without some that have given up: how those have ended. */
export function excusesIn(serial: object, state: object): Excuse[] {
  const { protocol, comparison } = known.get(serial)!
  if (waitingIn(protocol, state as State).length > 0) return []
  return comparison.excusedIn(outcomeOf(protocol, state as State, comparison.orders.ids))?.map(excuseOf) ?? []
}

Object.assign(globalThis, { [serialJudge]: isAsIfSerial })

/** Why a state in which nothing can happen violates the property, in whole sentences. */
export function whyNotSerial(serial: object, state: object): string {
  const text = flawText(serial, state)
  return hasMetExpiry(known.get(serial)!.protocol, state as State) ? `${text} ${expiryText}` : text
}

function flawText(serial: object, state: object): string {
  const { protocol, comparison } = known.get(serial)!
  const [failed] = failedNodes(state)
  if (failed) return `${failed.id} has stopped, so its runs never end.`
  const waiting = waitingIn(protocol, state as State).flatMap(({ id, context: { runs } }) =>
    runs.map((run: { id: number; open: { at: number }[]; history: { service?: string }[] }) => {
      const service = run.history[run.open[0]?.at]?.service
      return `${runs.length > 1 ? `run #${run.id} of ${id}` : id} ${service ? `never gets an answer from ${service}` : 'waits forever'}`
    }),
  )
  if (waiting.length > 0) return `${waiting.length > 1 ? 'Runs hang' : 'A run hangs'}: ${listed(waiting)}.`
  return differenceText(outcomeOf(protocol, state as State, comparison.orders.ids), comparison)
}
