import { ProtocolError } from '../../../protocols/model/index.js'
import type { Untested } from '../../common/wire/untested.js'
import { catchProtocolError, only, propose, type Rule, unlessTimedOut } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { prepared, unprepared } from '../../engine/search/index.js'

/** Few enough to be cheap beside a check that needs its reductions. */
const maxStates = 250_000

const isOpen = ({ kind }: Untested) => kind === 'openTrap'
const isAboutTraps = ({ kind }: Untested) => ['openTrap', 'timelock', 'restless'].includes(kind)

/** Whether time stops, or runs never rest, shows only in a graph with all steps. So a small one is searched once more. */
export const seekTraps: Rule = ({ protocol: asked, declared, options }) => ({
  *onReport(report) {
    const properties = { ...report.properties }
    const names = Object.keys(properties).filter((name) => properties[name].untested?.some(isOpen))
    const { signal, memory } = options
    const states = Math.min(options.states ?? maxStates, maxStates)
    if (names.length === 0 || report.statistics.distinct > states) return report
    const protocol = prepared(only(unprepared(asked), names), declared, [])
    const own = { signal, memory, states, only: undefined, reductions: 'none', storage: 'exact' } as const
    const proposal = { purpose: 'variant', protocol, options: own, evidence: noEvidence(protocol) } as const
    const found = yield* catchProtocolError(unlessTimedOut(propose(proposal)))
    if (!found || found instanceof ProtocolError) return report
    for (const name of names) {
      const { verdict, untested: answers = [] } = found.properties[name] ?? {}
      if (verdict !== 'holds') continue
      const { untested = [], ...rest } = properties[name]
      const all = [...untested.filter((each) => !isAboutTraps(each)), ...answers.filter(isAboutTraps)]
      properties[name] = { ...rest, ...(all.length > 0 && { untested: all }) }
    }
    return { ...report, properties }
  },
})
