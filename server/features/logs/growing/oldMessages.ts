/**
 * Drops messages that have been in flight for very long, if the network allows unbounded loss. There is no telling
 * which messages a live log will still need, and a system that keeps retrying would pile them up without bound.
 */
import type { RunStep } from '../../../../protocols/model/index.js'
import { nodeOf } from '../../../common/wording/steps.js'
import type { EntryPaths, PathStep, Unneeded } from '../../../engine/following/index.js'
import type { Model } from '../../../engine/semantics/index.js'

/** A mailbox with more than `crowd` messages is trimmed to `left` messages. */
const [crowd, left] = [96, 64]

export class OldMessages implements Unneeded {
  /** For each envelope in an overfull mailbox: its number of copies, and when that number last changed. */
  readonly #waiting = new Map<number, { readonly count: number; readonly since: number }>()
  #moment = 0

  constructor(
    readonly model: Model,
    readonly paths: EntryPaths,
    /** Receivers and types of all messages that were forgotten. */
    readonly forgotten = new Set<string>(),
  ) {}

  lost(state: number): PathStep[] {
    const { mailboxes } = this.model
    const steps: PathStep[] = []
    let now = state
    this.#moment++
    this.paths.states.load(state)
    const network = this.paths.states.successors.network.slice()
    for (const [node, mailbox] of network.entries()) {
      if (mailboxes.count(mailbox) < crowd / 2) continue
      const oldest = this.#oldest(mailbox)
      if (mailboxes.count(mailbox) <= crowd) continue
      for (const envelope of oldest.slice(0, mailboxes.count(mailbox) - left)) {
        const step = this.paths.lost(now, node, this.#positionOf(envelope, now, node))
        this.forgotten.add(keyOf(this.model.nodes[node].id, this.model.envelopes.all[envelope].sent.type))
        steps.push(step)
        now = step.end
      }
    }
    return steps
  }

  /** True if a log entry may refer to a message that was dropped. */
  mayNeed(entry: RunStep): boolean {
    const event = 'deliver' in entry ? entry.deliver : 'duplicate' in entry ? entry.duplicate : undefined
    if (event === undefined) return false
    return this.forgotten.has(keyOf(nodeOf(entry) ?? '', typeof event === 'string' ? event : event.type))
  }

  /** All messages of a mailbox, the oldest first. */
  #oldest(mailbox: number): number[] {
    const { mailboxes } = this.model
    const all = Array.from({ length: mailboxes.count(mailbox) }, (_, position) => mailboxes.at(mailbox, position))
    const counts = new Map<number, number>()
    for (const envelope of all) counts.set(envelope, (counts.get(envelope) ?? 0) + 1)
    for (const [envelope, count] of counts) {
      const known = this.#waiting.get(envelope)
      // Reset the envelope's age if it is new, or if its number of copies has changed.
      if (!known || known.count !== count) this.#waiting.set(envelope, { count, since: this.#moment })
    }
    const since = (envelope: number) => this.#waiting.get(envelope)!.since
    return mailboxes.discipline === 'fifo' ? all : all.sort((a, b) => since(a) - since(b))
  }

  #positionOf(envelope: number, state: number, node: number): number {
    const { mailboxes } = this.model
    this.paths.states.load(state)
    const mailbox = this.paths.states.successors.network[node]
    let position = 0
    while (mailboxes.at(mailbox, position) !== envelope) position++
    return position
  }
}

const keyOf = (receiver: string, type: string): string => `${receiver} ${type}`
