import type { AnyEventObject, EventObject } from 'xstate'
import type { TraceMessage } from '../../common/report/trace/trace.js'
import { toJson } from '../../common/util/json.js'
import { envelopesIn } from '../search/index.js'
import {
  ActionKind,
  type CodedAction,
  changeByDelivery,
  currentStart,
  isCurrent,
  type LinkQueues,
  type Model,
  type MovableNumbers,
  nowhere,
  type Step,
} from '../semantics/index.js'

/** A forwarded message still has its former `from`, which the network replaces before the receiver sees it. */
export const payloadOf = ({ from: _, ...payload }: AnyEventObject): EventObject => payload

interface InFlight {
  readonly envelope: number
  readonly id: string
}

/** The messages in flight, with an id for each. Their order and positions are the same as in the engine's mailboxes. */
export class MessagesInFlight {
  readonly #mailboxes: InFlight[][]
  #count: number
  /** Messages that connections have lost in the current step. */
  readonly #lost: TraceMessage[] = []

  /** @param earlier messages in flight to begin with; they are copied */
  constructor(
    readonly model: Model,
    earlier?: MessagesInFlight,
  ) {
    this.#mailboxes = model.nodes.map((_, node) => (earlier ? [...earlier.#mailboxes[node]] : []))
    this.#count = earlier ? earlier.#count : 0
  }

  send({ sent }: Step): TraceMessage[] {
    return [...sent].flatMap((envelope) => this.#put(envelope))
  }

  /**
   * Ends a step, after {@link take}: sends its messages, and breaks connections.
   *
   * @param locals local states after the step
   */
  finish(
    { kind, a, b }: CodedAction,
    step: Step | undefined,
    locals: Int32Array,
  ): Record<'sent' | 'lost', TraceMessage[]> {
    const { connections, localStates } = this.model
    const sent: TraceMessage[] = []
    const links: LinkQueues = {
      isUp: (node) => localStates.all[locals[node]].up,
      queue: (from, to) => this.#queue(from, to).map(({ envelope }) => envelope),
      put: (envelope) => sent.push(...this.#put(envelope)),
      truncate: (from, to, start) => this.#lose(to, this.#queue(from, to).slice(start)),
    }
    for (const envelope of step?.sent ?? []) {
      links.put(envelope)
      connections?.afterSending(links, envelope)
    }
    if (kind === ActionKind.crash) connections?.afterCrash(links, a)
    if (kind === ActionKind.disconnect) connections?.disconnect(links, a, b)
    return { sent, lost: this.#lost.splice(0) }
  }

  #queue(from: number, to: number): InFlight[] {
    return this.#mailboxes[to].filter(({ envelope }) => this.model.envelopes.all[envelope].from === from)
  }

  #lose(to: number, messages: readonly InFlight[]): void {
    this.#mailboxes[to] = this.#mailboxes[to].filter((message) => !messages.includes(message))
    this.#lost.push(...messages.map(({ envelope, id }) => this.#messageOf(envelope, id)))
  }

  /** Registers the messages already in flight when a trace starts mid-run. @param network the mailbox of each node */
  resume(network: Int32Array): TraceMessage[] {
    return this.#mailboxes.flatMap((mailbox, node) =>
      envelopesIn(this.model, network[node]).map((envelope) => {
        const id = `m${++this.#count}`
        mailbox.push({ envelope, id })
        return this.#messageOf(envelope, id)
      }),
    )
  }

  /** Takes a message out of its mailbox. @param stays whether a copy stays in the network @returns id of the message */
  take(envelope: number, position: number, stays: boolean): string {
    const { from, to } = this.model.envelopes.all[envelope]
    const mailbox = this.#mailboxes[to]
    const isEqual = (message: InFlight) => message.envelope === envelope
    const { mailboxes, observations } = this.model
    // Among equal messages, take the newest if an observer tracks messages, as that observer does.
    const found = observations.followsMessages ? mailbox.findLastIndex(isEqual) : mailbox.findIndex(isEqual)
    const index = mailboxes.discipline === 'fifo' ? position : found
    const { id } = mailbox[index]
    if (this.model.connections?.carries(envelope)) this.#takeFromConnection(from, to, mailbox[index])
    else if (!stays) mailbox.splice(index, 1)
    else if (mailboxes.marksArrivals) {
      mailbox[index] = { id, envelope: this.model.envelopes.arrived(envelope) }
      mailbox.splice(0, mailbox.length, ...this.#distinct(mailbox))
    }
    return id
  }

  #takeFromConnection(from: number, to: number, taken: InFlight): void {
    const { envelopes } = this.model
    const queue = this.#queue(from, to)
    const queued = queue.map(({ envelope }) => envelopes.all[envelope])
    const { lost, replaced = -1 } = changeByDelivery(queued, queue.indexOf(taken))
    this.#mailboxes[to] = this.#mailboxes[to]
      .filter((message) => message !== taken)
      .map((each) => (each === queue[replaced] ? { ...each, envelope: envelopes.replaced(each.envelope) } : each))
    this.#lose(to, queue.slice(0, lost))
  }

  /** The connection on which a message arrives; `undefined` for the one that its receiver uses. */
  connectionOf(envelope: number, position: number): 'new' | 'old' | undefined {
    const { envelopes } = this.model
    const { from, to } = envelopes.all[envelope]
    if (!envelopes.overlaps(from, to)) return undefined
    const queue = this.#queue(from, to)
    const queued = queue.map((message) => envelopes.all[message.envelope])
    const index = queue.indexOf(this.#mailboxes[to][position])
    if (isCurrent(queued, index)) return undefined
    return index < currentStart(queued) ? 'old' : 'new'
  }

  /** Messages in flight, by receiver. */
  now(): readonly (readonly InFlight[])[] {
    return this.#mailboxes.map((mailbox) => [...mailbox])
  }

  /**
   * Maps each message in flight to the earlier message whose place it takes. A message that
   * is still the same is left out.
   *
   * @param before earlier result of {@link now}
   * @param mayPileUp true for a receiver whose messages need not be compared, if there are more of them
   * @param numbers those in which equal messages may differ
   * @returns `undefined` if the messages in flight differ from the earlier ones
   */
  renewed(
    before: readonly (readonly InFlight[])[],
    mayPileUp: (node: number) => boolean,
    numbers = this.model.relative?.parts.numbers,
  ): { [later: string]: string } | undefined {
    const renewed: { [later: string]: string } = {}
    const inOrder = this.model.mailboxes.discipline === 'fifo'
    for (const [node, mailbox] of this.#mailboxes.entries()) {
      const free = [...before[node]]
      if (free.length < mailbox.length && mayPileUp(node)) continue
      if (free.length !== mailbox.length) return undefined
      const keys = new Map(
        [...before[node], ...mailbox].map(({ envelope }) => [envelope, this.#keyOf(envelope, numbers)]),
      )
      const isEqual = (one: InFlight, other: InFlight) => keys.get(one.envelope) === keys.get(other.envelope)
      const take = (fits: (earlier: InFlight) => boolean) => free.splice(free.findIndex(fits) >>> 0, 1)[0]
      const rest = inOrder ? mailbox : mailbox.filter((later) => !take((earlier) => isSame(earlier, later)))
      for (const later of rest) {
        const earlier = inOrder ? free.shift() : take((each) => isEqual(each, later))
        if (!earlier || !isEqual(earlier, later)) return undefined
        if (earlier.id !== later.id) renewed[later.id] = earlier.id
      }
    }
    return renewed
  }

  /** Key of a message. Equal messages have equal keys, also if their times or growing numbers are shifted. */
  #keyOf(envelope: number, numbers: MovableNumbers | undefined): number | string {
    if (!numbers) return envelope
    const { from, to, sent, left, arrived } = this.model.envelopes.all[envelope]
    const erased = numbers.moved(sent, (number) => 1 - number)
    return `${from} ${to} ${left} ${arrived} ${this.model.values.of(erased).name}`
  }

  /**
   * Advances the messages in flight by one tick.
   *
   * @param way the tick action's operand, an index into `clock.ways.all`
   * @param standsStill true for an envelope that does not age
   */
  tick(way: number, standsStill: (envelope: number) => boolean): void {
    const { envelopes, clock } = this.model
    const { ways } = clock!
    const less = (left: number) => ways.less(left, ways.all[way].length)
    for (const mailbox of this.#mailboxes) {
      const after = mailbox.map(({ envelope, id }) => ({
        envelope: standsStill(envelope) ? envelope : envelopes.ticked(envelope, less),
        id,
      }))
      mailbox.splice(0, mailbox.length, ...this.#distinct(after.filter(({ envelope }) => envelope !== nowhere)))
    }
  }

  /** In a network that is a set, only the first of equal messages is kept. */
  #distinct(mailbox: readonly InFlight[]): readonly InFlight[] {
    if (this.model.mailboxes.discipline !== 'set') return mailbox
    const first = (envelope: number) => mailbox.findIndex((other) => other.envelope === envelope)
    return mailbox.filter(({ envelope }, index) => first(envelope) === index)
  }

  #put(content: number): TraceMessage[] {
    const { envelopes, mailboxes } = this.model
    const { from, to } = envelopes.all[content]
    const envelope = envelopes.entering(content)
    if (envelope === nowhere) return []
    const mailbox = this.#mailboxes[to]
    const isEqual = (message: InFlight) =>
      envelopes.all[message.envelope].content === content && envelopes.absorbs(message.envelope)
    const equal = mailboxes.discipline === 'set' ? mailbox.findIndex(isEqual) : -1
    if (equal >= 0) {
      mailbox[equal] = { id: mailbox[equal].id, envelope }
      return []
    }
    const id = `m${++this.#count}`
    const after = mailbox.findIndex((message) => envelopes.all[message.envelope].from > from)
    const position = mailboxes.discipline === 'fifo' && after >= 0 ? after : mailbox.length
    mailbox.splice(position, 0, { envelope, id })
    return [this.#messageOf(content, id)]
  }

  #messageOf(envelope: number, id: string): TraceMessage {
    const { envelopes, nodes } = this.model
    const { from, to, sent } = envelopes.all[envelope]
    return { id, from: nodes[from].id, to: nodes[to].id, type: sent.type, event: toJson(payloadOf(sent)) }
  }
}

const isSame = (a: InFlight, b: InFlight) => a.id === b.id && a.envelope === b.envelope
