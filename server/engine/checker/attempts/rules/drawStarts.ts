import { isHuntRuledOut } from '../../../../strategies/hunts/contender.js'
import { prepared, unprepared } from '../../../search/index.js'
import { TooManyStarts } from '../../../semantics/index.js'
import { propose, type Rule } from '../attempt.js'
import { noEvidence } from '../evidence.js'

/** No search of all states can begin if the initial ones are too many to list. A hunt draws some of them. */
export const drawStarts: Rule = (attempt) => ({
  onError(error) {
    if (!(error instanceof TooManyStarts) || isHuntRuledOut(attempt)) throw error
    const protocol = prepared(unprepared(attempt.protocol), attempt.declared, ['manyIds', 'freshIds'])
    const options = { order: 'hunt', reductions: undefined, storage: undefined } as const
    return propose({ purpose: 'incident', protocol, options, evidence: noEvidence(protocol) })
  },
})
