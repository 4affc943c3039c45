import { uniformly } from '../../../engine/search/schedules/walks.js'
import { ActionKind, actorOf, indexIn, type Step, type SuccessorSink } from '../../../engine/semantics/index.js'
import { type EnabledAction, isCause, isTimeout, type StoredStep, type WalkerContext } from './walker.js'

/** The step limit of a run is this number, times the number of nodes, times the run's budget of timeouts. */
const stepsPerNode = 8

/** Takes the steps of a walk at random: deliveries first, and then a timeout, input or fault. */
export class OrdinarySteps {
  readonly #actionLister: ActionLister
  /** The messages that were received from a `set` network. Each is redelivered only if it is sent again. */
  readonly #receivedMessageIds = new Set<number>()
  #runCount = 0
  #timeoutsLeft = 0
  #stepsLeft = 0

  constructor(readonly context: WalkerContext) {
    this.#actionLister = new ActionLister(context)
  }

  /** Begins a run with a budget of timeouts, which rises over the runs. @returns the id of the run's first state */
  begin(minTimeouts: number): number {
    const { model, random, maxSteps } = this.context
    this.#receivedMessageIds.clear()
    this.#timeoutsLeft = minTimeouts - 1 + luby(++this.#runCount) + random.below(2)
    this.#stepsLeft = Math.min(maxSteps, stepsPerNode * model.nodes.length * this.#timeoutsLeft)
    return this.context.start()
  }

  load(state: number): void {
    this.#actionLister.load(state)
  }

  next([taken]: readonly StoredStep[]): number {
    if (!taken || this.#stepsLeft-- === 0) return -1
    const { model } = this.context
    if (isTimeout(model, taken.kind, taken.step)) this.#timeoutsLeft--
    if (model.mailboxes.discipline === 'set') {
      if (taken.kind === ActionKind.deliver) this.#receivedMessageIds.add(model.envelopes.all[taken.a].content)
      for (const envelope of taken.step?.sent ?? []) this.#receivedMessageIds.delete(envelope)
    }
    return taken.state
  }

  /** Delivers a random message. @returns `false` if none can be delivered */
  deliver(): boolean {
    const { model, random, expander } = this.context
    const { mailboxes, envelopes } = model
    const due: [node: number, position: number][] = []
    for (const [node, mailbox] of expander.search.successors.network.entries()) {
      for (let position = 0; position < mailboxes.count(mailbox); position++) {
        const { content } = envelopes.all[mailboxes.at(mailbox, position)]
        if (mailboxes.deliverable(mailbox, position) && !this.#receivedMessageIds.has(content))
          due.push([node, position])
      }
    }
    while (due.length > 0) {
      const [message] = due.splice(random.below(due.length), 1)
      const delivery = uniformly(random, this.#actionLister.deliveries(...message))
      if (delivery && this.#actionLister.take(delivery)) return true
    }
    return false
  }

  /** Takes a random action other than a delivery or a Byzantine message, if one is enabled. */
  beginRound(): void {
    const { model, random } = this.context
    const actions = this.#actionLister.all().filter((action) => this.#mayBeginRound(action))
    while (actions.length > 0) {
      // Prefer actions that follow from earlier ones, such as restarts, to a new timeout, input or fault.
      const consequences = actions.filter((action) => !isCause(model, action))
      const preferred = consequences.length > 0 && random.below(4) > 0 ? consequences : actions
      // Draw the kind first, or the many possible faults would crowd out a single input.
      const kind = uniformly(random, [...new Set(preferred.map(({ kind }) => kind))])
      const ofKind = preferred.filter((action) => action.kind === kind)
      const chosen = uniformly(random, ofKind)!
      if (this.#actionLister.take(chosen)) return
      actions.splice(actions.indexOf(chosen), 1)
    }
  }

  #mayBeginRound({ kind, step }: EnabledAction): boolean {
    if (kind === ActionKind.deliver || kind === ActionKind.byzantine) return false
    return this.#timeoutsLeft > 0 || !isTimeout(this.context.model, kind, step)
  }
}

/**
 * Lists actions without storing their successors, and takes one of them. Running machines dominates the cost of a
 * random search, so a walker that asks only for the deliveries it wants gets much further in the same time.
 */
class ActionLister implements SuccessorSink {
  #listedActions: EnabledAction[] = []
  #cachedEnabledActions: readonly EnabledAction[] | undefined

  constructor(readonly context: WalkerContext) {}

  load(state: number): void {
    this.#cachedEnabledActions = undefined
    this.context.expander.load(state)
    // A reduction verifies its conditions only while a whole state is expanded, so list all actions.
    if (this.context.expander.search.reducers.length > 0) this.all()
  }

  /** All enabled actions. As a side effect, checks the state for a deadlock. */
  all(): readonly EnabledAction[] {
    if (this.#cachedEnabledActions) return this.#cachedEnabledActions
    this.#cachedEnabledActions = this.#listedActions = []
    this.context.expander.expandLoaded(this)
    return this.#cachedEnabledActions
  }

  /** The deliveries of one message: one for each outcome of its step, or none if it cannot arrive. */
  deliveries(node: number, position: number): readonly EnabledAction[] {
    this.#listedActions = []
    this.context.expander.search.successors.expandMessage(node, position, this)
    return this.#listedActions.filter(({ kind }) => kind === ActionKind.deliver)
  }

  /** Takes an action and stores its successor. @returns `false` if a bound excludes the successor */
  take(action: EnabledAction): boolean {
    const { successors } = this.context.expander.search
    let isAdmitted = false
    const sink: SuccessorSink = {
      successor: (kind, a, b) => {
        this.context.chargeWork()
        if (kind !== action.kind || a !== action.a || b !== action.b) return true
        isAdmitted = this.context.admit(kind, a, b, action.step)
        return false
      },
    }
    if (action.kind === ActionKind.deliver) successors.expandMessage(action.node, indexIn(action.b), sink)
    else successors.expand(sink)
    return isAdmitted
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    this.context.chargeWork()
    this.#listedActions.push({ kind, a, b, step, node: actorOf(this.context.model, kind, a) })
    return true
  }
}

/**
 * The nth term of the sequence 1, 1, 2, 1, 1, 2, 4, ... (Luby, Sinclair, Zuckerman, "Optimal Speedup of Las Vegas
 * Algorithms", 1993). Runs with these lengths spend as much time on many short runs as on a few long ones.
 *
 * @param index from 1
 */
function luby(index: number): number {
  let size = 1
  while (size < index + 1) size *= 2
  return size === index + 1 ? size / 2 : luby(index - size / 2 + 1)
}
