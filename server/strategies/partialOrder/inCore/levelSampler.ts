/**
 * Looks for ample sets before a level is expanded, in states for which the catalogue has no single-action set. A small
 * level is examined in full. A large one is sampled, with growing samples while they yield enough new sets. Samples are
 * chosen and ordered by state contents, so the result is the same for any number of threads.
 */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { unlessFailing } from '../../../engine/search/contentRuns/endings.js'
import { hashOf } from '../../../engine/search/contentRuns/valueHashes.js'
import { type InterningJournal, StepMismatch } from '../../../engine/search/core/journal.js'
import { NumberedPairs } from '../../../engine/search/reductions/numbered.js'
import type { Search } from '../../../engine/search/search.js'
import type { AmpleSet } from '../ampleSets.js'
import type { AmpleSetAssumptions } from '../assumptions.js'
import type { NodeAction } from '../conflictAnalysis.js'
import type { AmpleSetCatalogue, ListedAmpleSet } from './catalogue.js'

/**
 * A level's first sample has `most` states, halved after each level without a new ample set, down to `least`. If at
 * least one in `enough` sampled states gave a new ample set, a sample `growth` times as large follows.
 */
const sampleSizes = { most: 1024, least: 64, growth: 4, enough: 256 }
/** After an action fails this often to start an ample set in a local state, it is retried with exponential backoff. */
const triesBeforeBackoff = 4
/** The backoff is ignored in this many states per level without an ample set: a miss in a small level is costly. */
const thoroughStatesPerLevel = 8
/** A new ample set is merged, if possible, with one of this many recent ample sets that have the same actions. */
const maxMergeCandidates = 3
/** Stands for the size of a state's ample set if it has none; larger than any real size. */
const noAmpleSet = 2 ** 30

export class LevelSampler {
  sampleSize = sampleSizes.most
  /** Number of states in this level that had no ample set when they were examined. */
  #statesWithoutSet = 0
  /** The number of sampled states with an ample set from conflict analysis. Each raises that analysis's budget. */
  followed = 0
  /** By pair of local state and action, how often the action was enabled since it last started an ample set. */
  readonly #seedFailureCounts: number[] = []
  readonly #stateActionIds = new NumberedPairs()
  /** Recent ample sets, newest first, keyed by their actions, proviso action and environment class. */
  readonly #recentSets = new Map<string, ListedAmpleSet[]>()
  readonly #writeToJournal: ReturnType<InterningJournal['registerKind']>

  constructor(
    readonly search: Search,
    readonly catalogue: AmpleSetCatalogue,
    readonly assumptions: AmpleSetAssumptions,
    readonly journal: InterningJournal,
  ) {
    this.#writeToJournal = journal.registerKind(([state, from, to, size, asked, followed, checksum]) => {
      this.#statesWithoutSet = asked
      if (checksumOf(this.#addSmallerSet(state, from, to, size, followed)) !== checksum) throw new StepMismatch()
    })
  }

  /** Samples the level [`from`, `to`). Yields often. */
  *of(from: number, to: number): Generator<void, void> {
    let size = this.sampleSize
    this.#statesWithoutSet = 0
    this.sampleSize = Math.max(sampleSizes.least, size / 2)
    for (let low = 0; low < 1; size *= sampleSizes.growth) {
      const high = Math.min(1, size / (to - from))
      const states = yield* this.catalogue.sample(from, to, low, high)
      let found = 0
      for (const state of states) {
        if (yield* this.#examineState(state, from, to)) found++
        yield
      }
      if (found > 0) this.sampleSize = sampleSizes.most
      if (found * sampleSizes.enough < states.length) return
      low = high
    }
  }

  /** Looks for a smaller ample set in a state, and adds it to the catalogue. @returns `false` if there is none */
  *#examineState(state: number, from: number, to: number): Generator<void, boolean> {
    try {
      const known = yield* this.catalogue.ampleSetIn(state)
      const [size, asked, followed] = [known?.set.actions.length ?? noAmpleSet, this.#statesWithoutSet, this.followed]
      const better =
        size > 1 ? this.journal.unrecorded(() => this.#addSmallerSet(state, from, to, size, followed)) : undefined
      if (size > 1 && this.journal.words)
        this.#writeToJournal([state, from, to, size, asked, followed, checksumOf(better)])
      const best = better ?? known
      if (best && !best.set.isFromLinks) this.followed++
      return better !== undefined
    } catch (error) {
      // The core hits the same error when it takes the step, and the search reports it then.
      if (error instanceof ProtocolError) return false
      throw error
    }
  }

  /** Adds an ample set with fewer than `size` actions, if the state has such a set. @returns the set as stored */
  #addSmallerSet(state: number, from: number, to: number, size: number, followed: number): AmpleSet | undefined {
    return unlessFailing(() => {
      const ample = this.#findAmpleSet(state, to, size, followed)
      return ample && ample.set.actions.length < size ? this.#addOrMergeAmpleSet(ample, from) : undefined
    })
  }

  #findAmpleSet(state: number, levelEnd: number, size: number, followed: number): AmpleSet | undefined {
    const { search } = this
    const { ampleSets } = this.assumptions
    search.load(state)
    const possible = ampleSets.sets.enabledActions(search.successors.configuration, search.successors.network)
    if (possible.length < 2) return undefined
    const isAhead = () => {
      const successor = search.store.numberOf(search.representative())
      return successor < 0 || successor >= levelEnd
    }
    const isThorough = size >= possible.length && this.#statesWithoutSet++ < thoroughStatesPerLevel
    const firsts = possible.filter((action) => this.#isDueForRetry(action) || isThorough)
    return ampleSets.bestFromSeeds(firsts, possible, Math.min(size, possible.length), followed, isAhead)
  }

  /** Whether the backoff allows starting an ample set from this action. Counts a failure, which a success resets. */
  #isDueForRetry(action: NodeAction): boolean {
    const key = this.#stateActionIdOf(action)
    const failures = this.#seedFailureCounts[key] ?? 0
    this.#seedFailureCounts[key] = failures + 1
    // Exponential backoff: `triesBeforeBackoff` tries for each doubling of the number of failures.
    return failures < triesBeforeBackoff || failures % 2 ** Math.floor(Math.log2(failures / triesBeforeBackoff)) === 0
  }

  #stateActionIdOf({ node, action }: NodeAction): number {
    return this.#stateActionIds.of(this.search.successors.configuration[node], action.number)
  }

  /** Adds an ample set of the loaded state, merging it with an earlier set if possible, so that few sets are needed. */
  #addOrMergeAmpleSet(ample: AmpleSet, since: number): AmpleSet {
    const { catalogue, assumptions, search } = this
    const { set } = ample
    assumptions.verify(set)
    const environment = catalogue.summaries.classOf(search.successors.configuration[search.model.nodes.length])
    if (set.isFromLinks) return catalogue.add(ample, environment, since).ample
    this.#seedFailureCounts[this.#stateActionIdOf(set.actions[0])] = 0
    const key = `${environment} ${actionsOf(ample)}`
    const alike = (this.#recentSets.get(key) ?? []).filter((listed) => catalogue.isSound(listed))
    for (const listed of alike) {
      const joined = assumptions.ampleSets.joined(listed.ample, ample)
      if (!joined) continue
      assumptions.verify(joined.set)
      catalogue.widen(listed, joined)
      return joined
    }
    this.#recentSets.set(key, [catalogue.add(ample, environment, since), ...alike].slice(0, maxMergeCandidates))
    return ample
  }
}

const nameOf = ({ node, action }: NodeAction): string => `${node}:${action.number}`

const actionsOf = ({ set, proviso }: AmpleSet): string =>
  [proviso && nameOf(proviso), proviso?.isLoss, ...set.actions.map(nameOf)].join()

const checksumOf = (ample: AmpleSet | undefined): number =>
  ample ? hashOf([actionsOf(ample), ample.set.locals, ample.set.messages])[0] | 1 : 0
