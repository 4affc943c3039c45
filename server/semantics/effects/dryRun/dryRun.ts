/**
 * Finds the error that a skipped action would throw before its first effect. The action's source is interpreted and no
 * function of the user is called, because a guarded run would not notice an effect on a store or an emitter.
 */
import type { AnyFunction } from '../../values/scopes.js'
import type { Info } from '../conduct.js'
import type { Reading } from '../reading/reader.js'
import { Definitions, variablesOf } from './definitions.js'
import { Expressions } from './expressions.js'
import { Scope } from './scope.js'
import { Thrown, undecided, unknown, Values } from './values.js'

/** Definitions stay valid as long as the analysis of their action does. */
const cache = new WeakMap<Reading, Definitions>()

/** Throws what the action would throw. Returns at its first effect, or where the model does not determine its course. */
export function dryRun(action: AnyFunction, reading: Reading, isEnqueued: boolean, info: Info, params: unknown): void {
  const definitions = cache.get(reading) ?? new Definitions(action)
  cache.set(reading, definitions)
  const definition = definitions.of(definitions.action)
  if (!definition) return
  const { context, event } = info
  const scope = new Scope(definition)
  const captured = isEnqueued && readsDeeply.test(definition.source) ? capturedBy(action) : []
  for (const [name, value] of captured) scope.declare(name, value)
  const values = new Values([context, event, params, ...captured.map(([, value]) => value)])
  const args = [{ context, event, self: unknown, system: unknown }, params]
  try {
    new Expressions(values, definitions).statements.call(definition.node, scope, unknown, args)
  } catch (error) {
    if (error !== undecided) throw error instanceof Thrown ? error.error : error
  }
}

/** Each step makes a new enqueued function, and asking for its closure is slow. It pays only for `context.a.b`. */
const readsDeeply = /\b(?:context|event)\.[\w$]+[.[]/

/** The context and the event that an enqueued function has from `enqueueActions`. */
const capturedBy = (action: AnyFunction): [string, unknown][] =>
  variablesOf(action)
    .slice(0, -1)
    .reverse()
    .flatMap(Object.entries)
    .filter(([name]) => name === 'context' || name === 'event')
