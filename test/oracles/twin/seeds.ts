/**
 * Compares the product with XState on the random machine of a seed, and finds a small machine that shows a difference.
 */

import assert from 'node:assert/strict'
import { chunk } from 'es-toolkit'
import { asOneCheck } from '../../../server/engine/code/perCheck.js'
import { shrinksFailures } from '../shrinking.js'
import { compareFamily } from './actors/compare.js'
import { randomFamily } from './actors/randomFamily.js'
import type { Case } from './case.js'
import { compare } from './compare.js'
import type { Difference } from './holding.js'
import { randomInPlaceCase, runOf } from './inPlaceMachine.js'
import { randomCase } from './randomMachine.js'
import { smallest } from './smaller.js'
import { made, textOf } from './term.js'
import * as words from './words.js'

/** The trials of one kind of random machines. */
class Trials<Term extends object> {
  constructor(
    readonly draw: (seed: number) => Term,
    readonly differenceOf: (seed: number, term: Term) => Difference | undefined,
  ) {}

  /** @returns the difference; `undefined` if there is none */
  differs(seed: number): Difference | undefined {
    return this.differenceOf(seed, this.draw(seed))
  }

  async assertAlike(seeds: readonly number[]): Promise<void> {
    // Within one check, the libraries that the machines call are read only once.
    for (const some of chunk(seeds, 100)) {
      await asOneCheck(async () => {
        for (const seed of some) {
          const difference = this.differs(seed)
          assert.ok(!difference, difference && this.told(seed, difference))
        }
      })
    }
  }

  /** Text of a difference with the smallest machine found for it, which can be pasted into a test. */
  told(seed: number, { way, what }: Difference): string {
    const differsAlike = (term: Term) => {
      const other = this.differenceOf(seed, term)
      return other?.way === way && other.what === what
    }
    const small = shrinksFailures ? smallest(this.draw(seed), differsAlike) : this.draw(seed)
    const { after, judge, ours } = this.differenceOf(seed, small) as Difference
    return [
      `Seed ${seed}, ${way}: XState and the product differ in the ${what}.`,
      ...Object.entries(small).map(([name, term]) => `  const ${name} = ${textOf(term)}`),
      `  after:  ${after.join(', ') || 'the start'}`,
      `  XState: ${judge}`,
      `  here:   ${ours}`,
    ].join('\n')
  }
}

/**
 * Ways to run a machine. The seed selects one, because one way for each of many machines finds as many differences as
 * all ways, and is much faster.
 */
const ways = ['search', 'step', 'simulation', 'step', 'search', 'step', 'simulation', 'search in any order'] as const

export const statecharts = new Trials(randomCase, (seed, term) =>
  compare(made(term, words) as Case, ways[seed % ways.length]),
)

/** Machines that change their context in place. */
export const changers = new Trials(randomInPlaceCase, (seed, term) => {
  const run = runOf(seed, term)
  return compare(run, 'step') ?? compare(run, 'simulation') ?? compare(run, seed % 2 ? 'search' : 'search in any order')
})

/** Machines with actors. */
export const families = new Trials(randomFamily, (seed, term) => compareFamily(term, seed % 16 ? 'step' : 'search'))
