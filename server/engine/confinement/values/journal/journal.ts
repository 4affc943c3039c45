/**
 * Records the writes to data that is changed in place, so that an earlier moment can be read, compared and restored at
 * the cost of what has changed since. See past.ts and comparison.ts.
 *
 * The step that makes an object holds it without its Proxy. So until the step has {@link Journal.settle settled}, a new
 * object is compared with a copy instead.
 */
import { isOpaque } from '../../../../common/util/instances.js'
import { isPlainObject } from '../../../code/objects.js'
import { isObject, partsOf } from '../identity/parts.js'
import { copyOf } from '../inPlace/copies.js'
import { fieldsOf, isAlwaysValue } from '../instances/classes.js'
import { unchangedMembers } from '../memberLists.js'
import { hasSameSlots } from './comparison.js'
import { contentsAt, writesSince } from './past.js'
import { isKeyed, keysOf, overwrite, put, valueAt } from './slots.js'
import { type Change, proxyOf, Watched, type Write, watchedOf } from './watched.js'

export interface Rules {
  /** Is the object an actor, or the ref of one? */
  isActor(object: object): boolean
  /** Is an object certainly not the node's own, so that no step changes it? */
  isConstant(object: object): boolean
  /** May code get past the methods that a Map or a Set has of its own? */
  readonly mayEvade: boolean
}

export class Journal {
  now = 1
  /** False once the data has held an object whose writes cannot be noticed. No later step may rely on the journal then. */
  isComplete = true
  /** Holds the roots. */
  readonly #top = new Watched([], this)
  #roots: readonly unknown[] = []
  /** The writes of the current step, and the number of those that a mark has taken into account. */
  #writes: (readonly [Watched, Write])[] = []
  #marked = 0
  /** The objects that the current step has made, with their contents at the latest mark. */
  readonly #fresh = new Map<Watched, object | undefined>()
  /** Those that may have lost their last holder. */
  #dropped: Watched[] = []
  /** Those that may have got a second one. */
  readonly #shared: Watched[] = []
  readonly #changed = new Set<Watched>()
  #forgotten = 0

  constructor(readonly rules: Rules) {}

  wrote(watched: Watched, write: Write): void {
    this.#writes.push([watched, write])
    this.#note(watched, write)
  }

  /** Names the present in the middle of a step. @param values those that will be read later, besides the roots */
  mark(values: readonly unknown[] = []): number {
    const moment = this.#update(values)
    this.#noteAliases()
    for (const [watched, contents] of this.#fresh)
      if (!contents)
        this.#fresh.set(
          watched,
          copyOf(watched.object, (part) => part),
        )
    return moment
  }

  /** Ends a step. The caller must replace each root by its {@link proxyOf proxy}. @returns the present moment */
  settle(roots: readonly unknown[]): number {
    for (const root of roots) this.#link(root, this.#top)
    const moment = this.#update([])
    for (const root of this.#roots) this.#unlink(root, this.#top)
    this.#roots = roots
    this.#release()
    this.#noteAliases()
    this.#guardFresh()
    this.#writes = []
    this.#marked = 0
    this.#fresh.clear()
    return moment
  }

  /** Undoes the current step. @param moment the one before it @returns the present moment */
  rewind(moment: number): number {
    for (const watched of new Set(this.#writes.map(([written]) => written))) {
      const writes = writesSince(watched, moment)
      if (writes.some(({ rank }) => rank !== undefined)) overwrite(watched.proxy, contentsAt(watched, moment))
      else for (const { key, old } of writes.reverse()) put(watched.proxy, key, old)
    }
    return this.settle(this.#roots)
  }

  /** Says that no moment before this one will be read any more. */
  forget(moment: number): void {
    if (moment <= this.#forgotten) return
    this.#forgotten = moment
    for (const watched of this.#changed) {
      watched.changes = watched.changes.filter(({ at }) => at > moment)
      if (watched.changes.length === 0) this.#changed.delete(watched)
    }
  }

  /** Brings the holders up to date, and tells them what has changed inside them. @returns the moment that has ended */
  #update(values: readonly unknown[]): number {
    const changed: Watched[] = []
    for (const [watched, contents] of this.#fresh) {
      if (!contents || hasSameSlots(contents, watched.object)) continue
      this.#note(watched, { at: this.now, contents })
      this.#fresh.set(watched, undefined)
      this.#linkParts(watched)
      for (const part of partsOf(contents)) this.#unlink(part, watched)
      changed.push(watched)
    }
    for (const [watched, { key, old, value }] of this.#writes.slice(this.#marked)) {
      if (isObject(key)) this.#giveUp(watched)
      this.#link(value, watched)
      this.#unlink(old, watched)
      changed.push(watched)
    }
    this.#marked = this.#writes.length
    for (const value of values) {
      this.#link(value, this.#top)
      this.#unlink(value, this.#top)
    }
    for (const watched of changed) this.#touch(watched)
    return this.now++
  }

  #noteAliases(): void {
    for (const watched of this.#shared.splice(0)) watched.mayBeAlias ||= watched.isHeldTwice
  }

  #note(watched: Watched, change: Change): void {
    watched.changes.push(change)
    this.#changed.add(watched)
  }

  #touch(part: Watched): void {
    if (part.changedAt >= this.now) return
    part.changedAt = this.now
    for (const holder of part.holders.keys()) {
      this.#note(holder, { at: this.now, part })
      this.#touch(holder)
    }
  }

  #link(value: unknown, holder: Watched): void {
    if (!isObject(value)) return
    const watched = watchedOf(value) ?? this.#adopt(value, holder)
    if (!watched) return
    // Only state outside the context can bring back an object, or share one between nodes.
    if (watched.recorder !== this || watched.isDropped) this.#giveUp(holder)
    if (watched.holders.size > 0) this.#shared.push(watched)
    watched.holders.set(holder, (watched.holders.get(holder) ?? 0) + 1)
    if (watched.mayHoldActor) noteActorIn(holder)
  }

  #linkParts(holder: Watched): void {
    const { object } = holder
    if (isKeyed(object) && keysOf(object).some(isObject)) this.#giveUp(holder)
    for (const part of partsOf(object)) this.#link(part, holder)
  }

  #unlink(value: unknown, holder: Watched): void {
    const watched = watchedOf(value)
    const count = watched?.holders.get(holder)
    if (!watched || count === undefined) return
    if (count > 1) watched.holders.set(holder, count - 1)
    else if (watched.holders.delete(holder) && watched.holders.size === 0) this.#dropped.push(watched)
  }

  #adopt(object: object, holder: Watched): Watched | undefined {
    if (this.rules.isActor(object) || this.#isConstant(object)) return void noteActorIn(holder)
    if (!this.#canWatch(object)) return void this.#giveUp(holder)
    const watched = new Watched(object, this)
    this.#fresh.set(watched, undefined)
    this.#linkParts(watched)
    return watched
  }

  /** Freezing an object does not freeze its parts. */
  #isConstant(object: object): boolean {
    if (!this.rules.isConstant(object)) return false
    const isFixed = (part: unknown) => !isObject(part) || this.rules.isActor(part) || this.#isConstant(part)
    return !Object.isFrozen(object) || partsOf(object).every(isFixed)
  }

  #canWatch(object: object): boolean {
    if (Object.isFrozen(object) || isOpaque(object) || unchangedMembers(object)) return false
    if (isKeyed(object)) return !this.rules.mayEvade
    return Array.isArray(object) || isPlainObject(object) || (fieldsOf(object) !== undefined && !isAlwaysValue(object))
  }

  #giveUp(holder: Watched): void {
    this.isComplete = false
    noteActorIn(holder)
  }

  /** A dropped object must not stay among the holders of its parts, or each `assign` would add one forever. */
  #release(): void {
    for (const watched of this.#dropped) {
      if (watched.holders.size > 0 || watched.isDropped) continue
      watched.changedAt = Number.POSITIVE_INFINITY
      this.#fresh.delete(watched)
      for (const part of partsOf(watched.object)) this.#unlink(part, watched)
    }
    this.#dropped = []
  }

  /** Puts the Proxies of the new objects wherever the step has put these. */
  #guardFresh(): void {
    if (this.#fresh.size === 0) return
    const fresh = [...this.#fresh.keys()]
    const holders = [...fresh, ...this.#writes.map(([watched]) => watched)]
    if (holders.some(({ object }) => Object.isFrozen(object))) this.isComplete = false
    // An object that is not watched may hold a new one, too, which would then have two identities.
    if (!this.isComplete) return
    for (const watched of fresh) watched.guard()
    for (const { object } of fresh) for (const key of keysOf(object)) putProxy(object, key)
    for (const [{ object }, { key }] of this.#writes) putProxy(object, key)
  }
}

function putProxy(object: object, key: unknown): void {
  const value = valueAt(object, key)
  if (isObject(value) && proxyOf(value) !== value) put(object, key, proxyOf(value))
}

function noteActorIn(watched: Watched): void {
  if (watched.mayHoldActor) return
  watched.mayHoldActor = true
  for (const holder of watched.holders.keys()) noteActorIn(holder)
}
