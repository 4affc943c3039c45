import { mixPair } from '../../../engine/interning/index.js'
import { actorOf, type Step, type SuccessorSink } from '../../../engine/semantics/index.js'
import {
  changesControlState,
  isCause,
  isTimeout,
  isUselessStep,
  type StoredStep,
  type Walker,
  type WalkerContext,
} from './walker.js'

/** Number of distinct steps after which a run ends, which bounds its memory. */
const maxDistinctSteps = 1 << 19

/** A state in the search's frontier, with counts of what happened on the path to it. */
interface FrontierState {
  readonly state: number
  readonly timeouts: number
  readonly causes: number
  /** For each timeout, input or fault on the path, the number of steps taken since, summed. */
  readonly causeAges: number
  /** Number of steps in which a machine changed its control state, and not only its context. */
  readonly changes: number
}

const startAt = (state: number): FrontierState => ({ state, timeouts: 0, causes: 0, causeAges: 0, changes: 0 })

/**
 * A breadth-first search that keeps a state only if the step to it is new, or has not yet been taken with one of these
 * message types in flight. It ignores the other nodes, so it grows with the sum of the nodes' states and not with their
 * product, and still carries a late message to every step that it could disturb. Planners call this width-based search.
 *
 * Each run allows one more timeout.
 */
export class NoveltyWalker implements Walker, SuccessorSink {
  readonly name = 'breadth-first through new steps'
  /** By the hash of a step, the message types that were ever in flight after that step, as a bit set. */
  readonly #messageTypesByStepHash = new Map<number, number>()
  readonly #bitByMessageType = new Map<string, number>()
  readonly #typesByMailbox = new Map<number, number>()
  /** The remaining states of this level; the last one is expanded next. */
  #level: FrontierState[] = []
  #nextLevel: FrontierState[] = []
  #expandingState = startAt(0)
  #runCount = 0

  constructor(readonly context: WalkerContext) {}

  begin(): number {
    this.#messageTypesByStepHash.clear()
    this.#typesByMailbox.clear()
    this.#level = []
    this.#nextLevel = []
    this.#runCount++
    this.#expandingState = startAt(this.context.start())
    return this.#expandingState.state
  }

  expand(state: number): void {
    this.context.expander.expand(state, this)
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { model, expander } = this.context
    const { search } = expander
    this.context.chargeWork()
    if (this.#expandingState.timeouts >= this.#runCount && isTimeout(model, kind, step)) return true
    if (isUselessStep(model, kind, step)) return true
    const hash = this.#hashOfStep(kind, a, step)
    let types = 0
    for (const mailbox of search.successors.network) types |= this.#messageTypeBitsIn(mailbox)
    const seen = this.#messageTypesByStepHash.get(hash)
    const isNew = seen === undefined || (types & ~seen) !== 0
    if (isNew && this.context.admit(kind, a, b, step)) this.#messageTypesByStepHash.set(hash, types | (seen ?? 0))
    return !search.stopped
  }

  next(found: readonly StoredStep[]): number {
    const { model, random } = this.context
    const { timeouts, causes, causeAges, changes } = this.#expandingState
    for (const index of random.shuffled(found.length)) {
      const next = found[index]
      this.#nextLevel.push({
        state: next.state,
        timeouts: timeouts + Number(isTimeout(model, next.kind, next.step)),
        causes: causes + Number(isCause(model, next)),
        causeAges: causeAges + causes,
        changes: changes + Number(changesControlState(this.context, next)),
      })
    }
    if (this.#level.length === 0) {
      // Only the first path to a step is kept. Prefer a path with early timeouts, inputs and faults, which has more
      // concurrency; then a path with few control-state changes, whose nodes still wait for the late messages.
      this.#level = this.#nextLevel.sort((one, other) => one.causeAges - other.causeAges || other.changes - one.changes)
      this.#nextLevel = []
    }
    if (this.#level.length === 0 || this.#messageTypesByStepHash.size > maxDistinctSteps) return -1
    this.#expandingState = this.#level.pop()!
    return this.#expandingState.state
  }

  /** Hashes the messages that a step sends, with the resulting state of its node, the budgets and the observers. */
  #hashOfStep(kind: number, a: number, step: Step | undefined): number {
    const { model, expander } = this.context
    const { configuration } = expander.search.successors
    const node = actorOf(model, kind, a)
    let hash = node < 0 ? 0 : configuration[node]
    for (let at = node < 0 ? 0 : model.nodes.length; at < configuration.length; at++)
      hash = mixPair(hash, configuration[at])
    for (const envelope of step && !step.silent ? step.sent : [a]) hash = mixPair(hash, envelope)
    // Shorten the hash to 30 bits, because a Map is fastest with small integer keys.
    return hash >> 2
  }

  /** A mailbox's message types as a bit set: a bit each for "at least one" and "at least two". Only 15 are distinct. */
  #messageTypeBitsIn(mailbox: number): number {
    let types = this.#typesByMailbox.get(mailbox)
    if (types !== undefined) return types
    types = 0
    const { mailboxes, envelopes } = this.context.model
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const { type } = envelopes.all[mailboxes.at(mailbox, position)].sent
      const bit = this.#bitByMessageType.get(type) ?? 1 << (2 * (this.#bitByMessageType.size % 15))
      this.#bitByMessageType.set(type, bit)
      types |= bit | ((types & bit) << 1)
    }
    this.#typesByMailbox.set(mailbox, types)
    return types
  }
}
