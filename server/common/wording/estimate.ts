/** The estimate of the rest of a search, in words. */

import type { Estimate, Growing, Range } from '../report/estimate.js'
import { capital, listed, number, plural, rounded } from '../util/amounts.js'
import { unreadText } from './largeParts.js'
import { storedGrowthSite } from './storedReports.js'

/** Describes an estimate: `3 to 8 million more states, 10 to 40 s`. */
export function estimateText({ growth, states, seconds }: Estimate): string {
  if (!states) {
    const times = growth < 1.05 ? 'as many states as the last' : `${rounded(growth, 2)} times as many states`
    return `no estimate yet: each further step finds ${times}`
  }
  const time = seconds ? `, ${range(seconds, seconds[1] >= 120 ? [60, ' min'] : [1, ' s'])}` : ''
  return `${range(states, unitOf(states[1]))} more states${time}`
}

/** Says what grows: "`term` of `server` is still growing (12 so far)". */
export function growthClause(growing: Growing): string {
  const { unit, largest, endless, reason, others = [], timer } = growing
  if (endless && !timer) return [endlessGrowth(growing), ...brieflyNamed(others)].join(', and ')
  if (reason) return 'time itself makes new states'
  if (unit !== 'age' && (timer || others.length > 0)) return brieflyNamed([growing, ...others]).join(', and ')
  if (unit === 'age') return `${nameOf(growing)} is a timestamp whose age keeps growing (${number(largest)} ms so far)`
  return `${nameOf(growing)} is still growing (${number(largest)}${unit === 'value' ? '' : ` ${unit}`} so far)`
}

/** A clause for the keys that grow, and one for the messages. */
function brieflyNamed(all: readonly Growing[]): string[] {
  const values = all.filter(({ unit }) => unit !== 'messages')
  const keys = [...new Set(values.map(({ of, site }) => `\`${site?.path.split(/[.[]/)[0] || of}\``))]
  const backlog = all.find(({ unit }) => unit === 'messages')
  return [
    ...(keys.length > 0 ? [`${listed(keys)} ${keys.length > 1 ? 'keep' : 'keeps'} growing`] : []),
    ...(backlog ? [backlog.timer ? `timer \`${backlog.timer}\` piles up messages` : 'messages pile up'] : []),
  ]
}

/** Text of the diagnostic shown where a value provably grows without bound. */
export const endlessText = (growing: Growing): string =>
  [`${capital(endlessGrowth(growing))}, so a check cannot visit all states.`, growthRemedyText(growing)]
    .filter(Boolean)
    .join(' ')

function nameOf({ of, unit, site = storedGrowthSite(of) }: Growing): string {
  if (unit === 'messages') return `the number of messages to \`${of}\``
  return `${site.path && `\`${site.path}\` of `}\`${site.role}\``
}

/** Describes proven unbounded growth: "`count` of `server` grows by 1 with each `retry`". */
function endlessGrowth(growing: Growing): string {
  const { unit, endless } = growing
  const { by, with: cause } = endless!
  const amount = unit === 'value' || unit === 'messages' ? number(by) : plural(by, 'entry', 'entries')
  // An unnamed timer has its delay as its name.
  const when = /^\d+$/.test(cause) ? `every ${number(Number(cause))} ms` : `with each \`${cause}\``
  return `${nameOf(growing)} grows by ${amount} ${when}`
}

function range([lowest, highest]: Range, [unit, name]: [number, string]): string {
  const [from, to] = [lowest, highest].map((value) => rounded(value / unit, 2))
  return from === to ? `about ${to}${name}` : `${from} to ${to}${name}`
}

/**
 * Describes unbounded growth: the value, its place, and whether the state space is provably or only apparently
 * infinite.
 */
export function growthText(growing: Growing): string {
  const { unit, endless, place, reason } = growing
  if (reason && !endless) return `the state space seems infinite, because ${reason}`
  const advice = unit === 'age' && !endless ? '. Give the timing a `horizon`' : ''
  return `the state space ${endless ? 'is' : 'seems'} infinite: ${growthClause(growing)}${place ? ` (${place})` : ''}${advice}`
}

function unitOf(largest: number): [number, string] {
  if (largest >= 1e9) return [1e9, ' billion']
  return largest >= 1e6 ? [1e6, ' million'] : [1, '']
}

/** Says in general what ends a growth. A particular bound is advised only after a trial. */
export function growthRemedyText(growing: Growing): string | undefined {
  if (growing.isUnread) return unreadText('context')
  return growing.endless && !growing.hidesLiveness ? 'Bound it with `within`.' : undefined
}
