/** Writes offers into the core's memory, and asks the core about states; see core/assembly/order. */
import { ActionKind, type Model } from '../../../../semantics/index.js'
import { Survey, word } from '../../../contentRuns/survey.js'
import type { Components } from '../../../core/components.js'
import { type CoreMemory, field } from '../../../core/coreMemory.js'
import type { Orbits } from '../../../core/coreStates.js'
import { Numbers } from '../../../core/numbers.js'
import type { Offer } from '../offers.js'
import type { Region } from '../reach.js'

/** Offsets of the words of an offer, in bytes, and values of its status; as in assembly/order/offers.ts. */
const ofOffer = { number: 0, status: 4, size: 8, entries: 12, end: 16, region: 20, bytes: 24 } as const
const status = { sound: 0, overturned: 1, withdrawn: 2 } as const
const any = -1
/** Factor of the envelope in the first word of a message; as in assembly/moves.ts. */
const envelopeFactor = 4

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

export class Catalogue extends Survey {
  readonly #anchors: number
  readonly #reduced: Numbers
  readonly #entries: Entry[] = []
  #overturned: Entry[] = []

  constructor(model: Model, memory: CoreMemory, components: Components, orbits?: Orbits) {
    super(model, memory, components, orbits)
    this.#anchors = memory.memo()
    this.#reduced = new Numbers(memory, this.address + word.reduced)
    memory.put(this.address + word.anchors, this.#anchors)
    memory.set(field.postpones, 1)
  }

  /** @param end number after the last state of the level */
  beginLevel(end: number): void {
    this.memory.put(this.address + word.levelEnd, end)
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
