/** Reports from which plots are made: one simulation or sweep, or several by name. */
import { nearest } from '../../../protocols/model/validation/nearest.js'
import { metricOf } from '../report/simulation/metrics.js'
import type { SimulationReport, SweepReport } from '../report/simulation/simulation.js'
import { number, plural } from '../util/amounts.js'

/** Several reports, by the names under which they are compared. */
export interface Named<T> {
  readonly [name: string]: T
}

/** Thrown if something cannot be plotted. The message says what can be plotted. */
export class PlotError extends Error {
  override readonly name = 'PlotError'
}

type Report = SimulationReport | SweepReport

const isReport = (value: unknown): value is Report =>
  typeof value === 'object' && value !== null && ['simulation', 'sweep'].includes((value as Partial<Report>).type ?? '')

/** Reports with their names. The name of a single report is empty. */
export function namedReports<T extends Report>(
  what: string,
  given: T | Named<T>,
  ...types: readonly T['type'][]
): readonly (readonly [name: string, report: T])[] {
  const named = isReport(given) ? [['', given] as const] : Object.entries(given ?? {})
  const wanted = types.join(' or ')
  if (named.length === 0 || !named.every(([, each]) => isReport(each) && types.includes(each.type))) {
    throw new PlotError(
      `plot.${what}() needs a result of ${wanted === 'simulation' ? 'simulate()' : wanted === 'sweep' ? 'sweep()' : 'simulate() or sweep()'}, or several results by name: plot.${what}({ before, after }, ...). Get the result with await.`,
    )
  }
  return named as readonly (readonly [string, T])[]
}

/**
 * Source of the numbers in a phrase: `raft, 20 runs`.
 * @param isByRun true if the plot shows a value for each run. A report lists only its first runs.
 */
export function sourceText(reports: readonly (readonly [string, Report])[], isByRun = false): string {
  const [[, report]] = reports
  if (reports.some(([, { protocol }]) => protocol !== report.protocol)) return ''
  const counts = reports.map(([, each]) =>
    each.type === 'sweep' ? (each.points[0]?.runs ?? 0) : isByRun ? each.runs.length : each.count,
  )
  const [least, most] = [Math.min(...counts), Math.max(...counts)]
  const all = `${least < most ? `${number(least)} to ` : ''}${plural(most, 'run')}`
  if (report.type === 'sweep') {
    const title = report.name ?? report.protocol
    const isSame = reports.every(([, other]) => other.type === 'sweep' && (other.name ?? other.protocol) === title)
    return `${isSame ? `${title}, ` : ''}${all} for each value of ${report.parameter}`
  }
  const { protocol, scenario, seed } = report
  const isCut = isByRun && reports.some(([, each]) => each.type === 'simulation' && each.runs.length < each.count)
  const seeds = most === 1 ? `seed ${seed}` : `${isCut ? 'first ' : ''}${all}`
  return [protocol, reports.length === 1 && scenario, seeds].filter(Boolean).join(', ')
}

/**
 * Value of a metric in one run. A counter missing from a run is 0; counters are recognised by a mean that covers all
 * runs.
 */
export const valueInRun = (
  { metrics, count }: SimulationReport,
  run: SimulationReport['runs'][number],
  name: string,
): number | undefined => run.metrics[name] ?? (metrics[name]?.count === count ? 0 : undefined)

export function missing(kind: string, name: string, all: readonly string[]): PlotError {
  if (all.length === 0) return new PlotError(`There is no ${kind} '${name}': nothing of that kind was measured.`)
  const near = nearest(name, all)
  const meant = near === undefined ? '' : ` Did you mean '${near}'?`
  const listed = withOneNode([...new Set(all)]).map((each) => `'${each}'`)
  return new PlotError(`There is no ${kind} '${name}'.${meant} Use one of ${listed.join(', ')}.`)
}

/** Keeps one name from each family of per-node metrics. */
function withOneNode(names: readonly string[]): readonly string[] {
  const known = new Set<string>()
  return names.filter((name) => {
    const { metric, names: places } = metricOf(name)
    const of = metric.includes('<node>') ? [metric, ...places.slice(0, -1)].join() : name
    return !known.has(of) && known.add(of)
  })
}

/** Axis unit for a mix of rates, such as `operations/s` and `messages/s`. */
export const perSecond = '/s'

/** Common unit of the curves in a plot. @throws PlotError if the units differ */
export function oneUnit(units: ReadonlyMap<string, string>): string {
  const [[name, unit] = ['', ''], ...others] = units
  const other = others.find(([, each]) => each !== unit)
  if (!other) return unit
  if ([...units.values()].every((each) => each.endsWith(perSecond) && !each.startsWith('bytes'))) return perSecond
  const unitText = (text: string) => (text ? `in ${text}` : 'a plain number')
  throw new PlotError(`'${name}' is ${unitText(unit)}, '${other[0]}' is ${unitText(other[1])}: draw two plots.`)
}
