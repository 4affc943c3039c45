import type { Extension } from '../../engine/search/assemble.js'
import { shorterRun } from '../../engine/search/contentRuns/shorterRun.js'
import { Hunt } from './hunt/hunt.js'
import { MishapSearch } from './mishaps/mishapSearch.js'

export const hunts: Extension = {
  extend: (_successors, _plan, { isSystematic, seed = 1, milestones, takesTurns }) => ({
    schedule: (search, expander) =>
      isSystematic ? new MishapSearch(search, expander) : new Hunt(search, expander, seed, milestones, takesTurns),
    chooseRun: shorterRun,
  }),
}
