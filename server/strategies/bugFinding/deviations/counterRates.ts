/** Extrapolates the counters that rise in a loop. Counters drift apart, so each state component has its own rates. */

import { visitNumbers } from '../../../engine/search/growth/numbersByKey.js'
import { envelopesIn } from '../../../engine/search/vectorPairs.js'
import {
  beyondContext,
  copyOf,
  type Displacement,
  isSameState,
  type Model,
  type MovedParts,
  type VectorPair,
} from '../../../engine/semantics/index.js'

/** A component of a state that may hold numbers. */
interface NumericComponent {
  readonly vector: keyof VectorPair
  readonly index: number
  numbersOf(id: number): readonly number[]
  moved(id: number, by: Displacement): number
  /** The user-defined values in the component. */
  valuesOf(id: number): unknown[]
}

export interface CodeConstants {
  readonly all: readonly number[]
  /** The constants in those user functions that use `%`, and 0. Empty if no function uses `%`. */
  readonly inModuloFunctions: readonly number[]
}

/** A counter that rises by more than 1 may skip a remainder, so this many cycles of the modulus are tried. */
const maxModulusCycles = 8

export class CounterRates {
  /** @param rates for each state component, how much each of its numbers increases per iteration of the loop */
  private constructor(
    readonly model: Model,
    readonly state: VectorPair,
    readonly rates: ReadonlyMap<NumericComponent, ReadonlyMap<number, number>>,
  ) {}

  /** Derives the rates from two states. @returns `undefined` if their numbers do not match up, or any decreased */
  static between(model: Model, parts: MovedParts, before: VectorPair, after: VectorPair): CounterRates | undefined {
    const rates = new Map<NumericComponent, Map<number, number>>()
    for (const component of componentsOf(model, parts)) {
      const { vector, index, numbersOf } = component
      const [was, is] = [before, after].map((state) => numbersOf(state[vector][index]).toSorted((a, b) => a - b))
      if (was.length !== is.length || is.some((number, at) => number < was[at])) return undefined
      rates.set(component, new Map(is.map((number, at) => [number, number - was[at]])))
    }
    return isSameState(before, after) ? undefined : new CounterRates(model, after, rates)
  }

  /** The names of the fields that hold the rising counters. */
  get keys(): string[] {
    const keys = new Set<string>()
    for (const [{ vector, index, valuesOf }, rates] of this.rates)
      visitNumbers(this.model, valuesOf(this.state[vector][index]), (key, number) => rates.get(number) && keys.add(key))
    return [...keys].sort()
  }

  after(rounds: number): VectorPair {
    const later = copyOf(this.state)
    for (const [{ vector, index, moved }, rates] of this.rates)
      later[vector][index] = moved(later[vector][index], (number) => rounds * (rates.get(number) ?? 0))
    return later
  }

  /**
   * The loop iterations in which a comparison may change its result, and their neighbours: a counter reaches a
   * constant, catches up with a slower number, leads that number by a constant, or hits a remainder that the code may
   * test.
   */
  criticalIterations({ all, inModuloFunctions }: CodeConstants): number[] {
    const numbers = [...this.rates.values()].flatMap((rates) => [...rates])
    const fixed = numbers.flatMap(([number, rate]) => (rate === 0 ? number : []))
    const moduli = new Set([...inModuloFunctions, ...fixed])
    const rounds = new Set<number>()
    for (const [number, rate] of numbers) {
      for (const [other, otherRate] of [[0, 0], ...numbers])
        for (const lead of rate > otherRate ? [0, ...all] : [])
          if (other + lead < 2 ** 50) rounds.add(Math.floor((other + lead - number) / (rate - otherRate)))
      for (const modulus of moduli)
        for (const remainder of inModuloFunctions.filter((each) => each >= 0 && each < modulus && modulus < 2 ** 32)) {
          const distance = (modulus + remainder - (number % modulus)) % modulus
          for (let period = 0; period < Math.min(rate, maxModulusCycles); period++)
            rounds.add(Math.floor((distance + period * modulus) / rate))
        }
    }
    return [...rounds].flatMap((round) => (round < 0 ? [] : [Math.max(0, round - 1), round, round + 1]))
  }
}

function componentsOf(model: Model, parts: MovedParts): NumericComponent[] {
  const { nodes, observers, localStates, envelopes } = model
  const ofNodes = nodes.flatMap((_, index): NumericComponent[] => [
    {
      vector: 'configuration',
      index,
      numbersOf: (id) => parts.ofLocal(id),
      moved: (id, by) => parts.local(id, by),
      valuesOf: (id) => [localStates.all[id].context, beyondContext(localStates.all[id].chart)],
    },
    {
      vector: 'network',
      index,
      numbersOf: (id) => parts.ofMailbox(id),
      moved: (id, by) => parts.mailbox(id, by),
      valuesOf: (id) => envelopesIn(model, id).map((envelope) => envelopes.all[envelope].sent),
    },
  ])
  const ofObservers = observers.all.map(
    (observer, at): NumericComponent => ({
      vector: 'configuration',
      index: observers.first + at,
      numbersOf: (id) => parts.ofObserver(at, id),
      moved: (id, by) => parts.observer(at, id, by),
      valuesOf: (id) => [observer.content(id).data],
    }),
  )
  return [...ofNodes, ...ofObservers]
}
