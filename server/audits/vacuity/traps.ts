import type { Fairness } from '../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import type { Untested } from '../../common/report/untested.js'
import { type Attempt, type FollowUp, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { checkVariant } from '../../engine/checker/attempts/extraSearches.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { unprepared } from '../../engine/search/index.js'

/** The states of a search without reductions, by those of the check. The option `states` replaces this limit. */
const maxStates = { least: 250_000, factor: 10 }

/** From every state, some run without faults is fair even in this sense. */
const utmost: Fairness = {
  deliveries: 'strong',
  inputs: 'strong',
  restarts: 'strong',
  heals: 'strong',
  timers: 'weak',
  chance: 'fair',
}

const isOpen = ({ kind }: Untested) => kind === 'openTrap'
const isAboutTraps = ({ kind }: Untested) => ['openTrap', 'timelock', 'restless'].includes(kind)

const openIn = ({ properties }: CheckReport): string[] =>
  Object.keys(properties).filter((name) => properties[name].untested?.some(isOpen))

export const seekTraps: FollowUp = async (report, attempt) =>
  searchAllSteps(attempt, await proveReturns(attempt, report))

/** With retries, the full graph is infinite. But there is no trap if every fair run satisfies the predicate again. */
async function proveReturns(attempt: Attempt, report: CheckReport): Promise<CheckReport> {
  const names = openIn(report).filter((name) => report.properties[name].anyMessages)
  const returns = propertiesOf(attempt.protocol).flatMap(([name, property]) =>
    names.includes(name) && property.kind === 'quiescent'
      ? [[name, { kind: 'infinitelyOften', predicate: property.predicate, options: { fairness: utmost } }] as const]
      : [],
  )
  if (returns.length === 0) return report
  const variant = { ...unprepared(attempt.protocol), properties: Object.fromEntries(returns) as never }
  const found = await checkVariant(attempt, variant, statesFor(attempt, report))
  return answered(report, found, names, () => [])
}

/** Whether time stops, or runs never rest, shows only in a graph with all steps. So that one is searched, too. */
async function searchAllSteps(attempt: Attempt, report: CheckReport): Promise<CheckReport> {
  const [names, states] = [openIn(report), statesFor(attempt, report)]
  if (names.length === 0 || report.statistics.distinct > states) return report
  const found = await checkVariant(attempt, withOnlyProperties(unprepared(attempt.protocol), names), states, {
    reductions: 'none',
  })
  return answered(report, found, names, ({ untested = [] }) => untested.filter(isAboutTraps))
}

const statesFor = ({ options }: Attempt, { statistics }: CheckReport): number =>
  options.states ?? Math.max(maxStates.least, maxStates.factor * statistics.distinct)

/** The report with the answers of another check, for the properties that hold in that one. */
function answered(
  report: CheckReport,
  found: CheckReport | undefined,
  names: readonly string[],
  answersOf: (property: PropertyReport) => Untested[],
): CheckReport {
  const properties = { ...report.properties }
  for (const name of names) {
    if (found?.properties[name]?.verdict !== 'holds') continue
    const { untested = [], ...rest } = properties[name]
    const all = [...untested.filter((each) => !isAboutTraps(each)), ...answersOf(found.properties[name])]
    properties[name] = { ...rest, ...(all.length > 0 && { untested: all }) }
  }
  return { ...report, properties }
}
