/**
 * Verifies that the properties, the bound and the conditions of inputs are symmetric. A predicate that names a node or an
 * index can have different values in a state and in its renaming. So each predicate is compared in the states that a
 * search judges and in all their renamings; see {@link SymmetricPredicate}.
 */

import { propertiesOf } from '../../../../properties/index.js'
import { actionOf, type CodedAction, continuesStep, FactViews, type VectorPair } from '../../../../semantics/index.js'
import { ReductionRefused } from '../../refusal.js'
import type { Canonical } from '../canonical.js'
import type { Reads } from './projection.js'
import { SymmetricPredicate } from './symmetricPredicate.js'

export class SymmetricProperties {
  /** Predicates of a state. `settled`: numbers of the configurations in which it is verified and reads no messages. */
  readonly #predicates: { readonly symmetric: SymmetricPredicate; readonly settled: boolean[] }[] = []
  /** Predicates of the step properties, by name. */
  readonly #steps = new Map<string, SymmetricPredicate>()

  /** @throws ReductionRefused if symmetry does not preserve the verdict of a property */
  constructor(readonly canonical: Canonical) {
    const { model, renaming } = canonical
    const views = new FactViews(model, (text) => renaming.numberOf(text) !== undefined)
    const { within } = model.protocol
    const add = (name: string, predicate: (state: never) => unknown) =>
      this.#predicates.push({ symmetric: new SymmetricPredicate(name, predicate, canonical, views), settled: [] })
    for (const [name, property] of propertiesOf(model.protocol)) {
      switch (property.decidedBy) {
        case 'state':
        case 'deadlock':
          if (property.judges) add(`the property "${name}"`, property.predicate)
          break
        case 'step':
          if (!property.judges) {
            throw new ReductionRefused(
              'symmetry',
              `"${name}" is about steps of an abstract machine. Its \`map\` may depend on single nodes, so renamed nodes may give ` +
                'other steps.',
            )
          }
          this.#steps.set(name, new SymmetricPredicate(`the property "${name}"`, property.predicate, canonical, views))
          break
        case 'observations':
          if (property.judges === 'pairs') {
            throw new ReductionRefused('symmetry', `"${name}" compares what single nodes observed.`)
          }
        // `RenamedObservers` verifies that the monitor treats ids as mere names.
      }
    }
    for (const { event, when } of model.inputs) if (when) add(`the condition of input ${event.type}`, when)
    if (within) add('`within`', within as (state: never) => unknown)
  }

  get bytes(): number {
    const all = [...this.#predicates.map(({ symmetric }) => symmetric), ...this.#steps.values()]
    return all.reduce((sum, { bytes }) => sum + bytes, 0)
  }

  /**
   * Compares the predicates in a state and in its renamings.
   *
   * @param number number of the configuration
   * @throws ReductionRefused if a predicate has another value in a renaming of the state
   */
  compare(number: number, state: VectorPair): void {
    for (const { symmetric, settled } of this.#predicates) {
      settled[number] ||= !symmetric.verify({ states: [state] }).network
    }
  }

  forgetConfigurations(): void {
    for (const { settled } of this.#predicates) settled.length = 0
  }

  /** Index of a state predicate, for {@link compareOne}; -1 for any other function. */
  indexOf(predicate: unknown): number {
    return this.#predicates.findIndex(({ symmetric }) => symmetric.predicate === predicate)
  }

  /** Does the same as {@link compare} for one predicate. @returns what it reads in the renamings */
  compareOne(index: number, state: VectorPair): Reads | undefined {
    return this.#predicates[index]?.symmetric.verify({ states: [state] })
  }

  /**
   * Compares the step properties for a transition and its renamings.
   *
   * @returns `true` if none of them reads the messages in flight
   * @throws ReductionRefused if a value differs
   */
  compareStep(before: VectorPair, coded: CodedAction, after: VectorPair): boolean {
    const action = actionOf(this.canonical.model, coded, before.configuration[coded.a])
    if (continuesStep(action)) return true
    let isOfConfiguration = true
    for (const symmetric of this.#steps.values()) {
      if (symmetric.verify({ states: [before, after], action }).network) isOfConfiguration = false
    }
    return isOfConfiguration
  }
}
