/** Faults of other areas, which a law of verdicts, the reference or the twin has to find without the help of a trap. */
import { liveness } from './liveness.mjs'
import { reductions } from './reductions.mjs'
import { semantics } from './semantics.mjs'

const macroSteps = { trap: 'test/oracles/laws/trials/searches.slow.test.ts', test: 'the law macroSteps' }
const busy = (world) => ({ trap: 'test/oracles/fuzz/busy.slow.test.ts', test: `protocols with ${world}` })
const twin = (test) => ({ trap: 'test/oracles/twin/twin.slow.test.ts', test })
const compiledTwin = (test) => ({ trap: 'test/oracles/twin/compiled.slow.test.ts', test })

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const oracles = {
  invisibleWithAnotherProjection: { ...reductions.invisibleWithAnotherProjection, ...macroSteps },
  eagerAlthoughVisible: { ...reductions.eagerAlthoughVisible, ...macroSteps },
  holesAreFilled: { ...semantics.holesAreFilled, ...twin('in place') },
  aliasesAreLost: { ...semantics.aliasesAreLost, ...twin('in place') },
  falseGuardsAreNotAsked: { ...semantics.falseGuardsAreNotAsked, ...compiledTwin('statecharts') },
  equalMessagesMerge: { ...semantics.equalMessagesMerge, ...busy('no fault') },
  lastPartitionIsMissing: { ...semantics.lastPartitionIsMissing, ...busy('a partition') },
  allKeysAreDurable: { ...semantics.allKeysAreDurable, ...busy('a crash') },
  messagesAreDueEarly: { ...semantics.messagesAreDueEarly, ...busy('a timing') },
  historyIsNoPartOfState: { ...semantics.historyIsNoPartOfState, ...busy('no fault') },
  weakIsStrong: { ...liveness.weakIsStrong, ...busy('duplicates') },
  resetTimerStaysOwed: { ...liveness.resetTimerStaysOwed, ...busy('a partition') },
  livenessHoldsAfterCut: { ...liveness.livenessHoldsAfterCut, ...busy('a bound') },
  duplicateIsProgress: { ...liveness.duplicateIsProgress, ...busy('duplicates') },
  crashIsAWayOut: { ...liveness.crashIsAWayOut, ...busy('a crash') },
}
