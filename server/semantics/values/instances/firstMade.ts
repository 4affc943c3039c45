/**
 * A `context` function may make closures and clients, and so may a function that lists the outcomes of an actor. Each
 * call makes new ones. A step must be repeatable, so those of the first such call take the places of the later ones.
 */
import { changeableWith, isObject, isPlainObject, partsOf } from '../identity/parts.js'
import { CanonicalValues } from '../values.js'
import { objectsIn } from './hiddenState.js'
import { given, isCollection, isConstant, isOnlyData, meet, uniquesIn } from './opaque.js'

export class FirstMade {
  /** By everything that the closures may have captured: the arguments of the call, and the data in its result. */
  readonly #first = new Map<string, readonly unknown[]>()
  #values: CanonicalValues | undefined

  /**
   * The result of a call, with the constants of the first call that was like this one.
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
    // One that comes again is not made by the function, and keeps its place from then on.
    made.forEach(meet)
    const first = this.#first.get(key) as readonly unknown[]
    return exchanged(result, new Map(made.map((each, at) => [each, isConstant(each) ? each : first[at]])))
  }
}

/** A value in which all that is more than data is replaced by the source of its function, or the name of its class. */
export function outlineOf<T extends object>(value: T, isReplaced = (part: object | symbol) => !isOnlyData(part)): T {
  const markOf = (part: object | symbol) => (typeof part === 'object' ? part.constructor?.name : String(part))
  return exchanged(value, new Map([...uniquesIn(value)].filter(isReplaced).map((part) => [part, markOf(part)])))
}

/** @param others by the parts whose places they take */
function exchanged<T>(value: T, others: Map<unknown, unknown>): T {
  if (others.has(value)) return others.get(value) as T
  if (!isObject(value) || !(isCollection(value) || isPlainObject(value))) return value
  others.set(value, value)
  const parts = partsOf(value)
  const changed = parts.map((part) => exchanged(part, others))
  if (changed.some((part, at) => !Object.is(part, parts[at]))) others.set(value, changeableWith(value, changed))
  return others.get(value) as T
}
