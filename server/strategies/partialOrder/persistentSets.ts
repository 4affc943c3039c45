/**
 * Computes persistent sets (Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996). In
 * any run, the first action from the set can be moved to the front. A run without any of them remains possible after
 * each of them that is not a fault.
 * Actions of different nodes interact only through mailboxes and budgets. Each node has its own local state, and a sent
 * message joins a multiset, a set or the tail of its link's queue, where it affects neither the receiver nor other
 * senders. So an action depends only on:
 *
 * - other actions of its node, present or future, unless {@link LocalActions.commute} shows that they commute;
 * - an input or a timer that spends the same finite budget;
 * - for a delivery, the loss and the duplication of its message, which belong to the set too.
 *
 * Faults share budgets, and a partition can delay a delivery. But a run spends the same budget in any order, and a
 * partition can always heal, so neither is a dependency.
 * A set starts with one action, and {@link ConflictAnalysis} explores all others. If one of them conflicts with the
 * set, the enabled action that leads to the conflict joins the set, and the analysis restarts.
 */

import { lossesMatter, refusePartialOrder } from '../../engine/search/reductions/partialOrder.js'
import { savesTooLittle } from '../../engine/search/reductions/refusal.js'
import { ActionKind, type Model, mayHit, slot } from '../../engine/semantics/index.js'
import { ConflictAnalysis, type LocalEvent, type NodeAction, type StateRegion } from './conflictAnalysis.js'
import { LocalActions } from './localActions.js'

/**
 * Limits on {@link ConflictAnalysis.effort}: `once` for one analysis, and in total `first` plus `more` for each reduced
 * state. Little effort is therefore wasted on a protocol without independent steps.
 */
const maxEffort = { once: 3000, first: 2000, more: 1500 }
/** The effort limit for merging the regions of two persistent sets. It is high because a merge saves many analyses. */
const maxJoinEffort = 20_000
/** Above this many nodes, the effort limits grow quadratically, because every node may send to every other. */
const maxNodesAtBaseEffort = 8

/**
 * A persistent set, with its region: the states that are reachable without taking any of its actions. The set is
 * persistent in all those states. A list of the region is empty if its contents are unknown.
 */
export interface PersistentSet extends StateRegion {
  readonly actions: readonly NodeAction[]
  /** The local steps that can happen without taking any action of the set. */
  readonly steps: readonly LocalEvent[]
  /** Whether the set comes from {@link UsedLinks}, in which case `steps` is unknown and left empty. */
  readonly isFromLinks?: true
}

export class PersistentSets {
  readonly actions: LocalActions
  readonly #mayCrash: readonly boolean[]
  #effortSpent = 0
  /** Factor on the effort limits; above 1 if there are more than {@link maxNodesAtBaseEffort} nodes. */
  readonly #effortLimitFactor: number

  /** @throws ReductionRefused if the order of independent steps may matter in the model */
  constructor(readonly model: Model) {
    refusePartialOrder(model)
    // Losses by crash or partition may be an unchosen default, so drop the reduction instead of reporting an error.
    if (model.losses.areAny) throw savesTooLittle(lossesMatter)
    this.actions = new LocalActions(model)
    this.#effortLimitFactor = Math.max(1, (model.nodes.length / maxNodesAtBaseEffort) ** 2)
    const { crash } = model.protocol.faults
    this.#mayCrash = model.nodes.map((node) => crash !== undefined && mayHit(crash.nodes, node))
  }

  /** The enabled actions of all nodes. A message's loss and duplication count as part of its delivery. */
  enabledActions(configuration: Int32Array, network: Int32Array): NodeAction[] {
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
   * Grows a persistent set from the action `first`.
   *
   * @param possible result of {@link enabledActions}
   * @param most maximum size of the set
   * @param taken number of states reduced so far
   * @returns `undefined` if none is found
   */
  growFrom(
    first: NodeAction,
    possible: readonly NodeAction[],
    most: number,
    taken: number,
    configuration: Int32Array,
    network: Int32Array,
  ): PersistentSet | undefined {
    const waiting: NodeAction[] = []
    const { nodes } = this.model
    const start: StateRegion = {
      locals: nodes.map((_, node) => [configuration[node]]),
      messages: nodes.map((_, node) => this.actions.messages(network[node])),
    }
    let next: NodeAction | undefined = first
    while (next && waiting.length < most && !this.isOverBudget(taken)) {
      waiting.push(next)
      const effort = Math.min(maxEffort.once * this.#effortLimitFactor, this.#effortLeft(taken))
      const reach = new ConflictAnalysis(
        this.actions,
        waiting,
        this.#mayCrash,
        start,
        configuration[nodes.length],
        effort,
      )
      const end = reach.findConflict()
      this.#effortSpent += reach.effort
      if (end === undefined) return { actions: waiting, ...reach.region, steps: reach.steps }
      next = end === 'unknown' ? undefined : reach.enabledCauseOf(end, possible)
    }
    return undefined
  }

  /**
   * Extends a persistent set to a region that covers both its own and `other`.
   *
   * @returns `undefined` if its actions are not persistent there, or if this is unknown
   */
  joined({ actions, ...one }: PersistentSet, other: StateRegion, environment: number): PersistentSet | undefined {
    const start: StateRegion = {
      locals: one.locals.map((locals, node) => [...locals, ...other.locals[node]]),
      messages: one.messages.map((messages, node) => [...messages, ...other.messages[node]]),
    }
    const reach = new ConflictAnalysis(
      this.actions,
      actions,
      this.#mayCrash,
      start,
      environment,
      maxJoinEffort * this.#effortLimitFactor,
    )
    return reach.findConflict() === undefined ? { actions, ...reach.region, steps: reach.steps } : undefined
  }

  /** Whether the effort budget is spent, so that no more sets are sought. */
  isOverBudget(taken: number): boolean {
    return this.#effortLeft(taken) < 0
  }

  #effortLeft(taken: number): number {
    return (maxEffort.first + maxEffort.more * taken) * this.#effortLimitFactor - this.#effortSpent
  }
}

// Finds persistent sets in a FIFO network without analysing other nodes. If every link to a node has a message ready,
// nothing sent later can overtake them, so the node's enabled actions form a persistent set. {@link ConflictAnalysis}
// often cannot show this, because it lets messages arrive in any order.
// Only links that some step has used so far count. That suffices if no action is postponed forever: the sets are valid
// for every run up to its first message on a new link, so the search reaches the step that sends it, just as it would
// reach a state that decides a property. The receiver's sets then fail {@link isSound}.

export class UsedLinks {
  /** By node, a bit set of the nodes that have sent it a message. */
  readonly #senderBitsByNode: number[]
  /** How many of the model's envelopes have been entered into `#senderBitsByNode`. */
  #scannedEnvelopeCount = 0

  constructor(readonly model: Model) {
    this.#senderBitsByNode = model.nodes.map(() => 0)
  }

  /** Records the links of new messages. @returns whether any link was first used since the last call */
  hasGrown(): boolean {
    const { all } = this.model.envelopes
    let grew = false
    for (; this.#scannedEnvelopeCount < all.length; this.#scannedEnvelopeCount++) {
      const { from, to } = all[this.#scannedEnvelopeCount]
      grew ||= (this.#senderBitsByNode[to] & (1 << from)) === 0
      this.#senderBitsByNode[to] |= 1 << from
    }
    return grew
  }

  /** For each node with a message ready on every used link, its enabled actions as a persistent set; smallest first. */
  sets(possible: readonly NodeAction[], configuration: Int32Array, known: LocalActions): PersistentSet[] {
    const { nodes } = this.model
    const sharesBudget = ({ action }: NodeAction) => known.budgetOf(action) !== undefined
    const sets = nodes.map((_, node): PersistentSet => {
      const actions = possible.filter((each) => each.node === node)
      const locals = nodes.map((_, other) => (other === node ? [configuration[node]] : []))
      return { actions, locals, messages: [], steps: [], isFromLinks: true }
    })
    return sets
      .filter(({ actions }) => actions.length > 0 && actions.length < possible.length && !actions.some(sharesBudget))
      .filter((set) => this.isSound(set))
      .sort((one, other) => one.actions.length - other.actions.length)
  }

  /** Whether a set from {@link sets} still delivers a message from every used link to its node. */
  isSound({ actions }: PersistentSet): boolean {
    let missing = this.#senderBitsByNode[actions[0].node]
    for (const { action } of actions) {
      if (action.kind === ActionKind.deliver) missing &= ~(1 << this.model.envelopes.all[action.of].from)
    }
    return missing === 0
  }
}
