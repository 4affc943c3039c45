/**
 * Equal values are one object in a model, but in XState they may be several, and `===`, `includes` or `has` can tell.
 * And no part of a state is the same object as a user constant, although in XState it may be.
 *
 * This can only matter if an object occurs twice in the context and the event of a step, or equals a constant. Each
 * such step runs again with the other extreme: with copies that share nothing, and with the constants themselves. Then
 * it runs with all sharings in between, up to a limit that the report names: see `sharingsOf`. If a
 * result differs, the machine is refused, unless the objects are known to be one: see aliases.ts.
 */

import { defer, unwind } from '../../../../protocols/model/cleanups.js'
import { getOrMake } from '../../../common/util/collections.js'
import { restartFor } from '../../confinement/restart.js'
import { type Aliases, NewObjects } from '../../confinement/values/identity/aliases.js'
import type { Constants } from '../../confinement/values/identity/constants.js'
import { type IdentityError, identityError } from '../../confinement/values/identity/culprit.js'
import {
  isObject,
  occurrences,
  partsOf,
  replaced,
  restored,
  withParts,
} from '../../confinement/values/identity/parts.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { isStoredRef, type Tree } from '../actors/tree.js'

/**
 * Runs a step again. Does it give the same result as before?
 *
 * @param restore makes the context after the step quicker to compare
 */
export type Rerun = (context: object, event: object, restore: (context: object) => object) => boolean

/** Placeholder for the event and the previous context of a machine's start, which has neither. */
export const nothing = Object.freeze({})

/** Watches the steps of one node, or of the machine of one property. */
export class Identities {
  /** Alias tracking stops after this many steps, unless a step has relied on it. Tests change it. */
  static maxWatched = 500
  readonly #isConstant = (object: object): boolean => this.#constantsLike(object).length > 0
  #objectCounts = new ObjectCounts(this.#isConstant)
  #copies = new Copies(this.#isConstant)
  /** Counts repeated objects in the context after a step. */
  readonly #results = new ObjectCounts(() => false)
  /** `lasting.count` when the object counts and copies were last reset; -1 without `lasting`. */
  #found = -1
  /** True if the latest step has yet to run with copies. */
  #needsCopies = false
  /** True if it has yet to run with the sharings between the extremes. */
  #needsSharings = false

  /** @param constants consulted only while `values.lasting` is unset */
  constructor(
    readonly constants: Constants,
    readonly aliases: Aliases,
    readonly values: CanonicalValues,
  ) {
    if (!aliases.isComplete) return
    values.newObjects ??= new NewObjects()
    values.newObjects.isNeeded ||= aliases.isReliedOn
  }

  /** A copy of this tracker for another value table. */
  movedTo(values: CanonicalValues): Identities {
    return values === this.values ? this : new Identities(this.constants, this.aliases, values)
  }

  /**
   * Records a step, right after its result has become canonical. The parts of all arguments must be canonical.
   *
   * @returns whether the step may depend on identities. Then it needs {@link verify}.
   * @throws the error of an earlier step that has relied on aliases, if this step shows that it must not
   */
  note(context: object, event: object, after: object): boolean {
    const triesSharings = this.aliases.triesSharings(event)
    this.#needsCopies = this.#repeats(context, event)
    this.#needsSharings = triesSharings && this.#objectCounts.hasMixedSharings(event)
    if (this.aliases.isComplete) this.#watch(event, after)
    return this.#needsCopies || this.#needsSharings || this.hasConstants
  }

  /** Counts the objects of a step. Does one occur twice? */
  #repeats(context: object, event: object): boolean {
    const found = this.values.lasting?.count ?? -1
    if (found !== this.#found) {
      this.#objectCounts = new ObjectCounts(this.#isConstant)
      this.#copies = new Copies(this.#isConstant)
      this.#found = found
    }
    const objectCounts = this.#objectCounts
    objectCounts.take(context, event)
    return objectCounts.repeated.size + objectCounts.countOf(event) > 0
  }

  /** Does an object of the latest step equal a constant? */
  get hasConstants(): boolean {
    return this.#objectCounts.special > 0
  }

  /** @param placed adds the description of the step to an error @throws if the step depends on identities */
  verify(context: object, event: object, rerun: Rerun, placed: (error: IdentityError) => Error): void {
    const objectCounts = this.#objectCounts
    const copies = this.#copies
    const isSame = (context: object, event: object, restore = (after: object) => after) =>
      this.#unwatched(() => rerun(context, event, restore))
    const fault = (otherFor: (object: object) => object | undefined) =>
      placed(identityError(context, event, otherFor, isSame))
    const copyOf = (object: object) =>
      object === event || objectCounts.repeated.has(object) ? copies.fresh(object) : undefined
    const relyOnAliases = (isSameWith: (ones: readonly object[]) => boolean) => {
      const ones = [...objectCounts.repeated].filter((object) => this.aliases.isOne(object))
      if (ones.length === 0 || !isSameWith(ones)) throw fault(copyOf)
      this.aliases.relyOn(ones, () => fault(copyOf))
      ;(this.values.newObjects as NewObjects).isNeeded = true
    }
    if (this.#needsCopies) {
      const copy = copies.ofContext(context)
      if (!isSame(copy, copies.ofEvent(event), (after) => restored(after, copy, context))) {
        relyOnAliases((ones) => {
          const apart = (object: object): object => (ones.includes(object) ? object : replaced(object, apart, true))
          return isSame(apart(context), copies.fresh(event))
        })
      }
    }
    // Several constants may be equal, so each is tried in turn.
    for (let turn = 0, isLast = objectCounts.special === 0; !isLast; turn++) {
      isLast = true
      const constantFor = (object: object) => {
        const equal = this.#constantsLike(object)
        if (turn + 1 < equal.length) isLast = false
        return equal.at(Math.min(turn, equal.length - 1))
      }
      const within = (value: object): object => replaced(value, (part) => constantFor(part) ?? within(part))
      if (!isSame(within(context), within(event))) throw fault(constantFor)
    }
    const isSameInAllSharings = (ones: readonly object[]): boolean => {
      for (const sharing of sharingsOf(context, event, (object) => this.#constantsLike(object), ones)) {
        this.aliases.countSharing(event)
        if (!this.aliases.triesSharings(event)) break
        if (!isSame(...sharing)) return false
      }
      return true
    }
    if (this.#needsSharings && !isSameInAllSharings([])) relyOnAliases(isSameInAllSharings)
  }

  /** Finds objects that occur twice in the new context but may be distinct instances, and reports them to `aliases`. */
  #watch(event: object, after: object): void {
    const { values, aliases } = this
    const made = values.newObjects
    if (!made || (!made.isNeeded && made.steps++ > Identities.maxWatched)) {
      aliases.isComplete = false
      if (made) values.newObjects = undefined
      return
    }
    this.#results.take(after, nothing)
    for (const object of this.#results.repeated) {
      const inEvent = occurrences(object, event)
      const wasThere = this.#objectCounts.countOf(object) > (object === event ? 0 : inEvent)
      if (made.countOf(object) + inEvent + Number(wasThere) > 1) aliases.mix(object)
      const sources = made.countOf(object) + this.#objectCounts.countOf(object) + Number(object === event)
      if (this.#results.countOf(object) > sources) aliases.share(object)
    }
    made.clear()
  }

  /**
   * Runs a step on copies. These are reused across runs, but must not be mistaken for constants.
   * @returns false if the step fails
   */
  #unwatched(isSame: () => boolean): boolean {
    const { values } = this
    const { lasting, newObjects } = values
    values.lasting = undefined
    values.newObjects = undefined
    const level = defer(() => {
      values.lasting = lasting
      values.newObjects = newObjects
    })
    try {
      return isSame()
    } catch (error) {
      if (restartFor(error, 'order')) throw error
      return false
    } finally {
      unwind(level)
    }
  }

  #constantsLike(object: object): readonly object[] {
    return this.values.lasting?.equalTo(object) ?? this.constants.equalTo(object, this.values)
  }
}

const maxKept = 1000

/** Copies of contexts and events in which no object occurs twice. Recent ones are cached, because they recur. */
class Copies {
  /** True once `isSpecial` was true for an object in a context or an event. */
  hasMetSpecial = false
  readonly #kept = new Map<object, object>()
  /** The latest context that was copied, and its copy. */
  #context: object | undefined
  #copy: object | undefined

  constructor(readonly isSpecial: (object: object) => boolean) {}

  /** Copies a context, reusing the copies of parts that are unchanged since the previous context. */
  ofContext(context: object): object {
    this.#copy = this.#kept.get(context) ?? this.#keep(context, this.#made(context, this.#context, this.#copy))
    this.#context = context
    return this.#copy
  }

  ofEvent(event: object): object {
    return this.#kept.get(event) ?? this.#keep(event, this.fresh(event))
  }

  /** A copy that shares nothing with any other. */
  fresh(value: object): object {
    return this.#made(value, undefined, undefined)
  }

  #keep(value: object, copy: object): object {
    if (this.#kept.size === maxKept) this.#kept.clear()
    this.#kept.set(value, copy)
    return copy
  }

  /** Deep-copies `value`. For parts that it shares with `earlier`, reuses those of `copy`, the copy of `earlier`. */
  #made(value: object, earlier: unknown, copy: unknown): object {
    const parts = partsOf(value).slice()
    const olds = partsOf(earlier)
    const copies = partsOf(copy)
    for (let i = 0; i < parts.length; i++) {
      const part = parts[i]
      if (!isObject(part)) continue
      if (part === olds[i]) parts[i] = copies[i]
      else {
        this.hasMetSpecial ||= this.isSpecial(part)
        parts[i] = this.#made(part, olds[i], copies[i])
      }
    }
    return withParts(value, parts)
  }
}

/**
 * A *sharing* says which of the equal objects in the context and the event of a step are one object.
 * Copies of a context and an event, in every sharing but the two extremes: all equal objects are one, or none are.
 *
 * @param constantsLike the user's constants that an object may be
 * @param ones objects whose occurrences in the context are known to be one object
 */
function* sharingsOf(
  context: object,
  event: object,
  constantsLike: (object: object) => readonly object[],
  ones: readonly object[],
): Generator<[context: object, event: object]> {
  // For each occurrence: which of the instances so far it is. The last option is a new one.
  const picks: { index: number; readonly last: number }[] = []
  for (;;) {
    const instances = new Map<object, object[]>()
    const fixed = new Map<object, object | undefined>(ones.map((object) => [object, undefined]))
    let place = 0
    const copy = (object: object): object => {
      const known = isStoredRef(object) ? object : fixed.get(object)
      if (known) return known
      const options = getOrMake(instances, object, () => [...constantsLike(object)])
      picks[place] ??= { index: 0, last: options.length }
      const { index } = picks[place++]
      options[index] ??= replaced(object, copy, true)
      if (fixed.has(object)) fixed.set(object, options[index])
      return options[index]
    }
    const { $tree } = context as { $tree?: Tree }
    const ownContext = replaced(context, (part) => (part === $tree ? copyData($tree, copy) : copy(part)))
    fixed.clear()
    const ownEvent = copy(event)
    const next = picks.findLastIndex(({ index, last }) => index < last)
    if (next < 0) return
    if (picks.some(({ index }) => index > 0)) yield [ownContext, ownEvent]
    picks.length = next + 1
    picks[next].index++
  }
}

/** Of the children, a machine can only compare the data. */
const copyData = (tree: Tree, copy: (object: object) => object): Tree => ({
  ...tree,
  actors: tree.actors.map((actor) => ({ ...actor, snapshot: replaced(actor.snapshot, copy) as never })),
})

/**
 * Counts how often each object occurs inside the context and the event of a step. Only what differs from the last step
 * is visited, so a long log costs little.
 */
class ObjectCounts {
  /** Objects that occur more than once. */
  readonly repeated = new Set<object>()
  /** Number of objects for which `isSpecial` is true. */
  special = 0
  readonly #counts = new Map<object, number>()
  #context: object | undefined
  #event: object | undefined

  constructor(readonly isSpecial: (object: object) => boolean) {}

  take(context: object, event: object): void {
    if (context !== this.#context) this.#moveParts(this.#context, context)
    if (event !== this.#event) this.#moveParts(this.#event, event)
    this.#context = context
    this.#event = event
  }

  countOf(object: object): number {
    return this.#counts.get(object) ?? 0
  }

  /** Can one pair of equal objects be the same object while another is not? A special object has an equal constant. */
  hasMixedSharings(event: object): boolean {
    let pairs = this.special + this.countOf(event)
    for (const object of this.repeated) {
      pairs += this.countOf(object) - 1
      if (pairs > 1) break
    }
    return pairs > 1
  }

  #move(old: unknown, now: unknown): void {
    if (old === now) return
    if (isObject(now)) this.#add(now)
    else if (!isObject(old)) return
    if (isObject(old)) this.#remove(old)
    this.#moveParts(old, now)
  }

  #moveParts(old: unknown, now: unknown): void {
    const olds = partsOf(old)
    const parts = partsOf(now)
    const shared = Math.min(olds.length, parts.length)
    for (let i = 0; i < shared; i++) if (olds[i] !== parts[i]) this.#move(olds[i], parts[i])
    for (let i = shared; i < olds.length; i++) this.#move(olds[i], undefined)
    for (let i = shared; i < parts.length; i++) this.#move(undefined, parts[i])
  }

  #add(object: object): void {
    const count = this.countOf(object)
    this.#counts.set(object, count + 1)
    if (count === 1) this.repeated.add(object)
    if (count === 0 && this.isSpecial(object)) this.special++
  }

  #remove(object: object): void {
    const count = this.countOf(object)
    if (count > 1) this.#counts.set(object, count - 1)
    else this.#counts.delete(object)
    if (count === 2) this.repeated.delete(object)
    if (count === 1 && this.isSpecial(object)) this.special--
  }
}
