/** Happens-before between the steps of a trace, from the vector clocks of the report. */

import type { NodeId, Trace } from '../../../../server/common/report/trace/trace.js'
import {
  type ClockedEvent,
  clockedEvents,
  happensBefore,
  networkHost,
  type VectorClock,
} from '../../../../server/common/report/trace/vectorClocks.js'
import { evidenceOf } from '../../../../server/common/wording/trace/notes/evidence.js'

/** Order of two steps. `apart`: they are unordered, and at least one of them happens at no node. */
export type Order = 'same' | 'before' | 'after' | 'concurrent' | 'apart'

export class Causality {
  /** Events of each node, in order. The first is the start of the node. */
  readonly events: ReadonlyMap<NodeId, readonly ClockedEvent[]>
  /** Events by step, from step 1. */
  readonly #steps: readonly ClockedEvent[]

  constructor(readonly trace: Trace) {
    const all = clockedEvents(trace)
    this.#steps = all.slice(trace.nodes.length)
    this.events = new Map(trace.nodes.map(({ id }) => [id, all.filter(({ host }) => host === id)]))
  }

  /** Vector clock of a step; `undefined` for the initial state and for steps at no node. */
  clockOf(step: number): VectorClock | undefined {
    const event = this.#steps[step - 1]
    return event && event.host !== networkHost ? event.clock : undefined
  }

  order(one: number, other: number): Order {
    if (one === other) return 'same'
    if (one === 0) return 'before'
    if (other === 0) return 'after'
    const [first, second] = [this.#steps[one - 1], this.#steps[other - 1]]
    if (happensBefore(first, second)) return 'before'
    if (happensBefore(second, first)) return 'after'
    return first.host === networkHost || second.host === networkHost ? 'apart' : 'concurrent'
  }

  /** A step, with all steps that happened before it. */
  past(step: number): ReadonlySet<number> {
    const past = new Set([step])
    for (let other = 1; other < step; other++) if (this.order(other, step) === 'before') past.add(other)
    return past
  }

  /**
   * A shortest chain of messages and local steps from the earlier step to the later one, including
   * both. Empty if there is none.
   */
  chain(earlier: number, later: number): number[] {
    if (earlier === 0 || this.order(earlier, later) !== 'before') return []
    const nextOf = new Map<number, number>()
    const queue = [later]
    for (const step of queue) {
      if (step === earlier) break
      for (const cause of this.#causesOf(step)) {
        if (nextOf.has(cause) || (cause !== earlier && this.order(earlier, cause) !== 'before')) continue
        nextOf.set(cause, step)
        queue.push(cause)
      }
    }
    const chain = [earlier]
    for (let step = nextOf.get(earlier); step !== undefined; step = nextOf.get(step)) chain.push(step)
    return chain
  }

  /** Vector clock of a node after a step. */
  knowledge(node: NodeId, step: number): VectorClock {
    const past = this.events.get(node)?.filter((event) => event.step <= step)
    return past?.at(-1)?.clock ?? {}
  }

  /** Direct causes of a step: the step that sent its message, and the step before it at the same node. */
  #causesOf(step: number): number[] {
    const { action } = this.trace.steps[step - 1]
    const before = this.#steps.filter((event) => event.step < step && event.host === this.#steps[step - 1].host)
    const sending = 'message' in action ? evidenceOf(this.trace).sentIn.get(action.message) : undefined
    return [sending, before.at(-1)?.step].flatMap((cause) => cause || [])
  }
}

/** Text of a vector clock, in the order of the nodes: `⟨2, 0, 1⟩`. */
export const clockText = (clock: VectorClock, nodes: Trace['nodes']): string =>
  `⟨${nodes.map(({ id }) => clock[id] ?? 0).join(', ')}⟩`
