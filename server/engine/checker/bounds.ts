/** Adds to a report the bounds that truncated its search. */
import { type BoundReport, joinBounds } from '../../common/report/bounds.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import { listed } from '../../common/util/amounts.js'
import {
  boundsAlwaysExceeded,
  type CheckOptions,
  type CutFacts,
  childBound,
  prematureBound,
  type Search,
} from '../search/index.js'

/** True if the search has seen every bound that truncates it. After an early stop, that set depends on threads. */
export const hasSeenAllBounds = ({ done, schedule, storage }: Search): boolean =>
  (done && !storage) || Boolean(schedule.proved?.size)

/** @param facts the bounds that truncated the search, with one entry per partition on a cluster */
export function withBounds(
  report: CheckReport,
  search: Search,
  options: CheckOptions,
  facts: readonly CutFacts[],
): CheckReport {
  const { counts } = search.result
  const { depth = 0, inFlight = 0 } = options
  const early = search.model.protocol.prematureTimeouts
  const scans = facts.map(({ survey }) => survey)
  const isCovered = report.statistics.complete || search.schedule.proved !== undefined
  const bounds = joinBounds([
    ...facts.flatMap(({ met }) => met),
    ...scans.flatMap(({ timers }) => timers),
    ...(early === undefined ? [] : [prematureBound(early)]),
    ...(counts.outside > 0 ? [...search.model.coverage.excesses.values()].map(childBound) : []),
    ...(isCovered ? boundsAlwaysExceeded(scans) : []),
    ...(counts.cutByDepth ? [{ kind: 'depth', text: `depth ≤ ${depth}`, value: depth } as const] : []),
    ...(counts.cutByInFlight ? [{ kind: 'inFlight', text: `inFlight ≤ ${inFlight}`, value: inFlight } as const] : []),
  ])
  if (bounds.length === 0) return report
  return { ...mapProperties(report, (each) => (each.trace ? each : { ...each, bounds })), bounds }
}

/** Appends to each verdict's text the bounds that it depends on. Runs once, after all searches are merged. */
export function withBoundTexts({ bounds: ofSearch, ...report }: CheckReport): CheckReport {
  const named = mapProperties(report, ({ bounds, ...property }) =>
    bounds && !property.trace ? { ...property, text: `${property.text} ${boundsText(bounds)}`, bounds } : property,
  )
  const all = Object.values(named.properties)
  const bounds = all.length > 0 ? joinBounds(all.flatMap((each) => each.bounds ?? [])) : ofSearch
  return bounds?.length ? { ...named, bounds } : named
}

const mapProperties = (report: CheckReport, map: (property: PropertyReport) => PropertyReport): CheckReport => ({
  ...report,
  properties: Object.fromEntries(Object.entries(report.properties).map(([name, each]) => [name, map(each)])),
})

function boundsText(bounds: readonly BoundReport[]): string {
  const texts = [...new Set(bounds.map(({ text }) => `\`${text}\``))]
  const cutting = bounds.filter(({ alwaysCuts }) => alwaysCuts).map((bound) => `${alwaysCutsText(bound)}.`)
  return [`Only runs with ${listed(texts)} were checked.`, ...cutting].join(' ')
}

/** Names the transitions that never stay inside a bound, as a sentence without a full stop. */
export const alwaysCutsText = ({ text, alwaysCuts = [] }: BoundReport): string =>
  `The bound \`${text}\` cuts ${listed(alwaysCuts.map((name) => `“${name}”`))} every time`

/** True if the limit on the number of spawned child actors (`max`) truncated the search. */
export const hitsChildLimit = ({ assumed = [] }: CheckReport): boolean =>
  assumed.some(({ kind }) => kind === 'childBound')
