import { ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../common/report/report.js'
import { obstacleText } from '../../common/wording/caveats/phrases.js'
import {
  obstacleToProofs,
  obstacleToSets,
  propertiesForSetsOrLinks,
  scopeOfSets,
} from '../../engine/checker/anyMessages.js'
import { type Attempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../engine/checker/attempts/observations.js'
import { isFound } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import type { Evidence } from '../../engine/checker/gate/evidence.js'
import { pure } from '../../engine/confinement/index.js'
import { awaitedNames } from '../../engine/properties/index.js'
import { defaultMemory, doValuesRise, optionForAllStates } from '../../engine/search/index.js'
import { CoveringAttempt, noteFailure, turnsWithoutBound } from './coveringAttempt.js'
import { needsSetSearch, noteSharedObstacle } from './scope.js'
import { SetTask } from './task.js'

/** Checks safety for any number of messages. This search may be finite where the full one is not, and vice versa. */
export class MessageSets extends Strategy {
  override readonly proves = true
  #setSearch: CoveringAttempt | undefined
  #cachedPropertyNames: readonly string[] | undefined

  static override isRuledOut(attempt: Attempt): boolean {
    const obstacle = obstacleToSets(attempt.protocol, attempt.options)
    if (obstacle === 'fifo') attempt.observations.obstacles.note('proofs', obstacleText(obstacle))
    else if (obstacle) noteSharedObstacle(attempt, obstacleText(obstacle))
    return obstacle !== undefined
  }

  override get evidence(): Evidence[] {
    return this.#setSearch?.evidence ?? []
  }

  override isAboutToShow(name: string): boolean {
    const search = this.#setSearch?.turns.search
    return search !== undefined && isFound(search, name)
  }

  appliesTo({ profile, awaits }: CheckStatus): boolean {
    const isNeeded = needsSetSearch(this.attempt, profile) || (this.#setSearch !== undefined && !doValuesRise(profile))
    const { turns, options } = this.#setSearch ?? {}
    const names = isNeeded && !turns?.hasEnded ? this.#propertyNames : []
    this.attempt.observations.pendingInMessageSets = names.filter((name) => !options?.task.abandoned.has(name))
    return awaits(names)
  }

  /** Also checks properties that already hold under the bound, since they may hold for any number of messages. */
  async step({ isOpen, hasRun }: KnownResults): Promise<void> {
    this.#setSearch ??= this.#startSearch(this.#propertyNames.filter((name) => !hasRun!(name)))
    const { turns, names, options } = this.#setSearch
    const awaited = awaitedNames(turns.attempt.protocol).filter((name) => !options.task.abandoned.has(name))
    // This search's traces are reported only once it ends, so stop it if no property still needs a verdict.
    const hasOnlyRuns =
      names.some((name) => this.isAboutToShow(name)) &&
      awaited.every((name) => !isOpen(name) || this.isAboutToShow(name))
    await (hasOnlyRuns ? turns.stop() : turns.runTurn())
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    return turnsWithoutBound(this.attempt, report, () => (this.#setSearch?.turns.hasEnded ? [] : this.#propertyNames))
  }

  override finish(report: CheckReport): undefined {
    if (report.limits.length === 0) return
    const { attempt } = this
    const { protocol, options } = attempt
    const { obstacles } = attempt.observations
    const option = optionForAllStates(options)
    if (option) noteSharedObstacle(attempt, `\`${option}\` asks for all states`)
    const beyond = (scope: readonly string[]) =>
      Object.keys(protocol.properties).filter((name) => !scope.includes(name))
    obstacles.note('messageSets', obstacleText('property'), beyond(pure(() => propertiesForSetsOrLinks(protocol))))
    obstacles.note('proofs', obstacleText('property'), beyond(this.#propertyNames))
    for (const name of Object.keys(protocol.properties)) {
      const obstacle = obstacleToProofs(withOnlyProperties(protocol, [name]))
      if (obstacle) obstacles.note('proofs', obstacle, [name])
    }
    if (!this.#setSearch) return
    const { abandoned, mayHaveMissedStates } = this.#setSearch.options.task
    noteSharedObstacle(attempt, 'the property depends on the messages in flight, or on the action of a step', [
      ...abandoned,
    ])
    if (mayHaveMissedStates) obstacles.note('messageSets', '`within` reads the messages in flight')
    obstacles.note('messageSets', unfinished, this.#propertyNames)
  }

  get #propertyNames(): readonly string[] {
    this.#cachedPropertyNames ??= pure(() => scopeOfSets(this.attempt.protocol))
    return this.#cachedPropertyNames
  }

  #startSearch(names: readonly string[]): CoveringAttempt {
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
