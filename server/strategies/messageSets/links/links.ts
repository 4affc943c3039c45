/**
 * A link represents a set of queues, like a regular expression. It lists certain (definitely present) messages and
 * stars: `a {b, c}*` is every queue with an `a` followed by any sequence of `b` and `c`. In an unordered network, each
 * distinct message has its own link. See `docs/internals/retries.md` for the soundness argument.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { changeByDelivery, currentStart, type Model } from '../../../engine/semantics/index.js'

/** An envelope id for a message that is definitely present, or a sorted list of ids for a star such as `{b, c}*`. */
export type LinkItem = number | readonly number[]

/** A message that may be delivered next. */
export interface LinkHead {
  readonly message: number
  /** The link after the message is delivered (`rest`), and after a duplicate of it is delivered (`same`). */
  readonly rest: Link
  readonly same: Link
  /** Whether the delivery ends a connection, and so loses or replaces other messages. */
  readonly flushes: boolean
}

export interface LinkLoss {
  readonly message: number
  readonly rest: Link
}

const isStar = (item: LinkItem | undefined): item is readonly number[] => typeof item === 'object'
const isCertain = (item: LinkItem): item is number => typeof item === 'number'
const sorted = (messages: Iterable<number>): number[] => [...new Set(messages)].sort((a, b) => a - b)

const isAbsorbedBy = (item: LinkItem, star: LinkItem | undefined): boolean =>
  isStar(star) && (isStar(item) ? item.every((message) => star.includes(message)) : star.includes(item))

/** Interns the links between two nodes, or those of one message: equal lists of items are the same `Link`. */
export class Channel {
  readonly empty: Link
  readonly #linksByItems = new Map<string, Link>()

  constructor(
    readonly table: LinkTable,
    readonly index: number,
    readonly from: number,
    readonly to: number,
  ) {
    this.empty = this.linkOf([])
  }

  linkOf(items: readonly LinkItem[]): Link {
    const normal = widened(items)
    return getOrMake(this.#linksByItems, JSON.stringify(normal), () => new Link(this, this.table.linkCount++, normal))
  }
}

/** Keeps links finite: widens adjacent stars until each message spans one interval and no star includes the next. */
function widened(items: readonly LinkItem[]): readonly LinkItem[] {
  for (const [at, here] of items.entries()) {
    if (!isStar(here)) continue
    const next = items[at + 1]
    if (isAbsorbedBy(here, next) || isAbsorbedBy(here, items[at - 1])) return widened(items.toSpliced(at, 1))
    // `{a}* a` is `a {a}*`.
    if (here.length === 1 && here[0] === next) return widened(items.toSpliced(at, 2, next, here))
    for (let later = at + 2; isStar(next) && isStar(items[later]); later++) {
      const gaps = here.filter((message) => !isAbsorbedBy(message, next) && isAbsorbedBy(message, items[later]))
      if (gaps.length > 0) return widened(items.with(at + 1, sorted([...next, ...gaps])))
    }
  }
  return items
}

export class Link {
  readonly certain: readonly number[]
  readonly messages: readonly number[]
  readonly hasStar: boolean
  #heads: readonly LinkHead[] | undefined
  #losses: readonly LinkLoss[] | undefined
  #asStar: Link | undefined
  /** Cache for {@link with}, keyed by 2 * message + 1 for a star. */
  readonly #linksAfterAppend = new Map<number, Link>()
  readonly #subsumptionCache = new Map<Link, boolean>()

  constructor(
    readonly channel: Channel,
    readonly id: number,
    readonly items: readonly LinkItem[],
  ) {
    this.certain = items.filter(isCertain)
    this.messages = sorted(items.flat())
    this.hasStar = this.certain.length < items.length
  }

  with(message: number, asStar: boolean): Link {
    return getOrMake(this.#linksAfterAppend, 2 * message + Number(asStar), () =>
      this.channel.linkOf([...this.items, asStar ? [message] : message]),
    )
  }

  /** The link that holds this link's messages in any number and order. */
  get asStar(): Link {
    this.#asStar ??= this.items.length > 0 ? this.channel.linkOf([this.messages]) : this
    return this.#asStar
  }

  /** One envelope per item. A disconnect notice is never in a star, so its index here is its index in `items`. */
  get queue(): number[] {
    return this.items.map((item) => (isStar(item) ? item[0] : item))
  }

  /** This link without the messages of a replaced connection, which need not arrive. */
  get current(): Link {
    const start = this.channel.table.model.connections ? currentStart(this.#envelopes) : 0
    return start > 0 ? this.channel.linkOf(this.items.slice(start)) : this
  }

  /** Whether this link represents every queue that `other` represents. */
  covers(other: Link): boolean {
    if (other === this || !this.hasStar) return other === this
    return getOrMake(this.#subsumptionCache, other, () => isIncluded(other.items, 0, this.items, 0))
  }

  get heads(): readonly LinkHead[] {
    this.#heads ??= this.items.flatMap((_, at) => this.#headsOfItem(at))
    return this.#heads
  }

  get losses(): readonly LinkLoss[] {
    this.#losses ??= [
      ...sorted(this.items.filter(isStar).flat()).map((message) => ({ message, rest: this })),
      ...this.items.flatMap((item, at) =>
        isStar(item) ? [] : { message: item, rest: this.channel.linkOf(this.items.toSpliced(at, 1)) },
      ),
    ]
    return this.#losses
  }

  get #envelopes(): Model['envelopes']['all'] {
    return this.queue.map((message) => this.channel.table.model.envelopes.all[message])
  }

  /** Delivering item `at` drops the stars before it. A disconnect notice may overtake, as may the next message. */
  #headsOfItem(at: number): LinkHead[] {
    const { channel, items } = this
    const { envelopes } = channel.table.model
    const queue = this.#envelopes
    const item = items[at]
    const first = queue[at].isNotice ? at : items.slice(0, at).findLastIndex(isCertain) + 1
    const mayOvertake =
      queue[at].isNotice || (queue[first - 1]?.isNotice && envelopes.overlaps(channel.from, channel.to))
    if (first > 0 && !mayOvertake) return []
    const kept = items.toSpliced(first, at - first)
    const { lost, replaced } = changeByDelivery(queue.toSpliced(first, at - first), first)
    const rest = isStar(item) ? [...kept] : kept.toSpliced(first, 1)
    if (replaced !== undefined) rest[replaced] = envelopes.replaced(rest[replaced] as number)
    const links = { rest: channel.linkOf(rest.slice(lost)), same: channel.linkOf(kept) }
    // Skip messages that the previous star also has: delivering them from there leaves a more general link.
    const messages = isStar(item) ? item.filter((message) => !isAbsorbedBy(message, items[at - 1])) : [item]
    return messages.map((message) => ({ message, ...links, flushes: lost > 0 || replaced !== undefined }))
  }
}

/** Whether `outer` from index `o` includes all queues of `inner` from index `i`. Sound, but incomplete. */
function isIncluded(inner: readonly LinkItem[], i: number, outer: readonly LinkItem[], o: number): boolean {
  if (o === outer.length) return i === inner.length
  if (!isStar(outer[o])) return inner[i] === outer[o] && isIncluded(inner, i + 1, outer, o + 1)
  const isAbsorbed = i < inner.length && isAbsorbedBy(inner[i], outer[o]) && isIncluded(inner, i + 1, outer, o)
  return isAbsorbed || isIncluded(inner, i, outer, o + 1)
}

export class LinkTable {
  linkCount = 0
  readonly #channels = new Map<number, Channel>()
  readonly #channelByMessage: Channel[] = []

  constructor(readonly model: Model) {}

  channelOf(message: number): Channel {
    if (this.#channelByMessage[message]) return this.#channelByMessage[message]
    const { from, to } = this.model.envelopes.all[message]
    const isOrdered = this.model.mailboxes.discipline === 'fifo'
    this.#channelByMessage[message] = isOrdered ? this.between(from, to) : this.#internChannel(message, from, to)
    return this.#channelByMessage[message]
  }

  /** The channel between two nodes. Only for a `fifo` network. */
  between(from: number, to: number): Channel {
    return this.#internChannel(from * this.model.nodes.length + to, from, to)
  }

  #internChannel(key: number, from: number, to: number): Channel {
    return getOrMake(this.#channels, key, () => new Channel(this, this.#channels.size, from, to))
  }
}
