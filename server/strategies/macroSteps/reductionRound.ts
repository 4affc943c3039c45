/**
 * One round of a search in macro steps. It assumes that earlier rounds have seen all steps of single nodes. If that
 * proves wrong in a way that mattered, the search restarts with the next round.
 */
import type { ReductionReport } from '../../common/report/report.js'
import { Restart } from '../../engine/confinement/index.js'
import type { Finding } from '../../engine/properties/index.js'
import { unlessFailing } from '../../engine/search/contentRuns/endings.js'
import { ValueHashes } from '../../engine/search/contentRuns/valueHashes.js'
import type { Reduction, ShownRun } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { pairOf } from '../../engine/search/vectorPairs.js'
import type { VectorPair } from '../../engine/semantics/index.js'
import type { LocalKnowledge, RoundAssumptions } from './localKnowledge.js'
import { MacroStepsRefused, type MacroTask } from './task.js'
import { WarmUpWalks } from './warmUpWalks.js'

/** To learn more, an invalidated round continues to `factor` times its states, and to at least `min` states. */
const overrun = { min: 20_000, factor: 3 }
/** The assumptions are verified whenever the states have grown by this factor. */
const verifyGrowthFactor = 1.25
/** A round that has grown the local graph by this fraction is tested for {@link Staleness}. */
const staleGrowthShare = 0.25
/** If a smaller share of states can be reduced, the full search is faster, and another round is not worthwhile. */
const minReducedShare = 0.25

export const noRealRunError = (property: string) =>
  new MacroStepsRefused('a run that they found cannot be repeated', property)

export abstract class ReductionRound implements Reduction {
  readonly finishesLevels = true
  /** Round 0 only takes random walks. */
  readonly #warmUp: WarmUpWalks | undefined
  readonly #graphBefore: number
  readonly #staleness: Staleness
  /** The task's work, excluding this round's and that of the knowledge. */
  readonly #workBefore: number
  #verifiedAt = 0
  /** The number of states at which the round was found to need repeating. */
  #invalidatedAt: number | undefined

  constructor(
    readonly search: Search,
    readonly knowledge: LocalKnowledge,
    readonly assumed: RoundAssumptions,
    readonly task: MacroTask,
  ) {
    this.#warmUp = knowledge.graph.round === 0 ? new WarmUpWalks(knowledge) : undefined
    this.#graphBefore = knowledge.graph.size
    this.#staleness = new Staleness(search, knowledge, assumed, (...args) => this.isSkipped(...args))
    this.#workBefore = task.work - knowledge.work
  }

  /** Number of results that the round has computed and cached, other than those about dead messages. */
  protected abstract readonly cachedResults: number
  /** Whether what is known now contradicts one of the round's assumptions. */
  protected abstract isRefuted(): boolean
  /** Whether a round with these assumptions would skip the state because of this node. */
  protected abstract isSkipped(assumed: RoundAssumptions, state: VectorPair, node: number): boolean
  /** A cheaper estimate, for states of the warm-up walks: whether the reductions would save anything there. */
  protected abstract wouldSave(assumed: RoundAssumptions, state: VectorPair, node: number): boolean
  /** Turns the path to a finding into a real run. @returns `undefined` if there is none */
  protected abstract unfold(finding: Finding): ShownRun | undefined
  /** Throws a deferred refusal, which could not be thrown where it arose. */
  protected abstract throwRefusal(): void

  get report(): ReductionReport {
    return { macroSteps: { rounds: this.knowledge.graph.round } }
  }

  get bytes(): number {
    return this.knowledge.bytes
  }

  get work(): number {
    return this.task.work
  }

  get isVerified(): boolean {
    return this.#verifiedAt === this.search.states.size
  }

  begin(): void {
    const { search, knowledge } = this
    const earlier = [...knowledge.runs.values()].map(({ finding }) => ({ ...finding, state: 0 }))
    const isNew = ({ property }: Finding) => !knowledge.runs.has(property)
    search.setFindings([...earlier, ...search.findings.filter(isNew)])
    this.#unfoldFindings()
  }

  /** Unfolds findings first: a limit may have ended the search in the middle of their level. */
  runTo({ property }: Finding): ShownRun {
    const lost = this.#unfoldFindings()
    if (lost) throw noRealRunError(lost)
    return this.knowledge.runs.get(property)!
  }

  advance(): boolean {
    const warmUp = this.#warmUp
    if (!warmUp) return false
    if (!warmUp.advance()) return true
    this.throwRefusal()
    this.task.work = this.#workBefore + warmUp.work
    if (!warmUp.isDone) return true
    this.knowledge.endRound()
    if (!this.task.isForced && this.#shareSavedIn(warmUp) < minReducedShare)
      throw new MacroStepsRefused('they would save few states')
    throw new Restart({ kind: 'round' })
  }

  afterLevel(): void {
    const { search, task, knowledge, assumed } = this
    this.throwRefusal()
    task.work = this.#workBefore + knowledge.work + search.generated + 30 * (this.cachedResults + assumed.dead.size)
    const lost = this.#unfoldFindings()
    if (!lost && (search.stopped || task.sought?.every((name) => knowledge.runs.has(name)))) {
      search.stopped = true
      return
    }
    const { size } = search.states
    const isLast = lost !== undefined || search.done
    if (isLast || (this.#invalidatedAt === undefined && size >= verifyGrowthFactor * this.#verifiedAt)) {
      const isRefuted = this.isRefuted()
      if (isRefuted && isLast) this.#repeat()
      if (lost) throw noRealRunError(lost)
      if (!isRefuted) this.#verifiedAt = size
      if (isRefuted || (!isLast && this.#isStale())) this.#invalidatedAt = size
    }
    if (!isLast && this.#invalidatedAt && size > Math.max(overrun.min, overrun.factor * this.#invalidatedAt))
      this.#repeat()
  }

  #shareSavedIn({ samples }: WarmUpWalks): number {
    const assumed = this.knowledge.assume()
    const wouldSave = (state: VectorPair) => state.network.some((_, node) => this.wouldSave(assumed, state, node))
    return (unlessFailing(() => samples.filter(wouldSave).length) ?? 0) / Math.max(1, samples.length)
  }

  #isStale(): boolean {
    const hasGrown = this.knowledge.graph.size > (1 + staleGrowthShare) * this.#graphBefore
    return hasGrown && this.#staleness.measure() >= minReducedShare
  }

  /** Turns all findings into real runs. @returns a property whose finding has none */
  #unfoldFindings(): string | undefined {
    const { runs } = this.knowledge
    for (const finding of this.search.findings) {
      const run = runs.get(finding.property) ?? unlessFailing(() => this.unfold(finding))
      if (!run) return finding.property
      runs.set(finding.property, run)
    }
    return undefined
  }

  #repeat(): never {
    this.knowledge.endRound()
    throw new Restart({ kind: 'round' })
  }
}

const sampleSize = 200

/**
 * Measures how outdated a round's assumptions are. Nothing is dead in a new local state, and a new request may get any
 * reply, so a round that learns much may keep many states that the next would skip. But the next starts from scratch.
 */
class Staleness {
  readonly #hashes: ValueHashes
  readonly #ofLocals: number[] = []
  readonly #ofMailboxes: number[] = []

  constructor(
    readonly search: Search,
    readonly knowledge: LocalKnowledge,
    readonly assumed: RoundAssumptions,
    readonly skips: (assumed: RoundAssumptions, state: VectorPair, node: number) => boolean,
  ) {
    this.#hashes = new ValueHashes(search.model)
  }

  /** The share of the states in the level just expanded that the next round would not keep. */
  measure(): number {
    const { knowledge, assumed, skips } = this
    const next = knowledge.assume(knowledge.graph.round + 1)
    const isSkipped = (state: VectorPair) =>
      state.network.some((_, node) => unlessFailing(() => skips(next, state, node) && !skips(assumed, state, node)))
    const sample = this.#sample()
    return sample.filter(isSkipped).length / Math.max(1, sample.length)
  }

  /** Samples states by a hash of their content, because their numbers depend on threads. */
  #sample(): VectorPair[] {
    const { search } = this
    const [from, to] = [search.levelEnds.at(-2) ?? 0, search.levelEnds.at(-1)!]
    const maxHash = (2 ** 32 * sampleSize) / (to - from)
    const sample: VectorPair[] = []
    for (let state = from; state < to; state++) {
      search.load(state)
      if (this.#hashOf(search.successors) < maxHash) sample.push(pairOf(search, state))
    }
    return sample
  }

  #hashOf({ configuration, network }: VectorPair): number {
    let hash = 0
    for (let node = 0; node < network.length; node++) {
      hash += this.#ofLocals[configuration[node]] ??= this.#hashes.of(node, configuration[node])[0]
      hash += this.#ofMailboxes[network[node]] ??= this.#hashes.of(configuration.length + node, network[node])[0]
    }
    return hash >>> 0
  }
}
