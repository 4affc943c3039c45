/**
 * One round of a search in macro steps. It assumes that earlier rounds have seen all steps of single nodes. If a new
 * step invalidates a reduction that the round has applied, the search restarts with the next round.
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

/** An invalidated round goes on to learn more steps, up to `factor` times its states and at least `min` states. */
const overrun = { min: 20_000, factor: 3 }
/** A round's assumptions are verified whenever the number of states has grown by this factor. */
const verifyGrowthFactor = 1.25
/** Once a round has grown the local graph by this fraction, it tests whether a new round would keep fewer states. */
const staleGrowthShare = 0.25
/** The share of states that the reductions must affect for another round to be faster than the full search. */
const minReducedShare = 0.25

export const noRealRunError = (property: string) =>
  new MacroStepsRefused('a run that they found cannot be repeated', property)

export abstract class ReductionRound implements Reduction {
  readonly finishesLevels = true
  /** The random walks that make up round 0; `undefined` in later rounds. */
  readonly #warmUp: WarmUpWalks | undefined
  readonly #graphSizeAtStart: number
  readonly #staleness: AssumptionStaleness
  /** The task's work before this round, excluding the work that `knowledge` counts. */
  readonly #priorWork: number
  #verifiedSize = 0
  /** How many states were stored when it became clear that the round must be repeated. */
  #sizeWhenInvalid: number | undefined

  constructor(
    readonly search: Search,
    readonly knowledge: LocalKnowledge,
    readonly assumed: RoundAssumptions,
    readonly task: MacroTask,
  ) {
    this.#warmUp = knowledge.graph.round === 0 ? new WarmUpWalks(knowledge) : undefined
    this.#graphSizeAtStart = knowledge.graph.size
    this.#staleness = new AssumptionStaleness(search, knowledge, assumed, (...args) => this.isSkipped(...args))
    this.#priorWork = task.work - knowledge.work
  }

  /** Number of results that the round has computed and cached, other than those about dead messages. */
  protected abstract readonly cachedResults: number
  /** Whether the local steps that are known by now contradict any of the round's assumptions. */
  protected abstract isRefuted(): boolean
  /** Whether a round with these assumptions would skip the state because of this node. */
  protected abstract isSkipped(assumed: RoundAssumptions, state: VectorPair, node: number): boolean
  /** Estimates cheaply whether the reductions would save anything at a node, in a state of the warm-up walks. */
  protected abstract wouldSave(assumed: RoundAssumptions, state: VectorPair, node: number): boolean
  /** Expands the path to a violation or witness into an unreduced run. @returns `undefined` if there is no such run */
  protected abstract unfold(finding: Finding): ShownRun | undefined
  /** Throws the reason why this search cannot be used, if one arose at a point where it could not be thrown. */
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
    return this.#verifiedSize === this.search.states.size
  }

  begin(): void {
    const { search, knowledge } = this
    const earlier = [...knowledge.runs.values()].map(({ finding }) => ({ ...finding, state: 0 }))
    const isNew = ({ property }: Finding) => !knowledge.runs.has(property)
    search.setFindings([...earlier, ...search.findings.filter(isNew)])
    this.#unfoldFindings()
  }

  /** Returns the unreduced run to a finding. It may not be built yet, if a limit ended the search in mid-level. */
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
    this.task.work = this.#priorWork + warmUp.work
    if (!warmUp.isDone) return true
    this.knowledge.endRound()
    if (!this.task.isForced && this.#reducibleShareOf(warmUp) < minReducedShare)
      throw new MacroStepsRefused('they would save few states')
    throw new Restart({ kind: 'round' })
  }

  afterLevel(): void {
    const { search, task, knowledge, assumed } = this
    this.throwRefusal()
    task.work = this.#priorWork + knowledge.work + search.generated + 30 * (this.cachedResults + assumed.dead.size)
    const lost = this.#unfoldFindings()
    if (!lost && (search.stopped || task.sought?.every((name) => knowledge.runs.has(name)))) {
      search.stopped = true
      return
    }
    const { size } = search.states
    const isLast = lost !== undefined || search.done
    if (isLast || (this.#sizeWhenInvalid === undefined && size >= verifyGrowthFactor * this.#verifiedSize)) {
      const isRefuted = this.isRefuted()
      if (isRefuted && isLast) this.#startNextRound()
      if (lost) throw noRealRunError(lost)
      if (!isRefuted) this.#verifiedSize = size
      if (isRefuted || (!isLast && this.#areAssumptionsOutdated())) this.#sizeWhenInvalid = size
    }
    if (!isLast && this.#sizeWhenInvalid && size > Math.max(overrun.min, overrun.factor * this.#sizeWhenInvalid))
      this.#startNextRound()
  }

  #reducibleShareOf({ samples }: WarmUpWalks): number {
    const assumed = this.knowledge.assume()
    const wouldSave = (state: VectorPair) => state.network.some((_, node) => this.wouldSave(assumed, state, node))
    return (unlessFailing(() => samples.filter(wouldSave).length) ?? 0) / Math.max(1, samples.length)
  }

  #areAssumptionsOutdated(): boolean {
    const hasGrown = this.knowledge.graph.size > (1 + staleGrowthShare) * this.#graphSizeAtStart
    return hasGrown && this.#staleness.measure() >= minReducedShare
  }

  /** Builds an unreduced run for each violation or witness. @returns the first property for which that fails */
  #unfoldFindings(): string | undefined {
    const { runs } = this.knowledge
    for (const finding of this.search.findings) {
      const run = runs.get(finding.property) ?? unlessFailing(() => this.unfold(finding))
      if (!run) return finding.property
      runs.set(finding.property, run)
    }
    return undefined
  }

  #startNextRound(): never {
    this.knowledge.endRound()
    throw new Restart({ kind: 'round' })
  }
}

const sampleSize = 200

/**
 * Measures how outdated a round's assumptions are. A round cannot reduce in local states that are new to it, so it may
 * keep many states that the next round would skip. The next round has to start from scratch, though.
 */
class AssumptionStaleness {
  readonly #hashes: ValueHashes
  readonly #localStateHashes: number[] = []
  readonly #mailboxHashes: number[] = []

  constructor(
    readonly search: Search,
    readonly knowledge: LocalKnowledge,
    readonly assumed: RoundAssumptions,
    readonly skips: (assumed: RoundAssumptions, state: VectorPair, node: number) => boolean,
  ) {
    this.#hashes = new ValueHashes(search.model)
  }

  /** The share of the states in the level just expanded that the next round would skip. */
  measure(): number {
    const { knowledge, assumed, skips } = this
    const next = knowledge.assume(knowledge.graph.round + 1)
    const isSkipped = (state: VectorPair) =>
      state.network.some((_, node) => unlessFailing(() => skips(next, state, node) && !skips(assumed, state, node)))
    const sample = this.#sampleLastLevel()
    return sample.filter(isSkipped).length / Math.max(1, sample.length)
  }

  /** Samples the last level's states by a hash of their content, because state ids depend on thread timing. */
  #sampleLastLevel(): VectorPair[] {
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
      hash += this.#localStateHashes[configuration[node]] ??= this.#hashes.of(node, configuration[node])[0]
      hash += this.#mailboxHashes[network[node]] ??= this.#hashes.of(configuration.length + node, network[node])[0]
    }
    return hash >>> 0
  }
}
