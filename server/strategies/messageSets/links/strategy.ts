/** Runs link searches alongside the full search. A property that one abandons is retried with more precision. */

import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { CheckReport } from '../../../common/report/report.js'
import { obstacleText } from '../../../common/wording/caveats/phrases.js'
import { obstacleToLinks, scopeOfLinks } from '../../../engine/checker/anyMessages.js'
import type { Attempt } from '../../../engine/checker/attempts/attempt.js'
import { isStrategyLocalError } from '../../../engine/checker/attempts/ignorableErrors.js'
import { unfinished } from '../../../engine/checker/attempts/observations.js'
import { doMessagesGrow } from '../../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../../engine/checker/attempts/portfolio/strategy.js'
import type { Evidence } from '../../../engine/checker/gate/evidence.js'
import { inTask } from '../../../engine/confinement/index.js'
import { isImplied } from '../../../engine/properties/index.js'
import { GrowthDetector } from '../../../engine/search/growth/growth.js'
import { defaultMemory, optionForAllStates } from '../../../engine/search/index.js'
import { CoveringAttempt, noteFailure, turnsWithoutBound } from '../coveringAttempt.js'
import { needsUnboundedNetworkSearch } from '../scope.js'
import { LinkTask, precisions } from '../task.js'

/** The link search keeps its states in the JavaScript heap, which is smaller than a check's memory limit. */
const maxHeapBytes = 500_000_000

/** Like `MessageSets`, but tracks order and fairness, so it also checks `fifo`, deadlocks and liveness. */
export class Links extends Strategy {
  override readonly proves = true
  readonly #attempts: CoveringAttempt[] = []
  /** A node that counts deliveries has infinitely many states in the link search, even if no random run shows it. */
  #growthDetector: GrowthDetector | undefined
  /** Whether no other search can say more about a liveness property whose runs a bound has truncated. */
  #isLastResort = false

  static override isRuledOut({ protocol, options, observations }: Attempt): boolean {
    const obstacle = obstacleToLinks(protocol, options)
    if (obstacle) observations.obstacles.note('messageSets', obstacleText(obstacle))
    return obstacle !== undefined
  }

  override get evidence(): Evidence[] {
    const isFinal = ({ found: { kind, verdict } }: Evidence) =>
      verdict !== 'unknown' || this.#isLastResort || !traitsOf(kind).demand
    return this.#attempts.flatMap(({ evidence }) => evidence).filter(isFinal)
  }

  /** Skips the properties that the cheaper message-set search is still checking. */
  appliesTo({ profile, awaits }: CheckStatus): boolean {
    const { observations } = this.attempt
    const mayHelp = doMessagesGrow(profile) || profile.discipline === 'fifo' || profile.seeksPaths
    const names = mayHelp && needsUnboundedNetworkSearch(this.attempt, profile) ? this.#propertyNames : []
    observations.pendingInLinks = names.filter((name) => !observations.pendingInMessageSets?.includes(name))
    return awaits(observations.pendingInLinks)
  }

  async step({ isOpen, hasRun, profile }: KnownResults): Promise<void> {
    const isFullSearchInfinite = profile !== undefined && doMessagesGrow(profile)
    this.#isLastResort = isFullSearchInfinite && !profile.hasDeadLetters
    if (this.#attempts.every(({ turns }) => turns.hasEnded))
      this.#startSearch(this.#propertyNames.filter(isOpen), hasRun!)
    const { turns, options } = this.#attempts.at(-1)!
    await turns.runTurn()
    if (turns.search && this.#growthDetector?.model !== turns.search.model)
      this.#growthDetector = new GrowthDetector(turns.search.model)
    if (turns.search) await inTask(() => this.#growthDetector!.measure())
    turns.mayFinish = this.#growthDetector?.found === undefined
    if (isFullSearchInfinite && options.task.abandoned.size > 0) this.attempt.observations.hasSuspectedViolation = true
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    return turnsWithoutBound(this.attempt, report, () => this.#propertyNames)
  }

  override finish(report: CheckReport): undefined {
    if (report.limits.length > 0) this.#noteObstacles()
  }

  get #propertyNames(): readonly string[] {
    const last = this.#attempts.at(-1)
    if (!last) return scopeOfLinks(this.attempt.protocol)
    const { abandoned } = last.options.task
    if (!last.turns.hasEnded) return last.names.filter((name) => !abandoned.has(name))
    const mayRefine = last.turns.report !== undefined && this.#attempts.length < precisions.length
    // While a node may throw an error, no verdict is valid, so all properties are retried.
    const mayFail = [...abandoned].some((name) => isImplied(this.attempt.protocol.properties[name]))
    return mayRefine ? last.names.filter((name) => mayFail || abandoned.has(name)) : []
  }

  #startSearch(open: readonly string[], hasRun: CheckStatus['hasRun']): void {
    const { attempt } = this
    const { properties, within } = attempt.protocol
    const names = Object.keys(properties).filter(
      (name) => open.includes(name) || (isImplied(properties[name]) && !hasRun(name)),
    )
    const memory = Math.min(maxHeapBytes, (attempt.options.memory ?? defaultMemory) / 4)
    const task = new LinkTask(within, precisions[this.#attempts.length])
    const begun = new CoveringAttempt(attempt, names, { memory, task }, (error) => {
      noteFailure(attempt, error)
      return isStrategyLocalError(error)
    })
    this.turns.push(begun.turns)
    this.#attempts.push(begun)
  }

  #noteObstacles(): void {
    const { protocol, options, observations } = this.attempt
    const note = (reason: string, names?: readonly string[]) =>
      observations.obstacles.note('messageSets', reason, names)
    const option = optionForAllStates(options)
    if (option) note(`\`${option}\` asks for all states`)
    for (const { task } of this.#attempts.map((each) => each.options)) {
      if (task.mayHaveMissedStates) note('`within` reads the messages in flight')
      note('it may fail if a message that is sent twice can arrive any number of times', [...task.abandoned])
    }
    const scope = scopeOfLinks(protocol)
    if (this.#attempts.length > 0) note(unfinished, scope)
    note(
      obstacleText('property'),
      Object.keys(protocol.properties).filter((name) => !scope.includes(name)),
    )
  }
}
