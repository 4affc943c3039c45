/** Runs short checks of drafts. Their limits count work, so a busy computer writes the same notebook as an idle one. */
import type { Cure } from '../../../../protocols/model/errorSubject.js'
import type { TrialStage } from '../../../common/editor/firstNotebook.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { JsonValue } from '../../../common/util/json.js'
import type { Draft } from '../draft.js'
import { modelLines, searchOptions } from '../notebookText.js'

export interface TrialOutcome {
  readonly report?: CheckReport
  /** Message of the error with which the cell failed. */
  readonly refusal?: string
  readonly cure?: Cure
  /** What the cell has printed, and the files on the stack of its error. */
  readonly printed?: string
}

/** A draft with the report of its check. */
export interface Tried {
  readonly draft: Draft
  readonly report: CheckReport
}

export interface TrialHost {
  /** Evaluates a cell. The outcome is empty once the trial was stopped. */
  run(code: string): Promise<TrialOutcome>
  progress(stage: TrialStage): void
}

/** The first check is short. It shows most refusals, and what a state costs. */
const firstStates = 100
const stepsPerCheck = 6000
/** A step of a machine with actors costs about as much as this many others. */
const costWithActors = 2
const statesPerCheck = { min: 200, max: 3000 }
/** No check begins after this many steps. */
const maxSteps = 8 * stepsPerCheck

/** Processor time. It ends a check whose single steps are very slow. */
const maxSecondsPerCheck = 15

export class Trials {
  /** The limit of each check. */
  maxStates = firstStates
  #steps = 0
  readonly #outcomes = new Map<string, TrialOutcome>()

  constructor(readonly host: TrialHost) {}

  /** Checks the draft as its notebook will, up to a limit. */
  async check(draft: Draft): Promise<TrialOutcome> {
    const search = draft.search ?? { states: this.maxStates, isRandom: false }
    const outcome = await this.#run(draft, 'model', `everyFailure: true, ${searchOptions(search)}`)
    const statistics = outcome.report?.statistics
    if (!statistics || statistics.complete || isCancelled(outcome) || this.maxStates !== firstStates || draft.search)
      return outcome
    const expanded = statistics.distinct - (outcome.report?.limits[0]?.cut ?? 0)
    const states = (stepsPerCheck * expanded) / (statistics.localSteps * costOf(draft))
    this.maxStates = Math.min(statesPerCheck.max, Math.max(statesPerCheck.min, 100 * Math.round(states / 100)))
    return this.check(draft)
  }

  /** The context with which the machine starts. */
  async initialContext(draft: Draft): Promise<JsonValue> {
    const model = 'model.with({ properties: ({ reachable }) => ({ start: reachable(() => true) }) })'
    const { report } = await this.#run(
      { ...draft, bounds: [], changes: undefined },
      model,
      `only: ['start'], states: 10`,
    )
    return Object.values(report?.properties.start.trace?.initial.nodes ?? {})[0]?.context ?? null
  }

  async #run(draft: Draft, model: string, options: string): Promise<TrialOutcome> {
    const code = [
      ...modelLines(draft).filter((line) => !line.trimStart().startsWith('//')),
      limited(`check(${model}, { ${options}, threads: 1, signal: $stop.signal })`),
    ].join('\n')
    const known = this.#outcomes.get(code)
    if (known || this.#steps >= maxSteps) return known ?? {}
    const outcome = await this.host.run(code)
    this.#steps += isCancelled(outcome) ? maxSteps / 2 : (outcome.report?.statistics.localSteps ?? 0) * costOf(draft)
    this.#outcomes.set(code, outcome)
    return outcome
  }
}

const limited = (call: string): string => `const $stop = new AbortController()
const [$cpuUsage, $start] = [process.cpuUsage, process.cpuUsage()]
const $timer = setInterval(() => $cpuUsage($start).user > ${maxSecondsPerCheck}e6 && $stop.abort(), 100)
try {
  await ${call}
} finally {
  clearInterval($timer)
}`

const isCancelled = ({ report }: TrialOutcome): boolean =>
  report?.limits.some(({ limit }) => limit === 'cancelled') ?? false

const costOf = ({ sources }: Draft): number =>
  sources.some(({ kind }) => kind !== 'event' && kind !== 'input') ? costWithActors : 1
