/** What a reduced search still guarantees. The engine asks for these traits, and not for the name of a reduction. */
import type { ReductionReport } from './report.js'

export interface Guarantees {
  /**
   * - `real`: every step between two stored states is one step of the protocol.
   * - `sparse`: the states between them, or some of their messages, are not stored.
   * - `covering`: a stored state stands for many, and some of those may be unreachable.
   * - `none`: the verdicts do not come from states.
   */
  readonly states: 'real' | 'sparse' | 'covering' | 'none'
  /** Does it keep every step of a stored state? */
  readonly hasAllSteps: boolean
  /** Does it skip interleavings? Then its runs may be long, and it preserves only what properties read. */
  readonly skipsOrders: boolean
  /** Can liveness be judged on a part of its graph, although it skips interleavings? */
  readonly keepsPaths: boolean
  /** Does a stored state also stand for its renamings? */
  readonly hasOrbits: boolean
  /** Says which states it visits, after the word "states". */
  readonly visits?: string
}

const unreduced: Guarantees = {
  states: 'real',
  hasAllSteps: true,
  skipsOrders: false,
  keepsPaths: false,
  hasOrbits: false,
}

type Name = Exclude<keyof ReductionReport, 'full' | 'fullAbove' | 'refused'>

/** How each reduction differs from a full search. If a report names several, the later row counts. */
const differences: Readonly<Record<Name, Partial<Guarantees>>> = {
  symmetry: { hasOrbits: true },
  partialOrder: { hasAllSteps: false, skipsOrders: true, visits: 'that the partial-order reduction leaves' },
  macroSteps: {
    states: 'sparse',
    hasAllSteps: false,
    skipsOrders: true,
    keepsPaths: true,
    visits: 'between macro steps',
  },
  proofs: { states: 'none', hasAllSteps: false },
  messageSets: { states: 'covering', hasAllSteps: false },
}

/** @param searched a search, or the statistics of its report */
export function guaranteesOf(searched: { readonly reductions?: ReductionReport | undefined }): Guarantees {
  const { reductions } = searched
  if (!reductions) return unreduced
  const used = (Object.keys(differences) as Name[]).filter((name) => reductions[name])
  return Object.assign({ ...unreduced }, ...used.map((name) => differences[name]))
}
