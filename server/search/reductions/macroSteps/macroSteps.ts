/**
 * One round of a search in macro steps. It assumes that the earlier rounds have shown all steps of single nodes, and all
 * that predicates read. If that turns out to be wrong where it mattered, the next round begins.
 */
import type { Finding } from '../../../properties/index.js'
import type { CodedAction, VectorPair } from '../../../semantics/index.js'
import type { ReductionReport } from '../../../wire/report.js'
import { unlessFailing } from '../../contentRuns/endings.js'
import type { Reduction, ShownRun } from '../../parts.js'
import type { Search } from '../../search.js'
import type { MacroLists } from './macroLists.js'
import { Scout } from './scout.js'
import { Staleness } from './staleness.js'
import { MacroStepsRefused, type MacroTask, NextRound } from './task.js'
import { unfold } from './unfold.js'

/** A round that has to be repeated goes on to `factor` times its states, and at least to `min`, to learn more. */
const learning = { min: 20_000, factor: 3 }
/** The assumptions are verified whenever the states have grown by this factor. */
const verifiedAfter = 1.25
/** A round that has added this share to the graph is tested for {@link Staleness}. */
const staleAbove = 0.25
/** If fewer states have anything to reduce, the search of all states is faster, and another round does not pay. */
const minReducedShare = 0.25

const noRealRun = (property: string) => new MacroStepsRefused('a run that they found cannot be repeated', property)

export class MacroSteps implements Reduction {
  readonly finishesLevels = true
  /** Round 0 only walks. */
  readonly #scout: Scout | undefined
  readonly #graphBefore: number
  readonly #staleness: Staleness
  /** The work of the task, apart from that of this round and of the knowledge. */
  readonly #workBefore: number
  #verifiedAt = 0
  /** Number of states when it turned out that the round should be repeated. */
  #spoiltAt: number | undefined

  constructor(
    readonly search: Search,
    readonly lists: MacroLists,
    readonly task: MacroTask,
  ) {
    const { knowledge } = lists
    this.#scout = knowledge.graph.round === 0 ? new Scout(knowledge) : undefined
    this.#graphBefore = knowledge.graph.size
    this.#staleness = new Staleness(search, knowledge, lists.assumed)
    this.#workBefore = task.work - knowledge.work
  }

  get report(): ReductionReport {
    return { macroSteps: { rounds: this.lists.knowledge.graph.round } }
  }

  get bytes(): number {
    return this.lists.knowledge.bytes
  }

  get work(): number {
    return this.task.work
  }

  get isVerified(): boolean {
    return this.#verifiedAt === this.search.states.size
  }

  begin(): void {
    const { search } = this
    const earlier = [...this.lists.knowledge.runs.values()].map(({ finding }) => ({ ...finding, state: 0 }))
    const isNew = ({ property }: Finding) => !this.lists.knowledge.runs.has(property)
    search.setFindings([...earlier, ...search.findings.filter(isNew)])
    this.#unfoldFindings()
  }

  noteBound({ configuration }: VectorPair): void {
    this.lists.knowledge.pictures.noteBound(configuration)
  }

  noteProperties({ configuration }: VectorPair): void {
    this.lists.knowledge.pictures.noteState(configuration)
  }

  verifyStep(before: VectorPair, _: CodedAction, after: VectorPair): boolean {
    this.lists.knowledge.pictures.noteStep(before.configuration, after.configuration)
    return true
  }

  /** A limit may have ended the search within the level of a finding, before it was unfolded. */
  runTo({ property }: Finding): ShownRun {
    const lost = this.#unfoldFindings()
    if (lost) throw noRealRun(lost)
    return this.lists.knowledge.runs.get(property)!
  }

  advance(): boolean {
    const scout = this.#scout
    if (!scout) return false
    const { knowledge } = this.lists
    scout.walk()
    this.#throwRefusal()
    this.task.work = this.#workBefore + scout.work
    if (!scout.isDone) return true
    knowledge.endRound()
    const share = this.task.isForced ? 1 : unlessFailing(() => scout.shareReducedBy(knowledge.assume()))
    if ((share ?? 0) < minReducedShare) throw new MacroStepsRefused('they would save few states')
    throw new NextRound()
  }

  afterLevel(): void {
    const { search, task, lists } = this
    const { knowledge, assumed } = lists
    this.#throwRefusal()
    task.work = this.#workBefore + knowledge.work + search.generated + 30 * (lists.size + assumed.dead.size)
    const lost = this.#unfoldFindings()
    if (!lost && (search.stopped || task.sought?.every((name) => knowledge.runs.has(name)))) {
      search.stopped = true
      return
    }
    const { size } = search.states
    const isLast = lost !== undefined || search.done
    if (isLast || (this.#spoiltAt === undefined && size >= verifiedAfter * this.#verifiedAt)) {
      const isRefuted = knowledge.looks.isOutdated || assumed.dead.isRefuted() || assumed.eager.isRefuted()
      if (isRefuted && isLast) this.#repeat()
      if (lost) throw noRealRun(lost)
      if (!isRefuted) this.#verifiedAt = size
      if (isRefuted || (!isLast && this.#isStale())) this.#spoiltAt = size
    }
    if (!isLast && this.#spoiltAt && size > Math.max(learning.min, learning.factor * this.#spoiltAt)) this.#repeat()
  }

  #isStale(): boolean {
    const hasGrown = this.lists.knowledge.graph.size > (1 + staleAbove) * this.#graphBefore
    return hasGrown && this.#staleness.measure() >= minReducedShare
  }

  #throwRefusal(): void {
    const { pictures, symmetry } = this.lists.knowledge
    const refusal = pictures.refusal ?? symmetry?.refusal
    if (refusal) throw refusal
  }

  /** @returns a property whose finding has no real run */
  #unfoldFindings(): string | undefined {
    const { knowledge, assumed } = this.lists
    for (const finding of this.search.findings) {
      const run = knowledge.runs.get(finding.property) ?? unlessFailing(() => unfold(this.search, assumed, finding))
      if (!run) return finding.property
      knowledge.runs.set(finding.property, run)
    }
    return undefined
  }

  #repeat(): never {
    this.lists.knowledge.endRound()
    throw new NextRound()
  }
}
