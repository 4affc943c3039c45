/**
 * A bound on the number of messages that always blocks some transition cannot be what the author meant: with five
 * servers, `messages.length <= 3` forbids every broadcast. So the check restarts without that bound.
 */

import type { BoundReport } from '../../../../common/report/bounds.js'
import type { CheckReport, PropertyReport } from '../../../../common/report/report.js'
import { foundAssumptions, withAssumptions } from '../../../../common/wording/assumptions.js'
import { incidentsOf, MessageBound, prepared, unprepared, withoutCount } from '../../../search/index.js'
import { obstacleToProofs, obstacleToSets } from '../../anyMessages.js'
import { alwaysCutsText } from '../../bounds.js'
import { withWarnings } from '../../report.js'
import { moreMessagesText } from '../../sentences.js'
import { type Attempt, type FollowUp, restartWith, withOnlyProperties } from '../attempt.js'
import { hasManyNodes } from '../portfolio/profile.js'

/**
 * Default state limits, since the state space may be infinite without the bound. Inductive proofs settle many models
 * with many nodes, but their budget is a share of the full search's work, so they need a higher limit.
 */
const maxStates = { withProofs: 5_000_000, withoutProofs: 100_000 }

export const ignoreMessageBound: FollowUp = async (report, attempt) => {
  const judged = Object.values(report.properties)
  const bound = (judged.length > 0 ? judged : [report]).map(tooTightBound).find(Boolean)
  if (!bound || (attempt.options.untilViolation && report.verdict === 'violated')) return report
  const cuts = alwaysCutsText(bound)
  const wider = await searchUnbounded(attempt, report)
  if (!wider) return markUnknown(report, `${cuts}, so the check has left out a part of the protocol. Raise that bound.`)
  const verdicts = Object.entries(wider.properties).flatMap(([name, found]) => {
    const known: PropertyReport | undefined = report.properties[name]
    const isKept = known && (known.trace || (found.verdict === 'unknown' && !tooTightBound(known)))
    return isKept ? [] : [[name, withAnyMessages(name, found, wider, cuts)] as const]
  })
  const properties = { ...report.properties, ...Object.fromEntries(verdicts) }
  const warning = `${cuts}, so the check has ignored it. Raise it, or remove it.`
  return withWarnings(withAssumptions({ ...wider, properties }, foundAssumptions(report)), new Set([warning]))
}

const tooTightBound = ({ bounds }: { readonly bounds?: readonly BoundReport[] }): BoundReport | undefined =>
  bounds?.find(({ kind, alwaysCuts }) => kind === 'messages' && alwaysCuts)

/** @returns `undefined` if `within` reads message contents: a counterexample must then satisfy all of `within` */
async function searchUnbounded(attempt: Attempt, { properties }: CheckReport): Promise<CheckReport | undefined> {
  const { protocol, declared, options, observations } = attempt
  if (observations.borders.read === 'contents') return undefined
  const asked = unprepared(protocol)
  const open = Object.keys(asked.properties).filter((name) => !properties[name].trace)
  const bound = new MessageBound(asked.within!)
  const lifted = prepared(withoutCount(withOnlyProperties(asked, open), bound), declared, incidentsOf(protocol))
  const mayProve =
    hasManyNodes(lifted) && !obstacleToSets(lifted, options) && !obstacleToProofs(withOnlyProperties(asked, open))
  const { states = mayProve && open.length > 0 ? maxStates.withProofs : maxStates.withoutProofs } = options
  // A checkpoint and the workers of a cluster know only the declared protocol.
  const own = { states, checkpoint: undefined, cluster: undefined }
  const wider = await restartWith(attempt, lifted, own)
  return bound.hasReadContents ? undefined : wider
}

function withAnyMessages(name: string, found: PropertyReport, wider: CheckReport, cuts: string): PropertyReport {
  const { verdict, text, trace } = found
  if (verdict === 'unknown') return { ...found, text: `${cuts}, so the check went on without it. ${text}` }
  if (trace) return found.anyMessages ? found : { ...found, text: `${text} ${moreMessagesText}`, anyMessages: true }
  const isBounded = wider.assumed?.some((each) => each.kind === 'messageBound' && each.properties.includes(name))
  return isBounded ? found : { ...found, anyMessages: true }
}

function markUnknown(report: CheckReport, text: string): CheckReport {
  const open = Object.entries(report.properties).filter(([, each]) => tooTightBound(each) && each.verdict !== 'unknown')
  const verdicts = open.map(([name, each]) => [name, { ...each, verdict: 'unknown', text }] as const)
  const assumed = report.assumed?.filter(({ kind }) => kind !== 'messageBound')
  const properties = { ...report.properties, ...Object.fromEntries(verdicts) }
  const marked = withAssumptions({ ...report, properties, assumed }, [])
  return open.length > 0 ? marked : withWarnings(marked, new Set([text]))
}
