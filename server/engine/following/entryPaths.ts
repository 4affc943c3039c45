/**
 * Finds the sequences of steps that match a log entry in a given state, and the hidden (unlogged) steps enabled there.
 */
import type { EventObject } from 'xstate'
import type { Input, RunStep } from '../../../protocols/model/index.js'
import { nodeOf } from '../../common/wording/steps.js'
import type { StateSpace } from '../properties/index.js'
import {
  ActionKind,
  actionOf,
  actorOf,
  type CodedAction,
  isDelivery,
  isHeldWrite,
  type Model,
  type Step,
  type SuccessorSink,
} from '../semantics/index.js'
import { fitsAction, fitsChoices, fitsMessage, fitsState, kindOf } from './fits.js'
import type { HiddenSteps } from './hiddenSteps.js'

/** An input that was added for some entries. No other input fits them. */
export interface WrittenInput extends Input<EventObject> {
  readonly steps?: readonly RunStep[]
}

/** One step of a path. `end` is the id of the resulting state. */
export interface PathStep {
  readonly action: CodedAction
  readonly end: number
  /** Is this the step that the entry describes? If not, it is a hidden step. */
  readonly isEntry: boolean
}

/** A sequence of steps. Empty for a log entry that only describes a node's state. */
export type Path = readonly PathStep[]

/**
 * Callback for an enabled action. During the call, `states.successors` holds the resulting state.
 *
 * @param was local state of the acting node before the action
 */
type Receive = (action: CodedAction, was: number | undefined, acting: number, step: Step | undefined) => void

export class EntryPaths {
  /**
   * True if hidden steps were pruned because they would send messages without bound. Finding no matching run is then
   * inconclusive.
   */
  leftOut = false
  /** Largest number of messages in flight after a hidden step that sends one. */
  readonly #maxSent: number
  readonly #mayHoldWrites: boolean

  /**
   * @param max limit on stored states; it also limits the messages in flight, because every
   * message makes a state larger
   */
  constructor(
    readonly states: StateSpace,
    readonly model: Model,
    readonly hidden: HiddenSteps,
    /** True if a `deliver` entry also matches a `duplicate` action, which leaves a copy in the network. */
    readonly ignoresCopies: boolean,
    max: number,
  ) {
    this.#maxSent = Math.max(100, Math.floor(Math.sqrt(max)))
    this.#mayHoldWrites = model.nodes.some(({ breaksOff, durable }) => breaksOff && durable.length > 0)
  }

  /** The paths from `state` that match a log entry, one for each distinct end state. */
  of(state: number, entry: RunStep): Path[] {
    return [...Map.groupBy(this.all(state, entry), (path) => path.at(-1)?.end).values()].map(([first]) => first)
  }

  /** As {@link of}, but with each action that leads to an end state, because a `step` property can tell them apart. */
  all(state: number, entry: RunStep): Path[] {
    const found: Path[] = []
    if ('seen' in entry) {
      this.states.load(state)
      return this.#fitsNode(entry, -1) ? [[]] : []
    }
    this.#taken(state, entry, found, [])
    if (this.hidden.losesEarlier && this.#mayDeliver(entry)) this.#afterLosses(state, entry, found)
    return found.length > 0 ? found : this.#afterWrite(state, entry)
  }

  /** A run need not mention the writes that complete in the middle of a step. */
  #afterWrite(state: number, entry: RunStep): Path[] {
    const { nodes, localStates } = this.model
    if (!this.#mayHoldWrites) return []
    this.states.load(state)
    const node = nodes.findIndex((_, each) => {
      const { timers, nextHeld } = localStates.all[this.states.successors.configuration[each]].timerList
      return nextHeld >= 0 && isHeldWrite(timers[nextHeld])
    })
    if (node < 0) return []
    let write: PathStep | undefined
    this.expand(state, node, (action) => {
      if (action.kind === ActionKind.timer) write = { action, end: this.states.add(state), isEntry: false }
    })
    return write ? this.all(write.end, entry).map((path) => [write!, ...path]) : []
  }

  /** The hidden steps that are possible in a state. */
  hiddenSteps(state: number): Path[] {
    const { anytime } = this.hidden
    if (anytime.size === 0) return []
    const found: Path[] = []
    const { successors } = this.states
    this.states.load(state)
    const before = successors.inFlight()
    this.expand(state, undefined, (action, was) => {
      if (!anytime.has(actionOf(this.model, action, was).type)) return
      const after = successors.inFlight()
      if (after > before && after > this.#maxSent) {
        this.leftOut = true
        return
      }
      found.push([{ action, end: this.states.add(state), isEntry: false }])
    })
    return found
  }

  /** Visits the enabled actions that match a log entry, ignoring the node's choices and resulting state. */
  almost(state: number, entry: RunStep, receive: Receive): void {
    this.expand(state, this.#nodeWith(entry), (action, was, acting, step) => {
      if (this.#fits(entry, action, was)) receive(action, was, acting, step)
    })
  }

  /** Loses a message. @returns the step, with the state after it */
  lost(state: number, node: number, position: number): PathStep {
    let step: PathStep | undefined
    this.expand(state, node, (action) => {
      if (action.kind !== ActionKind.lose || action.b !== position) return
      step = { action, end: this.states.add(state), isEntry: false }
    })
    if (!step) throw new Error('A message that can be lost is not among those of its mailbox.')
    return step
  }

  /** @param node expand only this node's actions and the losses from its mailbox; `undefined` for all actions */
  expand(state: number, node: number | undefined, receive: Receive, wants?: SuccessorSink['wants']): void {
    const { states, model } = this
    states.load(state)
    const before = states.successors.configuration.slice(0, model.nodes.length)
    const sink = {
      takesAnyTick: true,
      wants,
      successor: (kind: number, a: number, b: number, step: Step | undefined) => {
        const acting = actorOf(model, kind, a)
        receive({ kind, a, b }, acting < 0 ? undefined : before[acting], acting, step)
        return true
      },
    }
    if (node === undefined) states.successors.expand(sink)
    else states.successors.expandNode(node, sink)
  }

  /** Expands only the deliveries that a log entry may describe, because a mailbox can hold many other messages. */
  #deliver(state: number, entry: RunStep, node: number, receive: Receive): void {
    const { states, model } = this
    const { mailboxes, envelopes, nodes } = model
    states.load(state)
    const { network, configuration } = states.successors
    const [mailbox, local] = [network[node], configuration[node]]
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const { from, sent } = envelopes.all[mailboxes.at(mailbox, position)]
      if (!mailboxes.losable(mailbox, position) || !fitsMessage(entry, nodes[from].id, sent)) continue
      states.successors.expandMessage(node, position, {
        successor: (kind, a, b, step) => {
          receive({ kind, a, b }, local, node, step)
          return true
        },
      })
    }
  }

  /** @param before hidden steps that lead to the state */
  #taken(state: number, entry: RunStep, found: Path[], before: Path, sender?: number): void {
    const node = this.#nodeWith(entry)
    const arrives = 'deliver' in entry || 'duplicate' in entry
    const expand = (receive: Receive) =>
      arrives && node !== undefined
        ? this.#deliver(state, entry, node, receive)
        : this.expand(state, node, receive, this.#onlyOwnInput(entry))
    expand((action, was, acting, step) => {
      if (sender !== undefined && !this.#isDeliveryFrom(sender, action)) return
      if (!this.#fits(entry, action, was) || !fitsChoices(entry, step) || !this.#fitsNode(entry, acting)) return
      found.push([...before, { action, end: this.states.add(state), isEntry: true }])
    })
  }

  #onlyOwnInput(entry: RunStep): SuccessorSink['wants'] {
    const own = this.model.inputs.findIndex(({ declared }) => (declared as WrittenInput).steps?.includes(entry))
    return own < 0 ? undefined : (kind, _, input) => kind === ActionKind.input && input === own
  }

  /**
   * For FIFO networks: drops the messages queued ahead of the entry's message, then delivers it. Only the queue from
   * that message's sender matters.
   */
  #afterLosses(state: number, entry: RunStep, found: Path[]): void {
    const node = this.#nodeWith(entry)
    if (node === undefined) return
    const { envelopes, nodes } = this.model
    const from = 'from' in entry ? entry.from : undefined
    const senders = from === undefined ? nodes.map((_, index) => index) : [nodes.findIndex(({ id }) => id === from)]
    for (const sender of senders) {
      let before: Path = []
      for (let at = state; ;) {
        let head: PathStep | undefined
        this.expand(at, node, (action) => {
          if (head || action.kind !== ActionKind.lose || action.b < 0 || envelopes.all[action.a].from !== sender) return
          head = { action, end: this.states.add(at), isEntry: false }
        })
        if (!head) break
        before = [...before, head]
        at = head.end
        this.#taken(at, entry, found, before, sender)
      }
    }
  }

  #isDeliveryFrom = (sender: number, { kind, a }: CodedAction): boolean =>
    isDelivery(kind) && this.model.envelopes.all[a].from === sender

  #mayDeliver(entry: RunStep): boolean {
    const kind = kindOf(entry)
    return kind === undefined || kind === 'deliver' || kind === 'duplicate'
  }

  #fits(entry: RunStep, action: CodedAction, was: number | undefined): boolean {
    return fitsAction(entry, actionOf(this.model, action, was), this.model, this.ignoresCopies)
  }

  /**
   * Index of the node whose actions, or mailbox losses, can match a log entry. `undefined` for actions of the network
   * and of Byzantine nodes.
   */
  #nodeWith(entry: RunStep): number | undefined {
    if ('byzantine' in entry) return undefined
    const id = 'lose' in entry ? entry.to : nodeOf(entry)
    return id === undefined ? undefined : this.model.nodes.findIndex((node) => node.id === id)
  }

  /** True if the node has the state and context that the entry reports, in the successor that is being visited. */
  #fitsNode(entry: RunStep, acting: number): boolean {
    if (entry.state === undefined && entry.context === undefined) return true
    const id = nodeOf(entry)
    const node = id === undefined ? acting : this.model.nodes.findIndex((each) => each.id === id)
    const local = this.states.successors.configuration[node]
    return local !== undefined && fitsState(entry, this.model, local)
  }
}
