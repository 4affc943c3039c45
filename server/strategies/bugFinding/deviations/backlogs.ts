/**
 * Messages that may accumulate while a loop repeats, because none of its steps depends on them:
 *
 * - stranded messages, if the same nodes are down and the same links are cut throughout the loop;
 * - messages behind a **blocker**: one that heads its link in every state, on a link from which no step takes anything.
 *   In an unordered network, these are its own copies. The blocker itself stays, so fairness still sees it.
 */

import { isStranded } from '../../../engine/search/faultFree/schedule.js'
import { headsIn } from '../../../engine/search/vectorPairs.js'
import {
  type CodedAction,
  isAboutMessage,
  type Model,
  nowhere,
  slot,
  type VectorPair,
} from '../../../engine/semantics/index.js'

export function withoutStrandedMessages(model: Model, state: VectorPair): VectorPair {
  const kept = (envelope: number) => (isStranded(model, envelope, state) ? nowhere : envelope)
  return { configuration: state.configuration, network: state.network.map((each) => model.mailboxes.map(each, kept)) }
}

export class Backlogs {
  readonly blockers: readonly number[]
  readonly #hasSameOutagesThroughout: boolean

  constructor(
    readonly model: Model,
    states: readonly VectorPair[],
    steps: readonly CodedAction[],
  ) {
    const { nodes, localStates, environment } = model
    const outageIn = ({ configuration }: VectorPair) =>
      nodes.map((_, node) => localStates.all[configuration[node]].isReachable).join() +
      environment.at(configuration[nodes.length], slot.partition)
    this.#hasSameOutagesThroughout = new Set(states.map(outageIn)).size === 1
    const activeLinks = new Set(steps.flatMap(({ kind, a }) => (isAboutMessage(kind) ? this.#linkIdOf(a) : [])))
    this.blockers = headsIn(model, this.#withoutStrandedMessages(states[0])).filter(
      (head) => !activeLinks.has(this.#linkIdOf(head)) && states.every((state) => headsIn(model, state).includes(head)),
    )
  }

  removedFrom(state: VectorPair): VectorPair {
    const { mailboxes, envelopes } = this.model
    const live = this.#withoutStrandedMessages(state)
    if (this.blockers.length === 0) return live
    const blocked = new Set<number>()
    const kept = (envelope: number) => {
      // A notice that the connection has broken is kept, because it overtakes the message that blocks the link.
      if (blocked.has(this.#linkIdOf(envelope)) && !envelopes.all[envelope].isNotice) return nowhere
      if (this.blockers.includes(envelope)) blocked.add(this.#linkIdOf(envelope))
      return envelope
    }
    return { configuration: live.configuration, network: live.network.map((mailbox) => mailboxes.map(mailbox, kept)) }
  }

  #withoutStrandedMessages(state: VectorPair): VectorPair {
    return this.#hasSameOutagesThroughout ? withoutStrandedMessages(this.model, state) : state
  }

  #linkIdOf(envelope: number): number {
    const { mailboxes, envelopes, nodes } = this.model
    const { from, to } = envelopes.all[envelope]
    return mailboxes.discipline === 'fifo' ? from * nodes.length + to : envelope
  }
}
