/** Restarts a search, or the whole check, when one of its optimistic assumptions fails. */
import { omit } from 'es-toolkit'
import type { CheckReport } from '../../../common/report/report.js'
import { restartFor, TimedOut } from '../../confinement/index.js'
import { impliedName } from '../../properties/index.js'
import { incidentsOf, mayRunAtRandom, prepared, unprepared } from '../../search/index.js'
import { TickTooLong, TooManyStarts } from '../../semantics/index.js'
import { type Attempt, type FollowUp, restartWith } from './attempt.js'
import { decideWithReusedIds } from './followUps/reuseIds.js'
import { forgottenOrdersOf, ordersOf } from './orders.js'

/** Restarts the check if a search needs a feature that was switched off (an `Incident`). Rethrows other errors. */
export function restartCheck(error: unknown, attempt: Attempt): Promise<CheckReport> {
  const { protocol, declared } = attempt
  const known = incidentsOf(protocol)
  const isNewTick = error instanceof TickTooLong && !known.includes(error.tick)
  const incidents = isNewTick ? [...known, error.tick] : restartFor(error, 'incident')?.incidents
  if (!incidents) throw error
  if (incidents.includes('manyIds') && !known.includes('manyIds') && !incidents.includes('freshIds'))
    return decideWithReusedIds(attempt, incidents)
  return restartWith(attempt, prepared(unprepared(protocol), declared, incidents))
}

/** Hides the implicit `noUnhandledError` property unless it is violated, since the error may be unreachable. */
export const hideImpliedErrorProperty: FollowUp = (report, { declared }) => {
  const name = impliedName(declared)
  const isShown = name === undefined || report.properties[name]?.verdict === 'violated'
  return isShown ? report : { ...report, properties: omit(report.properties, [name]) }
}

/**
 * A search starts by ignoring absolute time, the order of Sets, Maps and keys, and perhaps copies of messages.
 *
 * @returns the attempt to restart with, if the error shows that one of these matters
 */
export function withoutFailedPremise(error: unknown, searched: Attempt): Attempt | undefined {
  const { protocol, premises } = searched
  const reason = restartFor(error, 'copies', 'dates', 'order')
  if (!reason) return undefined
  if (reason.kind === 'copies') return searched
  if (reason.kind === 'dates')
    return { ...searched, premises: { ...premises, datesMatter: true, shortHorizon: reason.shortHorizon } }
  const forgotten = reason.moved && forgottenOrdersOf(protocol, premises.ignoredOrders)
  if (reason.moved) forgotten?.learn(reason.moved)
  return { ...searched, premises: { ...premises, ignoredOrders: ordersOf(forgotten), orderRead: reason.read } }
}

/** True if a slice timed out without hanging, as when the host is busy. That must not affect any verdict. */
export const isSpuriousTimeout = (error: unknown): boolean => error instanceof TimedOut && !error.isStuck

/** Falls back to a random search from sampled initial states if there are too many initial states to enumerate. */
export function restartWithSampledStarts(error: unknown, attempt: Attempt): Promise<CheckReport> {
  if (!(error instanceof TooManyStarts) || !mayRunAtRandom(attempt.options) || attempt.options.order === 'hunt')
    throw error
  const protocol = prepared(unprepared(attempt.protocol), attempt.declared, ['manyIds', 'freshIds'])
  return restartWith(attempt, protocol, { order: 'hunt', reductions: undefined, storage: undefined })
}
