/**
 * The deviations of a run, each with what happens if it goes well. Two concurrent messages may arrive in either order,
 * and a timer may run out while unrelated messages are in flight: such a race is no deviation.
 */
import { range } from 'es-toolkit'
import { actionTraits } from '../../../common/report/actionKinds.js'
import { actionName, actsOn, messagesOf } from '../../../common/report/trace/actions.js'
import type { TraceStep } from '../../../common/report/trace/trace.js'
import { ActionKind, isFailure } from '../../semantics/index.js'
import { clockErrors } from './clockErrors.js'
import { earlyTimeouts } from './earlyTimeouts.js'
import type { Run, Suspect } from './run.js'
import type { Moment } from './sideSteps.js'

/** After the clocks, the last ones come first, because a message is best named with the last step that it could have prevented. */
export function* suspectsOf(run: Run, exactStart: Moment | undefined): Generator<Suspect> {
  yield* clockErrors(run, exactStart)
  for (const step of [...run.trace.steps.keys()].reverse()) {
    const found = fault(run, step)
    yield* found ? [found] : earlyTimeouts(run, step)
    yield* slowMessages(run, step)
    yield* overtakenMessages(run, step)
  }
}

const isFault = ({ action }: TraceStep): boolean => actionTraits(actionName(action)).isFault === true

/** A loss that only follows from a crash or a partition is no fault of its own. */
function fault(run: Run, step: number): Suspect | undefined {
  const { replayed, moments, sideSteps } = run.experiments
  const { action } = run.trace.steps[step]
  if ('byCrash' in action || 'byPartition' in action) return undefined
  const delivered = (at: number) => {
    const { content } = replayed.model.envelopes.all[replayed.coded[at].a]
    const next = sideSteps.deliver(moments[at], (each) => each === content)
    return next ? [next] : []
  }
  const first = 'handled' in action ? run.takenIn.get(action.message)! : step
  const suspect = { step, isSure: true, at: step, dropped: [step] }
  if (first < step && replayed.coded[first].kind === ActionKind.duplicate)
    return { ...suspect, at: first, instead: delivered(first), dropped: [first, step] }
  if (replayed.coded[step].kind === ActionKind.lose) return { ...suspect, instead: delivered(step) }
  const timer = run.timerOf(step)
  const goesWrong = first < step || (action.type !== 'duplicate' && isFault(run.trace.steps[step]))
  return goesWrong || (timer && isFailure(timer)) ? { ...suspect, instead: [] } : undefined
}

/** Where time passes, a message is late if it takes longer than the timing promises in the absence of faults. */
function* slowMessages(run: Run, step: number): Generator<Suspect> {
  const { moments, replayed } = run.experiments
  const { action, inCone } = run.trace.steps[step]
  if (action.type !== 'deliver' || inCone === false || run.takenIn.get(action.message) !== step) return
  const sent = run.sentIn.get(action.message)! + 1
  const ms = moments[step].now - moments[sent].now
  if (ms <= (Object(replayed.model.protocol.timing).delta ?? 0)) return
  const late = messagesOf(run.trace).get(action.message)!
  const at = moments.findIndex(({ now }) => now > moments[sent].now) - 1
  const sooner = run.arrival(late, at)
  if (sooner) yield { step, late, timing: { ms }, isSure: true, at, ...sooner }
}

/**
 * A message is late for an input or a fault at its receiver. It is also late for a message that follows from its own
 * sending or from a crash since then, and for one of its type that follows from a timeout since then, as a new
 * lease does, or from a whole exchange with the receiver.
 */
function* overtakenMessages(run: Run, step: number): Generator<Suspect> {
  const { steps } = run.trace
  const { action, inCone } = steps[step]
  if (inCone === false || action.type === 'timer' || action.type === 'restart') return
  const sending = 'handled' in action ? run.sentIn.get(action.message)! : undefined
  const past = run.pasts[sending ?? -1]
  for (const late of run.inFlight[step]) {
    if (late.to !== actsOn(action) || late.id === Object(action).message) continue
    const sentIn = run.sentIn.get(late.id)!
    const follows = () => {
      const other = messagesOf(run.trace).get(Object(action).message)!
      if (other.from === late.from) return Number(other.id.slice(1)) > Number(late.id.slice(1))
      const isBetween = (at: number) => at > sentIn && at <= (past?.get(actsOn(steps[at].action)!) ?? -1)
      return (
        (past?.get(late.from) ?? -2) >= Math.max(0, sentIn) ||
        (other.type === late.type &&
          sentIn >= 0 &&
          ((past?.get(late.to) ?? -1) > sentIn || run.timeouts.some(isBetween))) ||
        run.crashes.some(isBetween)
      )
    }
    if (steps[sentIn]?.inCone === false || (sending !== undefined && !follows())) continue
    // An earlier arrival mostly just moves a crash to a harmless moment. So what matters is what becomes of the message.
    const end = action.type === 'crash' ? run.takenIn.get(late.id) : undefined
    const fate = end === undefined ? undefined : steps[end].action
    if (fate && 'handled' in fate && !fate.handled) continue
    const change = fate && 'byCrash' in fate ? awaitedRestart(run, end!, late.to) : run.arrival(late, step)
    if (change) yield { step, late, at: step, ...change }
  }
}

/** The steps up to the restart of a node, without the one that loses a message to it. */
function awaitedRestart(run: Run, loss: number, node: string): Pick<Suspect, 'at' | 'instead' | 'dropped'> | undefined {
  const { moments, sideSteps, replayed } = run.experiments
  const restart = run.trace.steps.findIndex(
    ({ action }, at) => at > loss && action.type === 'restart' && action.node === node,
  )
  if (restart < 0) return undefined
  const instead: Moment[] = []
  for (const action of replayed.coded.slice(loss + 1, restart + 1)) {
    const next = sideSteps.repeat(instead.at(-1) ?? moments[loss], action)
    if (next) instead.push(next)
  }
  return { at: loss, instead, dropped: range(loss, restart + 1) }
}
