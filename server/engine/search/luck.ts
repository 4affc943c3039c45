import type { Model } from '../semantics/index.js'
import type { Random } from './random.js'

/** A policy that resolves the random delays and choices that the fault-free schedule leaves open. */
export interface Luck {
  /** Returns where a node's next random delay lies within its range, from 0 to 1. */
  spread(node: number): number
  /** Returns the index of one outcome of a nondeterministic choice, for a search that follows only one outcome. */
  pick(outcomes: number): number
}

/** Gives each node a different random delay, evenly spaced, so that timers never tie. */
export const evenLuck = ({ nodes }: Model): Luck => ({
  spread: (node) => (node + 1) / (nodes.length + 1),
  pick: () => 0,
})

/** Gives all nodes the same random delay, which is a common cause of livelocks. */
export const tiedLuck: Luck = { spread: () => 0, pick: (outcomes) => outcomes - 1 }

export const randomLuck = (random: Random): Luck => ({
  spread: () => random.unit(),
  pick: (outcomes) => random.below(outcomes),
})
