/**
 * Finds the error that a skipped action would throw before its first effect. The action's source is interpreted and no
 * function of the user is called, because a guarded run would not notice an effect on a store or an emitter.
 */
import { type AnyFunction, sourceOf } from '../../values/scopes.js'
import type { Info } from '../conduct.js'
import type { Reading } from '../reading/reader.js'
import { type Definition, Definitions } from './definitions.js'
import { Expressions } from './expressions.js'
import { Scope } from './scope.js'
import { Thrown, undecided, unknown, Values } from './values.js'

export class DryRuns {
  /** By the source of an action, so that the closures that each step enqueues share their helpers. */
  readonly #definitions = new Map<string, Definitions>()
  /** Closures that share an analysis also share a definition. */
  readonly #analysed = new WeakMap<Reading, Definition | undefined>()

  /** Throws what the action would throw. Returns at its first effect, or where the model does not determine its course. */
  run(action: AnyFunction, reading: Reading, isEnqueued: boolean, info: Info, params: unknown): void {
    const source = sourceOf(action)
    const definitions = this.#definitions.get(source) ?? new Definitions(action)
    this.#definitions.set(source, definitions)
    if (!this.#analysed.has(reading)) this.#analysed.set(reading, definitions.of(action))
    const definition = this.#analysed.get(reading)
    if (!definition) return
    const { context, event } = info
    const scope = new Scope(definition)
    const captured = isEnqueued && readsDeeply.test(source) ? capturedBy(definitions.of(action)) : []
    for (const [name, value] of captured) scope.declare(name, value)
    const values = new Values([context, event, params, ...captured.map(([, value]) => value)])
    const args = [{ context, event, self: unknown, system: unknown }, params]
    try {
      new Expressions(values, definitions).statements.call(definition.node, scope, unknown, args)
    } catch (error) {
      if (error !== undecided) throw error instanceof Thrown ? error.error : error
    }
  }
}

/** Each step makes a new enqueued function, and asking for its closure is slow. It pays only for `context.a.b`. */
const readsDeeply = /\b(?:context|event)\.[\w$]+[.[]/

/** The context and the event that an enqueued function has from `enqueueActions`. */
const capturedBy = (action: Definition | undefined): [string, unknown][] =>
  (action?.variables ?? [])
    .slice(0, -1)
    .reverse()
    .flatMap(Object.entries)
    .filter(([name]) => name === 'context' || name === 'event')
