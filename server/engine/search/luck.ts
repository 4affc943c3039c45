import type { Model } from '../semantics/index.js'
import type { Random } from './random.js'

/** Decides what good weather leaves to chance. */
export interface Luck {
  /** Where in its range a node's next random delay lies, from 0 to 1. */
  spread(node: number): number
  /** The outcome of a choice, for a search that follows only one. */
  pick(outcomes: number): number
}

/** Spreads random delays evenly over the nodes, so that they cause no ties. */
export const evenLuck = ({ nodes }: Model): Luck => ({
  spread: (node) => (node + 1) / (nodes.length + 1),
  pick: () => 0,
})

/** Equal delays are a common cause of livelocks. */
export const tiedLuck: Luck = { spread: () => 0, pick: (outcomes) => outcomes - 1 }

export const randomLuck = (random: Random): Luck => ({
  spread: () => random.unit(),
  pick: (outcomes) => random.below(outcomes),
})
