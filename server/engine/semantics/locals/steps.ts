/** Cached local steps. Many steps have the same effects, so they share them. */

import type { EventObject } from 'xstate'
import { getOrMake, numberIn } from '../../../common/util/collections.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { Choice, Picker } from '../choices/tape.js'
import type { LocalStep } from '../machine/localStep.js'
import { noChange, type TimerChange } from '../timers/timers.js'

/** Origin of the error that stopped a node. */
export interface Failure {
  /** Path of the actor with the unhandled error; `undefined` if the node's own machine threw it. */
  readonly actor: string | undefined
  /** The id by which its parent knows that actor. */
  readonly actorId: string | undefined
  /** `undefined` if no code has thrown the error, or if it is no `Error`. */
  readonly stack: string | undefined
  readonly isAtStart: boolean
  /** True if a transition has handled the actor's error, and its code has thrown the error again. */
  readonly isRethrown: boolean
}

/** Failure of a step that ends with the status `error`; `undefined` if the node had that status before. */
export function failureOf(
  { snapshot: { error }, failedChild }: LocalStep,
  before: { readonly chart: { readonly status: string } | undefined } | undefined,
): Failure | undefined {
  if (before?.chart?.status === 'error') return undefined
  const isThrown = error instanceof Error && (!failedChild || failedChild.hasRun)
  return {
    actor: failedChild?.path,
    actorId: failedChild?.id,
    stack: isThrown ? error.stack : undefined,
    isAtStart: !before,
    isRethrown: failedChild?.isRethrown ?? false,
  }
}

/** Effects of a step, apart from the next local state. */
export interface Effects {
  /** Ids of the envelopes sent, in order. */
  readonly sent: readonly number[]
  /** Observations in order, as canonical values. */
  readonly observed: readonly EventObject[]
  /** Interned id of `observed`; 0 if there are no observations or no observers. */
  readonly observations: number
  readonly transitions: readonly AnyTransition[]
  readonly timers: TimerChange
  readonly handled: boolean
  /** True if the step changes nothing, sends nothing, emits nothing and sets no timer, not even an equal one. */
  readonly silent: boolean
  readonly failure?: Failure | undefined
  /** Set only in a fork, the placeholder for a step that makes choices. A fork has no next state or other effects. */
  readonly outcomes?: Outcomes | undefined
  /** The results of the step's `choose()` and `toss()` calls, in order. Set only if the step is one of `outcomes`. */
  readonly choices?: readonly Choice[] | undefined
}

/** The possible results of a step that makes choices. */
export interface Outcomes {
  /**
   * The outcomes that are actions of the model: all of them or, if only single runs are followed, those {@link kept}.
   */
  readonly steps: readonly Step[]
  /** Steps of all outcomes, even if only single runs are followed. @throws ProtocolError if there are too many */
  all(): readonly Step[]
  /** Runs one outcome. */
  picked(picker: Picker): Step
  /** Makes one outcome an action of the model. @returns its index in {@link steps} */
  kept(picker: Picker): number
}

/** A cached local step. */
export class Step implements Effects {
  /** True if a successor has used the step. A cached step may be unused, because a budget or a partition forbids it. */
  taken = false
  /** @param next id of the next local state @param effects effects from {@link AllEffects}, if many steps share them */
  constructor(
    readonly next: number,
    readonly effects: Effects,
  ) {}

  get sent(): readonly number[] {
    return this.effects.sent
  }

  get observed(): readonly EventObject[] {
    return this.effects.observed
  }

  get observations(): number {
    return this.effects.observations
  }

  get transitions(): readonly AnyTransition[] {
    return this.effects.transitions
  }

  get timers(): TimerChange {
    return this.effects.timers
  }

  get handled(): boolean {
    return this.effects.handled
  }

  /** Do reports call the event ignored? Not if it has an effect through an eventless transition, which may raise it again. */
  get isIgnored(): boolean {
    const { handled, silent, transitions, outcomes } = this.effects
    if (handled) return false
    return outcomes ? outcomes.steps.every((step) => step.isIgnored) : silent || transitions.length === 0
  }

  get silent(): boolean {
    return this.effects.silent
  }

  get outcomes(): Outcomes | undefined {
    return this.effects.outcomes
  }

  get choices(): readonly Choice[] | undefined {
    return this.effects.choices
  }

  get failure(): Failure | undefined {
    return this.effects.failure
  }
}

const none: readonly never[] = []

/** Effects of a step that only leads to another local state. */
export const nothingElse: Effects = {
  sent: none,
  observed: none,
  observations: 0,
  transitions: none,
  timers: noChange,
  handled: true,
  silent: false,
}

interface TransitionLists {
  readonly list: readonly AnyTransition[]
  /** By the next transition. */
  readonly longer: Map<AnyTransition, TransitionLists>
}

/** Table of effects. Equal effects are one object. */
export class AllEffects {
  readonly #known = new Map<string, Effects>()
  readonly #transitions = new Map<AnyTransition, number>()
  readonly #lists: TransitionLists = { list: none, longer: new Map() }

  constructor(readonly values: CanonicalValues) {}

  /** Number of distinct effects. */
  get count(): number {
    return this.#known.size
  }

  /** One list for all equal lists of transitions. @param coverage is notified of those that are new */
  sharedList(
    transitions: readonly AnyTransition[],
    coverage: { took(transitions: readonly AnyTransition[]): void },
  ): readonly AnyTransition[] {
    let known = this.#lists
    for (let at = 0; at < transitions.length; at++) {
      const transition = transitions[at]
      let next = known.longer.get(transition)
      if (!next) {
        known.longer.set(transition, (next = { list: [...known.list, transition], longer: new Map() }))
        coverage.took(next.list)
      }
      known = next
    }
    return known.list
  }

  /** Interns the effects. */
  of(effects: Effects): Effects {
    const { sent, observed, observations, transitions, timers, handled, silent, failure } = effects
    let key = `${observations};${handled};${silent};${sent.join()};${timers.taken.join()};`
    for (const { place, from, delay } of timers.put) key += `${place},${from},${delay},`
    for (const transition of transitions) key += `;${numberIn(this.#transitions, transition)}`
    for (const event of observed) key += `|${this.values.of(event).name}`
    if (failure) key += JSON.stringify(failure)
    return getOrMake(this.#known, key, () => ({
      sent: trimmed(sent),
      observed: trimmed(observed),
      observations,
      transitions: trimmed(transitions),
      timers,
      handled,
      silent,
      failure,
    }))
  }
}

/** Copy of a list for long-term storage, without spare memory. Empty lists share one object. */
const trimmed = <T>(list: readonly T[]): readonly T[] => (list.length ? list.slice() : none)
