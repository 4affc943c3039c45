/** Compares global states without the numbers of their calls. */
import { getOrMake, isSubsequence, sumOf } from '../../../common/util/collections.js'
import { CanonicalValues } from '../../confinement/values/values.js'
import type { MovableNumbers } from '../displacement/movableNumbers.js'
import type { Parts, VectorPair } from '../displacement/movedParts.js'
import { beyondContext, chartText } from '../machine/snapshotKey.js'
import { floorsOf, numbersUnder } from './callNumbers.js'
import { callsKey } from './names.js'

export class CallFreeStates {
  /** Not the table of the model, because a checkpoint depends on the order in which that one numbers its values. */
  readonly #values = new CanonicalValues()
  readonly #numbers: MovableNumbers
  readonly #locals = new Map<number, string>()
  readonly #envelopes = new Map<number, string>()

  constructor(
    readonly model: Parts,
    carriers: Iterable<string>,
  ) {
    this.#numbers = numbersUnder([...carriers, 'spareNumbers'])
  }

  /** How many numbers the nodes have given to their calls. */
  countCalls({ configuration }: VectorPair): number {
    const { nodes, localStates } = this.model
    return sumOf(nodes.keys(), (node) => (floorsOf(localStates.all[configuration[node]])?.[callsKey] ?? 1) - 1)
  }

  /** Does a run make calls and come back to a state? It may have more messages then, as after a timeout. */
  recurIn(run: readonly VectorPair[]): boolean {
    const visits = new Map<string, { calls: number; messages: readonly string[] }[]>()
    for (const state of run) {
      const calls = this.countCalls(state)
      const messages = this.#messagesOf(state)
      const earlier = getOrMake(visits, this.#configurationKey(state), () => [])
      if (earlier.some((visit) => visit.calls < calls && isSubsequence(visit.messages, messages))) return true
      earlier.push({ calls, messages })
    }
    return false
  }

  #configurationKey({ configuration }: VectorPair): string {
    const { nodes, observers } = this.model
    return JSON.stringify([
      nodes.map((_, node) => this.#localKey(configuration[node])),
      configuration[nodes.length],
      observers.all.map((observer, at) => this.#keyOf(observer.content(configuration[observers.first + at]).data)),
    ])
  }

  #localKey(local: number): string {
    return getOrMake(this.#locals, local, () => {
      const { chart, context, timers } = this.model.localStates.all[local]
      const pending = timers.map(({ event, left }) => [event, left])
      return this.#keyOf([chart && chartText(chart), context, beyondContext(chart), pending])
    })
  }

  #messagesOf({ network }: VectorPair): string[] {
    const { mailboxes, envelopes } = this.model
    const keyOf = (envelope: number): string => {
      const { to, event, left } = envelopes.all[envelope]
      return getOrMake(this.#envelopes, envelope, () => this.#keyOf([to, event, left]))
    }
    return [...network]
      .flatMap((mailbox) =>
        Array.from({ length: mailboxes.count(mailbox) }, (_, at) => keyOf(mailboxes.at(mailbox, at))),
      )
      .sort()
  }

  #keyOf(value: unknown): string {
    return this.#values.of(this.#numbers.moved(value, (number) => -number)).name
  }
}
