import type { Faults, Protocol } from '../../../../protocols/model/index.js'
import type { Obstacle, StrongerSearch } from '../../../common/report/obstacles.js'
import type { CheckReport } from '../../../common/report/report.js'
import { unlimited } from '../../confinement/index.js'
import type { BorderFacts, SearchRunner } from '../../search/index.js'
import type { Model } from '../../semantics/index.js'
import { GrowthProbe } from './growthProbe.js'
import { namesDecidedWithoutTrace } from './reports.js'

/** Facts about one protocol variant that its searches have discovered, beyond what their reports say. */
export interface ModelObservations {
  readonly borders: OutsideBoundFindings
  readonly obstacles: Obstacles
  readonly probe: GrowthProbe
  /** True if a search merged states that differ only in absolute time, or in the size of growing numbers. */
  isRelative?: boolean
  /** True if two timers that are due in the same tick could fire in either order in real time. */
  hasTies?: boolean
  /** True if the interval in which some timer may fire was rounded outward to whole ticks. */
  isRounded?: boolean
  /** True if a machine or a monitor acts on a strict comparison of times, such as `readClock() > until`. */
  isStrict?: boolean
  /** The reached local states with times erased (see `TimeGrain.outlines`). Missing if no machine reads a clock. */
  outlines?: ReadonlySet<string>
  /** Estimated greatest common divisor of the time constants, in ms; `undefined` if no clock is read between two ticks. */
  grain?: number
  /** True if a search of an over-approximation of the infinite model has found a possible violation. */
  hasSuspectedViolation?: boolean
  /** The properties without a verdict that the `messageSets` strategy (next field: `links`) is still checking. */
  pendingInMessageSets?: readonly string[]
  pendingInLinks?: readonly string[]
  /** The properties that depend on random delays and got their verdict from a nested search with a finer tick. */
  decidedByFinerTick?: readonly string[]
  /** The properties for which a strategy has already searched the states just outside the `within` bound. */
  checkedBeyondBound?: readonly string[]
}

export const emptyObservations = (protocol: Protocol): ModelObservations => ({
  borders: new OutsideBoundFindings(protocol),
  obstacles: new Obstacles(),
  probe: new GrowthProbe(protocol),
})

/** Accumulates what all searches of one protocol observed in the states just outside its bound. */
export class OutsideBoundFindings {
  readonly facts: BorderFacts[] = []
  /** The `Model` of the latest search, kept so that later searches can reuse its cache of steps. */
  model: Model | undefined
  isRelative = false

  constructor(readonly protocol: Protocol) {}

  /** How much `within` has read of the messages in flight: their contents, only their count, or nothing. */
  get read(): BorderFacts['read'] {
    return (['contents', 'count'] as const).find((what) => this.facts.some(({ read }) => read === what))
  }

  learn(model: Model, facts: readonly BorderFacts[], isRelative = false): void {
    this.facts.push(...facts)
    if (model.protocol !== this.protocol) return
    this.model = model
    this.isRelative = isRelative
  }

  has(fact: 'violated' | 'unjudged', name: string): boolean {
    return this.facts.some((facts) => facts[fact].includes(name))
  }
}

export const hasTies = (model: Model): boolean =>
  model.localStates.table.timerLists.ties.found && hasStepsBetweenTicks(model)

/** Records what a finished search discovered, mainly the assumptions about time on which its verdicts depend. */
export async function recordObservations(
  observations: ModelObservations,
  runner: SearchRunner,
  report: Pick<CheckReport, 'properties'>,
  speculate = unlimited,
) {
  const { search } = runner
  const { model } = search
  observations.borders.learn(model, [search.border.facts], search.isRelative)
  observations.isRounded ||= search.stepFacts.rounding !== undefined
  const open = namesDecidedWithoutTrace(report)
  if (open.length === 0) return
  observations.isRelative ||= search.isRelative
  observations.hasTies ||= hasTies(model)
  if (!model.times && !model.protocol.growing) return
  const { probeNumbers } = await import('../../../strategies/rising/probes.js')
  Object.assign(observations, await probeNumbers(runner, open, observations.grain, speculate))
}

/** True if steps can occur between two ticks, that is, unless only exact timers and instant messages cause them. */
function hasStepsBetweenTicks({ protocol, clock, inputs, envelopes, localStates }: Model): boolean {
  const { crash, partition, byzantine } = protocol.faults
  const causesSteps: Record<keyof Faults, unknown> = {
    crash: crash?.max && crash.restart !== false,
    partition: partition?.max,
    byzantine,
    storage: false,
    clockSkew: false,
  }
  return Boolean(
    protocol.timing.kind !== 'synchronous' ||
      localStates.table.timerLists.ties.hasInexact ||
      (clock!.delta > 0 && envelopes.all.length > 0) ||
      inputs.length > 0 ||
      Object.values(causesSteps).some(Boolean) ||
      protocol.membership,
  )
}

export { unfinished } from '../../../common/report/obstacles.js'

/** Records why each reduction or proof technique was not applicable, to explain an `unknown` verdict. */
export class Obstacles {
  readonly #reasons: { search: StrongerSearch; reason: string; names: readonly string[] | undefined }[] = []

  /**
   * Records why a search does not apply. Only the first reason per search and property is reported.
   *
   * @param reason a clause or a sentence
   * @param names the properties that the reason applies to. Default: all.
   */
  note(search: StrongerSearch, reason: string, names?: readonly string[]): void {
    this.#reasons.push({ search, reason: reason.replace(/\.$/, ''), names })
  }

  /** The reasons why one technique did not apply. @param open the names of the properties without a verdict */
  forSearch(search: StrongerSearch, open: readonly string[]): Obstacle[] {
    const reasonFor = (name: string | undefined) =>
      this.#reasons.find((note) => note.search === search && (note.names?.includes(name!) ?? true))?.reason
    const reasons = new Set(open.length > 0 ? open.map(reasonFor) : [reasonFor(undefined)])
    return [...reasons].flatMap((reason) => {
      const properties = open.filter((name) => reasonFor(name) === reason)
      return reason ? { search, reason, ...(properties.length < open.length && { properties }) } : []
    })
  }
}
