/** The bounds that a check tries automatically: on premature timeouts, on rising values, and on both. */
import type { Growing } from '../../common/report/estimate.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { inTask } from '../../engine/confinement/index.js'
import { ValueBounds, withinOf } from '../../engine/search/growth/valueBounds.js'
import { BoundDeepening, type TrialBound } from './deepening.js'

/** The bound at each deepening level. It grows slowly at first, because each increase multiplies the states. */
const boundByLevel = [0, 1, 2, 3, 4, 5, 7, 10, 20, 50, 100]

/** Whether premature timeouts may be bounded. Not in a timed model, whose durations may be what makes it safe. */
const mayBoundTimeouts = ({ declared, observations }: Attempt): boolean =>
  declared.timing.kind === 'asynchronous' &&
  declared.prematureTimeouts === undefined &&
  observations.borders.model?.localStates.table.timerLists.hasTimeouts === true

/** The bound on premature timeouts at a level. @param other a second bound to combine it with */
function timeoutBoundAt(level: number, other?: TrialBound): TrialBound | undefined {
  const prematureTimeouts = boundByLevel[level]
  if (prematureTimeouts === undefined) return undefined
  return {
    fields: { prematureTimeouts, ...other?.fields },
    code: `prematureTimeouts: ${prematureTimeouts}${other ? `, ${other.code}` : ''}`,
    facts: { limits: {}, ...other?.facts, prematureTimeouts },
  }
}

export class TimeoutBounds extends BoundDeepening {
  protected hasBounds(): boolean {
    return mayBoundTimeouts(this.attempt)
  }

  protected boundAt(level: number): TrialBound | undefined {
    return timeoutBoundAt(level)
  }
}

/** Bounds values that keep rising, such as terms: allows one increase, then two, and so on. */
export class RisingValueBounds extends BoundDeepening {
  protected override readonly truncatesRuns = true
  #valueBounds: ValueBounds | undefined
  #growthSeenBySearch: readonly Growing[] = []

  protected hasBounds(report?: CheckReport): boolean {
    if (report?.growing) this.#growthSeenBySearch = [report.growing, ...(report.growing.others ?? [])]
    const { growing, hasLevelledOff } = this.attempt.observations.probe.rises
    return report ? report.growing !== undefined : growing.length > 0 && !hasLevelledOff
  }

  protected boundAt(level: number): TrialBound | undefined {
    const { declared, earlier } = this.attempt
    const bounds = this.#valueBounds
    const rises = boundByLevel[bounds?.differAtStart ? level : level + 1]
    const change = bounds?.size && rises !== undefined && withinOf(declared, bounds.conditions(rises))
    if (!change) return undefined
    const neededBy = (name: string) => bounds.neededBy(earlier?.runsOf(name) ?? [], rises)
    return { ...change, facts: { limits: bounds.limitsAt(rises) }, neededBy }
  }

  /** Rebuilds the bounds if the growth probe has found another rising value, which may keep a trial from finishing. */
  protected override async update(): Promise<boolean> {
    const { observations, clock } = this.attempt
    const { rises } = observations.probe
    const growing = rises.growing.length > 0 ? rises.growing : this.#growthSeenBySearch
    const known = this.#valueBounds
    if (growing.length === 0 || known?.covers(growing, rises.copies)) return false
    const model = await observations.probe.tables(clock)
    if (model) this.#valueBounds = await inTask(() => new ValueBounds(model, rises.copies, growing))
    return this.#valueBounds !== known && this.#valueBounds!.size > (known?.size ?? 0)
  }
}

/** Bounds premature timeouts and rising values together, for a model in which any timeout may raise a value. */
export class TimeoutAndValueBounds extends RisingValueBounds {
  protected override readonly isFallback = true

  protected override hasBounds(report?: CheckReport): boolean {
    return super.hasBounds(report) && mayBoundTimeouts(this.attempt)
  }

  protected override boundAt(level: number): TrialBound | undefined {
    const values = super.boundAt(level)
    return values && timeoutBoundAt(level, values)
  }
}
