/** Thrown if a checkpoint's steps or states do not match the model. */
export class StepMismatch extends Error {
  constructor(why = 'is of another protocol, or of an earlier version in which this protocol had other steps') {
    super(why)
  }
}

/** Journal entry kinds below this are the core's requests, which `MoveLists` records and replays itself. */
export const firstRegisteredKind = 8

/**
 * Log of the calls that interned the model's values. The core's memory holds only ids, so restoring a checkpoint
 * replays these calls in order, to give each id its value back.
 */
export class InterningJournal {
  /** The encoded journal entries; `undefined` while journalling is off. */
  words: number[] | undefined
  readonly replayers: ((operands: Int32Array) => void)[] = []

  /** Registers a kind of entry with its replay function. @returns the function that records such an entry */
  registerKind(replay: (operands: Int32Array) => void): (...operands: Iterable<number>[]) => void {
    const kind = firstRegisteredKind + this.replayers.push(replay) - 1
    return (...operands) => {
      if (!this.words) return
      const all = operands.flatMap((part) => [...part])
      this.words.push(kind, all.length, ...all)
    }
  }

  /** Runs `work` without journalling the calls that it makes, because replaying the entry for `work` repeats them. */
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
