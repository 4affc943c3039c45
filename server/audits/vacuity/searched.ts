/** What the tables of a search show to be untested. They hold at least all that has happened, so nothing is made up. */
import type { ImpossibleFault } from '../../common/wire/assumptions.js'
import type { Untested } from '../../common/wire/untested.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import type { CheckOptions, Search } from '../../engine/search/index.js'
import type { ColumnFault } from '../../engine/semantics/index.js'
import { MissingNames } from './missingNames.js'
import { untestedOf } from './ofProperty.js'
import { untestedByServices } from './standIns.js'
import { untestedAround } from './surroundings.js'

/** @returns a function that says it for a property that holds */
export function untestedIn(
  search: Search,
  options: CheckOptions,
  impossible: readonly ImpossibleFault[],
  columns: readonly ColumnFault[],
): (name: string, property: KnownProperty) => Untested[] {
  const ofServices = untestedByServices(search.model)
  const missing = new MissingNames(search.model)
  let around: Untested[] | undefined
  return (name, property) => [
    ...missing.of(name, property),
    ...untestedOf(name, property, search),
    ...(around ??= untestedAround(search, options, impossible)),
    ...ofServices,
    ...columns.flatMap(({ untested }) => untested ?? []),
  ]
}
