import { ProofAbandoned, type WorkMeter } from '../work.js'

/** Limit on atoms, because the bit matrix of `AtomPairs` grows with the square of their number. */
const maxAtoms = 60_000
const noChangedWord = 2 ** 28

export const hasBit = (row: Int32Array, bit: number): boolean => (row[bit >> 5] & (1 << bit)) !== 0

/**
 * A symmetric bit matrix of the atoms that may be true together. An atom says that a node is in a local state, that a
 * message was sent, or how much of a budget is used.
 */
export class AtomPairs {
  readonly rows: Int32Array[] = []
  /** A counter that rises with every change to the matrix. */
  version = 0
  /** By atom: the version that last changed its row. */
  readonly changedAt: number[] = []
  /** By atom: the first word of its row that has changed in this round, and in this or the previous one. */
  #firstWordInRound: number[] = []
  #firstRecentWord: number[] = []
  /** The atoms that may be true after the current step. */
  #atomsAfterStep: Int32Array = new Int32Array(4)

  constructor(readonly meter: WorkMeter) {}

  get bytes(): number {
    return this.rows.length * this.#atomsAfterStep.byteLength
  }

  has(one: number, other: number): boolean {
    return hasBit(this.rows[one], other)
  }

  /** The atoms that may be true together with any of these. */
  unionOf(atoms: Iterable<number>): Int32Array {
    const union = new Int32Array(this.#atomsAfterStep.length)
    for (const atom of atoms) {
      const row = this.rows[atom]
      for (let word = 0; word < union.length; word++) union[word] |= row[word]
    }
    return union
  }

  addAtom(): number {
    const { rows } = this
    if (rows.length === maxAtoms) throw new ProofAbandoned('The nodes have too many local states.')
    if (rows.length === 32 * this.#atomsAfterStep.length) {
      this.#atomsAfterStep = new Int32Array(Math.ceil(1.3 * this.#atomsAfterStep.length))
      for (const [atom, row] of rows.entries()) {
        rows[atom] = new Int32Array(this.#atomsAfterStep.length)
        rows[atom].set(row)
      }
    }
    this.#firstWordInRound.push(0)
    this.#firstRecentWord.push(0)
    this.changedAt.push(++this.version)
    return rows.push(new Int32Array(this.#atomsAfterStep.length)) - 1
  }

  addInitial(atoms: readonly number[]): void {
    for (const one of atoms) for (const other of atoms) this.rows[one][other >> 5] |= 1 << other
  }

  /** Starts a fixed-point iteration, in which the caller must again add every step whose atoms have changed. */
  beginRound(): void {
    this.#firstRecentWord = this.#firstWordInRound
    this.#firstWordInRound = this.rows.map(() => noChangedWord)
  }

  /**
   * Records a step: its new atoms are compatible with every atom that was compatible with both its state and its cause.
   *
   * @param ended the atoms that the step makes false
   * @param isRepeated whether the step was added before, so that only recent changes matter
   */
  addStep(state: number, cause: number, ended: readonly number[], begun: readonly number[], isRepeated: boolean): void {
    const after = this.#atomsAfterStep
    const one = this.rows[state]
    const other = this.rows[cause]
    const end = (this.rows.length + 31) >> 5
    const first = isRepeated ? Math.min(end, this.#firstRecentWord[state], this.#firstRecentWord[cause]) : 0
    for (let word = first; word < end; word++) after[word] = one[word] & other[word]
    for (const atom of ended) after[atom >> 5] &= ~(1 << atom)
    for (const atom of begun) after[atom >> 5] |= 1 << atom
    for (const atom of begun) this.#markCompatible(atom, first, end)
    this.meter.count('word', (end - first) * (1 + begun.length))
  }

  #markCompatible(atom: number, first: number, end: number): void {
    const after = this.#atomsAfterStep
    const row = this.rows[atom]
    for (let word = first; word < end; word++) {
      let fresh = after[word] & ~row[word]
      if (fresh === 0) continue
      this.version++
      this.#setBits(atom, word, fresh)
      for (; fresh; fresh &= fresh - 1) this.#setBits(32 * word + 31 - Math.clz32(fresh & -fresh), atom >> 5, 1 << atom)
    }
  }

  #setBits(atom: number, word: number, bits: number): void {
    this.rows[atom][word] |= bits
    this.changedAt[atom] = this.version
    if (word < this.#firstWordInRound[atom]) this.#firstWordInRound[atom] = word
    if (word < this.#firstRecentWord[atom]) this.#firstRecentWord[atom] = word
  }
}
