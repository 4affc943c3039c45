/**
 * Decides which actions are enough in a state, so that all others can be postponed. An ample set has the actions of a
 * set from {@link PersistentSets} if
 *
 * - one of the actions is progress, unlike a fault or an event that nobody takes, so that no deadlock is missed
 *   (Godefroid 1996, theorem 4.3), and
 * - one of the actions is no fault with a limit, is invisible to all properties and leads to a state that is not
 *   expanded yet, so that no action is postponed for ever (the proviso for breadth-first search of Bošnački, Leue,
 *   Lluch Lafuente, "Partial-Order Reduction for General State Exploring Algorithms", 2009). This is only necessary if
 *   a property has a predicate or an observer, if the model has a bound, or if sets may come from {@link UsedLinks}, and
 * - none of the actions emits anything to an observer, so that a run has the same history if one of them comes first, and
 * - all of the actions are invisible to the bound of the model (`within`), so that a run inside the bound stays inside
 *   if one of them comes first.
 *
 * Proof that no state which decides a property is missed: suppose that a run of some steps leads to such a state. If
 * one of the taken actions is among the steps, it can come first, and the rest of the run is shorter. If none is, the
 * run is still possible after the invisible action, and decides the property, too. That action leads to a state that is
 * expanded later, and since the number of states is finite, this case cannot repeat for ever.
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
import type { PersistentSet, PersistentSets, UsedLinks } from './persistentSets.js'
import type { Change } from './propertyReads.js'
import type { NodeAction } from './reach.js'

/** Actions that are enough in a state. */
export interface AmpleSet {
  readonly set: PersistentSet
  /** Invisible action that leads to a state which is not expanded yet; `undefined` if none is necessary. */
  readonly leader?: Leader
  /** Changes that the properties must not see. */
  readonly unseen: readonly Change[]
  /** Changes that the bound must not see. */
  readonly inside: readonly Change[]
}

/** The action of an ample set that satisfies the cycle proviso, or the loss of that action's message. */
interface Leader extends NodeAction {
  readonly isLoss: boolean
}

type LeadersOf = (action: NodeAction) => readonly Leader[]

/** What some predicates can see of actions. */
export interface Visibility {
  /** Is there a predicate? */
  readonly any: boolean
  /**
   * Is an action invisible, now and after any other actions?
   *
   * @param locals local states that each node may have before the action
   * @returns changes that must stay invisible when the predicates read something new; `undefined` if the action is
   * visible
   */
  unseen(action: NodeAction, locals: PersistentSet['locals']): readonly Change[] | undefined
  /** As {@link unseen}, for the loss of a message to a node. */
  unseenLoss(node: number, locals: PersistentSet['locals']): readonly Change[] | undefined
}

/** Does an ample set hold only as long as the predicates read no new facts of nodes? */
const isUncertain = ({ unseen, inside }: AmpleSet): boolean =>
  [...unseen, ...inside].some(({ before, after }) => before !== after)

/**
 * The reduction is dropped unless it postpones actions in at least one in `share` states. This is tested from `first`
 * states on, or as soon as the search for persistent sets gives up.
 */
const worth = { first: 1000, share: 20 }

export class AmpleSets {
  readonly #losesWithoutLimit: boolean
  /** Number of states for which an ample set was wanted. */
  #states = 0
  /** Number of ample sets from {@link links}. */
  #ofLinks = 0

  /**
   * @param successors holds the state in question
   * @param properties visibility of the properties
   * @param bound visibility of the model's bound
   * @param links further sets, if the visibilities can do without the local states of other nodes
   */
  constructor(
    readonly model: Model,
    readonly successors: Successors,
    readonly sets: PersistentSets,
    readonly properties: Visibility,
    readonly bound: Visibility,
    readonly links?: UsedLinks,
  ) {
    this.#losesWithoutLimit = model.protocol.network.loss === 'unbounded'
  }

  /**
   * Best ample set in the state in the vectors of `successors`: a certain one if possible, with the fewest actions.
   * `undefined` if all actions have to be taken.
   *
   * @param taken number of states in which an ample set was taken
   * @param isOpen is the successor in the vectors a state that is not expanded yet?
   * @throws Restart if the reduction is not worth its effort
   */
  best(taken: number, isOpen: () => boolean): AmpleSet | undefined {
    const followed = Math.max(0, taken - this.#ofLinks)
    this.assertWorth(taken, followed, this.#states++)
    if (this.#hasGivenUp(followed)) return undefined
    const possible = this.sets.possible(this.successors.configuration, this.successors.network)
    const ample = this.bestAround(possible, possible, possible.length, followed, isOpen)
    if (ample?.set.isOfLinks) this.#ofLinks++
    return ample
  }

  /**
   * @param taken number of states in which an ample set was taken
   * @param followed number of those whose ample set was not from {@link links}
   * @param states number of expanded states
   * @throws Restart if the reduction is not worth its effort
   */
  assertWorth(taken: number, followed: number, states: number): void {
    if ((this.#hasGivenUp(followed) || states >= worth.first) && taken * worth.share < states) {
      throw savesTooLittle(
        `it saves too little (it postponed actions in ${number(taken)} of ${plural(states, 'state')})`,
      )
    }
  }

  #hasGivenUp(followed: number): boolean {
    return this.sets.isTooLaborious(followed) && !this.links
  }

  /**
   * As {@link best}, for a caller that keeps the counts.
   *
   * @param firsts actions with which a set may begin, unless it is from {@link links}
   * @param possible all actions that are possible
   * @param below a set that begins with one of `firsts` must have fewer actions than this
   * @param followed see {@link assertWorth}
   */
  bestAround(
    firsts: readonly NodeAction[],
    possible: readonly NodeAction[],
    below: number,
    followed: number,
    isOpen: () => boolean,
  ): AmpleSet | undefined {
    const { configuration, network } = this.successors
    const leadersOf = (each: NodeAction) => this.#leaders(each, isOpen)
    let best: AmpleSet | undefined
    let uncertain: AmpleSet | undefined
    for (const first of firsts) {
      if (first.action.kind === ActionKind.crash) continue
      const most = (best?.set.actions.length ?? below) - 1
      if (most === 0) break
      const set = this.sets.around(first, possible, most, followed, configuration, network)
      const ample = set && this.#ample(set, leadersOf)
      if (!ample) continue
      if (!isUncertain(ample)) best = ample
      else if (!uncertain || set.actions.length < uncertain.set.actions.length) uncertain = ample
    }
    return best ?? uncertain ?? this.#bestOfLinks(possible, leadersOf)
  }

  #bestOfLinks(possible: readonly NodeAction[], leadersOf: LeadersOf): AmpleSet | undefined {
    const sets = this.links?.sets(possible, this.successors.configuration, this.sets.actions) ?? []
    return firstResult(sets, (set) => this.#ample(set, leadersOf))
  }

  /**
   * One ample set for the regions of two that have the same actions and the same leader, in the surroundings of the
   * state in the vectors. `undefined` if none is found.
   */
  joined({ set, leader }: AmpleSet, other: AmpleSet): AmpleSet | undefined {
    const joined = this.sets.joined(set, other.set, this.successors.configuration[this.model.nodes.length])
    const isLeader = ({ node, action }: NodeAction) => node === leader?.node && action === leader.action
    return joined && this.#ample(joined, (each) => (leader && isLeader(each) ? [leader] : []))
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

  /** Ample set of the actions of a persistent set; `undefined` if these actions are not enough. */
  #ample(set: PersistentSet, leadersOf: LeadersOf): AmpleSet | undefined {
    // An ample set names one move for each action, so steps that make choices are only ever postponed.
    const chooses = ({ node, action }: NodeAction) =>
      set.locals[node].some((at) => this.sets.actions.chooses(at, action))
    if (set.actions.some(chooses)) return undefined
    const hasObservers = this.model.observers.all.length > 0
    const isObserved = ({ node, action }: NodeAction) =>
      set.locals[node].some((at) => this.sets.actions.isObserved(at, action))
    if (hasObservers && set.actions.some(isObserved)) return undefined
    const inside: Change[] = []
    if (this.bound.any) {
      for (const each of set.actions) {
        const changes = this.bound.unseen(each, set.locals)
        if (!changes) return undefined
        inside.push(...changes)
      }
    }
    const isProgress = ({ node, action }: NodeAction) =>
      action.kind !== ActionKind.crash && !set.locals[node].some((at) => this.sets.actions.isIdle(at, action))
    if (!this.properties.any && !hasObservers && !this.bound.any && !this.links)
      return set.actions.some(isProgress) ? { set, unseen: [], inside } : undefined
    for (const each of set.actions) {
      if (!isProgress(each)) continue
      for (const leader of leadersOf(each)) {
        const { properties } = this
        const unseen = leader.isLoss
          ? properties.unseenLoss(each.node, set.locals)
          : properties.unseen(each, set.locals)
        if (unseen) return { set, leader, unseen, inside }
      }
    }
    return undefined
  }

  /**
   * An action, if it leads to a state that is not expanded yet. If losses have no limit, the loss of the message can
   * take the place of its delivery. Other faults cannot, because they may prevent later ones.
   */
  #leaders(each: NodeAction, isOpen: () => boolean): Leader[] {
    const leaders: Leader[] = []
    this.expand([each], {
      successor: (kind) => {
        const isLoss = kind === ActionKind.lose && this.#losesWithoutLimit
        if ((isLoss || kind === each.action.kind) && isOpen()) leaders.push({ ...each, isLoss })
        return true
      },
    })
    return leaders
  }
}
