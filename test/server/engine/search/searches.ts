/** Searches that tests drive themselves, without a check around them. */

import type { coreSearch, directSearch } from '../../../../server/engine/search/assemble.js'
import type { CheckOptions } from '../../../../server/engine/search/options.js'
import type { SearchPlan } from '../../../../server/engine/search/plan.js'
import type { Search } from '../../../../server/engine/search/search.js'
import type { Model, VectorPair } from '../../../../server/engine/semantics/index.js'
import { withExtensions } from '../../strategies/searches.js'

export type SearchKind<S extends Search = Search> = (model: Model, options: CheckOptions) => S

export const reducedBy =
  (make: typeof coreSearch | typeof directSearch, plan: Partial<SearchPlan>): SearchKind =>
  (model, options) =>
    make(model, options, withExtensions(plan, options))

/** Calls a function for each stuck state that a search judges, which is then in the vectors of `successors`. */
export function onStuck(search: Search, note: (state: VectorPair) => void): void {
  const judgeStuck = search.judgeStuck.bind(search)
  search.judgeStuck = (state) => {
    search.load(state)
    note(search.successors)
    judgeStuck(state)
  }
}
