/** Advice for protocols whose code depends on timestamps older than the timing's `horizon`. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import type { CheckReport } from '../../../common/report/report.js'
import { capital, number } from '../../../common/util/amounts.js'
import type { ShortHorizon } from '../../confinement/index.js'
import { clockOf } from '../../semantics/index.js'
import { placeOf } from '../../traces/index.js'
import { coarseClocksText } from '../sentences.js'

const maxListedLocations = 3
/** Halving the tick multiplies the states by ten to a hundred, so above this size a finer search rarely finishes. */
const largeSearchStates = 100_000

/** Says why the horizon is too short, as a clause. */
export function shortHorizonText(protocol: Protocol, { subject, age, isCompared, stacks }: ShortHorizon): string {
  const places = [...new Set(stacks.flatMap((stack) => placeOf(stack)?.text ?? []))].slice(0, maxListedLocations)
  const use = isCompared ? `compares an age of ${number(age)} ms` : `computes with a time that is ${number(age)} ms old`
  const horizon = clockOf(protocol)!.timing.horizon!
  return `the horizon of ${number(horizon)} ms is too short: ${subject} ${use}${places.length > 0 ? ` (${places.join(', ')})` : ''}`
}

/** Reports absolute time as an unbounded value, which keeps the search from finishing unless `within` bounds it. */
export function unboundedTimeReport(protocol: Protocol, short: ShortHorizon): Growing | undefined {
  if (protocol.within) return undefined
  const reason = shortHorizonText(protocol, short)
  return { of: 'time', site: { role: '', path: '' }, unit: 'age', largest: short.age, reason }
}

/** Replaces the advice on the limits of a search that could not merge states with different absolute times. */
export function withHorizonAdvice(report: CheckReport, protocol: Protocol, short: ShortHorizon): CheckReport {
  const { tick, timing } = clockOf(protocol)!
  const age = Math.max(short.age, timing.horizon!)
  // If the code does more than compare the timestamp's age, the necessary horizon is unknown, so guess twice that age.
  const horizon = tick * (Math.floor((short.isCompared ? age : 2 * age - 1) / tick) + 1)
  const advice = [
    `${capital(shortHorizonText(protocol, short))}.`,
    'So every moment is a state of its own.',
    short.isCompared
      ? `Set \`horizon: ${horizon}\` in the timing.`
      : 'A longer horizon helps only if the code drops such times before they are that old.',
    ...(short.states >= largeSearchStates && tick > 1
      ? ['A `holds` then needs searches with finer ticks, which may be too large.', coarseClocksText(tick)]
      : []),
  ].join(' ')
  const hints = [{ kind: 'horizon', horizon, ...(!short.isCompared && { isGuess: true as const }) }] as const
  const limits = report.limits.map((limit) =>
    ['states', 'seconds', 'memory', 'cancelled'].includes(limit.limit) ? { ...limit, advice, hints } : limit,
  )
  // Drop the note about growing time, which the advice explains better.
  const { growing, ...rest } = report
  return { ...(growing?.unit === 'age' ? rest : report), limits }
}
