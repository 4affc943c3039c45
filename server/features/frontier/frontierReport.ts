/** Makes the report of a frontier from the results at the points of a box. Undecided points are reported as unknown. */

import { isDeepStrictEqual } from 'node:util'
import { type Assumption, type ImpossibleFault, isFault } from '../../common/report/assumptions.js'
import {
  type Budgets,
  budgetEntries,
  budgetText,
  type FrontierProperty,
  type FrontierReport,
} from '../../common/report/frontier.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { LimitReport, Verdict } from '../../common/report/report.js'
import { plural } from '../../common/util/amounts.js'
import { assuming } from '../../common/wording/assumptions.js'
import { type Scope, scopeNotes } from '../../common/wording/scope.js'
import { assumptionsOf } from '../../engine/checker/declared/assumptions.js'
import { isImplied } from '../../engine/properties/index.js'
import { machinesOf } from '../../engine/traces/index.js'
import { type Box, isBelow, type Known, type Point } from './box.js'
import type { FrontierOptions } from './options.js'

interface Made {
  readonly checks: number
  readonly distinct: number
  /** What the checks have replaced, skipped or sampled. */
  readonly assumed: readonly Assumption[]
  /** Has a bound on children cut a search? */
  readonly isBounded: boolean
  readonly impossible: readonly ImpossibleFault[]
  readonly seconds: number
  readonly limits: readonly LimitReport[]
}

export function frontierReport(
  box: Box,
  known: ReadonlyMap<string, Known>,
  { expect = {} }: FrontierOptions,
  { checks, distinct, assumed, isBounded, impossible, seconds, limits }: Made,
): FrontierReport {
  const { protocol, points, upTo } = box
  const properties: Record<string, FrontierProperty> = {}
  for (const [name, of] of known) properties[name] = judged(box, name, of, expect[name] as Budgets[] | undefined)
  return {
    type: 'frontier',
    version: 1,
    protocol: protocol.name,
    upTo,
    ...assuming([
      ...sharedAssumptions(box, impossible),
      ...assumptionsOf(box.at(points[points.length - 1]), impossible).filter(
        ({ kind }) => kind === 'heldMessages' || kind === 'losesMessages' || kind === 'maxDown',
      ),
      ...assumed,
      ...(isBounded ? [{ kind: 'childBound' } as const] : []),
    ]),
    asExpected: Object.values(properties).every((property) => property.asExpected),
    properties,
    statistics: { budgets: points.length, checks, distinct, seconds },
    limits,
    machines: machinesOf(protocol),
  }
}

/** Assumptions shared by the smallest and the largest budgets. The rest describe a budget that the frontier varies. */
function sharedAssumptions(box: Box, impossible: readonly ImpossibleFault[]): Assumption[] {
  const { points, protocol } = box
  const [own, ...ends] = [protocol, box.at(points[0]), box.at(points[points.length - 1])].map((each) =>
    assumptionsOf(each, impossible),
  )
  return own.filter((one) => ends.every((others) => others.some((other) => isDeepStrictEqual(one, other))))
}

function judged(box: Box, name: string, known: Known, expected: readonly Budgets[] | undefined): FrontierProperty {
  const { kind } = box.protocol.properties[name]
  const { least } = known
  const unknown = box.points.filter((point) => !known.isKnown(point))
  const minimal = least.map(({ point, text, trace }) => ({
    budgets: box.budgets(point),
    name: budgetText(box.budgets(point)),
    least: !unknown.some((other) => isBelow(other, point)),
    text,
    trace,
  }))
  const safe = known.greatestMisses.map((point) => box.budgets(point))
  const wanted = expected?.map((budgets) => box.pointOf(budgets))
  const found = least.map(({ point }) => point)
  const met = wanted === undefined || equal(wanted, found)
  const isGoal = traitsOf(kind).isGoal === true
  const verdict: Verdict =
    least.length > 0 ? (isGoal ? 'holds' : 'violated') : unknown.length > 0 ? 'unknown' : isGoal ? 'violated' : 'holds'
  // Smaller budgets test less anyway.
  const scope: Scope = (least.length === 0 && !isGoal && known.scopes.get(known.greatestMisses[0])) || {}
  const notes = scopeNotes(scope)
  const text = sentence(isGoal, box, minimal, safe, unknown.length)
  return {
    kind,
    verdict,
    text: notes.length > 0 ? `${text} But: ${notes.join('; ')}.` : text,
    ...(scope.untested && { untested: scope.untested }),
    ...(scope.mayBeVacuous && { mayBeVacuous: true }),
    minimal,
    safe,
    unknown: unknown.map((point) => box.budgets(point)),
    ...(expected && { expected }),
    asExpected: unknown.length === 0 && met && !scope.mayBeVacuous && !isImplied(box.protocol.properties[name]),
  }
}

function sentence(
  isGoal: boolean,
  budgets: Box,
  minimal: FrontierProperty['minimal'],
  safe: readonly Budgets[],
  unknown: number,
): string {
  const { upTo, points } = budgets
  const box = budgetText(upTo)
  const undecided = plural(unknown, 'combination of budgets is', 'combinations of budgets are')
  const open = unknown > 0 ? ` ${undecided} undecided, because a limit or a bound truncated the search.` : ''
  if (minimal.length === 0) {
    if (unknown === 0) return `${isGoal ? 'Not reached' : 'Holds'} with up to ${box}.`
    const far = isGoal ? 'not reached' : 'holds'
    const known = safe.length > 0 ? `; ${far} with up to ${alternatives(safe.map(budgetText), 'with up to')}` : ''
    return `${isGoal ? 'Not known to be reached' : 'Not known to break'}${known}.${open}`
  }
  const verb = isGoal ? 'Reached' : 'Broken'
  const [first] = minimal
  if (budgetEntries(first.budgets).every(({ max }) => max === 0)) {
    const hasOtherFaults = assumptionsOf(budgets.at(points[0])).some(isFault)
    return `${verb} ${upTo.inputs || upTo.timers || hasOtherFaults ? 'without any of these' : 'without any fault'}.${open}`
  }
  const isLeast = isGoal ? 'smaller budgets do not reach it' : 'smaller budgets do not break it'
  const least = minimal.every((one) => one.least) ? isLeast : 'smaller budgets may be enough'
  const names = minimal.map(({ name }) => name)
  return `${verb} by ${alternatives(names, 'by')}; ${least}.${open}`
}

/** Joins names: `1 crash, or by 2 losses`. @param by words before each name but the first */
const alternatives = (names: readonly string[], by: string) =>
  names.length > 1 ? `${names.slice(0, -1).join(`, ${by} `)}, or ${by} ${names[names.length - 1]}` : names[0]

const equal = (some: readonly Point[], others: readonly Point[]): boolean => {
  const texts = new Set(some.map(String))
  return texts.size === others.length && others.every((point) => texts.has(String(point)))
}
