/**
 * The event rates of one random run. A bug typically needs many events of some kinds and none of others, and which is
 * unknown, so each run draws its own rates (Groce, Zhang, Eide, Chen, Regehr, "Swarm Testing", ISSTA 2012).
 */
import type { Random } from '../random.js'

/** For each rate, the values from which a run draws. Most rates are probabilities. */
export const rateChoices = {
  /** Whether timers fire in the order of their deadlines. Otherwise they fire at random, weighted by name. */
  timersInOrder: [true, false],
  /** Probability of taking another event although a message could be delivered. */
  preemption: [0, 0, 0, 0.05, 0.05, 0.05, 0.15, 0.15],
  /** Expected number of inputs or faults per run that interrupt at an arbitrary step. */
  spontaneousEvents: [0, 2, 6],
  /** When inputs and faults occur: at any step, each kind in one of the {@link windows}, or all close together. */
  eventTiming: ['any', 'any', 'windows', 'windows', 'windows', 'together'],
  /** Which message is delivered next. */
  order: ['newest', 'newest', 'any', 'any', 'oldest'],
  loss: [0, 0, 0, 0.1, 0.25],
  lateness: [0, 0, 0.03, 0.1, 0.4],
  /** Longest delay of a late message, as a share of the run. */
  delay: [0.1, 0.1, 0.3, 1],
  /** The share of message types whose messages are all delayed, by up to half of the run. */
  slowTypes: [0, 0.15],
  duplication: [0, 0.05, 0.3],
  /** Probability of postponing a message that its receiver would ignore now, since the message may do harm later. */
  deferIgnored: [0, 0.5, 0.9],
  /** Expected number of changes of the network cut per run. With `often`, the next three rates decide instead. */
  cuts: [0, 2, 5, 'often', 'often', 'often'],
  /** Probability of changing the network cut right after progress, such as an election, to interrupt that progress. */
  cutAfterProgress: [0.05, 0.15, 0.3, 0.6, 0.7],
  cutAfterStep: [0, 0.03],
  cutAtRest: [0.15, 0.5],
  /** Probability of injecting a fault when the cut changes. Fault budgets are small, and best spent between phases. */
  faultAtCut: [0, 0.15, 0.5],
  /** Probability that a crashed node restarts immediately. */
  instantRestart: [0, 0, 0.7, 1],
  /** Probability that a network cut or a crash targets the node that has just acted. */
  targeting: [0.5, 0.9, 1],
  /** Probability that an untargeted change of the cut heals the network instead. */
  healing: [0, 0.3, 0.3, 0.8],
  /** Probability that a cut blocks a single link, rather than isolating nodes. */
  singleLink: [0, 0.3],
  /** Probability that a message blocked by a cut or a crash is lost, rather than delayed. */
  lossAtCut: [0.3, 0.9, 1],
  /** Multiplies the weight of the timers of isolated nodes. */
  timersBehindCut: [0.1, 0.3, 1, 1],
  /** Multiplies the weight of the kind of event that occurred last. */
  repetition: [0.05, 0.05, 0.2, 1],
} as const

/** Candidate weights for events other than deliveries. Each run draws one per kind of event. */
export const weights = {
  usual: [0.1, 0.3, 1, 1, 3],
  /** Includes tiny weights, because a timer that hardly ever fires cannot repair the damage of other events. */
  timer: [0.001, 0.01, 0.1, 0.3, 1, 1, 3],
  fault: [0.01, 0.03, 0.1, 0.3, 1],
  recovery: [0.1, 1, 10],
  /** The weight of firing the next due timer, relative to the other kinds of events. */
  time: [1, 3, 10, 30],
  /** Usually 0, so that a partially synchronous network stabilises only after the fault phase. */
  stabilisation: [0, 0, 0, 0.03, 0.3],
} as const

/** Intervals of a run, as fractions of its length. The fault plan draws an interval per kind of input or fault. */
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

/** Rates under which every message arrives once, in the order in which it was sent. */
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
