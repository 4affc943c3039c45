/** How each strategy builds its search. That is most of its code, so it is loaded only for a plan that needs it. */

import type { Extension } from '../engine/search/assemble.js'
import type { Plan, SearchOptions } from '../engine/search/plan.js'
import type { Model } from '../engine/semantics/index.js'
import { MacroTask } from './macroSteps/task.js'
import { LinkTask, SetTask } from './messageSets/task.js'
import { ProofTask } from './proofs/task.js'

interface Row {
  isNeeded(plan: Partial<Plan>, options: SearchOptions): boolean | undefined
  load(): Promise<Extension>
}

export const searches: readonly Row[] = [
  {
    isNeeded: (_, { task }) => task instanceof SetTask,
    load: async () => (await import('./messageSets/search.js')).messageSets,
  },
  {
    isNeeded: (_, { task }) => task instanceof LinkTask,
    load: async () => (await import('./messageSets/links/search.js')).links,
  },
  {
    isNeeded: (_, { task }) => task instanceof ProofTask,
    load: async () => (await import('./proofs/search.js')).proofs,
  },
  {
    isNeeded: (_, { task }) => task instanceof MacroTask,
    load: async () => (await import('./macroSteps/search.js')).macroSteps,
  },
  { isNeeded: (plan) => plan.partialOrder, load: async () => (await import('./partialOrder/search.js')).partialOrder },
  {
    isNeeded: (plan) => plan.symmetry && !plan.partialOrder,
    load: async () => (await import('./symmetry/search.js')).symmetry,
  },
  {
    isNeeded: (plan) => plan.relative,
    load: async () => (await import('./rising/relativeReduction.js')).relativeNumbers,
  },
  { isNeeded: (plan) => plan.order === 'hunt', load: async () => (await import('./hunts/search.js')).hunts },
]

/** What tests a strategy's assumptions after a complete search; `undefined` if the model needs no such probe. */
export const loadProbe = async ({ times, protocol }: Model) =>
  times || protocol.growing ? (await import('./rising/probes.js')).probeNumbers : undefined
