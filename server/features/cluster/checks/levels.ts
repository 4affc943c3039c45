/**
 * The completed levels of a check on many computers, and the results derived from them. A single-computer search judges a
 * state when it expands the parent; a partition judges it a level later, on receiving it. So one level of a
 * single-computer search corresponds to expanding a level here and receiving the next one.
 */
import { sumOf } from '../../../common/util/collections.js'
import { Restart } from '../../../engine/confinement/index.js'
import type { SearchCounts, SearchResult } from '../../../engine/search/index.js'
import { errorOf } from './partitionWorker.js'
import type { LevelFinding, LevelResult, Parcel, SavedLevel, Stage } from './tasks.js'

export interface PlacedFinding extends LevelFinding {
  readonly level: number
  readonly partition: number
  /** Level during whose expansion a single-computer search would make the finding. */
  readonly foundIn: number
}

/** What is known before the first level is expanded. */
export interface Start {
  readonly counts: SearchCounts
  readonly decided: readonly string[]
}

/** End of a search. `decidedIn`: level in which the last property was decided; `undefined` if no states are left. */
export interface End {
  readonly decidedIn: number | undefined
}

type Counted = 'distinct' | 'generated' | 'outside' | 'cutByDepth' | 'cutByInFlight' | 'configurations' | 'bytes'

export class Levels {
  /** Results by level, from 0 on, and by partition. */
  readonly results: (readonly LevelResult[])[] = []
  /** The first finding of each property that no initial state decides. */
  readonly findings: PlacedFinding[] = []
  /** Number of states up to the end of each level. */
  readonly ends: number[] = []
  #unentered: readonly string[] | undefined

  /**
   * @param awaited properties after whose decision the search ends; none if it visits all states
   * @param complete `true`: the search ends at the first fault
   */
  constructor(
    readonly start: Start,
    readonly awaited: readonly string[],
    readonly complete: boolean,
  ) {}

  get count(): number {
    return this.results.length
  }

  get decided(): string[] {
    return [...this.start.decided, ...this.findings.map(({ property }) => property)]
  }

  /** Has a machine failed in the last level? Then the states of the next one are judged, but not expanded. */
  get hasFault(): boolean {
    return this.#stages(this.count, 'expanding').some(({ fault }) => fault)
  }

  add(results: readonly LevelResult[]): void {
    const level = this.results.push(results)
    this.ends.push((this.ends.at(-1) ?? 0) + this.#sum('distinct', level))
    for (const stage of ['receiving', 'expanding'] as const) {
      const foundIn = stage === 'receiving' ? level - 1 : level
      for (const [partition, { findings }] of this.#stages(level, stage).entries()) {
        const fresh = findings.filter(({ property }) => !this.decided.includes(property))
        this.findings.push(...fresh.map((finding) => ({ ...finding, level, partition, foundIn })))
      }
    }
    for (const { unentered } of results) this.#unentered = unentered.filter((state) => !this.isEntered(state))
  }

  /** Has any partition entered this state of a state machine? @param state its name as in the report */
  isEntered(state: string): boolean {
    return this.#unentered !== undefined && !this.#unentered.includes(state)
  }

  /** The batches of states that a partition received from the expansion of a level, by sending partition. */
  parcels(level: number, partition: number): Parcel[] {
    return this.results[level - 1].map(({ page, shards }) => ({ page, shards: shards[partition] ?? [] }))
  }

  /** A partition's findings, errors and `within` counts in each level, which it must confirm after a resume. */
  saved(partition: number): SavedLevel[] {
    return this.results.map((results, before) => {
      const { receiving, expanding, outside } = results[partition]
      const found = this.findings.filter(({ level }) => level <= before).map(({ property }) => property)
      return { receiving, expanding, outside, decided: [...this.start.decided, ...found] }
    })
  }

  /**
   * Has the search ended with the last level?
   *
   * @returns `undefined` if it has not
   * @throws Restart or ProtocolError, if a single-computer search would throw it before all properties are decided
   */
  end(): End | undefined {
    const level = this.count
    const [received, expanded] = [this.#stages(level, 'receiving'), this.#stages(level, 'expanding')]
    raiseOrders(received)
    if (level > 0 && this.#isDecidedIn(level - 1)) return { decidedIn: level - 1 }
    raiseFault([...this.#stages(level - 1, 'expanding'), ...received])
    raiseOrders(expanded)
    if (this.#isDecidedIn(level)) return { decidedIn: level }
    const hasMore = level === 0 || this.results[level - 1].some(({ shards }) => shards.some(({ length }) => length > 0))
    if (!hasMore || this.complete) raiseFault(expanded)
    return hasMore ? undefined : { decidedIn: undefined }
  }

  /**
   * The counts that a single-computer search would report. An incomplete search counts whole levels only.
   *
   * @param end `undefined` if the search has not ended
   */
  totals(end: End | undefined, localSteps: number): SearchResult {
    const { counts: initial } = this.start
    const isDone = end !== undefined && end.decidedIn === undefined
    const last = end?.decidedIn ?? this.count
    const levelEnds = last === 0 ? [initial.distinct] : [...new Set(this.ends.slice(0, last))]
    const distinct = levelEnds.at(-1)!
    const expanded = (name: Counted) => {
      let sum = 0
      for (let level = isDone ? last : last - 1; level > 0; level--) sum += this.#sum(name, level)
      return sum
    }
    const counts = {
      ...initial,
      distinct,
      depth: levelEnds.length,
      localSteps,
      generated: initial.generated + expanded('generated'),
      outside: initial.outside + expanded('outside'),
      cutByDepth: expanded('cutByDepth'),
      cutByInFlight: expanded('cutByInFlight'),
      configurations: Math.max(initial.configurations, this.#sum('configurations', last)),
    }
    const queue = isDone ? 0 : distinct - (levelEnds.at(-2) ?? 0)
    const spent = new Set(this.results.flat().flatMap((result) => result.spent))
    return {
      counts,
      levelEnds,
      queue,
      spent,
      bytes: this.#sum('bytes', this.count),
      endedInLevel: Boolean(end?.decidedIn),
    }
  }

  #isDecidedIn(level: number): boolean {
    const found = this.findings.filter(({ foundIn }) => foundIn <= level)
    const decided = [...this.start.decided, ...found.map(({ property }) => property)]
    return this.awaited.length > 0 && this.awaited.every((name) => decided.includes(name))
  }

  #stages(level: number, stage: 'receiving' | 'expanding'): Stage[] {
    return (this.results[level - 1] ?? []).map((result) => result[stage])
  }

  #sum(name: Counted, level: number): number {
    return sumOf(this.results[level - 1] ?? [], (result) => result[name])
  }
}

export function raiseOrders(stages: readonly Pick<Stage, 'orderMatters'>[]): void {
  for (const { orderMatters } of stages) if (orderMatters) throw new Restart(orderMatters)
}

/** Throws the error whose message sorts first, as a single-computer search does. */
function raiseFault(stages: readonly Stage[]): void {
  const [least] = stages.flatMap(({ fault }) => fault ?? []).sort((a, b) => (a.message < b.message ? -1 : 1))
  if (least) throw errorOf(least)
}
