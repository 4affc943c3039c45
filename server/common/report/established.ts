/** What a check has established about the properties that it has not decided. */
import { sumOf } from '../util/collections.js'
import { type RunEvents, sumOfEvents } from './randomSearch.js'

/** All runs with up to this many deviations were searched. A count is missing until its first level is complete. */
export interface DeviationCounts {
  /** Deviations of any kind: declared faults, late messages, isolated nodes, early timers and untimely inputs. */
  readonly mishaps?: number
  /** Declared faults alone. */
  readonly faults?: number
  /** Cuts of the network alone. */
  readonly cuts?: number
}

export const deviationCounts = ['mishaps', 'faults', 'cuts'] as const

/** How far a search has followed runs that were still changing. */
export interface Horizon {
  /** Every run was searched for this long from its start, in the model's time. */
  readonly milliseconds: number
  /** Names of the timers that were pending where a run was cut off, and have run out in no run. */
  readonly timers: readonly string[]
}

export interface DeviationScope extends DeviationCounts {
  /** A count has no horizon if all its runs have repeated themselves or come to rest. Older reports have none. */
  readonly horizons?: { readonly [Count in keyof DeviationCounts]?: Horizon }
}

export interface Established extends DeviationScope {
  /** The properties of which no violation was found in these runs. */
  readonly properties: readonly string[]
  /** Number of random runs beyond that scope. */
  readonly randomRuns: number
  /**
   * Those of the random runs that the sample of a faulty version takes, too. `unconfirmed` counts, by property, those that
   * have only seemed to violate it.
   */
  readonly sample?: { readonly runs: number; readonly unconfirmed: { readonly [name: string]: number } }
  /** What has happened in the random runs. */
  readonly inRandomRuns?: RunEvents
  /** In a report with `mishaps`: sentences on what was counted, the horizon, and what was fixed. */
  readonly notes?: readonly string[]
}

/** For each count, the highest, and of equal ones that with the furthest horizon. */
export function joinScopes(all: readonly DeviationScope[]): DeviationScope {
  const best = deviationCounts.flatMap((name) => {
    const reach = ({ horizons }: DeviationScope) => horizons?.[name]?.milliseconds ?? Number.MAX_VALUE
    const [scope] = all
      .filter((each) => each[name] !== undefined)
      .sort((a, b) => b[name]! - a[name]! || reach(b) - reach(a))
    return scope ? { name, count: scope[name], horizon: scope.horizons?.[name] } : []
  })
  const horizons = best.flatMap(({ name, horizon }) => (horizon ? [[name, horizon]] : []))
  return {
    ...Object.fromEntries(best.map(({ name, count }) => [name, count])),
    ...(horizons.length > 0 && { horizons: Object.fromEntries(horizons) }),
  }
}

/** What several searches have covered together, of the properties in `open`. */
export function joinEstablished(all: readonly Established[], open: readonly string[]): Established | undefined {
  const properties = open.filter((name) => all.length > 0 && all.every((each) => each.properties.includes(name)))
  if (properties.length === 0) return undefined
  const events = all.flatMap(({ inRandomRuns }) => inRandomRuns ?? [])
  const samples = all.flatMap(({ sample }) => sample ?? [])
  const unconfirmed = properties.map((name) => [name, sumOf(samples, (each) => each.unconfirmed[name] ?? 0)] as const)
  const sample = {
    runs: sumOf(samples, ({ runs }) => runs),
    unconfirmed: Object.fromEntries(unconfirmed.filter(([, count]) => count > 0)),
  }
  return {
    properties,
    ...joinScopes(all),
    randomRuns: sumOf(all, ({ randomRuns }) => randomRuns),
    ...(sample.runs > 0 && { sample }),
    ...(events.length > 0 && { inRandomRuns: sumOfEvents(events) }),
  }
}
