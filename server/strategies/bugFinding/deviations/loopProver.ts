/**
 * Decides whether a sequence of steps is a fair loop in which a goal stays pending. Its last state may differ from its
 * first in two ways: undelivered messages may accumulate, and counters may rise.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { numbersIn, objectsIn } from '../../../engine/code/digest.js'
import { loopRoundsToRun } from '../../../engine/search/growth/limits.js'
import { LabelLevel } from '../../../engine/search/liveness/fairGraph.js'
import { dependsOnChance, type LivenessGoal } from '../../../engine/search/liveness/goals.js'
import { FairnessObligations } from '../../../engine/search/liveness/obligations.js'
import type { Recurrence } from '../../../engine/search/parts.js'
import { newStepWork } from '../../../engine/search/schedules/slices.js'
import {
  actorOf,
  type CodedAction,
  copyInto,
  copyOf,
  isAboutMessage,
  isSameAction,
  isSameState,
  type Model,
  MovableNumbers,
  MovedParts,
  type Step,
  Successors,
  type VectorPair,
  Views,
} from '../../../engine/semantics/index.js'
import { Backlogs } from './backlogs.js'
import { type CodeConstants, CounterRates } from './counterRates.js'
import type { RunStepper } from './runStepper.js'

/** A state, with the step that led to it. */
interface LoopState extends VectorPair, CodedAction {
  readonly step: Step | undefined
}

/** One iteration of a loop: the state before its first step, followed by the state after each step. */
type LoopRound = readonly LoopState[]

/** A loop runs `taken` times to measure how fast its counters rise, then is tested `ahead` iterations later. */
const rounds = { taken: 8, ahead: [0, 1000, 1_000_001] }

export class LoopProver {
  work = 0
  /** Work spent on confirming real loops. It does not count towards limits, so that no limit discards a found loop. */
  excusedWork = 0
  /** Keys of the states from which repeating the loop is known to fail eventually. */
  readonly #terminatingRounds = new Set<string>()
  readonly #model: Model
  readonly #numberShifter: MovedParts
  /** The state views that are passed to the `when` conditions of inputs, and to no other user code. */
  readonly #views: Views
  readonly #successors: Successors
  #codeConstants: CodeConstants | undefined
  #boundReadsMessages = false

  constructor(readonly stepper: RunStepper) {
    const { model } = stepper
    this.#model = model
    this.#numberShifter = new MovedParts(model, new MovableNumbers(Number.isFinite, 0), model.times !== undefined)
    this.#views = new Views(model)
    this.#successors = new Successors(model, this.#views)
  }

  /** Sets all numbers in a state to zero. Returns the state unchanged if a property such as `causally` forbids that. */
  withoutNumbers(state: VectorPair): VectorPair {
    return unlessThrown(() => this.#numberShifter.state(state, (number) => -number), ProtocolError) ?? state
  }

  /** Proves that a loop is a fair counterexample to a goal. Yields often. @returns `undefined` if the proof fails */
  *prove(goal: LivenessGoal, round: LoopRound): Generator<void, Recurrence | undefined> {
    if (!this.#loopMissesGoal(goal, round)) return undefined
    const [first, last] = [round[0], round.at(-1)!]
    const backlogs = new Backlogs(this.#model, round, round.slice(1))
    const end = backlogs.removedFrom(last)
    const recurs = isSameState(backlogs.removedFrom(first), end)
    const rising = recurs ? undefined : yield* this.#extrapolateCounters(goal, round, backlogs)
    if (!(recurs || rising) || !(yield* this.#isFair(goal, round, rising?.second ?? []))) return undefined
    const backlogged = [...last.network.keys()].filter((node) => end.network[node] !== last.network[node])
    if (!backlogged.every((node) => this.#mailboxStaysOrGrows(node, first, last))) return undefined
    if (!isSameState(first, last) && !this.#mayIgnoreBacklogs(backlogs, round)) return undefined
    if (recurs && backlogs.blockers.length > 0 && !isSameState(first, last)) {
      // Strong fairness may require delivering blocked messages, and only the second iteration starts with them all.
      const second = this.#replayerOf(goal, round, backlogs)(last)
      if (!second || !(yield* this.#isFair(goal, second, []))) return undefined
    }
    if (!rising) return { backlogs: backlogged }
    const { keys } = rising
    const count = loopRoundsToRun(this.#model.protocol, keys, round.length - 1)
    return { backlogs: backlogged, rising: { keys, numbers: this.#numberShifter.numbers, rounds: count } }
  }

  /** Confirms a loop by executing many iterations, since extrapolation misses computed limits. Yields often. */
  *confirm(goal: LivenessGoal, first: LoopRound, count: number): Generator<void, boolean> {
    const { localStates } = this.#model
    const backlogs = new Backlogs(this.#model, first, first.slice(1))
    const [repeat, excusedBefore] = [this.#replayerOf(goal, first, backlogs), this.excusedWork]
    const passed: string[] = []
    let round: LoopRound | undefined = first
    for (let left = count; round && left > 0; left--) {
      const from = backlogs.removedFrom(round.at(-1)!)
      const key = [goal.property, goal.instance, first.length, from.configuration, from.network].join()
      const { computed } = localStates
      passed.push(key)
      const next: LoopRound | undefined = this.#terminatingRounds.has(key) ? undefined : repeat(from)
      // Check fairness again: with larger counters, a receiver may accept the message that blocks its link.
      round = next && (backlogs.blockers.length === 0 || (yield* this.#isFair(goal, round, next))) ? next : undefined
      this.excusedWork += newStepWork * (localStates.computed - computed)
      yield
    }
    if (round) return true
    this.excusedWork = excusedBefore
    for (const key of passed) this.#terminatingRounds.add(key)
    return false
  }

  /** Whether a node's mailbox grows in the loop, or keeps its messages. A one-off change does not close a loop. */
  #mailboxStaysOrGrows(node: number, first: VectorPair, last: VectorPair): boolean {
    const { mailboxes } = this.#model
    const growth = mailboxes.count(last.network[node]) - mailboxes.count(first.network[node])
    return (
      growth > 0 ||
      (growth === 0 && this.withoutNumbers(first).network[node] === this.withoutNumbers(last).network[node])
    )
  }

  #loopMissesGoal(goal: LivenessGoal, round: LoopRound): boolean {
    const { search, goals } = this.stepper
    const isInside = ({ configuration, network }: LoopState) => {
      const id = search.configurations.intern(configuration)
      this.#boundReadsMessages ||= search.judge.insideWith(id, configuration, network) === undefined
      return search.judge.inside(id, configuration, network)
    }
    const isUnlucky =
      goal.fairness.chance === 'fair' &&
      round.slice(1).some(({ step, configuration }) => dependsOnChance(this.#model, step, configuration))
    return !isUnlucky && round.every(isInside) && goals.isViolatedByLoop(goal, round)
  }

  #mayIgnoreBacklogs(backlogs: Backlogs, round: LoopRound): boolean {
    const { readsMessages } = this.stepper.goals
    const areRead = readsMessages || this.#boundReadsMessages || this.#views.networkRead || this.#model.premature
    return !areRead || round.every((each) => isSameState(each, backlogs.removedFrom(each)))
  }

  /** Whether a loop is fair. @param second the next iteration, which may deliver a message left by the first */
  *#isFair({ labels }: LivenessGoal, round: LoopRound, second: LoopRound): Generator<void, boolean> {
    const obligations = new FairnessObligations(this.#successors, labels)
    const run = [...round, ...second.slice(1)]
    const settled = new Set<number>()
    const enabled: (readonly number[])[] = []
    for (const [at, state] of run.entries()) {
      copyInto(this.#successors, state)
      obligations.expand((kind, a, b, own) => {
        if (run[at + 1] && isSameAction(run[at + 1], { kind, a, b })) for (const label of own) settled.add(label)
      })
      if (at < round.length) enabled.push(obligations.enabled)
      this.work++
      yield
    }
    const lapses = (label: number) =>
      labels.levelOf(label) === LabelLevel.weak && enabled.some((all) => !all.includes(label))
    return enabled.flat().every((label) => settled.has(label) || lapses(label))
  }

  /** Tests whether the loop still repeats with much larger counters, and where a counter reaches another number. */
  *#extrapolateCounters(
    goal: LivenessGoal,
    first: LoopRound,
    backlogs: Backlogs,
  ): Generator<void, { second: LoopRound; keys: string[] } | undefined> {
    const repeat = this.#replayerOf(goal, first, backlogs)
    const taken = [first]
    while (taken.length <= rounds.taken) {
      const next = repeat(taken.at(-1)!.at(-1)!)
      if (!next) return undefined
      taken.push(next)
      yield
    }
    const last = taken.at(-1)!
    const rise = CounterRates.between(
      this.#model,
      this.#numberShifter,
      backlogs.removedFrom(last[0]),
      backlogs.removedFrom(last.at(-1)!),
    )
    if (!rise || !unlessThrown(() => rise.after(1), ProtocolError)) return undefined
    this.#codeConstants ??= constantsOf(this.#model)
    let farthest = 0
    for (const ahead of new Set([...rounds.ahead, ...rise.criticalIterations(this.#codeConstants)])) {
      farthest = Math.max(farthest, ahead)
      const end = repeat(rise.after(ahead))?.at(-1)
      if (!end || !isSameState(backlogs.removedFrom(end), rise.after(ahead + 1))) return undefined
      yield
    }
    // Large counters may enable an input or a delivery that fairness then requires.
    const late = repeat(rise.after(farthest))!
    if (!(yield* this.#isFair(goal, late, repeat(late.at(-1)!) ?? []))) return undefined
    return { second: taken[1], keys: rise.keys }
  }

  /** Returns a function that replays the loop from another state, and fails unless the goal is still missed there. */
  #replayerOf(goal: LivenessGoal, first: LoopRound, backlogs: Backlogs): (from: VectorPair) => LoopRound | undefined {
    const shapeOf = (state: VectorPair) => this.withoutNumbers(backlogs.removedFrom(state))
    const shapes = first.map(shapeOf)
    const fits = (state: VectorPair, at: number) => isSameState(shapeOf(state), shapes[at])
    return (from) =>
      unlessThrown(() => {
        const round = this.#replayIteration(first, fits, from)
        return round && this.#loopMissesGoal(goal, round) ? round : undefined
      }, ProtocolError)
  }

  /** The node of an action, or the link and type of its message. Larger counters change neither. */
  #actionOriginOf(kind: number, a: number): number | string {
    if (!isAboutMessage(kind)) return actorOf(this.#model, kind, a)
    const { from, to, type } = this.#model.envelopes.all[a]
    return `${from} ${to} ${type}`
  }

  /** Replays one iteration from another state. Each step must lead to the same state as before, apart from numbers. */
  #replayIteration(
    round: LoopRound,
    fits: (state: VectorPair, at: number) => boolean,
    from: VectorPair,
  ): LoopRound | undefined {
    const successors = this.#successors
    const again: LoopState[] = [{ ...round[0], ...copyOf(from) }]
    for (let at = 1; at < round.length; at++) {
      const { kind, a } = round[at]
      const origin = this.#actionOriginOf(kind, a)
      const wants = (other: number, first: number) => other === kind && this.#actionOriginOf(other, first) === origin
      copyInto(successors, again[at - 1])
      successors.expandNear(round[at], {
        wants,
        successor: (kind, a, b, step) => {
          if (wants(kind, a) && fits(successors, at)) again.push({ ...copyOf(successors), kind, a, b, step })
          return again.length === at
        },
      })
      this.work++
      if (again.length === at) return undefined
    }
    return again
  }
}

function constantsOf({ protocol: { nodes, properties, within, inputs } }: Model): CodeConstants {
  const code = [nodes, properties, within, inputs]
  const dividing = objectsIn(code).filter(
    (each) => typeof each === 'function' && Function.prototype.toString.call(each).includes('%'),
  )
  return { all: numbersIn(code), inModuloFunctions: dividing.length > 0 ? [0, ...numbersIn(dividing)] : [] }
}
