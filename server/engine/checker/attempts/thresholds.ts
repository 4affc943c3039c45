import { endlessSeconds } from '../../search/index.js'

/** The sizes at which a check changes its ways. Tests set tiny ones, so that small protocols meet every strategy. */
export const thresholds = {
  /** States from which a search looks for signs that it has no end. */
  first: 1000,
  /** States up to which trying something else costs more than it can save. */
  few: 10_000,
  /** States up to which a search of all of them takes no noticeable time, and gives exact counts. */
  some: 100_000,
  /** States from which a search that multiplies gets help. */
  many: 250_000,
  /** States from which any search gets help. A shorter counterexample is not worth more. */
  large: 5_000_000,
  /** Renamings from which symmetry alone saves time: a state then takes five to ten times as long. */
  renamings: 24,
  /** Are macro steps given up if a sample shows that they save few states? */
  weighsSavings: true,
  /** Time after which a check without limits ends, if its long runs show a value that keeps growing. */
  endlessSeconds,
  /** Time after which the progress of a check has its verdicts so far. */
  earlySeconds: 2,
  /** Least work of an endless check after an unexpected violation, and then of each search for bugs; see `workOf`. */
  afterViolation: 200_000,
  /** Work of one leg of the random hunt. The next has another seed, and begins with empty tables. */
  batch: 2_000_000,
  /** If this is above 0, the full search has no head start, and waits up to this rank for the strategies that prove. */
  waitsForProvers: 0,
  /** Names of strategies that never start. */
  idle: [] as readonly string[],
  /** The work of one turn; see `workOf`. */
  portion: 20_000,
}

export type Thresholds = Readonly<typeof thresholds>

/** For a check that a tool makes for its own question. A violation is no news there, and the tool needs all verdicts. */
export const thresholdsOfTools: Thresholds = {
  ...thresholds,
  earlySeconds: Number.POSITIVE_INFINITY,
  afterViolation: Number.POSITIVE_INFINITY,
}

/** Rounded up to a power of two, because the counts of a cut search depend a little on its threads. */
export const portionsOf = (work: number, { portion }: Thresholds): number => 2 ** Math.ceil(Math.log2(work / portion))
