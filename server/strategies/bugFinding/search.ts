import type { SearchExtension } from '../../engine/search/assemble.js'
import { shorterRun } from '../../engine/search/contentRuns/shorterRun.js'
import { DeviationSearch } from './deviations/deviationSearch.js'
import { RandomSearch } from './random/randomSearch.js'

export const bugFinding: SearchExtension = {
  extend: (_successors, _plan, options) => ({
    schedule: (search, expander) =>
      options.member === 'deviations'
        ? new DeviationSearch(search, expander)
        : new RandomSearch(search, expander, options),
    chooseRun: shorterRun,
  }),
}
