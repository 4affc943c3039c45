/**
 * Verifies that the properties, the bound and the conditions of inputs are symmetric. A predicate that names a node or an
 * index can have different values in a state and in its renaming. So each predicate is compared in the states that a
 * search judges and in all their renamings; see {@link SymmetricPredicate}.
 */
import type { Action } from '../../../../../protocols/model/index.js'
import { propertiesOf } from '../../../../properties/index.js'
import { continuesStep, type VectorPair } from '../../../../semantics/index.js'
import { ReductionRefused } from '../../refusal.js'
import type { Canonical } from '../canonical.js'
import type { Reads } from './projection.js'
import { RecordingViews } from './recordingViews.js'
import { SymmetricPredicate } from './symmetricPredicate.js'

export class SymmetricProperties {
  /** Predicates of a state. `settled`: numbers of the configurations in which it is verified and reads no messages. */
  readonly #predicates: { readonly symmetric: SymmetricPredicate; readonly settled: boolean[] }[] = []
  /** Predicates of the step properties, by name. */
  readonly #steps = new Map<string, SymmetricPredicate>()
  readonly #views: RecordingViews

  /** @throws ReductionRefused if symmetry does not preserve the verdict of a property */
  constructor(canonical: Canonical) {
    const { model, renaming } = canonical
    const views = new RecordingViews(model, (text) => renaming.numberOf(text) !== undefined)
    this.#views = views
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
        case 'path':
          throw new ReductionRefused(
            'symmetry',
            `"${name}" is about fair paths, and the fairness of a single node or link is lost when nodes are exchanged.`,
          )
        case 'observations':
          if (property.judges === 'pairs') {
            throw new ReductionRefused('symmetry', `"${name}" compares what single nodes observed.`)
          }
          // `RenamedObservers` verifies that the monitor treats ids as mere names.
          if (!model.observers.all.some((observer) => observer.property === name && observer.mayPend)) break
          throw new ReductionRefused(
            'symmetry',
            `${property.kind === 'monitor' ? `the monitor of "${name}" has states tagged pending, which` : `"${name}"`} is about ` +
              'fair paths, and the fairness of a single node or link is lost when nodes are exchanged.',
          )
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

  /** Does the same as {@link compare} for one predicate. @returns what it reads in the renamings */
  compareOne(predicate: unknown, state: VectorPair): Reads | undefined {
    return this.#predicates
      .find(({ symmetric }) => symmetric.predicate === predicate)
      ?.symmetric.verify({ states: [state] })
  }

  /**
   * Compares the step properties for a transition and its renamings.
   *
   * @returns `true` if none of them reads the messages in flight
   * @throws ReductionRefused if a value differs
   */
  compareStep(before: VectorPair, after: VectorPair, action: Action): boolean {
    if (continuesStep(action)) return true
    let isOfConfiguration = true
    for (const symmetric of this.#steps.values()) {
      if (symmetric.verify({ states: [before, after], action }).network) isOfConfiguration = false
    }
    return isOfConfiguration
  }

  /** Does a transition violate a step property? */
  violates(name: string, before: VectorPair, after: VectorPair, action: Action): boolean {
    const views = [before, after].map(({ configuration, network }) => this.#views.plain.of(configuration, network))
    const found = this.#steps.get(name)
    return found !== undefined && !continuesStep(action) && !found.predicate(...([...views, action] as never[]))
  }
}
