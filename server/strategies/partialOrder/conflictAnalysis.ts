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

/** A set of states: those in which each node has one of the listed local states, and only listed incoming messages. */
export interface StateRegion {
  readonly locals: readonly (readonly number[])[]
  readonly messages: readonly (readonly number[])[]
}

/** Cost of a step that misses the cache, so that a machine has to run. */
const cacheMissEffort = 10
/** Give up beyond this many pending timers: a machine that keeps setting timers has infinitely many local states. */
const maxTimers = 30

export class ConflictAnalysis {
  /** For each node: the local states, each with the event that led to it; `undefined` for the first ones. */
  readonly #locals: Map<number, LocalEvent | undefined>[] = []
  /** For each node: the messages to it, each with the event that sent it; `undefined` if it is in flight already. */
  readonly #messages: Map<number, LocalEvent | undefined>[] = []
  /** Steps that are possible while the actions wait. */
  readonly steps: LocalEvent[] = []
  readonly #waiting: LocalAction[][]
  readonly #worklist: { readonly node: number; readonly local?: number; readonly message?: number }[] = []
  /** Whether the network is a lossy set, where it matters if an equal message is sent before or after a loss. */
  readonly #isLossySet: boolean
  #tried = 0
  readonly #computedBefore: number
  #isEndless = false
  #conflict: LocalEvent | undefined

  constructor(
    readonly actions: LocalActions,
    readonly waiting: readonly NodeAction[],
    readonly mayCrash: readonly boolean[],
    /** States from which the analysis starts. The waiting actions must be enabled in them. */
    start: StateRegion,
    readonly environment: number,
    /**
     * Largest {@link effort}. A limit is necessary because a machine that counts has infinitely many local states.
     */
    readonly maxEffort: number,
  ) {
    const { nodes, mailboxes, localStates } = actions.model
    this.#computedBefore = localStates.computed
    this.#isLossySet = mailboxes.discipline === 'set' && actions.model.environment.at(environment, slot.loss) !== 0
    this.#waiting = nodes.map((_, node) => waiting.filter((each) => each.node === node).map(({ action }) => action))
    nodes.forEach((_, node) => {
      this.#locals.push(new Map())
      this.#messages.push(new Map())
      for (const local of start.locals[node]) this.#reach(node, local, undefined)
      for (const envelope of start.messages[node]) this.#send(envelope, undefined)
    })
  }

  /** Number of actions tried, plus {@link cacheMissEffort} for each step in which a machine had to run. */
  get effort(): number {
    return this.#tried + cacheMissEffort * (this.actions.model.localStates.computed - this.#computedBefore)
  }

  /** All states reachable while the actions wait. No step leaves this region, so the result holds throughout it. */
  get region(): StateRegion {
    return {
      locals: this.#locals.map((locals) => [...locals.keys()]),
      messages: this.#messages.map((messages) => [...messages.keys()]),
    }
  }

  /**
   * Explores all actions outside the waiting set.
   *
   * @returns the first that does not commute with a waiting action; `undefined` if none; `unknown` if there are too
   * many local states, or if a machine throws in a local state that may be unreachable
   */
  findConflict(): LocalEvent | 'unknown' | undefined {
    const { actions } = this
    try {
      for (let next = this.#worklist.pop(); next !== undefined; next = this.#worklist.pop()) {
        const { node, local, message } = next
        if (local !== undefined) {
          for (const action of actions.own(local, this.environment, this.mayCrash[node]))
            this.#take({ node, local, action })
        }
        for (const at of local === undefined ? [...this.#locals[node].keys()] : [local]) {
          if (this.effort > this.maxEffort) return 'unknown'
          for (const envelope of message === undefined ? [...this.#messages[node].keys()] : [message])
            this.#take({ node, local: at, action: actions.of(ActionKind.deliver, envelope) })
        }
        if (this.#conflict) return this.#conflict
        if (this.#isEndless) return 'unknown'
      }
      return this.#waitingMaySendAgain() ? 'unknown' : undefined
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
    const before = (isDelivery ? this.#messages[node].get(action.of) : undefined) ?? this.#locals[node].get(local)
    if (before) return this.enabledCauseOf(before, possible)
    // The message is queued behind another one on its link.
    return isDelivery
      ? possible.find((each) => each.node === node && this.#isOfSameLink(each.action, action))
      : undefined
  }

  #reach(node: number, local: number, by: LocalEvent | undefined): void {
    if (this.#locals[node].has(local)) return
    this.#locals[node].set(local, by)
    if (this.actions.model.localStates.all[local].timers.length > maxTimers) this.#isEndless = true
    this.#worklist.push({ node, local })
  }

  #send(envelope: number, by: LocalEvent | undefined): void {
    const { to } = this.actions.model.envelopes.all[envelope]
    if (this.#messages[to].has(envelope) || !this.actions.entersNetwork(envelope)) return
    this.#messages[to].set(envelope, by)
    this.#worklist.push({ node: to, message: envelope })
  }

  #take(event: LocalEvent): void {
    const { node, local, action } = event
    if (this.#conflict || this.#waits(node, action)) return
    this.#tried++
    const { actions } = this
    const isCrash = action.kind === ActionKind.crash
    const outcomes = actions.outcomes(local, action)
    if (!isCrash && outcomes.length === 0) return
    if (
      this.#sharesBudget(action) ||
      this.#waiting[node].some((each) => !actions.commute(local, each, action)) ||
      (this.#isLossySet && outcomes.some(({ sent }) => sent.some((envelope) => this.#isWaiting(envelope))))
    ) {
      this.#conflict = event
      return
    }
    this.steps.push(event)
    if (isCrash) for (const next of actions.after(local, action)) this.#reach(node, next, event)
    for (const { next, sent } of outcomes) {
      this.#reach(node, next, event)
      for (const envelope of sent) this.#send(envelope, event)
    }
  }

  #isWaiting(envelope: number): boolean {
    const { to } = this.actions.model.envelopes.all[envelope]
    return this.#waiting[to].some(({ kind, of }) => kind === ActionKind.deliver && of === envelope)
  }

  /** In a lossy network that is a set, may a waiting action send a message that may already be in flight? */
  #waitingMaySendAgain(): boolean {
    const { actions } = this
    if (!this.#isLossySet) return false
    return this.waiting.some(({ node, action }) =>
      [...this.#locals[node].keys()].some((local) => {
        const sent = actions.outcomes(local, action).flatMap((step) => step.sent)
        return sent.some((envelope) => this.#messages[actions.model.envelopes.all[envelope].to].has(envelope))
      }),
    )
  }

  /** Whether an action is held back: it is in the waiting set, or behind a waiting message in a FIFO queue. */
  #waits(node: number, action: LocalAction): boolean {
    return this.#waiting[node].some((each) => each === action || this.#isOfSameLink(each, action))
  }

  /** Are both actions deliveries from one queue of a FIFO network? The receiver must be the same. */
  #isOfSameLink(one: LocalAction, other: LocalAction): boolean {
    const { mailboxes, envelopes } = this.actions.model
    const areDeliveries = one.kind === ActionKind.deliver && other.kind === ActionKind.deliver
    if (mailboxes.discipline !== 'fifo' || !areDeliveries) return false
    return envelopes.all[one.of].from === envelopes.all[other.of].from
  }

  /** Whether an action spends the same finite budget as a waiting one, and so could disable it. */
  #sharesBudget(action: LocalAction): boolean {
    const budget = this.actions.budgetOf(action)
    return budget !== undefined && this.waiting.some((each) => this.actions.budgetOf(each.action) === budget)
  }
}
