import type { Faults, Protocol } from '../../../../protocols/model/index.js'
import type { Obstacle, StrongerSearch } from '../../../common/report/obstacles.js'
import type { CheckReport } from '../../../common/report/report.js'
import { unlimited } from '../../confinement/index.js'
import type { BorderFacts, SearchRunner } from '../../search/index.js'
import type { Model } from '../../semantics/index.js'
import { GrowthProbe } from './growthProbe.js'
import { exhaustivelyDecided } from './merge.js'

/** What the searches of one variant of a protocol have found out, besides their reports. */
export interface SearchEvidence {
  readonly borders: BorderHistory
  readonly obstacles: Obstacles
  readonly probe: GrowthProbe
  /** Did a search merge states that differ only in absolute time, or in the size of growing numbers? */
  isRelative?: boolean
  /** May a timer overtake another one between two ticks? */
  hasTies?: boolean
  /** Was a timer's firing interval rounded outward to whole ticks? */
  isRounded?: boolean
  /** Does a machine or a monitor act on a strict comparison of times, such as `readClock() > until`? */
  isStrict?: boolean
  /** The reached local states, with times erased (see `Grain.outlines`). None if machines read no clocks. */
  outlines?: ReadonlySet<string>
  /** Estimated greatest common divisor of the time constants, in ms; `undefined` if no clock is read between two ticks. */
  grain?: number
  /** Has a search with more runs than the endless one met what may be a violation? */
  hasSuspectedViolation?: boolean
  /** The properties that the searches for any number of messages are still trying to decide. */
  pendingInMessageSets?: readonly string[]
  pendingInLinks?: readonly string[]
  /** The properties that an even finer tick has decided, because of random delays. */
  decidedByFinerTick?: readonly string[]
  /** The properties that a strategy has decided, whose attempt has looked beyond the bound itself. */
  checkedBeyondBound?: readonly string[]
}

export const emptyEvidence = (protocol: Protocol): SearchEvidence => ({
  borders: new BorderHistory(protocol),
  obstacles: new Obstacles(),
  probe: new GrowthProbe(protocol),
})

/** What the searches of one protocol have seen at its bound. */
export class BorderHistory {
  readonly facts: BorderFacts[] = []
  /** The model of the latest search, which has most steps cached. */
  model: Model | undefined
  isRelative = false

  constructor(readonly protocol: Protocol) {}

  /** The most that `within` has read of the messages in flight. */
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

/** Records what a search has shown: above all, the assumptions about time on which its verdicts rest. */
export async function gatherEvidence(
  evidence: SearchEvidence,
  runner: SearchRunner,
  report: Pick<CheckReport, 'properties'>,
  speculate = unlimited,
) {
  const { search } = runner
  const { model } = search
  evidence.borders.learn(model, [search.border.facts], search.isRelative)
  evidence.isRounded ||= search.stepFacts.rounding !== undefined
  const open = exhaustivelyDecided(report)
  if (open.length === 0) return
  evidence.isRelative ||= search.isRelative
  evidence.hasTies ||= hasTies(model)
  if (!model.times && !model.protocol.growing) return
  const { probeNumbers } = await import('../../../strategies/rising/probes.js')
  Object.assign(evidence, await probeNumbers(runner, open, evidence.grain, speculate))
}

/** Can a step happen between two ticks in real time? Not if only exact timers and instant messages cause steps. */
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

/** Notes why a stronger search is of no help. An `unknown` shows this: see `strategies/sayWhy.ts`. */
export class Obstacles {
  readonly #notes: { search: StrongerSearch; reason: string; names: readonly string[] | undefined }[] = []

  /**
   * The first reason for a search and a property counts.
   *
   * @param reason a clause or a sentence
   * @param names of the properties that it concerns. Default: all.
   */
  note(search: StrongerSearch, reason: string, names?: readonly string[]): void {
    this.#notes.push({ search, reason: reason.replace(/\.$/, ''), names })
  }

  /** @param open names of the undecided properties */
  to(search: StrongerSearch, open: readonly string[]): Obstacle[] {
    const reasonFor = (name: string | undefined) =>
      this.#notes.find((note) => note.search === search && (note.names?.includes(name!) ?? true))?.reason
    const reasons = new Set(open.length > 0 ? open.map(reasonFor) : [reasonFor(undefined)])
    return [...reasons].flatMap((reason) => {
      const properties = open.filter((name) => reasonFor(name) === reason)
      return reason ? { search, reason, ...(properties.length < open.length && { properties }) } : []
    })
  }
}
