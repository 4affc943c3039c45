/**
 * The choices of one outcome of a step. A step runs several times: twice to find hidden state, in other orders of its
 * collections, and with copies of its objects. The first run records its choices, and the others repeat them.
 */

import { ImpureError } from '../../confinement/values/purity.js'
import { type Chooser, during, running } from '../../confinement/values/running.js'
import { distinctRandom } from '../ids/formats.js'
import { anyNumber } from './randomNumbers.js'

/** A call of `choose()` or `toss()`, and its result. */
export interface Choice {
  readonly options: readonly unknown[]
  /** For {@link anyNumber}, the number. */
  readonly index: number
  /** True for a coin or a random number. The scheduler decides all other choices. */
  readonly isChance?: true | undefined
  readonly probability?: number | undefined
}

/**
 * Returns the index of an option.
 *
 * @param probability see `drawnIndex`
 * @param place number of earlier choices in the step
 */
export type Picker = (options: readonly unknown[], probability: number | undefined, place: number) => number

/** A picker that replays `indices`, each modulo the number of options, and then always picks the first option. */
export const pickerOf =
  (indices: readonly number[] = []): Picker =>
  (options, _, place) => {
    const index = (indices[place] ?? 0) % options.length
    return options === anyNumber ? index : Math.floor(index)
  }

export const otherChoices =
  'the same step made different choices when it ran again. A machine must depend only on its context and the event; ' +
  'look for a variable outside of the machine that its guards or actions use.'

type ChoiceListener = (options: readonly unknown[], place: number) => void

export class Tape implements Chooser {
  /** Largest number of choices that a run has made. */
  used = 0
  #onChoice: ChoiceListener | undefined
  #place = 0
  #runs = 0

  /**
   * @param picker decides the choices that are not on the tape yet
   * @param choices choices with which the step begins. New ones are added.
   */
  constructor(
    readonly picker: Picker,
    readonly choices: Choice[] = [],
  ) {}

  /** Runs one outcome of a step. If `work` runs a machine several times, it calls {@link beginRun} before each run. */
  play<T>(work: () => T): T {
    return during('chooser', this, work)
  }

  /** Reports each choice of the following runs, once it is on the tape. Only these runs count as its use. */
  listen(onChoice: ChoiceListener): void {
    this.#onChoice = onChoice
    this.used = 0
  }

  rewind(): void {
    this.#place = 0
    this.#runs++
  }

  /** The options that the current run has chosen so far. */
  get chosen(): unknown[] {
    return this.choices.slice(0, this.#place).map(({ options, index }) => options[index])
  }

  /** Lets the next run append choices, like the first, because an earlier run may have been aborted. */
  reopen(): void {
    this.#runs = 0
  }

  choose(options: readonly unknown[], probability: number | undefined, isChance?: true): unknown {
    const place = this.#place++
    const index = this.indexAt(place, { options, probability, isChance })
    this.#onChoice?.(options, place)
    if (options === anyNumber) return index
    const first = this.choices[place].options
    // The same options in another order give the same outcomes, so a choice among them does not make the order matter.
    return (isPermutation(options, first) ? first : options)[index]
  }

  /** The result of a choice, which is made if it is not on the tape yet. @param place number of earlier choices */
  indexAt(place: number, { options, probability, isChance }: Omit<Choice, 'index'>): number {
    this.used = Math.max(this.used, place + 1)
    if (place === this.choices.length && this.#runs <= 1) {
      const picked = this.picker(options, probability, place)
      // Most pickers know only lists. With their 0, a loop that waits for another number would never end.
      const index = options === anyNumber ? picked || distinctRandom(0, place) : picked
      this.choices.push({ options, index, isChance, probability })
    }
    const first = this.choices[place] as Choice | undefined
    if (first?.options.length !== options.length) throw new ImpureError(otherChoices)
    return first.index
  }
}

function isPermutation(options: readonly unknown[], others: readonly unknown[]): boolean {
  if (options === others) return true
  let same = 0
  while (same < options.length && options[same] === others[same]) same++
  if (same === options.length) return true
  if (options.some((option) => typeof option === 'object')) return false
  const [some, other] = [new Set(options), new Set(others)]
  return some.size === other.size && options.every((option) => other.has(option))
}

export const chosenSoFar = (): unknown[] => (running.chooser instanceof Tape ? running.chooser.chosen : [])

/** Rewinds to the first recorded choice. Call it before each run of a machine within a step. */
export function beginRun(): void {
  if (running.chooser instanceof Tape) running.chooser.rewind()
}

/** Makes the next run count as the first one, because those so far were given up. */
export function forgetRuns(): void {
  if (running.chooser instanceof Tape) running.chooser.reopen()
}

/** Runs a variant of the current step with its choices so far, and records no further ones. */
export function withSameChoices<T>(variant: () => T): T {
  const { chooser } = running
  return new Tape(pickerOf(), chooser instanceof Tape ? [...chooser.choices] : []).play(variant)
}
