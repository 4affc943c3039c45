/**
 * What a crash may leave of the durable keys of a node that changes them in place. A version is no copy, but a moment of
 * the node's journal. It is read only when the node is interned, as before a crash.
 */
import { getOrMake } from '../../../common/util/collections.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import { faithfulCopyOf } from '../../confinement/values/inPlace/copies.js'
import { wasEqual, wasSame } from '../../confinement/values/journal/comparison.js'
import type { Journal } from '../../confinement/values/journal/journal.js'
import { Past } from '../../confinement/values/journal/past.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { Node } from '../locals/nodes.js'
import type { LocalStep } from '../machine/localStep.js'
import { durableAliasingIn, savedWithAliases, withoutAliasing } from './durableAliases.js'
import { mayTakeBack, noWrites, type WriteEvent, type Writes, writeEventOf, writesOf } from './heldWrites.js'
import { inOrder, Storage, type Survivor } from './storage.js'

/** The durable keys of a context at one moment. */
interface Reading {
  readonly moment: number
  readonly values: readonly unknown[]
  /** Equal values of a key have equal numbers. */
  readonly numbers: readonly number[]
  /** Equal for equal readings with the same aliases. */
  readonly name: string
}

interface Version extends Survivor {
  /** For each durable key, the reading that its value comes from. */
  sources: readonly Reading[]
}

export class OwnedDisk {
  /** What a crash may leave now; `undefined` if only the durable keys of the context. */
  #survivors: readonly Version[] | undefined
  /** Stands for the context between two steps. */
  #latest: object
  readonly #storage: Storage<Version>
  /** By the objects that stand for contexts. */
  readonly #readings = new WeakMap<object, Reading>()
  /** The readings with which a new one is compared. */
  #recent: Reading[] = []
  #versions = new Map<unknown, Version>()
  #numbers = 0

  constructor(
    readonly node: Node,
    readonly journal: Journal,
    context: object,
    survivors: readonly Canonical[] | undefined,
  ) {
    const { durable, storage, stepper } = node
    const numberOf = (key: string, standIn: object) => this.#readings.get(standIn)!.numbers[durable.indexOf(key)]
    const medium = {
      isSame: (key: string, one: object, other: object) => numberOf(key, one) === numberOf(key, other),
      save: (standIns: readonly object[]) => this.#versionOf(standIns.map((each) => this.#readings.get(each)!)),
    }
    this.#storage = new Storage(medium, durable, storage?.torn ?? false)
    const versions = survivors?.map(({ value }) => {
      const copy = stepper.inPlace!.copyOfDurable(withoutAliasing(value as object), durableAliasingIn(value as object))
      return this.#storage.of(this.#read(copy, journal.mark()))
    })
    this.#survivors = versions && inOrder([...new Set(versions)])
    this.#latest = this.standInFor(context)
  }

  /** An object that stands for the context as it is now. */
  standInFor(context: object): object {
    return this.#read(context, this.journal.mark(this.node.durable.map((key) => context[key as never])))
  }

  /** Prepares for a step. @returns the earliest moment that may still be read */
  begin(): number {
    const survivors = this.#survivors ?? []
    this.#versions = new Map(survivors.map((version) => [version.value, version]))
    this.#recent = [...new Set([...survivors.flatMap(({ sources }) => sources), this.#readings.get(this.#latest)!])]
    return this.#recent.reduce((earliest, { moment }) => Math.min(earliest, moment), Number.POSITIVE_INFINITY)
  }

  /** What a step does to the disk. It takes effect only with `commit`. */
  writesOf(step: LocalStep): Pick<Writes<Version>, 'held'> & { readonly hasEffect: boolean; commit(): void } {
    const end = this.standInFor(step.snapshot.context)
    const [isAutomatic, before] = [!this.node.storage, { context: this.#latest, survivors: this.#survivors }]
    const rules = { isAutomatic, onlyAtSyncs: this.node.onlyAtSyncs }
    const { survivors, held } =
      isAutomatic && !mayTakeBack(step) ? noWrites : writesOf(this.#storage, rules, before, step, end)
    const isSame =
      survivors?.length === before.survivors?.length && !survivors?.some((each, at) => each !== before.survivors![at])
    const commit = () => {
      this.#survivors = survivors
      this.#latest = end
    }
    return { held, hasEffect: held.length > 0 || !isSame, commit }
  }

  /** Completes a write that a step has held back. */
  complete(event: WriteEvent): void {
    this.#survivors = this.#versionsIn(event)
  }

  /** The versions that a crash may leave, and a held write, as an interned local state has them. */
  interned(values: CanonicalValues) {
    const inPlace = this.node.stepper.inPlace!
    // Keys of different moments share no objects.
    const copies = new Map<Reading, readonly unknown[]>()
    const copyOf = (reading: Reading) =>
      getOrMake(copies, reading, () => {
        const views = reading.values.map(new Past(reading.moment).of)
        return faithfulCopyOf(views, (part) => inPlace.isKnownConstant(part)) as unknown[]
      })
    const canonicalOf = ({ sources }: Version) => {
      const entries = this.node.durable.map((key, at) => [key, copyOf(sources[at])[at]])
      return savedWithAliases(Object.fromEntries(entries), inPlace, values)
    }
    const allOf = (versions: readonly Version[] | undefined) =>
      versions && inOrder([...new Set(versions.map(canonicalOf))])
    return {
      survivors: allOf(this.#survivors),
      write: (event: WriteEvent) => writeEventOf({ survivors: allOf(this.#versionsIn(event)) }, event.observed),
    }
  }

  #versionsIn({ survivors }: WriteEvent): readonly Version[] | undefined {
    return survivors && [...survivors].map((name) => this.#versions.get(name)!)
  }

  #read(context: object, moment: number): object {
    const values = this.node.durable.map((key): unknown => context[key as never])
    const numbers = values.map(
      (value, at) =>
        this.#recent.findLast((earlier) => wasEqual(earlier.values[at], earlier.moment, value))?.numbers[at] ??
        this.#numbers++,
    )
    const isSame = (earlier: Reading) =>
      earlier.numbers.every((number, at) => number === numbers[at]) && wasSame(earlier.values, earlier.moment, values)
    const name = this.#recent.findLast(isSame)?.name ?? `${moment}`
    const [standIn, reading] = [{}, { moment, values, numbers, name }]
    this.#readings.set(standIn, reading)
    this.#recent.push(reading)
    return standIn
  }

  /** An equal version moves on to the later readings, so that the journal can forget the earlier ones. */
  #versionOf(sources: readonly Reading[]): Version {
    // Only interning shows whether a torn write equals another version, because it has fewer aliases.
    const isTorn = sources.some((source) => source !== sources[0])
    const name = isTorn ? sources.map(({ moment }) => moment).join() : (sources[0]?.name ?? '')
    return Object.assign(
      getOrMake(this.#versions, name, () => ({ name, key: name, value: name, sources })),
      { sources },
    )
  }
}
