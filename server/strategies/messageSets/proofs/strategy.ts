import type { CheckReport } from '../../../common/report/report.js'
import { obstacleToProofs, obstacleToSets, scopeOfSets } from '../../../engine/checker/anyMessages.js'
import { type Attempt, withOnlyProperties } from '../../../engine/checker/attempts/attempt.js'
import { isStrategyLocalError } from '../../../engine/checker/attempts/ignorableErrors.js'
import { unfinished } from '../../../engine/checker/attempts/observations.js'
import { hasManyNodes } from '../../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../../engine/checker/attempts/portfolio/strategy.js'
import type { Evidence } from '../../../engine/checker/gate/evidence.js'
import { pure, TimedOut } from '../../../engine/confinement/index.js'
import { defaultMemory, doValuesRise } from '../../../engine/search/index.js'
import { CoveringAttempt, turnsWithoutBound } from '../coveringAttempt.js'
import { needsSetSearch } from '../scope.js'
import { ProofTask } from './task.js'
import { BoundFailure } from './work.js'

/** Work before proofs start, in `thresholds.portion`. Other searches are usually faster, unless nodes are many. */
const startDelayPortions = { manyNodes: 15, fewNodes: 500 }

/** Looks for inductive invariants, for protocols on which the message-set search applies but does not finish soon. */
export class Proofs extends Strategy {
  override readonly proves = true
  readonly #task = new ProofTask(this.attempt.protocol.within)
  #proofSearch: CoveringAttempt | undefined
  #cachedPropertyNames: readonly string[] | undefined

  static override isRuledOut({ protocol, options }: Attempt): boolean {
    return obstacleToSets(protocol, options) !== undefined
  }

  override get evidence(): Evidence[] {
    return this.#proofSearch?.evidence.filter(({ found }) => found.trace || found.proof) ?? []
  }

  appliesTo({ profile, totalWork, awaits }: CheckStatus): boolean {
    const isNeeded =
      (this.#proofSearch && !doValuesRise(profile)) ||
      (totalWork > this.#workBeforeStart && needsSetSearch(this.attempt, profile))
    return Boolean(isNeeded) && awaits(this.#propertyNames)
  }

  async step({ hasRun }: KnownResults): Promise<void> {
    this.#proofSearch ??= this.#startSearch(this.#propertyNames.filter((name) => !hasRun!(name)))
    this.#task.skipped = new Set(this.#proofSearch.names.filter(hasRun!))
    await this.#proofSearch.turns.runTurn()
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    const last = turnsWithoutBound(this.attempt, report, () => this.#propertyNames)
    return last && last.maxWork >= this.#workBeforeStart ? last : undefined
  }

  override finish(): undefined {
    if (!this.#proofSearch) return
    const { obstacles } = this.attempt.observations
    for (const [name, { message }] of this.#task.failures) obstacles.note('proofs', decapitalised(message), [name])
    obstacles.note('proofs', unfinished, this.#proofSearch.names)
  }

  get #workBeforeStart(): number {
    const { protocol, thresholds } = this.attempt
    return thresholds.portion * startDelayPortions[hasManyNodes(protocol) ? 'manyNodes' : 'fewNodes']
  }

  get #propertyNames(): readonly string[] {
    const { protocol } = this.attempt
    this.#cachedPropertyNames ??= pure(() => scopeOfSets(protocol)).filter(
      (name) => !obstacleToProofs(withOnlyProperties(protocol, [name])),
    )
    return this.#proofSearch?.turns.hasEnded ? [] : this.#cachedPropertyNames
  }

  #startSearch(names: readonly string[]): CoveringAttempt {
    const { attempt } = this
    const memory = (attempt.options.memory ?? defaultMemory) / 2
    const isHarmless = (error: unknown) => {
      if (error instanceof BoundFailure) throw error.cause
      if (error instanceof TimedOut) attempt.observations.obstacles.note('proofs', error.message)
      return isStrategyLocalError(error)
    }
    const options = { task: this.#task, memory, states: undefined, progress: undefined }
    const proofs = new CoveringAttempt(attempt, names, options, isHarmless, 'proofs')
    this.turns.push(proofs.turns)
    return proofs
  }
}

const decapitalised = (sentence: string): string => sentence[0].toLowerCase() + sentence.slice(1)
