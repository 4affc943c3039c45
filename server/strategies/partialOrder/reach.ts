/**
 * Follows what nodes may do while some actions wait. It follows each node in its local states alone, with the messages
 * in flight and those that the nodes send each other. To be simple, it assumes that each message can arrive at any time,
 * and several times. So it can find too much, but never too little.
 */
import { ActionKind, slot } from '../../engine/semantics/index.js'
import type { LocalAction, LocalActions } from './localActions.js'

export interface NodeAction {
  readonly node: number
  readonly action: LocalAction
}

/** Action in a local state of its node. */
export interface Event extends NodeAction {
  readonly local: number
}

/** Set of states: all in which each node has one of its local states, and only its messages are on their way to it. */
export interface Region {
  readonly locals: readonly (readonly number[])[]
  readonly messages: readonly (readonly number[])[]
}

/** Effort of a step that no state has needed before, so that a machine has to run. */
const effortOfRun = 10
/** Largest number of pending timers. A machine that sets timers again and again has more and more. */
const maxTimers = 30

export class Reach {
  /** For each node: the local states, each with the event that led to it; `undefined` for the first ones. */
  readonly #locals: Map<number, Event | undefined>[] = []
  /** For each node: the messages to it, each with the event that sent it; `undefined` if it is in flight already. */
  readonly #messages: Map<number, Event | undefined>[] = []
  /** Steps that are possible while the actions wait. */
  readonly steps: Event[] = []
  readonly #waiting: LocalAction[][]
  readonly #open: { readonly node: number; readonly local?: number; readonly message?: number }[] = []
  /**
   * Is the network a set that can lose messages? Then it matters whether an equal message is sent before or after the
   * loss.
   */
  readonly #forgets: boolean
  #tried = 0
  readonly #computedBefore: number
  #isEndless = false
  #conflict: Event | undefined

  constructor(
    readonly actions: LocalActions,
    readonly waiting: readonly NodeAction[],
    readonly mayCrash: readonly boolean[],
    /** States from which the analysis starts. The waiting actions must be enabled in them. */
    start: Region,
    readonly environment: number,
    /**
     * Largest {@link effort}. A limit is necessary because a machine that counts has infinitely many local states.
     */
    readonly maxEffort: number,
  ) {
    const { nodes, mailboxes, localStates } = actions.model
    this.#computedBefore = localStates.computed
    this.#forgets = mailboxes.discipline === 'set' && actions.model.environment.at(environment, slot.loss) !== 0
    this.#waiting = nodes.map((_, node) => waiting.filter((each) => each.node === node).map(({ action }) => action))
    nodes.forEach((_, node) => {
      this.#locals.push(new Map())
      this.#messages.push(new Map())
      for (const local of start.locals[node]) this.#reach(node, local, undefined)
      for (const envelope of start.messages[node]) this.#send(envelope, undefined)
    })
  }

  /** Number of actions tried, plus {@link effortOfRun} for each step in which a machine had to run. */
  get effort(): number {
    return this.#tried + effortOfRun * (this.actions.model.localStates.computed - this.#computedBefore)
  }

  /** All states that are possible while the actions wait. No step leaves this region, so the result holds in all of it. */
  get region(): Region {
    return {
      locals: this.#locals.map((locals) => [...locals.keys()]),
      messages: this.#messages.map((messages) => [...messages.keys()]),
    }
  }

  /**
   * Follows all actions that do not wait.
   *
   * @returns the first one whose order with a waiting action matters; `undefined` if there is none; `unknown` if there
   * are too many local states, or if a machine fails in a local state that it may never reach
   */
  follow(): Event | 'unknown' | undefined {
    const { actions } = this
    try {
      for (let next = this.#open.pop(); next !== undefined; next = this.#open.pop()) {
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
   * Action that is possible now and has to come before an event; `undefined` if none is found.
   *
   * @param possible all actions that are possible now
   */
  beginningOf(event: Event, possible: readonly NodeAction[]): NodeAction | undefined {
    const { node, action, local } = event
    const now = possible.find((each) => each.node === node && each.action === action)
    if (now) return now
    const isDelivery = action.kind === ActionKind.deliver
    const before = (isDelivery ? this.#messages[node].get(action.of) : undefined) ?? this.#locals[node].get(local)
    if (before) return this.beginningOf(before, possible)
    // The message waits behind another one.
    return isDelivery
      ? possible.find((each) => each.node === node && this.#isOfSameLink(each.action, action))
      : undefined
  }

  #reach(node: number, local: number, by: Event | undefined): void {
    if (this.#locals[node].has(local)) return
    this.#locals[node].set(local, by)
    if (this.actions.model.localStates.all[local].timers.length > maxTimers) this.#isEndless = true
    this.#open.push({ node, local })
  }

  #send(envelope: number, by: Event | undefined): void {
    const { to } = this.actions.model.envelopes.all[envelope]
    if (this.#messages[to].has(envelope) || !this.actions.arrives(envelope)) return
    this.#messages[to].set(envelope, by)
    this.#open.push({ node: to, message: envelope })
  }

  #take(event: Event): void {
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
      (this.#forgets && outcomes.some(({ sent }) => sent.some((envelope) => this.#isWaiting(envelope))))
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
    if (!this.#forgets) return false
    return this.waiting.some(({ node, action }) =>
      [...this.#locals[node].keys()].some((local) => {
        const sent = actions.outcomes(local, action).flatMap((step) => step.sent)
        return sent.some((envelope) => this.#messages[actions.model.envelopes.all[envelope].to].has(envelope))
      }),
    )
  }

  /** Does an action wait? In a fifo network, a waiting message also holds up those behind it. */
  #waits(node: number, action: LocalAction): boolean {
    return this.#waiting[node].some((each) => each === action || this.#isOfSameLink(each, action))
  }

  /** Are both actions deliveries from one queue of a fifo network? The receiver must be the same. */
  #isOfSameLink(one: LocalAction, other: LocalAction): boolean {
    const { mailboxes, envelopes } = this.actions.model
    const areDeliveries = one.kind === ActionKind.deliver && other.kind === ActionKind.deliver
    if (mailboxes.discipline !== 'fifo' || !areDeliveries) return false
    return envelopes.all[one.of].from === envelopes.all[other.of].from
  }

  /** Does an action spend the bounded budget of a waiting one? Then it could make the other one impossible. */
  #sharesBudget(action: LocalAction): boolean {
    const budget = this.actions.budgetOf(action)
    return budget !== undefined && this.waiting.some((each) => this.actions.budgetOf(each.action) === budget)
  }
}
