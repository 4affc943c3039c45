/**
 * The rates of one run. A bug needs much of some events and none of others, and nobody knows of which. So each run
 * draws its own (Groce, Zhang, Eide, Chen, Regehr, "Swarm Testing", ISSTA 2012).
 */
import type { Random } from '../random.js'

/** The values from which a run draws each rate. Most are probabilities. */
export const rateChoices = {
  /** Timers fire in the order of their delays. Otherwise each name has a weight. */
  timersInOrder: [true, false],
  /** Something else happens although a message could be delivered. */
  preemption: [0, 0, 0, 0.05, 0.05, 0.05, 0.15, 0.15],
  /** How often in a run an input or a fault comes between any two steps. */
  spontaneousEvents: [0, 2, 6],
  /** When inputs and faults come: at any moment, each kind in one of the {@link windows}, or all in a few steps. */
  eventTiming: ['any', 'any', 'windows', 'windows', 'windows', 'together'],
  /** Which message is delivered next. */
  order: ['newest', 'newest', 'any', 'any', 'oldest'],
  loss: [0, 0, 0, 0.1, 0.25],
  lateness: [0, 0, 0.03, 0.1, 0.4],
  /** Longest delay of a late message, as a share of the run. */
  delay: [0.1, 0.1, 0.3, 1],
  /** The share of the types whose messages are all late, for up to half of the run. */
  slowTypes: [0, 0.15],
  duplication: [0, 0.05, 0.3],
  /** A message that its receiver would ignore now comes later, when it may do harm. */
  deferIgnored: [0, 0.5, 0.9],
  /** How often in a run the cut changes; `often` leaves that to the three rates below. */
  cuts: [0, 2, 5, 'often', 'often', 'often'],
  /** The cut changes after a step that gets somewhere, such as an election or a commit, so that it stays half done. */
  cutAfterProgress: [0.05, 0.15, 0.3, 0.6, 0.7],
  cutAfterStep: [0, 0.03],
  cutAtRest: [0.15, 0.5],
  /** A fault comes with a new cut. Its budget is small, and is best spent between two phases. */
  faultAtCut: [0, 0.15, 0.5],
  /** A crashed node starts again at once. */
  instantRestart: [0, 0, 0.7, 1],
  /** A cut or a crash hits the node that has just acted. */
  targeting: [0.5, 0.9, 1],
  /** A cut that is not aimed leaves the network whole. */
  healing: [0, 0.3, 0.3, 0.8],
  /** A cut hits one link, and not all links of some nodes. */
  singleLink: [0, 0.3],
  /** A message that meets a cut or a crashed node is lost. Otherwise it waits. */
  lossAtCut: [0.3, 0.9, 1],
  /** Factor on the weight of a timer of a node that is cut off. */
  timersBehindCut: [0.1, 0.3, 1, 1],
  /** Factor on the weight of the kind of event that was the last. */
  repetition: [0.05, 0.05, 0.2, 1],
} as const

/** The weights among which a run draws one for each kind of event that is no delivery. */
export const weights = {
  usual: [0.1, 0.3, 1, 1, 3],
  /** A timer that hardly ever fires cannot repair what others break. */
  timer: [0.001, 0.01, 0.1, 0.3, 1, 1, 3],
  fault: [0.01, 0.03, 0.1, 0.3, 1],
  recovery: [0.1, 1, 10],
  /** Of the next timer in time, among the other kinds. */
  time: [1, 3, 10, 30],
  /** A partially synchronous network mostly becomes stable only after the storm. */
  stabilisation: [0, 0, 0, 0.03, 0.3],
} as const

/** The parts of a run, among which a plan draws one for each kind of input and of fault. */
export const windows = {
  input: [
    [0, 0.1],
    [0, 0.1],
    [0, 0.5],
    [0, 1],
  ],
  fault: [
    [0, 0.1],
    [0, 0.5],
    [0, 1],
    [0.3, 0.7],
    [0.9, 0.9],
  ],
} as const

export type Rates = { readonly [Name in keyof typeof rateChoices]: Widened<(typeof rateChoices)[Name][number]> }
type Widened<Value> = Value extends number ? number : Value extends 'oldest' ? Value | 'sent' : Value

/** Every message arrives once, in the order in which it was sent. */
export const faultFree = {
  order: 'sent',
  eventTiming: 'any',
  loss: 0,
  lateness: 0,
  slowTypes: 0,
  duplication: 0,
  cuts: 0,
} as const

export function drawRates(random: Random): Rates {
  const rates: Record<string, unknown> = { ...rateChoices }
  for (const name in rateChoices) rates[name] = random.oneOf<unknown>(rateChoices[name as keyof Rates])
  return rates as Rates
}
