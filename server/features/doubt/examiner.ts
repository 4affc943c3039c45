/** Checks one changed protocol at a time. Tasks and results are plain data, so that any thread can take them. */

import { type Protocol, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import { messagesOf, writtenStep } from '../../common/report/trace/actions.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { plural } from '../../common/util/amounts.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { JsonValue } from '../../common/util/json.js'
import { toJson } from '../../common/util/json.js'
import { type CheckOptions, checkWith } from '../../engine/checker/index.js'
import { holdingPatches, ImpureError, inTask, now, pure, tryBriefly } from '../../engine/confinement/index.js'
import { Followed, hiddenStepsOf } from '../../engine/following/index.js'
import { Model, showsBug } from '../../engine/semantics/index.js'
import { Leash } from './code/leash.js'
import { Mutator } from './mutants/mutator.js'
import { allStatesIn } from './options.js'
import { joined, type Variation, variationsOf, withOnlyFault } from './variations.js'

const bound = '(within)'

/**
 * Follows each run as far as the protocol allows, without making traces. Runs that leave `within` do not count.
 * @returns the first of the named properties that a run violates
 */
function firstViolated(
  protocol: Protocol,
  names: readonly string[],
  runs: readonly (readonly RunStep[])[],
): string | undefined {
  const judged = names.filter((name) => !traitsOf(protocol.properties[name].kind).isGoal)
  const properties = {
    ...Object.fromEntries(judged.map((name) => [name, protocol.properties[name]])),
    ...(protocol.within && { [bound]: { kind: 'always', predicate: protocol.within } }),
  } as Protocol['properties']
  return pure(() => {
    const model = new Model({ ...protocol, within: undefined, properties })
    for (const run of runs) {
      const entries = run.map((step) => ({ step, place: '' }))
      const how = { hidden: hiddenStepsOf(model, [], entries), ignoresCopies: false, states: 2000 }
      const followed = new Followed(model, entries, how)
      for (const _ of followed.follow(entries.length));
      const { start, steps, ends } = followed.run()
      followed.states.judgeRun(start, steps, ends)
      const found = followed.states.findings.map(({ property }) => property)
      if (found.length > 0 && !found.includes(bound) && model.coverage.excesses.size === 0) return found[0]
    }
    return undefined
  })
}

export interface Task {
  /** Index of a mutant; or the machines with probes; or a copy of them without a change. Default: the originals. */
  readonly machines?: number | 'probed' | 'copied'
  /** Index of a variation. Default: the declared environment. */
  readonly variation?: number
  /** True to leave out the declared faults, so that a search gets deeper into those of the variation. */
  readonly isAlone?: boolean
  /** Runs that have killed other mutants. */
  readonly runs?: readonly (readonly RunStep[])[]
  readonly options: Pick<CheckOptions, 'states' | 'seconds' | 'memory' | 'threads' | 'reductions' | 'order'> & {
    readonly only: readonly string[]
  }
}

export interface Result {
  /** `refused`: the checker cannot model the changed protocol, which may well be correct. */
  readonly outcome: 'holds' | 'violated' | 'throws' | 'refused' | 'undecided'
  readonly text: string
  /** Number of states; `undefined` if there was no search. */
  readonly distinct?: number
  /** With `holds`: did the search go on to its end, and how many states did it find if it left none out? */
  readonly isComplete?: boolean
  readonly allStates?: number
  readonly property?: string
  readonly trace?: Trace
  /** The counterexample, if it is finite. */
  readonly run?: readonly RunStep[]
  /** True if the violation needs more messages than `within` allows. */
  readonly needsMessages?: boolean
  readonly holdsWithAnyMessages?: boolean
  /** The changed comparisons of `within` that have admitted more states, if any. */
  readonly bound?: string
  /** What the probes have reported. */
  readonly infected?: ReadonlySet<number>
}

export const outOfTime: Result = { outcome: 'undecided', text: 'The time ran out.' }
export const threadLost: Result = { outcome: 'undecided', text: 'Its thread ended.' }

/** Time that a search has to end by itself before its code is stopped. */
const graceMs = 1000

export class Examiner {
  readonly mutator: Mutator
  readonly variations: readonly Variation[]
  readonly #protocol: Protocol

  constructor(
    protocol: Protocol,
    readonly watching: Pick<CheckOptions, 'signal' | 'progress'> = {},
  ) {
    // The author has allowed these actions to run with the real machines in the declared environment, and no more.
    const nodes = Object.fromEntries(Object.keys(protocol.nodes).map((role) => [role, { runs: undefined }]))
    this.#protocol = protocol.with({ name: protocol.name, nodes })
    this.mutator = new Mutator(protocol)
    this.variations = variationsOf(protocol)
  }

  async examine(task: Task): Promise<Result> {
    const leash = new Leash(now() + 1000 * (task.options.seconds ?? Number.POSITIVE_INFINITY) + graceMs)
    const widening = new Set<string>()
    const result = await this.#checked(task, leash, widening).catch((error): Result => {
      // A RangeError means that a value has outgrown the engine's tables or the stack.
      if (!(isRefusal(error) || error instanceof RangeError || leash.limit)) throw error
      const [text] = error.message.split('\n')
      if (!isRefusal(error)) return { outcome: 'undecided', text, distinct: 0 }
      return { outcome: showsBug(error) ? 'throws' : 'refused', text, distinct: 0 }
    })
    if (leash.limit)
      return leash.limit === 'seconds' ? outOfTime : { outcome: 'undecided', text: 'Its values outgrow the memory.' }
    // A reduction that suits the original may be refused for the changed protocol, which is no mistake of it.
    if (['throws', 'refused'].includes(result.outcome) && typeof task.options.reductions === 'object')
      return this.examine({ ...task, options: { ...task.options, reductions: undefined } })
    return widening.size > 0 ? { ...result, bound: [...widening].sort().join(' or ') } : result
  }

  async #checked(
    { machines, variation, isAlone, runs = [], options }: Task,
    { tick }: Leash,
    widening: Set<string>,
  ): Promise<Result> {
    const { mutator } = this
    const varied = variation === undefined ? undefined : this.variations[variation]
    const wider = varied?.moved && { within: joined(this.#protocol.within!, varied.moved, widening) }
    const original =
      varied && isAlone
        ? withOnlyFault(this.#protocol, varied.name)
        : this.#protocol.with({ ...varied?.changes, ...wider, name: this.#protocol.name })
    const infected = new Set<number>()
    const mutant = typeof machines === 'number' ? mutator.mutants[machines] : undefined
    const protocol =
      machines === undefined
        ? original
        : machines === 'probed'
          ? mutator.probed(original, infected, tick)
          : mutator.mutated(original, mutant, tick)
    const property = await replayed(protocol, options.only, runs)
    if (property !== undefined) return { outcome: 'violated', property, text: `"${property}" is violated.` }
    // The leash is not in classes, packages or the original machines, which may rely on the declared faults.
    const helpers = { untilViolation: true, isSpeculative: true, isUnseen: machines !== undefined }
    const { trace, ...result } = resultOf(await checkWith(helpers, protocol, { ...options, ...this.watching }))
    const variant = varied?.kind === 'fault' && { variant: toJson(varied.changes) }
    if (!mutant) return { ...result, trace: trace && { ...trace, ...variant }, infected }
    const run = trace && runOf(trace)
    // The search of the original may have ended before it reached this run.
    if (run && variation !== undefined && (await replayed(original, options.only, [run])) !== undefined)
      return { outcome: 'undecided', text: 'The original fails, too.', distinct: result.distinct }
    return { ...result, run }
  }
}

const isRefusal = (error: unknown): boolean => error instanceof ProtocolError || error instanceof ImpureError

async function replayed(protocol: Protocol, names: readonly string[], runs: NonNullable<Task['runs']>) {
  if (runs.length === 0 || protocol.growing) return undefined
  // An error may lie beyond the bound, so the search decides.
  const replay = () =>
    unlessThrown(() => tryBriefly(() => firstViolated(protocol, names, runs)), ProtocolError, ImpureError)
  // As in a check, the analyses then share what they read of the code.
  return holdingPatches(() => inTask(replay))
}

function resultOf(report: CheckReport): Result {
  const { properties, verdict, limits } = report
  const { distinct, complete } = report.statistics
  if (verdict === 'holds')
    return {
      outcome: 'holds',
      text: 'Everything still holds.',
      distinct,
      isComplete: complete,
      holdsWithAnyMessages: Object.values(properties).every(({ trace, anyMessages }) => trace || anyMessages),
      allStates: allStatesIn(report),
    }
  const failed = Object.entries(properties).filter(
    ([, { kind, verdict }]) => verdict === 'violated' || (verdict === 'unknown' && complete && traitsOf(kind).isGoal),
  )
  if (failed.length > 0) {
    const [property, { trace, anyMessages }] = failed.find(([, each]) => !each.anyMessages) ?? failed[0]
    const text = `"${property}" is ${trace ? `violated in ${plural(trace.steps.length, 'step')}` : 'not reached'}.`
    return { outcome: 'violated', property, text, trace, distinct, needsMessages: trace && anyMessages }
  }
  if (limits.some(({ limit }) => limit === 'seconds' || limit === 'cancelled')) return { ...outOfTime, distinct }
  const text = complete
    ? 'The bound leaves a property unknown.'
    : `No violation in the first ${plural(distinct, 'state')}.`
  return { outcome: 'undecided', text, distinct }
}

/** Numbers and strings tell events apart. Other fields stay open, so that the run fits other mutants, too. */
const patternOf = (event: JsonValue): JsonValue =>
  Object.fromEntries(
    Object.entries(Object(event)).filter(([, value]) => /number|string/.test(typeof value)),
  ) as JsonValue

/** The steps of a counterexample; `undefined` if it has a loop. */
export function runOf(trace: Trace): RunStep[] | undefined {
  if (trace.loop !== undefined) return undefined
  return trace.steps.map((step) => writtenStep(step, messagesOf(trace), patternOf) as unknown as RunStep)
}
