import { getOrMake } from '../../../common/util/collections.js'
import { readsOnlyByName } from '../../code/readsByName.js'
import type { Projection, StatePredicate, StateTest } from '../../properties/index.js'
import { type RoleViews, slot, type VectorPair } from '../../semantics/index.js'
import type { CoreStore } from './coreStore.js'
import { type Classes, ProjectionSet } from './projectionSet.js'

/**
 * Tells the core which states pass some tests. A state passes if it equals one that did in all that the predicates
 * read: the facts that a predicate's cache knows, or else the roles that any predicate has read.
 */
export class PassingStates {
  /** The set is worth its memory only after this many callbacks that it could save. Tests lower it. */
  static minCallbacks = 1 << 14
  readonly set: ProjectionSet
  #callbacks = 0
  /** The classes, and what they were made from. */
  #last:
    | { tests: readonly StateTest[]; projections: (Projection | undefined)[]; unread: number; classes: Classes }
    | undefined
  readonly #comparesContexts = new Map<StatePredicate, boolean>()

  /** @param views those of the predicates */
  constructor(
    readonly store: CoreStore,
    field: number,
    readonly views: RoleViews,
  ) {
    this.set = new ProjectionSet(store, field)
  }

  /**
   * Adds a state, if the predicates' caches show that it passes.
   *
   * @param number the id of the state's configuration
   * @param usesFacts `false` if a reduction has to see all states that differ in a role that is read
   */
  add(tests: readonly StateTest[], state: VectorPair, number: number, usesFacts: boolean): void {
    // Each new local state needs a callback anyway, and a model with one machine has few other states.
    if (this.#callbacks++ - this.views.model.localStates.all.length < PassingStates.minCallbacks) return
    const projections = tests.map(({ predicate }) => (usesFacts ? predicate.byFacts.projection : undefined))
    const unread = projections.includes(undefined) ? this.views.unread.size : -1
    if (unread === 0) return
    let last = this.#last
    if (
      last?.tests !== tests ||
      last.unread !== unread ||
      last.projections.some((each, at) => each !== projections[at])
    )
      last = this.#last = { tests, projections, unread, classes: this.#classesFor(tests, projections) }
    if (this.set.isClosedTo(last.classes)) return
    const passes = ({ predicate, decisive }: StateTest, at: number) =>
      (projections[at] ? predicate.byFacts.knownAt(state) : predicate.knownValue(number)) === !decisive
    if (tests.every(passes)) this.set.add(last.classes, state)
  }

  #classesFor(tests: readonly StateTest[], given: readonly (Projection | undefined)[]): Classes {
    const { model, unread } = this.views
    const { nodes, localStates, environment, width } = model
    const projections = given.filter((each) => each !== undefined)
    const network = projections.some(({ reads }) => reads.messages)
    const ofNodes = nodes.map(({ role, breaksOff }, node) => ({
      isWhole: given.includes(undefined) && !unread.has(role),
      // Messages that a node holds back in the middle of a step count as in flight.
      mayHold: network && Boolean(breaksOff),
      readers: projections.filter(({ readNodes }) => readNodes.includes(node)),
      isCompared: tests.some(
        ({ predicate }, at) => given[at]?.nodesWithContextRead.includes(node) && this.#mayCompareContexts(predicate),
      ),
    }))
    const components = [
      ...ofNodes.flatMap(({ isWhole, mayHold, readers }, node) => (isWhole || mayHold || readers.length ? node : [])),
      // In a timed model, a predicate can also read whether the network is stable.
      ...(model.clock ? [nodes.length] : []),
      ...(network ? nodes.map((_, node) => width + node) : []),
    ]
    return {
      components,
      classOf(component, id) {
        if (component >= width) return projections.map((each) => each.classOfMailbox(id)).join()
        if (component === nodes.length) return environment.at(id, slot.stabilise)
        const { isWhole, mayHold, readers } = ofNodes[component]
        return isWhole || (mayHold && localStates.all[id].isSending)
          ? id
          : readers.map((each) => each.classOf(id)).join()
      },
      sharedBy: (component, id) => (ofNodes[component]?.isCompared ? localStates.all[id].context : undefined),
    }
  }

  /** Equal contexts are one object, and no proxy sees `===`. */
  #mayCompareContexts(predicate: StatePredicate): boolean {
    return getOrMake(this.#comparesContexts, predicate, () => !readsOnlyByName(predicate.predicate))
  }
}
