/**
 * Records what predicates read. A node's projection is the part of its local state that they are known to read, and an
 * abstract state is the projections of all nodes. A predicate that reads nothing else has the same value in all states
 * with those projections, so it is run once per abstract state.
 */
import { getOrMake } from '../../common/util/collections.js'
import { readsOnlyByName } from '../../engine/code/readsByName.js'
import { runOnProxies } from '../../engine/confinement/index.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { NumberedPairs } from '../../engine/search/reductions/numbered.js'
import { truthOf } from '../../engine/search/symmetry/symmetricPredicate.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import {
  contextIdentity,
  type InnerNodeView,
  type Model,
  routeNode,
  watchMessages,
  watchObject,
  wholeContext,
  wholeNode,
  withNodes,
} from '../../engine/semantics/index.js'
import type { ContextKey, Projections } from './projections.js'
import { MacroStepsRefused } from './task.js'

interface Predicate {
  /** How messages to the user refer to the predicate. */
  readonly subject: string
  /** The name of the predicate's property; `undefined` for `within` and `when`, which concern all properties. */
  readonly property?: string
  readonly run: (...args: never[]) => unknown
  mayCompareContexts?: boolean
}

/** The local states of all nodes. For a step, the next local state of node `mover` (-1: none) is appended. */
interface LocalStateTuple {
  readonly locals: readonly number[]
  readonly mover?: number
}

/** The limit on how many ways of sharing context objects between nodes are tried for one abstract state. */
const maxAliasings = 1000

export class PredicateReads {
  evaluations = 0
  readonly #refusals = new Map<string, MacroStepsRefused>()
  readonly #withinTests: Predicate[] = []
  readonly #statePredicates: Predicate[] = []
  readonly #stepPredicates: Predicate[] = []
  #abstractStateIds = new NumberedPairs()
  /** The abstract states in which predicates read only what is already known, under every permutation of the nodes. */
  #coveredStates = new Set<number>()
  readonly model: Model

  /** @param isDecided whether a property has its verdict, so that its reads no longer matter */
  constructor(
    readonly projections: Projections,
    readonly symmetry: Symmetry | undefined,
    readonly isDecided: (property: string) => boolean,
  ) {
    this.model = projections.model
    const { protocol, conditions } = this.model
    if (protocol.within) this.#withinTests.push({ subject: '`within`', run: protocol.within })
    for (const { name, predicate } of conditions.all) this.#statePredicates.push({ subject: name, run: predicate })
    for (const [name, property] of propertiesOf(protocol)) {
      const list = property.judges === 'steps' ? this.#stepPredicates : this.#statePredicates
      if ('predicate' in property) list.push({ subject: 'the property', property: name, run: property.predicate })
    }
  }

  /** Why macro steps cannot be used. Picks the alphabetically first reason, so that threads do not affect it. */
  get refusal(): MacroStepsRefused | undefined {
    return this.#refusals.get([...this.#refusals.keys()].sort()[0])
  }

  extendProjections(): void {
    if (!this.projections.isOutdated) return
    this.projections.extend()
    this.#abstractStateIds = new NumberedPairs()
    this.#coveredStates = new Set()
  }

  noteBound(configuration: Int32Array): void {
    if (this.#withinTests.length > 0)
      this.#recordReads(0, configuration, (tuple) => this.#evaluateAll(this.#withinTests, tuple))
  }

  /**
   * Records what the predicates read in a state inside the bound, or just beyond it.
   *
   * @returns `true` if they read only what the projections already include
   */
  noteState(configuration: Int32Array): boolean {
    return this.#recordReads(1, configuration, ({ locals }) => {
      this.#evaluateAll(this.#statePredicates, { locals })
      // The search does not check invisible steps, so every `step` property must allow one at each node.
      for (let mover = -1; mover < locals.length && this.#stepPredicates.length > 0; mover++)
        this.#evaluateAll(
          this.#stepPredicates,
          { locals: mover < 0 ? locals : [...locals, locals[mover]], mover },
          true,
        )
    })
  }

  noteStep(before: Int32Array, after: Int32Array): void {
    const mover = this.model.nodes.findIndex((_, node) => before[node] !== after[node])
    if (mover < 0) return
    const tuple = { locals: [...before.subarray(0, this.model.nodes.length), after[mover]], mover }
    this.#recordReadsInOrbit(2, tuple, (each) => this.#evaluateAll(this.#stepPredicates, each))
  }

  /** @param kind a tag that keeps the abstract states of different callers apart in the cache */
  #recordReads(kind: number, configuration: Int32Array, run: (tuple: LocalStateTuple) => void): boolean {
    const { length } = this.model.nodes
    if (this.#coveredStates.has(this.#abstractStateIdOf(kind, configuration, length))) return true
    return this.#recordReadsInOrbit(kind, { locals: [...configuration.subarray(0, length)] }, run)
  }

  #recordReadsInOrbit(kind: number, first: LocalStateTuple, run: (tuple: LocalStateTuple) => void): boolean {
    const { uncoveredReads } = this.projections
    const seen = new Set<number>()
    const tuples = [first]
    for (const tuple of tuples) {
      const abstractState = this.#abstractStateIdOf(kind + (tuple.mover ?? 0), tuple.locals, tuple.locals.length)
      if (seen.has(abstractState) || this.#coveredStates.has(abstractState)) continue
      seen.add(abstractState)
      run(tuple)
      for (const to of this.symmetry?.nodes.minimalGenerators ?? []) {
        const locals = tuple.locals.slice()
        for (const [at, local] of tuple.locals.entries())
          locals[to[at] ?? at] = this.symmetry!.renaming.local(local, to)
        tuples.push({ locals, ...(tuple.mover !== undefined && { mover: to[tuple.mover] }) })
      }
    }
    if (this.projections.uncoveredReads > uncoveredReads) return false
    for (const abstractState of seen) this.#coveredStates.add(abstractState)
    return true
  }

  #abstractStateIdOf(kind: number, locals: ArrayLike<number>, length: number): number {
    let number = -1 - kind
    for (let at = 0; at < length; at++) number = this.#abstractStateIds.of(number, this.projections.of(locals[at]))
    return number
  }

  #evaluateAll(predicates: readonly Predicate[], tuple: LocalStateTuple, mustHold = false): void {
    for (const predicate of predicates) {
      if (predicate.property !== undefined && this.isDecided(predicate.property)) continue
      const { uncoveredReads } = this.projections
      const { value, taken } = this.#evaluate(predicate, tuple, new Map())
      if (mustHold && value !== true) this.#refuse(predicate, 'is false for a step that changes nothing that it reads')
      else if (taken.length > 1 && this.#comparesContexts(predicate, tuple, value, taken))
        if (this.projections.uncoveredReads === uncoveredReads)
          this.#refuse(predicate, 'may compare whole contexts by identity')
    }
  }

  /** Whether a predicate compares contexts by identity. A proxy cannot see `===`, so try each way of aliasing them. */
  #comparesContexts(predicate: Predicate, tuple: LocalStateTuple, value: unknown, taken: readonly number[]): boolean {
    const projections = taken.map((at) => this.projections.ofContext(tuple.locals[at]))
    if (new Set(projections).size === projections.length) return false
    predicate.mayCompareContexts ??= !readsOnlyByName(predicate.run)
    if (!predicate.mayCompareContexts) return false
    let count = 0
    for (const firsts of aliasingsOf(projections)) {
      if (++count === 1) continue
      const other = this.#evaluate(predicate, tuple, new Map(firsts.map((first, at) => [taken[at], taken[first]])))
      if (count > maxAliasings || other.value !== value || `${other.taken}` !== `${taken}`) return true
    }
    return false
  }

  /**
   * Runs a predicate on proxies. @param owners maps an index of the tuple to the index whose context object it shares
   *
   * @returns the predicate's value, and the indices whose contexts it read
   */
  #evaluate(predicate: Predicate, { locals, mover }: LocalStateTuple, owners: ReadonlyMap<number, number>) {
    const { nodes, envelopes } = this.model
    const taken = new Set<number>()
    const watched = new Map<number, InnerNodeView>()
    const contexts = new Map<number, object>()
    const contextAt = (at: number) => {
      const owner = owners.get(at) ?? at
      taken.add(at)
      return getOrMake(contexts, owner, () => this.#watchContext(locals[owner]))
    }
    const stateWith = (moved: number | undefined) => {
      const configuration = Int32Array.from([...locals.slice(0, nodes.length), this.model.environment.initial])
      const state = withNodes(this.projections.views.of(configuration, new Int32Array(nodes.length)), ({ id }) => {
        const node = envelopes.ids.indexOf(id)
        const at = node === moved ? nodes.length : node
        return getOrMake(watched, at, () => this.#watchNode(locals[at], () => contextAt(at)))
      })
      return watchMessages(state, () => this.#refuse(predicate, 'reads `messages`'))
    }
    const action = () => watchObject({ type: 'heal' }, () => this.#refuse(predicate, 'reads the action of a step'))
    const args = mover === undefined ? [stateWith(undefined)] : [stateWith(undefined), stateWith(mover), action()]
    this.evaluations++
    return { value: outcomeOf(() => predicate.run(...(args as never[]))), taken: [...taken] }
  }

  #watchNode(local: number, takeContext: () => object): InnerNodeView {
    const { projections } = this
    const node = projections.views.node(local)
    const role = this.#roleOf(local)
    const noteAll = () => {
      projections.noteFact(role, wholeNode)
      projections.noteAllKeys(node.context)
    }
    return routeNode(
      node,
      (fact) => {
        if (fact.kind === 'can') noteAll()
        else if (fact.argument !== 'id' || fact.kind !== 'field') projections.noteFact(role, fact)
        return fact === contextIdentity ? takeContext() : fact.valueIn(node)
      },
      noteAll,
    )
  }

  #watchContext(local: number): object {
    const { projections } = this
    const { context } = projections.views.node(local)
    return watchObject(context, (key: ContextKey | undefined) => {
      if (key !== undefined) return projections.noteKey(context, key)
      projections.noteFact(this.#roleOf(local), wholeContext)
      projections.noteAllKeys(context)
    })
  }

  #roleOf(local: number): string {
    return this.model.nodes[this.model.localStates.all[local].node].role
  }

  #refuse({ subject, property }: Predicate, why: string): void {
    const refusal = new MacroStepsRefused(`${subject} ${why}`, property)
    this.#refusals.set(refusal.message, refusal)
  }
}

/** Runs a predicate, and treats an error as a third value. The search reports the error if it reaches the state. */
const outcomeOf = (run: () => unknown): boolean | 'throws' => truthOf(() => runOnProxies(() => Boolean(run())))

/**
 * All partitions of items into groups of equal projections, starting with the one that has only singletons.
 *
 * @yields for each item, the first item of its group
 */
function* aliasingsOf(
  projections: readonly number[],
  firsts: readonly number[] = [],
): Generator<readonly number[], void> {
  const at = firsts.length
  if (at === projections.length) return yield firsts
  for (let first = at; first >= 0; first--)
    if (first === at || (firsts[first] === first && projections[first] === projections[at]))
      yield* aliasingsOf(projections, [...firsts, first])
}
