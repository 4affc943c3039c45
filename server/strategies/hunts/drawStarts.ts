import { propose, type Rule } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { prepared, unprepared } from '../../engine/search/index.js'
import { TooManyStarts } from '../../engine/semantics/index.js'
import { isHuntRuledOut } from './contender.js'

/** No search of all states can begin if the initial ones are too many to list. A hunt draws some of them. */
export const drawStarts: Rule = (attempt) => ({
  onError(error) {
    if (!(error instanceof TooManyStarts) || isHuntRuledOut(attempt)) throw error
    const protocol = prepared(unprepared(attempt.protocol), attempt.declared, ['manyIds', 'freshIds'])
    const options = { order: 'hunt', reductions: undefined, storage: undefined } as const
    return propose({ purpose: 'incident', protocol, options, evidence: noEvidence(protocol) })
  },
})
