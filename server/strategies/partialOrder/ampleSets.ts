/**
 * Chooses a state's ample set: the actions to explore, while all others are postponed. A set from {@link
 * PersistentSets} is ample if:
 *
 * - One action makes progress, unlike a fault or an ignored event, so that no deadlock is missed (Godefroid 1996,
 *   theorem 4.3).
 * - One action is invisible to all properties, is not a budgeted fault, and leads to an unexpanded state, so that no
 *   action is postponed forever (the breadth-first cycle proviso of Bošnački, Leue, Lluch Lafuente, "Partial-Order
 *   Reduction for General State Exploring Algorithms", 2009). This is needed only if a property has a predicate or an
 *   observer, if the model has a bound, or if sets may come from {@link UsedLinks}.
 * - No action emits to an observer, so that moving one to the front of a run preserves the history.
 * - All actions are invisible to `within`, so that moving one to the front keeps a run inside the bound.
 *
 * Proof that no state that decides a property is missed: take a run to such a state. If it contains an action of the
 * set, that action can move to the front, and the rest of the run is shorter. Otherwise the run is still possible after
 * the invisible action, and still decides the property. That action leads to a state that is expanded later, so with
 * finitely many states this case cannot repeat forever.
 */

import { number, plural } from '../../common/util/amounts.js'
import { firstResult } from '../../common/util/collections.js'
import { savesTooLittle } from '../../engine/search/reductions/refusal.js'
import {
  ActionKind,
  indexIn,
  isAboutMessage,
  type Model,
  type SuccessorSink,
  type Successors,
} from '../../engine/semantics/index.js'
import type { NodeAction } from './conflictAnalysis.js'
import type { PersistentSet, PersistentSets, UsedLinks } from './persistentSets.js'
import type { ActionEffect } from './propertyReads.js'

/** A subset of a state's enabled actions that is enough to preserve all verdicts. */
export interface AmpleSet {
  readonly set: PersistentSet
  /** The invisible action that satisfies the cycle proviso; `undefined` if the proviso is not needed. */
  readonly proviso?: ProvisoAction
  /** The state changes that must stay invisible to the properties for this ample set to be sound. */
  readonly hiddenFromProperties: readonly ActionEffect[]
  /** The state changes that must stay invisible to `within` for this ample set to be sound. */
  readonly hiddenFromBound: readonly ActionEffect[]
}

/** The action of an ample set that satisfies the cycle proviso, or the loss of that action's message. */
interface ProvisoAction extends NodeAction {
  readonly isLoss: boolean
}

type ProvisoActionsOf = (action: NodeAction) => readonly ProvisoAction[]

/** Decides whether actions are visible to a group of predicates. */
export interface Visibility {
  readonly hasPredicates: boolean
  /**
   * Tests whether an action is invisible, both now and after any other actions.
   *
   * @param locals local states that each node may have before the action
   * @returns changes to recheck when the predicates read something new; `undefined` if the action is visible
   */
  invisibleChanges(action: NodeAction, locals: PersistentSet['locals']): readonly ActionEffect[] | undefined
  /** As {@link invisibleChanges}, for the loss of a message to a node. */
  invisibleLossChanges(node: number, locals: PersistentSet['locals']): readonly ActionEffect[] | undefined
}

/** Whether an ample set could become unsound if a predicate later reads another part of a node's state. */
const dependsOnPredicateReads = ({ hiddenFromProperties, hiddenFromBound }: AmpleSet): boolean =>
  [...hiddenFromProperties, ...hiddenFromBound].some(({ before, after }) => before !== after)

/**
 * The reduction is abandoned unless it prunes at least one in `share` states. That is tested after `first` states, or
 * as soon as the effort budget for finding persistent sets is spent.
 */
const minPruningBenefit = { first: 1000, share: 20 }

export class AmpleSets {
  readonly #hasUnboundedLoss: boolean
  #examinedStateCount = 0
  #linkSetCount = 0

  /**
   * @param successors holds the current state
   * @param properties what the properties can see
   * @param bound what `within` can see
   * @param links a further source of sets, if visibility can be decided without the other nodes' local states
   */
  constructor(
    readonly model: Model,
    readonly successors: Successors,
    readonly sets: PersistentSets,
    readonly properties: Visibility,
    readonly bound: Visibility,
    readonly links?: UsedLinks,
  ) {
    this.#hasUnboundedLoss = model.protocol.network.loss === 'unbounded'
  }

  /**
   * The smallest ample set of the current state, preferring one that new reads cannot invalidate; `undefined` if the
   * state must be fully expanded.
   *
   * @param taken number of states reduced so far
   * @param isOpen whether the successor in `successors` is still unexpanded
   * @throws Restart if the reduction is not worth its cost
   */
  best(taken: number, isOpen: () => boolean): AmpleSet | undefined {
    const followed = Math.max(0, taken - this.#linkSetCount)
    this.assertWorthwhile(taken, followed, this.#examinedStateCount++)
    if (this.#hasGivenUp(followed)) return undefined
    const possible = this.sets.enabledActions(this.successors.configuration, this.successors.network)
    const ample = this.bestFromSeeds(possible, possible, possible.length, followed, isOpen)
    if (ample?.set.isFromLinks) this.#linkSetCount++
    return ample
  }

  /**
   * @param taken number of states reduced so far
   * @param followed how many of those had an ample set that did not come from {@link links}
   * @param states number of expanded states
   * @throws Restart if the reduction is not worth its cost
   */
  assertWorthwhile(taken: number, followed: number, states: number): void {
    if ((this.#hasGivenUp(followed) || states >= minPruningBenefit.first) && taken * minPruningBenefit.share < states) {
      throw savesTooLittle(
        `it saves too little (it postponed actions in ${number(taken)} of ${plural(states, 'state')})`,
      )
    }
  }

  #hasGivenUp(followed: number): boolean {
    return this.sets.isOverBudget(followed) && !this.links
  }

  /**
   * Like {@link best}, for a caller that keeps its own counts.
   *
   * @param seeds actions from which to grow a set; sets from {@link links} need none
   * @param possible all enabled actions
   * @param below a set grown from a seed must have fewer actions than this
   * @param followed see {@link assertWorthwhile}
   */
  bestFromSeeds(
    seeds: readonly NodeAction[],
    possible: readonly NodeAction[],
    below: number,
    followed: number,
    isOpen: () => boolean,
  ): AmpleSet | undefined {
    const { configuration, network } = this.successors
    const provisosOf = (each: NodeAction) => this.#provisoActions(each, isOpen)
    let best: AmpleSet | undefined
    let uncertain: AmpleSet | undefined
    for (const first of seeds) {
      if (first.action.kind === ActionKind.crash) continue
      const most = (best?.set.actions.length ?? below) - 1
      if (most === 0) break
      const set = this.sets.growFrom(first, possible, most, followed, configuration, network)
      const ample = set && this.#asAmpleSet(set, provisosOf)
      if (!ample) continue
      if (!dependsOnPredicateReads(ample)) best = ample
      else if (!uncertain || set.actions.length < uncertain.set.actions.length) uncertain = ample
    }
    return best ?? uncertain ?? this.#bestFromUsedLinks(possible, provisosOf)
  }

  #bestFromUsedLinks(possible: readonly NodeAction[], provisosOf: ProvisoActionsOf): AmpleSet | undefined {
    const sets = this.links?.sets(possible, this.successors.configuration, this.sets.actions) ?? []
    return firstResult(sets, (set) => this.#asAmpleSet(set, provisosOf))
  }

  /**
   * Merges two ample sets that have the same actions into a single set, valid in the states of both under the current
   * budgets and partition. Returns `undefined` if the merged set cannot be proved sound.
   */
  joined({ set, proviso }: AmpleSet, other: AmpleSet): AmpleSet | undefined {
    const joined = this.sets.joined(set, other.set, this.successors.configuration[this.model.nodes.length])
    const isProviso = ({ node, action }: NodeAction) => node === proviso?.node && action === proviso.action
    return joined && this.#asAmpleSet(joined, (each) => (proviso && isProviso(each) ? [proviso] : []))
  }

  /** Passes the successors of `actions` to a sink, including the loss and duplication of each delivered message. */
  expand(actions: readonly NodeAction[], sink: SuccessorSink): void {
    const { nodes, localStates, mailboxes } = this.model
    const { configuration, network } = this.successors
    let more = true
    for (let node = 0; more && node < nodes.length; node++) {
      const wanted = actions.filter((each) => each.node === node).map(({ action }) => action)
      if (wanted.length === 0) continue
      const local = configuration[node]
      const mailbox = network[node]
      const isWanted = (kind: number, a: number, b: number) =>
        wanted.some((action) => {
          if (!isAboutMessage(kind)) {
            const of =
              kind === ActionKind.timer ? localStates.all[local].timers[b].number : kind === ActionKind.input ? b : 0
            return action.kind === kind && action.of === of
          }
          return action.kind === ActionKind.deliver && action.of === a && mailboxes.deliverable(mailbox, b)
        })
      this.successors.expandNode(node, {
        successor: (kind, a, b, step) => {
          if (isWanted(kind, a, indexIn(b))) more = sink.successor(kind, a, b, step)
          return more
        },
      })
    }
  }

  /** Checks the remaining ample-set conditions on a persistent set. @returns `undefined` if a condition fails */
  #asAmpleSet(set: PersistentSet, provisosOf: ProvisoActionsOf): AmpleSet | undefined {
    // An ample set selects one successor per action, so it cannot contain an action with several outcomes.
    const chooses = ({ node, action }: NodeAction) =>
      set.locals[node].some((at) => this.sets.actions.hasSeveralOutcomes(at, action))
    if (set.actions.some(chooses)) return undefined
    const hasObservers = this.model.observers.all.length > 0
    const isObserved = ({ node, action }: NodeAction) =>
      set.locals[node].some((at) => this.sets.actions.isObserved(at, action))
    if (hasObservers && set.actions.some(isObserved)) return undefined
    const hiddenFromBound: ActionEffect[] = []
    if (this.bound.hasPredicates) {
      for (const each of set.actions) {
        const changes = this.bound.invisibleChanges(each, set.locals)
        if (!changes) return undefined
        hiddenFromBound.push(...changes)
      }
    }
    const isProgress = ({ node, action }: NodeAction) =>
      action.kind !== ActionKind.crash && !set.locals[node].some((at) => this.sets.actions.isIdle(at, action))
    if (!this.properties.hasPredicates && !hasObservers && !this.bound.hasPredicates && !this.links)
      return set.actions.some(isProgress) ? { set, hiddenFromProperties: [], hiddenFromBound } : undefined
    for (const each of set.actions) {
      if (!isProgress(each)) continue
      for (const proviso of provisosOf(each)) {
        const { properties } = this
        const hiddenFromProperties = proviso.isLoss
          ? properties.invisibleLossChanges(each.node, set.locals)
          : properties.invisibleChanges(each, set.locals)
        if (hiddenFromProperties) return { set, proviso, hiddenFromProperties, hiddenFromBound }
      }
    }
    return undefined
  }

  /**
   * The ways in which an action satisfies the cycle proviso. With unbounded loss, losing a message can stand in for
   * delivering it. Other faults cannot, because spending their budget may disable later faults.
   */
  #provisoActions(each: NodeAction, isOpen: () => boolean): ProvisoAction[] {
    const provisos: ProvisoAction[] = []
    this.expand([each], {
      successor: (kind) => {
        const isLoss = kind === ActionKind.lose && this.#hasUnboundedLoss
        if ((isLoss || kind === each.action.kind) && isOpen()) provisos.push({ ...each, isLoss })
        return true
      },
    })
    return provisos
  }
}
