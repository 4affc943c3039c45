/**
 * Finds the error that a skipped action would throw. The action's source is interpreted and no
 * function of the user is called, because a guarded run would not notice an effect on a store or an emitter.
 */
import { types } from 'node:util'
import { getOrMake } from '../../../../common/util/collections.js'
import { Origins } from '../../../code/effects/origins.js'
import type { Reading } from '../../../code/effects/reader.js'
import { type AnyFunction, mayContain, nodesIn, referencesOf, sourceOf, syntaxOf } from '../../../code/functions.js'
import { parentsIn } from '../../../code/graph/summary.js'
import { closureOf, isOurBundle, variablesOf } from '../../../code/inspector.js'
import { type AnyNode, memoize, nameOf, textOf } from '../../../code/syntax.js'
import { unguarded } from '../../values/purity.js'
import type { Info } from '../conduct.js'
import { Expressions } from './expressions.js'
import { ModuleData } from './moduleData.js'
import { type Definition, Scope } from './scope.js'
import { Thrown, undecided, unknown, Values } from './values.js'

export class DryRuns {
  /** By the source of an action, so that the closures that each step enqueues share their helpers. */
  readonly #definitions = new Map<string, Expressions['definitionOf']>()
  /** Closures that share an analysis also share a definition. */
  readonly #analysed = new WeakMap<Reading, Definition | undefined>()

  /**
   * Throws what the action would throw. It passes over effects, and ends where the model does not determine its course.
   * @returns whether code that it could not follow reads a field of something that is missing
   */
  run(action: AnyFunction, reading: Reading, isEnqueued: boolean, info: Info, params: unknown): boolean {
    const source = sourceOf(action)
    const definitionOf = getOrMake(this.#definitions, source, () => definitionsFor(action))
    if (!this.#analysed.has(reading)) this.#analysed.set(reading, definitionOf(action))
    const definition = this.#analysed.get(reading)
    if (!definition) return false
    const { context, event } = info
    const captured = isEnqueued && readsDeeply(definition.value) ? capturedArguments(action) : []
    let isPartial = false
    const thrownWith = (modules: ModuleData): Thrown | undefined => {
      const scope = new Scope(definition)
      for (const [name, value] of captured) scope.declare(name, value)
      const values = new Values([context, event, params, ...captured.map(([, value]) => value)])
      const args = [{ context, event, self: unknown, system: unknown }, params]
      try {
        const { statements } = new Expressions(values, modules, definitionOf)
        statements.call(definition.node, scope, unknown, args)
        isPartial = statements.hasLeftOut
      } catch (error) {
        if (error instanceof Thrown) return error
        if (error !== undecided) throw error
        isPartial = true
      }
      return undefined
    }
    const modules = new ModuleData(true)
    let thrown = thrownWith(modules)
    // A `throw` that depends on a module's data may only say that the application has not set that module up.
    if (thrown?.isDeliberate && modules.isUsed) thrown = thrownWith(new ModuleData(false))
    if (thrown) throw thrown.error
    return isPartial && readsOfNull(definition.value, { context, event })
  }
}

/** Looks up an action and its helpers, each once, because the inspector is slow. Only the user's code is defined. */
function definitionsFor(action: AnyFunction): Expressions['definitionOf'] {
  const { script } = unguarded(() => closureOf(action))
  return memoize((value) => {
    const origin = types.isProxy(value) ? undefined : unguarded(() => new Origins(script).of(value, []))
    if (origin?.kind !== 'author' || !('params' in origin.node) || origin.scopes.some(isOurBundle)) return undefined
    return { ...origin, node: origin.node, value }
  })
}

/**
 * Does the action read a field of a part of its arguments that is `null` now, and that it never tests? A part that is
 * `undefined` may be a client which the model leaves out.
 */
function readsOfNull(action: AnyFunction, given: object): boolean {
  const values = new Values(Object.values(given))
  const valueAt = (node: AnyNode): unknown => {
    if (node.type === 'Identifier') return Reflect.get(given, node.name)
    const owner = node.type === 'MemberExpression' && !node.computed ? valueAt(node.object) : undefined
    return owner == null ? undefined : values.member(owner, nameOf(node))
  }
  const isRead = (node: AnyNode): boolean => {
    const parent = parentsIn(action).get(node)
    return parent?.type === 'MemberExpression' && parent.object === node && !parent.optional
  }
  const isTested = (node: AnyNode): boolean =>
    !isRead(node) && !/^(Call|Prop|Templ)/.test(parentsIn(action).get(node)!.type)
  const nulls = nodesIn(action).filter((node) => node.type === 'MemberExpression' && valueAt(node) === null)
  const tested = nulls.filter(isTested).map(textOf)
  return (
    !Object(syntaxOf(action)).async &&
    !mayContain(action, ({ type }) => type === 'TryStatement') &&
    nulls.some((node) => isRead(node) && !tested.includes(textOf(node)))
  )
}

const isArgument = (name: string): boolean => name === 'context' || name === 'event'

/** Each step makes a new enqueued function, and asking for its closure is slow. It pays only for `context.a.b`. */
const readsDeeply = memoize(
  (action: AnyFunction): boolean =>
    referencesOf(action).some(({ name }) => isArgument(name)) &&
    mayContain(action, (node) => 'object' in node && 'object' in node.object && isArgument(nameOf(node.object.object))),
)

/** The context and the event that an enqueued function has from `enqueueActions`. */
const capturedArguments = (action: AnyFunction): [string, unknown][] =>
  unguarded(() => closureOf(action).scopes)
    .slice(0, -1)
    .reverse()
    .flatMap(variablesOf)
    .filter(([name]) => isArgument(name))
