/** The parts of contexts that a safety property reads, and which some code has to change if it is to be tested. */

import type { AnyStateMachine } from 'xstate'
import { unlessThrown } from '../../common/util/errors.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { nodesIn } from '../../engine/code/functions.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { isPlainObject } from '../../engine/code/objects.js'
import { type AnyNode, descendantsOf, memberOf, nameOf, targetsOf } from '../../engine/code/syntax.js'
import { actionsOf, pure, tryBriefly } from '../../engine/confinement/index.js'
import { baselineOf, type KnownProperty } from '../../engine/properties/index.js'
import { functionsReachedBy, type Model, membersReadBy } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'

export interface Key {
  readonly role: string
  /** Such as `['tables', 'orders']`. */
  readonly path: readonly string[]
}

export const valueAt = (context: unknown, path: readonly string[]): unknown =>
  path.reduce((owner, key) => Object(owner)[key], context)

export function keysReadBy(property: KnownProperty, model: Model): { keys: Key[]; members: ReadonlySet<string> } {
  const baseline = baselineOf([property])
  if (baseline) {
    const roles = Object.entries(model.protocol.nodes)
    const keys = roles.flatMap(([role, { machine }]) => baseline.keysOf(machine).map((key) => ({ role, path: [key] })))
    return { keys, members: new Set() }
  }
  const isSafety = !property.demand && !property.isGoal && functionsOf(property).length > 0
  const members = membersReadBy(isSafety ? [property] : [])
  const pathsIn = (value: unknown): string[][] =>
    Object.entries(Object(value)).flatMap(([key, part]) => {
      if (!members.has(key)) return []
      const inner = Object(part) === part && isPlainObject(part as object) ? pathsIn(part) : []
      return inner.length > 0 ? inner.map((path) => [key, ...path]) : [[key]]
    })
  const roles = Object.keys(model.protocol.nodes)
  const named = roles.filter((role) => members.has(role))
  const keys = (named.length > 0 ? named : roles).flatMap((role) =>
    pathsIn(firstStatesOf(role, model)[0]?.context).map((path) => ({ role, path })),
  )
  return { keys, members }
}

export const firstStatesOf = (role: string, { nodes, localStates }: Model) =>
  nodes.flatMap((node, index) => (node.role === role && localStates.all.find((at) => at.node === index && at.up)) || [])

/** The nearest other value, for one that stands for "nothing so far". */
export function raised(value: unknown): unknown {
  if (typeof value === 'boolean') return !value
  if (value === 0) return 1
  if (value === null || value === undefined || value === '') return 'raised'
  if (value instanceof Set && value.size === 0) return new Set([{}])
  return Array.isArray(value) && value.length === 0 ? [{}] : undefined
}

export const withRaised = (value: unknown, [key, ...rest]: readonly string[]): unknown =>
  key === undefined ? raised(value) : { ...Object(value), [key]: withRaised(Object(value)[key], rest) }

/**
 * Does the key only record a failure, as `hasGap` does? Then any change violates the property, and that it has none is
 * the success. Mutual exclusion survives the change of one node, and agreement that of all.
 */
export function isAlarm({ role, path }: Key, property: KnownProperty, model: Model): boolean {
  if (!('predicate' in property) || raised(valueAt(firstStatesOf(role, model)[0].context, path)) === undefined)
    return false
  // A predicate must not see made-up states if it keeps what it sees.
  if (baselineOf([property]) || writesOutside(property.predicate)) return false
  const viewsOf = (of: string, raisedNodes: number) =>
    firstStatesOf(of, model).map(({ node, context, chart }, index) => ({
      id: model.nodes[node].id,
      up: true,
      context: of === role && index < raisedNodes ? withRaised(context, path) : context,
      matches: (state: never) => chart?.matches(state),
    }))
  const stateWith = (raisedNodes: number) =>
    Object.fromEntries(Object.keys(model.protocol.nodes).map((of) => [of, viewsOf(of, raisedNodes)]))
  const holdsWith = (raisedNodes: number) => {
    const states = [...(property.kind === 'step' ? [stateWith(0)] : []), stateWith(raisedNodes)]
    return tryBriefly(() =>
      unlessThrown(() => pure(() => Boolean(Reflect.apply(property.predicate, undefined, states)))),
    )
  }
  return holdsWith(1) === false && holdsWith(model.nodes.length) === false
}

export const assignedIn = (nodes: readonly AnyNode[]): string[] =>
  nodes.flatMap(targetsOf).flatMap((target) => descendantsOf(target).flatMap((node) => memberOf(node) || []))

/** Does an action of a machine name a key as one that it writes? A ready-made store may write all of its keys. */
export function mayWriteKey(machine: AnyStateMachine, key: string): boolean {
  if (kindOf(machine).hidden) return true
  const actions = [...actionsOf(machine), ...Object.values(machine.implementations.actions)]
  if (actions.some((action) => key in Object(Object(action).assignment))) return true
  const nodes = functionsReachedBy(actions).flatMap((each) => nodesIn(each))
  const fields = nodes.flatMap((node) => (node.type === 'ObjectExpression' ? node.properties.map(nameOf) : []))
  return [...fields, ...assignedIn(nodes)].includes(key)
}
