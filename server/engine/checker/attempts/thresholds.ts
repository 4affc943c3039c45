import { endlessSeconds } from '../../search/index.js'

/** Tuning thresholds of a check. Tests set tiny values, so that small protocols exercise every strategy. */
export const thresholds = {
  /** State count at which a search first pauses to look for signs of an infinite state space. */
  first: 1000,
  /** Up to this state count, trying another strategy costs more than it can save. */
  few: 10_000,
  /** Up to this state count, a full search takes no noticeable time, and gives exact counts. */
  some: 100_000,
  /** State count above which an exponentially growing search gets help from other strategies. */
  many: 250_000,
  /** State count above which any search gets help. A shorter counterexample is not worth more states. */
  large: 5_000_000,
  /** Number of node permutations above which symmetry alone pays off, although each state is 5 to 10 times slower. */
  renamings: 24,
  /** Whether to abandon macro steps if a sample shows that they save few states. */
  weighsSavings: true,
  /** CPU time after which a check without limits stops, if random runs have found a value that grows without bound. */
  endlessSeconds,
  /** Time after which a counterexample is shown before it is shortened and explained. Sooner, it would only flicker. */
  provisionalSeconds: 0.25,
  /** Time after which progress reports include the verdicts found so far. */
  earlySeconds: 2,
  /** Work (see `workOf`) that an infinite check, and then each strategy, still gets after an unexpected violation. */
  afterViolation: 200_000,
  /** Work of one batch of the random search. The next batch has a new seed, and starts with empty tables. */
  batch: 2_000_000,
  /** If positive, the full search waits until the proving strategies have done this many weighted turns. */
  waitsForProvers: 0,
  /** Names of strategies that never start. */
  idle: [] as readonly string[],
  /** The work of one scheduling turn, in the units of `workOf`. */
  portion: 20_000,
}

export type Thresholds = Readonly<typeof thresholds>

/** Thresholds for a check whose output nothing can replace, so that a provisional counterexample would not be shown. */
export const thresholdsOfLogs: Thresholds = { ...thresholds, provisionalSeconds: Number.POSITIVE_INFINITY }

/** Thresholds for the checks that other features run. Such checks need all verdicts, so they never stop early. */
export const thresholdsOfTools: Thresholds = {
  ...thresholdsOfLogs,
  earlySeconds: Number.POSITIVE_INFINITY,
  afterViolation: Number.POSITIVE_INFINITY,
}

/** Converts work to turns, rounded up to a power of two, since a truncated search's counts vary with its threads. */
export const portionsOf = (work: number, { portion }: Thresholds): number => 2 ** Math.ceil(Math.log2(work / portion))
