import { ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { obstacleText } from '../../common/wording/caveats/phrases.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../engine/checker/attempts/evidence.js'
import { isFound } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { pure } from '../../engine/confinement/index.js'
import { awaitedNames } from '../../engine/properties/index.js'
import { defaultMemory, doValuesRise, optionForAllStates } from '../../engine/search/index.js'
import { CoveringAttempt, noteFailure, turnsWithoutBound } from './coveringAttempt.js'
import { noteBeyondProofs } from './proofs/scope.js'
import { needsSets, noteForSetsAndProofs, obstacleToSets, scopeOfSets, scopeOfSetsOrLinks } from './scope.js'
import { SetTask } from './task.js'

/** Decides safety for any number of messages. It may be finite where the full search is not, and vice versa. */
export class MessageSets extends Strategy {
  override readonly proves = true
  #sets: CoveringAttempt | undefined
  #knownScope: readonly string[] | undefined

  static override isRuledOut(attempt: Attempt): boolean {
    const obstacle = obstacleToSets(attempt.protocol, attempt.options)
    if (obstacle === 'fifo') attempt.evidence.obstacles.note('proofs', obstacleText(obstacle))
    else if (obstacle) noteForSetsAndProofs(attempt, obstacleText(obstacle))
    return obstacle !== undefined
  }

  get verdicts(): CheckReport['properties'] {
    return this.#sets?.verdicts ?? {}
  }

  override hasRun(name: string): boolean {
    const search = this.#sets?.turns.search
    return search ? isFound(search, name) : super.hasRun(name)
  }

  appliesTo({ profile, awaits }: CheckStatus): boolean {
    const isNeeded = needsSets(this.attempt, profile) || (this.#sets !== undefined && !doValuesRise(profile))
    const { turns, options } = this.#sets ?? {}
    const names = isNeeded && !turns?.hasEnded ? this.#scope : []
    this.attempt.evidence.pendingInMessageSets = names.filter((name) => !options?.task.abandoned.has(name))
    return awaits(names)
  }

  /** Also takes on the properties that already hold, since they may hold for any number of messages. */
  async step({ isOpen, hasRun }: KnownResults): Promise<void> {
    const { turns, names, options } = (this.#sets ??= this.#begin(this.#scope.filter((name) => !hasRun!(name))))
    const awaited = awaitedNames(turns.attempt.protocol).filter((name) => !options.task.abandoned.has(name))
    // Stop it if it only continues for properties that others have decided: its runs count only once it has ended.
    const hasOnlyRuns =
      names.some((name) => this.hasRun(name)) && awaited.every((name) => !isOpen(name) || this.hasRun(name))
    await (hasOnlyRuns ? turns.stop() : turns.runTurn())
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    return turnsWithoutBound(this.attempt, report, () => (this.#sets?.turns.hasEnded ? [] : this.#scope))
  }

  override merge(report: CheckReport, isDecisive: boolean): CheckReport {
    if (report.limits.length > 0 && !isDecisive) this.#noteObstacles()
    return this.#sets?.merge(report, isDecisive) ?? report
  }

  #noteObstacles(): void {
    const { attempt } = this
    const { protocol, options } = attempt
    const { obstacles } = attempt.evidence
    const option = optionForAllStates(options)
    if (option) noteForSetsAndProofs(attempt, `\`${option}\` asks for all states`)
    const beyond = (scope: readonly string[]) =>
      Object.keys(protocol.properties).filter((name) => !scope.includes(name))
    obstacles.note('messageSets', obstacleText('property'), beyond(pure(() => scopeOfSetsOrLinks(protocol))))
    obstacles.note('proofs', obstacleText('property'), beyond(this.#scope))
    noteBeyondProofs(protocol, obstacles)
    if (!this.#sets) return
    const { abandoned, mayHaveMissedStates } = this.#sets.options.task
    noteForSetsAndProofs(attempt, 'the property depends on the messages in flight, or on the action of a step', [
      ...abandoned,
    ])
    if (mayHaveMissedStates) obstacles.note('messageSets', '`within` reads the messages in flight')
    obstacles.note('messageSets', unfinished, this.#scope)
  }

  get #scope(): readonly string[] {
    this.#knownScope ??= pure(() => scopeOfSets(this.attempt.protocol))
    return this.#knownScope
  }

  #begin(names: readonly string[]): CoveringAttempt {
    const { attempt } = this
    const { reductions, memory = defaultMemory } = attempt.options
    const symmetry = typeof reductions === 'object' && reductions.symmetry
    const options = { memory: memory / 2, reductions: { symmetry }, task: new SetTask(attempt.protocol.within) }
    const sets = new CoveringAttempt(attempt, names, options, (error) => {
      noteFailure(attempt, error)
      return error instanceof ProtocolError
    })
    this.turns.push(sets.turns)
    return sets
  }
}
