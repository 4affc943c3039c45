/**
 * The rates of one run. A bug needs much of some events and none of others, and nobody knows of which. So each run
 * draws its own (Groce, Zhang, Eide, Chen, Regehr, "Swarm Testing", ISSTA 2012).
 */

import type { Random } from '../../../../engine/search/random.js'
import { ActionKind, isFault } from '../../../../engine/semantics/index.js'

/** The values from which a run draws each rate. Most are probabilities. */
const choices = {
  /** Something else happens although a message could be delivered. */
  hurry: [0, 0, 0.05, 0.05, 0.15, 0.5],
  /** Which message is delivered next. */
  order: ['newest', 'newest', 'any', 'any', 'oldest'],
  loss: [0, 0, 0, 0.1, 0.25],
  lateness: [0, 0, 0.03, 0.1, 0.4],
  /** Longest delay of a late message, in steps for each node. */
  delay: [2, 6, 15],
  duplication: [0, 0.05, 0.3],
  /** A message that its receiver would ignore now comes later, when it may do harm. */
  patience: [0, 0.5, 0.9],
  /** The cut changes after a step that gets somewhere, such as an election or a commit, so that it stays half done. */
  cutAfterProgress: [0.05, 0.15, 0.3, 0.6, 0.7],
  cutAfterStep: [0, 0.03],
  cutAtRest: [0.15, 0.5],
  /** A fault comes with a new cut. Its budget is small, and is best spent between two phases. */
  faultAtCut: [0, 0.15, 0.5],
  /** A crashed node starts again at once. */
  reboot: [0, 0.7, 1],
  /** A cut or a crash hits the node that has just acted. */
  aim: [0.5, 0.9, 1],
  /** A cut that is not aimed leaves the network whole. */
  whole: [0, 0.3, 0.3, 0.8],
  /** A cut hits one link, and not all links of some nodes. */
  singleLink: [0, 0.3],
  /** A message that meets a cut is lost. Otherwise it waits. */
  lossAtCut: [0.3, 0.9, 1],
  /** Factor on the weight of a timer of a node that is cut off. */
  timersBehindCut: [0.1, 0.3, 1, 1],
  /** Factor on the weight of the kind of event that was the last. */
  repetition: [0.05, 0.05, 0.2, 1],
} as const

type Drawn = { readonly [Name in keyof typeof choices]: (typeof choices)[Name][number] }

export interface Rates extends Drawn {
  /** Draws how much the run prefers some events that are no deliveries, such as the timers of one name. */
  weight(kind: number): number
}

export const oneOf = <T>(random: Random, values: readonly T[]): T => values[random.below(values.length)]

export function drawRates(random: Random): Rates {
  const rates: Record<string, unknown> = { ...choices }
  for (const name in choices) rates[name] = oneOf<unknown>(random, choices[name as keyof Drawn])
  return { ...(rates as Drawn), weight: (kind) => oneOf(random, weightsOf(kind)) }
}

/** Rates at which every timer fires often, and most messages arrive. */
export const busyRates = (random: Random): Rates => ({
  ...drawRates(random),
  hurry: 0.15,
  loss: 0,
  lateness: 0,
  patience: 0,
  whole: 0.8,
  cutAfterProgress: 0.05,
  timersBehindCut: 1,
  weight: () => 1,
})

function weightsOf(kind: number): readonly number[] {
  if (kind === ActionKind.tick) return [1, 3, 10, 30]
  if (kind === ActionKind.restart || kind === ActionKind.heal) return [0.1, 1, 10]
  return isFault(kind) || kind === ActionKind.stabilise ? [0.01, 0.03, 0.1, 0.3, 1] : [0.1, 0.3, 1, 1, 3]
}
