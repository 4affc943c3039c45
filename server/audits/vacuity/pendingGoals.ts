/** The premise of a liveness property: in some state, it still waits for its goal. */
import { isDeepStrictEqual } from 'node:util'
import { instancesOf } from '../../../protocols/model/forEach.js'
import type { Protocol } from '../../../protocols/model/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { type InnerNodeView, membersReadBy, prefixOf } from '../../engine/semantics/index.js'
import { firstStatesOf } from './alarms.js'
import type { Condition } from './implications.js'
import { changeFor, keysReadBy } from './keys.js'
import { occurrenceOf, type Premise } from './premises.js'

const pending = (name: string, property: KnownProperty, isPending: Condition): Premise => ({
  ...occurrenceOf(name, property, 'its goal is pending', isPending),
  absence: { kind: 'neverPending' },
})

/** After the steps of `from`, the goal may have been pending in those. */
export function pendingGoalOf(name: string, property: KnownProperty, protocol: Protocol): Premise[] {
  if (property.kind !== 'leadsTo' || prefixOf(protocol)) return []
  const parts = instancesOf(property).map(({ antecedent, predicate }) => [antecedent, predicate])
  return [pending(name, property, (state) => parts.some(([isAsked, isMet]) => isAsked(state) && !isMet(state)))]
}

/**
 * The other kinds may have a goal that is never false. Then it is an invariant, and that is a success if something has
 * changed that could break it. For `eventually`, the initial states decide.
 */
export function disturbanceOf(name: string, property: KnownProperty, search: Search): Premise[] {
  const { model } = search
  const hasGoal = property.judges === 'states' || property.kind === 'settles'
  if (!hasGoal || !property.demand || ['once', 'each'].includes(property.demand) || prefixOf(model.protocol)) return []
  const [change] = changeFor(keysReadBy({ ...property, demand: undefined } as never, model), search)
  const members = membersReadBy([property])
  const roles = Object.keys(model.protocol.nodes)
  const read = members.has('messages') ? [] : roles.filter((role) => members.has(role))
  const starts = (read.length > 0 ? read : roles).map(
    (role) => [role, firstStatesOf(role, model).map(({ chart, context }) => [true, chart!.value, context])] as const,
  )
  const hasMoved = (state: Readonly<Record<string, readonly InnerNodeView[]>>) =>
    starts.some(([role, first]) =>
      state[role].some(({ up, value, context }, at) => !isDeepStrictEqual([up, value, context], first[at])),
    )
  const hasChanged = change?.goal?.kind === 'reachable' ? change.goal.predicate : hasMoved
  const isMet = 'predicate' in property ? property.predicate : undefined
  return [pending(name, property, (state) => hasChanged(state) || (isMet !== undefined && !isMet(state)))]
}
