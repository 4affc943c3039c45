/** States as pairs of vectors, without the numbers of a search. */
import { areEqual, type VectorPair } from '../../semantics/index.js'
import type { Search } from '../search.js'

export const copyOf = ({ configuration, network }: VectorPair): VectorPair => ({
  configuration: configuration.slice(),
  network: network.slice(),
})

/** Vectors of a stored state. */
export function pairOf(search: Search, state: number): VectorPair {
  search.load(state)
  return copyOf(search.successors)
}

/** Makes a test: is a state one of these? */
export function isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean {
  if (states.length === 1) {
    const [only] = states
    return ({ configuration, network }) =>
      areEqual(configuration, only.configuration) && areEqual(network, only.network)
  }
  const textOf = ({ configuration, network }: VectorPair) => `${configuration} ${network}`
  const texts = new Set(states.map(textOf))
  return (state) => texts.has(textOf(state))
}
