/**
 * Simulation runs paced in real time, for `drive`. The network, faults, verdicts, metrics and report are those of a
 * simulation. The caller advances the run, and injects the messages of the programs.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Cause } from '../../common/report/simulation/campaign.js'
import type { RunRecord, SimulationProgress, SimulationReport } from '../../common/report/simulation/simulation.js'
import { now, pure } from '../../engine/confinement/index.js'
import { following } from '../../engine/semantics/index.js'
import { Coverage, RunCoverage } from './campaign/coverage.js'
import { Tally } from './campaign/tally.js'
import { resultOf } from './campaign/work.js'
import { recordOf } from './record/record.js'
import { reportOf } from './report.js'
import { Run, type RunData } from './run/run.js'
import { toMillis } from './run/time.js'
import { mergedOptions, type Options, Setting } from './setting.js'
import { validateNames, validateSimulation } from './validation.js'

/** Maximum number of recent events that a progress report includes for playback. */
const maxSceneEvents = 250

/**
 * Options together with those of their scenario.
 *
 * @param where start of the message of an error
 * @param others further options, which the caller checks
 * @throws ProtocolError for the first fault in the other options
 */
export function pacedOptions(where: string, protocol: Protocol, options: Options, others: readonly string[]): Options {
  validateNames(where, protocol, options, others)
  const own = Object.fromEntries(Object.entries(options).filter(([name]) => !others.includes(name)))
  const merged = mergedOptions(protocol, own)
  validateSimulation(protocol, merged, ['until', 'interventions'])
  return merged
}

export class PacedRuns {
  readonly #setting: Setting
  readonly #machines: RunCoverage
  readonly #coverage: Coverage
  readonly #tally: Tally
  readonly #causes = new Map<string, Cause>()
  readonly #started = now()
  /** Record of the first run with a violation; of the first run if there is none. */
  #shown: RunRecord | undefined

  /** @param options result of {@link pacedOptions} */
  constructor(
    readonly protocol: Protocol,
    readonly options: Options,
  ) {
    // Programs are compared with the model of a check, and follow its traces.
    this.#setting = pure(() => new Setting(following(protocol, []), options))
    this.#machines = new RunCoverage(this.#setting.memory.model.nodes)
    this.#coverage = new Coverage(this.#machines.declared, options.runs ?? 1)
    this.#tally = new Tally([], this.#setting)
  }

  /** @param chosenAtStart see {@link RunData} */
  begin(seed: number, chosenAtStart?: RunData['chosenAtStart']): Run {
    const data: RunData = { coverage: this.#machines, detail: 'in full', recorded: [], chosenAtStart, isPaced: true }
    return pure(() => {
      const run = new Run(this.#setting, seed, this.options.stop, data)
      // Schedule a no-op past the end: a run with no pending events would end early, but a program may still send.
      run.later(this.#setting.duration + 1, () => {})
      return run
    })
  }

  /**
   * Advances a run.
   *
   * @param to time in microseconds
   * @param ending indices of nodes. The run ends when all of them have reached their final states
   */
  advance(run: Run, to: number, ending: readonly number[]): void {
    const isDone = (node: number) => run.memory.model.localStates.all[run.state[node]].chart?.status === 'done'
    // Check before calling `pure`, which is comparatively slow: most calls have nothing to do.
    if (!run.ended && run.next <= to)
      pure(() => {
        while (!run.ended && run.next <= to) run.advance(1)
      })
    if (!run.ended && ending.length > 0 && ending.every(isDone)) pure(() => run.finish())
    if (!run.ended) run.now = Math.max(run.now, to)
  }

  progress(run: Run): SimulationProgress {
    const { runs = 1 } = this.options
    const [first] = run.violations
    return {
      protocol: this.protocol.name,
      run: this.#tally.count + 1,
      runs,
      time: toMillis(run.now),
      duration: toMillis(this.#setting.duration),
      eventsPerSecond: run.now > 0 ? Math.round((run.log.count / run.now) * 1e6) : 0,
      ...(first && { violated: { property: first.property, at: toMillis(first.at) } }),
      ...(run.film && { scene: run.film.cut('now', maxSceneEvents) }),
      ...(runs > 1 && { violating: this.#tally.violating, nothingNew: this.#coverage.nothingNew }),
    }
  }

  /**
   * Adds a run that has ended.
   *
   * @param causeOf builds the counterexample for a property that no earlier run violated
   */
  add(run: Run, causeOf: (violation: Run['violations'][number]) => Cause): void {
    const isFirstViolation = run.violations.length > 0 && this.#tally.violating === 0
    if (this.#shown === undefined || isFirstViolation) this.#shown = recordOf(run)
    for (const violation of run.violations) {
      if (!this.#causes.has(violation.property)) this.#causes.set(violation.property, causeOf(violation))
    }
    const result = resultOf(run, { number: this.#tally.count, seed: run.seed }, this.#machines)
    this.#coverage.add(result.fresh)
    this.#tally.add(result)
  }

  /** The report of all runs so far, of which there is at least one. */
  report(): SimulationReport {
    const causes = [...this.#causes].map(([property, cause]) => [property, { causes: [cause], compared: 1 }] as const)
    return reportOf(this.#setting, this.#tally, {
      shown: this.#shown as RunRecord,
      causes: new Map(causes),
      coverage: this.#coverage.report(),
      asked: this.options.runs ?? 1,
      seconds: (now() - this.#started) / 1000,
      threads: 1,
    })
  }
}
