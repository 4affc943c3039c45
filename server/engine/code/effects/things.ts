/**
 * Abstract values: what an expression may evaluate to during the analysis of a function. Captured values are known
 * exactly, parts of the arguments are represented by their paths, and numbers and the like are ignored.
 */
import { getOrMake } from '../../../common/util/collections.js'
import type { FunctionNode } from '../syntax.js'

/** Stands for every key of an object, and every item of a collection. */
export const anyKey = Symbol('any key')
export type Key = string | typeof anyKey

const fields = new WeakMap<object, Map<Key, object>>()

/** Stands for one field of an object, in the sets of what is written and what is read. */
export function fieldOf(object: object, key: Key): object {
  const known = getOrMake(fields, object, () => new Map<Key, object>())
  return getOrMake(known, key, () => ({}))
}

/** Stands for the value of a variable, in the same sets. Its bare name also stands for a change within that value. */
export const variableOf = (name: string): string => `variable ${name}`

/** Path into the arguments of an action. It begins with `context`, `event` or `params`. */
export type Path = readonly Key[]

/** An object that the analysed function creates. */
export interface Made {
  readonly kind: 'made'
  readonly fields: Map<Key, Things>
  /** Objects whose members it inherits: its prototype, and any that were spread into it. */
  readonly bases: Things
}

export type Thing =
  | Made
  /** An object, a function or a string that exists before the action runs. */
  | { readonly kind: 'outer'; readonly value: object | string }
  | { readonly kind: 'given'; readonly path: Path }
  | { readonly kind: 'closure'; readonly node: FunctionNode; readonly scope: Scope }
  | { readonly kind: 'bound'; readonly target: Things; readonly self: Things; readonly args: readonly Things[] }
  /** A JavaScript built-in, by name: `Object.keys`. */
  | { readonly kind: 'builtin'; readonly name: string }
  /** `self`, `system`, or an actor that they lead to. */
  | { readonly kind: 'actor' }
  /** A value of the host or the application that cannot be analysed. */
  | { readonly kind: 'world'; readonly name: string; readonly proxy?: object }
  /** A value that the analysis has not tracked. */
  | { readonly kind: 'unknown' }

export type Things = readonly Thing[]

export const nothing: Things = []
export const actor: Things = [{ kind: 'actor' }]
/** The actor whose action is analysed. */
export const ownActor: Things = [{ kind: 'actor' }]
export const ownSend: Things = [{ kind: 'builtin', name: 'send' }]
export const unknown: Things = [{ kind: 'unknown' }]
/** What an `async` function of a package returns. */
export const promise: Things = [{ kind: 'unknown' }]
export const world = (name: string): Things => [{ kind: 'world', name }]

export const union = (...all: Things[]): Things => [...new Set(all.flat())]

export const made = (fields: Iterable<readonly [Key, Things]> = [], bases = nothing): Made => ({
  kind: 'made',
  fields: new Map(fields),
  bases,
})

export const listOf = (...items: Things[]): Things => [made([[anyKey, union(...items)]])]

/** Is a thing a closure created by user code? */
export const isCallback = (thing: Thing): boolean => thing.kind === 'closure' && !thing.scope.frame.isOfPackage

export const isFunction = (thing: Thing): boolean =>
  thing.kind === 'outer' ? typeof thing.value === 'function' : ['closure', 'bound', 'builtin'].includes(thing.kind)

export function mayHoldActor(things: Things, seen = new Set<Thing>()): boolean {
  return things.some((thing) => {
    if (thing.kind !== 'made') return !['outer', 'world', 'unknown'].includes(thing.kind)
    return !seen.has(thing) && mayHoldActor(union(thing.bases, ...thing.fields.values()), seen.add(thing))
  })
}

/** Stack frame of a function that is being analysed. */
export interface Frame {
  /** True if the function belongs to a package, and not to the user. */
  readonly isOfPackage: boolean
  /** Id of the script that defines the function. */
  readonly script?: string | undefined
  /** True if user code called the function directly. */
  readonly isEntry: boolean
  /** Does the caller use the result? */
  readonly isUsed: boolean
  /**
   * Number of enclosing calls into packages whose result is used. Such a call is assumed to be pure: whatever it
   * changes inside its package counts as a cache.
   */
  readonly computing: number
  result: Things
  /** True after an `await`: the rest of the function runs when the step is over. */
  hasAwaited?: boolean
}

export interface Scope {
  readonly variables: Map<string, Things>
  /** The enclosing scope or, for a live function, a lookup of the values that it closes over. */
  readonly parent: Scope | ((name: string) => Things)
  readonly frame: Frame
}

/** A call, apart from the function that is called. */
export interface Call {
  readonly self: Things
  readonly args: readonly Things[]
  /** Possible values of the arguments after `args`, if the call has a spread. */
  readonly rest?: Things
  readonly isUsed: boolean
  readonly isNew?: boolean
  readonly from: Frame
  /** The called expression, for messages. */
  readonly text: string
}

export const argumentsOf = ({ args, rest = nothing }: Call): Things => union(...args, rest)

/** What a function may do. */
export interface Findings {
  /** Description of its first side effect: "calls fetch". */
  touches: string | undefined
  /** True if it may send other events than `laterEvents`. */
  sends: boolean
  /** Types of the events that it sends to its own actor from a callback, or after an `await`. */
  readonly laterEvents: Set<string>
  /** Name of a browser storage that it uses, if the model keeps that. */
  storage?: string
  /** The function's first call on an entry of an empty collection, which the application would have filled. */
  registryCall?: string
  changesContext: boolean
  asserts: boolean
  /** True if the action itself asserts, or throws after other statements. A lone `throw` is only a precondition. */
  fails?: boolean
  /** True if it reads the clock or draws a random number. */
  varies: boolean
  /** True if it reads the clock. Beside an allowed write that may be a timestamp, so it does not count for `varies`. */
  readsClock?: boolean
  /** Of a method: true if its result may be an object. */
  returnsObject?: boolean
  /** Name of an action creator whose result it drops. */
  drops: string | undefined
  /**
   * Outside objects that the function mutates, their {@link fieldOf fields}, and the names of outside variables that it
   * assigns.
   */
  readonly written: Set<object | string>
  /** True if it may change an object or a variable that outlives the call, or if the analysis cannot tell. */
  mayWrite?: boolean
  /** The user's objects whose methods make such changes. */
  readonly writers: Set<object>
  /** Outside objects that it may change by code which is not analysed: proxies, and instances of packages or Node.js. */
  readonly suspected: Set<object>
  /** True if it changes the browser storage that it uses. */
  stores?: boolean
  /** How it uses parts of its arguments. Whether that is a side effect depends on their values at run time. */
  readonly uses: Map<string, Use>
}

export const noFindings = (): Findings => ({
  touches: undefined,
  drops: undefined,
  sends: false,
  changesContext: false,
  asserts: false,
  varies: false,
  laterEvents: new Set(),
  written: new Set(),
  writers: new Set(),
  suspected: new Set(),
  uses: new Map(),
})

/** An object or a function in the arguments of an action that is no part of the state. */
export interface Client {
  readonly path: Path
  readonly value: object
}

export interface Use {
  readonly how: 'calls' | 'calls for its effect' | 'assigns' | 'hands over'
  readonly path: Path
}

export const pathText = (path: Path): string => path.map((key) => (key === anyKey ? '*' : key)).join('.')
