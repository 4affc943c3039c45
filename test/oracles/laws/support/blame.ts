/** What a counterexample blames and folds, judged by a check and by the explorer instead of its own experiments. */
import assert from 'node:assert/strict'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import { nodesAfter } from '../../../../server/common/report/trace/presentState.js'
import { isAlwaysShown, isShown } from '../../../../server/common/report/trace/shownSteps.js'
import type { Trace, TraceStep, TraceTiming } from '../../../../server/common/report/trace/trace.js'
import { deviationsOf } from '../../../../server/common/wording/trace/deviations.js'
import { inTask } from '../../../../server/engine/confinement/index.js'
import { Walk } from '../../../../server/tools/explorer/walk.js'
import { type ProtocolSpec, protocolOf } from '../random/protocols.js'
import { checked } from './law.js'

const maxDeliveries = 30

export async function assertBlame(trace: Trace, spec: ProtocolSpec): Promise<void> {
  const { blame, property, steps } = trace
  if (!blame) return
  assert.deepEqual(
    deviationsOf(trace).map(({ step }) => step),
    blame.steps,
  )
  const lostIn = ({ action }: TraceStep) => {
    const { type, from, to } = (action.type === 'lose' && messagesOf(trace).get(action.message)) || {}
    return type && `${type} ${from} ${to}`
  }
  const repeatsLoss = (step: TraceStep, index: number) =>
    lostIn(step) && steps.map(lostIn).indexOf(lostIn(step)) < index
  const isDue = (step: TraceStep, index: number) => step.judged || (isAlwaysShown(step) && !repeatsLoss(step, index))
  for (const step of [...blame.steps, ...steps.flatMap((each, index) => (isDue(each, index) ? index + 1 : []))])
    assert.ok(isShown(trace, step), `step ${step} of "${property}" is folded`)
  for (const step of blame.steps) assert.ok(!('byCrash' in steps[step - 1].action), `step ${step} follows from a crash`)
  for (const timing of blame.timings ?? []) assertTiming(trace, timing, spec)
  if (blame.inputs) {
    const whole = protocolOf(spec)
    const report = await checked(whole.with({ faults: { crash: { max: 0 } }, network: { loss: { max: 0 } } }))
    assert.notEqual(report?.properties[property]?.verdict, 'holds', `"${property}" needs a fault`)
  }
  for (const { step, late } of deviationsOf(trace))
    if (late.length === 0 && steps[step - 1].action.type === 'crash')
      await inTask(() => assertGoneWithout(trace, spec, step))
}

/** The durations are read off the trace: a shorter timer is pending, or the ticks add up to more than the timing promises. */
function assertTiming(trace: Trace, { step, ms, beats }: TraceTiming, spec: ProtocolSpec): void {
  const { action } = trace.steps[step - 1]
  if (beats) {
    assert.ok(action.type === 'timer' && beats.ms < ms, `step ${step} beats no shorter timer`)
    assert.notDeepEqual(nodesAfter(trace, step - 1)[beats.node].timers, [])
    return
  }
  const message = messagesOf(trace).get(Object(action).message)!
  const sending = trace.steps.findIndex(({ sent }) => sent.some(({ id }) => id === message.id))
  const ticks = trace.steps.slice(sending + 1, step).map(({ action }) => Object(action).milliseconds ?? 0)
  assert.equal(message.lateFor, step)
  assert.equal(
    ms,
    ticks.reduce((sum, each) => sum + each, 0),
  )
  assert.ok(ms > (Object(spec.timing).delta ?? 0), `${message.id} is in time`)
}

/**
 * The fault-free schedule begins by delivering the messages in flight, the oldest first. That must not violate the
 * property.
 */
function assertGoneWithout(trace: Trace, spec: ProtocolSpec, step: number): void {
  const { walk } = Walk.following(protocolOf(spec), trace, step - 1)
  for (let count = 0; count < maxDeliveries; count++) {
    const [possible, ids] = [walk.enabled(), [...messagesOf(walk.trace()).keys()]]
    const deliveries = ids.map((id) =>
      possible.filter(
        ({ step: { action }, outside }) => action.type === 'deliver' && action.message === id && !outside,
      ),
    )
    const [oldest, ...outcomes] = deliveries.find(({ length }) => length > 0) ?? []
    if (!oldest || outcomes.length > 0) return
    assert.ok(!oldest.violates.includes(trace.property), `"${trace.property}" is violated without step ${step}`)
    walk.choose(possible.indexOf(oldest))
  }
}
