import type { Trace } from './trace.js'

/** Is a step shown at first? Those that explain a stall are, or else those of the causal cone. @param step from 1 */
export const isShown = ({ steps, stall }: Pick<Trace, 'steps' | 'stall'>, step: number): boolean =>
  stall?.shown?.includes(step) ?? steps[step - 1].inCone !== false
