/**
 * Machines that change their context in place, as in `context.items.push(item)`. States share their values, so the steps
 * of such a machine run on copies, and each of its states records its aliases: see aliasing.ts.
 *
 * That has to begin with the first state, so the machine's source decides it. A write that the source did not show fails
 * on the frozen context. Steps run on copies from then on, but whatever may be an alias stays frozen.
 */
import type { AnyStateMachine } from 'xstate'
import { withCleanup } from '../../../../../protocols/model/cleanups.js'
import { visitReached } from '../../../code/graph/graph.js'
import { isBuiltIn, isBytes, isReadOnly } from '../../../code/objects.js'
import { ingredientsOf } from '../../effects/sharedState.js'
import { objectsIn } from '../../outside/constants.js'
import type { Constants } from '../identity/constants.js'
import { isObject, partsOf } from '../identity/parts.js'
import { isActor, isOnlyData, uniquesIn } from '../instances/opaque.js'
import { getterIn } from '../losses.js'
import { running } from '../running.js'
import { type Aliasing, aliasedCopyOf, aliasingOf } from './aliasing.js'
import { Changes, type Treatment } from './changes.js'
import { addDeeply, faithfulCopyOf } from './copies.js'
import { Draft, type Reads } from './drafts.js'
import { Likenesses } from './likenesses.js'
import { isContainer } from './places.js'
import { lend, refusals } from './traps.js'
import { guardsChangeInPlace } from './writers.js'

/** Takes the place of a run's number for an object that outlives all runs. */
const lasting = -1

/** One instance is shared by all nodes of a role. */
export class InPlace {
  /** True if steps run on copies. */
  isOn: boolean
  /** The objects that the latest copies have left as they are. Only these can be confused with equal ones. */
  readonly kept = new Set<object>()
  /** The key of a getter in a context, which the copies have turned into a constant. */
  getter: string | undefined
  /** What the latest step has done with its copies. */
  latest: Changes | undefined
  /** Set inside {@link onDrafts}. */
  reads: Reads | undefined
  /** True once a step could not run on drafts. */
  needsCopies = false
  #latestRun = 0
  /** For each object, the run that first put it into a state. */
  readonly #runs = new WeakMap<object, number>()
  /** Counts the objects that were found to be constants only because a second run has returned them. */
  #discoveries = 0
  /** True until a start has shown whether the machine mutates its literal initial context, which is not frozen. */
  #isUntried: boolean
  /** The parts of that context which the user has frozen. A copy would allow a change that XState does not. */
  readonly #frozen: readonly object[]
  /** Has the latest start changed its copy of the initial context? */
  #isChanged = () => false
  /** The objects that the machine names, and that its inputs or its actors may also bring. */
  #brought: readonly object[] | undefined
  #reached: ReadonlySet<object> | undefined
  #hasWritingGuards: boolean | undefined

  /**
   * @param machine as the user made it
   * @param recordsAliases true if its source shows a change in place
   * @param sources the declarations of the events that no node sends
   */
  constructor(
    readonly machine: AnyStateMachine,
    readonly constants: Constants,
    readonly recordsAliases: boolean,
    readonly sources: readonly unknown[],
  ) {
    const { context } = machine.config
    const hasObjects = typeof context === 'object' && partsOf(context).some(isObject)
    const parts = hasObjects ? [...addDeeply(new Set(), context)].slice(1) : []
    this.#frozen = parts.filter(Object.isFrozen)
    this.isOn = recordsAliases
    this.#isUntried = hasObjects && !recordsAliases
  }

  /** Takes a step of a node, or a start. @param rewind prepares to take it again, with the same choices */
  take<T>(step: () => T, rewind: () => void): T {
    const discoveries = this.#discoveries
    try {
      const result = step()
      if (!this.#isUntried && discoveries === this.#discoveries) return result
      this.isOn ||= this.#isChanged()
    } catch (error) {
      const isFirstWrite = !this.isOn && isChangeInPlace((error as Error | undefined)?.cause)
      // After a discovery, two runs of the step have recorded different states.
      if (!isFirstWrite && discoveries === this.#discoveries) throw error
      this.isOn = true
    }
    this.#isUntried = false
    rewind()
    return discoveries === this.#discoveries ? this.take(step, rewind) : step()
  }

  /** The initial context for one start, copied if necessary: nodes are separate processes and share no objects. */
  ownedContext(fresh: object): object {
    if (!this.isOn && !this.#isUntried) return fresh
    if (this.isOn) this.getter ??= getterIn(fresh)
    const uniques = [...uniquesIn(fresh)].filter((unique) => !isActor(unique) && !isOnlyData(unique))
    const held = objectsIn([...uniques, ...this.#frozen])
    for (const object of held) this.#runs.set(object, lasting)
    const copy = faithfulCopyOf(fresh, (part) => held.has(part) || (this.isOn && this.constants.has(part)))
    const likenesses = new Likenesses()
    this.#isChanged = () => likenesses.of(copy) !== likenesses.of(fresh)
    return copy
  }

  /** Lets a step from the context of `reads` run on drafts. */
  onDrafts<T>(reads: Reads, step: () => T): T {
    const { hasProxies } = running
    this.reads = reads
    running.hasProxies = true
    return withCleanup(step, () => {
      this.reads = undefined
      running.hasProxies = hasProxies
    })
  }

  /** `undefined` if the step needs a copy of the context. */
  draftOf(context: object, changes: Changes): object | undefined {
    const { reads } = this
    if (reads?.context !== context) return undefined
    if (isContainer(context)) return new Draft(context, reads.root, reads, changes).proxy
    reads.add(reads.root.whole)
    return undefined
  }

  /** A copy of a node's data, aliased as it would be in XState. @param changes is told of each copy */
  copyOfData<T extends object>(data: T, aliasing: Aliasing | undefined, changes?: Changes): T {
    const mayBeAlias = this.recordsAliases ? undefined : this.#mayBeAliasIn(data)
    if (this.kept.size > 0) this.kept.clear()
    const isKept = (part: object, isFixed: boolean) => (isFixed || mayBeAlias?.(part) === true) && this.#keep(part)
    return aliasedCopyOf(data, aliasing, isKept, changes)
  }

  /** A copy of the durable keys with which a node starts again. */
  copyOfDurable(durable: object, aliasing: Aliasing | undefined): object {
    return this.copyOfData({ $context: durable }, aliasing).$context
  }

  /** A copy of an event from outside the node. A message is the receiver's own, but an input may bring a constant. */
  copyOfEvent<T extends object>(event: T): T {
    if ('from' in event || !partsOf(event).some(isObject)) return aliasedCopyOf(event, undefined)
    this.#brought ??= [...reachedFrom(this.sources)].filter((object) => this.constants.has(object))
    const likenesses = new Likenesses()
    const brought = new Set(this.#brought.map((object) => likenesses.of(object)))
    const isBrought = (part: object) => brought.size > 0 && brought.has(likenesses.of(part))
    return aliasedCopyOf(event, undefined, (part) => isBrought(part) && this.#keep(part))
  }

  /** The aliases in a node's data after a step. */
  aliasingOf(data: object, treatmentOf: Treatment, changes = new Changes()): Aliasing | undefined {
    this.latest = changes.findIn(data, this.recordsAliases ? treatmentOf : () => undefined)
    this.#latestRun = running.run
    this.getter ??= changes.getter
    return this.recordsAliases ? aliasingOf(data, changes) : undefined
  }

  get hasWritingGuards(): boolean {
    return (this.#hasWritingGuards ??= guardsChangeInPlace(this.machine))
  }

  /** Is the object certainly not a node's own? */
  isShared(object: object): boolean {
    return isReadOnly(object) || this.#existing.has(object)
  }

  /** Like {@link isConstant}, but it draws no conclusion from being asked in two runs. */
  isKnownConstant(object: object): boolean {
    return this.#runs.get(object) === lasting || this.isShared(object)
  }

  /** May something outside the node hold this object, which the current run has returned? */
  isConstant(object: object): boolean {
    if (this.isKnownConstant(object)) return true
    const run = this.#runs.get(object)
    // The step before may have left one of its copies in a cache.
    const isNew = run === undefined ? this.#latestRun === running.run || !this.latest?.has(object) : run === running.run
    this.#runs.set(object, isNew ? running.run : lasting)
    if (!isNew) this.#discoveries++
    return !isNew
  }

  #keep(object: object): true {
    for (const part of addDeeply(new Set(), object)) {
      this.#runs.set(part, lasting)
      this.kept.add(part)
    }
    return true
  }

  /** The objects that the machine can reach before any step. */
  get #existing(): ReadonlySet<object> {
    return (this.#reached ??= reachedFrom([this.machine]))
  }

  /** Without a record, an object may be an alias of any equal one in the data or among the constants. */
  #mayBeAliasIn(data: object): (part: object) => boolean {
    const likenesses = new Likenesses()
    const named = this.constants.reached.filter((each) => this.constants.has(each))
    likenesses.of([data, ...named, ...ingredientsOf(this.machine, isBuiltIn)])
    const repeated = new Set(likenesses.repeated)
    const held = objectsIn([...uniquesIn(data)].filter((unique) => !isOnlyData(unique)))
    for (const object of [...held, ...this.#frozen]) repeated.add(likenesses.of(object))
    // The fields of the data only group its objects.
    const fields = partsOf(data)
    return (part) => !fields.includes(part) && repeated.has(likenesses.of(part))
  }
}

function reachedFrom(roots: readonly unknown[]): Set<object> {
  const reached = new Set<object>()
  visitReached(roots, ({ value }) => void reached.add(value))
  return reached
}

/** Matches the errors that V8 throws when a frozen value is changed. */
const changesFrozen =
  /^Cannot (assign to read only|add|delete|define|redefine) property|is not extensible|trap returned falsish/

export const isChangeInPlace = (error: unknown): boolean =>
  error instanceof TypeError && (refusals.has(error) || changesFrozen.test(error.message))

/** Why a change in place is refused even on a copy. */
export const sharedObject =
  'A check follows a change in place only in the context of a node, and only if nothing else may hold the same ' +
  'object, such as a constant or a closure. Store a copy of it, or use assign with a copy.'

/** Says that a step has had the binary data in a value. It cannot be frozen, so it is compared after any code. */
export function lendBytes(value: unknown): void {
  if (!isObject(value)) return
  if (isBytes(value)) lend(value)
  else for (const part of partsOf(value)) lendBytes(part)
}
