/** Finds out by experiment which deviations of a counterexample matter. */
import { isDeepStrictEqual } from 'node:util'
import { mapMessages } from '../../../common/report/trace/actions.js'
import type { Trace, TraceBlame, TraceMessage } from '../../../common/report/trace/trace.js'
import { eventText } from '../../../common/wording/values.js'
import { contentOf } from '../../search/index.js'
import { ActionKind, actionOf, type Model } from '../../semantics/index.js'
import type { Replayed } from '../explain/replayed.js'
import { apartInPieces } from '../reason/deciding.js'
import { exactStartOf, skewTexts } from './clockErrors.js'
import { Experiments } from './experiments.js'
import { Run, type Suspect } from './run.js'
import type { Moment } from './sideSteps.js'
import { suspectsOf } from './suspects.js'

/** Steps for which one message is tried as late. */
const maxTries = 4

const isRepetition = (one: TraceMessage, other: TraceMessage): boolean =>
  one.from === other.from && one.to === other.to && isDeepStrictEqual(one.event, other.event)

/** If the experiments fail, as the user's code may in a state that no search has reached, nothing is blamed. */
export function* withBlame(trace: Trace, replayed: Replayed): Generator<undefined, Trace> {
  const { model } = replayed
  // A schedule's reason has its faults, and a simulated world may not allow what the fault-free schedule does.
  if (trace.purpose !== 'violation' || trace.services || model.localStates.isSampled) return trace
  const blamed: Suspect[] = []
  const clocks: string[] = []
  function* experiment() {
    const run = new Run(trace, new Experiments(replayed))
    const exact = exactStartOf(run)
    // The protocol itself demands this skew.
    if (!exact) clocks.push(...skewTexts(trace.initial.clocks))
    const good = exact && model.nodes.length > 1 ? violatingGoodRun(run.experiments, exact) : undefined
    if (!good || hasTie(model, good)) yield* findCulprits(run, exact, blamed)
    return good && blamed.length === 0 ? inputsOf(model, good) : undefined
  }
  const inputs = yield* apartInPieces(experiment())
  const timings = blamed.flatMap(({ step, timing }) => (timing ? { step: step + 1, ...timing } : [])).reverse()
  clocks.push(...blamed.flatMap((each) => each.clocks ?? []))
  const blame: TraceBlame = {
    steps: [...new Set(blamed.flatMap((each) => (each.clocks ? [] : each.step + 1)))].reverse(),
    ...(clocks.length > 0 && { clocks }),
    ...(timings.length > 0 && { timings }),
    ...(inputs && { inputs }),
  }
  return mapMessages({ ...trace, blame }, (message) => {
    const found = blamed.find(({ late }) => late === message)
    return found ? { ...message, lateFor: found.step + 1 } : message
  })
}

/** @returns `undefined` unless a run without any deviation violates the property */
function violatingGoodRun(experiments: Experiments, first: Moment): readonly Moment[] | undefined {
  const { isViolated, isCertain, moments } = experiments.run({ at: 0, instead: [], first })
  return isViolated && isCertain && moments.length > 1 ? moments : undefined
}

/** The fault-free schedule fires a node's due timer before delivering to it. The other order may avoid the bug. */
const hasTie = ({ envelopes }: Model, moments: readonly Moment[]): boolean =>
  moments.some(
    ({ trail: { kind, a, before } }) =>
      kind === ActionKind.timer && before?.queue.some((entry) => envelopes.all[contentOf(entry)].to === a),
  )

function inputsOf(model: Model, moments: readonly Moment[]): string[] {
  const texts = moments.flatMap(({ trail }) => {
    const input = trail.kind === ActionKind.input && actionOf(model, trail)
    return input && input.type === 'input' ? `\`${eventText(input.event)}\` at ${input.node}` : []
  })
  return [...new Set(texts)]
}

/**
 * A deviation matters if the violation is gone once it goes well, both in the fault-free schedule and with the run's
 * later steps. If either of two deviations is enough, none passes the second test. Then the last one that passes the
 * first is blamed, unless it is only another order of events.
 */
function* findCulprits(run: Run, exact: Moment | undefined, blamed: Suspect[]): Generator<undefined, void> {
  const { experiments } = run
  const { coded } = experiments.replayed
  const excused: Suspect[] = []
  const tried: TraceMessage[] = []
  const isGoneWithoutFaults = (suspect: Suspect) => !experiments.run(suspect).isViolated
  for (const suspect of suspectsOf(run, exact)) {
    const { at, dropped, step, late, timing, hasExactTicks } = suspect
    if (suspect.clock && blamed.some((other) => other.clock === suspect.clock)) continue
    if (timing && blamed.some((other) => other.step === step)) continue
    if (late) {
      if (blamed.some((other) => other.late && (other.step === step || isRepetition(other.late, late)))) continue
      if (tried.filter((other) => other === late).length === maxTries) continue
      tried.push(late)
    }
    const kept = coded
      .filter((_, index) => index >= at && !dropped.includes(index))
      .map((action) => (hasExactTicks && action.kind === ActionKind.tick ? { ...action, a: 0 } : action))
    if (kept.length > 0 && experiments.run(suspect, kept).isViolated) excused.push(suspect)
    else if (isGoneWithoutFaults(suspect)) blamed.push(suspect)
    yield
  }
  const last = blamed.length === 0 ? excused.find((each) => each.isSure && isGoneWithoutFaults(each)) : undefined
  if (last) blamed.push(last)
}
