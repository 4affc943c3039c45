/**
 * Decides whether a sequence of steps is a fair loop in which a goal stays pending. Its last state may differ from its
 * first in two ways: undelivered messages may accumulate, and counters may rise.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { numbersIn, objectsIn } from '../../../engine/code/digest.js'
import { roundsToTake } from '../../../engine/search/growth/limits.js'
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
import type { Moments } from './moments.js'
import { type Constants, Rise } from './rise.js'

/** A state, with the step that led to it. */
interface Arrival extends VectorPair, CodedAction {
  readonly step: Step | undefined
}

/** The state before a loop's first step, and the one after each step. */
type Round = readonly Arrival[]

/** A loop with counters is repeated `taken` times to learn their rates, then probed at each distance in `ahead`. */
const rounds = { taken: 8, ahead: [0, 1000, 1_000_001] }

export class Loops {
  /** Number of states expanded. */
  work = 0
  /** Machine work spent on confirmed loops. Turns do not count it, so that no limit discards a loop once found. */
  excusedWork = 0
  isTaking = false
  /** Keys of the rounds from which a loop is known to terminate. */
  readonly #ending = new Set<string>()
  readonly #model: Model
  readonly #parts: MovedParts
  /** Only the `when` conditions of inputs read these views. */
  readonly #views: Views
  readonly #successors: Successors
  #constants: Constants | undefined
  #boundReadsMessages = false

  constructor(readonly moments: Moments) {
    const { model } = moments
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
  *prove(goal: LivenessGoal, round: Round): Generator<void, Recurrence | undefined> {
    if (!this.#violates(goal, round)) return undefined
    const [first, last] = [round[0], round.at(-1)!]
    const piles = new Backlogs(this.#model, round, round.slice(1))
    const end = piles.removedFrom(last)
    const recurs = isSameState(piles.removedFrom(first), end)
    const rising = recurs ? undefined : yield* this.#probe(goal, round, piles)
    if (!(recurs || rising) || !(yield* this.#isFair(goal, round, rising?.second ?? []))) return undefined
    const piled = [...last.network.keys()].filter((node) => end.network[node] !== last.network[node])
    if (!piled.every((node) => this.#staysOrGrows(node, first, last))) return undefined
    if (!isSameState(first, last) && !this.#mayIgnore(piles, round)) return undefined
    if (recurs && piles.blockers.length > 0 && !isSameState(first, last)) {
      // Strong fairness may require delivering what waits behind a blocker. Only the second round starts with all of
      // it.
      const second = this.#repeating(goal, round, piles)(last)
      if (!second || !(yield* this.#isFair(goal, second, []))) return undefined
    }
    return { backlogs: piled, ...(rising && { rising: { keys: rising.keys, numbers: this.#parts.numbers } }) }
  }

  /** Confirms a loop by executing many rounds, since probes miss a limit that the code computes. Yields often. */
  *lasts(goal: LivenessGoal, first: Round, keys: readonly string[]): Generator<void, boolean> {
    const { protocol, localStates } = this.#model
    const piles = new Backlogs(this.#model, first, first.slice(1))
    const [repeat, excusedBefore] = [this.#repeating(goal, first, piles), this.excusedWork]
    const passed: string[] = []
    let round: Round | undefined = first
    this.isTaking = true
    for (let left = roundsToTake(protocol, keys, first.length - 1); round && left > 0; left--) {
      const from = piles.removedFrom(round.at(-1)!)
      const key = [goal.property, goal.instance, first.length, from.configuration, from.network].join()
      const { computed } = localStates
      passed.push(key)
      const next: Round | undefined = this.#ending.has(key) ? undefined : repeat(from)
      // With larger counters, the receiver may accept the blocker.
      round = next && (piles.blockers.length === 0 || (yield* this.#isFair(goal, round, next))) ? next : undefined
      this.excusedWork += newStepWork * (localStates.computed - computed)
      yield
    }
    this.isTaking = false
    if (round) return true
    this.excusedWork = excusedBefore
    for (const key of passed) this.#ending.add(key)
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

  #violates(goal: LivenessGoal, round: Round): boolean {
    const { search, goals } = this.moments
    const isInside = ({ configuration, network }: Arrival) => {
      const id = search.configurations.intern(configuration)
      this.#boundReadsMessages ||= search.judge.insideWith(id, configuration, network) === undefined
      return search.judge.inside(id, configuration, network)
    }
    const needsLuck = goal.fairness.chance === 'fair' && round.slice(1).some((each) => this.#draws(each))
    return !needsLuck && round.every(isInside) && goals.isMissedIn(goal, round)
  }

  /** Whether the step made a random choice, or chance decides if a timer fires next. */
  #draws({ step, configuration }: Arrival): boolean {
    const { nodes, localStates } = this.#model
    const timers = nodes.flatMap((_, node) => localStates.all[configuration[node]].timers)
    const isOpen = timers.some(({ left }) => left?.earliest === 0 && left.latest > 0 && left.latest !== anyTime)
    return isOpen || (step?.choices?.some(({ isChance }) => isChance) ?? false)
  }

  #mayIgnore(piles: Backlogs, round: Round): boolean {
    const { readsMessages } = this.moments.goals
    const areRead = readsMessages || this.#boundReadsMessages || this.#views.networkRead || this.#model.premature
    return !areRead || round.every((each) => isSameState(each, piles.removedFrom(each)))
  }

  /** @param second the next round, which may discharge the obligation to deliver a message that holds a counter */
  *#isFair({ labels }: LivenessGoal, round: Round, second: Round): Generator<void, boolean> {
    const obligations = new FairnessObligations(this.#successors, labels)
    const run = [...round, ...second.slice(1)]
    const settled = new Set<number>()
    const owed: (readonly number[])[] = []
    for (const [at, state] of run.entries()) {
      copyInto(this.#successors, state)
      obligations.expand((kind, a, b, own) => {
        if (run[at + 1] && isSameAction(run[at + 1], { kind, a, b })) for (const label of own) settled.add(label)
      })
      if (at < round.length) owed.push(obligations.enabled)
      this.work++
      yield
    }
    const lapses = (label: number) =>
      labels.levelOf(label) === LabelLevel.weak && owed.some((all) => !all.includes(label))
    return owed.flat().every((label) => settled.has(label) || lapses(label))
  }

  /** Tests whether the loop repeats with larger counters, also where one reaches a number in the code or the state. */
  *#probe(
    goal: LivenessGoal,
    first: Round,
    piles: Backlogs,
  ): Generator<void, { second: Round; keys: string[] } | undefined> {
    const repeat = this.#repeating(goal, first, piles)
    const taken = [first]
    while (taken.length <= rounds.taken) {
      const next = repeat(taken.at(-1)!.at(-1)!)
      if (!next) return undefined
      taken.push(next)
      yield
    }
    const last = taken.at(-1)!
    const rise = Rise.between(this.#model, this.#parts, piles.removedFrom(last[0]), piles.removedFrom(last.at(-1)!))
    if (!rise || !unlessThrown(() => rise.after(1), ProtocolError)) return undefined
    this.#constants ??= constantsOf(this.#model)
    let farthest = 0
    for (const ahead of new Set([...rounds.ahead, ...rise.roundsToMeet(this.#constants)])) {
      farthest = Math.max(farthest, ahead)
      const end = repeat(rise.after(ahead))?.at(-1)
      if (!end || !isSameState(piles.removedFrom(end), rise.after(ahead + 1))) return undefined
      yield
    }
    // Large counters may enable an input or a delivery that fairness then requires.
    const late = repeat(rise.after(farthest))!
    if (!(yield* this.#isFair(goal, late, repeat(late.at(-1)!) ?? []))) return undefined
    return { second: taken[1], keys: rise.keys }
  }

  /** @returns a function that replays the round from another state, provided that it still misses the goal there */
  #repeating(goal: LivenessGoal, first: Round, piles: Backlogs): (from: VectorPair) => Round | undefined {
    const shapeOf = (state: VectorPair) => this.withoutNumbers(piles.removedFrom(state))
    const shapes = first.map(shapeOf)
    const fits = (state: VectorPair, at: number) => isSameState(shapeOf(state), shapes[at])
    return (from) =>
      unlessThrown(() => {
        const round = this.#again(first, fits, from)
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
  #again(round: Round, fits: (state: VectorPair, at: number) => boolean, from: VectorPair): Round | undefined {
    const successors = this.#successors
    const again: Arrival[] = [{ ...round[0], ...copyOf(from) }]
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

function constantsOf({ protocol: { nodes, properties, within, inputs } }: Model): Constants {
  const code = [nodes, properties, within, inputs]
  const dividing = objectsIn(code).filter(
    (each) => typeof each === 'function' && Function.prototype.toString.call(each).includes('%'),
  )
  return { all: numbersIn(code), ofRemainders: dividing.length > 0 ? [0, ...numbersIn(dividing)] : [] }
}
