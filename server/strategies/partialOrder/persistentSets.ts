/**
 * Finds actions that may be explored before all others: a persistent set (Godefroid, "Partial-Order Methods for the
 * Verification of Concurrent Systems", 1996). Of any run, the first action that is in the set can also come first of
 * all. If a run has none of them, it is still possible after each of them that is no fault.
 *
 * Actions of different nodes only meet in mailboxes and budgets. Each node has its own local state, and a sent message
 * goes into a multiset, a set or to the end of its link's queue, where it disturbs neither the receiver nor other
 * senders. So an action depends on
 *
 * - other actions of its own node, present or future, unless {@link LocalActions.commute} shows that their order does
 *   not matter,
 * - an input or a timer that spends the same bounded budget,
 * - the loss and the copy of a message, if it is the delivery of this message. They belong to the set, too.
 *
 * Faults share budgets, and a partition can hold up a delivery. But a run that contains them spends the same in any
 * order, and a partition can always heal. So they are no obstacle.
 *
 * A set begins with one action. {@link Reach} follows all others. If one of them is in conflict with the set, the
 * action that has to come before this conflict joins the set, and all is followed again.
 */

import { savesTooLittle } from '../../engine/search/reductions/refusal.js'
import { ActionKind, type Model, mayHit, slot } from '../../engine/semantics/index.js'
import { LocalActions } from './localActions.js'
import { type Event, type NodeAction, Reach, type Region } from './reach.js'
import { lossesMatter, refusePartialOrder } from './refusal.js'

/**
 * Limits on {@link Reach.effort}: `once` for one attempt; for all together, `first` plus `more` for each state in which
 * a set was taken. So a protocol without independent steps costs little.
 */
const maxEffort = { once: 3000, first: 2000, more: 1500 }
/** Limit on {@link Reach.effort} for joining two regions. It is high, because a join saves many later attempts. */
const effortToJoin = 20_000
/** Above this many nodes, the effort limits grow quadratically, because every node may hear from every other. */
const fewNodes = 8

/**
 * Persistent set. Its region has the states that are possible while no action of the set happens, and the set is
 * persistent in all of them. Lists are empty if they are unknown.
 */
export interface PersistentSet extends Region {
  readonly actions: readonly NodeAction[]
  /** Steps of nodes that are possible while no action of the set happens. */
  readonly steps: readonly Event[]
  /** True for a set from `UsedLinks`. Its steps are unknown. */
  readonly isOfLinks?: true
}

export class PersistentSets {
  readonly actions: LocalActions
  readonly #mayCrash: readonly boolean[]
  /** Sum of {@link Reach.effort}. */
  #effort = 0
  /** Factor on the effort limits; above 1 if there are more than {@link fewNodes} nodes. */
  readonly #scale: number

  /** @throws ReductionRefused if the order of independent steps may matter in the model */
  constructor(readonly model: Model) {
    refusePartialOrder(model)
    // The author need not have asked for these losses, so they are no reason for an error.
    if (model.losses.areAny) throw savesTooLittle(lossesMatter)
    this.actions = new LocalActions(model)
    this.#scale = Math.max(1, (model.nodes.length / fewNodes) ** 2)
    const { crash } = model.protocol.faults
    this.#mayCrash = model.nodes.map((node) => crash !== undefined && mayHit(crash.nodes, node))
  }

  /** Possible actions of single nodes, except that losses and copies belong to the delivery of the same message. */
  possible(configuration: Int32Array, network: Int32Array): NodeAction[] {
    const { actions, model } = this
    const environment = configuration[model.nodes.length]
    const inForce = model.environment.at(environment, slot.partition)
    const isCut = (envelope: number, to: number) =>
      inForce > 0 && model.partitions[inForce - 1].blocks(model.envelopes.all[envelope].from, to)
    return model.nodes.flatMap((_, node) => {
      const local = configuration[node]
      const deliveries = actions
        .messages(network[node], true)
        .filter((envelope) => !isCut(envelope, node))
        .map((envelope) => actions.of(ActionKind.deliver, envelope))
        .filter((action) => actions.step(local, action))
      return [...deliveries, ...actions.own(local, environment, this.#mayCrash[node])].map((action) => ({
        node,
        action,
      }))
    })
  }

  /**
   * Finds a persistent set that contains the action `first`.
   *
   * @param possible result of {@link possible}
   * @param most largest size of the set
   * @param taken number of states in which a set was taken
   * @returns `undefined` if none is found
   */
  around(
    first: NodeAction,
    possible: readonly NodeAction[],
    most: number,
    taken: number,
    configuration: Int32Array,
    network: Int32Array,
  ): PersistentSet | undefined {
    const waiting: NodeAction[] = []
    const { nodes } = this.model
    const start: Region = {
      locals: nodes.map((_, node) => [configuration[node]]),
      messages: nodes.map((_, node) => this.actions.messages(network[node])),
    }
    let next: NodeAction | undefined = first
    while (next && waiting.length < most && !this.isTooLaborious(taken)) {
      waiting.push(next)
      const effort = Math.min(maxEffort.once * this.#scale, this.#effortLeft(taken))
      const reach = new Reach(this.actions, waiting, this.#mayCrash, start, configuration[nodes.length], effort)
      const end = reach.follow()
      this.#effort += reach.effort
      if (end === undefined) return { actions: waiting, ...reach.region, steps: reach.steps }
      next = end === 'unknown' ? undefined : reach.beginningOf(end, possible)
    }
    return undefined
  }

  /**
   * Extends a persistent set to a region that covers both its own and `other`.
   *
   * @returns `undefined` if its actions are not persistent there, or if this is unknown
   */
  joined({ actions, ...one }: PersistentSet, other: Region, environment: number): PersistentSet | undefined {
    const start: Region = {
      locals: one.locals.map((locals, node) => [...locals, ...other.locals[node]]),
      messages: one.messages.map((messages, node) => [...messages, ...other.messages[node]]),
    }
    const reach = new Reach(this.actions, actions, this.#mayCrash, start, environment, effortToJoin * this.#scale)
    return reach.follow() === undefined ? { actions, ...reach.region, steps: reach.steps } : undefined
  }

  /** Did the search for sets take too much effort? Then it finds no more of them. */
  isTooLaborious(taken: number): boolean {
    return this.#effortLeft(taken) < 0
  }

  #effortLeft(taken: number): number {
    return (maxEffort.first + maxEffort.more * taken) * this.#scale - this.#effort
  }
}

// Finds persistent sets in a fifo network without following other nodes. If a message is ready on each link to a node,
// nothing that others send can come before one of these. So the actions that the node may take now are all that it can
// take first. {@link Reach} often cannot show this, because it lets messages arrive in any order, and gets lost.
//
// The links are those on which some step has sent a message so far. That is enough if no action is postponed for ever:
// up to the first message on another link, every run has the sets as they were taken, so the search comes to the step that
// sends it, as it would to a state that decides a property. Then the sets of the receiver are no longer {@link isSound}.

export class UsedLinks {
  /** For each node: a bit for each node that has sent to it. */
  readonly #senders: number[]
  /** Number of envelopes whose links are in `#senders`. */
  #envelopes = 0

  constructor(readonly model: Model) {
    this.#senders = model.nodes.map(() => 0)
  }

  /** Has a step used a new link since the last call? */
  hasGrown(): boolean {
    const { all } = this.model.envelopes
    let grew = false
    for (; this.#envelopes < all.length; this.#envelopes++) {
      const { from, to } = all[this.#envelopes]
      grew ||= (this.#senders[to] & (1 << from)) === 0
      this.#senders[to] |= 1 << from
    }
    return grew
  }

  /** Sets of all actions of one node, the smallest first. @param possible all actions that are possible now */
  sets(possible: readonly NodeAction[], configuration: Int32Array, known: LocalActions): PersistentSet[] {
    const { nodes } = this.model
    const sharesBudget = ({ action }: NodeAction) => known.budgetOf(action) !== undefined
    const sets = nodes.map((_, node): PersistentSet => {
      const actions = possible.filter((each) => each.node === node)
      const locals = nodes.map((_, other) => (other === node ? [configuration[node]] : []))
      return { actions, locals, messages: [], steps: [], isOfLinks: true }
    })
    return sets
      .filter(({ actions }) => actions.length > 0 && actions.length < possible.length && !actions.some(sharesBudget))
      .filter((set) => this.isSound(set))
      .sort((one, other) => one.actions.length - other.actions.length)
  }

  /** Does a set from {@link sets} deliver a message from every used link to its node? */
  isSound({ actions }: PersistentSet): boolean {
    let missing = this.#senders[actions[0].node]
    for (const { action } of actions) {
      if (action.kind === ActionKind.deliver) missing &= ~(1 << this.model.envelopes.all[action.of].from)
    }
    return missing === 0
  }
}
