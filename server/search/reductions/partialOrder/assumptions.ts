/**
 * What offers assume of the states that are not visited yet: that predicates read no new facts there, and that no step
 * uses a new link. An action that was invisible can become visible, and a message can come before one that seemed to be
 * the first. Then the states that took such an offer have to be expanded again.
 */
import type { Finding } from '../../../properties/index.js'
import type { Model, Successors } from '../../../semantics/index.js'
import type { Search } from '../../search.js'
import type { LocalActions } from './localActions.js'
import { type Offer, Offers, type Sight } from './offers.js'
import { PersistentSets } from './persistentSets.js'
import { PropertyReads } from './propertyReads.js'
import { UsedLinks } from './usedLinks.js'
import { Visibility } from './visibility.js'

export class Assumptions {
  readonly properties: PropertyReads
  readonly bound: PropertyReads
  readonly #sets: PersistentSets
  readonly #links: UsedLinks | undefined

  /**
   * @param certainSight makes sights that assume nothing. Then there are no offers from links either.
   * @throws ReductionRefused if the reduction would not preserve a verdict
   */
  constructor(
    readonly model: Model,
    readonly certainSight?: (reads: PropertyReads, actions: LocalActions) => Sight,
  ) {
    this.#sets = new PersistentSets(model)
    this.properties = PropertyReads.ofProperties(model)
    this.bound = PropertyReads.ofBound(model)
    this.#links = certainSight ? undefined : UsedLinks.of(model)
  }

  /** Offers under these assumptions. @param successors holds the state in question */
  offersFor(successors: Successors): Offers {
    const { actions } = this.#sets
    const sightOf = (reads: PropertyReads) => this.certainSight?.(reads, actions) ?? new Visibility(reads, actions)
    return new Offers(this.model, successors, this.#sets, sightOf(this.properties), sightOf(this.bound), this.#links)
  }

  /** Records the reads and the links of the initial states. */
  begin(search: Search): void {
    const { configuration, network } = search.successors
    for (let state = 0; state < search.states.size; state++) {
      search.load(state)
      for (const reads of [this.properties, this.bound]) reads.note(configuration, network)
    }
    this.haveChanged(search.findings)
  }

  /** Makes the new reads and links count. @returns `true` if there are some */
  haveChanged(findings: readonly Finding[]): boolean {
    return [this.properties.hasGrown(findings), this.bound.hasGrown([]), this.#links?.hasGrown()].includes(true)
  }

  /** Is an offer still sound? */
  areTrueFor({ set, unseen, inside }: Offer): boolean {
    return (
      (!set.isOfLinks || this.#links?.isSound(set) === true) &&
      unseen.every((change) => this.properties.isBlindTo(change)) &&
      inside.every((change) => this.bound.isBlindTo(change))
    )
  }
}
