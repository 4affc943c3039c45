/** Thrown if the steps or states of a checkpoint are not those of the model. */
export class OtherSteps extends Error {
  constructor(why = 'is of another protocol, or of an earlier version in which this protocol had other steps') {
    super(why)
  }
}

/** Journal entries with a lower kind are requests of the core, which `MoveLists` writes and replays itself. */
export const firstCustomKind = 8

/**
 * The calls that gave the model's values their numbers. The core's memory holds only numbers, so a checkpoint needs the
 * same calls in the same order to give them their meaning back.
 */
export class Journal {
  /** `undefined` while nothing is recorded. */
  words: number[] | undefined
  readonly replayers: ((operands: Int32Array) => void)[] = []

  /** Adds a kind of entry. @returns the function that records one */
  kind(replay: (operands: Int32Array) => void): (...operands: Iterable<number>[]) => void {
    const kind = firstCustomKind + this.replayers.push(replay) - 1
    return (...operands) => {
      if (!this.words) return
      const all = operands.flatMap((part) => [...part])
      this.words.push(kind, all.length, ...all)
    }
  }

  /** Does work without recording the calls inside it, because replaying the work repeats them. */
  unrecorded<T>(work: () => T): T {
    const { words } = this
    this.words = undefined
    try {
      return work()
    } finally {
      this.words = words
    }
  }
}
