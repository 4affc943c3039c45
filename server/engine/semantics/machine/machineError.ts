/** Errors that machines cause while they run. Each message names the node and the step. */

import type { AnyStateMachine } from 'xstate'
import { about, cureOf, type ErrorSubject, withCure } from '../../../../protocols/model/errorSubject.js'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { isMarkedBug, isMarkedRefusal } from '../../../../protocols/model/refusal.js'
import { finished } from '../../../../protocols/model/results.js'
import { errorMessage, framesOf, withStackOf } from '../../../common/util/errors.js'
import type { OutsideVariable } from '../../confinement/effects/sharedState.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import { ConstantChanged } from '../../confinement/outside/constants.js'
import { restartFor } from '../../confinement/restart.js'
import { packageFailures } from '../../confinement/substitutions.js'
import { IdentityError } from '../../confinement/values/identity/culprit.js'
import { isChangeInPlace, sharedObject } from '../../confinement/values/inPlace/inPlace.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { skipSuspects } from '../../confinement/values/running.js'
import { NotPlainError } from '../../confinement/values/values.js'

/** The step in which an error arises, in words and as data. */
export interface StepPlace extends Pick<ErrorSubject, 'role' | 'state' | 'trigger'> {
  readonly text: string
}

/** A guard, an action or an assignment threw an error, or produced a value that is not plain. */
export class MachineError extends ProtocolError {
  constructor({ text, ...step }: StepPlace, cause: unknown) {
    const message = errorMessage(cause)
    super(`${text}: ${message}${adviceOn(cause)}`, { cause })
    about(this, { ...step, ...(cause instanceof NotPlainError && { value: cause.path }) })
    if (cause instanceof NotPlainError) withCure(this, skipSuspects('stores something that is not data'))
    if (cause instanceof ConstantChanged || isChangeInPlace(cause))
      withCure(this, skipSuspects('changes a shared object in place (which may be a bug)'))
    if (cause instanceof Error && cause.stack) this.stack = withStackOf(cause, `${this.name}: ${this.message}`)
  }
}

function adviceOn(cause: unknown): string {
  if (isChangeInPlace(cause)) return `. ${sharedObject}`
  if (!(cause instanceof ReferenceError && cause.message.endsWith(' is not defined'))) return ''
  return '. Declare or import it. If only your application has it, replace the code that uses it: a module with replaceModule, or a guard or an action with machine.provide({ ... }).'
}

/** Two runs of the same step had different results. */
export class NondeterminismError extends ProtocolError {
  constructor({ text, ...step }: StepPlace, variable?: OutsideVariable) {
    super(
      `${text}: the same step gave two different results. A machine must depend only on its context and the event; ` +
        (variable
          ? `it changes "${variable.name}", which is outside of it. Keep that in the context, or replace what uses it ` +
            'with machine.provide or replaceModule. For a counter of ids, crypto.randomUUID() will do.'
          : 'look for a variable outside of the machine that its guards or actions use.'),
      // With a cause, the error keeps its own frames: see `placed`.
      variable && { cause: new ImpureError(variable.name) },
    )
    about(this, step)
    withCure(this, skipSuspects('depends on state outside of the machine'))
    if (variable) this.stack = this + variable.stack
  }
}

/**
 * Appends the location of the protocol's declaration to an error's stack. Frames of the user's code stay above it;
 * frames of the engine are dropped, because they do not help the user.
 *
 * @param callers stack of the call that started the check. Its frames are left out, because the fault is not there.
 */
export function placed(error: ProtocolError, declaredAt: string, callers: string): ProtocolError {
  const failed = error.cause instanceof Error && !(error.cause instanceof NotPlainError)
  const own = failed ? framesOf(error).filter((frame) => !callers.includes(frame)) : []
  error.stack = [`${error.name}: ${error.message}`, ...own, declaredAt].join('\n')
  return error
}

/** An error that is found after the user's code has run. @param stack that of the place in this code */
export function errorAt(message: string, stack: string, causeMessage = message): ProtocolError {
  const cause = Object.assign(new Error(causeMessage), { stack })
  const error = new ProtocolError(message, { cause })
  return Object.assign(error, { stack: withStackOf(cause, String(error)) })
}

// Errors of guards. XState wraps them in errors of its own and drops their stacks. So they are remembered here, and a
// message can point to the line in the guard that failed.

type Guard = (...args: never[]) => unknown

let fault: unknown

/** Wraps a guard so that it records any error that it throws, and may not return a promise. Strings pass through. */
export function watched<G>(guard: G): G {
  if (typeof guard !== 'function') return guard
  if (!('check' in guard)) return watchedFunction(guard as unknown as Guard) as G
  // XState never calls what and(), or() and not() return. It reads their properties.
  return 'guards' in guard
    ? Object.assign(guard.bind(undefined), guard, { guards: (guard.guards as G[]).map(watched) })
    : guard
}

function watchedFunction(guard: Guard): Guard {
  const watching = (...args: never[]) => {
    try {
      return finished(guard(...args))
    } catch (error) {
      fault = error
      if (cureOf(error)?.kind === 'skipAction') withCure(error as Error, { kind: 'replaceGuard' })
      throw error
    }
  }
  return Object.defineProperty(watching, 'name', { value: guard.name })
}

/** Original cause of an error from XState: the error of a guard, or the given error itself. */
export function origin(error: unknown): unknown {
  const remembered = fault
  fault = undefined
  const wraps =
    remembered instanceof Error &&
    error instanceof Error &&
    error !== remembered &&
    error.message.includes(remembered.message)
  return wraps ? remembered : error
}

// Distinguishes errors that the real program would throw from *refusals*, which arise only in a check.

/**
 * Does this error arise only in a check? Then it aborts the check instead of giving the machine the status `error`. A
 * `ReferenceError` counts too, because the program may be meant for a browser.
 */
export const isRefusal = (error: unknown): boolean =>
  error instanceof NotPlainError ||
  error instanceof ProtocolError ||
  restartFor(error, 'order') !== undefined ||
  error instanceof ReferenceError ||
  isMarkedRefusal(error) ||
  isChangeInPlace(error)

/** A package that fails in a step as it did in top-level code lacks its application. That is no bug of the machine. */
export function repeatedFailure({ message }: Error): Error | undefined {
  const name = packageFailures.get(message)
  if (name === undefined) return undefined
  return new ImpureError(
    `"${name}" fails as it did in top-level code (${message}). Replace it with replaceModule.`,
    skipSuspects('needs the browser or your application'),
  )
}

/** Has a check aborted because the user's code throws or misbehaves, and not because the checker cannot model it? */
export function showsBug(error: unknown): boolean {
  if (isMarkedBug(error)) return true
  if (error instanceof ProtocolError && 'cause' in error) return showsBug(error.cause)
  return !isRefusal(error) && !(error instanceof IdentityError)
}

export const onlyNodes =
  'Actors work in the nodes of checks and simulations, but not in the machine of a property, nor under `node` and `cluster`.'

/**
 * Refuses actors in a machine that is not a node of a model. This happens before anything runs, because the invoking
 * state may be reached late.
 *
 * @param owner role or property to which the machine belongs
 * @throws ProtocolError if a state invokes an actor
 */
export function refuseInvoke(owner: string, machine: AnyStateMachine): void {
  for (const node of stateNodes(machine.root)) {
    if (node.invoke.length === 0) continue
    throw new ProtocolError(`${owner}: the state "${node.path.join('.') || node.key}" invokes an actor. ${onlyNodes}`)
  }
}

export function missingDurable(node: string, key: string, context: object): ProtocolError {
  const keys = Object.keys(context).join(', ')
  return new ProtocolError(`${node}: "${key}" is declared durable, but the context has no such key (it has ${keys}).`)
}
