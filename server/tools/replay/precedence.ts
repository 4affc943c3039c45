/**
 * The happens-before order of a log's entries, which every reordering must respect: each host's entries keep their
 * order, and causes precede their effects. Entries about the whole network or about time keep their position relative
 * to all others.
 */
import type { RunStep } from '../../../protocols/model/index.js'
import { kindsWithNode } from '../../common/report/actionKinds.js'
import { getOrMake, numberIn } from '../../common/util/collections.js'
import { nodeOf } from '../../common/wording/steps.js'
import type { Model } from '../../engine/semantics/index.js'
import type { LoggedStep } from './logSteps.js'

/** A totally ordered sequence of entries, such as those of one host. */
export interface Lane {
  /** Node whose mailbox and state the entries are about; `undefined` for all nodes. */
  readonly node: number | undefined
  /** Indices of the lane's entries in the log, ascending. */
  readonly entries: readonly number[]
}

export class Precedence {
  readonly lanes: readonly Lane[]
  /** For each log entry, the index of its {@link Lane} (usually its host). `placeOf` has its position there. */
  readonly laneOf: Int32Array
  readonly placeOf: Int32Array
  /** For each log entry, how many entries of each other {@link Lane} (usually a host) must precede it. */
  readonly #before: readonly (readonly (readonly [lane: number, count: number])[])[]

  /** @param isOpen true if entries may be reordered. Otherwise all of them are in one lane. */
  constructor(model: Model, entries: readonly LoggedStep[], isOpen: boolean) {
    const lanes = new Map<string, { node: number | undefined; entries: number[] }>()
    const numbers = new Map<string, number>()
    this.laneOf = new Int32Array(entries.length)
    this.placeOf = new Int32Array(entries.length)
    const isForAll = new Uint8Array(entries.length)
    entries.forEach(({ step }, index) => {
      const id = 'lose' in step ? step.to : nodeOf(step)
      const node = id === undefined ? undefined : model.nodes.findIndex((each) => each.id === id)
      // Losses form a sequence of their own, because they are not ordered relative to the receiver's actions.
      const key = node === undefined || !isOpen ? 'all' : 'lose' in step ? `lost ${node}` : `${node}`
      const lane = getOrMake(lanes, key, () => ({ node: isOpen ? node : undefined, entries: [] }))
      isForAll[index] = Number(node === undefined)
      this.laneOf[index] = numberIn(numbers, key)
      this.placeOf[index] = lane.entries.push(index) - 1
    })
    this.lanes = [...lanes.values()]
    const counts = this.lanes.map(() => 0)
    this.#before = entries.map(({ causes = [] }, index) => {
      const lane = this.laneOf[index]
      const all = this.lanes.flatMap(({ node }, other) => (other !== lane && node === undefined ? [other] : []))
      const others = isForAll[index] ? this.lanes.map((_, other) => other) : all
      const before = others.flatMap((other) => (counts[other] > 0 ? [[other, counts[other]] as const] : []))
      counts[lane]++
      return [...before, ...causes.map((cause) => [this.laneOf[cause], this.placeOf[cause] + 1] as const)]
    })
  }

  /** True if the entries may have happened in an order other than that of the log. */
  get leavesOpen(): boolean {
    return this.lanes.filter(({ node }) => node !== undefined).length > 1
  }

  /** Can an entry happen next? @param done number of entries of each lane that have happened */
  isReady(entry: number, done: Int32Array): boolean {
    return this.#before[entry].every(([lane, count]) => done[lane] >= count)
  }
}

/** True if an entry may refer to a message, and so could match any of several messages. */
export const isAboutMessage = (step: RunStep): boolean =>
  !['seen', 'timer', 'input', ...kindsWithNode].some((word) => word in step)
