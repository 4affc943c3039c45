/** What a check has established about the properties that it has not decided. */
import { sumOf } from './collections.js'

/** All runs with at most so many mishaps have been searched. A count is missing until its first level is complete. */
export interface MishapCounts {
  /** Mishaps of any kind: declared faults, late messages, isolated nodes, early timers and untimely inputs. */
  readonly mishaps?: number
  /** Declared faults alone. */
  readonly faults?: number
  /** Cuts of the network alone. */
  readonly cuts?: number
}

export interface Established extends MishapCounts {
  /** The properties of which no violation was found in these runs. */
  readonly properties: readonly string[]
  /** Number of random runs beyond that scope. */
  readonly randomRuns: number
  /** In a report with `mishaps`: sentences on what was counted, the horizon, and what was fixed. */
  readonly notes?: readonly string[]
}

/** How often time passes until the next timer is due: after a run's last disturbance, and while a goal is pending. */
export const mishapHorizon = { waits: 6, calmWaits: 200 } as const

/** What several searches have covered together, of the properties in `open`. */
export function joinEstablished(all: readonly Established[], open: readonly string[]): Established | undefined {
  const properties = open.filter((name) => all.length > 0 && all.every((each) => each.properties.includes(name)))
  if (properties.length === 0) return undefined
  const counts = (['mishaps', 'faults', 'cuts'] as const).flatMap((name) => {
    const reached = all.flatMap((each) => each[name] ?? [])
    return reached.length > 0 ? [[name, Math.max(...reached)]] : []
  })
  return { properties, ...Object.fromEntries(counts), randomRuns: sumOf(all, ({ randomRuns }) => randomRuns) }
}
