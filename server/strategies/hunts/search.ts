import type { Extension } from '../../engine/search/assemble.js'
import { shorterRun } from '../../engine/search/contentRuns/shorterRun.js'
import { Hunt } from './hunt/hunt.js'
import { MishapSearch } from './mishaps/mishapSearch.js'

export const hunts: Extension = {
  extend: (_successors, _plan, options) => ({
    schedule: (search, expander) =>
      options.member === 'deviations' ? new MishapSearch(search, expander) : new Hunt(search, expander, options),
    chooseRun: shorterRun,
  }),
}
