/** Judges a run that ends in a loop: the loop must miss a pending goal, repeat, and be fair. */
import { isSubset, range } from 'es-toolkit'
import type { Trace } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import { toJson } from '../../../common/util/json.js'
import { keyOf, pathsFrom, type TakenRun, type Transition, transitionsOf } from '../../following/index.js'
import type { StateSpace } from '../../properties/index.js'
import {
  areRoundsFair,
  dependsOnChance,
  envelopesIn,
  FairnessObligations,
  GoalTracker,
  type LivenessGoal,
  pairOf,
} from '../../search/index.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  isAboutMessage,
  isRejection,
  isSameState,
  nodeStateOf,
} from '../../semantics/index.js'
import type { Ruling } from './ruling.js'

/**
 * How many rounds to take of a loop that returns only up to times, counters, orders or undeliverable messages. The
 * larger number is for a message that stays in flight during several rounds.
 */
const roundCounts = [3, 12]

/** Equal messages give many ways to repeat a loop. Each may take about this many attempts for each of its steps. */
const maxAttemptsPerStep = 50

/** Yields often. */
export function* judgeLoop(space: StateSpace, run: TakenRun, trace: Trace): Generator<undefined, Ruling> {
  const goals = new GoalTracker(space)
  const loop = run.steps.slice(trace.loop)
  const end = run.steps.at(-1)?.to ?? run.start
  const misses = (goal: LivenessGoal, round: readonly Transition[]): boolean =>
    goals.isViolatedByLoop(
      goal,
      [round[0]?.from ?? end, ...round.map(({ to }) => to)].map((state) => pairOf(space, state)),
    )
  const goal = (yield* pendingAfter(space, goals, run)).find((each) => misses(each, loop))
  if (!goal) return 'it misses no pending goal in its loop'
  const { chance, rejections } = goal.fairness
  if (rejections === 'finite' && loop.some(({ action }) => isRejection(action))) return 'it is not fair'
  const isUnlucky =
    chance === 'fair' &&
    loop.some(({ step, to }) => dependsOnChance(space.model, step, pairOf(space, to).configuration))
  // Whether a scheduler can stay in the loop whatever is drawn depends on the outcomes that the run does not have.
  const ruling: Ruling = isUnlucky ? 'possible' : 'confirmed'
  if ((loop[0]?.from ?? end) === end) return (yield* isFair(space, goal, [loop], end)) ? ruling : 'it is not fair'

  const shapes = new LoopShapes(space, trace)
  let fault: Ruling = 'it has a loop that cannot be repeated'
  if (!shapes.returns(loop[0].from, end)) return fault
  for (const count of roundCounts) {
    let attempts = maxAttemptsPerStep * count * loop.length
    const stepsAt = (state: number, index: number) => shapes.stepsLike(loop[index % loop.length], state)
    for (const later of pathsFrom(end, (count - 1) * loop.length, stepsAt)) {
      if (attempts-- === 0) break
      yield
      if (!later) continue
      const rounds = [loop, ...range(count - 1).map((at) => later.slice(at * loop.length, (at + 1) * loop.length))]
      if (!rounds.every((round) => misses(goal, round))) continue
      if (yield* isFair(space, goal, rounds, end)) return ruling
      fault = 'it is not fair'
      attempts = Math.max(0, attempts - later.length)
    }
  }
  return fault
}

/** The goals that are pending at the end of a run. */
function* pendingAfter(
  space: StateSpace,
  goals: GoalTracker,
  { start, steps }: TakenRun,
): Generator<undefined, LivenessGoal[]> {
  let pending: readonly number[] = goals.all.flatMap(({ isPendingAtStart }, index) => (isPendingAtStart ? index : []))
  for (const { from, to } of [{ from: start, to: start }, ...steps]) {
    pending = goals.after(pending, pairOf(space, to), space.states.configuration(to), () => pairOf(space, from))
    yield
  }
  return pending.map((index) => goals.all[index])
}

/** @param end the state that lasts forever, if the loop has no steps */
function isFair(
  space: StateSpace,
  { labels }: LivenessGoal,
  rounds: readonly (readonly Transition[])[],
  end: number,
): Generator<undefined, boolean> {
  const [first] = rounds
  // A loop that takes no time must not starve a timer.
  const takesNoTime = first.length > 0 && first.every(({ action }) => action.kind !== ActionKind.tick)
  const positionsOf = (round: readonly Transition[]) =>
    round.length > 0
      ? round.map(({ from, action }) => ({ state: pairOf(space, from), action }))
      : [{ state: pairOf(space, end), action: undefined }]
  return areRoundsFair(new FairnessObligations(space.successors, labels, takesNoTime), rounds.map(positionsOf))
}

/** Compares the rounds of a loop, apart from the orders of collections and, if some of them rise, apart from numbers. */
class LoopShapes {
  readonly #shapesOfLocals = new Map<number, string>()

  constructor(
    readonly space: StateSpace,
    readonly trace: Trace,
  ) {}

  /** Does a round end as it began? It may only leave more messages that are never delivered. */
  returns(first: number, last: number): boolean {
    const { model } = this.space
    const [before, after] = [first, last].map((state) => pairOf(this.space, state))
    if (model.relative && isSameState(model.relative.normal(before), model.relative.normal(after))) return true
    const [earlier, later] = [before, after].map(({ network }) =>
      [...network].flatMap((mailbox) => envelopesIn(model, mailbox).map((each) => this.#shapeOfMessage(each))),
    )
    const hasAsMany = this.trace.deadLetters ? later.length >= earlier.length : later.length === earlier.length
    return hasAsMany && isSubset(later, earlier) && this.#shapeOfNodes(first) === this.#shapeOfNodes(last)
  }

  /** The steps out of a state that do what a step of the first round has done. */
  stepsLike({ action, to }: Transition, state: number): Transition[] {
    const { model } = this.space
    const node = action.kind === ActionKind.byzantine ? model.lies[action.b].to : actorOf(model, action.kind, action.a)
    const subjectOf = ({ kind, a }: CodedAction) => (isAboutMessage(kind) ? this.#shapeOfMessage(a) : a)
    const [subject, shape] = [subjectOf(action), this.#shapeOfNodes(to)]
    const isWanted = (other: CodedAction) => other.kind === action.kind && subjectOf(other) === subject
    return transitionsOf(this.space, state, node, isWanted).filter((each) => this.#shapeOfNodes(each.to) === shape)
  }

  /** The local states with the time that their timers have left, and the budgets of the environment. */
  #shapeOfNodes(state: number): string {
    const { nodes, localStates } = this.space.model
    const { configuration } = pairOf(this.space, state)
    const shapeOf = (local: number) =>
      getOrMake(this.#shapesOfLocals, local, () => {
        const timers = localStates.all[local].timers.map(({ name, left }) => JSON.stringify([name, left])).sort()
        return `${this.#keyOf(nodeStateOf(localStates.all[local]))} ${timers}`
      })
    return [configuration[nodes.length], ...nodes.map((_, node) => shapeOf(configuration[node]))].join('\n')
  }

  #shapeOfMessage(envelope: number): string {
    const { from, to, sent, left } = this.space.model.envelopes.all[envelope]
    return `${from} ${to} ${left} ${this.#keyOf(toJson(sent))}`
  }

  #keyOf(json: unknown): string {
    const mayRise = this.trace.raised !== undefined || this.space.model.relative !== undefined
    return keyOf(mayRise ? JSON.parse(JSON.stringify(json).replace(numbers, '0')) : json)
  }
}

/** Numbers in JSON, also in keys and strings, but not at the end of a name such as `server1`. */
const numbers = /(?<![\w.])-?\d+(\.\d+)?(e[+-]?\d+)?/g
