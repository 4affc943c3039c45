/** What the tables of a search show to be untested. They hold at least all that has happened, so nothing is made up. */
import type { KnownProperty } from '../../properties/index.js'
import type { CheckOptions, Search } from '../../search/index.js'
import type { ColumnFault } from '../../semantics/index.js'
import type { IdleCondition } from '../../traces/index.js'
import type { ImpossibleFault } from '../../wire/assumptions.js'
import type { Untested } from '../../wire/untested.js'
import { untestedOf } from './ofProperty.js'
import { untestedByServices } from './standIns.js'
import { untestedAround } from './surroundings.js'

/** @returns a function that says it for a property that holds */
export function untestedIn(
  search: Search,
  options: CheckOptions,
  idle: readonly IdleCondition[],
  impossible: readonly ImpossibleFault[],
  columns: readonly ColumnFault[],
): (name: string, property: KnownProperty) => Untested[] {
  const ofServices = untestedByServices(search.model)
  let around: Untested[] | undefined
  return (name, property) => [
    ...idle.flatMap(({ property: by, text }) => (by === name ? ({ kind: 'condition', text } as const) : [])),
    ...untestedOf(name, property, search, options),
    ...(around ??= untestedAround(search, options, impossible)),
    ...ofServices,
    ...columns.flatMap(({ untested }) => untested ?? []),
  ]
}
