/**
 * `from` only takes runs away, and keeps all that begin with its steps. So it shows no new violation, hides none whose
 * trace begins with these steps, and a simulation from there stays among the states that the check sees. Steps that fit
 * several runs stand for each of them, with its own past.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { RunStep } from '../../../protocols/model/index.js'
import { recordedSteps } from '../../../server/common/exchange/recorded.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { withOnlyProperties as withOnly } from '../../../server/engine/checker/attempts/attempt.js'
import type { CheckOptions } from '../../../server/engine/checker/index.js'
import { inTask } from '../../../server/engine/confinement/index.js'
import { startingFrom } from '../../../server/engine/following/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'
import { fromJson } from '../reference/replay.js'
import { assertReplays } from './counterexamples.js'
import { searchOptions } from './neutralOptions.js'
import { protocolSpec } from './random/drawProtocols.js'
import type { Claim, PropertySpec } from './random/properties.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { forSimulation } from './runsAreRuns.js'
import { ambiguousSteps } from './support/ambiguousSteps.js'
import { resumed } from './support/checkpoints.js'
import { assertNothingHidden, checked, deniesRun, type Law, pick, unlessRefused } from './support/law.js'
import { aimedAt, loopFinders, missingFrom, watched } from './support/probes.js'

const firstSteps = (trace: Trace, count: number): Trace => ({ ...trace, steps: trace.steps.slice(0, count) })

/** A trace to one of the states that a check sees. */
export async function someTrace(spec: ProtocolSpec, choice: number): Promise<Trace | undefined> {
  const { protocol, seen } = watched({ ...spec, properties: [] })
  if (!(await checked(protocol))) return undefined
  const aimed = await checked(
    protocolOf({ ...spec, properties: [aimedAt('always', [[...seen][choice % seen.size]!])] }),
  )
  return Object.values(aimed?.properties ?? {})[0]?.trace
}

async function assertOnlyRealRuns(spec: ProtocolSpec, whole: CheckReport, report: CheckReport): Promise<void> {
  assertNothingHidden(report, whole, 'without `from`')
  for (const { trace } of Object.values(report.properties)) if (trace) await assertReplays(trace, protocolOf(spec))
}

const ways: Record<string, CheckOptions> = Object.fromEntries(
  ['depth-first', 'fingerprints', 'every failure', 'verified reductions', 'partial order', 'a hunt'].map((name) => [
    name,
    searchOptions[name]!,
  ]),
)

async function fromOwnTrace(spec: ProtocolSpec, choice: number): Promise<string | undefined> {
  const whole = await checked(protocolOf(spec))
  const traces = Object.values(whole?.properties ?? {}).flatMap(({ trace }) => (trace?.steps.length ? trace : []))
  const trace = traces[choice % traces.length]
  if (!whole || !trace) return undefined
  // The last step may be what violates the property.
  const first = firstSteps(trace, (choice >> 3) % (trace.steps.length + (trace.loop === undefined ? 0 : 1)))
  const written = recordedSteps(first).map(({ milliseconds: _, ...step }) => fromJson(step) as RunStep)
  const from = choice % 3 === 0 && written.length > 0 ? { from: written, tick: trace.tick } : { from: first }
  const own = protocolOf(spec)
  const only = Object.keys(own.properties).filter((name) => own.properties[name]!.kind !== 'noUnreachableState')
  const report = await checked(own, { ...from, only })
  if (!report) return undefined
  assert.ok(report.assumed!.some(({ kind }) => kind === 'from'))
  await assertOnlyRealRuns(spec, whole, report)
  const isOwn = (name: string) => name === trace.property
  assertNothingHidden(whole, report, `from step ${first.steps.length} of its trace`, isOwn)
  const [way, options] = pick({ ...ways, 'a checkpoint': {} }, choice >> 6)!
  const other =
    way === 'a checkpoint'
      ? await resumed(
          await inTask(() => startingFrom(withOnly(own, only), from)),
          report.statistics.distinct >> 1,
          () => protocolOf(spec),
          { ...from, only },
        )
      : await checked(own, { ...from, ...options, only: only.includes(trace.property) ? [trace.property] : only })
  if (other) {
    await assertOnlyRealRuns(spec, whole, other)
    assertNothingHidden(report, other, `with ${way}`)
    assertNothingHidden(other, report, `without ${way}`)
  }
  return 'a check'
}

async function simulated(drawn: ProtocolSpec, choice: number): Promise<string | undefined> {
  const properties = drawn.properties.filter(({ kind }) => kind !== 'noUnreachableState')
  const spec = forSimulation({ ...drawn, properties })
  const from = await someTrace(spec, choice)
  if (!from) return undefined
  const [inCheck, inRuns] = [watched(spec), watched(spec)]
  const report = await checked(inCheck.protocol, { from })
  if (!report?.statistics.complete) return undefined
  const options = { from, seed: choice, runs: 3, duration: 400, threads: 1, shortest: 0, stop: false, metrics: false }
  const simulation = await unlessRefused(() => simulate(inRuns.protocol, options))
  if (!simulation) return undefined
  for (const [name, { judgement, text }] of Object.entries(simulation.properties)) {
    const isShown = judgement === 'violated' || judgement === 'reached'
    assert.ok(!(isShown && deniesRun(report.properties[name]!)), `only a simulation says of "${name}": ${text}`)
  }
  const summary = missingFrom(inCheck.seen, inRuns.seen)
  const aimed =
    summary === undefined
      ? undefined
      : await checked(protocolOf({ ...spec, properties: [aimedAt('always', [summary])] }), { from })
  assert.notEqual(aimed?.verdict, 'holds', `a simulation reached ${summary}, but the check does not`)
  return 'a simulation'
}

/** Properties that ask whether a run has passed a state: one is owed forever if it has, the other if it has not. */
const aboutPast = (summary: string): PropertySpec[] => {
  const passes: Claim = { not: false, of: 'summary', among: [summary] }
  const never: Claim = { not: false, of: 'summary', among: [] }
  return [
    { kind: 'leadsTo', claim: passes, other: never },
    { kind: 'eventually', claim: passes, other: never },
  ]
}

async function fromSeveralRuns(drawn: ProtocolSpec, choice: number): Promise<string | undefined> {
  const ambiguous = await unlessRefused(() => inTask(() => ambiguousSteps(drawn, choice)))
  if (!ambiguous) return undefined
  const { steps, runs, apart } = ambiguous
  const own = drawn.properties.filter(({ kind }) => kind !== 'noUnreachableState')
  const spec = { ...drawn, properties: [...own, ...aboutPast(apart[(choice >> 4) % apart.length]!)] }
  const report = await checked(protocolOf(spec), { from: steps })
  if (!report) return undefined
  for (const from of runs) {
    const ofOne = await checked(protocolOf(spec), { from })
    if (ofOne) assertNothingHidden(ofOne, report, `from ${JSON.stringify(steps)}, which fit this run`)
  }
  // A run that has only borrowed the debt of another one does not violate the property.
  for (const [name, { kind, trace }] of Object.entries(report.properties)) {
    if (!trace || (kind !== 'leadsTo' && kind !== 'eventually')) continue
    const again = await checked(protocolOf(spec), { from: trace, only: [name] })
    if (again) assertNothingHidden(report, again, 'from the end of its own counterexample', (each) => each === name)
  }
  return 'several runs'
}

export const from: Law = {
  protocols: fc
    .tuple(protocolSpec, fc.constantFrom(...loopFinders))
    .map(([spec, finder]) => ({ ...spec, properties: [...spec.properties, finder] })),
  async verify({ spec, choice }) {
    const ofOneRun = await (choice % 4 === 0 ? simulated : fromOwnTrace)(spec, choice >> 2)
    const ofSeveral = await fromSeveralRuns(spec, choice >> 2)
    return ofOneRun && ofSeveral ? `${ofOneRun}, and ${ofSeveral}` : ofOneRun
  },
}
