/** An abstract network made of links (see `links.ts`), and how a step changes that network. */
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

/** Builds the network after each move. Connection faults change links just as they change real queues. */
export class NetworkBuilder implements LinkQueues {
  readonly table: LinkTable
  /** The messages of the last step that entered a link. A broken connection accepts none. */
  sent: readonly number[] = []
  /** The channels whose messages the last step lost along with their connection. */
  flushed: readonly Channel[] = []
  /** Messages that have exceeded `certainCopies` on some link. Further copies are added as stars (`m*`). */
  readonly #widenedMessages = new Set<number>()
  #links: Link[] = []
  #configuration: Int32Array = new Int32Array(0)
  #lastPut: { readonly message: number; readonly before: Link } | undefined

  constructor(
    readonly model: Model,
    readonly precision: LinkPrecision,
  ) {
    this.table = new LinkTable(model)
  }

  fromRealNetwork(configuration: Int32Array, mailboxes: Int32Array): LinkNetwork {
    this.#beginNetwork([], configuration)
    for (const mailbox of mailboxes) for (const message of envelopesIn(this.model, mailbox)) this.put(message)
    return this.#finishNetwork()
  }

  /**
   * @param left the link from which the move takes its message, with that message removed
   * @returns `undefined` if the move would break a connection that is already broken
   */
  networkAfter(network: LinkNetwork, { kind, a, b, sent, target }: LinkMove, left?: Link): LinkNetwork | undefined {
    const { connections } = this.model
    this.#beginNetwork(network, target.vector)
    this.sent = sent
    if (left) this.#replaceLink(left)
    if (kind === ActionKind.crash) connections?.afterCrash(this, a)
    if (kind === ActionKind.disconnect) {
      if (!connections!.mayBreak(this, a, b)) return undefined
      connections!.disconnect(this, a, b)
    }
    for (const message of sent) {
      this.put(message)
      connections?.afterSending(this, message)
    }
    return this.#finishNetwork()
  }

  isUp(node: number): boolean {
    return this.model.localStates.all[this.#configuration[node]].up
  }

  queue(from: number, to: number): readonly number[] {
    return this.#linkOn(this.table.between(from, to)).queue
  }

  put(message: number): void {
    const { certainCopies, keepsFirstCopy } = this.precision
    const link = this.#linkOn(this.table.channelOf(message))
    let copies = 0
    for (const each of link.certain) if (each === message) copies++
    if (copies >= certainCopies && !this.model.envelopes.all[message].isNotice) this.#widenedMessages.add(message)
    this.#lastPut = { message, before: link }
    this.#replaceLink(link.with(message, this.#widenedMessages.has(message) && (copies > 0 || !keepsFirstCopy)))
  }

  truncate(from: number, to: number, start: number): void {
    const channel = this.table.between(from, to)
    const { items } = this.#linkOn(channel)
    if (start < 0) {
      // Restore the link from before the last `put`, because that message may have merged into a star.
      this.#replaceLink(this.#lastPut!.before)
      this.sent = this.sent.toSpliced(this.sent.indexOf(this.#lastPut!.message), 1)
    } else if (start < items.length) {
      this.#replaceLink(channel.linkOf(items.slice(0, start)))
      this.flushed = [...this.flushed, channel]
    }
  }

  #beginNetwork(network: LinkNetwork, configuration: Int32Array): void {
    this.#links = [...network]
    this.#configuration = configuration
    if (this.flushed.length > 0) this.flushed = []
  }

  /** Widens links to permanently crashed nodes into stars: the number and order of dead letters only add states. */
  #finishNetwork(): LinkNetwork {
    const { model } = this
    if (model.connections || model.protocol.faults.crash?.restart !== false) return this.#links
    return this.#links.map((link) => (isDownForever(model, this.#configuration[link.channel.to]) ? link.asStar : link))
  }

  #linkOn(channel: Channel): Link {
    const link = this.#links[this.#insertionIndexOf(channel)]
    return link?.channel === channel ? link : channel.empty
  }

  #replaceLink(link: Link): void {
    const at = this.#insertionIndexOf(link.channel)
    const isThere = this.#links[at]?.channel === link.channel
    if (link === link.channel.empty) this.#links.splice(at, Number(isThere))
    else if (isThere) this.#links[at] = link
    else this.#links.splice(at, 0, link)
  }

  #insertionIndexOf({ index }: Channel): number {
    let at = 0
    while (at < this.#links.length && this.#links[at].channel.index < index) at++
    return at
  }
}
