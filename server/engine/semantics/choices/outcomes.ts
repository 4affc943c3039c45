/**
 * Steps that call `choose()` or `toss()`. A step first runs as if it made no choice, so deterministic machines pay
 * nothing. The first choice interrupts it, and it is replaced by a *fork*: a placeholder with one real step per
 * outcome.
 */

import { defer, unwind, withdraw } from '../../../../protocols/model/cleanups.js'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { invariant } from '../../../common/util/invariant.js'
import { type Chooser, running } from '../../confinement/values/running.js'
import { nothingElse, type Outcomes, Step } from '../locals/steps.js'
import { everyOutcome, mayPass, type Played } from './everyOutcome.js'
import { type Picker, Tape } from './tape.js'

/** Allocated once, because creating an error costs as much as a step. */
const interruption = new ProtocolError('The step makes a choice.')
let interruptions = 0

const interrupting: Chooser = {
  choose() {
    interruptions++
    throw interruption
  },
}

/**
 * Runs a step, unless it makes a choice.
 *
 * @param make called on `maker` with `local` and `cause`, which avoids allocating a closure for each step
 * @returns `undefined` if the step makes a choice. A counter detects this, because XState or the machine may catch the
 *   error.
 */
export function unlessChoosing<M, C, S>(
  make: (this: M, local: number, cause: C) => S,
  maker: M,
  local: number,
  cause: C,
): S | undefined {
  const count = interruptions
  const before = running.chooser
  running.chooser = interrupting
  const level = defer(() => (running.chooser = before))
  try {
    const step = make.call(maker, local, cause)
    return interruptions === count ? step : undefined
  } catch (error) {
    if (interruptions === count) throw error
    return undefined
  } finally {
    unwind(level)
  }
}

/**
 * Builds the fork of a step that makes choices. It is silent (has no effect) only if all outcomes are. Otherwise an
 * outcome without an effect is still an action; if it were dropped, fairness would force one of the others.
 *
 * @param make runs the step
 * @param isSampled true if outcomes are computed only on demand. Then only their own steps say whether they are silent.
 * @param max see {@link everyOutcome}
 * @returns the step itself if it turns out to make no choice
 */
export function forkOf(make: () => Step, isSampled: boolean, max?: number): Step {
  if (isSampled) return placeholder(new StepOutcomes(make, max), true, false)
  const all = [...everyOutcome(make, max)]
  if (all[0].choices.length === 0) return all[0].result
  const steps = stepsOf(all)
  invariant(steps.length > 0 && steps.every(({ next }) => next !== nowhere), 'the outcomes of a fork are steps')
  const [{ silent }] = steps
  const handled = steps.some((step) => step.handled)
  return placeholder(new StepOutcomes(make, max, steps), handled, silent)
}

const nowhere = -1

function placeholder(outcomes: Outcomes, handled: boolean, silent: boolean): Step {
  // Here and below, a spread that adds a key would be several times slower.
  const { sent, observed, observations, transitions, timers } = nothingElse
  return new Step(nowhere, { sent, observed, observations, transitions, timers, handled, silent, outcomes })
}

function stepsOf(all: readonly Played<Step>[]): Step[] {
  const silent = all.every(({ result }) => result.silent)
  return all.map((played) => stepOf(played, silent))
}

function stepOf({ result, choices }: Played<Step>, silent: boolean): Step {
  const { sent, observed, observations, transitions, timers, handled, failure } = result.effects
  return new Step(result.next, { sent, observed, observations, transitions, timers, handled, silent, failure, choices })
}

class StepOutcomes implements Outcomes {
  readonly steps: Step[]
  readonly #isComplete: boolean
  /** Indices in `steps`, by the picks. */
  #places: Map<string, number> | undefined

  /** @param all steps of all outcomes, if they are known */
  constructor(
    readonly make: () => Step,
    readonly max: number | undefined,
    all?: Step[],
  ) {
    this.steps = all ?? []
    this.#isComplete = all !== undefined
  }

  all(): readonly Step[] {
    return this.#isComplete ? this.steps : stepsOf([...everyOutcome(this.make, this.max)])
  }

  picked(picker: Picker): Step {
    const tape = new Tape(picker)
    const result = tape.play(this.make)
    return stepOf({ result, choices: tape.choices }, result.silent && !mayPass(() => !this.make().silent))
  }

  kept(picker: Picker): number {
    const step = this.picked(picker)
    const key = picksOf(step).join()
    this.#places ??= new Map(this.steps.map((other, place) => [picksOf(other).join(), place]))
    return getOrMake(this.#places, key, () => this.steps.push(step) - 1)
  }
}

/** Runs steps that cannot run twice, and lets a picker make their choices. `silent` then speaks of one outcome alone. */
export class PickingAtOnce {
  /** One tape serves all steps until one of them chooses. */
  #tape: Tape
  #outer: Chooser | undefined
  readonly #restore = (): void => {
    running.chooser = this.#outer
  }

  constructor(readonly picker: Picker) {
    this.#tape = new Tape(picker)
  }

  /** Call this before a step. @returns the argument for {@link end}, which must follow however the step ends */
  begin(): number {
    if (this.#tape.choices.length > 0) this.#tape = new Tape(this.picker)
    this.#tape.reopen()
    this.#outer = running.chooser
    running.chooser = this.#tape
    return defer(this.#restore)
  }

  /** The step with the choices that it has made. */
  picked(result: Step): Step {
    const { choices } = this.#tape
    return choices.length > 0 ? stepOf({ result, choices }, result.silent) : result
  }

  end(level: number): void {
    if (withdraw(level)) running.chooser = this.#outer
  }
}

/** One step for each outcome if the step calls `choose()` or `toss()`; otherwise just the step itself. */
export const outcomesOf = (step: Step): readonly Step[] => step.outcomes?.all() ?? [step]

/** The outcome that `picker` selects if the step calls `choose()` or `toss()`; otherwise the step itself. */
export const outcomeOf = (step: Step, picker: Picker): Step => step.outcomes?.picked(picker) ?? step

/** Indices of the options that a step has chosen. */
export const picksOf = ({ choices = [] }: Step): number[] => choices.map(({ index }) => index)
