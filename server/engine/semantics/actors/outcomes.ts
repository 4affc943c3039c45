/**
 * The possible outcomes (resolve, reject, ...) of an actor whose body never runs. Each outcome is a pending timer of
 * its own, and the one that fires ends the actor and so cancels the others. Searches, reductions and traces therefore
 * need not know about promises.
 */

import type { AnyActorLogic, EventObject } from 'xstate'
import { refusal } from '../../../../protocols/model/refusal.js'
import { getOrMake } from '../../../common/util/collections.js'
import { errorWithoutFrames } from '../../confinement/values/instances/classes.js'
import { FirstMade, outlineOf } from '../../confinement/values/instances/firstMade.js'
import { given as withConstants } from '../../confinement/values/instances/opaque.js'
import { anyTime, numberOfRange } from '../timers/randomDelays.js'
import type { ActorEnding } from '../timers/timers.js'
import type { Logic } from './logics.js'
import { isOutcomeEvent, type OutcomeEvent, outcomeEvent } from './relays.js'

/** All possible outcomes of a stubbed actor that is started with `input`. */
export function outcomesOf(logic: Logic, input: unknown): OutcomeEvent[] {
  const { name, kind, options = {} } = logic
  const listed = (option: 'resolves' | 'rejects' | 'sends', usual: readonly unknown[]) =>
    valuesOf(logic, option, input) ?? usual
  const endsByItself = kind !== 'callback' && options.calls === undefined
  const outputs = listed('resolves', endsByItself ? [undefined] : [])
  const errors = listed('rejects', endsByItself ? [errorWithoutFrames(`${name} failed`)] : [])
  const events = listed('sends', [])
  if (kind !== 'observable' && events.some((event) => typeof (event as EventObject | null)?.type !== 'string')) {
    throw refusal(new Error(`actors.${name}.sends must list events, as in [{ type: 'closed' }].`))
  }
  // A call settles when its answer comes, and a stream need not end.
  const mustEnd = kind === 'promise' && options.calls === undefined
  return [
    ...outputs.map((value) => outcomeEvent(mustEnd ? 'resolves' : 'completes', value)),
    ...errors.map((value) => ({
      ...outcomeEvent(mustEnd ? 'rejects' : 'fails', value),
      ...(!options.rejects && { isDefault: true as const }),
    })),
    ...(mustEnd && options.hangs ? [outcomeEvent('hangs')] : []),
    ...(options.max === 0 ? [] : events.map((value) => outcomeEvent('sends', value))),
  ]
}

const firstValues = new WeakMap<Logic, FirstMade>()

function valuesOf(logic: Logic, option: 'resolves' | 'rejects' | 'sends', input: unknown) {
  const { name, options = {} } = logic
  const given = options[option]
  if (typeof given !== 'function') return given && withConstants(given)
  const values = declaredBy(`actors.${name}.${option}`, () => given({ input }))
  if (!Array.isArray(values))
    throw refusal(new Error(`actors.${name}.${option} must return a list of all values that are possible.`))
  const first = getOrMake(firstValues, logic, () => new FirstMade())
  return first.repeatable(values, () => outlineOf([option, input]))
}

/** Calls a function from the `actors` option. If it throws, the model is wrong, not the program under test. */
export function declaredBy<T>(option: string, call: () => T): T {
  try {
    return call()
  } catch (error) {
    throw error instanceof Error ? refusal(error) : refusal(new Error(`${option} throws ${String(error)}.`))
  }
}

/** The `delay` of an outcome's timer: milliseconds, or a number that encodes a range. */
export function delayOf({ name, kind, options }: Logic, outcome: ActorEnding): number {
  const takes = (kind === 'promise' || outcome === 'sends' ? options?.takes : undefined) ?? anyTime
  return typeof takes === 'number' ? takes : numberOfRange(`actors.${name}.takes`, takes)
}

/** Stub that replaces a logic whose body never runs. */
export function standInLogic(
  { kind }: Logic,
  own: { start(): void; receive(event: EventObject): void },
): Pick<AnyActorLogic, 'getInitialSnapshot' | 'start' | 'transition'> {
  return {
    getInitialSnapshot: () => ({
      status: 'active',
      output: undefined,
      error: undefined,
      ...(kind.endsWith('observable') && { context: undefined }),
    }),
    start: own.start,
    transition: (snapshot, event) => {
      if (snapshot.status !== 'active') return snapshot
      if (event.type === 'xstate.stop') return { ...snapshot, status: 'stopped' }
      if (!isOutcomeEvent(event)) {
        if (kind === 'callback') own.receive(event)
        return snapshot
      }
      const { outcome, value } = event
      if (outcome === 'sends') return { ...snapshot, context: value }
      const fails = outcome === 'rejects' || outcome === 'fails'
      return fails ? { ...snapshot, status: 'error', error: value } : { ...snapshot, status: 'done', output: value }
    },
  }
}

/**
 * The final event or snapshot of an actor. Reading an undeclared promise output throws, because `undefined` would hide
 * what the real output leads to.
 */
export function withGuardedOutput<T extends object>(
  { name, kind, options }: Logic,
  end: T,
  refuse: (error: Error) => never,
): T {
  const isDeclared = options?.resolves !== undefined || options?.calls !== undefined
  if (kind !== 'promise' || isDeclared) return end
  const key = /^[\w$]+$/.test(name) ? name : `'${name}'`
  const message =
    `it reads the output of the promise "${name}", whose body a check never runs. List the outputs that matter ` +
    `beside the machine: actors: { ${key}: { resolves: [...] } }.`
  const get = () => refuse(refusal(new Error(message)))
  return Object.defineProperty({ ...end }, 'output', { enumerable: true, get })
}
