/**
 * Answers if predicates can see an action, whatever the names of the nodes are: now, after any other actions, and in
 * all renamings of these states. So the answer is the same for all states of an orbit, also if a predicate names a
 * node.
 *
 * With both reductions, a search takes an ample set in the representative of each orbit (Emerson, Jha, Peled,
 * "Combining Partial Order and Symmetry Reductions", 1997). docs/internals/search.md shows why this needs all
 * renamings.
 */

import { getOrMake } from '../../../wire/collections.js'
import { NumberedPairs } from '../numbered.js'
import type { Symmetry } from '../symmetry/symmetry.js'
import type { Visibility } from './ampleSets.js'
import type { LocalActions } from './localActions.js'
import type { PersistentSet } from './persistentSets.js'
import { PossibleStates } from './possibleStates.js'
import type { Change, Named } from './propertyReads.js'
import type { NodeAction } from './reach.js'

type Locals = PersistentSet['locals']

/** Local states of one node before and after an action. */
type Pair = readonly [before: number, after: number]

/** Result for an invisible action: no changes have to be checked again later. */
const none: readonly Change[] = []

/** Largest number of renamings of a local state. Contexts with ids can have many. */
const mostRenamed = 500

export class SymmetricVisibility implements Visibility {
  readonly #possible: PossibleStates
  readonly #keys = new NumberedPairs()
  /** Cached results of `PossibleStates.areBlindTo`, by an id of its arguments. */
  readonly #answers = new Map<number, boolean>()
  /** All renamings of each pair that was asked for, by its key; `undefined`: too many. */
  readonly #renamings = new Map<number, readonly Pair[] | undefined>()

  constructor(
    readonly predicates: readonly Named[],
    readonly actions: LocalActions,
    readonly symmetry: Symmetry,
  ) {
    this.#possible = new PossibleStates(symmetry.model, predicates)
  }

  get any(): boolean {
    return this.predicates.length > 0
  }

  unseen({ node, action }: NodeAction, locals: Locals): readonly Change[] | undefined {
    const pairs = locals[node].flatMap((before) =>
      this.actions.after(before, action).flatMap((after) => (after === before ? [] : [[before, after] as const])),
    )
    return this.#areBlindTo(pairs, locals) ? none : undefined
  }

  /** The messages in flight always count as changed, so a predicate that reads them sees every action. */
  unseenLoss(_node: number, locals: Locals): readonly Change[] | undefined {
    return this.#areBlindTo([], locals) ? none : undefined
  }

  #areBlindTo(pairs: readonly Pair[], locals: Locals): boolean {
    const changes = this.#renamed(pairs)
    const states = this.#renamed(locals.flat().map((local) => [local, local] as const))
    if (!changes || !states) return false
    const possible = states.map((all) => all.map(([local]) => local))
    return changes.every((all, node) => (all.length === 0 && node > 0) || this.#isAnswered(node, all, possible))
  }

  #isAnswered(node: number, pairs: readonly Pair[], possible: Locals): boolean {
    let key = this.#keys.of(node, 0)
    for (const value of [...pairs.flat(), -1, ...possible.flat()]) key = this.#keys.of(-1 - key, value)
    return getOrMake(this.#answers, key, () => this.#possible.areBlindTo({ node, pairs }, possible))
  }

  /** All renamings of some pairs, each once and in a fixed order, by their nodes. `undefined`: too many. */
  #renamed(pairs: readonly Pair[]): Pair[][] | undefined {
    const found = this.symmetry.model.nodes.map(() => new Map<number, Pair>())
    for (const pair of pairs) {
      const renamings = this.#renamingsOf(pair)
      if (!renamings) return undefined
      for (const each of renamings)
        found[this.symmetry.model.localStates.all[each[0]].node].set(this.#keyOf(each), each)
    }
    return found.map((all) => [...all].sort(([a], [b]) => a - b).map(([, pair]) => pair))
  }

  #renamingsOf(first: Pair): readonly Pair[] | undefined {
    const key = this.#keyOf(first)
    if (this.#renamings.has(key)) return this.#renamings.get(key)
    const found = new Map([[key, first]])
    for (const [before, after] of found.values()) {
      for (const to of this.symmetry.nodes.fewest) {
        const pair = [this.symmetry.renaming.local(before, to), this.symmetry.renaming.local(after, to)] as const
        found.set(this.#keyOf(pair), pair)
      }
      if (found.size > mostRenamed) break
    }
    const all = found.size > mostRenamed ? undefined : [...found.values()]
    for (const each of all ? found.keys() : [key]) this.#renamings.set(each, all)
    return all
  }

  #keyOf([before, after]: Pair): number {
    return this.#keys.of(before, 1 + after)
  }
}
