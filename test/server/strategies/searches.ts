/** Builds the search of any plan synchronously, with all strategies loaded in advance. */
import * as assemble from '../../../server/engine/search/assemble.js'
import type { SearchOptions, SearchPlan } from '../../../server/engine/search/plan.js'
import type { Model } from '../../../server/engine/semantics/index.js'
import { extensions } from '../../../server/strategies/extensions.js'

const loaded = await Promise.all(extensions.map(({ load }) => load()))

export const withExtensions = <P extends Partial<SearchPlan>>(plan: P, options: SearchOptions) => ({
  ...plan,
  extensions: loaded.filter((_, row) => extensions[row].isNeeded(plan, options)),
})

export const searchOf = (model: Model, options: SearchOptions, plan: SearchPlan) =>
  assemble.searchOf(model, options, withExtensions(plan, options))

export const directSearch = (model: Model, options: SearchOptions, plan: Partial<SearchPlan> = {}) =>
  assemble.directSearch(model, options, withExtensions(plan, options))

export const coreSearch = (model: Model, options: SearchOptions, plan: Partial<SearchPlan> = {}) =>
  assemble.coreSearch(model, options, withExtensions(plan, options))
