/**
 * The actions of single nodes, and whether two actions of one node commute. Nothing is assumed about machines: both
 * orders are executed and compared, using the search's step cache.
 */
import { PairMemo } from '../../engine/interning/index.js'
import { ContentOrder } from '../../engine/search/leastPaths.js'
import { NumberedPairs } from '../../engine/search/reductions/numbered.js'
import {
  ActionKind,
  isFailure,
  isProgress,
  type Model,
  nowhere,
  outcomesOf,
  type Step,
  slot,
} from '../../engine/semantics/index.js'

/** An action of one node. It keeps its identity while other actions change the node's local state. */
export interface LocalAction {
  readonly number: number
  readonly kind: number
  /** The id of the action's message, timer or input; 0 for a crash or a restart. */
  readonly of: number
}

/** Thrown if a message starts or stops a node, an effect that {@link LocalActions} cannot describe. */
class UnknownEffect extends Error {}

export class LocalActions {
  readonly #actionIds = new NumberedPairs()
  readonly #actionsById: LocalAction[] = []
  readonly #actionPairIds = new NumberedPairs()
  /** Cache by local state and action pair: 1 if the two actions commute, otherwise 0. */
  readonly #commutesCache = new PairMemo()
  /** Index of each timer's budget in the environment's state, by timer id. */
  readonly #timerBudgetSlots: (number | undefined)[] = []
  readonly #keepsUnhandled: boolean
  readonly #contentOrder: ContentOrder

  constructor(readonly model: Model) {
    this.#keepsUnhandled = model.protocol.network.unhandled === 'keep'
    this.#contentOrder = new ContentOrder(model)
  }

  of(kind: number, of: number): LocalAction {
    const number = this.#actionIds.of(kind, of)
    this.#actionsById[number] ??= { number, kind, of }
    return this.#actionsById[number]
  }

  /** Step of a non-crash action in a local state, possibly with several outcomes; `undefined` if it is disabled. */
  step(local: number, { kind, of }: LocalAction): Step | undefined {
    const { localStates, envelopes } = this.model
    const { up, isSending, timers } = localStates.all[local]
    if (kind === ActionKind.restart) return up ? undefined : localStates.restart(local)
    if (!up) return undefined
    if (kind === ActionKind.timer) {
      return localStates.onTimers(local)[timers.findIndex(({ number }) => number === of)]
    }
    if (kind === ActionKind.input) return localStates.onInputs(local).find(({ input }) => input === of)?.step
    if (envelopes.all[of].order) throw new UnknownEffect()
    if (isSending) return undefined
    const step = localStates.onMessage(local, of)
    return this.#keepsUnhandled && step.silent ? undefined : step
  }

  /** Local states to which an action may lead; empty if it is disabled. */
  after(local: number, action: LocalAction): readonly number[] {
    const { localStates } = this.model
    if (action.kind === ActionKind.crash) return localStates.all[local].up ? localStates.crashes(local) : []
    return this.outcomes(local, action).map(({ next }) => next)
  }

  outcomes(local: number, action: LocalAction): readonly Step[] {
    const step = action.kind === ActionKind.crash ? undefined : this.step(local, action)
    return step ? outcomesOf(step) : []
  }

  hasSeveralOutcomes(local: number, action: LocalAction): boolean {
    return action.kind !== ActionKind.crash && this.step(local, action)?.outcomes !== undefined
  }

  isObserved(local: number, action: LocalAction): boolean {
    return this.outcomes(local, action).some(({ observations }) => observations !== 0)
  }

  /** Whether the action is an enabled timer that makes no progress, and so does not prevent a deadlock. */
  isIdle(local: number, action: LocalAction): boolean {
    const step = action.kind === ActionKind.timer ? this.step(local, action) : undefined
    if (!step) return false
    const { timers } = this.model.localStates.all[local]
    return !isProgress(step, local) || isFailure(timers.find(({ number }) => number === action.of))
  }

  /**
   * A node's enabled timer, input, crash and restart actions.
   *
   * @param environment id of the environment's state, which holds the budgets
   * @param mayCrash whether the node may crash if the budget allows it
   */
  own(local: number, environment: number, mayCrash: boolean): LocalAction[] {
    const { localStates, protocol, timerBudgets, environment: all } = this.model
    const { up, timers } = localStates.all[local]
    if (!up) return protocol.faults.crash?.restart === false ? [] : [this.of(ActionKind.restart, 0)]
    const found: LocalAction[] = []
    localStates.onTimers(local).forEach((step, index) => {
      const timer = timers[index]
      if (!step || timerBudgets.isSpent(timer, environment)) return
      this.#timerBudgetSlots[timer.number] = timerBudgets.slotOf(timer)
      found.push(this.of(ActionKind.timer, timer.number))
    })
    for (const { input } of localStates.onInputs(local)) {
      if (all.at(environment, this.model.inputs[input].budget) !== 0) found.push(this.of(ActionKind.input, input))
    }
    if (mayCrash && all.at(environment, slot.crash) !== 0) found.push(this.of(ActionKind.crash, 0))
    return found
  }

  /** The index, in the environment's state, of the finite budget that an input or a timer spends, if any. */
  budgetOf({ kind, of }: LocalAction): number | undefined {
    if (kind === ActionKind.timer) return this.#timerBudgetSlots[of]
    const { inputs } = this.model
    return kind === ActionKind.input && inputs[of].declared.max !== 'unbounded' ? inputs[of].budget : undefined
  }

  /**
   * Whether neither action disables the other, and both orders give the same local state, messages and observations.
   */
  commute(local: number, a: LocalAction, b: LocalAction): boolean {
    const pair = this.#actionPairIds.of(a.number, b.number)
    const known = this.#commutesCache.get(local, pair)
    if (known >= 0) return known === 1
    const result = this.#bothOrdersAgree(local, a, b)
    this.#commutesCache.add(local, pair, result ? 1 : 0)
    return result
  }

  #bothOrdersAgree(local: number, a: LocalAction, b: LocalAction): boolean {
    // A crash discards the effects of other actions, so it never commutes.
    if (a.kind === ActionKind.crash || b.kind === ActionKind.crash) return false
    const first = this.step(local, a)
    const other = this.step(local, b)
    // Steps with choices are conservatively assumed not to commute.
    if (first?.outcomes || other?.outcomes) return false
    const second = first && this.step(first.next, b)
    const last = other && this.step(other.next, a)
    if (!second || !last || second.outcomes || last.outcomes || second.next !== last.next) return false
    if (first.observations !== last.observations || other.observations !== second.observations) return false
    return this.#haveSameNetworkEffect([...first.sent, ...second.sent], [...other.sent, ...last.sent])
  }

  /** Whether two sequences of sent messages have the same effect on the network. */
  #haveSameNetworkEffect(some: number[], others: number[]): boolean {
    if (some.length !== others.length) return false
    const { mailboxes, envelopes } = this.model
    const isFifo = mailboxes.discipline === 'fifo'
    // In a FIFO network, order matters per receiver. The sort is stable, so it preserves that order.
    const order = isFifo
      ? (a: number, b: number) => envelopes.all[a].to - envelopes.all[b].to
      : (a: number, b: number) => a - b
    some.sort(order)
    others.sort(order)
    return some.every((envelope, place) => envelope === others[place])
  }

  entersNetwork(envelope: number): boolean {
    return this.model.envelopes.entering(envelope) !== nowhere
  }

  /**
   * A mailbox's messages, in an order that is independent of their ids, and so of thread timing.
   *
   * @param areHeads whether to list only deliverable messages: in a FIFO network, the first from each sender
   */
  messages(mailbox: number, areHeads = false): number[] {
    const { mailboxes } = this.model
    const found: number[] = []
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      if (!areHeads || mailboxes.deliverable(mailbox, position)) found.push(mailboxes.at(mailbox, position))
    }
    return mailboxes.discipline === 'fifo' ? found : found.sort((a, b) => this.#contentOrder.compareEnvelopes(a, b))
  }
}
