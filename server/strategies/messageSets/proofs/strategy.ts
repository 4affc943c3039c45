import type { CheckReport } from '../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../common/wording/assumptions.js'
import { type Attempt, withOnlyProperties } from '../../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../../engine/checker/attempts/evidence.js'
import { isStrategyLocalError } from '../../../engine/checker/attempts/ignorableErrors.js'
import { hasManyNodes } from '../../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../../engine/checker/attempts/portfolio/strategy.js'
import { pure, TimedOut } from '../../../engine/confinement/index.js'
import { defaultMemory, doValuesRise } from '../../../engine/search/index.js'
import { CoveringAttempt, turnsWithoutBound } from '../coveringAttempt.js'
import { needsSets, obstacleToSets, scopeOfSets } from '../scope.js'
import { obstacleToProofs } from './scope.js'
import { ProofTask } from './task.js'
import { BoundFailure } from './work.js'

/** Head start of the other searches, in portions. They usually beat a proof, unless a role has many nodes. */
const delayPortions = { manyNodes: 15, fewNodes: 500 }

/** Looks for inductive invariants, where message sets apply but do not end soon. */
export class Proofs extends Strategy {
  override readonly proves = true
  readonly #task = new ProofTask(this.attempt.protocol.within)
  #proofs: CoveringAttempt | undefined
  #knownScope: readonly string[] | undefined

  static override isRuledOut({ protocol, options }: Attempt): boolean {
    return obstacleToSets(protocol, options) !== undefined
  }

  get verdicts(): CheckReport['properties'] {
    const all = Object.entries(this.#proofs?.verdicts ?? {})
    return Object.fromEntries(all.filter(([, { trace, proof }]) => trace || proof))
  }

  appliesTo({ profile, totalWork, awaits }: CheckStatus): boolean {
    const isNeeded =
      (this.#proofs && !doValuesRise(profile)) || (totalWork > this.#delayWork && needsSets(this.attempt, profile))
    return Boolean(isNeeded) && awaits(this.#scope)
  }

  async step({ hasRun }: KnownResults): Promise<void> {
    this.#proofs ??= this.#begin(this.#scope.filter((name) => !hasRun!(name)))
    this.#task.skipped = new Set(this.#proofs.names.filter(hasRun!))
    await this.#proofs.turns.runTurn()
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    const last = turnsWithoutBound(this.attempt, report, () => this.#scope)
    return last && last.maxWork >= this.#delayWork ? last : undefined
  }

  override merge(report: CheckReport, isDecisive: boolean): CheckReport {
    if (!this.#proofs) return report
    const { obstacles } = this.attempt.evidence
    for (const [name, { message }] of this.#task.failures) obstacles.note('proofs', decapitalised(message), [name])
    obstacles.note('proofs', unfinished, this.#proofs.names)
    const merged = this.#proofs.merge(report, isDecisive, this.verdicts)
    if (merged === report || !isDecisive) return merged
    // A proof visits no states, so keep the state counts of the full search.
    const { distinct, generated, depth, configurations } = report.statistics
    const statistics = { ...merged.statistics, distinct, generated, depth, configurations }
    return withAssumptions({ ...merged, statistics }, foundAssumptions(report))
  }

  get #delayWork(): number {
    const { protocol, thresholds } = this.attempt
    return thresholds.portion * delayPortions[hasManyNodes(protocol) ? 'manyNodes' : 'fewNodes']
  }

  get #scope(): readonly string[] {
    const { protocol } = this.attempt
    this.#knownScope ??= pure(() => scopeOfSets(protocol)).filter(
      (name) => !obstacleToProofs(withOnlyProperties(protocol, [name])),
    )
    return this.#proofs?.turns.hasEnded ? [] : this.#knownScope
  }

  #begin(names: readonly string[]): CoveringAttempt {
    const { attempt } = this
    const memory = (attempt.options.memory ?? defaultMemory) / 2
    const isHarmless = (error: unknown) => {
      if (error instanceof BoundFailure) throw error.cause
      if (error instanceof TimedOut) attempt.evidence.obstacles.note('proofs', error.message)
      return isStrategyLocalError(error)
    }
    const options = { task: this.#task, memory, states: undefined, progress: undefined }
    const proofs = new CoveringAttempt(attempt, names, options, isHarmless, 'proofs')
    this.turns.push(proofs.turns)
    return proofs
  }
}

const decapitalised = (sentence: string): string => sentence[0].toLowerCase() + sentence.slice(1)
