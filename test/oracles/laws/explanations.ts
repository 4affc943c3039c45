/**
 * Every word beside a counterexample is true, in checks and in simulated runs with partitions and crashes. Each row has
 * the node and the step of the trace, each quotation occurs in the source, each value is what its step saw, and no
 * step that is named is folded. Each trial has a protocol of the usual generator, which has every feature, and a random
 * program, whose steps can be observed without the engine.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { nodesOf, type Protocol, type TimedFault, uniform } from '../../../protocols/model/index.js'
import { actsOn } from '../../../server/common/report/trace/actions.js'
import { isShown } from '../../../server/common/report/trace/shownSteps.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { plainLayout } from '../../../server/common/text/style.js'
import { traceText } from '../../../server/common/text/trace.js'
import { conditionsByStep } from '../../../server/common/wording/trace/conditions.js'
import { Random } from '../../../server/engine/search/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'
import { protocolSpec } from './random/drawProtocols.js'
import { programOf, protocolOfProgram } from './random/programs.js'
import { protocolOf } from './random/protocols.js'
import { forSimulation } from './runsAreRuns.js'
import { checked, type Law, unlessRefused } from './support/law.js'
import { assertQuoted, assertStated, type Count } from './support/quotations.js'
import { assertRules } from './support/rules.js'
import { observerOf } from './support/seenValues.js'

const folder = new URL('../../../../test/oracles/laws/random/', import.meta.url)
const sourceOfMachines = fs
  .readdirSync(folder)
  .map((file) => fs.readFileSync(new URL(file, folder), 'utf8'))
  .join('\n')

/** Cuts, heals, a slow node and a crash, all early enough to come before the steps that are listed. */
function timelineOf(protocol: Protocol, random: Random): TimedFault[] {
  const ids = nodesOf(protocol).map(({ id }) => id)
  const any = () => ids[random.below(ids.length)]
  const [cut, crash, node, from] = [random.below(30), 1 + random.below(90), any(), any()]
  const links = ids.flatMap((to) => (to === from ? [] : [[from, to] as const]))
  const faults: TimedFault[] = [
    { at: cut, fault: 'cut', id: 'cut', links },
    { at: cut + 1 + random.below(40), fault: 'heal' },
    { at: random.below(40), fault: 'slow', node: any(), factor: 2 },
    { at: crash, fault: 'crash', node },
    { at: crash + 1 + random.below(30), fault: 'restart', node },
  ]
  return faults.sort((one, other) => one.at - other.at)
}

/** The counterexamples of a check, and of a simulation that may be shrunk. */
async function tracesOf(inCheck: Protocol, inRun: Protocol, seed: number, states: number): Promise<Trace[]> {
  const random = new Random(seed)
  const report = await checked(inCheck, { states })
  const world = { seed, duration: 500, liveness: 250, timeline: timelineOf(inRun, random), threads: 1, stop: false }
  const effort = { shrink: random.below(3) === 0 ? 2000 : 0, shortest: random.below(4) === 0 ? states : 0 }
  const network = { latency: uniform(1, 10) }
  const simulation = await unlessRefused(() => simulate(inRun, { ...world, ...effort, network, metrics: false }))
  return [
    ...Object.values(report?.properties ?? {}),
    ...Object.values(simulation?.properties ?? {}).flatMap(({ causes }) => causes),
  ].flatMap(({ trace }) => (trace?.purpose === 'violation' ? trace : []))
}

/** Each text about the code of a step, with the number of that step. */
const claimsOf = (trace: Trace): (readonly [step: number, text: string])[] => [
  ...conditionsByStep(trace).flatMap(({ step, conditions }) => conditions.map(({ text }) => [step, text] as const)),
  ...(trace.rules ?? []).flatMap(({ step, note }) => (note ? [[step, note] as const] : [])),
  ...trace.steps.flatMap(({ refusal, condition = refusal }, index) =>
    condition ? [[index + 1, condition.text] as const] : [],
  ),
]

function assertOwnSteps(trace: Trace, count: Count): void {
  const { steps, conditions = [], rules = [], reasonSteps = [], blame, stall } = trace
  const isWorld = steps.map(({ action, time }) => time !== undefined && /partition|heal|event/.test(action.type))
  for (const { step, node } of conditions) assert.equal(node, actsOn(steps[step - 1].action), `row ${step}`)
  const rows = conditionsByStep(trace)
  for (const { step, subject, conditions: own } of rows) {
    const { action } = steps[step - 1]
    assert.equal(subject.split(/[ ,]/)[0], actsOn(action), `row ${step} is about another node`)
    for (const { text } of own) if (text.startsWith('crashes')) assert.equal(action.type, 'crash', `row ${step}`)
    count(isWorld.slice(0, step).includes(true) ? 'a row after a cut' : 'a row')
    if (action.type === 'crash') count('a listed crash')
  }
  const named = [...rows, ...rules].map(({ step }) => step)
  const judged = steps.flatMap((each, index) => (each.judged ? index + 1 : []))
  for (const step of [...named, ...judged, ...reasonSteps, ...(blame?.steps ?? [])])
    assert.ok(isShown(trace, step), `step ${step} is named, but folded`)
  if (rows.length > 0 && steps.some((_, index) => !isShown(trace, index + 1)))
    count(trace.simulated ? 'a folded simulation' : 'a folded check')
  const sentences = [trace.reason, stall?.text, ...rules.map(({ text }) => text)].join(' ')
  for (const [claim, node, step] of sentences.matchAll(/(\w+) crashes \(step (\d+)/g))
    assert.deepEqual(steps[Number(step) - 1 - (trace.part?.before ?? 0)].action, { type: 'crash', node }, claim)
  for (const [claim, step, node] of sentences.matchAll(/progress is in step (\d+)[^,]*(?:, at [^,]*)?, where (\w+)/g))
    assert.ok(steps[Number(step) - 1 - (trace.part?.before ?? 0)].changes[node], claim)
  for (const { invoked, responded = invoked } of trace.operations ?? [])
    for (const step of [invoked, responded])
      assert.ok(step === 0 || steps[step - 1].observed.length > 0, `step ${step}`)
}

function verifyEach(
  traces: readonly Trace[],
  count: Count,
  source: string,
  assertValues: (trace: Trace) => void,
): void {
  for (const trace of traces)
    try {
      assertOwnSteps(trace, count)
      for (const [, text] of claimsOf(trace)) assertQuoted(text, source, count)
      assertValues(trace)
      count(trace.simulated ? 'a simulated run' : 'a checked run')
    } catch (error) {
      const program = source === sourceOfMachines ? '' : `\n${source}`
      throw new Error(`${error}\n${traceText(trace, plainLayout)}${program}`, { cause: error })
    }
}

/** @returns the number of counterexamples */
async function verifyProgram(seed: number, count: Count): Promise<number> {
  const source = programOf(seed)
  const protocol = protocolOfProgram(source, seed)
  const traces = await tracesOf(protocol, protocol, seed, 400)
  const seenIn = observerOf(source)
  verifyEach(traces, count, source, (trace) => {
    for (const [step, text] of claimsOf(trace)) {
      const isCrash = trace.steps[step - 1].action.type === 'crash'
      assertStated(text, trace, step, isCrash ? [] : seenIn(trace, step), count)
    }
    for (const { text, place } of trace.conditions ?? []) {
      const line = /:(\d+):\d+$/.exec(place?.text ?? '')?.[1]
      if (line) assertQuoted(text, source.split('\n')[Number(line) - 1], () => count('a line'))
    }
  })
  return traces.length
}

export const explanations: Law = {
  protocols: protocolSpec,
  async verify({ spec, choice }, count = () => {}) {
    const both = await unlessRefused(async () => [protocolOf(spec), protocolOf(forSimulation(spec))])
    const traces = both ? await tracesOf(both[0], both[1], choice, 150) : []
    verifyEach(traces, count, sourceOfMachines, assertRules)
    return traces.length + (await verifyProgram(choice, count)) > 0 ? 'a counterexample' : undefined
  },
}
