/**
 * Over-approximates what nodes can do while a candidate persistent set waits. Each node's local states are explored
 * separately, against the messages in flight and all that any node can send. For simplicity, every message may arrive
 * at any time and repeatedly.
 */
import { ActionKind, slot } from '../../engine/semantics/index.js'
import type { LocalAction, LocalActions } from './localActions.js'

export interface NodeAction {
  readonly node: number
  readonly action: LocalAction
}

/** An action, with the local state in which its node takes it. */
export interface LocalEvent extends NodeAction {
  readonly local: number
}

/** A set of global states, given by the local states and the incoming messages that each node may have. */
export interface StateRegion {
  readonly locals: readonly (readonly number[])[]
  readonly messages: readonly (readonly number[])[]
}

/** Cost of a step that misses the cache, so that a machine has to run. */
const cacheMissEffort = 10
/** Give up beyond this many pending timers: a machine that keeps setting timers has infinitely many local states. */
const maxPendingTimers = 30

export class ConflictAnalysis {
  /** By node, the local states reached, each with the event that led to it; `undefined` for a starting state. */
  readonly #localStates: Map<number, LocalEvent | undefined>[] = []
  /** By node, the messages to it, each with the event that sent it; `undefined` if it was in flight at the start. */
  readonly #seenMessages: Map<number, LocalEvent | undefined>[] = []
  /** The local steps that are possible without taking any action of the candidate set. */
  readonly steps: LocalEvent[] = []
  readonly #heldActions: LocalAction[][]
  readonly #worklist: { readonly node: number; readonly local?: number; readonly message?: number }[] = []
  /** Whether the network is a lossy set, in which resending a message does not commute with losing it. */
  readonly #isLossySet: boolean
  #actionsTried = 0
  readonly #cacheMissesBefore: number
  #hasTooManyTimers = false
  #conflict: LocalEvent | undefined

  constructor(
    readonly actions: LocalActions,
    readonly waiting: readonly NodeAction[],
    readonly mayCrash: readonly boolean[],
    /** The states from which the analysis starts. The candidate set's actions must be enabled in all of them. */
    start: StateRegion,
    readonly environment: number,
    /** The limit on {@link effort}, without which a machine with a counter would be explored forever. */
    readonly maxEffort: number,
  ) {
    const { nodes, mailboxes, localStates } = actions.model
    this.#cacheMissesBefore = localStates.computed
    this.#isLossySet = mailboxes.discipline === 'set' && actions.model.environment.at(environment, slot.loss) !== 0
    this.#heldActions = nodes.map((_, node) => waiting.filter((each) => each.node === node).map(({ action }) => action))
    nodes.forEach((_, node) => {
      this.#localStates.push(new Map())
      this.#seenMessages.push(new Map())
      for (const local of start.locals[node]) this.#addLocalState(node, local, undefined)
      for (const envelope of start.messages[node]) this.#addMessage(envelope, undefined)
    })
  }

  /** Number of actions tried, plus {@link cacheMissEffort} for each step in which a machine had to run. */
  get effort(): number {
    return this.#actionsTried + cacheMissEffort * (this.actions.model.localStates.computed - this.#cacheMissesBefore)
  }

  /** All states reachable without taking an action of the candidate set. The analysis holds in each of them. */
  get region(): StateRegion {
    return {
      locals: this.#localStates.map((locals) => [...locals.keys()]),
      messages: this.#seenMessages.map((messages) => [...messages.keys()]),
    }
  }

  /**
   * Explores all actions outside the candidate set.
   *
   * @returns the first event that does not commute with an action of the set; `undefined` if all commute; `unknown` if
   * there are too many local states, or if a machine throws in a local state that may be unreachable
   */
  findConflict(): LocalEvent | 'unknown' | undefined {
    const { actions } = this
    try {
      for (let next = this.#worklist.pop(); next !== undefined; next = this.#worklist.pop()) {
        const { node, local, message } = next
        if (local !== undefined) {
          for (const action of actions.own(local, this.environment, this.mayCrash[node]))
            this.#exploreEvent({ node, local, action })
        }
        for (const at of local === undefined ? [...this.#localStates[node].keys()] : [local]) {
          if (this.effort > this.maxEffort) return 'unknown'
          for (const envelope of message === undefined ? [...this.#seenMessages[node].keys()] : [message])
            this.#exploreEvent({ node, local: at, action: actions.of(ActionKind.deliver, envelope) })
        }
        if (this.#conflict) return this.#conflict
        if (this.#hasTooManyTimers) return 'unknown'
      }
      return this.#heldActionMayResend() ? 'unknown' : undefined
    } catch {
      return 'unknown'
    }
  }

  /**
   * Traces a future step back to the enabled action that leads to it; `undefined` if none is found.
   *
   * @param possible all enabled actions
   */
  enabledCauseOf(event: LocalEvent, possible: readonly NodeAction[]): NodeAction | undefined {
    const { node, action, local } = event
    const now = possible.find((each) => each.node === node && each.action === action)
    if (now) return now
    const isDelivery = action.kind === ActionKind.deliver
    const before =
      (isDelivery ? this.#seenMessages[node].get(action.of) : undefined) ?? this.#localStates[node].get(local)
    if (before) return this.enabledCauseOf(before, possible)
    // The message is queued behind another message on its link, so the cause is the delivery of that link's head.
    return isDelivery
      ? possible.find((each) => each.node === node && this.#areOnSameLink(each.action, action))
      : undefined
  }

  #addLocalState(node: number, local: number, by: LocalEvent | undefined): void {
    if (this.#localStates[node].has(local)) return
    this.#localStates[node].set(local, by)
    if (this.actions.model.localStates.all[local].timers.length > maxPendingTimers) this.#hasTooManyTimers = true
    this.#worklist.push({ node, local })
  }

  #addMessage(envelope: number, by: LocalEvent | undefined): void {
    const { to } = this.actions.model.envelopes.all[envelope]
    if (this.#seenMessages[to].has(envelope) || !this.actions.entersNetwork(envelope)) return
    this.#seenMessages[to].set(envelope, by)
    this.#worklist.push({ node: to, message: envelope })
  }

  #exploreEvent(event: LocalEvent): void {
    const { node, local, action } = event
    if (this.#conflict || this.#isHeldBack(node, action)) return
    this.#actionsTried++
    const { actions } = this
    const isCrash = action.kind === ActionKind.crash
    const outcomes = actions.outcomes(local, action)
    if (!isCrash && outcomes.length === 0) return
    if (
      this.#sharesBudget(action) ||
      this.#heldActions[node].some((each) => !actions.commute(local, each, action)) ||
      (this.#isLossySet && outcomes.some(({ sent }) => sent.some((envelope) => this.#isDeliveryHeld(envelope))))
    ) {
      this.#conflict = event
      return
    }
    this.steps.push(event)
    if (isCrash) for (const next of actions.after(local, action)) this.#addLocalState(node, next, event)
    for (const { next, sent } of outcomes) {
      this.#addLocalState(node, next, event)
      for (const envelope of sent) this.#addMessage(envelope, event)
    }
  }

  #isDeliveryHeld(envelope: number): boolean {
    const { to } = this.actions.model.envelopes.all[envelope]
    return this.#heldActions[to].some(({ kind, of }) => kind === ActionKind.deliver && of === envelope)
  }

  /** Whether the network is a lossy set, and an action of the candidate set may resend a message that is in flight. */
  #heldActionMayResend(): boolean {
    const { actions } = this
    if (!this.#isLossySet) return false
    return this.waiting.some(({ node, action }) =>
      [...this.#localStates[node].keys()].some((local) => {
        const sent = actions.outcomes(local, action).flatMap((step) => step.sent)
        return sent.some((envelope) => this.#seenMessages[actions.model.envelopes.all[envelope].to].has(envelope))
      }),
    )
  }

  /** Whether an action is held back: it is in the candidate set, or behind one of the set's messages on a FIFO link. */
  #isHeldBack(node: number, action: LocalAction): boolean {
    return this.#heldActions[node].some((each) => each === action || this.#areOnSameLink(each, action))
  }

  /** Whether two actions of the same node both deliver from the same FIFO link. */
  #areOnSameLink(one: LocalAction, other: LocalAction): boolean {
    const { mailboxes, envelopes } = this.actions.model
    const areDeliveries = one.kind === ActionKind.deliver && other.kind === ActionKind.deliver
    if (mailboxes.discipline !== 'fifo' || !areDeliveries) return false
    return envelopes.all[one.of].from === envelopes.all[other.of].from
  }

  /** Whether an action spends the same finite budget as an action of the candidate set, and so could disable it. */
  #sharesBudget(action: LocalAction): boolean {
    const budget = this.actions.budgetOf(action)
    return budget !== undefined && this.waiting.some((each) => this.actions.budgetOf(each.action) === budget)
  }
}
