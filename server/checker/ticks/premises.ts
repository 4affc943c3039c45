import { Grain, readsOnTicksOnly, type SearchDriver } from '../../search/index.js'
import { coarsestTick, type Model } from '../../semantics/index.js'
import type { CheckReport, PropertyReport } from '../../wire/report.js'
import type { Borders } from '../beyondBound.js'

/** Names of the properties whose verdict says that some run does not exist. One more run could overturn it. */
export const exhaustive = ({ properties }: Pick<CheckReport, 'properties'>): string[] =>
  Object.entries<PropertyReport>(properties).flatMap(([name, { verdict, trace }]) =>
    verdict !== 'unknown' && !trace ? [name] : [],
  )

export class Premises {
  /** Did a search merge states that differ only in absolute time, or in the size of growing numbers? */
  isRelative = false
  /** May a timer overtake another one between two ticks? */
  hasTies = false
  /** Was a timer's firing interval rounded outward to whole ticks? */
  isRounded = false
  /** Does a machine or a monitor act on a strict comparison of times, such as `readClock() > until`? */
  isStrict = false
  /** The reached local states, with times erased (see {@link Grain.outlines}). Empty if machines read no clocks. */
  outlines: ReadonlySet<string> = new Set()
  /** Seconds of the search before it resumed from a checkpoint. They do not count towards the time limit. */
  resumedAt = 0
  /** The checkpoint of a finished search, which is kept until the searches with finer ticks have ended. */
  checkpoint: SearchDriver['checkpoint']
  /** Collects what the searches see at the bound. */
  borders: Borders | undefined

  /**
   * @param grain initial estimate of the greatest common divisor of the protocol's time constants, in ms; `undefined`
   *   if no clock is read between two ticks
   */
  constructor(public grain?: number) {}

  /** Updates {@link hasTies} from the steps that a model has computed. */
  learnTies(model: Model): void {
    this.hasTies ||= model.localStates.table.timerLists.ties.found && hasStepsBetweenTicks(model)
  }

  /** Records the assumptions about time on which the verdicts of a finished search rest. */
  async learn(driver: SearchDriver, report: Pick<CheckReport, 'properties'>): Promise<void> {
    const { search } = driver
    const { model } = search
    this.borders?.learn(model, [search.border.facts], search.isRelative)
    this.resumedAt = driver.resumedAt
    this.isRounded ||= search.stepFacts.rounding !== undefined
    const open = exhaustive(report)
    if (open.length === 0) return
    this.isRelative ||= search.isRelative
    this.learnTies(model)
    if (!model.times || (this.grain === undefined && readsOnTicksOnly(search, open))) return
    const { tick, timing } = model.clock!
    const declared = coarsestTick(model.protocol, timing)
    const grain = new Grain(search, open, this.grain ?? (declared > 0 && declared % tick === 0 ? declared : tick))
    const cut = tick > 1 && (await driver.complete(grain.probe(), () => undefined))
    this.grain = cut ? 1 : grain.ms
    this.isStrict = grain.isStrict
    this.outlines = tick > 1 ? grain.outlines() : new Set()
  }
}

/** Can a step happen between two ticks in real time? Not if only exact timers and instant messages cause steps. */
function hasStepsBetweenTicks({ protocol, clock, inputs, envelopes, localStates }: Model): boolean {
  const { crash, partition, byzantine } = protocol.faults
  return Boolean(
    protocol.timing.kind !== 'synchronous' ||
      localStates.table.timerLists.ties.hasInexact ||
      (clock!.delta > 0 && envelopes.all.length > 0) ||
      inputs.length > 0 ||
      (crash?.max && crash.restart !== false) ||
      partition?.max ||
      byzantine ||
      protocol.membership,
  )
}
