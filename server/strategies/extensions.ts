/** The extensions that build the search for each reduction, search order or task. Each is loaded on demand. */
import type { ExtensionLoader } from '../engine/search/index.js'
import { MacroTask } from './macroSteps/task.js'
import { ProofTask } from './messageSets/proofs/task.js'
import { LinkTask, SetTask } from './messageSets/task.js'

export const extensions: readonly ExtensionLoader[] = [
  {
    isNeeded: (plan) => plan.partialOrder,
    load: async () => (await import('./partialOrder/search.js')).partialOrder,
  },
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
    load: async () => (await import('./messageSets/proofs/search.js')).proofs,
  },
  {
    isNeeded: (_, { task }) => task instanceof MacroTask,
    load: async () => (await import('./macroSteps/search.js')).macroSteps,
  },
  {
    // The partial-order search applies symmetry itself.
    isNeeded: (plan) => plan.symmetry && !plan.partialOrder,
    load: async () => (await import('./symmetry/search.js')).symmetry,
  },
  {
    isNeeded: (plan) => plan.relative,
    load: async () => (await import('./rising/relativeReduction.js')).relativeNumbers,
  },
  {
    isNeeded: (plan) => plan.order === 'hunt',
    load: async () => (await import('./bugFinding/search.js')).bugFinding,
  },
]
