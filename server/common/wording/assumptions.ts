/** What a verdict assumes: how a report holds, joins and ranks its assumptions. */

import type { Assuming, Assumption } from '../report/assumptions.js'
import { caveats, rowOf } from './caveats.js'

export const assumptionText = (assumption: Assumption): string => rowOf(assumption).text(assumption)

/** The sizes, faults and bounds, for one line. */
function briefTexts(assumed: readonly Assumption[]): string[] {
  const sorted = Object.keys(caveats).flatMap((kind) => assumed.filter((each) => each.kind === kind))
  return [...new Set(sorted.flatMap((each) => rowOf(each).brief?.(each, assumed) || []))]
}

/** A report's assumptions in full: the nodes, then the most surprising. Without records, they keep their order. */
export function rankedTexts({ assumptions, assumed = [] }: Assuming): string[] {
  const kinds = Object.keys(caveats)
  const rankOf = (text: string) => kinds.indexOf(assumed[assumptions.indexOf(text)]?.kind)
  return [...assumptions].sort((one, other) => rankOf(one) - rankOf(other))
}

/** The fields of a report for these records, without repetitions. Nothing else writes `assumptions`. */
export function assuming(records: readonly Assumption[]): Required<Assuming> {
  const joined = distinct(records).map((record, _, all) => withAllNames(record, all))
  const assumed = distinct(joined)
  return { assumptions: assumed.map(assumptionText), assumed, briefAssumptions: briefTexts(assumed) }
}

/** The round trip also drops keys that are `undefined`, so a report equals its stored copy. */
const distinct = (records: readonly Assumption[]): Assumption[] =>
  [...new Set(records.map((record) => JSON.stringify(record)))].map((json) => JSON.parse(json))

/** Records of a kind that differ only in their names become one, such as those of a role's skipped actions. */
function withAllNames(record: Assumption, all: readonly Assumption[]): Assumption {
  if (!('names' in record) || record.kind === 'actorBodies' || record.kind === 'unwatchedState') return record
  const isAlike = (other: Assumption) =>
    ['kind', 'role', 'ran'].every((key) => Object(other)[key] === Object(record)[key])
  const names = all.flatMap((other) => ('names' in other && isAlike(other) ? other.names : []))
  return { ...record, names: [...new Set(names)].sort() }
}

/** The assumptions that a search has found out, for another report that rests on this search. */
export const foundAssumptions = ({ assumed = [] }: Assuming): Assumption[] =>
  assumed.filter((each) => rowOf(each).isFound)

export const isStandIn = (assumption: Assumption): boolean => rowOf(assumption).isStandIn === true

/** The report with more assumptions. */
export const withAssumptions = <Report extends Assuming>(report: Report, more: readonly Assumption[]): Report => ({
  ...report,
  ...assuming([...(report.assumed ?? []), ...more]),
})
