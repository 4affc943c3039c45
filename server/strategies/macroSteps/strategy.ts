/** The strategy that runs a search in macro steps alongside a large full search. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import {
  type Attempt,
  deriveAttempt,
  executionOptions,
  followUp,
  withOnlyProperties,
} from '../../engine/checker/attempts/attempt.js'
import { lookBeyondBound } from '../../engine/checker/attempts/followUps/beyondBound.js'
import { isStrategyLocalError } from '../../engine/checker/attempts/ignorableErrors.js'
import { emptyObservations, unfinished } from '../../engine/checker/attempts/observations.js'
import {
  areNodesFinite,
  doMessagesGrow,
  growsExponentially,
  type ModelProfile,
} from '../../engine/checker/attempts/portfolio/profile.js'
import { type CheckStatus, type KnownResults, Strategy } from '../../engine/checker/attempts/portfolio/strategy.js'
import { verdictsWithTrace } from '../../engine/checker/attempts/reports.js'
import { Turns, unfinishedOrNewTurns } from '../../engine/checker/attempts/turns.js'
import { type Evidence, proofsOf, runsOf } from '../../engine/checker/gate/evidence.js'
import { isImplied, type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import {
  defaultMemory,
  doValuesRise,
  isLivenessIn,
  multiNodeRoles,
  obstacleInOptions,
  ReductionRefused,
} from '../../engine/search/index.js'
import { livenessObstacle } from '../../engine/search/reductions/dropping.js'
import { renamingsOf, symmetryCandidates } from '../../engine/search/symmetry/candidates.js'
import { inputsOf, type Model } from '../../engine/semantics/index.js'
import {
  dropsOnlyDeadLetters,
  fitsMacroSteps,
  minStatesRequested,
  obstacleToDeadLetters,
  obstacleToMacroSteps,
} from './scope.js'
import { MacroStepsRefused, MacroTask } from './task.js'

/** Candidate sets of roles whose nodes may be interchangeable, best first. The last set is empty. */
function symmetriesOf({ protocol, options: { reductions }, thresholds }: Attempt): (readonly string[])[] {
  const asked = typeof reductions === 'object' ? reductions.symmetry : undefined
  // No symmetry if an input has a `when` condition: only `DirectExpander` can verify that conditions are symmetric.
  if (inputsOf(protocol).some(({ when }) => when)) return [[]]
  if (asked !== undefined) return [...(asked ? [asked === true ? multiNodeRoles(protocol) : asked] : []), []]
  // A macro step costs more than a single step, so symmetry pays off with fewer permutations than usual.
  const paysOff = (roles: readonly string[]) => renamingsOf(protocol, roles) >= Math.max(2, thresholds.renamings / 4)
  return [...symmetryCandidates(protocol).filter(paysOff), []]
}

/**
 * Why each kind of search cannot check a property, as a clause. Liveness has its own search, because it allows only
 * dropping dead messages. A search that drops only messages to dead nodes checks both safety and liveness.
 */
const obstacles = {
  safety: (_: Protocol, property: KnownProperty) =>
    fitsMacroSteps(property) ? undefined : 'they judge no deadlocks, refinements or pairs of observations',
  liveness: livenessObstacle,
  deadLetters: obstacleToDeadLetters,
}

const inheritedOptions = [...executionOptions, 'states', 'only', 'expect', 'untilViolation'] as const

/** Searches in macro steps. The runs found depend on thread timing, so they are found again on a single thread. */
async function searchInMacroSteps(attempt: Attempt): Promise<CheckReport> {
  const { protocol, options, checker, clock } = attempt
  const task = options.task as MacroTask
  // User code may read `messages` as late as the writing of the report, so test for a refusal after the search too.
  const searched = await checker.search(attempt).catch((error) => Promise.reject(task.refusal ?? error))
  if (task.refusal) throw task.refusal
  const report = await followUp(searched, attempt, [lookBeyondBound])
  const sought = Object.keys(verdictsWithTrace(report))
  if (sought.length === 0 || options.threads === 1 || clock.secondsLeft === 0) return report
  const again = { options: { task: new MacroTask(false, sought), threads: 1 }, turns: undefined }
  const repeated = deriveAttempt(attempt, {
    ...again,
    observations: emptyObservations(protocol),
    shownAs: 'macroSteps',
  })
  return { ...report, properties: { ...report.properties, ...verdictsWithTrace(await searchInMacroSteps(repeated)) } }
}

/** Checks safety in far fewer states than the full search, but finds no shortest run and no true state count. */
export class MacroSteps extends Strategy {
  override readonly proves = true
  readonly #symmetricRoleCandidates: (readonly string[])[]
  /** The properties that macro steps can still check; `undefined` until the full search first pauses. */
  #checkableProperties: readonly string[] | undefined
  /** Whether the full search is known to be infinite, in which case any saving is worthwhile. */
  #isFullSearchInfinite = false

  static override isRuledOut({ protocol, options, observations }: Attempt): boolean {
    const obstacle = obstacleInOptions(options) ?? obstacleToMacroSteps(protocol)
    if (obstacle) observations.obstacles.note('macroSteps', obstacle)
    return obstacle !== undefined
  }

  constructor(
    attempt: Attempt,
    readonly concern: keyof typeof obstacles = 'safety',
  ) {
    super(attempt)
    this.#symmetricRoleCandidates = concern === 'safety' ? symmetriesOf(attempt) : [[]]
  }

  /** The violations and witnesses found or, if the reduced search was complete, the verdicts of all its properties. */
  override get evidence(): Evidence[] {
    const search = this.turns.at(-1)
    const isComplete = search?.report?.statistics.complete && search.report.limits.length === 0
    return [...runsOf(search), ...(isComplete ? proofsOf(search, { looksBeyondBound: true }) : [])]
  }

  appliesTo({ search: { model }, profile, awaits }: CheckStatus): boolean {
    this.#checkableProperties ??= propertiesOf(model.protocol).flatMap(([name, property]) =>
      this.#canCheckProperty(model, name, property) ? name : [],
    )
    if (this.#reducedReport || !awaits(this.#checkableProperties)) return false
    const hasPaths = this.concern === 'liveness' && this.#checkableProperties.some((name) => isLivenessIn(model, name))
    this.#isFullSearchInfinite ||= hasPaths && profile.hasDeadLetters
    return this.isNeededFor(profile)
  }

  /** Whether the model is large enough for macro steps. @param from the state count above which they pay off */
  protected isNeededFor(profile: ModelProfile, from = this.attempt.thresholds.many): boolean {
    const { thresholds } = this.attempt
    const isLarge =
      profile.states > thresholds.large || (profile.states > from && growsExponentially(profile, thresholds))
    const { pendingInMessageSets = [], pendingInLinks = [] } = this.attempt.observations
    const isLeftToOthers = doMessagesGrow(profile) && pendingInMessageSets.length + pendingInLinks.length > 0
    const isRequested = profile.states > (minStatesRequested(this.attempt) ?? Number.POSITIVE_INFINITY)
    return (
      isRequested || ((isLarge || this.turns.length > 0) && !isLeftToOthers && areNodesFinite(profile, this.attempt))
    )
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    await unfinishedOrNewTurns(this.turns, () =>
      this.#startReducedSearch(this.#checkableProperties!.filter(isOpen)),
    ).runTurn()
  }

  override finish(): undefined {
    if (this.#reducedReport?.limits.length) this.#noteObstacle(unfinished, this.#checkableProperties)
  }

  get #reducedReport(): CheckReport | undefined {
    return this.turns.at(-1)?.report
  }

  #canCheckProperty(model: Model, name: string, property: KnownProperty): boolean {
    // Always include implied properties: any search that gives verdicts must also check whether a node can fail.
    if (isImplied(property)) return true
    const concern = isLivenessIn(model, name) ? 'liveness' : 'safety'
    if (this.concern !== concern && this.concern !== 'deadLetters') return false
    const obstacle = obstacles[this.concern](model.protocol, property)
    if (obstacle) this.#noteObstacle(obstacle, [name])
    return !obstacle
  }

  #startReducedSearch(names: readonly string[]): Turns {
    const [symmetry] = this.#symmetricRoleCandidates
    const options = {
      task: new MacroTask(this.#isFullSearchInfinite || !this.attempt.thresholds.weighsSavings),
      memory: (this.attempt.options.memory ?? defaultMemory) / 2,
      ...(symmetry.length > 0 && { reductions: { symmetry } }),
      ...(this.concern !== 'safety' && { threads: 1 }),
    }
    const protocol = withOnlyProperties(this.attempt.protocol, names)
    const observations = { ...emptyObservations(protocol), grain: this.attempt.observations.grain }
    const own = deriveAttempt(
      this.attempt,
      { protocol, options, observations, isSpeculative: true, shownAs: 'macroSteps' },
      inheritedOptions,
    )
    return new Turns(own, (error) => this.#recoverFrom(error), searchInMacroSteps)
  }

  /** Retries without the offending symmetry or property. @returns `false` if the error ends the check */
  #recoverFrom(error: unknown): boolean {
    if (!(error instanceof MacroStepsRefused || isStrategyLocalError(error))) return false
    if (error instanceof ReductionRefused && this.#symmetricRoleCandidates.length > 1) {
      this.attempt.observations.obstacles.note('symmetry', error.why)
      this.#symmetricRoleCandidates.shift()
      return true
    }
    const property = error instanceof MacroStepsRefused ? error.property : undefined
    // An implied property is never dropped alone: reports omit it if `unknown`, which would hide that a node may fail.
    const affectsOneProperty = property !== undefined && !isImplied(this.attempt.protocol.properties[property])
    this.#noteObstacle(
      error instanceof MacroStepsRefused ? error.why : (error as Error).message,
      affectsOneProperty ? [property] : this.#checkableProperties,
    )
    this.#checkableProperties = affectsOneProperty ? this.#checkableProperties!.filter((name) => name !== property) : []
    return true
  }

  #noteObstacle(reason: string, names?: readonly string[]): void {
    this.attempt.observations.obstacles.note('macroSteps', reason, names)
  }
}

/** Only drops dead messages: for liveness, and for all properties where macro steps are ruled out. */
export class DropDeadMessages extends MacroSteps {
  static override isRuledOut(attempt: Attempt): boolean {
    const { protocol, options } = attempt
    return dropsOnlyDeadLetters(protocol) ? obstacleInOptions(options) !== undefined : MacroSteps.isRuledOut(attempt)
  }

  constructor(attempt: Attempt) {
    super(attempt, dropsOnlyDeadLetters(attempt.protocol) ? 'deadLetters' : 'liveness')
  }

  /** The warm-up costs as much as a million states, so start late: the full search may find a violation before then. */
  protected override isNeededFor(profile: ModelProfile): boolean {
    if (profile.hasDeadLetters) return !doValuesRise(profile)
    return this.concern === 'liveness' && super.isNeededFor(profile, 6 * this.attempt.thresholds.many)
  }
}
