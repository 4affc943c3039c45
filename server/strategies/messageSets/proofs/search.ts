import type { ProofReport } from '../../../common/report/proof.js'
import type { ReductionReport } from '../../../common/report/report.js'
import { sumOf } from '../../../common/util/collections.js'
import { invariant } from '../../../common/util/invariant.js'
import { type Finding, isImplied, propertiesOf } from '../../../engine/properties/index.js'
import type { SearchExtension } from '../../../engine/search/assemble.js'
import { runOf } from '../../../engine/search/contentRuns/runs.js'
import { shorterRun } from '../../../engine/search/contentRuns/shorterRun.js'
import type { Expander, Schedule, ShownRun } from '../../../engine/search/parts.js'
import type { SearchOptions } from '../../../engine/search/plan.js'
import { Search } from '../../../engine/search/search.js'
import { TableStore } from '../../../engine/search/storage/tableStore.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { type Model, Successors } from '../../../engine/semantics/index.js'
import { checkClosure, checkProof } from './checker.js'
import { explain } from './explanation/explain.js'
import { GoalSolver } from './goalSolver.js'
import type { ProofGoal } from './goals/classes.js'
import { goalOf, goalOfWithinThrowing } from './goals/goalOf.js'
import type { Lemma, Proof } from './proof.js'
import { findGenerators, renamingsOf, type TableRenaming } from './renamings.js'
import { RunRepair } from './repair.js'
import { plannedStepsOf, replay, throwIfWithinFails } from './replay.js'
import { LocalBound } from './tables/localBound.js'
import { LocalSteps } from './tables/localSteps.js'
import { Recorder } from './tables/recorder.js'
import { buildNodeTables, isMessage, type NodeTables } from './tables/tables.js'
import type { ProofTask } from './task.js'
import { ProofAbandoned, type Resumable } from './work.js'

export const proofs: SearchExtension = {
  replace: (model, options) => proofSearch(model, options, options.task as ProofTask),
}

export function proofSearch(model: Model, options: SearchOptions, task: ProofTask): Search<TableStore, Prover> {
  const successors = new Successors(model)
  return new Search(successors, options, false, {
    store: new TableStore(successors),
    expander: (search) => new Prover(search, task),
    reductions: (_, prover) => [
      {
        get report() {
          return prover.report
        },
        get bytes() {
          return prover.bytes
        },
      },
    ],
    schedule: (_, prover) => prover,
    chooseRun: shorterRun,
  })
}

/** A property is abandoned after this many abstract runs that the declared model cannot replay. */
const maxSpuriousRuns = 16

/**
 * Records each node's transition table, then proves or refutes each property. Expander and schedule of a search that
 * stores only the initial states. That search counts as complete only if no property was abandoned.
 */
export class Prover implements Expander, Schedule {
  readonly kind = 'other'
  readonly isConsistent = true
  readonly depth = 1
  cursor = 0
  queue = 1
  readonly proved = new Map<string, ProofReport>()
  readonly unspent = new Set<number>()
  tables: NodeTables | undefined
  #recorder: Recorder | undefined
  #goalSolver: GoalSolver | undefined
  readonly #generalLemmas: Lemma[] = []
  readonly #groupGenerators = new WeakMap<NodeTables, TableRenaming[]>()
  readonly #foundRuns = new Map<string, ShownRun>()
  readonly #proofLoop = this.#run()

  constructor(
    readonly search: Search,
    readonly task: ProofTask,
  ) {
    task.proofs.clear()
    task.failures.clear()
  }

  get work(): number {
    return this.task.meter.work
  }

  get bytes(): number {
    const edges = sumOf(this.tables?.nodes ?? [], ({ causes }) => causes.length)
    return 50 * edges + (this.#recorder?.bytes ?? 0) + (this.#goalSolver?.solver.bytes ?? 0)
  }

  get report(): ReductionReport {
    const localStates = sumOf(this.#recorder?.nodes ?? [], ({ states }) => states.size - 1)
    return { proofs: { localStates, messages: this.#recorder?.messages.size ?? 0 } }
  }

  advance(): void {
    this.#proofLoop.next()
  }

  runTo(finding: Finding): ShownRun {
    return this.#foundRuns.get(finding.property) ?? runOf(this.search, [pairOf(this.search, finding.state)], finding)
  }

  *#run(): Resumable {
    const { search, task } = this
    const properties = propertiesOf(search.model.protocol)
    const names = properties.map(([name]) => name)
    const implied = properties.find(([, property]) => isImplied(property))?.[0]
    yield* this.#runUnlessAbandoned(names, this.#recordTables())
    // Reports omit the implicit no-error property if it is unknown, so settle it before any other can hold.
    if (implied !== undefined) yield* this.#runUnlessAbandoned(names, this.#proveOrRefute(implied))
    for (const name of names) if (name !== implied) yield* this.#runUnlessAbandoned([name], this.#proveOrRefute(name))
    if (task.failures.size === 0) this.queue = 0
    else search.stopped = true
  }

  *#runUnlessAbandoned(names: readonly string[], work: Resumable): Resumable {
    try {
      yield* work
    } catch (error) {
      if (!(error instanceof ProofAbandoned)) throw error
      for (const name of names) this.task.failures.set(name, error)
    }
  }

  *#recordTables(): Resumable {
    const { search } = this
    const { within, meter } = this.task
    const bound = within && new LocalBound(search.model, within, pairOf(search, 0).configuration, meter)
    const recorder = new Recorder(new LocalSteps(search.model), bound, meter)
    this.#recorder = recorder
    yield* recorder.record()
    yield* checkClosure(recorder)
    this.tables = yield* buildNodeTables(recorder, meter)
    search.outside += sumOf(recorder.nodes, ({ outside }) => outside.size)
    for (const { slot } of recorder.budgets) this.unspent.add(slot)
    for (const signal of this.tables.signals)
      if (!isMessage(signal)) this.unspent.delete(recorder.budgets[signal.budget].slot)
    if (within) yield* this.#proveWithinNeverThrows(within)
  }

  /** The recorder calls `within` on only some states, but an error in any reachable state must fail the check. */
  *#proveWithinNeverThrows(within: (state: never) => boolean): Resumable {
    const { meter } = this.task
    const goal = yield* goalOfWithinThrowing(this.search.model, this.tables!, within, meter)
    if (goal.diagram === false && goal.pairs.length === 0) return
    const goalSolver = yield* this.#prepareSolver(goal)
    const run = yield* goalSolver.findRun()
    if (!run) return yield* checkProof(goalSolver.proof(), meter)
    // If the limit on messages was lifted, the run may violate the declared `within` before the error.
    if (within === this.search.model.protocol.within) throwIfWithinFails(this.search, goal.tables, run)
    throw new ProofAbandoned('`within` may fail.')
  }

  *#prepareSolver(goal: ProofGoal): Resumable<GoalSolver> {
    const generators = this.#groupGenerators.get(goal.tables) ?? (yield* findGenerators(this.search.model, goal.tables))
    this.#groupGenerators.set(goal.tables, generators)
    this.#goalSolver = new GoalSolver(goal, renamingsOf(goal, generators), this.#generalLemmas, this.task.meter)
    yield* this.#goalSolver.prepare()
    return this.#goalSolver
  }

  *#proveOrRefute(name: string): Resumable {
    const { search, task } = this
    if (task.failures.has(name) || task.skipped.has(name) || search.findings.some(({ property }) => property === name))
      return
    // Counting crashed nodes makes a goal harder to refute, so only do it after a first run has proved spurious.
    const { maxDown } = search.model.protocol.faults.crash ?? {}
    if (maxDown && (yield* this.#tryProveOrRefute(name, 1))) return
    if (!(yield* this.#tryProveOrRefute(name, maxSpuriousRuns, maxDown)))
      throw new ProofAbandoned('The declared model cannot take the runs that were found.')
  }

  /** Tries to prove or refute a property, replaying at most `runs` abstract runs. @returns whether it succeeded */
  *#tryProveOrRefute(name: string, runs: number, maxDown?: number): Resumable<boolean> {
    const { search } = this
    const { meter } = this.task
    const goal = yield* goalOf(search.model, this.tables!, name, meter, maxDown)
    const goalSolver = yield* this.#prepareSolver(goal)
    let run = yield* goalSolver.findRun()
    if (!run) {
      const proof = goalSolver.proof()
      invariant(proof.goal === goal, `the proof that is checked is about "${name}"`)
      yield* this.#addProof(name, proof)
      return true
    }
    for (let tried = 1; run; tried++) {
      const repair = new RunRepair(search, name, plannedStepsOf(goal.tables, run), meter)
      const shown = replay(search, goal.tables, run, name) ?? (yield* repair.run())
      if (shown) this.#addFinding(name, shown)
      if (shown || repair.isExhausted || tried === runs) return shown !== undefined
      run = yield* goalSolver.findOtherRun(run)
    }
    return false
  }

  *#addProof(name: string, proof: Proof): Resumable {
    const { search, task } = this
    yield* checkProof(proof, task.meter)
    task.proofs.set(name, proof)
    this.proved.set(name, yield* explain(search, proof))
  }

  #addFinding(property: string, run: ShownRun): void {
    this.#foundRuns.set(property, run)
    this.search.setFindings([...this.search.findings, { ...run.finding, state: 0 }])
    this.search.stopIfDecided()
  }
}
