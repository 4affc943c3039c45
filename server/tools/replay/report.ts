/** The report of `replay` and `conforms`: a check of one run. */

import { type Property, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import { type CheckReport, type PropertyReport, unknownVacuity, type Verdict } from '../../common/report/report.js'
import { assuming } from '../../common/wording/assumptions.js'
import { assumptionsOf, overallVerdict, sentenceOf } from '../../engine/checker/index.js'
import { now, substitutionsOf } from '../../engine/confinement/index.js'
import type { Followed, FollowedRun, TakenStep } from '../../engine/following/index.js'
import type { StateSpace } from '../../engine/properties/index.js'
import { isSameAction } from '../../engine/semantics/index.js'
import { answersFit, type Written } from './claims.js'
import type { LoggedStep } from './logSteps.js'
import { traceSteps, withPlaces } from './runTrace.js'
import { inSlices } from './slices.js'

export interface JudgedRun {
  readonly protocol: Protocol
  /** Name of the verdict on the run itself. */
  readonly name: Written['name']
  readonly expect: { readonly [name: string]: Verdict | undefined }
  /** Verdicts on the run, without regard to what is expected. */
  readonly properties: { readonly [name: string]: PropertyReport }
  readonly states: StateSpace
  /** Number of states of the run. */
  readonly depth: number
  /** Moment at which the work began. */
  readonly started: number
}

export function reportOf(run: JudgedRun): CheckReport {
  const { protocol, states, depth, started } = run
  const properties = compared(run)
  // An `unknown` verdict on the consistency models does not affect the overall verdict.
  const verdicts = Object.entries(properties).flatMap(([name, { verdict }]) =>
    name === answersFit && verdict === 'unknown' ? [] : [verdict],
  )
  return {
    type: 'check',
    version: 1,
    protocol: protocol.name,
    ...assuming([...assumptionsOf(protocol), ...substitutionsOf(states.model)]),
    verdict: overallVerdict(verdicts, true),
    asExpected: Object.values(properties).every(({ asExpected }) => asExpected),
    properties,
    statistics: {
      distinct: states.states.size,
      generated: states.states.size,
      depth,
      seconds: (now() - started) / 1000,
      memoryBytes: states.bytes,
      outside: 0,
      missProbability: 0,
      localSteps: states.model.localStates.computed,
      configurations: states.configurations.size,
      complete: false,
    },
    limits: [],
    vacuity: unknownVacuity,
  }
}

/** Compares the verdicts with those that the author expects. */
function compared({ states, name: judgedName, expect, properties: given }: JudgedRun) {
  // The model's protocol also has the implied property.
  const { protocol } = states.model
  const properties: { [name: string]: PropertyReport } = { ...given }
  for (const [name, verdict] of Object.entries(expect)) {
    if (name !== judgedName && !(name in protocol.properties))
      throw new ProtocolError(`expect names the property "${name}", which "${protocol.name}" does not have.`)
    if (verdict === undefined) continue
    const { kind } = name === judgedName ? { kind: 'run' as const } : protocol.properties[name]
    const text = 'This run does not violate it; others may.'
    const found = properties[name] ?? { kind, verdict: 'unknown', text, asExpected: false }
    properties[name] = { ...found, expected: verdict, asExpected: found.verdict === verdict }
  }
  return properties
}

/** Safety properties that a run violates. */
export async function violationsOf(
  { file, signal, earlier }: Written,
  states: StateSpace,
  entries: readonly LoggedStep[],
  steps: readonly TakenStep[],
  findings = states.findings,
): Promise<Record<string, PropertyReport>> {
  const found: Record<string, PropertyReport> = {}
  for (const finding of findings) {
    const { kind } = states.model.protocol.properties[finding.property] as Property<never>
    if (traitsOf(kind).isGoal || finding.property in found) continue
    const end = finding.last
      ? steps.findIndex(({ from, action }) => from === finding.state && isSameAction(action, finding.last!)) + 1
      : lengthTo(steps, finding.state)
    const caption = { purpose: 'violation' as const, property: finding.property, text: sentenceOf(states, finding) }
    const path = steps.slice(0, end)
    const trace = await inSlices(traceSteps(states, file ? withPlaces(path, entries) : path, caption, earlier), signal)
    const { text } = kind === 'noUnhandledError' ? trace : caption
    const entry = path.findLast((step) => step.entry !== undefined)?.entry
    const place = file && entry !== undefined ? `${entries[entry].place} of ${file}` : `step ${end}`
    found[finding.property] = {
      kind,
      verdict: 'violated',
      text: end > 0 ? `${text} This is the case after ${place}.` : text,
      trace,
      asExpected: false,
    }
  }
  return found
}

/** Safety properties that the judged run does not violate, but another run that fits the same entries does. */
export async function otherViolationsOf(
  written: Written,
  runs: Followed,
  entries: readonly LoggedStep[],
): Promise<Record<string, PropertyReport>> {
  const { states } = runs
  const judged = runs.run()
  const shown: { run: FollowedRun; findings: StateSpace['findings'] }[] = []
  function* judgeParts() {
    const seen = new Set(judged.steps.map(({ action }) => action))
    for (const { is, state, step, run } of runs.parts()) {
      const known = states.findings.length
      if (is === 'start' && state !== judged.start) states.judgeStart(state)
      if (step && !seen.has(step.action)) states.judgeMove(step.from, step.action, state)
      if (is === 'end') states.judgeEnd(state)
      if (states.findings.length > known) shown.push({ run: run(), findings: states.findings.slice(known) })
      yield
    }
  }
  await inSlices(judgeParts(), written.signal)
  const found: Record<string, PropertyReport> = {}
  const note = `Several runs fit the ${written.file ? 'log' : 'steps'}, and this is one of them.`
  for (const { run, findings } of shown) {
    states.start = run.start
    for (const [name, report] of Object.entries(await violationsOf(written, states, entries, run.steps, findings)))
      found[name] ??= { ...report, text: `${report.text} ${note}` }
  }
  return found
}

/** Number of steps before the first visit of a state. */
function lengthTo(steps: readonly TakenStep[], state: number): number {
  const at = steps.findIndex(({ from }) => from === state)
  return at < 0 ? steps.length : at
}
