/**
 * The strategies that take turns with the full search; see `nextTurn`. `weights` and `headStart` each hold a value for
 * a model that seems finite, then a value for a growing model. Verdicts join the report in row order.
 */
import type { StrategyRow } from '../engine/checker/attempts/portfolio/strategy.js'

const loadBugFinding = () => import('./bugFinding/strategies.js')
const loadBounds = () => import('./bounds/strategies.js')
const loadReductions = () => import('./reductions/automatic.js')
const loadMacroSteps = () => import('./macroSteps/strategy.js')

// biome-ignore format: a table.
export const strategies: readonly StrategyRow[] = [
  { name: 'partialOrder',  weights: [1, 4],                                              load: async () => (await loadReductions()).PartialOrder },
  { name: 'macroSteps',    weights: [16, 16],                                            load: async () => (await loadMacroSteps()).MacroSteps },
  { name: 'deadMessages',  weights: [16, 4],         headStart: [0, 2],                  load: async () => (await loadMacroSteps()).DropDeadMessages },
  { name: 'symmetry',      weights: [1, 4],                                              load: async () => (await loadReductions()).Symmetry },
  { name: 'messageSets',   weights: [16, 32],        headStart: [0, 4],                  load: async () => (await import('./messageSets/strategy.js')).MessageSets },
  { name: 'proofs',        weights: [64, 128],                                           load: async () => (await import('./messageSets/proofs/strategy.js')).Proofs },
  { name: 'links',         weights: [8, 16],         headStart: [0, 4],                  load: async () => (await import('./messageSets/links/strategy.js')).Links },
  { name: 'mishaps',       weights: [1 / 8, 1],                                          load: async () => (await loadBugFinding()).Deviations },
  { name: 'randomRuns',    weights: [1 / 4, 6],      headStart: [3, 24],                 load: async () => (await loadBugFinding()).RandomRuns, isRandom: true },
  { name: 'persuasion',    weights: [1, 4],                                              load: async () => (await loadBugFinding()).ByzantineSearch, isRandom: true },
  { name: 'growthProbe',   weights: [1 / 16, 1 / 2], headStart: [1, 2],                  load: async () => (await import('./growth.js')).GrowthProbing },
  { name: 'variants',      weights: [1 / 2, 2],                                          load: async () => (await import('./variants/strategy.js')).Variants, checksVariants: true },
  { name: 'rising',        weights: [4, 4],                                              load: async () => (await import('./rising/strategy.js')).RelativeCounters, checksVariants: true },
  { name: 'sample',        weights: [1 / 8, 8],      headStart: [0, 8],                  load: async () => (await import('./bugFinding/faultyVersionRuns.js')).FaultyVersionRuns, checksVariants: true, isRandom: true },
  { name: 'timeoutBounds', weights: [1 / 4, 4],      headStart: [0, -16],  forFixes: 8,  load: async () => (await loadBounds()).TimeoutBounds, checksVariants: true },
  { name: 'valueBounds',   weights: [1 / 4, 2],                            forFixes: 4,  load: async () => (await loadBounds()).RisingValueBounds, checksVariants: true },
  { name: 'bothBounds',    weights: [1 / 8, 1],      headStart: [-2, -16], forFixes: 16, load: async () => (await loadBounds()).TimeoutAndValueBounds, checksVariants: true },
]
