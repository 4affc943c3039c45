/** Reads the results of notebooks property by property, for the reporters. */

import type { FrontierProperty } from '../../../common/report/frontier.js'
import { outcomeOf } from '../../../common/report/outcome.js'
import type { PropertyReport } from '../../../common/report/report.js'
import type { SimulatedProperty } from '../../../common/report/simulation/simulation.js'
import { capital } from '../../../common/util/amounts.js'
import { countIn } from '../../../common/util/collections.js'
import { doubtFindings, isFlaw } from '../../../common/wording/doubt.js'
import { endlessText } from '../../../common/wording/estimate.js'
import { scopeNotes } from '../../../common/wording/scope.js'
import { verdictText } from '../../../common/wording/trace/reason.js'
import { linesOf, unknownSummaries } from '../../../common/wording/unknown/summary.js'
import { type FileCell, placeOf } from '../notebookFile.js'
import { type ErrorResult, type FinishedNotebook, type NotebookResult, outsideExercises } from '../result.js'
import type { Claim, ExaminedNotebook, Finding, Severity } from './finding.js'
import { type ReportedProperty, ReportPlaces } from './reportPlaces.js'

/** @param parts folder with the sources of the library's machines */
export function examined({ result: whole, cells }: FinishedNotebook, parts: string): ExaminedNotebook {
  const result = outsideExercises(whole)
  const places = new ReportPlaces(result.file, cells, parts)
  const doubts = doubtsIn(result, cells, places)
  return {
    file: result.file,
    seconds: result.seconds,
    ...(result.unfinishedCells && { cut: 'unfinished' }),
    ...(result.notRun && { cut: 'notRun' }),
    claims: numbered([...claimsOf(result, places), ...doubts.flatMap(({ claims }) => claims)]),
    errors: [
      ...result.errors.map((error) => findingOfError(error)),
      ...result.typeErrors.map((error) => findingOfError(error, 'warning')),
    ],
    notes: [...endlessIn(result, cells), ...doubts.flatMap(({ notes }) => notes)],
  }
}

/** For each doubt: a failed claim for each finding against `expect`, or else one that passes. The rest are notes. */
const doubtsIn = ({ file, doubts = [] }: NotebookResult, cells: readonly FileCell[], places: ReportPlaces) =>
  doubts.map((report) => {
    const { line, protocol, asExpected } = report
    const claims: Claim[] = asExpected ? [{ name: `${protocol} › doubt` }] : []
    const notes: Finding[] = []
    for (const { kind, label, name, text, at, isUnexpected, ...about } of doubtFindings(report)) {
      const { property, steps } = places.of({ line, protocol, ...about })
      const finding: Finding = {
        ...(at ? placeOf(at, file, cells) : property),
        rule: 'doubt',
        title: `${label} in “${protocol}”`,
        text: `${name}: ${text}`,
        steps,
        endsWrong: false,
        severity: isUnexpected ? 'error' : isFlaw(kind) ? 'warning' : 'note',
      }
      if (isUnexpected) claims.push({ name: `${protocol} › doubt › ${name}`, finding })
      else notes.push(finding)
    }
    return { claims, notes }
  })

/** Makes the names of claims unique. */
function numbered(claims: readonly Claim[]): Claim[] {
  const times = new Map<string, number>()
  return claims.map(({ name, ...claim }) => {
    const time = countIn(times, name)
    return { name: time > 1 ? `${name} (${time})` : name, ...claim }
  })
}

/** Lines where a value grows without end, if this left a verdict open. */
const endlessIn = ({ file, checks }: NotebookResult, cells: readonly FileCell[]): Finding[] =>
  checks.flatMap(({ asExpected, protocol, growing }) =>
    growing?.endless && growing.at && !asExpected
      ? {
          ...placeOf(growing.at, file, cells),
          rule: 'endless',
          severity: 'note',
          title: `“${protocol}” has no end`,
          text: endlessText(growing),
          steps: [],
          endsWrong: false,
        }
      : [],
  )

/** Verdict on a property in any kind of report. */
interface Judged extends ReportedProperty {
  /** Scenario of a simulation, or the subject of a regression test. */
  readonly scenario?: string
  /** The rows of a table share their properties, and often their lines, so a finding has to name its row. */
  readonly inTable?: true
  readonly asExpected: boolean
  /** True if a limit left the verdict open. */
  readonly isOpen: boolean
  /** The verdict as a verb phrase, such as "is violated". */
  readonly verdict: string
  /** Verdict that the notebook asks for. */
  readonly expected?: string
  readonly text: string
  readonly bounds?: PropertyReport['bounds']
  readonly notes?: PropertyReport['notes']
}

/** The claims of a notebook, in the order of its lines. */
function claimsOf(result: NotebookResult, places: ReportPlaces): Claim[] {
  return judgedIn(result)
    .sort((one, other) => one.line - other.line)
    .map((judged) => {
      const { protocol, scenario, property, asExpected, verdict } = judged
      const name = [protocol, scenario, property].filter((part) => part !== undefined).join(' › ')
      if (!asExpected) return { name, finding: findingOf(judged, places) }
      const notes = verdict === 'holds' ? scopeNotes(judged).join('; ') : ''
      return notes ? { name, bounded: `holds${judged.notes ? ':' : ''} ${notes}` } : { name }
    })
}

const rules: { readonly [verdict: string]: string } = { 'is violated': 'violated', 'is vacuous': 'untested' }

function findingOf(judged: Judged, places: ReportPlaces): Finding {
  const { protocol, property, isOpen, verdict, expected, trace } = judged
  const { property: place, steps } = places.of(judged)
  const row = judged.inTable && property !== undefined ? ` of “${protocol}”` : ''
  return {
    ...place,
    rule: isOpen ? 'unknown' : (rules[verdict] ?? 'unexpected'),
    severity: 'error',
    title: `“${property ?? protocol}”${row} ${verdict}${expected ? `; expected: ${expected}` : ''}`,
    text: verdictText(judged),
    steps,
    endsWrong: trace?.purpose === 'violation' && trace.loop === undefined && steps.length > 0,
  }
}

export const findingOfError = ({ name, message, ...place }: ErrorResult, severity: Severity = 'error'): Finding => ({
  ...place,
  rule: name,
  severity,
  title: name,
  text: message,
  steps: [],
  endsWrong: false,
})

const judgedIn = ({ checks, frontiers, simulations, sweeps }: NotebookResult): Judged[] => [
  ...checks.flatMap((check): Judged[] => {
    const { line, protocol, properties, asExpected, inTable, regression } = check
    const summaries = unknownSummaries(check)
    const judged = Object.entries<PropertyReport>(properties).map(([property, report]) => {
      const outcome = outcomeOf(report)
      const lines =
        outcome === 'vacuous'
          ? [`${capital(scopeNotes(report).join('; '))}.`, report.text]
          : summaries.filter(({ names }) => names.includes(property)).flatMap(linesOf)
      return {
        line,
        protocol,
        property,
        inTable,
        ...(regression !== undefined && { scenario: `regression test of “${regression}”` }),
        ...report,
        text: lines.join(' ') || report.text,
        isOpen: outcome === 'unknown',
        verdict: outcome === 'holds' ? 'holds' : `is ${outcome}`,
      }
    })
    if (judged.length > 0) return judged
    const text = summaries.flatMap(linesOf).join(' ')
    return [{ line, protocol, asExpected, isOpen: !asExpected, verdict: 'is not explored completely', text }]
  }),
  ...frontiers.flatMap(({ line, protocol, properties }) =>
    Object.entries<FrontierProperty>(properties).map(
      ([property, { asExpected, unknown, text, minimal, mayBeVacuous }]) => ({
        line,
        protocol,
        property,
        asExpected,
        text,
        isOpen: unknown.length > 0,
        verdict:
          unknown.length > 0
            ? 'is unknown for some budgets'
            : mayBeVacuous
              ? 'is vacuous'
              : 'breaks with other budgets than expected',
        ...(minimal[0] && { trace: minimal[0].trace }),
      }),
    ),
  ),
  ...simulations.flatMap(({ line, protocol, scenario, properties }) =>
    Object.entries<SimulatedProperty>(properties).map(([property, { judgement, causes, ...report }]) => ({
      line,
      protocol,
      property,
      ...report,
      ...(scenario !== undefined && { scenario }),
      isOpen: judgement === 'not judged',
      verdict: `is ${judgement}`,
      ...(causes[0]?.trace && { trace: causes[0].trace }),
    })),
  ),
  ...sweeps.flatMap(({ line, protocol, parameter, points }) =>
    points.flatMap(({ label, expectations = {} }) =>
      Object.entries(expectations).map(([property, { judgement, ...report }]) => ({
        line,
        protocol,
        property,
        ...report,
        scenario: `${parameter} ${label}`,
        isOpen: judgement === 'not judged',
        verdict: `is ${judgement}`,
      })),
    ),
  ),
]
