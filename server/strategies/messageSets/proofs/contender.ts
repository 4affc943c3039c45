/** A search for proofs, beside message sets that do not end soon. Either may be endless where the other is not. */

import { foundAssumptions, withAssumptions } from '../../../common/wire/assumptions.js'
import { sumOf } from '../../../common/wire/collections.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { type Attempt, only, type Proposals } from '../../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../../engine/checker/attempts/evidence.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../../../engine/checker/attempts/merge.js'
import type { Contender, Known, Stage } from '../../../engine/checker/attempts/scheduler/strategy.js'
import { isOwnFailure, Turns, waitingIn } from '../../../engine/checker/attempts/scheduler/turns.js'
import { TimedOut } from '../../../engine/confinement/index.js'
import { isImplied } from '../../../engine/properties/index.js'
import type { SetTask } from '../task.js'
import { advanceOfProofs, obstacleToProofs } from './scope.js'
import { ProofTask } from './task.js'

export class Proofs implements Contender {
  readonly #sets: SetTask
  readonly #task: ProofTask
  readonly #provable: readonly string[]
  readonly turns: Turns[] = []

  constructor(readonly attempt: Attempt) {
    const { protocol, options } = attempt
    this.#sets = options.task as SetTask
    this.#task = new ProofTask(this.#sets.within)
    this.#provable = Object.keys(protocol.properties).filter((name) => !obstacleToProofs(only(protocol, [name])))
  }

  get verdicts(): CheckReport['properties'] {
    const all = Object.entries(this.turns[0]?.report?.properties ?? {})
    return Object.fromEntries(all.filter(([, { trace, proof }]) => trace || proof))
  }

  /** What the sets have abandoned would stop a proof, too. But without the implied property nothing may hold. */
  get stage(): Stage | undefined {
    return sumOf(this.turns, ({ work }) => work) >= advanceOfProofs(this.attempt) ? 'refining' : undefined
  }

  scopeIn(): readonly string[] {
    const { properties } = this.attempt.protocol
    const isKept = (name: string) => !this.#sets.abandoned.has(name) || isImplied(properties[name])
    return this.turns[0]?.hasEnded ? [] : this.#provable.filter(isKept)
  }

  *takeTurn({ isOpen, hasRun }: Known): Proposals<void> {
    const search = waitingIn(this.turns, () => this.#begin(this.scopeIn().filter(isOpen)))
    this.#task.skipped = new Set(this.#provable.filter(hasRun))
    this.#sets.stage = search.work < advanceOfProofs(this.attempt) ? { doing: 'proving' } : undefined
    yield* search.give()
    if (search.hasEnded) this.#sets.stage = undefined
  }

  merge(ofSets: CheckReport, isReplaced: boolean): CheckReport {
    if (this.turns.length === 0) return ofSets
    const { report, proposal } = this.turns[0]
    const { verdicts } = this
    const { obstacles } = this.attempt.evidence
    for (const [name, { message }] of this.#task.left) obstacles.note('proofs', decapitalised(message), [name])
    obstacles.note('proofs', unfinished, Object.keys(proposal.protocol!.properties))
    if (!report || ofSets.statistics.complete || Object.keys(verdicts).length === 0) return ofSets
    // A proof visits no states, so their numbers stay those of the sets.
    const { distinct, generated, depth, configurations, reductions } = ofSets.statistics
    const statistics = { ...report.statistics, distinct, generated, depth, configurations, reductions }
    const shown = isReplaced ? { ...report, statistics, properties: ofSets.properties } : ofSets
    const assumed = withAssumptions(shown, foundAssumptions(isReplaced ? ofSets : report))
    return mergeVerdicts(noteReductions(assumed, report.statistics.reductions!), { ...verdicts, ...shownByRun(ofSets) })
  }

  #begin(names: readonly string[]): Turns {
    const { attempt } = this
    const protocol = only(attempt.protocol, names)
    return new Turns(attempt, { purpose: 'proofs', protocol, options: { task: this.#task } }, (error) => {
      if (error instanceof TimedOut) attempt.evidence.obstacles.note('proofs', error.message)
      return isOwnFailure(error)
    })
  }
}

const decapitalised = (sentence: string): string => sentence[0].toLowerCase() + sentence.slice(1)
