/**
 * Tracks what ample sets assume about unvisited states: that predicates read no new facts there, and that no step uses
 * a new link. Otherwise an invisible action may become visible, or a message may overtake one that seemed to be first,
 * and the states that used such an ample set must be re-expanded.
 */

import { getOrMake } from '../../common/util/collections.js'
import { runOnProxies } from '../../engine/confinement/index.js'
import type { Finding } from '../../engine/properties/index.js'
import { NumberedPairs } from '../../engine/search/reductions/numbered.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import {
  ActionKind,
  type InnerNodeView,
  type Model,
  type NodeFact,
  type Successors,
  type VectorPair,
  Views,
  watchNode,
} from '../../engine/semantics/index.js'
import { type AmpleSet, AmpleSets, type Visibility } from './ampleSets.js'
import type { NodeAction } from './conflictAnalysis.js'
import type { LocalActions } from './localActions.js'
import { type PersistentSet, PersistentSets, UsedLinks } from './persistentSets.js'
import { type ActionEffect, type NamedPredicate, PropertyReads } from './propertyReads.js'

export class AmpleSetAssumptions {
  readonly properties: PropertyReads
  readonly bound: PropertyReads
  readonly ampleSets: AmpleSets
  readonly #links: UsedLinks | undefined
  #hasBegun = false

  /**
   * @param successors holds the current state
   * @param symmetry if given, nothing is assumed, and no ample sets come from links; see {@link SymmetricVisibility}
   * @throws ReductionRefused if the reduction would not preserve a verdict
   */
  constructor(
    successors: Successors,
    readonly symmetry?: Symmetry,
  ) {
    const { model } = successors
    const sets = new PersistentSets(model)
    this.properties = PropertyReads.ofProperties(model)
    this.bound = PropertyReads.ofBound(model)
    this.#links = !symmetry && model.mailboxes.discipline === 'fifo' ? new UsedLinks(model) : undefined
    const visibilityOf = (reads: PropertyReads) =>
      symmetry
        ? new SymmetricVisibility(reads.predicates, sets.actions, symmetry)
        : new ReadVisibility(reads, sets.actions)
    this.ampleSets = new AmpleSets(
      model,
      successors,
      sets,
      visibilityOf(this.properties),
      visibilityOf(this.bound),
      this.#links,
    )
  }

  /** Records what the properties or `within` read in a state. @returns `true` if any read is new */
  note(reader: 'properties' | 'bound', { configuration, network }: VectorPair): boolean {
    return !(this.symmetry && this.#hasBegun) && this[reader].note(configuration, network)
  }

  /** With symmetry, verifies that the steps on which a persistent set relies are symmetric. @throws ReductionRefused */
  verify({ actions, locals, steps }: PersistentSet): void {
    const { symmetry } = this
    symmetry?.verifying(() => {
      for (const local of locals.flat()) symmetry.equivariance.verifySpontaneousSteps(local)
      const afterwards = actions.flatMap(({ node, action }) => locals[node].map((local) => ({ local, action })))
      for (const { local, action } of [...steps, ...afterwards])
        if (action.kind === ActionKind.deliver) symmetry.equivariance.verifyDelivery(local, action.of)
    })
  }

  /** Applies the predicate reads and network links first seen since the last call. @returns whether there were any */
  applyNewFacts(findings: readonly Finding[]): boolean {
    this.#hasBegun = true
    return [this.properties.applyNewReads(findings), this.bound.applyNewReads([]), this.#links?.hasGrown()].includes(
      true,
    )
  }

  /** Whether an ample set is still sound, given all predicate reads and network links seen so far. */
  isAmpleSetStillSound({ set, hiddenFromProperties, hiddenFromBound }: AmpleSet): boolean {
    return (
      (!set.isFromLinks || this.#links?.isSound(set) === true) &&
      hiddenFromProperties.every((change) => this.properties.isBlindTo(change)) &&
      hiddenFromBound.every((change) => this.bound.isBlindTo(change))
    )
  }
}

/** Decides visibility from the recorded reads of the properties, or of `within`. */
class ReadVisibility implements Visibility {
  readonly #possibleStates: PossibleStates

  constructor(
    readonly reads: PropertyReads,
    readonly actions: LocalActions,
  ) {
    this.#possibleStates = new PossibleStates(reads.model, reads.predicates)
  }

  get hasPredicates(): boolean {
    return this.reads.hasPredicates
  }

  invisibleChanges(
    { node, action }: NodeAction,
    locals: readonly (readonly number[])[],
  ): readonly ActionEffect[] | undefined {
    const pairs = locals[node].flatMap((before) =>
      this.actions.after(before, action).map((after): [number, number] => [before, after]),
    )
    const { all } = this.actions.model.localStates
    const messages =
      action.kind === ActionKind.deliver ||
      // Predicates also see the unsent messages of a node in the middle of a step.
      pairs.some((pair) => pair.some((local) => all[local].isSending)) ||
      locals[node].some((local) => this.actions.outcomes(local, action).some(({ sent }) => sent.length > 0))
    const onlyMessages = messages ? this.invisibleLossChanges(node, locals) : []
    if (!onlyMessages) return undefined
    const moving = pairs.filter(([before, after]) => before !== after)
    if (moving.length === 0 || this.#possibleStates.areBlindTo({ node, pairs: moving }, locals)) return onlyMessages
    const changes = moving.map(([before, after]) => ({ before, after, messages }))
    return changes.every((change) => this.reads.isBlindTo(change)) ? changes : undefined
  }

  invisibleLossChanges(node: number, locals: readonly (readonly number[])[]): readonly ActionEffect[] | undefined {
    const [local] = locals[node]
    const change = { before: local, after: local, messages: true }
    return this.reads.isBlindTo(change) ? [change] : undefined
  }
}

type Locals = PersistentSet['locals']

type LocalStatePair = readonly [before: number, after: number]

/** The result for an action that is always invisible, so that no change has to be checked again later. */
const none: readonly ActionEffect[] = []

/** The limit on symmetric variants of one local state. A context that contains node ids can have very many. */
const maxLocalRenamings = 500

/**
 * Decides visibility under symmetry. An action must be invisible now, after any other actions, and in all renamings of
 * those states, so that the answer is the same throughout an orbit, even if a predicate names a node.
 * With both reductions, a search takes an ample set in the representative of each orbit (Emerson, Jha, Peled,
 * "Combining Partial Order and Symmetry Reductions", 1997). docs/internals/reductions.md shows why this needs all
 * renamings.
 */
class SymmetricVisibility implements Visibility {
  readonly #possibleStates: PossibleStates
  readonly #keyIds = new NumberedPairs()
  /** Cached results of `PossibleStates.areBlindTo`, by an id of its arguments. */
  readonly #invisibilityCache = new Map<number, boolean>()
  /** Caches the symmetric variants of each pair of local states; `undefined` if a pair has too many. */
  readonly #renamings = new Map<number, readonly LocalStatePair[] | undefined>()

  constructor(
    readonly predicates: readonly NamedPredicate[],
    readonly actions: LocalActions,
    readonly symmetry: Symmetry,
  ) {
    this.#possibleStates = new PossibleStates(symmetry.model, predicates)
  }

  get hasPredicates(): boolean {
    return this.predicates.length > 0
  }

  invisibleChanges({ node, action }: NodeAction, locals: Locals): readonly ActionEffect[] | undefined {
    const pairs = locals[node].flatMap((before) =>
      this.actions.after(before, action).flatMap((after) => (after === before ? [] : [[before, after] as const])),
    )
    return this.#areChangesInvisible(pairs, locals) ? none : undefined
  }

  /** A loss is invisible only if no predicate reads the messages in flight, which every action is assumed to change. */
  invisibleLossChanges(_node: number, locals: Locals): readonly ActionEffect[] | undefined {
    return this.#areChangesInvisible([], locals) ? none : undefined
  }

  #areChangesInvisible(pairs: readonly LocalStatePair[], locals: Locals): boolean {
    const changes = this.#symmetricVariantsByNode(pairs)
    const states = this.#symmetricVariantsByNode(locals.flat().map((local) => [local, local] as const))
    if (!changes || !states) return false
    const possible = states.map((all) => all.map(([local]) => local))
    return changes.every((all, node) => (all.length === 0 && node > 0) || this.#isInvisibleCached(node, all, possible))
  }

  #isInvisibleCached(node: number, pairs: readonly LocalStatePair[], possible: Locals): boolean {
    let key = this.#keyIds.of(node, 0)
    for (const value of [...pairs.flat(), -1, ...possible.flat()]) key = this.#keyIds.of(-1 - key, value)
    return getOrMake(this.#invisibilityCache, key, () => this.#possibleStates.areBlindTo({ node, pairs }, possible))
  }

  /** All symmetric variants of some local-state changes, sorted and grouped by node; `undefined` if too many. */
  #symmetricVariantsByNode(pairs: readonly LocalStatePair[]): LocalStatePair[][] | undefined {
    const found = this.symmetry.model.nodes.map(() => new Map<number, LocalStatePair>())
    for (const pair of pairs) {
      const renamings = this.#renamingsOf(pair)
      if (!renamings) return undefined
      for (const each of renamings)
        found[this.symmetry.model.localStates.all[each[0]].node].set(this.#keyOf(each), each)
    }
    return found.map((all) => [...all].sort(([a], [b]) => a - b).map(([, pair]) => pair))
  }

  #renamingsOf(first: LocalStatePair): readonly LocalStatePair[] | undefined {
    const key = this.#keyOf(first)
    if (this.#renamings.has(key)) return this.#renamings.get(key)
    const found = new Map([[key, first]])
    for (const [before, after] of found.values()) {
      for (const to of this.symmetry.nodes.minimalGenerators) {
        const pair = [this.symmetry.renaming.local(before, to), this.symmetry.renaming.local(after, to)] as const
        found.set(this.#keyOf(pair), pair)
      }
      if (found.size > maxLocalRenamings) break
    }
    const all = found.size > maxLocalRenamings ? undefined : [...found.values()]
    for (const each of all ? found.keys() : [key]) this.#renamings.set(each, all)
    return all
  }

  #keyOf([before, after]: LocalStatePair): number {
    return this.#keyIds.of(before, 1 + after)
  }
}

// Tests whether a change of one node's local state can affect a predicate, now or later, by evaluating it in all
// combinations of the nodes' possible local states. Local states are distinguished only by the facts that the predicate
// reads, so a few evaluations cover many combinations.

export interface LocalChange {
  readonly node: number
  readonly pairs: readonly (readonly [before: number, after: number])[]
}

/** Limit on evaluations of one predicate for one change. Beyond it, the change counts as visible. */
const maxEvaluations = 300

class PossibleStates {
  readonly #views: Views
  /** Cached canonical text of each fact's value, by fact id and local state. */
  readonly #factValueCache = new Map<string, (string | undefined)[]>()

  constructor(
    readonly model: Model,
    readonly predicates: readonly NamedPredicate[],
  ) {
    this.#views = new Views(model)
  }

  /**
   * Whether no predicate reads a fact that the change affects.
   *
   * @param locals local states that each node may have before the change
   * @returns `false` if in doubt
   */
  areBlindTo(change: LocalChange, locals: readonly (readonly number[])[]): boolean {
    const areKnown = locals.every(({ length }) => length > 0)
    return this.predicates.every(({ predicate }) => areKnown && this.#isInvisibleTo(predicate, change, locals))
  }

  #isInvisibleTo(
    predicate: NamedPredicate['predicate'],
    { node, pairs }: LocalChange,
    locals: readonly (readonly number[])[],
  ) {
    /** The backtracking stack. Each read that splits the possible local states into groups records the group chosen. */
    const choices: { group: number; readonly groups: number }[] = []
    for (let runs = 0; runs < maxEvaluations; runs++) {
      const possible = locals.slice()
      const facts: NodeFact[] = []
      let depth = 0
      const view = this.#watchedStateView(possible, (at, fact) => {
        if (at === node) facts.push(fact)
        const groups = [...Map.groupBy(possible[at], (local) => this.#factValueIn(local, fact)).values()]
        if (groups.length > 1) {
          choices[depth] ??= { group: 0, groups: groups.length }
          possible[at] = groups[choices[depth++].group]
        }
      })
      let readsMessages = false
      Object.defineProperty(view, 'messages', {
        get: () => {
          // Set a flag as well, because the predicate may catch the error.
          readsMessages = true
          throw new Error('The messages in flight are not known.')
        },
      })
      try {
        runOnProxies(() => predicate(view))
      } catch {
        return false
      }
      if (readsMessages) return false
      const isSeen = pairs.some(
        ([before, after]) =>
          possible[node].includes(before) &&
          facts.some((fact) => this.#factValueIn(before, fact) !== this.#factValueIn(after, fact)),
      )
      if (isSeen) return false
      while (choices.length > 0 && choices[choices.length - 1].group + 1 === choices[choices.length - 1].groups)
        choices.pop()
      if (choices.length === 0) return true
      choices[choices.length - 1].group++
    }
    return false
  }

  #watchedStateView(possible: readonly (readonly number[])[], report: (node: number, fact: NodeFact) => void): object {
    const view: Record<string, unknown> = { stabilised: false }
    this.model.nodes.forEach(({ role }, node) => {
      const peers = (view[role] ??= []) as InnerNodeView[]
      peers.push(
        watchNode(
          () => this.#views.node(possible[node][0]),
          (fact) => report(node, fact.withoutGuards),
        ),
      )
    })
    return view
  }

  #factValueIn(local: number, fact: NodeFact): string {
    const values = getOrMake(this.#factValueCache, fact.id, () => [])
    values[local] ??= this.model.values.of(fact.dataIn(this.#views.node(local))).name
    return values[local]
  }
}
