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
 * Sample sizes. A level's first sample has `most` states, halved after each level without a new ample set, down to
 * `least`. If at least one in `enough` states gave a new set, a sample `growth` times as large follows.
 */
const sampleSizes = { most: 1024, least: 64, growth: 4, enough: 256 }
/** After this many failures to seed an ample set in a local state, an action is tried with exponential backoff. */
const triesBeforeBackoff = 4
/** In this many states per level that lack an ample set, all actions are tried: a miss in a narrow level is costly. */
const thoroughStatesPerLevel = 8
/** A new ample set tries to merge with at most this many recent ones that have the same actions. */
const maxMergeCandidates = 3
/** Stands for the size of a state's ample set if it has none; larger than any real size. */
const noAmpleSet = 2 ** 30

export class LevelSampler {
  sampleSize = sampleSizes.most
  /** Number of states in this level that had no ample set when they were examined. */
  #statesWithoutSet = 0
  /** Number of sampled states with an ample set not from `UsedLinks`. Each one raises the effort budget. */
  followed = 0
  /** For each pair of a local state and an action, its occurrences since it last seeded an ample set. */
  readonly #failures: number[] = []
  readonly #pairs = new NumberedPairs()
  /** Recent ample sets, newest first, keyed by their actions, proviso action and environment class. */
  readonly #recentSets = new Map<string, ListedAmpleSet[]>()
  readonly #record: ReturnType<InterningJournal['registerKind']>

  constructor(
    readonly search: Search,
    readonly catalogue: AmpleSetCatalogue,
    readonly assumptions: AmpleSetAssumptions,
    readonly journal: InterningJournal,
  ) {
    this.#record = journal.registerKind(([state, from, to, size, asked, followed, checksum]) => {
      this.#statesWithoutSet = asked
      if (checksumOf(this.#improve(state, from, to, size, followed)) !== checksum) throw new StepMismatch()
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
        if (yield* this.#improves(state, from, to)) found++
        yield
      }
      if (found > 0) this.sampleSize = sampleSizes.most
      if (found * sampleSizes.enough < states.length) return
      low = high
    }
  }

  /** Looks for a smaller ample set in a state, and adds it to the catalogue. @returns `false` if there is none */
  *#improves(state: number, from: number, to: number): Generator<void, boolean> {
    try {
      const known = yield* this.catalogue.ampleSetIn(state)
      const [size, asked, followed] = [known?.set.actions.length ?? noAmpleSet, this.#statesWithoutSet, this.followed]
      const better =
        size > 1 ? this.journal.unrecorded(() => this.#improve(state, from, to, size, followed)) : undefined
      if (size > 1 && this.journal.words) this.#record([state, from, to, size, asked, followed, checksumOf(better)])
      const best = better ?? known
      if (best && !best.set.isFromLinks) this.followed++
      return better !== undefined
    } catch (error) {
      // The core hits the same error when it takes the step, and the search reports it then.
      if (error instanceof ProtocolError) return false
      throw error
    }
  }

  /** Adds an ample set with fewer than `size` actions, if the state has one. @returns it, with its region */
  #improve(state: number, from: number, to: number, size: number, followed: number): AmpleSet | undefined {
    return unlessFailing(() => {
      const ample = this.#find(state, to, size, followed)
      return ample && ample.set.actions.length < size ? this.#add(ample, from) : undefined
    })
  }

  #find(state: number, levelEnd: number, size: number, followed: number): AmpleSet | undefined {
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
    const firsts = possible.filter((action) => this.#isDue(action) || isThorough)
    return ampleSets.bestFromSeeds(firsts, possible, Math.min(size, possible.length), followed, isAhead)
  }

  /** Counts an attempt as failed until it succeeds. @returns whether the action is due for another try */
  #isDue(action: NodeAction): boolean {
    const key = this.#keyOf(action)
    const failures = this.#failures[key] ?? 0
    this.#failures[key] = failures + 1
    // Exponential backoff: `triesBeforeBackoff` tries for each doubling of the number of failures.
    return failures < triesBeforeBackoff || failures % 2 ** Math.floor(Math.log2(failures / triesBeforeBackoff)) === 0
  }

  #keyOf({ node, action }: NodeAction): number {
    return this.#pairs.of(this.search.successors.configuration[node], action.number)
  }

  /** Adds an ample set of the loaded state, merging it with an earlier one if possible, so that few are needed. */
  #add(ample: AmpleSet, since: number): AmpleSet {
    const { catalogue, assumptions, search } = this
    const { set } = ample
    assumptions.verify(set)
    const environment = catalogue.summaries.classOf(search.successors.configuration[search.model.nodes.length])
    if (set.isFromLinks) return catalogue.add(ample, environment, since).ample
    this.#failures[this.#keyOf(set.actions[0])] = 0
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
