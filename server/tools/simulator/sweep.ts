/** `sweep(protocol, options)`: simulates several values of a parameter, or several variants, side by side. */

import { type Machines, type Protocol, ProtocolError, type SimulationOptions } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import { metricOf } from '../../common/report/simulation/metrics.js'
import type { SimulationReport, SweepPoint, SweepReport } from '../../common/report/simulation/simulation.js'
import { listed, number, plural, timeSpan } from '../../common/util/amounts.js'
import { loadFell } from './account.js'
import { withoutPartialCounts } from './metrics/operations.js'
import { type Options, overridden } from './setting.js'
import { campaignOf, type EmbeddingOptions } from './simulate.js'
import { validateSweep } from './validation.js'

/** Protocol and options for one value of a sweep's parameter. */
export interface Variant<R extends Machines = Machines, P extends string = string> {
  /** Default: the protocol of the sweep. */
  readonly protocol?: Protocol<R, P>
  /** Options that override those of the sweep, in the same way as those beside a scenario override the scenario. */
  readonly options?: SimulationOptions<R, P>
}

/** Options of a sweep: the parameter, its values, and the options that all points share. */
export interface SweepOptions<R extends Machines = Machines, P extends string = string, V = unknown>
  extends SimulationOptions<R, P> {
  /** Name of the sweep, for its title. Default: the name of the protocol that its points use. */
  readonly name?: string
  /** Name of the parameter, for axes: `electionTimeout`. */
  readonly parameter: string
  /** Values of the parameter, as a list or by their labels. A value may be a variant itself. */
  readonly values: readonly V[] | { readonly [name: string]: V }
  /** Protocol and options for a value. Default: the value itself, which is then a {@link Variant}. */
  readonly at?: (value: V) => Variant<R, P>
}

/** Default number of runs for each value of the parameter. */
const defaultRuns = 10

/**
 * Simulates several points with the same seeds, so that the points differ in nothing but the parameter. The report has
 * the mean of each metric at each point, with its 95% confidence interval over the seeds. By default, violations are
 * not shrunk, no run ends at a violation, and only a point that contradicts its `expect` fails.
 *
 * @throws ProtocolError if an option is invalid
 * @example
 * await sweep(raft, {
 *   parameter: 'spread',
 *   values: [5, 25, 50, 150],
 *   at: (spread) => ({ options: { delays: { electionTimeout: uniform(150, 150 + spread) } } }),
 *   runs: 100,
 * })
 */
export async function sweep<R extends Machines, P extends string, const V>(
  protocol: Protocol<R, P>,
  { progress, threadPool, machines, ...options }: SweepOptions<NoInfer<R>, NoInfer<P>, V> & EmbeddingOptions,
): Promise<SweepReport> {
  const { name: title, parameter, signal } = options
  validateSweep(protocol as unknown as Protocol, options)
  if (typeof parameter !== 'string' || !parameter) {
    throw new ProtocolError('A sweep needs the name of its parameter: parameter: "timeout".')
  }
  const all = labelled(options.values)
  if (all.length === 0) throw new ProtocolError('A sweep needs values: values: [1, 2, 5].')
  const points: SweepPoint[] = []
  const allCounted = new Set<string>()
  const protocols = new Set<string>()
  /** Names of the properties about unhandled errors. A point lists the implicit one only if a run violates it. */
  const implied = new Set<string>()
  const warnings = new Set<string>()
  let world: readonly string[] | undefined
  for (const [index, [label, value]] of all.entries()) {
    const point = pointOf(protocol, options, index)
    const { report, counted, stalled } = await campaignOf(point.protocol, {
      ...point.options,
      ...(progress && { progress }),
      ...(threadPool && { threadPool: () => threadPool(index) }),
      ...(machines && { machines: () => machines(index) }),
    })
    for (const name of counted) allCounted.add(name)
    for (const [name, { kind }] of Object.entries(report.properties)) if (kind === 'noUnhandledError') implied.add(name)
    // Other clients stall at each point, but one warning is enough.
    for (const warning of report.warnings ?? [])
      warnings.add(warning === loadFell(stalled) ? loadFell(['some clients']) : warning)
    const expectations = expectationsOf(report)
    for (const [name, { asExpected, judgement, expected }] of expectations)
      if (!asExpected) warnings.add(`With ${parameter} ${label}, “${name}” is ${judgement}; expected: ${expected}.`)
    protocols.add(point.protocol.name)
    world = (world ?? report.world).filter((phrase) => report.world.includes(phrase))
    const notJudged = Object.keys(report.properties).filter(
      (name) => report.properties[name].judgement === 'not judged',
    )
    points.push({
      label,
      ...(typeof value === 'number' && { value }),
      runs: report.count,
      metrics: report.metrics,
      histograms: report.histograms,
      violated: Object.fromEntries(
        Object.entries(report.properties).flatMap(([name, { kind, judgement, count }]) =>
          traitsOf(kind).isGoal ? [] : [[name, judgement === 'violated' ? count : 0]],
        ),
      ),
      ...(notJudged.length > 0 && { notJudged }),
      ...(expectations.length > 0 && { expectations: Object.fromEntries(expectations) }),
    })
    if (!signal?.aborted) continue
    const left = all.slice(index + 1).map(([name]) => name)
    if (left.length > 0 || report.count < report.asked || report.run.ended === 'cancelled')
      warnings.add(stoppedText(`${parameter} ${label}`, report, left))
    break
  }
  const judged = points.flatMap(({ expectations = {} }) => Object.values(expectations))
  return {
    type: 'sweep',
    version: 1,
    protocol: nameOf(protocol.name, [...protocols]),
    parameter,
    ...(title && { name: title }),
    ...(world && world.length > 0 && { world }),
    ...(judged.length > 0 && { asExpected: judged.every(({ asExpected }) => asExpected) }),
    ...(warnings.size > 0 && { warnings: [...warnings] }),
    points: points.map((point) => withViolations(withRoles(completed(point, allCounted), points), implied)),
  }
}

/** @param left labels of the values that were not simulated */
function stoppedText(
  point: string,
  { run, count, asked, duration }: SimulationReport,
  left: readonly string[],
): string {
  const done =
    run.ended === 'cancelled'
      ? `${timeSpan(run.time)} of the ${timeSpan(duration)} of its first run`
      : `${number(count)} of ${plural(asked, 'run')}`
  return `The sweep was stopped at ${point}, after ${done}.${left.length > 0 ? ` Not simulated: ${listed(left)}.` : ''}`
}

const expectationsOf = ({ properties }: SimulationReport) =>
  Object.entries(properties).flatMap(([name, { judgement, expected, asExpected, text }]) =>
    expected ? [[name, { judgement, expected, asExpected, text }] as const] : [],
  )

/** Gives a point a violation count of 0 for each property in `names` that it does not list. */
const withViolations = (point: SweepPoint, names: ReadonlySet<string>): SweepPoint => ({
  ...point,
  violated: { ...point.violated, ...Object.fromEntries([...names].map((name) => [name, point.violated[name] ?? 0])) },
})

/** Common name for the protocols of all points. @param swept name of the protocol that the sweep was given */
function nameOf(swept: string, used: readonly string[]): string {
  if (used.length === 1) return used[0]
  // The name of a variant begins with the name of the original protocol.
  return used.every((name) => name.startsWith(swept)) ? swept : `${used.length} protocols`
}

/**
 * Adds 0 for each counted metric that only other points have. A point without metrics stays as it is, because nothing
 * was measured there.
 */
function completed(point: SweepPoint, counted: ReadonlySet<string>): SweepPoint {
  const { metrics, runs } = point
  const lacking = Object.keys(metrics).length > 0 ? [...counted].filter((name) => !(name in metrics)) : []
  if (lacking.length === 0) return point
  const none = { mean: 0, low: 0, high: 0, count: runs }
  const zeros = Object.fromEntries(lacking.map((name) => [name, none]))
  return { ...point, metrics: withoutPartialCounts({ ...metrics, ...zeros }) }
}

/**
 * Fills in per-role metrics that only other points have. A role with a single node reports none, so the node's own
 * metrics are copied.
 */
function withRoles(point: SweepPoint, all: readonly SweepPoint[]): SweepPoint {
  const metrics = { ...point.metrics }
  const histograms = [...point.histograms]
  for (const name of new Set(all.flatMap((each) => Object.keys(each.metrics)))) {
    const { metric, names } = metricOf(name)
    if (!metric.endsWith(' a <role>') || name in metrics) continue
    const ofNode = name.replace(` a ${names[0]}`, ` ${names[0]}1`)
    if (ofNode in metrics) metrics[name] = metrics[ofNode]
    const histogram = histograms.find((each) => each.name === ofNode)
    if (histogram) histograms.push({ ...histogram, name })
  }
  return { ...point, metrics, histograms }
}

/** Protocol and options of one point of a sweep. @param index from 0 */
export function pointOf<R extends Machines, P extends string, V>(
  protocol: Protocol<R, P>,
  { name, parameter, values, at, ...common }: SweepOptions<R, P, V>,
  index: number,
): { readonly protocol: Protocol<R, P>; readonly options: SimulationOptions<R, P> } {
  const value = labelled(values)[index][1]
  const variant = at ? at(value) : (value as Variant<R, P>)
  const odd = at && Object.keys(variant).find((key) => key !== 'protocol' && key !== 'options')
  if (odd !== undefined) {
    throw new ProtocolError(
      `The sweep by ${parameter}: "at" returns an object with "${odd}"; it must return { protocol, options }, as in { options: { ${odd}: ... } }.`,
    )
  }
  const chosen = variant.protocol ?? protocol
  const options = overridden(chosen as unknown as Protocol, common as Options, (variant.options ?? {}) as Options)
  return {
    protocol: chosen,
    options: { runs: defaultRuns, stop: false, shrink: 0, shortest: 0, ...options } as SimulationOptions<R, P>,
  }
}

/** The values with their labels. */
const labelled = <V>(values: readonly V[] | { readonly [name: string]: V }): [string, V][] =>
  Array.isArray(values)
    ? (values as readonly V[]).map((value) => [labelOf(value), value])
    : Object.entries(values as { readonly [name: string]: V })

const labelOf = (value: unknown): string =>
  typeof value === 'object' && value !== null && 'name' in value ? String(value.name) : String(value)
