/** Finds the paths by which an entry can happen in a state, and the hidden steps that are possible there. */
import type { StateValue } from 'xstate'
import type { RunStep, RunStepKind } from '../../protocols/model/index.js'
import type { StateSpace } from '../properties/index.js'
import { ActionKind, actionOf, actorOf, type CodedAction, type Model, type Step } from '../semantics/index.js'
import { fitsAction, fitsChoices, fitsMessage, fitsState, kindOf, nodeOf } from './fits.js'
import type { HiddenSteps } from './log/hiddenSteps.js'

/** One step, with the number of the state after it. */
export interface PathStep {
  readonly action: CodedAction
  readonly end: number
  /** Is this the step that the entry describes? If not, it is a hidden step. */
  readonly isEntry: boolean
}

/** Steps one after the other. Empty for an entry that only describes a node's state. */
export type Path = readonly PathStep[]

/**
 * Receives an action while the vectors hold the state after it.
 * @param was local state of the acting node before the action
 */
type Receive = (action: CodedAction, was: number | undefined, acting: number, step: Step | undefined) => void

export class EntryPaths {
  /**
   * Were hidden steps left out because they would send messages without end? If so, no run can be said not to exist.
   */
  leftOut = false
  /** Largest number of messages in flight after a hidden step that sends one. */
  readonly #mostSent: number

  /**
   * @param most limit on stored states; it also limits the messages in flight, because every
   * message makes a state larger
   */
  constructor(
    readonly states: StateSpace,
    readonly model: Model,
    readonly hidden: HiddenSteps,
    /** Does an entry about a delivery also fit a duplicate, of which a copy stays in the network? */
    readonly ignoresCopies: boolean,
    most: number,
  ) {
    this.#mostSent = Math.max(100, Math.floor(Math.sqrt(most)))
  }

  /** The paths by which an entry can happen in a state. Each leads to another state. */
  of(state: number, entry: RunStep): Path[] {
    const found = new Map<number, Path>()
    if ('seen' in entry) {
      this.states.load(state)
      return this.#fitsNode(entry, -1) ? [[]] : []
    }
    this.#taken(state, entry, found, [])
    if (this.hidden.losesEarlier && this.#mayDeliver(entry)) this.#afterLosses(state, entry, found)
    return [...found.values()]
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
      if (!anytime.has(actionOf(this.model, action, was).type as RunStepKind)) return
      const after = successors.inFlight()
      if (after > before && after > this.#mostSent) {
        this.leftOut = true
        return
      }
      found.push([{ action, end: this.states.add(state), isEntry: false }])
    })
    return found
  }

  /** The actions of a state that fit an entry, except for what it says of the node's choices and state afterwards. */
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

  /** @param node the node whose actions, and losses from its mailbox, are taken; `undefined` for all actions */
  expand(state: number, node: number | undefined, receive: Receive): void {
    const { states, model } = this
    states.load(state)
    const before = states.successors.configuration.slice(0, model.nodes.length)
    const sink = {
      successor: (kind: number, a: number, b: number, step: Step | undefined) => {
        const acting = actorOf(model, kind, a)
        receive({ kind, a, b }, acting < 0 ? undefined : before[acting], acting, step)
        return true
      },
    }
    if (node === undefined) states.successors.expand(sink)
    else states.successors.expandNode(node, sink)
  }

  /** Takes the deliveries that an entry can be about. A mailbox can be long, so its other messages are left out. */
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
  #taken(state: number, entry: RunStep, found: Map<number, Path>, before: Path, sender?: number): void {
    const node = this.#nodeWith(entry)
    const isDelivery = 'deliver' in entry || 'duplicate' in entry
    const expand = (receive: Receive) =>
      isDelivery && node !== undefined ? this.#deliver(state, entry, node, receive) : this.expand(state, node, receive)
    expand((action, was, acting, step) => {
      if (sender !== undefined && !this.#isDeliveryFrom(sender, action)) return
      if (!this.#fits(entry, action, was) || !fitsChoices(entry, step) || !this.#fitsNode(entry, acting)) return
      const end = this.states.add(state)
      if (!found.has(end)) found.set(end, [...before, { action, end, isEntry: true }])
    })
  }

  /**
   * For queues: loses the messages in front of a message, then delivers it. Only the queue of
   * that message's sender matters.
   */
  #afterLosses(state: number, entry: RunStep, found: Map<number, Path>): void {
    const node = this.#nodeWith(entry)
    if (node === undefined) return
    const { envelopes, nodes } = this.model
    const from = 'from' in entry ? entry.from : undefined
    const senders = from === undefined ? nodes.map((_, index) => index) : [nodes.findIndex(({ id }) => id === from)]
    for (const sender of senders) {
      let before: Path = []
      for (let at = state; ; ) {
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
    (kind === ActionKind.deliver || kind === ActionKind.duplicate) && this.model.envelopes.all[a].from === sender

  #mayDeliver(entry: RunStep): boolean {
    const kind = kindOf(entry)
    return kind === undefined || kind === 'deliver' || kind === 'duplicate'
  }

  #fits(entry: RunStep, action: CodedAction, was: number | undefined): boolean {
    return fitsAction(entry, actionOf(this.model, action, was), this.ignoresCopies)
  }

  /**
   * Number of the node whose actions, or losses from its mailbox, can fit an entry. `undefined` for actions of the
   * network and of byzantine nodes.
   */
  #nodeWith(entry: RunStep): number | undefined {
    if ('byzantine' in entry) return undefined
    const id = 'lose' in entry ? entry.to : nodeOf(entry)
    return id === undefined ? undefined : this.model.nodes.findIndex((node) => node.id === id)
  }

  /** Is the node in the state that the entry says? Reads the successor in the vectors. */
  #fitsNode(entry: RunStep, acting: number): boolean {
    if (entry.state === undefined && entry.context === undefined) return true
    const id = nodeOf(entry)
    const node = id === undefined ? acting : this.model.nodes.findIndex((each) => each.id === id)
    const local = this.model.localStates.all[this.states.successors.configuration[node]]
    return local !== undefined && fitsState(entry, local.snapshot?.value as StateValue | undefined, local.context)
  }
}
