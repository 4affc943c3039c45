/** Functions of a property, by the roles that they have in its explanation. */
import { instancesOf } from '../../../../protocols/model/forEach.js'
import type { Property } from '../../../../protocols/model/index.js'
import type { ExplainedExpression } from '../../../common/report/trace/explanation.js'

export type AnyFunction = (...given: never[]) => unknown

/** A property's user-written functions, each with its role. Empty if it has none. */
export function functionsOf(property: Property<never>): [ExplainedExpression['role'], AnyFunction][] {
  if (property.instances) return instancesOf(property).flatMap(functionsOf)
  if ('relation' in property) return [[undefined, property.relation]]
  if ('value' in property) return [[undefined, property.value]]
  if ('values' in property) return [[undefined, property.values]]
  if (!('predicate' in property) || property.kind === 'noUnhandledError' || 'serial' in property) return []
  const antecedent = antecedentOf(property)
  if (!antecedent) return [[undefined, property.predicate]]
  const { consequent } = ('implication' in property && property.implication) || { consequent: property.predicate }
  return [
    ['antecedent', antecedent],
    ['consequent', consequent],
  ]
}

/** The condition `p` of `leadsTo(p, q)` and `always(p, q)`; `undefined` if the property has none. */
export function antecedentOf(property: Property<never>): ((state: never) => boolean) | undefined {
  if ('antecedent' in property) return property.antecedent
  return 'implication' in property ? property.implication?.antecedent : undefined
}
