/** An `unknown` in a few short lines, for the editor, the terminal and assistants. */

import { traitsOf } from '../../report/propertyKinds.js'
import type { CheckReport } from '../../report/report.js'
import { number } from '../../util/amounts.js'
import { l10n } from '../../util/l10n.js'
import { establishedAbout } from '../established.js'
import { byUrgency } from '../headline.js'
import { limitName } from '../smallPrint.js'
import { boundEvidence, noEvidenceText, sampleEvidence } from './evidence.js'
import { diagnose } from './ranking.js'
import { type Diagnosis, type Situation, situationOf } from './situation.js'
import { triedStep } from './tried.js'

export interface UnknownSummary extends Diagnosis {
  /** The properties that it is about. Empty if the protocol has none. */
  readonly names: readonly string[]
  /** The bound that the check has chosen and searched completely. */
  readonly triedBound?: string
  /** What the searches for bugs have established, if they have run. */
  readonly established?: string
  /** How far the search got. */
  readonly extent: string
  /** The strongest of these lines, and that on the random runs of a faulty version: as many as there is room for. */
  readonly evidence: readonly string[]
}

/** Of a summary, together with the line on the old counterexample. */
const maxLines = 5

/**
 * One summary for each cause, the most urgent first. An `unknown` that is not the result of a search, such as that of
 * a log, has none: its `text` says it all.
 */
export function unknownSummaries(report: CheckReport): UnknownSummary[] {
  const { properties, verdict } = report
  const open = byUrgency(properties).filter((name) => properties[name].verdict === 'unknown')
  const subjects = open.length === 0 && verdict === 'unknown' ? [undefined] : open
  const diagnosed = subjects.flatMap((name) => {
    const summary = summaryOf(situationOf(report, name))
    const { expected, hints = [] } = properties[name!] ?? {}
    return summary
      ? { name, key: JSON.stringify([summary, expected, hints.find(({ kind }) => kind === 'partlyJudged')]) }
      : []
  })
  return [...Map.groupBy(diagnosed, ({ key }) => key).values()].map((all) => {
    const names = all.flatMap(({ name }) => name ?? [])
    return summaryOf(situationOf(report, all[0].name, names))!
  })
}

function summaryOf(situation: Situation): UnknownSummary | undefined {
  const { report, name, names } = situation
  const found = diagnose(situation)
  if (!found) return undefined
  const [triedBound, sample] = [boundEvidence(situation), sampleEvidence(situation)]
  const diagnosis: Diagnosis = situation.hint('noEvidence')
    ? { cause: found.cause, ...(found.link && { link: found.link }), step: noEvidenceText(situation) }
    : // A bound is on offer even if another step is better.
      { ...(triedBound && { code: triedStep(situation)?.code }), ...found }
  const established = name && establishedAbout(report, name, sample !== undefined)
  const extent = extentText(report, names)
  const textsOf = (isStrong: boolean) =>
    [triedBound, sample].flatMap((each) => (each?.isStrong === isStrong ? each.text : []))
  // A warning that the evidence is weak must not give way to a scope that may be no better.
  const all = [...textsOf(true), ...textsOf(false), ...(established ? [established] : []), extent]
  const hasFix = report.fixes?.some(({ property }) => property === name)
  const evidence = all.slice(0, maxLines - 2 - Number(hasFix === true) - Number(diagnosis.trial !== undefined))
  return {
    names,
    ...(triedBound && { triedBound: triedBound.text }),
    ...(established && { established }),
    extent,
    evidence,
    ...diagnosis,
  }
}

/** The report with only these properties. */
export const reportAbout = (report: CheckReport, names: readonly string[]): CheckReport => ({
  ...report,
  properties: Object.fromEntries(names.map((name) => [name, report.properties[name]])),
})

export const linesOf = ({ evidence, cause, step, trial }: UnknownSummary): string[] => [
  ...evidence,
  cause,
  step,
  ...(trial ? [trial] : []),
]

function extentText(report: CheckReport, names: readonly string[]): string {
  const { limits } = report
  const found = foundText(report, names)
  // Whoever has interrupted the check says so: the cell, or the command.
  const ending = limits.flatMap(({ limit }) => (limit === 'cancelled' || limit === 'fingerprints' ? [] : limit)).at(-1)
  return ending ? `${found} ${limitName(ending)}.` : found
}

function foundText(report: CheckReport, names: readonly string[]): string {
  const searched = searchedText(report, names)
  const judged = situationOf(report, names[0]).hint('partlyJudged')?.states
  if (establishedAbout(report, names[0])) {
    if (judged === undefined) return l10n.t('Also searched {0}.', searched)
    if (judged === 0) return l10n.t('Also found {0}, but did not check liveness on them.', searched)
  }
  if (judged === 0) return l10n.t('Found {0}, but did not check liveness on them.', searched)
  if (judged) {
    const states = l10n.count(report.statistics.distinct, 'state')
    return l10n.t('No violation in the first {0} of {1}; the rest is not judged.', number(judged), states)
  }
  const goals = names.filter((name) => traitsOf(report.properties[name].kind).isGoal)
  if (names.length > 0 && goals.length === 0) return l10n.t('No violation in {0}.', searched)
  if (names.length > 0 && goals.length === names.length) return l10n.t('Not reached in {0}.', searched)
  return l10n.t('Searched {0}.', searched)
}

function searchedText(report: CheckReport, names: readonly string[]): string {
  const { hunt, distinct, depth, complete, outside } = report.statistics
  const states = l10n.count(distinct, 'state')
  if (hunt) return l10n.count(hunt.runs, 'run')
  if (situationOf(report, names[0]).hint('walks')) return l10n.t('random walks through {0}', states)
  if (complete && (outside > 0 || report.bounds)) return l10n.t('{0} inside the bound', states)
  return complete ? states : l10n.t('{0}, to depth {1}', states, number(depth))
}
