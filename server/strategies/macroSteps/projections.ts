/** The projection of a local state is the part of it that predicates are known to read. */
import { getOrMake } from '../../common/util/collections.js'
import { replaced } from '../../engine/confinement/index.js'
import { NumberedTexts } from '../../engine/search/reductions/numbered.js'
import { contextIdentity, type InnerNodeView, type Model, type NodeFact, Views } from '../../engine/semantics/index.js'

export type ContextKey = string | symbol

export class Projections {
  /** Number of reads, repeats included, that the projections do not cover. */
  uncoveredReads = 0
  readonly views: Views
  /** The node facts that were read, by role and fact id. */
  readonly #facts = new Map<string, Map<string, NodeFact>>()
  /** The keys that were read, by the shape of the context. Not by role, because roles may share a context object. */
  readonly #keys = new Map<string, Set<ContextKey>>()
  #newFacts = new Map<string, { readonly role: string; readonly fact: NodeFact }>()
  #newKeys = new Map<string, Set<ContextKey>>()
  #ofLocals: number[] = []
  #ofContexts: number[] = []
  #texts = new NumberedTexts()
  readonly #shapes = new WeakMap<object, string>()
  /** One sample context for each shape that predicates may read. */
  readonly #contexts = new Map<string, object>()
  /** The objects inside the values that were read, and their shapes. */
  readonly #partShapes = new Set<string>()
  readonly #parts = new WeakSet<object>()

  constructor(readonly model: Model) {
    this.views = new Views(model)
  }

  /** Whether a predicate has read something that the projections do not cover. */
  get isOutdated(): boolean {
    return this.#newFacts.size + this.#newKeys.size > 0
  }

  /** Extends the projections to cover all reads so far. */
  extend(): void {
    for (const { role, fact } of this.#newFacts.values()) this.#factsOf(role).set(fact.id, fact)
    for (const [shape, keys] of this.#newKeys)
      this.#keys.set(shape, new Set([...(this.#keys.get(shape) ?? []), ...keys]))
    this.#newFacts = new Map()
    this.#newKeys = new Map()
    this.#ofLocals = []
    this.#ofContexts = []
    this.#texts = new NumberedTexts()
  }

  noteFact(role: string, fact: NodeFact): void {
    if (this.#factsOf(role).has(fact.id)) return
    this.uncoveredReads++
    this.#newFacts.set(`${role} ${fact.id}`, { role, fact })
  }

  noteKey(context: object, key: ContextKey): void {
    const shape = this.#shapeOf(context)
    if (this.#keys.get(shape)?.has(key)) return
    this.uncoveredReads++
    const keys = getOrMake(this.#newKeys, shape, () => new Set<ContextKey>())
    // Renaming nodes may move a value to the key of another node.
    for (const each of this.#isId(key) ? this.model.envelopes.ids : [key]) keys.add(each)
  }

  noteAllKeys(context: object): void {
    for (const key of Reflect.ownKeys(context)) this.noteKey(context, key)
  }

  of(local: number): number {
    return (this.#ofLocals[local] ??= this.#project(local))
  }

  /** The projection of the context alone. Two contexts can be the same object only if this is equal. */
  ofContext(local: number): number {
    return (this.#ofContexts[local] ??= this.#projectContext(this.views.node(local)))
  }

  #factsOf(role: string): Map<string, NodeFact> {
    return getOrMake(this.#facts, role, () => new Map<string, NodeFact>())
  }

  #project(local: number): number {
    const { nodes, localStates } = this.model
    const view = this.views.node(local)
    const facts = [...this.#factsOf(nodes[localStates.all[local].node].role).values()]
    const names = facts.map((fact) =>
      fact === contextIdentity ? this.ofContext(local) : this.#nameOf(fact.dataIn(view)),
    )
    // A report names the nodes that fail in a stored state, even if no property reads their status.
    return this.#texts.of(JSON.stringify([view.status === 'error', names]))
  }

  #projectContext({ context }: InnerNodeView): number {
    const shape = this.#shapeOf(context)
    this.#contexts.set(shape, context)
    this.#compareShape(shape)
    const read = this.#keys.get(shape)
    const entries = keysOf(context).map((key) => [String(key), read?.has(key) && this.#nameOf(context[key])])
    return this.#texts.of(JSON.stringify(entries))
  }

  #isId(key: ContextKey): boolean {
    return this.model.envelopes.ids.includes(key as string)
  }

  /** An object's shape: its keys other than node ids, which no renaming changes, as a string. */
  #shapeOf(object: object): string {
    const make = () => JSON.stringify(keysOf(object).flatMap((key) => (this.#isId(key) ? [] : String(key))))
    return getOrMake(this.#shapes, object, make)
  }

  #nameOf(value: unknown): string {
    this.#noteParts(value)
    return this.model.values.of(value).name
  }

  #noteParts(value: unknown): void {
    if (typeof value !== 'object' || value === null || this.#parts.has(value)) return
    this.#parts.add(value)
    if (!Array.isArray(value)) {
      this.#partShapes.add(this.#shapeOf(value))
      this.#compareShape(this.#shapeOf(value))
    }
    replaced(value, (part) => {
      this.#noteParts(part)
      return part
    })
  }

  /** A context may be the very object that another context holds, and `===` then depends on all its keys. */
  #compareShape(shape: string): void {
    const context = this.#contexts.get(shape)
    if (context && this.#partShapes.has(shape)) this.noteAllKeys(context)
  }
}

const keysOf = (object: object): ContextKey[] =>
  Reflect.ownKeys(object).sort((a, b) => (String(a) < String(b) ? -1 : 1))
