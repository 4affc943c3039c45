/**
 * Decides whether a sequence of steps is a fair loop in which a goal stays pending. Its last state may differ from its
 * first in two ways: undelivered messages may accumulate, and counters may rise.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { numbersIn, objectsIn } from '../../../engine/code/digest.js'
import { loopRoundsToRun } from '../../../engine/search/growth/limits.js'
import { LabelLevel } from '../../../engine/search/liveness/fairGraph.js'
import type { LivenessGoal } from '../../../engine/search/liveness/goals.js'
import { FairnessObligations } from '../../../engine/search/liveness/obligations.js'
import type { Recurrence } from '../../../engine/search/parts.js'
import { newStepWork } from '../../../engine/search/schedules/slices.js'
import {
  actorOf,
  anyTime,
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

/** The state before a loop's first step, and the one after each step. */
type LoopRound = readonly LoopState[]

/** A loop with counters is repeated `taken` times to learn their rates, then probed at each distance in `ahead`. */
const rounds = { taken: 8, ahead: [0, 1000, 1_000_001] }

export class LoopProver {
  /** Number of states expanded. */
  work = 0
  /** Machine work spent on confirmed loops. Turns do not count it, so that no limit discards a loop once found. */
  excusedWork = 0
  isConfirming = false
  /** Keys of the rounds from which a loop is known to terminate. */
  readonly #terminatingRounds = new Set<string>()
  readonly #model: Model
  readonly #parts: MovedParts
  /** Only the `when` conditions of inputs read these views. */
  readonly #views: Views
  readonly #successors: Successors
  #constants: CodeConstants | undefined
  #boundReadsMessages = false

  constructor(readonly stepper: RunStepper) {
    const { model } = stepper
    this.#model = model
    this.#parts = new MovedParts(model, new MovableNumbers(Number.isFinite, 0), model.times !== undefined)
    this.#views = new Views(model)
    this.#successors = new Successors(model, this.#views)
  }

  /** Zeroes a state's numbers. If a property forbids that, as `causally` does, a loop must repeat them exactly. */
  withoutNumbers(state: VectorPair): VectorPair {
    return unlessThrown(() => this.#parts.state(state, (number) => -number), ProtocolError) ?? state
  }

  /** Yields often. @returns `undefined` unless the steps are a counterexample */
  *prove(goal: LivenessGoal, round: LoopRound): Generator<void, Recurrence | undefined> {
    if (!this.#violates(goal, round)) return undefined
    const [first, last] = [round[0], round.at(-1)!]
    const backlogs = new Backlogs(this.#model, round, round.slice(1))
    const end = backlogs.removedFrom(last)
    const recurs = isSameState(backlogs.removedFrom(first), end)
    const rising = recurs ? undefined : yield* this.#probe(goal, round, backlogs)
    if (!(recurs || rising) || !(yield* this.#isFair(goal, round, rising?.second ?? []))) return undefined
    const backlogged = [...last.network.keys()].filter((node) => end.network[node] !== last.network[node])
    if (!backlogged.every((node) => this.#staysOrGrows(node, first, last))) return undefined
    if (!isSameState(first, last) && !this.#mayIgnoreBacklogs(backlogs, round)) return undefined
    if (recurs && backlogs.blockers.length > 0 && !isSameState(first, last)) {
      // Strong fairness may require delivering what waits behind a blocker. Only the second round starts with all of
      // it.
      const second = this.#repeaterOf(goal, round, backlogs)(last)
      if (!second || !(yield* this.#isFair(goal, second, []))) return undefined
    }
    return { backlogs: backlogged, ...(rising && { rising: { keys: rising.keys, numbers: this.#parts.numbers } }) }
  }

  /** Confirms a loop by executing many rounds, since probes miss a limit that the code computes. Yields often. */
  *confirm(goal: LivenessGoal, first: LoopRound, keys: readonly string[]): Generator<void, boolean> {
    const { protocol, localStates } = this.#model
    const backlogs = new Backlogs(this.#model, first, first.slice(1))
    const [repeat, excusedBefore] = [this.#repeaterOf(goal, first, backlogs), this.excusedWork]
    const passed: string[] = []
    let round: LoopRound | undefined = first
    this.isConfirming = true
    for (let left = loopRoundsToRun(protocol, keys, first.length - 1); round && left > 0; left--) {
      const from = backlogs.removedFrom(round.at(-1)!)
      const key = [goal.property, goal.instance, first.length, from.configuration, from.network].join()
      const { computed } = localStates
      passed.push(key)
      const next: LoopRound | undefined = this.#terminatingRounds.has(key) ? undefined : repeat(from)
      // With larger counters, the receiver may accept the blocker.
      round = next && (backlogs.blockers.length === 0 || (yield* this.#isFair(goal, round, next))) ? next : undefined
      this.excusedWork += newStepWork * (localStates.computed - computed)
      yield
    }
    this.isConfirming = false
    if (round) return true
    this.excusedWork = excusedBefore
    for (const key of passed) this.#terminatingRounds.add(key)
    return false
  }

  /** A backlog may also change just once, as when a `set` message is resent. A later round closes that loop. */
  #staysOrGrows(node: number, first: VectorPair, last: VectorPair): boolean {
    const { mailboxes } = this.#model
    const growth = mailboxes.count(last.network[node]) - mailboxes.count(first.network[node])
    return (
      growth > 0 ||
      (growth === 0 && this.withoutNumbers(first).network[node] === this.withoutNumbers(last).network[node])
    )
  }

  #violates(goal: LivenessGoal, round: LoopRound): boolean {
    const { search, goals } = this.stepper
    const isInside = ({ configuration, network }: LoopState) => {
      const id = search.configurations.intern(configuration)
      this.#boundReadsMessages ||= search.judge.insideWith(id, configuration, network) === undefined
      return search.judge.inside(id, configuration, network)
    }
    const dependsOnChance =
      goal.fairness.chance === 'fair' && round.slice(1).some((each) => this.#dependsOnChance(each))
    return !dependsOnChance && round.every(isInside) && goals.isViolatedByLoop(goal, round)
  }

  /** Whether the step made a random choice, or chance decides if a timer fires next. */
  #dependsOnChance({ step, configuration }: LoopState): boolean {
    const { nodes, localStates } = this.#model
    const timers = nodes.flatMap((_, node) => localStates.all[configuration[node]].timers)
    const isOpen = timers.some(({ left }) => left?.earliest === 0 && left.latest > 0 && left.latest !== anyTime)
    return isOpen || (step?.choices?.some(({ isChance }) => isChance) ?? false)
  }

  #mayIgnoreBacklogs(backlogs: Backlogs, round: LoopRound): boolean {
    const { readsMessages } = this.stepper.goals
    const areRead = readsMessages || this.#boundReadsMessages || this.#views.networkRead || this.#model.premature
    return !areRead || round.every((each) => isSameState(each, backlogs.removedFrom(each)))
  }

  /** @param second the next round, which may discharge the obligation to deliver a message that holds a counter */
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

  /** Tests whether the loop repeats with larger counters, also where one reaches a number in the code or the state. */
  *#probe(
    goal: LivenessGoal,
    first: LoopRound,
    backlogs: Backlogs,
  ): Generator<void, { second: LoopRound; keys: string[] } | undefined> {
    const repeat = this.#repeaterOf(goal, first, backlogs)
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
      this.#parts,
      backlogs.removedFrom(last[0]),
      backlogs.removedFrom(last.at(-1)!),
    )
    if (!rise || !unlessThrown(() => rise.after(1), ProtocolError)) return undefined
    this.#constants ??= constantsOf(this.#model)
    let farthest = 0
    for (const ahead of new Set([...rounds.ahead, ...rise.criticalRounds(this.#constants)])) {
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

  /** @returns a function that replays the round from another state, provided that it still misses the goal there */
  #repeaterOf(goal: LivenessGoal, first: LoopRound, backlogs: Backlogs): (from: VectorPair) => LoopRound | undefined {
    const shapeOf = (state: VectorPair) => this.withoutNumbers(backlogs.removedFrom(state))
    const shapes = first.map(shapeOf)
    const fits = (state: VectorPair, at: number) => isSameState(shapeOf(state), shapes[at])
    return (from) =>
      unlessThrown(() => {
        const round = this.#replayRound(first, fits, from)
        return round && this.#violates(goal, round) ? round : undefined
      }, ProtocolError)
  }

  /** The node of an action, or the link and type of its message. Larger counters change neither. */
  #originOf(kind: number, a: number): number | string {
    if (!isAboutMessage(kind)) return actorOf(this.#model, kind, a)
    const { from, to, type } = this.#model.envelopes.all[a]
    return `${from} ${to} ${type}`
  }

  /** Replays a round from another state. Each step must lead to the same state as before, apart from numbers. */
  #replayRound(
    round: LoopRound,
    fits: (state: VectorPair, at: number) => boolean,
    from: VectorPair,
  ): LoopRound | undefined {
    const successors = this.#successors
    const again: LoopState[] = [{ ...round[0], ...copyOf(from) }]
    for (let at = 1; at < round.length; at++) {
      const { kind, a } = round[at]
      const origin = this.#originOf(kind, a)
      const wants = (other: number, first: number) => other === kind && this.#originOf(other, first) === origin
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
  return { all: numbersIn(code), ofRemainders: dividing.length > 0 ? [0, ...numbersIn(dividing)] : [] }
}
