/** A network of links, and what a step does to it. */
import { envelopesIn } from '../../../engine/search/vectorPairs.js'
import { ActionKind, isDownForever, type LinkQueues, type Model } from '../../../engine/semantics/index.js'
import type { LinkPrecision } from '../task.js'
import type { LinkMove } from './configurations.js'
import { type Channel, type Link, LinkTable } from './links.js'

/** The links that are not empty, in the order of their channels. */
export type LinkNetwork = readonly Link[]

/** Whether one network represents every real network that the other represents. */
export function covers(larger: LinkNetwork, smaller: LinkNetwork): boolean {
  let at = 0
  for (const link of larger) {
    if (smaller[at]?.channel === link.channel ? !link.covers(smaller[at++]) : link.certain.length > 0) return false
  }
  return at === smaller.length
}

/** Builds the network after each move. Connections change its links just as they change real queues. */
export class NetworkBuilder implements LinkQueues {
  readonly table: LinkTable
  /** The messages of the last step that entered a link. A broken connection accepts none. */
  sent: readonly number[] = []
  /** The channels whose messages the last step lost along with their connection. */
  flushed: readonly Channel[] = []
  /** The messages of which some link has held too many copies. They are sent as stars from then on. */
  readonly #repeated = new Set<number>()
  #links: Link[] = []
  #configuration: Int32Array = new Int32Array(0)
  #lastPut: { readonly message: number; readonly before: Link } | undefined

  constructor(
    readonly model: Model,
    readonly precision: LinkPrecision,
  ) {
    this.table = new LinkTable(model)
  }

  ofReal(configuration: Int32Array, mailboxes: Int32Array): LinkNetwork {
    this.#begin([], configuration)
    for (const mailbox of mailboxes) for (const message of envelopesIn(this.model, mailbox)) this.put(message)
    return this.#end()
  }

  /**
   * @param left what is left of the link from which the move takes its message
   * @returns `undefined` if the move would break a connection that is already broken
   */
  after(network: LinkNetwork, { kind, a, b, sent, target }: LinkMove, left?: Link): LinkNetwork | undefined {
    const { connections } = this.model
    this.#begin(network, target.vector)
    this.sent = sent
    if (left) this.#set(left)
    if (kind === ActionKind.crash) connections?.afterCrash(this, a)
    if (kind === ActionKind.disconnect) {
      if (!connections!.mayBreak(this, a, b)) return undefined
      connections!.disconnect(this, a, b)
    }
    for (const message of sent) {
      this.put(message)
      connections?.afterSending(this, message)
    }
    return this.#end()
  }

  isUp(node: number): boolean {
    return this.model.localStates.all[this.#configuration[node]].up
  }

  queue(from: number, to: number): readonly number[] {
    return this.#get(this.table.between(from, to)).queue
  }

  put(message: number): void {
    const { certainCopies, keepsFirstCopy } = this.precision
    const link = this.#get(this.table.channelOf(message))
    let copies = 0
    for (const each of link.certain) if (each === message) copies++
    if (copies >= certainCopies && !this.model.envelopes.all[message].isNotice) this.#repeated.add(message)
    this.#lastPut = { message, before: link }
    this.#set(link.with(message, this.#repeated.has(message) && (copies > 0 || !keepsFirstCopy)))
  }

  truncate(from: number, to: number, start: number): void {
    const channel = this.table.between(from, to)
    const { items } = this.#get(channel)
    if (start < 0) {
      // The last message may have merged with a star.
      this.#set(this.#lastPut!.before)
      this.sent = this.sent.toSpliced(this.sent.indexOf(this.#lastPut!.message), 1)
    } else if (start < items.length) {
      this.#set(channel.linkOf(items.slice(0, start)))
      this.flushed = [...this.flushed, channel]
    }
  }

  #begin(network: LinkNetwork, configuration: Int32Array): void {
    this.#links = [...network]
    this.#configuration = configuration
    if (this.flushed.length > 0) this.flushed = []
  }

  /** Widens links to permanently crashed nodes into stars: the number and order of dead letters only add states. */
  #end(): LinkNetwork {
    const { model } = this
    if (model.connections || model.protocol.faults.crash?.restart !== false) return this.#links
    return this.#links.map((link) => (isDownForever(model, this.#configuration[link.channel.to]) ? link.asStar : link))
  }

  #get(channel: Channel): Link {
    const link = this.#links[this.#indexOf(channel)]
    return link?.channel === channel ? link : channel.empty
  }

  #set(link: Link): void {
    const at = this.#indexOf(link.channel)
    const isThere = this.#links[at]?.channel === link.channel
    if (link === link.channel.empty) this.#links.splice(at, Number(isThere))
    else if (isThere) this.#links[at] = link
    else this.#links.splice(at, 0, link)
  }

  #indexOf({ index }: Channel): number {
    let at = 0
    while (at < this.#links.length && this.#links[at].channel.index < index) at++
    return at
  }
}
