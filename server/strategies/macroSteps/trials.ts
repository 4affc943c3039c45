import { getOrMake } from '../../common/wire/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { unlessFailing } from '../../engine/search/contentRuns/endings.js'
import { Coverage, Model, outcomesOf, type Step } from '../../engine/semantics/index.js'

export const hasEffect = ({ next, sent, observations }: Step, local: number): boolean =>
  next !== local || sent.length > 0 || observations !== 0

/** A timer that is set again is another timer, so fairness no longer owes the old one. */
export const mattersToPaths = (step: Step, local: number): boolean =>
  hasEffect(step, local) || step.timers.put.length > 0

export const isHandled = (step: Step, local: number): boolean => step.handled || hasEffect(step, local)

/**
 * Delivers messages in local states that they may never meet. It has tables of its own, because a report says what was
 * never tested by what the tables of the search lack.
 */
export class Trials {
  #own: Model | undefined
  readonly #locals = new Map<number, number>()
  readonly #envelopes = new Map<number, number>()
  /** The model does not remember a failure, and one such as an endless loop is slow. */
  readonly #failures = new PairMemo()

  constructor(readonly model: Model) {}

  /** Does an outcome of the delivery pass a test? A failure of the machine passes. */
  passes(local: number, envelope: number, test: (step: Step, local: number) => boolean): boolean {
    const { model } = this
    if (model.localStates.ignores(local, envelope)) return false
    if (this.#failures.get(local, envelope) >= 0) return true
    this.#own ??= new Model(model.protocol, model, model.values.forgotten, false, new Coverage())
    const { localStates, envelopes } = this.#own
    const { from, to, sent } = model.envelopes.all[envelope]
    const ownLocal = getOrMake(this.#locals, local, () => localStates.adopted(model.localStates, local))
    const ownEnvelope = getOrMake(this.#envelopes, envelope, () => envelopes.intern(from, to, sent))
    const deliver = () => outcomesOf(localStates.onMessage(ownLocal, ownEnvelope))
    const steps = unlessFailing(() => localStates.runs.once(deliver))
    if (!steps) this.#failures.add(local, envelope, 1)
    return !steps || steps.some((step) => test(step, ownLocal))
  }
}
