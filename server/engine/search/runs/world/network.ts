/** The messages in flight, as plain lists. The rules are those of `Mailboxes`, `Moves` and `Passing`. */
import {
  changeByDelivery,
  type Envelope,
  emptyMailbox,
  isCurrent,
  type LinkQueues,
  type Model,
  slot,
} from '../../../semantics/index.js'

export interface InFlightMessage {
  envelope: Envelope
  readonly from: number
  readonly to: number
  /** The id of the move that has sent it, and its index among the messages of that step. */
  readonly origin: number
  readonly ordinal: number
  /** Rises with each message of a run. */
  readonly age: number
  /** Microseconds until its deadline, in a timed model. */
  left: number
  /** The local state in which its receiver has last deferred it. */
  deferredIn: number
  /** The scheduler's note: the step from which the message may arrive; -1 if that is not decided. */
  dueAt: number
}

/** A set delivers a message again at any time. A run remembers this many that have arrived. */
const maxArrived = 64

export class Network {
  /** By receiver, the oldest first. */
  inboxes: InFlightMessage[][]
  /** The messages that a set has delivered and kept. */
  arrived: InFlightMessage[] = []
  /** The number of messages that were looked at. */
  scannedMessages = 0
  /** The id of the move that is being taken. */
  origin = 0
  readonly links: LinkQueues
  readonly isSet: boolean
  readonly #isFifo: boolean
  readonly #delta: number
  readonly #ready: InFlightMessage[] = []
  /** By sender: the latest message that {@link ready} has passed in an inbox. */
  readonly #ahead: (InFlightMessage | undefined)[]
  #sent = 0

  /** @param configuration that of the run */
  constructor(
    readonly model: Model,
    readonly configuration: Int32Array,
  ) {
    const { nodes, mailboxes, clock, localStates, envelopes } = model
    this.inboxes = nodes.map(() => [])
    this.#ahead = nodes.map(() => undefined)
    this.isSet = mailboxes.discipline === 'set'
    this.#isFifo = mailboxes.discipline === 'fifo'
    this.#delta = clock ? clock.ways.timeOf(clock.delta) : 0
    this.links = {
      isUp: (node) => localStates.all[configuration[node]].up,
      queue: (from, to) => this.link(from, to).map(({ envelope }) => envelope.content),
      put: (notice) => this.#put(envelopes.all[notice], -1, this.#delta),
      truncate: (from, to, start) => {
        for (const flight of this.link(from, to).slice(start)) this.remove(flight)
      },
    }
  }

  /** Takes over the mailboxes of a state. */
  begin(network: Int32Array): void {
    const { mailboxes, envelopes, clock } = this.model
    this.inboxes = this.inboxes.map(() => [])
    this.arrived = []
    this.#sent = 0
    for (let node = 0; node < network.length; node++) {
      for (let position = 0; position < mailboxes.count(network[node]); position++) {
        const { content, left = 0, arrived } = envelopes.all[mailboxes.at(network[node], position)]
        this.#put(envelopes.all[content], position, clock?.ways.timeOf(left) ?? 0)
        if (arrived) this.arrived.push(this.inboxes[node].pop()!)
      }
    }
  }

  get count(): number {
    let count = this.arrived.length
    for (let node = 0; node < this.inboxes.length; node++) count += this.inboxes[node].length
    return count
  }

  /** @param sent ids of the envelopes of a step */
  send(sent: readonly number[]): void {
    const { envelopes, connections } = this.model
    for (let ordinal = 0; ordinal < sent.length; ordinal++) {
      const envelope = envelopes.all[sent[ordinal]]
      envelopes.release(sent[ordinal])
      if (!envelopes.arrives(envelope.from, envelope.to) || (this.isSet && this.#merges(envelope))) continue
      this.#put(envelope, ordinal, this.#delta)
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
    const [ready, ahead] = [this.#ready, this.#ahead]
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

  /** @param flight one that has {@link arrived} */
  mayArriveAgain(flight: InFlightMessage): boolean {
    const { isReachable, isSending } = this.model.localStates.all[this.configuration[flight.to]]
    return isReachable && !isSending && !this.isCutOff(flight)
  }

  /** Does a declared partition hold a message up? */
  isCutOff(flight: InFlightMessage): boolean {
    return this.#isPartitioned(flight) && !flight.envelope.isNotice
  }

  /** May a message never arrive, even in a fair run? That is so for one of another connection than its receiver uses. */
  isOptional(flight: InFlightMessage): boolean {
    const { from, to } = flight
    if (!this.model.envelopes.overlaps(from, to)) return false
    const link = this.link(from, to)
    return !isCurrent(
      link.map(({ envelope }) => envelope),
      link.indexOf(flight),
    )
  }

  /** Takes a message out of its inbox. */
  remove(flight: InFlightMessage): void {
    const inbox = this.inboxes[flight.to]
    const at = inbox.indexOf(flight)
    if (at === 0) inbox.shift()
    else if (at > 0) inbox.splice(at, 1)
  }

  /** Changes the network as the delivery of a message does. */
  deliver(flight: InFlightMessage): void {
    const { envelopes, connections } = this.model
    if (connections) {
      const link = this.link(flight.from, flight.to)
      const queue = link.map(({ envelope }) => envelope)
      const isPlain = !flight.envelope.isNotice && !envelopes.overlaps(flight.from, flight.to)
      const { lost, replaced } = isPlain
        ? { lost: 0, replaced: undefined }
        : changeByDelivery(queue, link.indexOf(flight))
      if (replaced !== undefined) this.#replace(link[replaced])
      for (const each of link.slice(0, lost)) this.remove(each)
    }
    this.remove(flight)
    if (!this.isSet || this.arrived.includes(flight)) return
    if (this.arrived.push(flight) > maxArrived) this.arrived.shift()
  }

  /** The mailbox of a node as the semantics has it, and its messages by their positions. */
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
    for (const flight of this.ready())
      if (flight.left === 0 || !this.#isPartitioned(flight)) slack = Math.min(slack, flight.left)
    return slack
  }

  /** Lets time pass. @param isTimed do the deadlines come nearer? */
  pass(microseconds: number, isTimed: boolean): void {
    const { localStates, protocol, times } = this.model
    const isRunning = (flight: InFlightMessage) =>
      (flight.envelope.order || localStates.all[this.configuration[flight.to]].isReachable) &&
      !this.#isPartitioned(flight)
    for (let to = 0; to < this.inboxes.length; to++) {
      if (!localStates.all[this.configuration[to]].isReachable && !protocol.membership) continue
      this.scannedMessages += this.inboxes[to].length
      for (const flight of this.inboxes[to]) {
        if (isTimed && isRunning(flight)) flight.left = Math.max(0, flight.left - microseconds)
        // A guard may read the clock.
        if (times) flight.deferredIn = -1
      }
    }
    if (!isTimed || this.arrived.length === 0) return
    for (const flight of this.arrived) if (isRunning(flight)) flight.left -= microseconds
    this.arrived = this.arrived.filter(({ left }) => left >= 0)
  }

  /** A copy of the lists, for {@link restore}. */
  saved(): Pick<Network, 'inboxes' | 'arrived'> {
    return { inboxes: this.inboxes.map((inbox) => inbox.slice()), arrived: this.arrived.slice() }
  }

  restore({ inboxes, arrived }: Pick<Network, 'inboxes' | 'arrived'>): void {
    this.inboxes = inboxes
    this.arrived = arrived
  }

  #isPartitioned({ from, to }: InFlightMessage): boolean {
    const { partitions, environment, nodes } = this.model
    if (partitions.length === 0) return false
    const inForce = environment.at(this.configuration[nodes.length], slot.partition)
    return inForce > 0 && partitions[inForce - 1].blocks(from, to)
  }

  #replace(notice: InFlightMessage): void {
    const { envelopes } = this.model
    const inbox = this.inboxes[notice.to]
    inbox[inbox.indexOf(notice)] = { ...notice, envelope: envelopes.all[envelopes.replaced(notice.envelope.content)] }
  }

  /** Does a set have the message already? Without deadlines, sending it again also undoes its arrival. */
  #merges(envelope: Envelope): boolean {
    if (!this.model.clock) this.arrived = this.arrived.filter((flight) => flight.envelope !== envelope)
    const equal = this.inboxes[envelope.to].find(
      (flight) => flight.envelope === envelope && flight.left === this.#delta,
    )
    // The scheduler may have given up the earlier copy.
    if (equal) equal.dueAt = -1
    return equal !== undefined
  }

  #put(envelope: Envelope, ordinal: number, left: number): void {
    const { from, to } = envelope
    const { origin } = this
    this.inboxes[to].push({ envelope, from, to, origin, ordinal, age: this.#sent++, left, deferredIn: -1, dueAt: -1 })
  }
}
