/** Steps that never end. */
import { isDeepStrictEqual } from 'node:util'
import type { AnyMachineSnapshot } from 'xstate'
import { endlessStepName } from '../../../../protocols/model/roles/failedNodes.js'
import { number } from '../../../common/util/amounts.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import { faithfulCopyOf } from '../../confinement/values/inPlace/copies.js'
import { isActor } from '../../confinement/values/instances/opaque.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { transitionText } from '../coverage.js'

/** @param transitions those that the step has taken, in order */
export function endlessReason(limit: number, transitions: readonly AnyTransition[]): string {
  const last = transitions.at(-1)
  return (
    `one event caused more than ${number(limit)} microsteps` +
    `${last ? `, the last of them "${transitionText(last)}"` : ''}. ` +
    'Give the transition a target that leaves its state, or a guard that its actions make false. ' +
    'If the microsteps do end, allow more in the machine: options: { maxIterations: 1_000_000 }.'
  )
}

/**
 * An endless macrostep. It aborts the step as a refusal does, so that no `catch` and no `onError` of a parent can
 * swallow it. A node then stops with `failure`; any other machine, such as a monitor, aborts the check.
 */
export class EndlessStep extends ImpureError {
  readonly failure: Error

  constructor(reason: string) {
    super(`it does not stop: ${reason}`)
    this.failure = Object.assign(new Error(reason), { name: endlessStepName, stack: '' })
  }
}

/** Shorter chains of `always` are not examined, so that ordinary steps pay nothing. */
const minChainLength = 1000

/** Notices a chain of `always` that returns to a snapshot. Waiting for the limit would take a second for each step. */
export class AlwaysCycles {
  #length = 0
  #last: AnyMachineSnapshot | undefined
  #marked: object | undefined

  /** Call this after each microstep. @throws Error as XState does at its limit */
  note(snapshot: AnyMachineSnapshot, transitions: readonly AnyTransition[]): void {
    // XState tries `always` again only after a microstep that has made a new snapshot.
    const goesOn = transitions[0]?.eventType === '' && snapshot !== this.#last
    this.#length = goesOn && snapshot.machine === this.#last?.machine ? this.#length + 1 : 0
    this.#last = snapshot
    if (this.#length < minChainLength || this.#length > 2 * minChainLength) return
    const { value, context, historyValue } = snapshot
    const history = Object.values(historyValue).map((nodes) => nodes.map(({ id }) => id))
    const data = { value, context, history }
    // A copy, because an action may change the context in place.
    if (this.#length === minChainLength) this.#marked = faithfulCopyOf(data, isActor)
    else if (isDeepStrictEqual(data, this.#marked)) throw new Error('Infinite loop detected')
  }

  reset(): void {
    this.#last = undefined
  }
}
