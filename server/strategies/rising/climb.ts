/**
 * Looks for counters that rise without end. A breadth-first search sees few of their values, so the long runs of the
 * check tell. But most of those soon stop raising them, for example because a leader is elected. Until one shows a
 * counter, short random walks start from the states in which a number has risen most often. The result is a guess,
 * which only decides what a check tries.
 */
import { getOrMake } from '../../common/wire/collections.js'
import type { Growing } from '../../common/wire/estimate.js'
import { workOf } from '../../engine/search/parts.js'
import { Random } from '../../engine/search/random.js'
import { envelopesIn } from '../../engine/search/vectorPairs.js'
import {
  copyInto,
  copyOf,
  type Model,
  mapSteps,
  Successors,
  type VectorPair,
  Views,
} from '../../engine/semantics/index.js'
import { keyOf, largestByKey, visitNumbers } from './numbersByKey.js'

/** A counter has no end if one run raises it this many more times than there are nodes, which it might only count. */
const fewestRises = 10
const stepsOfWalk = 60

/** The end of a run, with each key's largest number in that run, and how often it was exceeded. */
interface Place {
  readonly state: VectorPair
  readonly records: ReadonlyMap<string, { readonly largest: number; readonly rises: number }>
}

export interface RisingCounters {
  readonly keys: readonly string[]
  /** Does one of the keys have the value 0 at the start? */
  readonly hasZero: boolean
}

/** Has the search seen two numbers under one key? Otherwise a climb is not worth its start. */
export function hasCounters(model: Model): boolean {
  const first = new Map<string, number>()
  let varies = false
  const visit = (key: string, number: number) => {
    varies ||= getOrMake(first, key, () => number) !== number
  }
  const isFoundIn = (value: unknown) => {
    visitNumbers(model, value, visit)
    return varies
  }
  return (
    model.localStates.all.some(({ context }) => isFoundIn(context)) ||
    model.envelopes.all.some(({ event }) => isFoundIn(event))
  )
}

export class Climb {
  found: RisingCounters | undefined
  /** The most times that one run has raised a counter. */
  rises = 0
  #generated = 0
  readonly #successors: Successors
  readonly #views: Views
  readonly #random = new Random(1, 'climb')
  readonly #starts: Place[] = []
  /** By key, and by the number of its rises less one: the places at which it has just risen. */
  readonly #ledges = new Map<string, Place[][]>()
  readonly #largest = new Map<unknown, ReadonlyMap<string, number>>()

  /** @param model one of its own, because the report of a search says what the tables of its model hold */
  constructor(readonly model: Model) {
    this.#successors = new Successors(model)
    this.#views = new Views(model)
    for (const start of this.#successors.starts) {
      this.#successors.initialise(start)
      this.#starts.push(this.#placeOf(copyOf(this.#successors), new Map()))
    }
  }

  get work(): number {
    return workOf({ generated: this.#generated, localSteps: this.model.localStates.computed })
  }

  /** Takes over the counters that long runs have shown, together with those that its own walks have raised as often. */
  learn(rising: readonly Growing[]): void {
    const shown = rising.flatMap(({ unit, site }) => (unit === 'value' && site ? keyOf(this.model, site.path) : []))
    if (shown.length === 0) return
    const raised = [...this.#ledges].flatMap(([key, ledges]) => (2 * ledges.length >= this.rises ? key : []))
    this.#conclude([...new Set([...shown, ...raised])])
  }

  /** Walks until it has found counters, or has done this much more work. Yields often. */
  *run(work: number): Generator<void, void> {
    for (const until = this.work + work; !this.found && this.work < until; ) yield* this.#walk(this.#chooseStart())
  }

  /** A higher ledge is more likely, but all of its places may be dead ends. */
  #chooseStart(): Place {
    const ofKey = [[], ...this.#ledges.values()][this.#random.below(this.#ledges.size + 1)]
    let height = ofKey.length
    while (height > 0 && this.#random.below(3) === 0) height--
    return this.#oneOf(ofKey[height - 1] ?? this.#starts)
  }

  *#walk(start: Place): Generator<void, void> {
    let place: Place | undefined = start
    for (let steps = 0; place && !this.found && steps < stepsOfWalk; steps++) {
      place = this.#step(place)
      yield
    }
  }

  /** @returns `undefined` if there is no step, or if the chosen one leaves `within` */
  #step({ state, records }: Place): Place | undefined {
    const successors = this.#successors
    copyInto(successors, state)
    const all = mapSteps(successors, () => copyOf(successors))
    this.#generated += 1 + all.length
    if (all.length === 0) return undefined
    const next = this.#oneOf(all)
    const { within } = this.model.protocol
    if (within && !within(this.#views.of(next.configuration, next.network) as never)) return undefined
    const place = this.#placeOf(next, records)
    for (const [key, { rises }] of place.records)
      if (rises > (records.get(key)?.rises ?? 0)) this.#note(place, key, rises)
    return place
  }

  #note(place: Place, key: string, rises: number): void {
    const ofKey = getOrMake(this.#ledges, key, () => [])
    ofKey[rises - 1] ??= []
    ofKey[rises - 1].push(place)
    this.rises = Math.max(this.rises, rises)
    if (rises < fewestRises + this.model.nodes.length) return
    // Other counters rise along with it, though perhaps not each time.
    this.#conclude([...place.records].flatMap(([other, record]) => (2 * record.rises >= rises ? other : [])))
  }

  #conclude(keys: readonly string[]): void {
    const isZero = ({ records }: Place) => keys.some((each) => records.get(each)?.largest === 0)
    this.found = { keys: keys.toSorted(), hasZero: this.#starts.some(isZero) }
  }

  #placeOf(state: VectorPair, earlier: Place['records']): Place {
    const { model } = this
    const values = model.nodes.flatMap((_, node) => [
      model.localStates.all[state.configuration[node]].context,
      ...envelopesIn(model, state.network[node]).map((envelope) => model.envelopes.all[envelope].event),
    ])
    const records = new Map(earlier)
    for (const value of values) {
      for (const [key, largest] of getOrMake(this.#largest, value, () => largestByKey(model, value))) {
        if (largest > (records.get(key)?.largest ?? Number.NEGATIVE_INFINITY))
          records.set(key, { largest, rises: (earlier.get(key)?.rises ?? -1) + 1 })
      }
    }
    return { state, records }
  }

  #oneOf<T>(all: readonly T[]): T {
    return all[this.#random.below(all.length)]
  }
}
