/**
 * What ample sets assume of the states that are not visited yet: that predicates read no new facts there, and that no
 * step uses a new link. An action that was invisible can become visible, and a message can come before one that seemed
 * to be the first. Then the states that took such an ample set have to be expanded again.
 */

import type { Finding } from '../../../properties/index.js'
import { ActionKind, type Successors, type VectorPair } from '../../../semantics/index.js'
import type { Symmetry } from '../symmetry/symmetry.js'
import { type AmpleSet, AmpleSets, type Visibility } from './ampleSets.js'
import type { LocalActions } from './localActions.js'
import { type PersistentSet, PersistentSets } from './persistentSets.js'
import { PossibleStates } from './possibleStates.js'
import { type Change, PropertyReads } from './propertyReads.js'
import type { NodeAction } from './reach.js'
import { SymmetricVisibility } from './symmetricVisibility.js'
import { UsedLinks } from './usedLinks.js'

export class Assumptions {
  readonly properties: PropertyReads
  readonly bound: PropertyReads
  readonly ampleSets: AmpleSets
  readonly #links: UsedLinks | undefined
  #hasBegun = false

  /**
   * @param successors holds the state in question
   * @param symmetry if it is given, nothing is assumed, and there are no ample sets from links; see {@link
   * SymmetricVisibility}
   * @throws ReductionRefused if the reduction would not preserve a verdict
   */
  constructor(
    successors: Successors,
    readonly symmetry?: Symmetry,
  ) {
    const { model } = successors
    const sets = new PersistentSets(model)
    this.properties = PropertyReads.ofProperties(model)
    this.bound = PropertyReads.ofBound(model)
    this.#links = symmetry ? undefined : UsedLinks.of(model)
    const visibilityOf = (reads: PropertyReads) =>
      symmetry
        ? new SymmetricVisibility(reads.predicates, sets.actions, symmetry)
        : new ReadVisibility(reads, sets.actions)
    this.ampleSets = new AmpleSets(
      model,
      successors,
      sets,
      visibilityOf(this.properties),
      visibilityOf(this.bound),
      this.#links,
    )
  }

  /** Records what predicates read in a state. @returns `true` if some of it is new */
  note(reader: 'properties' | 'bound', { configuration, network }: VectorPair): boolean {
    return !(this.symmetry && this.#hasBegun) && this[reader].note(configuration, network)
  }

  /** With symmetry, compares the steps in the region of a set with their renamings. @throws ReductionRefused */
  verify({ actions, locals, steps }: PersistentSet): void {
    const { symmetry } = this
    symmetry?.verifying(() => {
      for (const local of locals.flat()) symmetry.equivariance.verifyOwn(local)
      const afterwards = actions.flatMap(({ node, action }) => locals[node].map((local) => ({ local, action })))
      for (const { local, action } of [...steps, ...afterwards])
        if (action.kind === ActionKind.deliver) symmetry.equivariance.verifyDelivery(local, action.of)
    })
  }

  /** Applies the reads and links recorded since the last call. @returns `true` if there were any */
  haveChanged(findings: readonly Finding[]): boolean {
    this.#hasBegun = true
    return [this.properties.hasGrown(findings), this.bound.hasGrown([]), this.#links?.hasGrown()].includes(true)
  }

  /** Is an ample set still sound? */
  areTrueFor({ set, unseen, inside }: AmpleSet): boolean {
    return (
      (!set.isOfLinks || this.#links?.isSound(set) === true) &&
      unseen.every((change) => this.properties.isBlindTo(change)) &&
      inside.every((change) => this.bound.isBlindTo(change))
    )
  }
}

/** Answers if predicates can see an action: those of the properties, or the bound of the model. */
class ReadVisibility implements Visibility {
  readonly #possible: PossibleStates

  constructor(
    readonly reads: PropertyReads,
    readonly actions: LocalActions,
  ) {
    this.#possible = new PossibleStates(reads.model, reads.predicates)
  }

  get any(): boolean {
    return this.reads.any
  }

  unseen({ node, action }: NodeAction, locals: readonly (readonly number[])[]): readonly Change[] | undefined {
    const pairs = locals[node].flatMap((before) =>
      this.actions.after(before, action).map((after): [number, number] => [before, after]),
    )
    const { all } = this.actions.model.localStates
    const messages =
      action.kind === ActionKind.deliver ||
      // Predicates also see the messages that wait to leave a node.
      pairs.some((pair) => pair.some((local) => all[local].isSending)) ||
      locals[node].some((local) => this.#sends(local, { node, action }))
    const onlyMessages = messages ? this.unseenLoss(node, locals) : []
    if (!onlyMessages) return undefined
    const moving = pairs.filter(([before, after]) => before !== after)
    if (moving.length === 0 || this.#possible.areBlindTo({ node, pairs: moving }, locals)) return onlyMessages
    const changes = moving.map(([before, after]) => ({ before, after, messages }))
    return changes.every((change) => this.reads.isBlindTo(change)) ? changes : undefined
  }

  unseenLoss(node: number, locals: readonly (readonly number[])[]): readonly Change[] | undefined {
    const [local] = locals[node]
    const change = { before: local, after: local, messages: true }
    return this.reads.isBlindTo(change) ? [change] : undefined
  }

  #sends(local: number, { action }: NodeAction): boolean {
    return this.actions.outcomes(local, action).some(({ sent }) => sent.length > 0)
  }
}
