import { mixPair } from '../../../engine/interning/index.js'
import { actorOf, type Step, type SuccessorSink } from '../../../engine/semantics/index.js'
import {
  changesState,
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
  /** Sum of the ages of the causes, in steps. */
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
  /** By the hash of a step: the messages that were in flight after it, as the bits of {@link #typesIn}. */
  readonly #seen = new Map<number, number>()
  readonly #bitOfType = new Map<string, number>()
  readonly #typesByMailbox = new Map<number, number>()
  /** The remaining states of this level; the last one is expanded next. */
  #level: FrontierState[] = []
  #nextLevel: FrontierState[] = []
  #from = startAt(0)
  #runs = 0

  constructor(readonly context: WalkerContext) {}

  begin(): number {
    this.#seen.clear()
    this.#typesByMailbox.clear()
    this.#level = []
    this.#nextLevel = []
    this.#runs++
    this.#from = startAt(this.context.start())
    return this.#from.state
  }

  expand(state: number): void {
    this.context.expander.expand(state, this)
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { model, expander } = this.context
    const { search } = expander
    this.context.chargeWork()
    if (this.#from.timeouts >= this.#runs && isTimeout(model, kind, step)) return true
    if (isUselessStep(model, kind, step)) return true
    const hash = this.#hashOf(kind, a, step)
    let types = 0
    for (const mailbox of search.successors.network) types |= this.#typesIn(mailbox)
    const seen = this.#seen.get(hash)
    const isNew = seen === undefined || (types & ~seen) !== 0
    if (isNew && this.context.admit(kind, a, b, step)) this.#seen.set(hash, types | (seen ?? 0))
    return !search.stopped
  }

  next(found: readonly StoredStep[]): number {
    const { model, random } = this.context
    const { timeouts, causes, causeAges, changes } = this.#from
    for (const index of random.shuffled(found.length)) {
      const next = found[index]
      this.#nextLevel.push({
        state: next.state,
        timeouts: timeouts + Number(isTimeout(model, next.kind, next.step)),
        causes: causes + Number(isCause(model, next)),
        causeAges: causeAges + causes,
        changes: changes + Number(changesState(this.context, next)),
      })
    }
    if (this.#level.length === 0) {
      // Only the first path to a step is kept. Prefer one whose causes come early, because it has more concurrency;
      // then one that changes the machines least, because they are still waiting for the late messages.
      this.#level = this.#nextLevel.sort((one, other) => one.causeAges - other.causeAges || other.changes - one.changes)
      this.#nextLevel = []
    }
    if (this.#level.length === 0 || this.#seen.size > maxDistinctSteps) return -1
    this.#from = this.#level.pop()!
    return this.#from.state
  }

  /** Hash of what a step sends, and of its node, the budgets and the observers after it. */
  #hashOf(kind: number, a: number, step: Step | undefined): number {
    const { model, expander } = this.context
    const { configuration } = expander.search.successors
    const node = actorOf(model, kind, a)
    let hash = node < 0 ? 0 : configuration[node]
    for (let at = node < 0 ? 0 : model.nodes.length; at < configuration.length; at++)
      hash = mixPair(hash, configuration[at])
    for (const envelope of step && !step.silent ? step.sent : [a]) hash = mixPair(hash, envelope)
    // A Map is fastest with small integers.
    return hash >> 2
  }

  /** Two bits per message type: whether the mailbox has one such message, and two. Beyond 15, types share bits. */
  #typesIn(mailbox: number): number {
    let types = this.#typesByMailbox.get(mailbox)
    if (types !== undefined) return types
    types = 0
    const { mailboxes, envelopes } = this.context.model
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const { type } = envelopes.all[mailboxes.at(mailbox, position)].sent
      const bit = this.#bitOfType.get(type) ?? 1 << (2 * (this.#bitOfType.size % 15))
      this.#bitOfType.set(type, bit)
      types |= bit | ((types & bit) << 1)
    }
    this.#typesByMailbox.set(mailbox, types)
    return types
  }
}
