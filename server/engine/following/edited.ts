/** Takes the steps of a counterexample in a protocol that has been edited since, as far as they are still possible. */
import { isDeepStrictEqual } from 'node:util'
import type { Protocol } from '../../../protocols/model/index.js'
import { messagesOf, writtenStep } from '../../common/report/trace/actions.js'
import type { Trace, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { runToEnd } from '../../common/util/collections.js'
import { unordered } from '../../common/wording/trace/parting.js'
import { StateSpace, withImpliedProperty } from '../properties/index.js'
import { type CodedAction, Model, withNumbersOf, withTick } from '../semantics/index.js'
import { lanesOf } from '../traces/index.js'
import { Replay, withStepConditions } from '../traces/writer.js'
import { candidatesFor, type GivenRun } from './alongTrace.js'
import { narrowStartsToTraces, startsOf } from './likeTrace.js'
import { asGivenRun, asRunStep, nearestRun } from './nearest.js'

export interface EditedRun {
  /** The steps that were possible. Those that were not are left out. */
  readonly after: Trace
  /** Number of first steps that were all possible. */
  readonly same: number
  /** Do the steps violate the property? They alone violate no liveness property. */
  readonly isViolation: boolean
}

/** A search follows, which finds a bug that is further from the old one. */
const maxWorkBeforeCheck = 500

type Messages = ReadonlyMap<string, TraceMessage>

interface Candidate {
  readonly coded: CodedAction
  readonly to: number
  readonly replay: Replay
  readonly step: TraceStep
}

/** A bound is no fix, so the run may leave `within`. @throws ProtocolError if the edited code fails in the run */
export function followInEdited(edited: Protocol, before: Trace): EditedRun {
  const { property } = before
  const model = modelFor(edited, before)
  narrowStartsToTraces(model, [before])
  const space = new StateSpace(model)
  const [start] = startsOf(before, space, property)
  const first = new Replay(space, property)
  const initial = first.initial(start)
  const messages = new Map(initial.sent.map((message) => [message.id, message]))
  const taken: Candidate[] = []
  let same = 0
  for (const [index, wanted] of before.steps.entries()) {
    const { to: from = start, replay: earlier = first } = taken.at(-1) ?? {}
    const candidates = candidatesFor(space, from, wanted, messagesOf(before)).map(({ coded, to }) => {
      const replay = new Replay(space, property, earlier)
      return { coded, to, replay, step: replay.step(from, coded, to) }
    })
    const next = mostLike(candidates, messages, wanted, messagesOf(before))
    if (!next) continue
    if (same === index) same++
    taken.push(next)
    for (const message of next.step.sent) messages.set(message.id, message)
  }
  const steps = taken.map(({ coded }, index) => ({ from: taken[index - 1]?.to ?? start, action: coded }))
  const ends = taken.map(({ to }) => to)
  space.judgeRun(start, steps, ends)
  const { matters } = before
  const trace = traceIn(model, before, { initial, steps: taken.map(({ step }) => step) })
  const after = { ...withStepConditions(trace, taken.at(-1)?.replay ?? first), ...(matters && { matters }) }
  return { after, same, isViolation: space.findings.length > 0 }
}

/** The nearest equivalent of a counterexample, if it violates the property. */
export function nearestViolation(edited: Protocol, before: Trace): Trace | undefined {
  const model = modelFor(edited, before)
  const written = before.steps.map((step) => asRunStep(step, before, true))
  const run = runToEnd(nearestRun(model, written, maxWorkBeforeCheck))
  return run.isViolation ? traceIn(model, before, asGivenRun(run)) : undefined
}

function modelFor(edited: Protocol, before: Trace): Model {
  const { property } = before
  const all = withImpliedProperty(withNumbersOf(withTick(edited, before.tick), before))
  const properties = property in all.properties ? { [property]: all.properties[property] } : {}
  return new Model({ ...all, within: undefined, properties }, undefined, undefined, true)
}

const traceIn = ({ protocol }: Model, { property, tick }: Trace, run: GivenRun): Trace => ({
  ...{ purpose: 'witness', property, text: 'The steps of the counterexample, after the edit.', shortest: false },
  ...lanesOf(protocol),
  ...run,
  ...(tick && { tick }),
})

/** The same step, or else one that differs only in its choices, or in the fields of its event. */
function mostLike(
  candidates: readonly Candidate[],
  own: Messages,
  wanted: TraceStep,
  given: Messages,
): Candidate | undefined {
  const isLike = (step: TraceStep, write?: Parameters<typeof writtenStep>[2]) =>
    isDeepStrictEqual(writtenStep(step, own, write), writtenStep(wanted, given, write))
  const alike = candidates.filter(({ step }) => isLike(step, (event) => Object(event).type))
  // An edit may add fields, and leave the old ones as they were.
  const oldFields = Object.keys(Object(eventOf(wanted, given)))
  const hasOldFields = ({ step }: Candidate) => isLike(step, (event) => oldFields.map((key) => Object(event)[key]))
  const hasOldOutcome = ({ step }: Candidate) =>
    isDeepStrictEqual([step.chosen, step.clocks], [wanted.chosen, wanted.clocks])
  // A crash may leave any of several versions of what was not synced.
  const hasOldEffect = ({ step }: Candidate) => isDeepStrictEqual(unordered(step.nodes), unordered(wanted.nodes))
  const scoreOf = (each: Candidate) =>
    4 * Number(hasOldFields(each)) + 2 * Number(hasOldOutcome(each)) + Number(hasOldEffect(each))
  return alike.sort((one, other) => scoreOf(other) - scoreOf(one))[0]
}

const eventOf = ({ action, sent }: TraceStep, messages: Messages): unknown =>
  'message' in action ? messages.get(action.message)?.event : 'event' in action ? action.event : sent[0]?.event
