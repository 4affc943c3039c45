import type { States, Vectors } from '../../semantics/index.js'
import { type Counts, Search } from '../search.js'
import type { StepFacts } from '../stepFacts.js'
import type { TableSearch } from '../tableSearch.js'

/** What the partitions of a search have found together. */
export interface Totals {
  readonly counts: Counts
  readonly levelEnds: readonly number[]
  /** Number of states that are not expanded. */
  readonly queue: number
  /** Budgets that some state has used, as slots of the surroundings. */
  readonly spent: ReadonlySet<number>
  readonly bytes: number
  readonly endedInLevel: boolean
}

/** A search on many machines that has ended, as a report needs it. It has only the states of the runs to findings. */
export class JoinedSearch extends Search {
  readonly configurations: Vectors
  readonly networks: Vectors
  readonly states: States

  /** @param runs has the states of the runs, and the findings */
  constructor(
    readonly runs: TableSearch,
    readonly totals: Totals,
  ) {
    super(runs.model, runs.successors, runs.limits, runs.complete)
    const { states } = runs
    const { counts, levelEnds, queue } = totals
    this.configurations = runs.configurations
    this.networks = runs.networks
    this.states = {
      size: counts.distinct,
      configuration: (state) => states.configuration(state),
      network: (state) => states.network(state),
      predecessor: (state) => states.predecessor(state),
      find: (configuration, network) => states.find(configuration, network),
    }
    this.cursor = counts.distinct - queue
    this.outside = counts.outside
    for (const end of levelEnds) this.levelEnds.push(end)
    this.findings.push(...runs.findings)
  }

  get bytes(): number {
    return this.totals.bytes
  }

  override get counts(): Counts {
    return this.totals.counts
  }

  override get stepFacts(): StepFacts {
    return this.runs.stepFacts
  }

  override get endedInLevel(): boolean {
    return this.totals.endedInLevel
  }

  protected advance(): void {
    throw new Error('This search has ended.')
  }
}
