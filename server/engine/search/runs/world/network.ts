/** The network of a random run, as plain lists. It mirrors the rules of `Mailboxes`, `Moves` and `Passing`. */
import {
  changeByDelivery,
  type Envelope,
  emptyMailbox,
  isCurrent,
  type LinkQueues,
  type Model,
} from '../../../semantics/index.js'

export interface InFlightMessage {
  envelope: Envelope
  readonly from: number
  readonly to: number
  /** The id of the move that sent the message, and the message's index among those that the move sent. */
  readonly origin: number
  readonly ordinal: number
  /** A sequence number that increases with each message sent in the run. */
  readonly sequence: number
  /** Microseconds until the message's delivery deadline, in a timed model. */
  left: number
  /** Id of the local state in which the receiver last deferred the message; -1 if there is none. */
  deferredIn: number
  /** Set by the scheduler: the earliest step at which the message may arrive; -1 if not decided yet. */
  dueStep: number
}

/** A network of kind `set` may redeliver any message at any time. A run remembers only this many deliveries. */
const maxRememberedDeliveries = 64

export class Network {
  /** The messages in flight to each node, oldest first. */
  inboxes: InFlightMessage[][]
  /** The delivered messages that a network of kind `set` may deliver again. */
  arrived: InFlightMessage[] = []
  /** The total number of messages examined, which counts towards the run's work. */
  scannedMessages = 0
  /** The id of the move that is being taken. */
  origin = 0
  readonly links: LinkQueues
  readonly isSet: boolean
  readonly #isFifo: boolean
  readonly #maxDelayMicroseconds: number
  readonly #readyMessages: InFlightMessage[] = []
  /** Scratch space for {@link ready}: by sender, the previous message in the inbox being scanned. */
  readonly #previousBySender: (InFlightMessage | undefined)[]
  #sentCount = 0

  /** @param configuration the run's current configuration, shared with its `World` */
  constructor(
    readonly model: Model,
    readonly configuration: Int32Array,
  ) {
    const { nodes, mailboxes, clock, localStates, envelopes } = model
    this.inboxes = nodes.map(() => [])
    this.#previousBySender = nodes.map(() => undefined)
    this.isSet = mailboxes.discipline === 'set'
    this.#isFifo = mailboxes.discipline === 'fifo'
    this.#maxDelayMicroseconds = clock ? clock.ways.timeOf(clock.delta) : 0
    this.links = {
      isUp: (node) => localStates.all[configuration[node]].up,
      queue: (from, to) => this.link(from, to).map(({ envelope }) => envelope.content),
      put: (notice) => this.#addToInbox(envelopes.all[notice], -1, this.#maxDelayMicroseconds),
      truncate: (from, to, start) => {
        for (const flight of this.link(from, to).slice(start)) this.remove(flight)
      },
    }
  }

  /** Resets the network to the mailboxes of a stored state. */
  begin(network: Int32Array): void {
    const { mailboxes, envelopes, clock } = this.model
    this.inboxes = this.inboxes.map(() => [])
    this.arrived = []
    this.#sentCount = 0
    for (let node = 0; node < network.length; node++) {
      for (let position = 0; position < mailboxes.count(network[node]); position++) {
        const { content, left = 0, arrived } = envelopes.all[mailboxes.at(network[node], position)]
        this.#addToInbox(envelopes.all[content], position, clock?.ways.timeOf(left) ?? 0)
        if (arrived) this.arrived.push(this.inboxes[node].pop()!)
      }
    }
  }

  get count(): number {
    let count = this.arrived.length
    for (let node = 0; node < this.inboxes.length; node++) count += this.inboxes[node].length
    return count
  }

  /** Puts a step's messages in flight. @param sent their envelope ids */
  send(sent: readonly number[]): void {
    const { envelopes, connections } = this.model
    for (let ordinal = 0; ordinal < sent.length; ordinal++) {
      const envelope = envelopes.all[sent[ordinal]]
      envelopes.release(sent[ordinal])
      if (!envelopes.arrives(envelope.from, envelope.to) || (this.isSet && this.#mergesWithEqual(envelope))) continue
      this.#addToInbox(envelope, ordinal, this.#maxDelayMicroseconds)
      connections?.afterSending(this.links, sent[ordinal])
    }
  }

  /** The messages of one link, the oldest first. */
  link(from: number, to: number): InFlightMessage[] {
    return this.inboxes[to].filter((flight) => flight.from === from)
  }

  /** The messages that can arrive now, by receiver. The list is valid until the next call. */
  ready(): InFlightMessage[] {
    const { localStates, envelopes, protocol } = this.model
    const [ready, ahead] = [this.#readyMessages, this.#previousBySender]
    ready.length = 0
    for (let to = 0; to < this.inboxes.length; to++) {
      const inbox = this.inboxes[to]
      if (inbox.length === 0) continue
      const local = this.configuration[to]
      const { isReachable, isSending } = localStates.all[local]
      if (isSending || !(isReachable || protocol.membership)) continue
      if (this.#isFifo) for (let from = 0; from < ahead.length; from++) ahead[from] = undefined
      this.scannedMessages += inbox.length
      for (let at = 0; at < inbox.length; at++) {
        const flight = inbox[at]
        const { from, envelope } = flight
        const before = ahead[from]
        if (this.#isFifo) ahead[from] = flight
        if (before && !envelope.isNotice && !(before.envelope.isNotice && envelopes.overlaps(from, to))) continue
        if ((isReachable || envelope.order) && flight.deferredIn !== local && !this.isCutOff(flight)) ready.push(flight)
      }
    }
    return ready
  }

  /** Whether a network of kind `set` can redeliver a message now. @param flight a message in {@link arrived} */
  mayRedeliver(flight: InFlightMessage): boolean {
    const { isReachable, isSending } = this.model.localStates.all[this.configuration[flight.to]]
    return isReachable && !isSending && !this.isCutOff(flight)
  }

  /** Whether a declared partition blocks this message. */
  isCutOff({ envelope }: InFlightMessage): boolean {
    const { losses, nodes } = this.model
    return losses.isCutOff(envelope, this.configuration[nodes.length])
  }

  /** Whether a fair run may never deliver this message, because the receiver is using a different connection. */
  isOptional(flight: InFlightMessage): boolean {
    const { from, to } = flight
    if (!this.model.envelopes.overlaps(from, to)) return false
    const link = this.link(from, to)
    return !isCurrent(
      link.map(({ envelope }) => envelope),
      link.indexOf(flight),
    )
  }

  remove(flight: InFlightMessage): void {
    const inbox = this.inboxes[flight.to]
    const at = inbox.indexOf(flight)
    if (at === 0) inbox.shift()
    else if (at > 0) inbox.splice(at, 1)
  }

  /** Updates the network for the delivery of a message, including its effects on the connection. */
  deliver(flight: InFlightMessage): void {
    const { envelopes, connections } = this.model
    if (connections) {
      const link = this.link(flight.from, flight.to)
      const queue = link.map(({ envelope }) => envelope)
      const isPlain = !flight.envelope.isNotice && !envelopes.overlaps(flight.from, flight.to)
      const { lost, replaced } = isPlain
        ? { lost: 0, replaced: undefined }
        : changeByDelivery(queue, link.indexOf(flight))
      if (replaced !== undefined) this.#replaceNotice(link[replaced])
      for (const each of link.slice(0, lost)) this.remove(each)
    }
    this.remove(flight)
    if (!this.isSet || this.arrived.includes(flight)) return
    if (this.arrived.push(flight) > maxRememberedDeliveries) this.arrived.shift()
  }

  /** Converts a node's inbox to the semantics' interned mailbox, and lists its messages in mailbox order. */
  mailboxOf(node: number, idOf: (envelope: Envelope) => number): { mailbox: number; flights: InFlightMessage[] } {
    const { mailboxes, envelopes } = this.model
    const left = [...this.inboxes[node]]
    const mailbox = left.reduce((all, { envelope }) => mailboxes.put(all, idOf(envelope)), emptyMailbox)
    const flights = Array.from({ length: mailboxes.count(mailbox) }, (_, position) => {
      const { content } = envelopes.all[mailboxes.at(mailbox, position)]
      return left.splice(
        left.findIndex(({ envelope }) => idOf(envelope) === content),
        1,
      )[0]
    })
    return { mailbox, flights }
  }

  /** Microseconds until some message has to arrive. */
  get slack(): number {
    let slack = Number.POSITIVE_INFINITY
    for (const flight of this.ready()) slack = Math.min(slack, flight.left)
    return slack
  }

  /** Advances time. @param isTimed true if delivery deadlines are in force, and so count down */
  advance(microseconds: number, isTimed: boolean): void {
    const { localStates, protocol, times } = this.model
    const isRunning = (flight: InFlightMessage) =>
      (flight.envelope.order || localStates.all[this.configuration[flight.to]].isReachable) && !this.isCutOff(flight)
    for (let to = 0; to < this.inboxes.length; to++) {
      if (!localStates.all[this.configuration[to]].isReachable && !protocol.membership) continue
      this.scannedMessages += this.inboxes[to].length
      for (const flight of this.inboxes[to]) {
        if (isTimed && isRunning(flight)) flight.left = Math.max(0, flight.left - microseconds)
        // A guard may read the clock, so deferred messages must be retried.
        if (times) flight.deferredIn = -1
      }
    }
    if (!isTimed || this.arrived.length === 0) return
    for (const flight of this.arrived) if (isRunning(flight)) flight.left -= microseconds
    this.arrived = this.arrived.filter(({ left }) => left >= 0)
  }

  /** A copy of the inboxes and of the delivered messages, for {@link restore}. */
  saved(): Pick<Network, 'inboxes' | 'arrived'> {
    return { inboxes: this.inboxes.map((inbox) => inbox.slice()), arrived: this.arrived.slice() }
  }

  restore({ inboxes, arrived }: Pick<Network, 'inboxes' | 'arrived'>): void {
    this.inboxes = inboxes
    this.arrived = arrived
  }

  #replaceNotice(notice: InFlightMessage): void {
    const { envelopes } = this.model
    const inbox = this.inboxes[notice.to]
    inbox[inbox.indexOf(notice)] = { ...notice, envelope: envelopes.all[envelopes.replaced(notice.envelope.content)] }
  }

  /** Whether a `set` network already holds this message. Without deadlines, a resent message counts as undelivered. */
  #mergesWithEqual(envelope: Envelope): boolean {
    if (!this.model.clock) this.arrived = this.arrived.filter((flight) => flight.envelope !== envelope)
    const equal = this.inboxes[envelope.to].find(
      (flight) => flight.envelope === envelope && flight.left === this.#maxDelayMicroseconds,
    )
    // The scheduler may have postponed the earlier copy forever, so let the scheduler choose a new delay.
    if (equal) equal.dueStep = -1
    return equal !== undefined
  }

  #addToInbox(envelope: Envelope, ordinal: number, left: number): void {
    const { from, to } = envelope
    const { origin } = this
    this.inboxes[to].push({
      envelope,
      from,
      to,
      origin,
      ordinal,
      sequence: this.#sentCount++,
      left,
      deferredIn: -1,
      dueStep: -1,
    })
  }
}
