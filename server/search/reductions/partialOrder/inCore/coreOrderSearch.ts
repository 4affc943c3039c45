/**
 * Breadth-first search with partial-order reduction in the core, in one thread or in several. The proofs stay in
 * TypeScript (`../offers.ts`). Each holds in a whole region of states, so few of them are enough, and the core only tests
 * which one fits.
 *
 * A level has three parts. Only the second one has threads, and nothing that decides about an offer changes during it.
 * So the states of each level are the same for any number of threads.
 *
 * 1. {@link Study} adds offers to the {@link Catalogue}.
 * 2. The core expands the states.
 * 3. New reads and links count. States whose offers they overturn are expanded again, in full.
 */
import type { Finding } from '../../../../properties/index.js'
import type { Model, Successors } from '../../../../semantics/index.js'
import type { ReductionReport } from '../../../../wire/report.js'
import { field } from '../../../core/coreMemory.js'
import { CoreSearch } from '../../../core/coreSearch.js'
import type { Orbits } from '../../../core/coreStates.js'
import type { Limits } from '../../../limits.js'
import type { ShownRun } from '../../../search.js'
import { Assumptions } from '../assumptions.js'
import type { PersistentSet } from '../persistentSets.js'
import { Catalogue } from './catalogue.js'
import { ContentRuns } from './contentRuns.js'
import { type Studied, Study } from './study.js'

export class CoreOrderSearch extends CoreSearch implements Studied {
  /** Runs are real, but a shorter one may have been skipped. */
  override readonly shortest = false
  override readonly reductions: { symmetry?: ReductionReport['symmetry']; readonly partialOrder: { reduced: number } } =
    {
      partialOrder: { reduced: 0 },
    }
  readonly #assumptions: Assumptions
  readonly #catalogue: Catalogue
  readonly #study: Study
  readonly #runs: ContentRuns
  /** The level that was studied last: its first state, and the number after its last one. */
  #level = { from: 0, to: 0 }
  /** Rest of the study of the level; `undefined` if it is over. */
  #studying: Iterator<void, void> | undefined
  /** Are states being expanded again? */
  #isRepeating = false

  /** @throws ReductionRefused if the reduction would not preserve a verdict */
  constructor(
    model: Model,
    successors: Successors,
    limits: Limits,
    complete: boolean,
    assumptions = new Assumptions(model),
    orbits?: Orbits,
  ) {
    super(model, successors, limits, complete, orbits)
    this.#assumptions = assumptions
    this.#catalogue = new Catalogue(model, this.memory, this.components, orbits)
    this.#study = new Study(this, this.#catalogue, assumptions.offersFor(successors))
    this.#runs = new ContentRuns(this, this.#catalogue)
    assumptions.begin(this)
    super.afterFinding()
  }

  findSuccessor(): number {
    return this.find()
  }

  verify(_set: PersistentSet): void {}

  protected override advance(to: number, levelEnd: number): void {
    if (this.cursor === this.#level.to) {
      this.#level = { from: this.cursor, to: this.states.size }
      this.#catalogue.beginLevel(this.#level.to)
      this.#studying = this.#study.of(this.#level.from, this.#level.to)
    }
    if (this.#studying) this.#continueStudy(this.#studying)
    else if (this.#isRepeating) this.#repeat(to)
    else super.advance(to, levelEnd)
  }

  #continueStudy(rest: Iterator<void, void>): void {
    // Without a state to expand, the base class only repacks the keys.
    if (!this.isWhole || this.memory.get(field.outgrown)) super.advance(this.cursor, this.cursor)
    else if (rest.next().done) this.#studying = undefined
  }

  /** Expands the next state in full that may have taken an overturned offer. */
  #repeat(to: number): void {
    const { core } = this.memory
    if (this.isWhole) this.cursor = core.nextOverturned(this.cursor, to)
    const state = this.cursor
    if (state === to) return
    super.advance(state + 1, state)
    if (this.cursor === state) return
    core.unmarkReduced(state)
    this.reductions.partialOrder.reduced--
  }

  /** @throws SparesLittle if the reduction is not worth its effort */
  protected override afterLevel(): void {
    const { from, to } = this.#level
    const { partialOrder } = this.reductions
    super.afterFinding()
    // A level at the limit on the depth is not expanded.
    if (this.cursor !== to) return
    if (!this.#isRepeating) partialOrder.reduced += this.memory.core.countReduced(from, to)
    if (this.stopped) return
    const assumptions = this.#assumptions
    const hasChanged = assumptions.haveChanged(this.findings)
    const first = this.#catalogue.overturn(hasChanged ? (offer) => !assumptions.areTrueFor(offer) : undefined)
    this.#isRepeating = first !== undefined
    if (first !== undefined) this.cursor = first
    else if (!this.done) this.#study.assertWorth(partialOrder.reduced, to)
  }

  /** The search ends with the level, so that {@link ContentRuns} can choose among all its findings. */
  protected override afterFinding(): void {}

  protected override afterProperties(locals: Int32Array, network: Int32Array): void {
    this.#assumptions.properties.note(locals, network)
  }

  protected override afterBound(locals: Int32Array, network: Int32Array): void {
    this.#assumptions.bound.note(locals, network)
  }

  /** A checkpoint has no offers. */
  override keepJournal(): boolean {
    return false
  }

  override *shorten(): Generator<void, void> {
    for (const [index, finding] of this.findings.entries()) this.findings[index] = yield* this.#runs.choose(finding)
  }

  override runTo(finding: Finding) {
    return this.#runs.to(finding) ?? this.foundRunTo(finding)
  }

  /** Run by which the search has reached a finding. It is shown if there was no time to choose one. */
  protected foundRunTo(finding: Finding): ShownRun {
    return super.runTo(finding)
  }
}
