/**
 * Finds offers before a level is expanded, in states in which the catalogue has none with a single action. It looks at
 * all states of a small level. Of a large one it takes a sample, and larger ones as long as it finds enough offers.
 * Samples are chosen and ordered by the contents of states, so the offers are the same for any number of threads.
 */
import { ProtocolError } from '../../../../../protocols/model/index.js'
import type { Search } from '../../../search.js'
import { NumberedPairs } from '../../numbered.js'
import type { Offer, Offers } from '../offers.js'
import type { PersistentSet } from '../persistentSets.js'
import type { NodeAction } from '../reach.js'
import type { Catalogue, Listed } from './catalogue.js'

/**
 * Sizes of samples. The first one of a level has `most` states, and half as many after each level without a new offer,
 * down to `least`. The next one is `growth` times as large, and is taken if one of `enough` states had a new offer.
 */
const sample = { most: 1024, least: 64, growth: 4, enough: 256 }
/** Number of failures of an action in a local state after which it is tried ever more seldom. */
const patience = 4
/** Number of states without an offer, in each level, in which all actions are tried all the same, because a narrow level has much to lose. */
const thorough = 8
/** Number of the latest offers with the same actions that a new one may join. */
const mostJoined = 3

/** Search whose levels are studied. */
export interface Studied extends Search {
  /** Number of the stored state that stands for the successor in the vectors of `successors`; -1 if there is none. */
  findSuccessor(): number
  /** @throws ReductionRefused if the search may not postpone actions in the region of a set */
  verify(set: PersistentSet): void
}

export class Study {
  #size = sample.most
  /** Number of states of the level in which a first offer was looked for. */
  #asked = 0
  /** Number of studied states with an offer that is not from links. Each allows more effort. */
  #followed = 0
  /** Number of states with an action since its last offer, by the local state and the action. */
  readonly #failures: number[] = []
  readonly #pairs = new NumberedPairs()
  /** The latest offers, the newest first, by their actions, their leader and their surroundings. */
  readonly #alike = new Map<string, Listed[]>()

  constructor(
    readonly search: Studied,
    readonly catalogue: Catalogue,
    readonly offers: Offers,
  ) {}

  /** Studies the level from `from` to `to` (not included). Pauses often. */
  *of(from: number, to: number): Generator<void, void> {
    let size = this.#size
    this.#asked = 0
    this.#size = Math.max(sample.least, size / 2)
    for (let low = 0; low < 1; size *= sample.growth) {
      const high = Math.min(1, size / (to - from))
      const states = yield* this.catalogue.sample(from, to, low, high)
      let found = 0
      for (const state of states) {
        if (yield* this.#improves(state, from, to)) found++
        yield
      }
      if (found > 0) this.#size = sample.most
      if (found * sample.enough < states.length) return
      low = high
    }
  }

  /** See {@link Offers.assertWorth}. */
  assertWorth(taken: number, states: number): void {
    this.offers.assertWorth(taken, this.#followed, states)
  }

  /** Looks for a better offer in a state of a level, and adds it to the catalogue. @returns `false` if there is none */
  *#improves(state: number, from: number, to: number): Generator<void, boolean> {
    try {
      const known = yield* this.catalogue.offerIn(state)
      const size = known?.set.actions.length ?? Number.POSITIVE_INFINITY
      const offer = size > 1 ? this.#find(state, to, size) : undefined
      const best = offer && offer.set.actions.length < size ? offer : known
      if (best && !best.set.isOfLinks) this.#followed++
      if (!best || best === known) return false
      this.#add(best, from)
      return true
    } catch (error) {
      // The core meets the same fault when it takes the step, and the search reports it then.
      if (error instanceof ProtocolError) return false
      throw error
    }
  }

  /** @param size number of actions of the offer that the catalogue has; infinite if it has none */
  #find(state: number, levelEnd: number, size: number): Offer | undefined {
    const { search, offers } = this
    search.load(state)
    const possible = offers.sets.possible(search.successors.configuration, search.successors.network)
    if (possible.length < 2) return undefined
    const isAhead = () => {
      const successor = search.findSuccessor()
      return successor < 0 || successor >= levelEnd
    }
    const isThorough = size >= possible.length && this.#asked++ < thorough
    const firsts = possible.filter((action) => this.#isDue(action) || isThorough)
    return offers.bestAround(firsts, possible, Math.min(size, possible.length), this.#followed, isAhead)
  }

  /** Counts a failure of an action in advance. @returns `true` if the action is worth another try */
  #isDue(action: NodeAction): boolean {
    const key = this.#keyOf(action)
    const failures = this.#failures[key] ?? 0
    this.#failures[key] = failures + 1
    // There are `patience` tries until the number of failures has doubled.
    return failures < patience || failures % 2 ** Math.floor(Math.log2(failures / patience)) === 0
  }

  #keyOf({ node, action }: NodeAction): number {
    return this.#pairs.of(this.search.successors.configuration[node], action.number)
  }

  /** Adds an offer of the state in the vectors. If possible it joins another one, so that few offers cover many states. */
  #add(offer: Offer, since: number): void {
    const { catalogue, offers, search } = this
    const { set, leader } = offer
    search.verify(set)
    const surroundings = catalogue.facts.classOf(search.successors.configuration[search.model.nodes.length])
    if (set.isOfLinks) {
      catalogue.add(offer, surroundings, since)
      return
    }
    this.#failures[this.#keyOf(set.actions[0])] = 0
    const name = ({ node, action }: NodeAction) => `${node}:${action.number}`
    const key = [surroundings, leader && name(leader), leader?.isLoss, ...set.actions.map(name)].join()
    const alike = (this.#alike.get(key) ?? []).filter((listed) => catalogue.isSound(listed))
    for (const listed of alike) {
      const joined = offers.joined(listed.offer, offer)
      if (!joined) continue
      search.verify(joined.set)
      catalogue.widen(listed, joined)
      return
    }
    this.#alike.set(key, [catalogue.add(offer, surroundings, since), ...alike].slice(0, mostJoined))
  }
}
