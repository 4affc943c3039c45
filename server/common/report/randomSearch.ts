/** What a random search for violations has covered (`order: 'hunt'`). */

import { sumOf } from '../util/collections.js'

/** How often something has happened in all the runs of a random search together. */
export interface RunEvents {
  readonly crashes: number
  readonly timeouts: number
}

export const sumOfEvents = (all: readonly RunEvents[]): RunEvents => ({
  crashes: sumOf(all, ({ crashes }) => crashes),
  timeouts: sumOf(all, ({ timeouts }) => timeouts),
})

export interface RandomSearchReport {
  readonly seed: number
  readonly threads: number
  /** Total number of runs of all the random search's searches. */
  readonly runs: number
  /** What has happened in them. */
  readonly inRuns?: RunEvents
  /** Number of states that were expanded; a state counts each time. */
  readonly steps: number
  readonly members: readonly RandomSearchMember[]
  /** Only in reports of 0.8.0 and earlier: the new coverage that was found in each tenth of the random search. */
  readonly news?: readonly number[]
  /** How far the random search has come; `undefined` without the option `milestones`. */
  readonly milestones?: readonly PassedMilestone[]
  /** Search that found the first violation; `undefined` if none was found. */
  readonly foundBy?: { readonly member: string; readonly seed: number }
}

/** One of the search strategies that make up a random search. */
export interface RandomSearchMember {
  readonly name: string
  readonly runs: number
  readonly steps: number
}

/** A milestone of a random search, and how often it was passed. */
export interface PassedMilestone {
  readonly name: string
  /** Number of states in which a run has passed it, after all earlier milestones. Of several searches, the maximum. */
  readonly states: number
}

/** What two searches of a random search have covered together. */
export function joinRandomSearches(first: RandomSearchReport, second: RandomSearchReport): RandomSearchReport {
  const byName = Map.groupBy([...first.members, ...second.members], ({ name }) => name)
  const members = [...byName].map(([name, all]) => ({
    name,
    runs: sumOf(all, ({ runs }) => runs),
    steps: sumOf(all, ({ steps }) => steps),
  }))
  const milestones = first.milestones?.map(({ name, states }, index) => ({
    name,
    states: Math.max(states, second.milestones![index].states),
  }))
  const foundBy = first.foundBy ?? second.foundBy
  return {
    ...first,
    threads: Math.max(first.threads, second.threads),
    runs: first.runs + second.runs,
    inRuns: sumOfEvents([first.inRuns!, second.inRuns!]),
    steps: first.steps + second.steps,
    members,
    ...(milestones && { milestones }),
    ...(foundBy && { foundBy: { ...foundBy, seed: first.seed } }),
  }
}
