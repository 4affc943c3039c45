/** Helpers for states held as a pair of vectors (configuration and network), rather than as ids in a store. */

import type { ReplayableStates } from '../properties/index.js'
import {
  anyStep,
  type CodedAction,
  copyOf,
  isSameState,
  type Model,
  type States,
  type Successors,
  type VectorPair,
} from '../semantics/index.js'

export type StateTest = (state: VectorPair) => boolean

/** Returns a copy of the configuration and network vectors of a stored state. */
export function pairOf(search: Pick<ReplayableStates, 'load' | 'successors'>, state: number): VectorPair {
  search.load(state)
  return copyOf(search.successors)
}

/** Returns a predicate that is true for a state equal to one of `states`. */
export function isOneOf(states: readonly VectorPair[]): StateTest {
  if (states.length === 1) return (state) => isSameState(state, states[0])
  const textOf = ({ configuration, network }: VectorPair) => `${configuration} ${network}`
  const texts = new Set(states.map(textOf))
  return (state) => texts.has(textOf(state))
}

/** Views of a configuration and a network that are stored back to back in `words`, from index `at`. */
export const pairIn = ({ width, nodes }: Model, words: Int32Array, at = 0): VectorPair => ({
  configuration: words.subarray(at, at + width),
  network: words.subarray(at + width, at + width + nodes.length),
})

/** The ids of the states by which a search has reached a state, from an initial state to the state itself. */
export function pathTo(states: Pick<States, 'predecessor'>, state: number): number[] {
  const path: number[] = []
  for (let at = state; at >= 0; at = states.predecessor(at)) path.push(at)
  return path.reverse()
}

export const actionBetween = (successors: Successors, before: VectorPair, after: VectorPair): CodedAction | undefined =>
  anyStep(successors, before, () => isSameState(successors, after))?.action

export const envelopesIn = ({ mailboxes }: Model, mailbox: number): number[] =>
  Array.from({ length: mailboxes.count(mailbox) }, (_, position) => mailboxes.at(mailbox, position))

/** The envelopes that are first in line on their links, and so can be delivered next. */
export const headsIn = (model: Model, { network }: VectorPair): number[] =>
  [...network].flatMap((mailbox) =>
    envelopesIn(model, mailbox).filter((_, position) => model.mailboxes.deliverable(mailbox, position)),
  )
