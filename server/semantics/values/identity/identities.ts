/**
 * Equal values are one object in a model, but in XState they may be several, and `===`, `includes` or `has` can tell.
 * And no part of a state is the same object as a constant of the author, although in XState it may be.
 *
 * This can only matter if an object occurs twice in the context and the event of a step, or equals a constant. Each such
 * step runs again with the other extreme: with copies that share nothing, and with the constants themselves. If the
 * result differs, the machine is refused.
 */
import { OrderMatters } from '../orders.js'
import type { CanonicalValues } from '../values.js'
import { Census } from './census.js'
import type { Constants } from './constants.js'
import { identityError } from './culprit.js'
import { isObject, partsOf, restored, unshared, withParts } from './parts.js'

/**
 * Runs a step again. Has it the same result as before?
 *
 * @param restore makes the context after the step quicker to compare
 */
export type Rerun = (context: object, event: object, restore: (context: object) => object) => boolean

/** Watches the steps of one node, or of the machine of one property. */
export class Identities {
  readonly #census: Census
  /** The latest context that was copied, and its copy. */
  #copied: readonly [context?: object, copy?: object] = []

  constructor(
    readonly constants: Constants,
    readonly values: CanonicalValues,
  ) {
    this.#census = new Census((object) => constants.equalTo(object, values).length > 0)
  }

  /** May a step depend on identities? Then it needs {@link verify}. The parts of both arguments must be canonical. */
  areInDoubt(context: object, event: object): boolean {
    this.#census.take(context, event)
    return this.#census.repeated + this.#census.special > 0
  }

  /** @throws IdentityError if the step depends on identities */
  verify(context: object, event: object, rerun: Rerun): void {
    const census = this.#census
    const isSame = (context: object, event: object, restore = (after: object) => after) => {
      try {
        return rerun(context, event, restore)
      } catch (error) {
        if (error instanceof OrderMatters) throw error
        return false
      }
    }
    if (census.repeated > 0) {
      const copy = unshared(context, ...this.#copied) as object
      this.#copied = [context, copy]
      if (!isSame(copy, unshared(event) as object, (after) => restored(after, copy, context) as object)) {
        const otherFor = (object: object) => (census.countOf(object) > 1 ? (unshared(object) as object) : undefined)
        throw identityError(context, event, otherFor, isSame)
      }
    }
    // Several constants may be equal. Each of them has its turn.
    for (let turn = 0, isLast = census.special === 0; !isLast; turn++) {
      isLast = true
      const constantFor = (object: object) => {
        const equal = this.constants.equalTo(object, this.values)
        if (turn + 1 < equal.length) isLast = false
        return equal.at(Math.min(turn, equal.length - 1))
      }
      const within = (value: object) => replaced(value, constantFor)
      if (!isSame(within(context), constantFor(event) ?? within(event)))
        throw identityError(context, event, constantFor, isSame)
    }
  }
}

/** A value in which other objects stand in the place of some of its parts. */
function replaced(value: object, otherFor: (object: object) => object | undefined): object {
  const parts = partsOf(value)
  const others = parts.map((part) => (isObject(part) ? (otherFor(part) ?? replaced(part, otherFor)) : part))
  return others.every((other, i) => Object.is(other, parts[i])) ? value : withParts(value, others)
}
