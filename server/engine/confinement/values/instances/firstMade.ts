/**
 * A `context` function, or one that lists an actor's outcomes, may create new closures and clients on each call. Steps
 * must be repeatable, so later calls reuse those of the first equivalent call.
 */
import { isPlainObject } from '../../../code/objects.js'
import { objectsIn } from '../../outside/constants.js'
import { changeableWith, isObject, partsOf } from '../identity/parts.js'
import { CanonicalValues } from '../values.js'
import { given, isCollection, isConstant, isOnlyData, meet, uniquesIn } from './opaque.js'

export class FirstMade {
  /**
   * Closures and clients of each first call, keyed by all that they may capture: its arguments and its result's data.
   */
  readonly #first = new Map<string, readonly unknown[]>()
  #values: CanonicalValues | undefined

  /**
   * Replaces the closures and clients in a call's result with those of the first equivalent call.
   *
   * @param args gives the arguments of the call
   * @param isChild is this an actor that lives only during this step? A closure over it cannot serve later steps.
   */
  repeatable<T extends object>(result: T, args: () => object, isChild: (part: unknown) => boolean = () => false): T {
    const all = [...uniquesIn(result)]
    if (all.every((each) => isConstant(each) || isChild(each) || isOnlyData(each))) return result
    const made = all.filter((each) => !isChild(each) && !isOnlyData(each))
    this.#values ??= new CanonicalValues()
    const key = this.#values.of(args()).name + this.#values.of(outlineOf(result)).name
    if (!this.#first.has(key)) {
      if ([...objectsIn(made.filter((each) => !isConstant(each)))].some(isChild)) return result
      this.#first.set(key, given(made))
    }
    // An object that is returned again was not created by the function, so it is never replaced from then on.
    made.forEach(meet)
    const first = this.#first.get(key) as readonly unknown[]
    return exchanged(result, new Map(made.map((each, at) => [each, isConstant(each) ? each : first[at]])))
  }
}

/** A copy in which each function is replaced by its source, and each stateful object by the name of its class. */
export function outlineOf<T extends object>(value: T, isReplaced = (part: object | symbol) => !isOnlyData(part)): T {
  const markOf = (part: object | symbol) => (typeof part === 'object' ? part.constructor?.name : String(part))
  return exchanged(value, new Map([...uniquesIn(value)].filter(isReplaced).map((part) => [part, markOf(part)])))
}

/** @param others maps each part to its replacement */
function exchanged<T>(value: T, others: Map<unknown, unknown>): T {
  if (others.has(value)) return others.get(value) as T
  if (!isObject(value) || !(isCollection(value) || isPlainObject(value))) return value
  others.set(value, value)
  const parts = partsOf(value)
  const changed = parts.map((part) => exchanged(part, others))
  if (changed.some((part, at) => !Object.is(part, parts[at]))) others.set(value, changeableWith(value, changed))
  return others.get(value) as T
}
