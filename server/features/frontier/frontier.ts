/** `frontier(protocol)`: the least budgets of faults that break each property. */

import { type Machines, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { Assumption, ImpossibleFault } from '../../common/report/assumptions.js'
import type { Budgets, FrontierReport } from '../../common/report/frontier.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport, LimitReport, PropertyReport } from '../../common/report/report.js'
import { printable } from '../../common/text/index.js'
import { foundAssumptions } from '../../common/wording/assumptions.js'
import { hitsChildLimit } from '../../engine/checker/bounds.js'
import { checkWith, thresholdsOfTools } from '../../engine/checker/index.js'
import { withWarnings } from '../../engine/checker/report.js'
import { now } from '../../engine/confinement/index.js'
import { withImpliedProperty } from '../../engine/properties/index.js'
import type { Tool } from '../../runtime/execution/kernel/call.js'
import { Box, Known, type Point } from './box.js'
import { frontierReport } from './frontierReport.js'
import { type FrontierOptions, frontierFields } from './options.js'

/** Largest number of distinct states in the short check at the largest budgets. */
const probed = 20_000

/**
 * Finds the least budgets of faults that break each property, each with a counterexample. There can be several, if none
 * of them is below another. For a `reachable` property, finds the least budgets with which the state is reached.
 *
 * A short check at the largest budgets comes first, then the budgets are tried from none upwards. A run that is
 * possible stays possible with larger budgets, so budgets whose result follows from other budgets are not checked.
 *
 * @throws ProtocolError when the protocol, a machine, a property or an option is at fault
 */
export async function frontier<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: FrontierOptions<NoInfer<R>, NoInfer<P>> = {},
): Promise<FrontierReport<P>> {
  const report = await new Exploration(protocol as unknown as Protocol, options as FrontierOptions).run()
  return printable(report) as FrontierReport<P>
}

class Exploration {
  #box: Box
  readonly #known = new Map<string, Known>()
  readonly #limits = new Map<LimitReport['limit'], LimitReport>()
  readonly #warnings = new Set<string>()
  readonly #started = now()
  #checks = 0
  #distinct = 0
  readonly #assumed: Assumption[] = []
  /** Has a check left out states beyond a bound on children? */
  #isBounded = false
  /** Faults that cannot happen with the largest budgets. */
  #impossible: readonly ImpossibleFault[] = []

  constructor(
    readonly protocol: Protocol,
    readonly options: FrontierOptions,
  ) {
    validateOptions<FrontierOptions>(`The frontier of "${protocol.name}"`, options, frontierFields(protocol))
    const { only, expect = {} } = options
    this.#box = new Box(protocol, options.upTo as Budgets | undefined)
    const names = only ?? Object.keys(protocol.properties)
    for (const name of Object.keys(expect)) {
      if (!names.includes(name))
        throw new ProtocolError(`frontier expects a result for "${name}", but the option \`only\` leaves it out.`)
    }
    if (names.length === 0) throw new ProtocolError(`"${protocol.name}" has no properties that faults could break.`)
    for (const name of names) this.#known.set(name, new Known(this.#fixedFor(name)))
    // Validate the expectations before the first search, so that one outside the searched budgets is reported at once.
    for (const wanted of Object.values(expect))
      for (const budgets of wanted ?? []) this.#box.pointOf(budgets as Budgets)
  }

  async run(): Promise<FrontierReport> {
    const { points } = this.#box
    const sought = this.#known.size
    await this.#probe(points[points.length - 1])
    for (const point of points) {
      const open = [...this.#known].flatMap(([name, known]) => (known.isKnown(point) ? [] : [name]))
      if (open.length === 0) continue
      const left = this.#secondsLeft()
      if (this.options.signal?.aborted) this.#meet({ limit: 'cancelled', cut: 0, advice: '' })
      else if (left !== undefined && left <= 0) this.#meet({ limit: 'seconds', cut: 0, advice: '' })
      else {
        const report = await this.#check(point, open, this.options, left)
        this.#learn(point, report)
        for (const limit of report.limits) this.#meet(limit)
      }
    }
    // A check has added the property "no unhandled error". Try all budgets again: earlier checks did not judge it.
    if (this.#known.size > sought && !this.options.signal?.aborted) return this.run()
    const report = frontierReport(this.#box, this.#known, this.options, {
      checks: this.#checks,
      distinct: this.#distinct,
      assumed: this.#assumed,
      isBounded: this.#isBounded,
      impossible: this.#impossible,
      seconds: this.#seconds,
      limits: [...this.#limits.values()].map((limit) => this.#worded(limit)),
    })
    return withWarnings(report, this.#warnings)
  }

  get #seconds(): number {
    return (now() - this.#started) / 1000
  }

  #secondsLeft(): number | undefined {
    const { seconds } = this.options
    return seconds === undefined ? undefined : seconds - this.#seconds
  }

  /** Short check at the largest budgets. A property that holds there, in all states, needs no other check. */
  async #probe(corner: Point): Promise<void> {
    const { states = Number.POSITIVE_INFINITY, signal } = this.options
    if (signal?.aborted) return
    const limited = { ...this.options, states: Math.min(states, probed) }
    const report = await this.#check(corner, [...this.#known.keys()], limited, this.#secondsLeft())
    this.#impossible = report.impossibleFaults ?? []
    this.#learn(corner, report)
  }

  async #check(
    point: Point,
    only: readonly string[],
    options: FrontierOptions,
    seconds: number | undefined,
  ): Promise<CheckReport> {
    const { expect, upTo, progress, seconds: _, ...limits } = options
    const report = await checkWith({ warnings: this.#warnings, thresholds: thresholdsOfTools }, this.#box.at(point), {
      ...limits,
      only,
      ...(seconds !== undefined && { seconds }),
      ...(progress && {
        progress: (now) => progress({ ...now, protocol: `${now.protocol}, check ${this.#checks + 1}` }),
      }),
    })
    this.#checks++
    this.#distinct += report.statistics.distinct
    this.#isBounded ||= hitsChildLimit(report)
    this.#assumed.push(...foundAssumptions(report))
    // A frontier varies the budgets of timers itself.
    const names = (report.bounds ?? []).flatMap(({ kind, text }) => (kind === 'timer' ? [] : text))
    if (names.length > 0) this.#assumed.push({ kind: 'bounds', names })
    return report
  }

  #learn(point: Point, { properties }: CheckReport): void {
    for (const [name, property] of Object.entries<PropertyReport>(properties)) {
      const { kind, verdict, text, trace, bounds } = property
      const known = this.#known.get(name) ?? this.#addImplied(name)
      // The run is possible with the budgets that it used up, which can be less than the budgets of the point.
      if (trace) known.hits.push({ point: this.#box.usedBy(trace), text, trace })
      else if (verdict === (traitsOf(kind).isGoal ? 'violated' : 'holds')) {
        known.misses.push(point)
        // A frontier varies the budgets of timers itself.
        known.scopes.set(point, { ...property, bounds: bounds?.filter((bound) => bound.kind !== 'timer') })
      }
    }
  }

  /** Adds the implied property (no unhandled error) to the frontier, after a check has violated it. */
  #addImplied(name: string): Known {
    this.#box = new Box(withImpliedProperty(this.protocol), this.options.upTo as Budgets | undefined)
    const known = new Known(this.#fixedFor(name))
    this.#known.set(name, known)
    return known
  }

  #meet(limit: LimitReport): void {
    const met = this.#limits.get(limit.limit)
    this.#limits.set(limit.limit, { ...limit, cut: limit.cut + (met?.cut ?? 0) })
  }

  /** The limit as it applies to all checks together: its value and advice name the frontier's own options. */
  #worded(limit: LimitReport): LimitReport {
    const { seconds } = this.options
    if (limit.limit === 'seconds') return { ...limit, value: seconds, advice: `Raise seconds above ${seconds}.` }
    if (limit.limit === 'cancelled') return { ...limit, advice: 'Run it again to explore further.' }
    return limit
  }

  /**
   * Budgets that must be equal before a result carries over to a smaller point. An input can end a deadlock or make a
   * path fair, so a property that holds with more inputs can be violated with fewer.
   */
  #fixedFor(name: string): readonly boolean[] {
    const { decidedBy, demand } = traitsOf(this.#box.protocol.properties[name].kind)
    const heedsInputs = decidedBy === 'deadlock' || demand !== undefined
    return this.#box.inputs.map((isInput) => isInput && heedsInputs)
  }
}

/** `frontier` in a cell. */
export const frontierTool: Tool = {
  async run(call, protocol: Protocol, options: FrontierOptions = {}) {
    call.admit(protocol)
    const found = await frontier(protocol, { ...options, ...call.searchOptions(options) })
    return call.show(call.withMemoryAdvice(found, options.memory))
  },
}
