/**
 * Notices a property that a predicate makes, and takes for a condition, as in `list.every(() => eventually(p))`. A
 * property is an object, so it would always be true.
 */
import { defer, unwind } from './cleanups.js'

interface Noted {
  /** Number of properties that were made after their protocol's `properties` had returned. */
  count: number
  /** Replaces such a property while a predicate is tried again. */
  standIn: ((property: object) => unknown) | undefined
}

const mark = Symbol.for('protocol-notebook.nesting')

/** Global, because a protocol and the check may come from two copies of the library. */
const noted = ((globalThis as Record<symbol, Noted>)[mark] ??= { count: 0, standIn: undefined })

export const nestedAdvice =
  'Properties cannot be nested. Write `leadsTo(p, q)` for "if p, then eventually q", and `forEach(role, (i) => ...)` around it for each node.'

/** Passes on a property that is made after the declaration of its protocol. */
export function madeLate<P extends object>(property: P): P {
  noted.count++
  return noted.standIn ? (noted.standIn(property) as P) : property
}

export const countLateProperties = (): number => noted.count

/**
 * Tries again a function that has made a property. That alone is no mistake: it may drop the property, or call its
 * `predicate`. But it is one if the function reads nothing of the property, and gives another result with `false` in its
 * place.
 *
 * @param isSame does the function give the same result as before?
 * @throws TypeError for that mistake
 */
export function refuseNesting(isSame: () => boolean): void {
  let isRead = false
  const watched = (property: object) =>
    new Proxy(property, {
      get(_, key) {
        isRead = true
        return Reflect.get(property, key)
      },
    })
  if (!isSameWith(watched, isSame) || isRead || isSameWith(() => false, isSame)) return
  throw new TypeError(`it uses a property as a condition, which is always true. ${nestedAdvice}`)
}

function isSameWith(standIn: Noted['standIn'], isSame: () => boolean): boolean {
  const outer = noted.standIn
  noted.standIn = standIn
  const level = defer(() => {
    noted.standIn = outer
  })
  try {
    return isSame()
  } catch {
    // Only the stand-in has caused this, so it shows no mistake.
    return true
  } finally {
    unwind(level)
  }
}
