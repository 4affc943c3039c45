/** The projection of a local state is the part of it that predicates are known to read. */
import { getOrMake } from '../../common/util/collections.js'
import { replaced } from '../../engine/confinement/index.js'
import { NumberedTexts } from '../../engine/search/reductions/numbered.js'
import { contextIdentity, type InnerNodeView, type Model, type NodeFact, Views } from '../../engine/semantics/index.js'

export type ContextKey = string | symbol

export class Projections {
  /** The number of reads, including repeated reads, of values that are not yet part of the projections. */
  uncoveredReads = 0
  readonly views: Views
  /** The facts about nodes, such as their state or status, that predicates have read; by role and fact id. */
  readonly #readFactsByRole = new Map<string, Map<string, NodeFact>>()
  /** The context keys that predicates have read, by context shape. Not by role, as roles may share a context object. */
  readonly #readKeysByShape = new Map<string, Set<ContextKey>>()
  #newFacts = new Map<string, { readonly role: string; readonly fact: NodeFact }>()
  #newKeys = new Map<string, Set<ContextKey>>()
  #projectionByLocalState: number[] = []
  #contextProjectionByLocalState: number[] = []
  #projectionIds = new NumberedTexts()
  readonly #shapeCache = new WeakMap<object, string>()
  /** One sample context for each shape that predicates may read. */
  readonly #sampleContextByShape = new Map<string, object>()
  readonly #nestedObjectShapes = new Set<string>()
  readonly #nestedObjects = new WeakSet<object>()

  constructor(readonly model: Model) {
    this.views = new Views(model)
  }

  /** Whether a predicate has read something that the projections do not cover. */
  get isOutdated(): boolean {
    return this.#newFacts.size + this.#newKeys.size > 0
  }

  extend(): void {
    for (const { role, fact } of this.#newFacts.values()) this.#factsOf(role).set(fact.id, fact)
    for (const [shape, keys] of this.#newKeys)
      this.#readKeysByShape.set(shape, new Set([...(this.#readKeysByShape.get(shape) ?? []), ...keys]))
    this.#newFacts = new Map()
    this.#newKeys = new Map()
    this.#projectionByLocalState = []
    this.#contextProjectionByLocalState = []
    this.#projectionIds = new NumberedTexts()
  }

  noteFact(role: string, fact: NodeFact): void {
    if (this.#factsOf(role).has(fact.id)) return
    this.uncoveredReads++
    this.#newFacts.set(`${role} ${fact.id}`, { role, fact })
  }

  noteKey(context: object, key: ContextKey): void {
    const shape = this.#shapeOf(context)
    if (this.#readKeysByShape.get(shape)?.has(key)) return
    this.uncoveredReads++
    const keys = getOrMake(this.#newKeys, shape, () => new Set<ContextKey>())
    // Symmetry may move a value from one node id's key to another's, so reading one such key counts as reading all.
    for (const each of this.#isNodeId(key) ? this.model.envelopes.ids : [key]) keys.add(each)
  }

  noteAllKeys(context: object): void {
    for (const key of Reflect.ownKeys(context)) this.noteKey(context, key)
  }

  of(local: number): number {
    return (this.#projectionByLocalState[local] ??= this.#projectLocalState(local))
  }

  /** The id of what predicates read in a context. Two contexts can only be the same object if their ids are equal. */
  ofContext(local: number): number {
    return (this.#contextProjectionByLocalState[local] ??= this.#projectContext(this.views.node(local)))
  }

  #factsOf(role: string): Map<string, NodeFact> {
    return getOrMake(this.#readFactsByRole, role, () => new Map<string, NodeFact>())
  }

  #projectLocalState(local: number): number {
    const { nodes, localStates } = this.model
    const view = this.views.node(local)
    const facts = [...this.#factsOf(nodes[localStates.all[local].node].role).values()]
    const names = facts.map((fact) =>
      fact === contextIdentity ? this.ofContext(local) : this.#canonicalTextOf(fact.dataIn(view)),
    )
    // Always include whether the node has failed: a report names failed nodes even if no property reads their status.
    return this.#projectionIds.of(JSON.stringify([view.status === 'error', names]))
  }

  #projectContext({ context }: InnerNodeView): number {
    const shape = this.#shapeOf(context)
    this.#sampleContextByShape.set(shape, context)
    this.#readAllKeysIfAliased(shape)
    const read = this.#readKeysByShape.get(shape)
    const entries = keysOf(context).map((key) => [String(key), read?.has(key) && this.#canonicalTextOf(context[key])])
    return this.#projectionIds.of(JSON.stringify(entries))
  }

  #isNodeId(key: ContextKey): boolean {
    return this.model.envelopes.ids.includes(key as string)
  }

  /** An object's shape: its sorted keys as a string, without node ids, so that permuting nodes does not change it. */
  #shapeOf(object: object): string {
    const make = () => JSON.stringify(keysOf(object).flatMap((key) => (this.#isNodeId(key) ? [] : String(key))))
    return getOrMake(this.#shapeCache, object, make)
  }

  #canonicalTextOf(value: unknown): string {
    this.#recordNestedObjects(value)
    return this.model.values.of(value).name
  }

  #recordNestedObjects(value: unknown): void {
    if (typeof value !== 'object' || value === null || this.#nestedObjects.has(value)) return
    this.#nestedObjects.add(value)
    if (!Array.isArray(value)) {
      this.#nestedObjectShapes.add(this.#shapeOf(value))
      this.#readAllKeysIfAliased(this.#shapeOf(value))
    }
    replaced(value, (part) => {
      this.#recordNestedObjects(part)
      return part
    })
  }

  /** Marks all keys of a context as read if an object of its shape is nested in another: `===` may compare the two. */
  #readAllKeysIfAliased(shape: string): void {
    const context = this.#sampleContextByShape.get(shape)
    if (context && this.#nestedObjectShapes.has(shape)) this.noteAllKeys(context)
  }
}

const keysOf = (object: object): ContextKey[] =>
  Reflect.ownKeys(object).sort((a, b) => (String(a) < String(b) ? -1 : 1))
