/**
 * The network: one mailbox for each receiver. A mailbox is a sequence of envelope numbers. In a fifo network they are
 * sorted by sender, and those of one sender stay in the order of sending. In other networks they are sorted by number.
 * Equal mailboxes share one id, and insertions are cached.
 */
import type { EventObject } from 'xstate'
import { orderOf } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { strictCopyOf } from '../../confinement/values/inPlace/copies.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { PairMemo } from '../../interning/pairMemo.js'
import { SequenceTable } from '../../interning/sequenceTable.js'
import { changeByDelivery, isCurrent } from './connectionQueue.js'
import { isReadyToPass, PassingEnvelope } from './passing.js'

/** A message from one node to another. `from` and `to` are node indices. */
export interface Envelope {
  readonly from: number
  readonly to: number
  /** That of the message. It is read often, and messages have many hidden classes. */
  readonly type: string
  /** The message as its receiver sees it, with `from`. */
  readonly event: EventObject
  /** The message as it was sent. */
  readonly sent: EventObject
  /** Is the message an order to start or stop the receiver? See `boot` in the library. */
  readonly order: 'boot' | 'retire' | undefined
  /** Does it tell the receiver that its connection to the sender has broken? See connections.ts. */
  readonly isNotice: boolean
  /** Is it the notice of a connection that a newer one has replaced? See connectionQueue.ts. */
  readonly isReplaced: boolean
  /** Id of the same envelope without its remaining time. Steps send and receive these untimed envelopes. */
  readonly content: number
  /** Ticks that are left to deliver the message. `undefined` outside the network, and in an asynchronous model. */
  readonly left: number | undefined
  /**
   * True if the message was already delivered, and remains in a set network only as a possible duplicate. See
   * {@link Mailboxes.marksArrivals}.
   */
  readonly arrived: boolean
}

/** Kind of collection that holds the messages in flight. It follows from the options of `Network` in the library. */
export type Discipline = 'multiset' | 'set' | 'fifo'

/** Sentinel envelope id: the message vanished or expired, so it is not in the network. */
export const nowhere = -1

/** Gives each distinct envelope an id. */
export class Envelopes {
  readonly all: Envelope[] = []
  /** By the event, which names its sender, and by the receiver. */
  readonly #contents = new Map<unknown, (number | undefined)[]>()
  readonly #numbers = new Map<string, number>()
  /** Ids of passing envelopes that can be used again. */
  readonly #released: number[] = []

  /**
   * @param arrives can a message from one node reach another? If not, it vanishes.
   * @param delta ticks within which a message arrives; `undefined` in an asynchronous model
   * @param peers for each node, the nodes to which it has a connection
   * @param overlaps may a new connection from one node reach another before the notice of the old one?
   */
  constructor(
    readonly values: CanonicalValues,
    readonly ids: readonly string[],
    readonly arrives: (from: number, to: number) => boolean,
    readonly delta: number | undefined,
    readonly peers: readonly ReadonlySet<number>[],
    readonly overlaps: (from: number, to: number) => boolean,
  ) {}

  /**
   * Returns the id of the envelope with this sender, receiver and message, adding it if it is new.
   * @throws NotPlainError if the message is not a plain value
   */
  intern(from: number, to: number, message: EventObject): number {
    const { value } = this.values.of({ ...message, from: this.ids[from] }, `message "${message.type}"`)
    const byReceiver = getOrMake(this.#contents, value, () => [])
    return (byReceiver[to] ??= this.#add(from, to, value as EventObject, this.values.of(message).value as EventObject))
  }

  /** An envelope for one delivery; `undefined` if the message has to be interned. */
  pass(from: number, to: number, message: EventObject, isOwn = false): number | undefined {
    // Connections and orders have rules of their own.
    if (this.peers[from].size > 0 || orderOf(message)) return undefined
    const isFlat = isOwn && isReadyToPass(message)
    const sent = isFlat ? message : 'from' in message ? undefined : strictCopyOf(message)
    if (!sent) return undefined
    const id = this.#released.pop() ?? this.all.length
    this.all[id] = new PassingEnvelope(id, from, to, this.ids[from], sent, isFlat)
    return id
  }

  /** Says that an envelope has left the network. */
  release(envelope: number): void {
    if (this.all[envelope] instanceof PassingEnvelope) this.#released.push(envelope)
  }

  /** An id by which something may be cached. */
  lasting(envelope: number): number {
    const known = this.all[envelope]
    if (!(known instanceof PassingEnvelope)) return envelope
    return (known.interned ??= this.values.unnoted(() => this.intern(known.from, known.to, known.sent)))
  }

  #add(from: number, to: number, event: EventObject, sent: EventObject): number {
    const content = this.all.length
    const isNotice = sent.type === 'disconnected' && this.peers[from].has(to)
    const isReplaced = isNotice && 'replaced' in sent
    const order = orderOf(sent)
    this.all.push({
      from,
      to,
      type: sent.type,
      event,
      sent,
      order,
      isNotice,
      isReplaced,
      content,
      left: undefined,
      arrived: false,
    })
    return content
  }

  /** Id of the envelope with the given content, and with the remaining time and `arrived` flag of another envelope. */
  timedLike(content: number, { left, arrived }: Envelope): number {
    return this.#variant(content, left, arrived)
  }

  /** Id of the envelope as it enters the network, with its full delivery time left; {@link nowhere} if it vanishes. */
  entering(envelope: number): number {
    const { from, to, content, left } = this.all[envelope]
    if (!this.arrives(from, to)) return nowhere
    return this.delta === undefined || left !== undefined ? envelope : this.#variant(content, this.delta, false)
  }

  /**
   * Id of a timed envelope after a tick; {@link nowhere} if it expires.
   *
   * @param less subtracts one tick from the remaining time
   */
  ticked(envelope: number, less: (left: number) => number): number {
    const { content, left = 0, arrived } = this.all[envelope]
    if (left > 0) return this.#variant(content, less(left), arrived)
    return arrived ? nowhere : envelope
  }

  /** Id of the same envelope, marked as arrived. */
  arrived(envelope: number): number {
    const { content, left } = this.all[envelope]
    return this.#variant(content, left, true)
  }

  /** Id of a notice after a newer connection has replaced the broken one. */
  replaced(notice: number): number {
    const { from, to, sent } = this.all[notice]
    return this.intern(from, to, { ...sent, replaced: true } as EventObject)
  }

  /** In a network that is a set: would an equal message that is sent now merge with this one? */
  absorbs(envelope: number): boolean {
    const { left, arrived } = this.all[envelope]
    return left === undefined || (left === this.delta && !arrived)
  }

  /** Must the message be delivered before time passes, if it can be delivered? */
  isDue(envelope: number): boolean {
    const { left, arrived } = this.all[envelope]
    return left === 0 && !arrived
  }

  #variant(content: number, left: number | undefined, arrived: boolean): number {
    if (left === undefined && !arrived) return content
    const whole = `${content} ${left} ${arrived}`
    return getOrMake(this.#numbers, whole, () => this.all.push({ ...this.all[content], left, arrived }) - 1)
  }
}

/** Id of the empty mailbox. */
export const emptyMailbox = 0

export class Mailboxes {
  readonly #contents = new SequenceTable()
  readonly #with = new PairMemo()
  readonly #envelopes: readonly Envelope[]

  /**
   * @param marksArrivals whether a set network marks delivered messages. Delivering a marked message again is a
   *   duplicate, which need not happen. Marks multiply the states, and only time, deadlocks and fairness depend on
   *   them.
   */
  constructor(
    readonly discipline: Discipline,
    readonly envelopes: Envelopes,
    readonly marksArrivals: boolean,
  ) {
    this.#envelopes = envelopes.all
  }

  get bytes(): number {
    return this.#contents.bytes + this.#with.bytes
  }

  /** Number of distinct mailboxes so far. Their numbers are 0 to `size` - 1. */
  get size(): number {
    return this.#contents.size
  }

  /** Number of messages in the mailbox. */
  count(mailbox: number): number {
    return this.#contents.length(mailbox)
  }

  /** Id of the envelope at a position in the mailbox. */
  at(mailbox: number, position: number): number {
    return this.#contents.at(mailbox, position)
  }

  /**
   * Can the message at this position be delivered? In a fifo network, only the first message of each sender can. In
   * other networks, only the first of several equal messages counts, because delivering any of them is the same action.
   * The notice of a broken connection may overtake. If connections overlap, so may the message behind it.
   */
  deliverable(mailbox: number, position: number): boolean {
    if (position === 0) return true
    const before = this.#contents.at(mailbox, position - 1)
    const here = this.#contents.at(mailbox, position)
    if (this.discipline !== 'fifo') return before !== here
    const ahead = this.#envelopes[before]
    const { from, to, isNotice } = this.#envelopes[here]
    return ahead.from !== from || isNotice || (ahead.isNotice && this.envelopes.overlaps(from, to))
  }

  /**
   * May the delivery of the message at this position fail to happen, like a fault? That is so for a duplicate, and for
   * a message of another connection than the one that its receiver uses.
   */
  isOptional(mailbox: number, position: number): boolean {
    const { from, to, arrived } = this.#envelopes[this.at(mailbox, position)]
    if (!this.envelopes.overlaps(from, to)) return arrived
    const positions = this.positionsFrom(mailbox, from)
    return !isCurrent(this.envelopesAt(mailbox, positions), positions.indexOf(position))
  }

  envelopesAt(mailbox: number, positions: readonly number[]): Envelope[] {
    return positions.map((position) => this.#envelopes[this.at(mailbox, position)])
  }

  /**
   * Is losing the message at this position an action of its own? In a fifo network it always is. In other networks,
   * losing any of several equal messages is the same action.
   */
  losable(mailbox: number, position: number): boolean {
    return this.discipline === 'fifo' || this.deliverable(mailbox, position)
  }

  /** Is a later message on the same FIFO link as the one at this position? */
  isFollowed(mailbox: number, position: number): boolean {
    if (this.discipline !== 'fifo' || position + 1 === this.count(mailbox)) return false
    return this.#envelopes[this.at(mailbox, position + 1)].from === this.#envelopes[this.at(mailbox, position)].from
  }

  /** The mailbox with the envelope added. */
  with(mailbox: number, envelope: number): number {
    const known = this.#with.get(mailbox, envelope)
    if (known >= 0) return known
    const result = this.put(mailbox, envelope)
    this.#with.add(mailbox, envelope, result)
    return result
  }

  /** Like {@link with}, but without a cache. It is for callers that cache the result themselves, or need it once. */
  put(mailbox: number, envelope: number): number {
    const entering = this.envelopes.entering(envelope)
    return entering === nowhere ? mailbox : this.#insert(mailbox, entering)
  }

  /** The mailbox without the message at the position. `Moves` caches the results. */
  without(mailbox: number, position: number): number {
    return this.#contents.without(mailbox, position)
  }

  /** The mailbox without the messages at some positions, which are in ascending order. */
  withoutAll(mailbox: number, positions: readonly number[]): number {
    return positions.reduceRight((rest, position) => this.without(rest, position), mailbox)
  }

  /** Positions of the messages of one sender. */
  positionsFrom(mailbox: number, from: number): number[] {
    const positions: number[] = []
    for (let position = 0; position < this.count(mailbox); position++) {
      if (this.#envelopes[this.at(mailbox, position)].from === from) positions.push(position)
    }
    return positions
  }

  /** The mailbox after the message at the position is delivered. */
  afterDelivery(mailbox: number, position: number): number {
    const { from, to, isNotice } = this.#envelopes[this.at(mailbox, position)]
    if (isNotice || this.envelopes.overlaps(from, to)) return this.#afterDeliveryFrom(from, mailbox, position)
    if (this.discipline !== 'set') return this.without(mailbox, position)
    if (!this.marksArrivals) return mailbox
    const envelope = this.at(mailbox, position)
    const arrived = this.envelopes.arrived(envelope)
    return arrived === envelope ? mailbox : this.#insert(this.without(mailbox, position), arrived)
  }

  #afterDeliveryFrom(peer: number, mailbox: number, position: number): number {
    const positions = this.positionsFrom(mailbox, peer)
    const { lost, replaced } = changeByDelivery(this.envelopesAt(mailbox, positions), positions.indexOf(position))
    const marked = replaced === undefined ? mailbox : this.#withReplaced(mailbox, positions[replaced])
    return this.withoutAll(marked, [...positions.slice(0, lost), position])
  }

  #withReplaced(mailbox: number, position: number): number {
    const notice = this.envelopes.replaced(this.at(mailbox, position))
    return this.#contents.with(this.without(mailbox, position), position, notice)
  }

  /** Does the mailbox hold a message with this content, whatever time the message has left? */
  holds(mailbox: number, content: number): boolean {
    for (let position = 0; position < this.count(mailbox); position++) {
      if (this.#envelopes[this.at(mailbox, position)].content === content) return true
    }
    return false
  }

  /** The mailbox with each envelope replaced. An envelope that is replaced by {@link nowhere} is left out. */
  map(mailbox: number, replace: (envelope: number) => number): number {
    const replaced: number[] = []
    for (let position = 0; position < this.count(mailbox); position++)
      replaced.push(replace(this.at(mailbox, position)))
    // Each insertion interns a mailbox, which is costly for the backlog of a node that is down.
    if (replaced.every((envelope, position) => envelope === this.at(mailbox, position))) return mailbox
    let result = emptyMailbox
    for (const envelope of replaced) if (envelope !== nowhere) result = this.#insert(result, envelope)
    return result
  }

  #insert(mailbox: number, envelope: number): number {
    const length = this.count(mailbox)
    const { from, left, content } = this.#envelopes[envelope]
    if (this.marksArrivals && left === undefined) {
      // An untimed set network holds each message once. Sending it again clears its `arrived` mark.
      for (let position = 0; position < length; position++) {
        const here = this.at(mailbox, position)
        if (this.#envelopes[here].content !== content) continue
        return here === content || here === envelope ? mailbox : this.#insert(this.without(mailbox, position), envelope)
      }
    }
    const fifo = this.discipline === 'fifo'
    let position = 0
    while (position < length) {
      const here = this.at(mailbox, position)
      if (fifo ? this.#envelopes[here].from > from : here > envelope) break
      if (here === envelope && this.discipline === 'set') return mailbox
      position++
    }
    return this.#contents.with(mailbox, position, envelope)
  }
}
