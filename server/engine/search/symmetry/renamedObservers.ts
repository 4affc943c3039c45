/**
 * Renames the states of observers (monitors and histories), and verifies that observers treat ids as opaque names:
 * renaming a state and an observation must rename the next state. This is checked for every observation in a search.
 * Lists of nodes in a monitor's initial context are constants, like those of nodes; see `constants.ts`.
 */

import { sumOf } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { instanceOf, isOpaque } from '../../../common/util/instances.js'
import { valueText } from '../../../common/wording/values.js'
import { PairMemo } from '../../interning/index.js'
import type { Model } from '../../semantics/index.js'
import { NumberedPairs, NumberedTexts } from '../reductions/numbered.js'
import { ReductionRefused } from '../reductions/refusal.js'
import { RenamedParts } from './renamedParts.js'
import { keyWithIdsErased, sortIdLists } from './renamedValues.js'
import type { Renaming } from './renaming.js'
import { movedNodes, type Permutation, type SymmetricNodes } from './symmetricNodes.js'

/** How node ids occur in one state of an observer. */
interface IdOccurrences {
  /** Symmetric nodes that occur in the state. */
  readonly support: readonly number[]
  /** The nodes of `support`, as a bit set. */
  readonly bits: number
  /** For each node, an id for the pattern in which that node's name occurs in the state; 0 if it does not occur. */
  readonly relations: Int32Array
}

type Context = Readonly<Record<string, unknown>>

export class RenamedObservers {
  /** Cache of how node ids occur in each observer state, by observer and state id. */
  readonly #occurrences: IdOccurrences[][]
  /** Per observer, a cache of renamed states. `chains` interns the cache key: a state and its nodes' new names. */
  readonly #renamedStateCaches: readonly { readonly chains: NumberedPairs; readonly states: number[] }[]
  readonly #observations: RenamedParts
  /** For each observer, the combinations of a state and a step's observations whose symmetry has been verified. */
  readonly #verifiedPairs: readonly PairMemo[]
  /** For each observer, the context keys that hold a constant list of nodes, and are not renamed. */
  readonly #constantKeys: readonly ReadonlySet<string>[]
  /** Interns the occurrence patterns whose ids are in `relations`. */
  readonly texts = new NumberedTexts()

  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    readonly renaming: Renaming,
  ) {
    const { all } = model.observers
    this.#occurrences = all.map(() => [])
    this.#renamedStateCaches = all.map(() => ({ chains: new NumberedPairs(), states: [] }))
    this.#verifiedPairs = all.map(() => new PairMemo())
    this.#observations = new RenamedParts(
      {
        own: (number) => model.observations.at(number).node,
        others: (number) => {
          const { node, events } = model.observations.at(number)
          return renaming.nodesIn(events).filter((other) => other !== node)
        },
        label: () => '',
        renamed: (number, to) => this.#renamedObservations(number, to),
      },
      nodes,
    )
    this.#constantKeys = all.map((_, observer) => this.#findConstantKeys(observer))
  }

  get bytes(): number {
    const tables = [...this.#renamedStateCaches.map(({ chains }) => chains), ...this.#verifiedPairs, this.#observations]
    const states = sumOf(this.#occurrences, (known) => known.length)
    return sumOf(tables, ({ bytes }) => bytes) + states * (64 + 4 * this.model.nodes.length)
  }

  /** Finds how node ids occur in a state of an observer. */
  of(observer: number, state: number): IdOccurrences {
    this.#occurrences[observer][state] ??= this.#findOccurrences(observer, state)
    return this.#occurrences[observer][state]
  }

  /** Renames a state of an observer. */
  state(observer: number, state: number, to: Permutation): number {
    const { support } = this.of(observer, state)
    let stays = true
    for (let i = 0; stays && i < support.length; i++) stays = to[support[i]] === support[i]
    if (stays) return state
    const images = this.#renamedStateCaches[observer]
    let chain = images.chains.of(state, -1)
    for (let i = 0; i < support.length; i++) chain = images.chains.of(-1 - chain, to[support[i]])
    images.states[chain] ??= this.model.observers.all[observer].renamed(state, (value) =>
      this.#renamedValue(observer, value, to),
    )
    return images.states[chain]
  }

  /** Renames the observations of a step. */
  observations(number: number, to: Permutation): number {
    return number === 0 ? 0 : this.#observations.of(number, to)
  }

  #renamedObservations(number: number, to: Permutation): number {
    const { observations, values } = this.model
    const { node, events } = observations.at(number)
    const renamed = events.map((event) => values.of(this.renaming.value(event, to)).value as (typeof events)[number])
    return observations.intern(to[node], renamed)
  }

  /**
   * Verifies that every observer handles a step's observations symmetrically.
   *
   * @param number id of the observations
   * @throws ReductionRefused if an observer distinguishes nodes
   */
  verify(configuration: Int32Array, number: number): void {
    const { observers } = this.model
    for (let observer = 0; observer < observers.all.length; observer++) {
      this.verifyObserverState(observer, configuration[observers.first + observer], number)
    }
  }

  /** Like {@link verify}, for one state of one observer. */
  verifyObserverState(observer: number, first: number, number: number): void {
    const { observers } = this.model
    const compared = this.#verifiedPairs[observer]
    if (compared.get(first, number) >= 0) return
    compared.add(first, number, 0)
    const open = [{ state: first, observations: number }]
    for (let edge = open.pop(); edge; edge = open.pop()) {
      const after = observers.after(observer, edge.state, edge.observations)
      for (const to of this.nodes.minimalGenerators) {
        const state = this.state(observer, edge.state, to)
        const observations = this.observations(edge.observations, to)
        if (this.state(observer, after, to) !== unlessThrown(() => observers.after(observer, state, observations)))
          this.#refuseAsymmetry(observer, edge.observations, to)
        if (compared.get(state, observations) >= 0) continue
        compared.add(state, observations, 0)
        open.push({ state, observations })
      }
    }
  }

  /** @throws ReductionRefused if a renaming changes the initial state of an observer */
  verifyInitial(configuration: Int32Array): void {
    const { observers } = this.model
    observers.all.forEach(({ property }, observer) => {
      const state = configuration[observers.first + observer]
      const to = this.nodes.generators.find((to) => this.state(observer, state, to) !== state)
      if (to) {
        throw new ReductionRefused(
          'symmetry',
          `the state of "${property}" at the start changes when nodes are renamed (${this.#movedNodeNames(to)}).`,
        )
      }
    })
  }

  #findOccurrences(observer: number, state: number): IdOccurrences {
    const { place, data } = this.model.observers.all[observer].content(state)
    const variable = this.#withoutConstants(observer, data)
    const support = this.renaming.nodesIn(variable)
    const relations = new Int32Array(this.model.nodes.length)
    for (const node of support) {
      const text = keyWithIdsErased(variable, (string) => {
        const other = this.renaming.numberOf(string)
        return other === undefined ? undefined : other === node ? '*' : `#${this.nodes.classOf[other]}`
      })
      relations[node] = this.texts.of(`${observer} ${place} ${text}`)
    }
    return { support, bits: support.reduce((bits, node) => bits | (1 << node), 0), relations }
  }

  /**
   * Returns the data of an observer's state without the constants.
   *
   * @throws ReductionRefused if a constant has changed
   */
  #withoutConstants(observer: number, data: object): unknown {
    const constants = this.#constantKeys[observer]
    if (constants.size === 0) return data
    const { context, ...rest } = data as { context: Context }
    const initial = this.#initialContext(observer)
    for (const key of constants) {
      if (this.#valueKey(context[key]) === this.#valueKey(initial[key])) continue
      throw new ReductionRefused(
        'symmetry',
        `the monitor of "${this.#propertyName(observer)}" changes "${key}", a list of nodes in an order that cannot be renamed ` +
          `(${valueText(initial[key])}, then ${valueText(context[key])}). Keep it as a Set.`,
      )
    }
    return { ...rest, context: Object.fromEntries(Object.entries(context).filter(([key]) => !constants.has(key))) }
  }

  #renamedValue(observer: number, value: unknown, to: Permutation): unknown {
    const constants = this.#constantKeys[observer]
    if (constants.size === 0 || typeof value !== 'object' || value === null || Array.isArray(value))
      return this.renaming.value(value, to)
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        this.renaming.value(key, to),
        constants.has(key) ? item : this.renaming.value(item, to),
      ]),
    )
  }

  /**
   * Keys of a monitor's context that are constants: renaming the nodes changes only the order of ids in their initial
   * value.
   */
  #findConstantKeys(observer: number): ReadonlySet<string> {
    const context = this.#initialContext(observer)
    const isId = (text: string) => this.renaming.numberOf(text) !== undefined
    const changes = (value: unknown) =>
      this.nodes.generators.some((to) => this.#valueKey(this.renaming.value(value, to)) !== this.#valueKey(value))
    const keys = Object.keys(context).filter((key) => changes(context[key]))
    return new Set(keys.filter((key) => !changes(sortedLists(context[key], isId))))
  }

  #initialContext(observer: number): Context {
    const { all } = this.model.observers
    return (all[observer].content(all[observer].initial).data as { context?: Context }).context ?? {}
  }

  #valueKey(value: unknown): string {
    return this.model.values.of(value).name
  }

  #propertyName(observer: number): string {
    return this.model.observers.all[observer].property
  }

  #movedNodeNames(to: Permutation): string {
    return movedNodes(to)
      .map((node) => this.model.nodes[node].id)
      .join(', ')
  }

  #refuseAsymmetry(observer: number, observations: number, to: Permutation): never {
    const { node, events } = this.model.observations.at(observations)
    const types = events.map(({ type }) => `"${type}"`).join(', ')
    throw new ReductionRefused(
      'symmetry',
      `"${this.#propertyName(observer)}" uses ids as more than names: its state after ${types} from ${this.model.nodes[node].id} ` +
        `changes when nodes are renamed (${this.#movedNodeNames(to)}).`,
    )
  }
}

/** Replaces lists that contain only ids by Sets, so that their order does not count. */
const sortedLists = (value: unknown, isId: (text: string) => boolean): unknown => {
  if (Array.isArray(value) && value.every((item) => typeof item === 'string' && isId(item))) return new Set(value)
  if (
    typeof value !== 'object' ||
    value === null ||
    Array.isArray(value) ||
    value instanceof Map ||
    value instanceof Set ||
    isOpaque(value) ||
    instanceOf(value)
  )
    return sortIdLists(value, isId)
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, sortedLists(item, isId)]))
}
