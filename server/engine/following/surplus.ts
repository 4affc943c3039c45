/**
 * Finds messages in flight that no later entry needs. A log with very many retries would otherwise keep a copy of each.
 * If any number of messages may be lost without an entry, the surplus is lost as soon as a mailbox is crowded.
 */
import type { RunStep } from '../../../protocols/model/index.js'
import { bisect, countIn, getOrMake } from '../../common/util/collections.js'
import type { Model } from '../semantics/index.js'
import { EntriesAbout } from './entriesAbout.js'
import type { EntryPaths, PathStep } from './entryPaths.js'

/** Mailboxes with fewer messages than this keep their surplus, so that short runs show no needless losses. */
const minSurplusMessages = 12

/** Finds messages in flight that need not be stored. */
export interface Unneeded {
  /**
   * @param from returns the log index of a node's first unmatched entry
   * @returns the steps that lose the unneeded messages, in order
   */
  lost(state: number, from: (node: number) => number): PathStep[]
}

export class Surplus implements Unneeded {
  readonly #about: EntriesAbout
  /** For each envelope, the indices of the log entries that may refer to it. */
  readonly #known = new Map<number, readonly number[]>()

  constructor(
    readonly model: Model,
    readonly paths: EntryPaths,
    entries: readonly { readonly step: RunStep }[],
  ) {
    this.#about = new EntriesAbout(model, entries)
  }

  lost(state: number, from: (node: number) => number): PathStep[] {
    const { mailboxes } = this.model
    const steps: PathStep[] = []
    let now = state
    for (let node = 0; node < this.model.nodes.length; node++) {
      this.paths.states.load(now)
      const mailbox = this.paths.states.successors.network[node]
      if (mailboxes.count(mailbox) < minSurplusMessages) continue
      for (const position of this.#unneeded(mailbox, from(node))) {
        const step = this.paths.lost(now, node, position)
        steps.push(step)
        now = step.end
      }
    }
    return steps
  }

  /** Positions of messages that no later entry needs, in the order in which to remove them. */
  #unneeded(mailbox: number, from: number): number[] {
    const { mailboxes } = this.model
    const found: number[] = []
    const counts = new Map<number, number>()
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const envelope = mailboxes.at(mailbox, position)
      const count = countIn(counts, envelope)
      const needed = this.#countLaterEntries(envelope, from)
      // In a queue it matters which of several equal messages is lost. So they are lost only if none of them is needed.
      if (mailboxes.discipline === 'fifo' ? needed === 0 : count > needed) found.push(position)
    }
    // Remove from the back, so that the remaining positions stay valid. In an unordered mailbox, all copies of a
    // message have the position of the first copy.
    if (mailboxes.discipline === 'fifo') return found.reverse()
    const firsts = new Map<number, number>()
    for (let position = mailboxes.count(mailbox) - 1; position >= 0; position--)
      firsts.set(mailboxes.at(mailbox, position), position)
    return found.map((position) => firsts.get(mailboxes.at(mailbox, position))!).reverse()
  }

  /** Number of log entries, from index `from` on, that may refer to a message. */
  #countLaterEntries(envelope: number, from: number): number {
    const places = getOrMake(this.#known, envelope, () => this.#about.of(envelope))
    return places.length - bisect(0, places.length, (at) => places[at] >= from)
  }
}
