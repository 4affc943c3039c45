/** The `max` of an input counts for its whole role. So it may start fewer nodes than a violation needs. */

import type { Untested } from '../../common/report/untested.js'
import { distinctBy, sumOf } from '../../common/util/collections.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { type AnyTransition, pure, transitionsOf, tryBriefly } from '../../engine/confinement/index.js'
import { baselineOf, type KnownProperty } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { type Model, membersReadBy } from '../../engine/semantics/index.js'
import { anyRange, canFail, type Range } from './anyState.js'
import { literalsOf } from './literals.js'

export function scarceInputs(property: KnownProperty, search: Search): Untested[] {
  const { model } = search
  const { nodes, inputs } = model.protocol
  if (property.judges !== 'states' || property.decisive !== false || baselineOf([property])) return []
  // These searches do not keep all local steps.
  if (search.storage || search.distributedResult) return []
  const roles = Object.keys(inputs).filter((role) =>
    inputs[role].some(({ max }) => max !== 0 && Number(max) < (nodes[role].count ?? 1)),
  )
  if (roles.length === 0 || writesOutside(property.predicate)) return []
  const range = anyRange(model, literalsOf(property))
  const failsIf = (role: string, max: number, waiting?: Range) =>
    canFail(model, (any) => {
      let left = max
      const isStarted = () => left > 0 && any.answer() && left-- > 0
      const state = any.state((node) =>
        waiting && model.nodes[node].role === role && !isStarted() ? waiting : range(node),
      )
      return !property.predicate(state as never)
    })
  const briefly = (test: () => boolean) => pure(() => tryBriefly(test)) ?? true
  return roles.flatMap((role): Untested | [] => {
    const { max, waiting } = withoutInputs(role, membersReadBy([property]), search)
    if (mayStartOtherwise(role, waiting, model)) return []
    if (max === 0 || max >= (nodes[role].count ?? 1) || briefly(() => failsIf(role, max, waiting))) return []
    return briefly(() => failsIf(role, max)) ? { kind: 'scarceInputs', role, max } : []
  })
}

/**
 * Could a transition that no run takes start a waiting node? Then it is the protocol that keeps the node waiting, as when
 * one server's crash does not spread to the others.
 */
function mayStartOtherwise(role: string, { charts = [], values }: Range, { protocol, coverage }: Model): boolean {
  const active = new Set(charts.flatMap((chart) => chart?._nodes ?? []))
  const isOnInput = ({ eventType }: AnyTransition) =>
    protocol.inputs[role].some(({ event }) => event.type === eventType)
  const mayLeave = ({ target = [], actions }: AnyTransition) =>
    target.some((state) => !active.has(state)) || (values.size > 0 && actions.length > 0)
  return [...active]
    .flatMap(transitionsOf)
    .some((each) => !coverage.hasTaken(each) && !isOnInput(each) && mayLeave(each))
}

/**
 * What the nodes of a role may be like until they get an input, and how many of them inputs can take further.
 * @param members the keys that are worth telling apart
 */
function withoutInputs(role: string, members: ReadonlySet<string>, search: Search): { max: number; waiting: Range } {
  const { model, successors, isRelative } = search
  const { nodes, localStates, inputs } = model
  const isOwn = (local: number) => nodes[localStates.all[local].node].role === role
  const own = [...localStates.all.keys()].filter(isOwn)
  const keys = Object.keys(localStates.all[own[0]].context).filter((key) => members.has(key))
  // Reductions rename nodes and shift numbers without a step.
  const isVague = (value: unknown) =>
    Object(value) === value || nodes.some(({ id }) => id === value) || (isRelative && typeof value === 'number')
  const classOf = (local: number): string => {
    const { chart, context } = localStates.all[local]
    const values = keys.map((key) => Reflect.get(context, key)).map((value) => (isVague(value) ? '' : String(value)))
    return JSON.stringify([chart?.value, values])
  }
  const classes = new Map(own.map((local) => [local, classOf(local)]))
  const steps = [...localStates.origins()].filter(({ local }) => isOwn(local))
  const byClass = Map.groupBy(steps, ({ local }) => classes.get(local))
  const first = pure(() => successors.starts.flatMap((start) => successors.initialise(start).map(({ next }) => next)))
  const down = own.filter((local) => !localStates.all[local].up)
  const reached = new Set([...first.filter(isOwn), ...down].map(classOf))
  for (const each of reached)
    for (const { input, step } of byClass.get(each) ?? []) if (input === undefined) reached.add(classes.get(step.next)!)
  const starting = steps.flatMap(({ local, input, step }) =>
    input !== undefined && reached.has(classes.get(local)!) && !reached.has(classes.get(step.next)!)
      ? inputs[input].declared
      : [],
  )
  const states = own.filter((local) => reached.has(classes.get(local)!)).map((local) => localStates.all[local])
  const valuesOf = (key: string) => [...new Set(states.map(({ context }) => Reflect.get(context, key)))]
  const charts = distinctBy(states, ({ chart }) => JSON.stringify(chart?.value)).map(({ chart }) => chart)
  return {
    max: sumOf([...new Set(starting)], ({ max }) => (max === 'unbounded' ? Number.POSITIVE_INFINITY : max)),
    waiting: { charts, values: new Map(keys.map((key) => [key, valuesOf(key)])) },
  }
}
