/** What a hunt for violations has covered (`order: 'hunt'`). */

import { sumOf } from '../util/collections.js'

/** How often something has happened in all the runs of a hunt together. */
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
  /** Total number of runs of all the hunt's searches. */
  readonly runs: number
  /** What has happened in them. */
  readonly inRuns?: RunEvents
  /** Number of states that were expanded; a state counts each time. */
  readonly steps: number
  readonly members: readonly RandomSearchMember[]
  /** Only in reports of 0.8.0 and earlier: the new coverage that was found in each tenth of the hunt. */
  readonly news?: readonly number[]
  /** How far the hunt has come; `undefined` without the option `milestones`. */
  readonly milestones?: readonly PassedMilestone[]
  /** Search that found the first violation; `undefined` if none was found. */
  readonly foundBy?: { readonly member: string; readonly seed: number }
}

/** One of the search strategies that make up a hunt. */
export interface RandomSearchMember {
  readonly name: string
  readonly runs: number
  readonly steps: number
}

/** A milestone of a hunt, and how often it was passed. */
export interface PassedMilestone {
  readonly name: string
  /** Number of states in which a run has passed it, after all earlier milestones. Of several searches, the maximum. */
  readonly states: number
}

/** What two searches of a hunt have covered together. */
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
