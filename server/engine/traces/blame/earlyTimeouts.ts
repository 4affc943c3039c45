/** The ways in which a timer may run out too early: before a message, or before a shorter timer. */
import type { AnyStateNode } from 'xstate'
import { memoize } from '../../code/syntax.js'
import { durationOf, never, type RemainingTimes } from '../../search/index.js'
import { actorOf, anyTime, changeTimers, indexIn, type Timer } from '../../semantics/index.js'
import type { Run, Suspect } from './run.js'
import type { Moment } from './sideSteps.js'

/** Deliveries within which a message has to stop a timer, for the timeout to count as early. */
const maxDeliveries = 40

/** Shorter timers that are tried for one timeout. */
const maxBeaten = 3

export function* earlyTimeouts(run: Run, step: number): Generator<Suspect> {
  if (!run.timerOf(step)) return
  const stopped = stoppedByMessage(run, step)
  if (stopped) yield stopped
  if (run.trace.steps[step].inCone === false || run.timerOf(step)!.outcome) return
  yield* overtaken(run, step)
  yield* beaten(run, step)
}

/** Gives a function that follows the timer of a step through other moments, and says whether it is gone. */
function watchTimer(run: Run, step: number): (next: Moment) => boolean {
  const { model, coded } = run.experiments.replayed
  const { a: node, b } = coded[step]
  const isThisTimer = run.timersOf(node, step).map((_, place) => place === indexIn(b))
  return ({ trail }) => {
    if (actorOf(model, trail.kind, trail.a) === node && trail.step)
      changeTimers(isThisTimer, trail.step.timers, () => false)
    return !isThisTimer.includes(true)
  }
}

/** The messages in flight, or those that follow from them, would have stopped the timer. */
function stoppedByMessage(run: Run, step: number): Suspect | undefined {
  const { replayed, moments, sideSteps } = run.experiments
  const isStopped = watchTimer(run, step)
  /** By the content of a message: that of the message in flight from which it follows. */
  const origins = new Map<number, number>()
  const instead: Moment[] = []
  while (instead.length < maxDeliveries) {
    const next = sideSteps.deliverOldest(instead.at(-1) ?? moments[step])
    if (!next) break
    instead.push(next)
    const { content } = replayed.model.envelopes.all[next.trail.a]
    const origin = origins.get(content) ?? content
    for (const sent of next.trail.step?.sent ?? []) if (!origins.has(sent)) origins.set(sent, origin)
    if (!isStopped(next)) continue
    const late = run.inFlight[step].find((message) => run.hasContent(message, origin))
    return late && { step, late, at: step, instead, dropped: [step] }
  }
  return undefined
}

/**
 * A timer that changes its node, as in a takeover, overtakes the messages that its part of the machine would have
 * handled. One that ends a lease overtakes the grant, which was sent as the timer was set. A periodic timer that leaves the state as it is takes nothing over.
 */
function* overtaken(run: Run, step: number): Generator<Suspect> {
  const { action, changes, nodes } = run.trace.steps[step]
  if (action.type !== 'timer' || !changes[action.node]?.some(({ path }) => path !== 'timers')) return
  const isRoutine =
    nodes[action.node].timers.includes(action.timer) && changes[action.node].every(({ path }) => path !== 'value')
  const setIn = settingSteps(run)[step]
  for (const late of run.inFlight[step]) {
    const isGrant = late.from === action.node && run.sentIn.get(late.id) === setIn
    const sooner = (isGrant || (late.to === action.node && !isRoutine)) && run.arrival(late, step)
    if (sooner && (isGrant || shareRegion(run.experiments.moments[step + 1], sooner.instead.at(-1)!)))
      yield { step, late, isSure: isGrant, at: step, ...sooner }
  }
}

/** Do two steps take transitions that are not in different regions of a parallel state? */
function shareRegion(one: Moment, other: Moment): boolean {
  const [ones, others] = [one, other].map(({ trail }) => trail.step?.transitions.map(({ source }) => source) ?? [])
  const lineOf = (state: AnyStateNode): AnyStateNode[] => [state, ...(state.parent ? lineOf(state.parent) : [])]
  return ones.some((a) =>
    others.some((b) => {
      const common = lineOf(a).find((state) => lineOf(b).includes(state))
      return common === a || common === b || common?.type !== 'parallel'
    }),
  )
}

/** By each step in which a timer runs out: the index of the step that has set it, or -1 for the start. */
const settingSteps = memoize((run: Run): readonly number[] => {
  const { moments, replayed } = run.experiments
  const setIn = replayed.model.nodes.map((_, node) => run.timersOf(node, 0).map(() => -1))
  return moments.slice(1).map(({ trail }, index) => {
    const { a, b } = replayed.coded[index]
    const setting = run.timerOf(index) ? setIn[a][indexIn(b)] : -1
    const actor = actorOf(replayed.model, trail.kind, trail.a)
    if (trail.step && actor >= 0) changeTimers(setIn[actor], trail.step.timers, () => index)
    // A crash ends the timers without a step.
    for (const [node, timers] of setIn.entries()) timers.length = run.timersOf(node, index + 1).length
    return setting
  })
})

/** A shorter timer should have run out first, whatever the two have drawn from their ranges. */
function* beaten(run: Run, step: number): Generator<Suspect> {
  const { replayed, sideSteps } = run.experiments
  const { model } = replayed
  const { agenda } = sideSteps
  const dues = duesByStep(run)[step]
  const spanOf = ({ delay, outcome, held }: Timer, node: number, place: number) => {
    const left = agenda.timesLeft(dues, node)[place]
    if (delay === anyTime || outcome || held !== undefined || left === never) return undefined
    const [least, usual, most] = [() => 0, agenda.spread, () => 1].map((each) => durationOf(model, delay, node, each))
    return { node, place, least, most, earliest: left - usual + least, latest: left - usual + most }
  }
  const { a, b } = replayed.coded[step]
  const long = spanOf(run.timerOf(step)!, a, indexIn(b))
  if (!long) return
  const shorter = model.nodes
    .flatMap((_, node) => run.timersOf(node, step).flatMap((timer, place) => spanOf(timer, node, place) ?? []))
    .filter(({ most, latest }) => most < long.least && latest < long.earliest)
    .sort((one, other) => one.latest - other.latest)
  for (const { node, place, most } of shorter.slice(0, maxBeaten)) {
    const sooner = firedFirst(run, step, node, place)
    const timing = { ms: long.least, beats: { node: model.nodes[node].id, ms: most } }
    if (sooner) yield { step, timing, isSure: true, at: step, ...sooner }
  }
}

/**
 * The times left before each step, given that a timer which runs out shows how much time has passed. A model with ticks
 * knows that.
 */
const duesByStep = memoize((run: Run): readonly RemainingTimes[] => {
  const { moments, replayed, sideSteps } = run.experiments
  const { agenda } = sideSteps
  if (replayed.model.clock) return moments.map(({ dues }) => dues)
  let { dues } = moments[0]
  const all = [dues]
  for (const [index, { trail, configuration }] of moments.slice(1).entries()) {
    const node = actorOf(replayed.model, trail.kind, trail.a)
    const left = run.timerOf(index) ? agenda.timesLeft(dues, node)[indexIn(trail.b)] : never
    if (left !== never) dues = agenda.advanced({ dues, now: 0 }, left).dues
    if (trail.step) dues = agenda.remainingTimesAfter(dues, node, trail.step)
    if (node >= 0 && !replayed.model.localStates.all[configuration[node]].up) dues = dues.with(node, 0)
    all.push(dues)
  }
  return all
})

/** Fires another timer before a step, and delivers the messages that follow from it. They may stop the step's timer. */
function firedFirst(
  run: Run,
  step: number,
  node: number,
  place: number,
): Pick<Suspect, 'instead' | 'dropped'> | undefined {
  const { moments, sideSteps } = run.experiments
  const isStopped = watchTimer(run, step)
  const following = new Set<number>()
  const instead: Moment[] = []
  let next = sideSteps.fire(moments[step], node, place)
  while (next && instead.length < maxDeliveries) {
    instead.push(next)
    if (isStopped(next)) return { instead, dropped: [step] }
    for (const sent of next.trail.step?.sent ?? []) following.add(sent)
    next = sideSteps.deliver(next, (content) => following.has(content))
  }
  return instead.length > 0 ? { instead, dropped: [] } : undefined
}
