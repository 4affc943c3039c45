/**
 * Runs local steps that will be cached. A step must depend only on the local state and the event. Many steps run twice,
 * and the results are compared, because this detects machines with hidden state.
 */

import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { heedingRefusals } from '../../../../protocols/model/refusal.js'
import { workDone } from '../../../common/util/workDone.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import { restartFor } from '../../confinement/restart.js'
import { findingConstants } from '../../confinement/values/instances/opaque.js'
import { inAnyOrder } from '../../confinement/values/orders.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { Envelopes } from '../environment/network.js'
import type { Node } from '../locals/nodes.js'
import type { Step } from '../locals/steps.js'
import { MachineError, NondeterminismError, origin, type StepPlace } from './machineError.js'

/** What a check reports for an error that has aborted a step. */
export const asMachineError = (error: unknown, where: () => StepPlace): unknown =>
  error instanceof ProtocolError || restartFor(error, 'order') ? error : new MachineError(where(), origin(error))

/** Interns data that a node owns. No step has looked at it, so the one that has stored a wrong value is not known. */
export function interningOwned<T>({ id, role }: Node, intern: () => T): T {
  try {
    return intern()
  } catch (error) {
    throw asMachineError(error, () => ({ text: `${id} in an earlier step`, role }))
  }
}

export class DoubleRuns {
  /**
   * The first `twice` steps run twice. After that, so that large models lose little time, only one in 16 does, and each
   * that takes a transition for the first time.
   */
  twice = 20_000
  /** False only where no verdict rests on the steps. */
  checksIdentities = true
  /** How many of the `computed` steps have not run, because they were known from other steps or from their guards. */
  skipped = 0
  #repeats = true
  readonly #taken = new WeakSet<AnyTransition>()

  constructor(
    readonly values: CanonicalValues,
    readonly envelopes: Envelopes,
    /** True if the network keeps the order of messages between two nodes. */
    readonly isFifo: boolean,
    /** Number of steps so far. A second run does not count. */
    public computed = 0,
  ) {}

  /**
   * Runs a step, usually twice. If the search ignores orders of collections and the step sees such an order, it also
   * runs with every other order.
   *
   * @param run runs the machine and records the step
   * @param where describes the step in an error
   * @param hasRunUserCode if not, the step cannot have hidden state
   * @throws NondeterminismError if the second run has another result
   * @throws MachineError if the machine fails
   * @throws Restart if another order has another result
   */
  step(run: () => Step, where: () => StepPlace, hasRunUserCode?: () => boolean): Step {
    try {
      let isRepeated = false
      const doSame = (one: Step, other: Step) => {
        isRepeated = true
        return this.doSame(one, other)
      }
      const first = () => this.#checked(this.values.forgotten ? inAnyOrder(run, doSame) : run())
      const step = heedingRefusals(() => findingConstants(first))
      const isNew = this.#repeats && this.#noteTransitions(step)
      if ((this.counts() || isNew) && !isRepeated && hasRunUserCode?.() !== false) this.compare(step, run(), where)
      return step
    } catch (error) {
      throw asMachineError(error, where)
    }
  }

  /** @returns whether one of the step's transitions is new. Fast paths only repeat those that have passed here. */
  #noteTransitions({ transitions }: Step): boolean {
    if (transitions.every((transition) => this.#taken.has(transition))) return false
    for (const transition of transitions) this.#taken.add(transition)
    return true
  }

  #checked(step: Step): Step {
    this.values.hidden.check()
    return step
  }

  /** Counts a step. @returns whether it has to be taken twice */
  counts(): boolean {
    workDone.localSteps++
    this.computed++
    return this.#repeats && (this.computed <= this.twice || this.computed % 16 === 0)
  }

  /** Counts steps that need not run. */
  skip(count: number): void {
    this.computed += count
    this.skipped += count
  }

  /** May the functions of a step run more than once? Not inside {@link once}. */
  get repeats(): boolean {
    return this.#repeats
  }

  /** Runs `ask` with repeated runs turned off, for callers that compare the resulting steps themselves. */
  once<T>(ask: () => T): T {
    this.#repeats = false
    return withCleanup(ask, () => {
      this.#repeats = true
    })
  }

  /** @throws NondeterminismError if two runs of a step have different results */
  compare(step: Step, again: Step, where: () => StepPlace): void {
    const observed = ({ observed }: Step) => observed.map((event) => this.values.of(event).name).join()
    const isSame =
      step.next === again.next && step.sent.join() === again.sent.join() && observed(step) === observed(again)
    if (!isSame) throw new NondeterminismError(where())
  }

  /** Do two steps have the same effects? The order of their messages counts only in a fifo network. */
  doSame(one: Step, other: Step): boolean {
    return (
      one.next === other.next &&
      one.handled === other.handled &&
      one.observations === other.observations &&
      this.arriving(one.sent).join() === this.arriving(other.sent).join()
    )
  }

  /** Sorts a step's messages canonically, so that steps with the same effect on the network have equal lists. */
  arriving(sent: readonly number[]): readonly number[] {
    if (sent.length < 2) return sent
    const to = (envelope: number) => this.envelopes.all[envelope].to
    return sent.toSorted((a, b) => (this.isFifo ? to(a) - to(b) : a - b))
  }
}
