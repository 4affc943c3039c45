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
  #census = this.#newCensus()
  /** `lasting.count` when the census began; -1 without `lasting`. */
  #found = -1
  /** The latest context that was copied, and its copy. */
  #copied: readonly [context?: object, copy?: object] = []

  /** @param constants only asked if `values` does not look for lasting objects */
  constructor(
    readonly constants: Constants,
    readonly values: CanonicalValues,
  ) {}

  /** May a step depend on identities? Then it needs {@link verify}. The parts of both arguments must be canonical. */
  areInDoubt(context: object, event: object): boolean {
    const found = this.values.lasting?.count ?? -1
    if (found !== this.#found) this.#census = this.#newCensus()
    this.#found = found
    const census = this.#census
    census.take(context, event)
    return census.repeated + census.special + census.countOf(event) > 0
  }

  /** Does an object of the latest step equal a constant? */
  get hasConstants(): boolean {
    return this.#census.special > 0
  }

  #newCensus(): Census {
    return new Census((object) => this.#constantsLike(object).length > 0)
  }

  #constantsLike(object: object): readonly object[] {
    return this.values.lasting?.equalTo(object) ?? this.constants.equalTo(object, this.values)
  }

  /** @throws IdentityError if the step depends on identities */
  verify(context: object, event: object, rerun: Rerun): void {
    const { values } = this
    const census = this.#census
    const isSame = (context: object, event: object, restore = (after: object) => after) => {
      // Copies serve several runs, but are no constants.
      const { lasting } = values
      values.lasting = undefined
      try {
        return rerun(context, event, restore)
      } catch (error) {
        if (error instanceof OrderMatters) throw error
        return false
      } finally {
        values.lasting = lasting
      }
    }
    if (census.repeated + census.countOf(event) > 0) {
      const copy = unshared(context, ...this.#copied) as object
      this.#copied = [context, copy]
      if (!isSame(copy, unshared(event) as object, (after) => restored(after, copy, context) as object)) {
        const otherFor = (object: object) =>
          object === event || census.countOf(object) > 1 ? (unshared(object) as object) : undefined
        throw identityError(context, event, otherFor, isSame)
      }
    }
    // Several constants may be equal. Each of them has its turn.
    for (let turn = 0, isLast = census.special === 0; !isLast; turn++) {
      isLast = true
      const constantFor = (object: object) => {
        const equal = this.#constantsLike(object)
        if (turn + 1 < equal.length) isLast = false
        return equal.at(Math.min(turn, equal.length - 1))
      }
      const within = (value: object) => replaced(value, constantFor)
      if (!isSame(within(context), within(event))) throw identityError(context, event, constantFor, isSame)
    }
  }
}

/** A value in which other objects stand in the place of some of its parts. */
function replaced(value: object, otherFor: (object: object) => object | undefined): object {
  const parts = partsOf(value)
  const others = parts.map((part) => (isObject(part) ? (otherFor(part) ?? replaced(part, otherFor)) : part))
  return others.every((other, i) => Object.is(other, parts[i])) ? value : withParts(value, others)
}
