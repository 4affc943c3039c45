/** The work of one thread in a campaign: executes runs and shrinks violations. Both are generators that yield often. */

import type { EventObject } from 'xstate'
import type { Chaos, Protocol } from '../../../../protocols/model/index.js'
import type { Assumption } from '../../../common/report/assumptions.js'
import type { RunRecord, RunSummary } from '../../../common/report/simulation/simulation.js'
import { isStandIn } from '../../../common/wording/assumptions.js'
import { hooks } from '../../../engine/code/hooks.js'
import { type Hurriable, substitutionsOf, unlessLate } from '../../../engine/confinement/index.js'
import { MachineError, skippedWarnings } from '../../../engine/semantics/index.js'
import { attachRun } from '../../../engine/traces/writer.js'
import type { HdrHistogram } from '../metrics/histogram.js'
import { closeUpOf, maxRecorded, traceOfRun } from '../record/closeUp.js'
import type { Effect, Subject } from '../record/effects.js'
import { numbersOf, recordOf, summaryOf } from '../record/record.js'
import { eventsPerYield, Run } from '../run/run.js'
import { type Options, Setting } from '../setting.js'
import { Effort } from '../shrinking/effort.js'
import { type Recorded, type SmallTrace, shrunk } from '../shrinking/shrinking.js'
import { type Fresh, RunCoverage } from './coverage.js'

/** Plan of one run. */
export interface Plan {
  /** Number of the run, from 0. */
  readonly number: number
  readonly seed: number
  /** Random faults. Default: those of the scenario. */
  readonly chaos?: Chaos
}

/** Result of one run. */
export interface Result {
  readonly plan: Plan
  readonly summary: RunSummary
  /** Names of the metrics that are times or means. A run lacks such a metric if nothing was measured. */
  readonly measured: readonly string[]
  readonly histograms: readonly HdrHistogram[]
  /** Coverage (states, transitions, ...) that no earlier run of the same thread has reached. */
  readonly fresh: Fresh
  readonly effects?: readonly (readonly [Subject, Effect])[]
  /** Warnings about the actions that this run, or an earlier run of the same thread, has skipped. */
  readonly warnings?: readonly string[]
  /** Likewise for what has stood in for the application around the machines. */
  readonly standIns?: readonly Assumption[]
  /** Likewise for the notes of the `RunAudit`. */
  readonly notes?: unknown
}

/** A violation that is to be shrunk. */
export interface Shrinking {
  readonly plan: Plan
  readonly run: RunSummary
  readonly property: string
}

/** Result of shrinking a violation. */
export interface Shrunken {
  /** `undefined` if the violation cannot be shown. */
  readonly small: SmallTrace | undefined
  /** Number of steps that were tried. */
  readonly spent: number
}

export class Work {
  readonly setting: Setting
  readonly coverage: RunCoverage
  /** The current run. */
  current: Run | undefined
  /** Step budget and progress of the violation that is being shrunk. */
  effort: Effort | undefined
  /** Full record of run 0. */
  first: RunRecord | undefined
  /** Actions of run 0 up to each violation, by property. Missing if the run is very long. */
  readonly #known = new Map<string, Recorded>()
  /** Requests of the workloads in run 0. */
  readonly #requests: EventObject[] = []

  /**
   * Must be called within `pure()`, which keeps machines from the outside world. @param options result of
   * `mergedOptions`
   */
  constructor(
    readonly protocol: Protocol,
    readonly options: Options,
  ) {
    this.setting = new Setting(protocol, options)
    this.coverage = new RunCoverage(this.setting.memory.model.nodes)
  }

  *run(plan: Plan): Generator<undefined, Result> {
    const isFirst = plan.number === 0
    const setting = this.#settingOf(plan)
    const run = new Run(setting, plan.seed, this.options.stop, {
      coverage: this.coverage,
      detail: isFirst ? 'in full' : 'in short',
      ...(isFirst && { recorded: [], requests: this.#requests }),
    })
    try {
      yield* this.#follow(run)
    } catch (error) {
      if (error instanceof MachineError) yield* this.#attachRun(error, plan)
      throw error
    }
    if (isFirst) {
      this.first = recordOf(run)
      const { start, timeline, prefixLength } = run
      for (const { property, at, text, actions } of run.violations)
        if (actions) this.#known.set(property, { setting, start, timeline, actions, prefixLength, at, text })
    }
    return resultOf(run, plan, this.coverage)
  }

  /** Only the first run records its steps, so one that fails is repeated. */
  *#attachRun(error: Error, plan: Plan): Generator<undefined, void> {
    const run = new Run(this.#settingOf(plan), plan.seed, this.options.stop, { recorded: [] })
    try {
      yield* this.#follow(run)
    } catch {
      // The step that has failed may be recorded already.
      const trace = (yield* traceOfRun(run)) ?? (run.log.recorded?.pop() && (yield* traceOfRun(run)))
      if (trace) attachRun(error, trace)
    }
  }

  /** Repeats a run, and records it in full. */
  *record(plan: Plan): Generator<undefined, RunRecord> {
    const run = new Run(this.#settingOf(plan), plan.seed, this.options.stop, { detail: 'in full' })
    yield* this.#follow(run)
    return { ...recordOf(run), ...(plan.chaos && { chaos: { ...plan.chaos } }) }
  }

  /** Adds finer samples and the steps to the record of a run, if it needs them. */
  *closeUp(plan: Plan, record: RunRecord): Hurriable<RunRecord> {
    const setting = this.#settingOf(plan)
    const wanted = closeUpOf(setting, record)
    if (!wanted) return record
    const requests = plan.number === 0 ? this.#requests : []
    const run = new Run(setting, plan.seed, this.options.stop, { detail: 'in full', requests, ...wanted })
    yield* this.#follow(run)
    // The repetition may have been cancelled, or a function of the timeline may be impure.
    if (run.log.hash !== record.hash) return record
    const again = recordOf(run)
    // The caches decide when a node is owned, so the repetition may lack pictures that the first run has.
    const scenes = again.scenes.map((scene, at) => (scene.pictures ? scene : record.scenes[at]))
    const closer = { ...record, ...again, scenes }
    run.log.recorded = run.log.recorded?.filter(({ at }) => at <= run.time)
    const trace = yield* unlessLate(traceOfRun(run))
    return trace ? { ...closer, trace } : closer
  }

  /** @param steps maximum number of steps that may be tried */
  *shrink({ plan, run, property }: Shrinking, steps: number): Hurriable<Shrunken> {
    const effort = new Effort(property, steps)
    this.effort = effort
    if (this.options.signal?.aborted) effort.stop()
    const known = plan.number === 0 ? this.#known.get(property) : undefined
    const small = yield* unlessLate(shrunk(this.#settingOf(plan), run, property, effort, known))
    this.effort = undefined
    return { small, spent: effort.spent }
  }

  /** Ends the current work soon, with the results so far. */
  stop(): void {
    this.current?.cancel()
    this.effort?.stop()
  }

  *#follow(run: Run): Generator<undefined, void> {
    this.current = run
    while (!run.advance(eventsPerYield)) {
      if ((run.log.recorded?.length ?? 0) > maxRecorded) run.log.recorded = undefined
      yield
    }
    this.current = undefined
  }

  #settingOf({ chaos }: Plan): Setting {
    return chaos ? new Setting(this.protocol, { ...this.options, chaos }, this.setting) : this.setting
  }
}

/** Sums up a run that has ended, and takes what it has added to the coverage. */
export function resultOf(run: Run, plan: Plan, coverage: RunCoverage): Result {
  const numbers = numbersOf(run)
  const summary = { ...summaryOf(run, numbers), ...(plan.chaos && { chaos: { ...plan.chaos } }) }
  const { model } = run.memory
  return {
    plan,
    summary,
    measured: numbers.measured,
    warnings: [...skippedWarnings(model.nodes), ...run.ledger.warnings],
    effects: [...run.effects.all],
    standIns: substitutionsOf(model).filter(isStandIn),
    notes: hooks.runAudit?.notesOf(model),
    histograms: run.measured.meter?.histograms ?? [],
    fresh: coverage.taken(),
  }
}
