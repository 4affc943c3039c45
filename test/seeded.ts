/** Seeds of random trials, and the counts that show what a trial has compared. */
import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import * as fc from 'fast-check'

const { PROTOCOL_NOTEBOOK_SEED } = process.env
const drawnSeed = PROTOCOL_NOTEBOOK_SEED ? Number(PROTOCOL_NOTEBOOK_SEED) : undefined

/** The seed of a scaled or long test: `fixed`, unless `npm run fuzz -- --only trials` has drawn one. */
export const seedOr = (fixed: number): number => drawnSeed ?? fixed

/** Consecutive seeds, one for each case. Two drawn seeds share no case. */
export function seedsFrom(fixed: number, count: number): number[] {
  const first = drawnSeed === undefined ? fixed : drawnSeed * count
  return Array.from({ length: count }, (_, index) => first + index)
}

/** The least number of cases of each outcome that matters. */
export type Minimums = Readonly<Record<string, number>>

type Seeded<T> = Omit<fc.Parameters<T>, 'numRuns'> & { readonly seed: number }

/**
 * Counts the outcomes of a trial, which would otherwise pass even if it skipped every case. A random trial takes its
 * cases from `seeds` or `draw`, which go on until the minimums are met. A trial of a fixed list calls `assertEnough`.
 */
export class Counts {
  readonly #minimums: Minimums
  readonly #counts = new Map<string, number>()
  /** Generous, so that only a trial that has all but stopped comparing reaches it. */
  readonly #maxDraws: number
  #draws = 0

  constructor(minimums: Minimums) {
    const largest = Math.max(...Object.values(minimums))
    assert.ok(largest > 0, 'A trial has to compare something.')
    this.#minimums = minimums
    this.#maxDraws = 200 + 20 * largest
  }

  add(outcome: string, count = 1): void {
    this.#counts.set(outcome, (this.#counts.get(outcome) ?? 0) + count)
  }

  /** Consecutive seeds, one for each case, until there are enough. Two drawn seeds share no case. */
  *seeds(fixed: number): Generator<number> {
    let seed = drawnSeed === undefined ? fixed : drawnSeed * this.#maxDraws
    while (this.#needsDraw()) yield seed++
  }

  /** Like `fc.assert`, but runs the property until there are enough cases. */
  draw<T>(property: fc.Property<T>, { plugins = [], ...parameters }: Seeded<T>): Promise<void> {
    let isOver = false
    const interruption = new fc.PreconditionFailure(true)
    const untilEnough: fc.Plugin<T> = () => ({
      // Only a new case can end the trial, so that a failure is shrunk to the end.
      decorateGenerate: (generate) => (random, index) => {
        isOver = !this.#needsDraw()
        return generate(random, index)
      },
      decorateRun: (run) => (value, context) => (isOver ? interruption : run(value, context)),
    })
    return fc.assert<T>(property, {
      ...parameters,
      numRuns: Number.POSITIVE_INFINITY,
      noDefaultPlugins: true,
      plugins: [...plugins, untilEnough, fc.defaultReporter({ includeErrorInReport: true })],
    })
  }

  assertEnough(): void {
    if (this.#missing().length === 0) return
    const after = this.#draws > 0 ? ` after ${this.#draws} draws` : ''
    const counted = inspect(Object.fromEntries(this.#counts), { breakLength: Number.POSITIVE_INFINITY })
    assert.fail(`The trial has too few cases${after}: ${this.#missing().join(', ')}. It has counted ${counted}.`)
  }

  #needsDraw(): boolean {
    if (this.#draws === this.#maxDraws) this.assertEnough()
    if (this.#missing().length === 0) return false
    this.#draws++
    return true
  }

  #missing(): string[] {
    return Object.entries(this.#minimums).flatMap(([outcome, minimum]) => {
      const count = this.#counts.get(outcome) ?? 0
      return count < minimum ? `${count} of ${minimum} "${outcome}"` : []
    })
  }
}
