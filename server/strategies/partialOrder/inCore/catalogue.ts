/** Stores ample sets in the WebAssembly core, and looks up which applies in a state; see core/assembly/order. */

import { ContentIndex, catalogueOffset } from '../../../engine/search/contentRuns/contentIndex.js'
import { hashOf } from '../../../engine/search/contentRuns/valueHashes.js'
import { CoreIntArray } from '../../../engine/search/core/coreIntArray.js'
import type { OrbitOperations } from '../../../engine/search/core/coreJudging.js'
import { field } from '../../../engine/search/core/coreMemory.js'
import type { CoreStore } from '../../../engine/search/core/coreStore.js'
import { ActionKind, isAboutNode, type Model } from '../../../engine/semantics/index.js'
import type { AmpleSet } from '../ampleSets.js'
import type { StateRegion } from '../conflictAnalysis.js'

/** Byte offsets and status codes of an ample set; must match assembly/order/ampleSets.ts. */
const ampleSetOffset = { number: 0, status: 4, size: 8, entries: 12, end: 16, region: 20, bytes: 24 } as const
const status = { sound: 0, invalidated: 1, retired: 2 } as const
const any = -1
/** The core encodes a message as its envelope id times this factor; must match assembly/tables/moveLists.ts. */
const envelopeFactor = 4

/** An ample set that has been written into the core's memory. */
export interface ListedAmpleSet {
  readonly number: number
  readonly ample: AmpleSet
}

interface CatalogueEntry extends ListedAmpleSet {
  ample: AmpleSet
  readonly address: number
  /** Id of the partition and exhausted budgets under which the set is valid; see `ValueSummaries.classOf`. */
  readonly environment: number
  /** The id of the first state that may have used the ample set. */
  readonly since: number
  /** The address and size of the memory block that holds the ample set's actions and the states where it is valid. */
  block?: readonly [address: number, bytes: number]
}

export class AmpleSetCatalogue extends ContentIndex {
  readonly #indexMemoAddress: number
  /** Bit set of the states that were expanded with an ample set. */
  readonly reduced: CoreIntArray
  readonly #entries: CatalogueEntry[] = []
  #unsoundSets: CatalogueEntry[] = []

  constructor(model: Model, store: CoreStore, orbits?: OrbitOperations) {
    super(model, store, orbits)
    const { memory } = store
    this.#indexMemoAddress = memory.createMemo()
    this.reduced = new CoreIntArray(memory, this.address + catalogueOffset.reduced)
    memory.put(this.address + catalogueOffset.anchors, this.#indexMemoAddress)
    memory.set(field.usesAmpleSets, 1)
  }

  get invalidatedChecksum(): number {
    return hashOf(this.#unsoundSets.map(({ number }) => number))[0] | 0
  }

  /**
   * Drops the ample sets after a checkpoint is restored. @param room the saved length and capacity of {@link reduced}
   */
  restore(room: readonly number[]): void {
    this.reduced.lengthAndCapacity = room
    this.memory.core.clearMemo(this.#indexMemoAddress)
  }

  /** Prepares for a breadth-first level. @param end the id after the level's last state */
  beginLevel(end: number): void {
    this.memory.put(this.address + catalogueOffset.levelEnd, end)
    this.reduced.set(end >>> 5, this.reduced.get(end >>> 5))
    this.summaries.update()
  }

  /**
   * Adds an ample set.
   *
   * @param environment class of the environment states in which it is valid
   * @param since first state that may use it
   */
  add(ample: AmpleSet, environment: number, since: number): ListedAmpleSet {
    const address = this.memory.allocateWords(ampleSetOffset.bytes / 4)
    const entry = { number: this.#entries.length, ample, address, environment, since }
    this.#entries.push(entry)
    this.memory.write(address, [entry.number, status.sound, ample.set.actions.length])
    this.#writeAmpleSet(entry, ample, [])
    return entry
  }

  /** Replaces an ample set with another that has the same actions and is valid in more states. */
  widen({ number }: ListedAmpleSet, ample: AmpleSet): void {
    const entry = this.#entries[number]
    this.#writeAmpleSet(entry, ample, entry.ample.set.locals[ample.set.actions[0].node])
  }

  isSound({ number }: ListedAmpleSet): boolean {
    return this.memory.at(this.#entries[number].address + ampleSetOffset.status) === status.sound
  }

  /**
   * Retires the ample sets invalidated by the previous call, and invalidates the newly unsound ones. While any are
   * invalidated, the core expands states in full.
   *
   * @param isUnsound test of an ample set; `undefined` if all are sound
   * @returns the first state that may have used an invalidated ample set; `undefined` if there is none
   */
  invalidate(isUnsound: ((ample: AmpleSet) => boolean) | undefined): number | undefined {
    const { memory } = this
    for (const { address } of this.#unsoundSets) memory.put(address + ampleSetOffset.status, status.retired)
    this.#unsoundSets = isUnsound ? this.#entries.filter((entry) => this.isSound(entry) && isUnsound(entry.ample)) : []
    for (const { address } of this.#unsoundSets) memory.put(address + ampleSetOffset.status, status.invalidated)
    memory.set(field.usesAmpleSets, Number(this.#unsoundSets.length === 0))
    return this.#unsoundSets[0]?.since
  }

  /** The ample set that the core would use in a state. Yields while the stored states must be repacked. */
  *ampleSetIn(state: number): Generator<void, AmpleSet | undefined> {
    for (;;) {
      try {
        const number = this.memory.core.ampleSetIn(state)
        if (number >= -1) return this.#entries[number]?.ample
      } finally {
        this.memory.set(field.mayDefer, 0)
      }
      yield
    }
  }

  /** Writes an ample set to the core's memory. @param anchored the local states under which it is already indexed */
  #writeAmpleSet(entry: CatalogueEntry, ample: AmpleSet, anchored: readonly number[]): void {
    const { memory } = this
    const { set } = ample
    const entries = this.#encodeActions(ample)
    const words = [...entries, ...(set.isFromLinks ? [] : encodeRegion(set))]
    if (entry.block) memory.core.free(...entry.block)
    const address = memory.allocate(4 * words.length)
    const end = address + 4 * entries.length
    entry.block = [address, 4 * words.length]
    entry.ample = { ...ample, set: { ...set, steps: [] } }
    memory.write(address, words)
    memory.write(entry.address + ampleSetOffset.entries, [address, end, set.isFromLinks ? 0 : end])
    const [{ node, action }] = set.actions
    const anchor = action.kind === ActionKind.deliver ? action.of * envelopeFactor : any
    for (const local of set.locals[node]) if (!anchored.includes(local)) this.#addToIndex(entry, local, anchor)
  }

  #encodeActions({ set, proviso }: AmpleSet): number[] {
    return set.actions.flatMap(({ node, action }) => {
      const { kind, of } = action
      const provisoKind =
        node !== proviso?.node || action !== proviso.action ? any : proviso.isLoss ? ActionKind.lose : kind
      if (kind !== ActionKind.timer) return [node, kind, isAboutNode(kind) ? any : of, any, provisoKind]
      return set.locals[node].flatMap((local) => {
        const index = this.model.localStates.all[local].timers.findIndex(({ number }) => number === of)
        return [node, kind, index, local, provisoKind]
      })
    })
  }

  #addToIndex({ address, environment }: CatalogueEntry, local: number, anchor: number): void {
    const { memory } = this
    let list = memory.core.memoGet(this.#indexMemoAddress, local, anchor, environment) >>> 0
    if (list === 0) {
      list = memory.allocateWords(1)
      memory.memoSet(this.#indexMemoAddress, local, anchor, environment, list)
    }
    memory.put(list, memory.store([memory.at(list), address]))
  }
}

/** Encodes a region's local states and messages as an open-addressing hash set that is at most half full. */
function encodeRegion({ locals, messages }: StateRegion): number[] {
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
