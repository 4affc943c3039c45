import type { AnyActorScope, EventObject } from 'xstate'
import { unlessThrown } from '../../../common/util/errors.js'
import { type CodePath, type LocalEvent, type Model, watchObject } from '../../../engine/semantics/index.js'
import { codePathOf } from './writer.js'

export type AuthorFunction = (given: object, params: undefined) => unknown
/** Argument of `assign`: a function for several keys, or an object with a value or a function for each. */
export type Assignment = AuthorFunction | Record<string, unknown>
type Builtin = {
  readonly type: string
  readonly assignment?: Assignment
  resolve(...args: unknown[]): [snapshot: unknown, params: unknown, actions?: readonly Builtin[]]
}

/** Parts of the context and the event that a masked step must not read. */
export interface Hidden {
  /** Keys of the context. */
  readonly keys: ReadonlySet<string>
  /** Fields of the event. */
  readonly fields?: ReadonlySet<string>
}

export abstract class MaskedStep {
  constructor(
    readonly scope: AnyActorScope,
    readonly event: EventObject,
    readonly hidden: Hidden,
  ) {}

  /** Context after an `assign`. @throws Error if it reads a hidden part and may not */
  protected abstract assigned(assignment: Assignment, context: object): object

  /** @throws Error if a function reads a hidden part and may not */
  along(codePath: CodePath, before: object): object {
    let context = before
    for (const step of codePath) {
      if ('guard' in step) step.guard(this.given(context), undefined)
      else context = this.#act(step.action as unknown as Builtin, step.snapshot, context)
    }
    return context
  }

  #act(action: Builtin, snapshot: object | undefined, context: object): object {
    if (!Object.hasOwn(action, 'resolve')) {
      // A plain action may end the run by throwing. The executor decides whether it is safe to call.
      this.scope.actionExecutor({ type: '', info: this.given(context), params: undefined, exec: action } as never)
      return context
    }
    if (action.type === 'xstate.assign') return this.assigned(action.assignment!, context)
    const given = this.given(context)
    const seen = { ...snapshot, context: given.context }
    const [, , actions = []] = action.resolve(this.scope, seen, given, undefined, action, extra)
    return actions.reduce((now, next) => this.#act(next, snapshot, now), context)
  }

  /** Argument of the author's functions, in which the parts are hidden. */
  protected given(context: object): { readonly context: object; readonly [name: string]: unknown } {
    const { event, scope, hidden } = this
    return {
      context: without(context, hidden.keys),
      event: hidden.fields ? without(event, hidden.fields) : event,
      self: scope.self,
      system: scope.system,
      spawn: refuse,
    }
  }
}

/**
 * Runs the step of a local state on an event, with parts of the context or the event hidden by `blindfold`.
 *
 * @returns false if it read a hidden part, or if its functions do not determine the step
 */
export function passes(
  model: Model,
  local: number,
  event: LocalEvent,
  blindfold: (scope: AnyActorScope) => MaskedStep,
): boolean {
  const codePath = codePathOf(model, local, event)
  if (!codePath) return false
  const { node, context } = model.localStates.all[local]
  const along = (scope: AnyActorScope) => blindfold(scope).along(codePath, context)
  return isBlind(() => model.nodes[node].stepper.retraces(event.event, along))
}

/** Reads of hidden parts are counted, because the user's code may catch the error. */
let hiddenReads = 0

/** Does `run` return true, without throwing and without reading a hidden part? */
export function isBlind(run: () => boolean): boolean {
  const before = hiddenReads
  return unlessThrown(() => run() && hiddenReads === before) ?? false
}

/** Proxy of an object that throws if one of `parts` is read, or if its keys are enumerated. */
export const without = <T extends object>(whole: T, parts: ReadonlySet<string>): T =>
  watchObject(whole, (key) => (key === undefined || parts.has(String(key))) && refuse())

export const dependent = new Error('The step depends on a part that is hidden.')

export const refuse = () => {
  hiddenReads++
  throw dependent
}

const extra = Object.freeze({ internalQueue: Object.freeze([]), deferredActorIds: Object.freeze([]) })
