/** Law 4: counterexamples replay in the order shown, what they blame matters, and their loops are fair. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol, RunStep } from '../../../protocols/model/index.js'
import { jsonlOf, recordedStart, recordedSteps } from '../../../server/common/exchange/recorded.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { messagesOf } from '../../../server/common/report/trace/actions.js'
import { nodesAfter } from '../../../server/common/report/trace/presentState.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { inTask } from '../../../server/engine/confinement/index.js'
import { conforms } from '../../../server/features/logs/conforms.js'
import { readLog } from '../../../server/features/logs/formats/readLog.js'
import { Walk } from '../../../server/tools/explorer/walk.js'
import { replay } from '../../../server/tools/replay/index.js'
import { fromJson } from '../reference/replay.js'
import { protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertBlame } from './support/blame.js'
import { runRegressionCell } from './support/cells.js'
import { assertFair } from './support/fairLoops.js'
import { checked, isShownByRun, type Law } from './support/law.js'
import { loopFinders } from './support/probes.js'
import { assertRules } from './support/rules.js'

/** The steps of a trace with its loop twice. Times and terms may differ the second time, so it names only types. */
export function stepsOf(trace: Trace): RunStep[] {
  const steps = recordedSteps(trace).map(({ milliseconds: _, ...step }) => fromJson(step) as Record<string, unknown>)
  const again = steps
    .slice(trace.loop ?? steps.length)
    .map(({ context: _, ...step }) =>
      Object.fromEntries(Object.entries(step).map(([key, value]) => [key, (value as { type?: string }).type ?? value])),
    )
  const { nodes, isOneOfTooMany } = trace.initial
  const starts = isOneOfTooMany ? Object.keys(nodes).map((id) => fromJson(recordedStart(id, nodes[id]))) : []
  return [...starts, ...steps, ...again] as unknown as RunStep[]
}

/** The protocol with the tick of a trace, which may be finer than the protocol's. */
export const withTickOf = ({ tick }: Trace, spec: ProtocolSpec): ProtocolSpec =>
  tick && spec.timing.kind !== 'asynchronous' ? { ...spec, timing: { ...spec.timing, tick } } : spec

/** Asserts that the steps can be taken, and that they violate the property if a finite run can. */
function assertShown({ properties }: CheckReport, trace: Trace, how: string): void {
  const { property, purpose, loop, trap } = trace
  const run = Object.values(properties).find((each) => each.kind === 'run')!
  assert.equal(run.verdict, 'holds', `${how} of "${property}" is no run: ${run.text}`)
  if (purpose === 'violation' && loop === undefined && !trap)
    assert.equal(properties[property]?.verdict, 'violated', `${how} of "${property}" does not violate it`)
}

export async function assertReplays(trace: Trace, protocol: Protocol): Promise<void> {
  assertShown(await replay(protocol, stepsOf(trace), { tick: trace.tick }), trace, 'the trace')
  const regression = await runRegressionCell(trace, protocol)
  assertShown(regression, trace, 'the regression cell')
  if (trace.purpose === 'violation')
    assert.equal(regression.asExpected, false, `the regression cell of "${trace.property}" passes with the bug`)
  const exported = readLog(jsonlOf(trace), 'trace.jsonl')
  assertShown(await conforms(protocol, exported, { hidden: [] }), trace, 'the export')
  const { taken } = await inTask(() => Walk.following(protocol, trace))
  assert.equal(taken, trace.steps.length, `the debugger does not follow the trace of "${trace.property}"`)
}

/** A late message is under way when its receiver takes the step that it misses, and sooner it changes the run. */
async function assertLateness(trace: Trace, protocol: Protocol): Promise<void> {
  const { steps, property, loop, trap, tick } = trace
  for (const { id: message, lateFor: misses } of messagesOf(trace).values()) {
    if (!misses) continue
    const before = [trace.initial, ...steps].slice(0, misses).flatMap(({ sent }) => sent)
    const { action } = steps[misses - 1]
    assert.ok(before.some(({ id }) => id === message))
    if (trace.blame?.timings?.some(({ step }) => step === misses)) continue
    // A timeout may also wait for what follows from the message.
    if (action.type === 'timer' && messagesOf(trace).get(message)!.to !== action.node) continue
    assert.equal(messagesOf(trace).get(message)!.to, Object(action).node)
    const arrival = steps.findIndex(({ action }) => Object(action).message === message)
    if (arrival < 0) continue
    assert.ok(arrival >= misses, `${message} is not late for step ${misses} of "${property}"`)
    if (loop !== undefined || trap) continue
    const sooner = steps.toSpliced(arrival, 1).toSpliced(misses - 1, 0, steps[arrival])
    const { properties } = await replay(protocol, stepsOf({ ...trace, steps: sooner }), { tick })
    const isRun = Object.values(properties).some(({ kind, verdict }) => kind === 'run' && verdict === 'holds')
    const again = properties[property]?.trace
    const endOf = (each: Trace) => [nodesAfter(each, steps.length), each.steps.length]
    if (isRun && again)
      assert.notDeepEqual(endOf(again), endOf(trace), `"${property}" does not need ${message} to be late`)
  }
}

export const counterexamples: Law = {
  protocols: fc
    .tuple(protocolSpec, fc.constantFrom(...loopFinders))
    .map(([spec, finder]) => ({ ...spec, properties: [...spec.properties, finder] })),
  async verify({ spec }) {
    const report = await checked(protocolOf(spec))
    let compared: string | undefined
    for (const [name, property] of Object.entries(report?.properties ?? {})) {
      const { trace, kind } = property
      // That each state is entered takes a run for each, and the report shows none.
      assert.equal(
        trace !== undefined,
        isShownByRun(property) && kind !== 'noUnreachableState',
        `"${name}" is ${property.verdict}`,
      )
      if (!trace) continue
      const isFailure = ['always', 'noUnhandledError', 'noDeadlock', 'quiescent'].includes(kind)
      const full = isFailure ? await checked(protocolOf(spec), { everyFailure: true }) : undefined
      for (const each of [trace, ...(full?.properties[name]?.otherTraces ?? [])])
        await assertReplays(each, protocolOf(spec))
      await assertLateness(trace, protocolOf(spec))
      await assertBlame(trace, spec)
      assertRules(trace)
      if (trace.loop !== undefined) {
        assertFair(trace, spec, { ...spec.fairness, ...spec.properties[Number.parseInt(name, 10)]!.fairness })
        compared = 'a loop'
      }
      compared ??= 'a run'
    }
    return compared
  },
}
