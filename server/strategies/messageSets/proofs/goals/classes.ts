/** Groups the local states of each node by what a predicate has read of them so far. */
import { types } from 'node:util'
import { getOrMake } from '../../../../common/util/collections.js'
import { replaced } from '../../../../engine/confinement/index.js'
import {
  contextIdentity,
  type InnerNodeView,
  KnownFacts,
  type Model,
  type NodeFact,
  Views,
  wholeNode,
} from '../../../../engine/semantics/index.js'
import type { NodeTables } from '../tables/tables.js'

/** Local states of one node that a predicate cannot tell apart. */
export interface LocalClass {
  readonly node: number
  readonly locals: number[]
  /** Views before and after a step. They are distinct objects, because a step within a class changes identity. */
  readonly before: StandIn
  readonly after: StandIn
}

/** A view of a node that represents a `LocalClass`. Attributes not read before come from the class's first member. */
export interface StandIn {
  readonly node: number
  readonly view: object
  /** The object from which `view` reads its values. */
  readonly facts: { context: object }
  /** An id shared by contexts that the predicate cannot tell apart; `undefined` if it never read the context. */
  readonly signature: number | undefined
  /** Whether another node may have the very same context object. */
  isShared: boolean
  /** The real context object, if all local states of the class share one. */
  soleContext: object | undefined
}

/** Thrown when a predicate reads an attribute of a node for the first time, so the classes must be refined. */
export class ClassesTooCoarse extends Error {}

const negativeZero = Symbol()

export class Classifier {
  /** Whether each local state is its own class. If so, the predicate gets the real views. */
  isExact = false
  /** Whether the classes from the last call of {@link classify} have turned out too coarse. */
  isOutdated = false
  readonly #views: Views
  readonly #known = new KnownFacts((fact) => {
    this.isExact ||= fact === wholeNode
    this.isOutdated = true
  })
  readonly #valueIds = new Map<unknown, number>()

  /** @param readsOnlyByName whether the predicate's source shows that it only reads named properties */
  constructor(
    readonly model: Model,
    readonly readsOnlyByName: boolean,
  ) {
    this.#views = new Views(model)
  }

  /** Whether the predicate, or a function that it finds in a state, may compare contexts or bypass getters. */
  get mayReflect(): boolean {
    return !this.readsOnlyByName || !this.model.values.arePlain
  }

  /** Splits each node's local states into classes. @param locals by node */
  classify(locals: readonly (readonly number[])[]): LocalClass[][] {
    const owners = new Map<object, Set<number>>()
    const otherFacts = new Set<unknown>()
    for (const [node, own] of locals.entries()) {
      const facts = this.#factsOf(node)
      for (const real of own.map((local) => this.#views.node(local))) {
        for (const fact of facts) {
          if (fact === contextIdentity) getOrMake(owners, real.context, () => new Set()).add(node)
          else otherFacts.add(fact.valueIn(real))
        }
      }
    }
    this.isExact ||= owners.size > 0 && !this.#canUseStandIns(new Set(owners.keys()), otherFacts)
    this.isOutdated = false
    return locals.map((own, node) => {
      const classes = new Map<string | number, LocalClass>()
      const facts = this.#factsOf(node)
      for (const local of own) {
        const real = this.#views.node(local)
        const make = () => ({ node, locals: [], before: this.#standIn(node, real), after: this.#standIn(node, real) })
        const found = getOrMake(classes, this.isExact ? local : this.#keyOf(facts, real), make)
        found.locals.push(local)
        if (found.before.soleContext !== real.context) found.before.soleContext = found.after.soleContext = undefined
        if ((owners.get(real.context)?.size ?? 0) > 1) found.before.isShared = found.after.isShared = true
      }
      return [...classes.values()]
    })
  }

  /** Switches to exact classes, when stand-ins cannot represent what the predicate reads. */
  requireExact(): void {
    this.isExact = this.isOutdated = true
  }

  /** False if a context is a class instance or a proxy, or is nested in another value that the predicate reads. */
  #canUseStandIns(contexts: ReadonlySet<object>, otherFacts: ReadonlySet<unknown>): boolean {
    const parts = new Set(otherFacts)
    for (const context of contexts) {
      if (types.isProxy(context) || Object.getPrototypeOf(context ?? 0) !== Object.prototype) return false
      for (const key of this.#known.keys) parts.add(Reflect.get(context, key))
    }
    for (const part of parts) {
      if (typeof part !== 'object' || part === null) continue
      if (contexts.has(part)) return false
      replaced(part, (inner) => parts.add(inner) && inner)
    }
    return true
  }

  #factsOf(node: number): NodeFact[] {
    return this.#known.of(this.model.nodes[node].role)
  }

  /** Gives a value a numeric id. Objects compare by identity, which works because objects in contexts are interned. */
  #numberOf(value: unknown): number {
    return getOrMake(this.#valueIds, Object.is(value, -0) ? negativeZero : value, () => this.#valueIds.size)
  }

  #keyOf(facts: readonly NodeFact[], real: InnerNodeView): string {
    return facts
      .map((fact) => (fact === contextIdentity ? this.#signatureOf(real) : this.#numberOf(fact.valueIn(real))))
      .join()
  }

  /** A stand-in cannot observe the read of a missing key, so the list of keys is always part of the signature. */
  #signatureOf({ context }: InnerNodeView): number {
    const entries = Object.keys(context).map((key) => [key, this.#known.keys.has(key) && this.#numberOf(context[key])])
    return this.#numberOf(JSON.stringify(entries))
  }

  #standIn(node: number, real: InnerNodeView): StandIn {
    if (this.isExact)
      return { node, view: real, facts: real, signature: undefined, isShared: false, soleContext: undefined }
    const { view, facts } = this.#known.view(real, this.model.nodes[node].role, this.mayReflect)
    const signature = this.#factsOf(node).includes(contextIdentity) ? this.#signatureOf(real) : undefined
    return { node, view, facts, signature, isShared: false, soleContext: real.context }
  }
}

/** A decision diagram for a set of class tuples: all, none, or a branch on one node's class. Subtrees are shared. */
export type DecisionDiagram =
  boolean | { readonly id: number; readonly node: number; readonly children: readonly DecisionDiagram[] }

/** Two nodes in ascending order, each with the index of a final state in `ProofGoal.ends`. */
export type EndPair = readonly [node: number, end: number, otherNode: number, otherEnd: number]

/** A possible final state of one node in a run, given as an equivalence class of local states. */
export interface PathEnd {
  readonly state: LocalClass
  /** For a `step` property: the node is about to take the last step of the run, into this class. */
  readonly next?: LocalClass
  /** Bit set of the atoms (see `AtomPairs`) that may be true while the node is in `state`. */
  readonly compatible: Int32Array
}

/** The states to prove unreachable: those whose nodes match one of `pairs`, or are accepted by `diagram`. */
export interface ProofGoal {
  /** For a `step` property, the tables have an extra vertex for each kind of last step. */
  readonly tables: NodeTables
  /** For each node: the final states that it may have in a run. */
  readonly ends: readonly (readonly PathEnd[])[]
  /** For each node and vertex of its table: the index into `ends`; `none` for vertex 0 (not started). */
  readonly classOf: readonly Int32Array[]
  readonly pairs: readonly EndPair[]
  readonly diagram: DecisionDiagram
}
