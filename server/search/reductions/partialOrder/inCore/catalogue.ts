/** Writes offers into the core's memory, and asks the core about states; see core/assembly/order. */
import { ActionKind, type Model } from '../../../../semantics/index.js'
import type { Components } from '../../../core/components.js'
import { type CoreMemory, field } from '../../../core/coreMemory.js'
import { Numbers } from '../../../core/numbers.js'
import type { Offer } from '../offers.js'
import type { Region } from '../reach.js'
import { ValueFacts } from './valueFacts.js'

/** Offsets of the words of the catalogue, in bytes; as in assembly/order/catalogue.ts. */
const word = { anchors: 0, levelEnd: 4, selected: 8, reduced: 12, values: 16 } as const
/** Offsets of the words of an offer, in bytes, and values of its status; as in assembly/order/offers.ts. */
const ofOffer = { number: 0, status: 4, size: 8, entries: 12, end: 16, region: 20, bytes: 24 } as const
const status = { sound: 0, overturned: 1, withdrawn: 2 } as const
const any = -1
/** Factor of the envelope in the first word of a message; as in assembly/moves.ts. */
const envelopeFactor = 4
/** Number of states that the core looks at between two pauses. */
const stride = 1 << 15

/** An offer in the catalogue. */
export interface Listed {
  readonly number: number
  readonly offer: Offer
}

interface Entry extends Listed {
  offer: Offer
  readonly address: number
  /** Class of the surroundings in which the offer holds. */
  readonly surroundings: number
  /** First state that may have taken the offer. */
  readonly since: number
  /** Address and size of the block with its entries and its region. */
  block?: readonly [address: number, bytes: number]
}

export class Catalogue {
  readonly facts: ValueFacts
  readonly #address: number
  readonly #anchors: number
  readonly #selected: number
  readonly #reduced: Numbers
  readonly #entries: Entry[] = []
  #overturned: Entry[] = []

  constructor(
    readonly model: Model,
    readonly memory: CoreMemory,
    components: Components,
  ) {
    const address = memory.allocate(word.values + 4 * components.count)
    this.#address = address
    this.#anchors = memory.memo()
    this.#selected = memory.allocate(4 * stride)
    this.#reduced = new Numbers(memory, address + word.reduced)
    this.facts = new ValueFacts(model, components, address + word.values)
    memory.put(address + word.anchors, this.#anchors)
    memory.put(address + word.selected, this.#selected)
    memory.set(field.catalogue, address)
    memory.set(field.postpones, 1)
  }

  /** @param end number after the last state of the level */
  beginLevel(end: number): void {
    this.memory.put(this.#address + word.levelEnd, end)
    this.#reduced.set(end >>> 5, this.#reduced.get(end >>> 5))
    this.facts.update()
  }

  /**
   * Adds an offer.
   *
   * @param surroundings class of the surroundings
   * @param since first state that may take it
   */
  add(offer: Offer, surroundings: number, since: number): Listed {
    const address = this.memory.allocateWords(ofOffer.bytes / 4)
    const entry = { number: this.#entries.length, offer, address, surroundings, since }
    this.#entries.push(entry)
    this.memory.write(address, [entry.number, status.sound, offer.set.actions.length])
    this.#write(entry, offer, [])
    return entry
  }

  /** Replaces an offer by one with the same actions and a larger region. */
  widen({ number }: Listed, offer: Offer): void {
    const entry = this.#entries[number]
    this.#write(entry, offer, entry.offer.set.locals[offer.set.actions[0].node])
  }

  isSound({ number }: Listed): boolean {
    return this.memory.at(this.#entries[number].address + ofOffer.status) === status.sound
  }

  /**
   * Withdraws the offers that were overturned last time, and overturns others. While some are overturned, the core
   * postpones no actions.
   *
   * @param isUnsound test of an offer; `undefined` if all are sound
   * @returns the first state that may have taken an overturned offer; `undefined` if there is none
   */
  overturn(isUnsound: ((offer: Offer) => boolean) | undefined): number | undefined {
    const { memory } = this
    for (const { address } of this.#overturned) memory.put(address + ofOffer.status, status.withdrawn)
    this.#overturned = isUnsound ? this.#entries.filter((entry) => this.isSound(entry) && isUnsound(entry.offer)) : []
    for (const { address } of this.#overturned) memory.put(address + ofOffer.status, status.overturned)
    memory.set(field.postpones, Number(this.#overturned.length === 0))
    return this.#overturned[0]?.since
  }

  /** Offer that the core would take in a state. Pauses while keys have to be repacked. */
  *offerIn(state: number): Generator<void, Offer | undefined> {
    for (;;) {
      try {
        const number = this.memory.core.offerIn(state)
        if (number >= -1) return this.#entries[number]?.offer
      } finally {
        this.memory.set(field.mayWait, 0)
      }
      yield
    }
  }

  /** Hash of the content of a state, from 0 to 1. */
  fractionOf(state: number): number {
    return this.memory.core.fractionOf(state)
  }

  /** States of a range whose {@link fractionOf} is from `low` to `high` (not included), sorted by it. Pauses often. */
  sample(from: number, to: number, low: number, high: number): Generator<void, number[]> {
    return this.#select(from, to, (first, end) => this.memory.core.selectByFraction(first, end, low, high))
  }

  /** States of a range from which one action may lead to a target, sorted by {@link fractionOf}. Pauses often. */
  near(from: number, to: number, target: number): Generator<void, number[]> {
    return this.#select(from, to, (first, end) => this.memory.core.selectNear(first, end, target))
  }

  *#select(from: number, to: number, select: (first: number, end: number) => number): Generator<void, number[]> {
    const found: { state: number; fraction: number }[] = []
    for (let first = from; first < to; first += stride) {
      const count = select(first, Math.min(first + stride, to))
      for (let index = 0; index < count; index++) {
        const state = this.memory.at(this.#selected + 4 * index)
        found.push({ state, fraction: this.fractionOf(state) })
      }
      yield
    }
    return found.sort((a, b) => a.fraction - b.fraction).map(({ state }) => state)
  }

  /** @param anchored local states under which the offer is listed already */
  #write(entry: Entry, offer: Offer, anchored: readonly number[]): void {
    const { memory } = this
    const { set } = offer
    const entries = this.#entriesOf(offer)
    const words = [...entries, ...(set.isOfLinks ? [] : slotsOf(set))]
    if (entry.block) memory.core.free(...entry.block)
    const address = memory.allocate(4 * words.length)
    const end = address + 4 * entries.length
    entry.block = [address, 4 * words.length]
    entry.offer = { ...offer, set: { ...set, steps: [] } }
    memory.write(address, words)
    memory.write(entry.address + ofOffer.entries, [address, end, set.isOfLinks ? 0 : end])
    const [{ node, action }] = set.actions
    const anchor = action.kind === ActionKind.deliver ? action.of * envelopeFactor : any
    for (const local of set.locals[node]) if (!anchored.includes(local)) this.#list(entry, local, anchor)
  }

  #entriesOf({ set, leader }: Offer): number[] {
    return set.actions.flatMap(({ node, action }) => {
      const { kind, of } = action
      const leading = node !== leader?.node || action !== leader.action ? any : leader.isLoss ? ActionKind.lose : kind
      if (kind !== ActionKind.timer) return [node, kind, kind >= ActionKind.crash ? any : of, any, leading]
      return set.locals[node].flatMap((local) => {
        const index = this.model.localStates.all[local].timers.findIndex(({ number }) => number === of)
        return [node, kind, index, local, leading]
      })
    })
  }

  #list({ address, surroundings }: Entry, local: number, anchor: number): void {
    const { memory } = this
    let list = memory.core.remembered(this.#anchors, local, anchor, surroundings) >>> 0
    if (list === 0) {
      list = memory.allocateWords(1)
      memory.remember(this.#anchors, local, anchor, surroundings, list)
    }
    const link = memory.allocateWords(2)
    memory.write(link, [memory.at(list), address])
    memory.put(list, link)
  }
}

/** Words of a region: a hash table that is at most half full. */
function slotsOf({ locals, messages }: Region): number[] {
  const items = [...locals.flat().map((local) => 2 * local + 1), ...messages.flat().map((envelope) => 2 * envelope + 2)]
  const mask = 2 ** Math.ceil(Math.log2(2 * items.length)) - 1
  const slots = new Array<number>(mask + 1).fill(0)
  for (const item of items) {
    let slot = (Math.imul(item, 0x9e3779b1) >>> 12) & mask
    while (slots[slot] !== 0) slot = (slot + 1) & mask
    slots[slot] = item
  }
  return [mask, ...slots]
}
