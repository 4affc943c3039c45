/**
 * Compares the product with XState on the random machine of a seed, and finds a small machine that shows a difference.
 */

import assert from 'node:assert/strict'
import { chunk, mapValues } from 'es-toolkit'
import { withCleanup } from '../../../protocols/model/cleanups.js'
import { getOrMake } from '../../../server/common/util/collections.js'
import { asOneCheck } from '../../../server/engine/code/perCheck.js'
import type { Minimums } from '../../seeded.js'
import { shrinksFailures } from '../shrinking.js'
import { compareFamily } from './actors/compare.js'
import { type Family, randomFamily } from './actors/randomFamily.js'
import type { Case } from './case.js'
import { compare } from './compare.js'
import type { Difference } from './holding.js'
import { type InPlaceCase, randomInPlaceCase, runOf } from './inPlaceMachine.js'
import { randomBusyCase, randomCase } from './randomMachine.js'
import { smallest } from './smaller.js'
import { byChart, byXState, reuseStepsAtOnce } from './stepping.js'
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

type Comparison<Term> = (seed: number, term: Term) => Difference | undefined

/** Trials in which the compiled chart takes each step that it can. */
class CompiledTrials<Term extends object> extends Trials<Term> {
  /** For each feature of `byChart`, the seeds whose compiled steps have shown it. */
  readonly #seedsWith: Map<string, Set<number>>

  constructor(draw: (seed: number) => Term, differenceOf: Comparison<Term>) {
    const seedsWith = new Map<string, Set<number>>()
    super(draw, (seed, term) =>
      byChart(
        () => differenceOf(seed, term),
        (feature) => getOrMake(seedsWith, feature, () => new Set()).add(seed),
      ),
    )
    this.#seedsWith = seedsWith
  }

  /**
   * @param shares for some features, the least share of the machines whose compiled steps must show it
   * @returns the number of machines with each feature
   */
  async assertCompiledAlike(seeds: readonly number[], shares: Minimums): Promise<Record<string, number>> {
    this.#seedsWith.clear()
    await this.assertAlike(seeds)
    const counts = Object.fromEntries([...this.#seedsWith].map(([feature, { size }]) => [feature, size]))
    for (const [feature, share] of Object.entries(shares))
      assert.ok(counts[feature] >= share * seeds.length, `Too few have "${feature}": ${JSON.stringify(counts)}`)
    return counts
  }
}

const ofStatechart: Comparison<Case> = (seed, term) => compare(made(term, words) as Case, ways[seed % ways.length])

const ofChanger: Comparison<InPlaceCase> = (seed, term) => {
  const run = runOf(seed, term)
  const inModels = () => compare(run, 'step') ?? compare(run, seed % 2 ? 'search' : 'search in any order')
  const onDrafts = () => withCleanup(inModels, reuseStepsAtOnce())
  return inModels() ?? compare(run, 'simulation') ?? onDrafts()
}

const ofFamily: Comparison<Family> = (seed, term) => compareFamily(term, seed % 16 ? 'step' : 'search')

const uncompiled = <Term extends object>(draw: (seed: number) => Term, differenceOf: Comparison<Term>) =>
  new Trials(draw, (seed, term) => byXState(() => differenceOf(seed, term)))

export const statecharts = uncompiled(randomCase, ofStatechart)

/** Machines that change their context in place. */
export const changers = uncompiled(randomInPlaceCase, ofChanger)

/** Machines with actors. */
export const families = uncompiled(randomFamily, ofFamily)

/** A state that invokes or has an output would leave its machine to XState. */
function compilable(state: object): object {
  const { invoke: _, output: __, states, ...rest } = state as { invoke?: unknown; output?: unknown; states?: object }
  return states ? { ...rest, states: mapValues(states as Record<string, object>, compilable) } : rest
}

export const compiled = {
  statecharts: new CompiledTrials(
    (seed) => {
      const { machine, ...rest } = randomBusyCase(seed)
      return { machine: compilable(machine), ...rest } as Case
    },
    // Only a long run comes back to the microsteps that the chart has stored.
    (seed, term) => {
      const [run, way] = [made(term, words) as Case, ways[seed % ways.length]]
      return compare(run, 'step') ?? (way === 'step' ? undefined : compare(run, way))
    },
  ),
  changers: new CompiledTrials(randomInPlaceCase, ofChanger),
  families: new CompiledTrials((seed) => {
    const family = randomFamily(seed)
    return { ...family, machines: family.machines.map((each, at) => (at ? each : compilable(each))) } as Family
  }, ofFamily),
}
