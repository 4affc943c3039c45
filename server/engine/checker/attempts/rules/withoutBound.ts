/**
 * Decides liveness properties without the `within` that has cut the search. If the network may lose any message,
 * the protocol is checked again with a network that is a set: equal messages are one, and a message stays until it is
 * lost. The set can repeat every fair run of the original network, whatever the number of copies, as long as nothing
 * looks at the messages in flight. So a property that holds with the set holds in the protocol without a bound. A
 * violation with the set decides nothing, because the set has more runs.
 */

import { withEachInstance } from '../../../../../protocols/model/forEach.js'
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wire/assumptions.js'
import { untestedFields } from '../../../../common/wire/caveats.js'
import { traitsOf } from '../../../../common/wire/propertyKinds.js'
import type { CheckReport, PropertyReport } from '../../../../common/wire/report.js'
import { number } from '../../../../common/wire/text/amounts.js'
import { idModeOf, watchMessages, withIds } from '../../../semantics/index.js'
import { guaranteeText } from '../../pathVerdict.js'
import { catchProtocolError, type Proposals, propose, type Rule } from '../attempt.js'
import { mergeVerdicts } from '../merge.js'

/** State limit of the check with a set as its network; raised to the first check's state count if that is larger. */
const minStates = 10_000

export const liftBound: Rule = ({ protocol, options: { reductions } }) =>
  isLossy(protocol) && reductions !== 'verify' && typeof reductions !== 'object'
    ? { onReport: (report) => decideWithSet(protocol, report) }
    : undefined

/** The report, with verdicts for properties that the bound has left unknown, or true only inside it. */
function* decideWithSet(protocol: Protocol, report: CheckReport): Proposals {
  const { statistics } = report
  // The set has more ways to a goal, too, so it says nothing about what stays possible.
  const open = Object.entries<PropertyReport>(report.properties).flatMap(([name, { kind, verdict }]) =>
    traitsOf(kind).decidedBy === 'path' && traitsOf(kind).demand !== 'possible' && verdict !== 'violated' ? [name] : [],
  )
  if (open.length === 0 || !statistics.complete || statistics.outside === 0) return report
  const counts = new Set<string>()
  const asSet = watchedAsSet(protocol, open, (names) => {
    for (const name of names) counts.add(name)
  })
  const options = { states: Math.max(minStates, statistics.distinct), complete: true }
  const unbounded = yield* catchProtocolError(propose({ purpose: 'withoutBound', protocol: asSet, options }))
  // A machine may fail on a duplicate that the protocol does not have.
  if (unbounded instanceof ProtocolError) return report
  if (!unbounded.statistics.complete || unbounded.statistics.outside > 0) return report
  const known = open.filter((name) => {
    const { verdict, bounds } = unbounded.properties[name]
    return verdict === 'holds' && !bounds && !counts.has(name)
  })
  const verdicts = known.map((name) => {
    const text = `${guaranteeText(asSet, name)} This is so without \`within\`, too: all ${number(unbounded.statistics.distinct)} states of a network that may repeat messages were visited.`
    const { kind, untested } = unbounded.properties[name]
    // Other notes may be about the looser network.
    const kept = untested?.filter((each) => each.kind === 'almostSure' || untestedFields([each]).mayBeVacuous) ?? []
    return [name, { kind, verdict: 'holds', text, ...(kept.length > 0 && { untested: kept }) }] as const
  })
  return mergeVerdicts(withAssumptions(report, foundAssumptions(unbounded)), Object.fromEntries(verdicts))
}

/**
 * Can a network that is a set reproduce all runs of the protocol's network? Only if any message may be lost at any
 * moment, and nothing depends on the number of copies or on time.
 */
const isLossy = ({ network, timing, faults, capacity }: Protocol): boolean =>
  network.loss === 'unbounded' &&
  network.order !== 'fifo' &&
  network.duplication !== 'unbounded' &&
  timing.kind === 'asynchronous' &&
  !capacity &&
  !faults.byzantine

/**
 * The protocol with a network that is a set, and with some of its properties. It has no prefix: what holds of all
 * runs holds of those that begin with one.
 *
 * @param onRead gets the properties that are affected when a function reads the messages in flight, because it might
 *   count them. `within` is not watched: a verdict needs it to cut nothing.
 */
function watchedAsSet(
  protocol: Protocol,
  names: readonly string[],
  onRead: (names: readonly string[]) => void,
): Protocol {
  const { inputs, initially, within } = protocol
  const forAll = <F>(condition: F) => watched(condition, () => onRead(names))
  const propertyOf = (name: string) =>
    withEachInstance(
      protocol.properties[name],
      (each) => mapped<unknown>({ ...each }, (part) => watched(part, () => onRead([name]))) as never,
    ) as never
  return {
    ...withIds(
      protocol.with({ network: { duplication: 'unbounded' } }),
      idModeOf(protocol) === 'fresh' ? 'fresh' : 'reused',
    ),
    within,
    properties: Object.fromEntries(names.map((name) => [name, propertyOf(name)])),
    inputs: mapped(inputs, (all) => all.map((input) => (input.when ? { ...input, when: forAll(input.when) } : input))),
    ...(initially && { initially: forAll(initially) }),
  }
}

const mapped = <T>(record: Readonly<Record<string, T>>, map: (value: T) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]))

/** Wraps a function of the state so that reading `messages` calls `onRead`. Returns non-functions unchanged. */
function watched<T>(part: T, onRead: () => void): T {
  if (typeof part !== 'function') return part
  return ((state: object) => part(watchMessages(state, onRead))) as T
}
