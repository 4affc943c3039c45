import { attempts } from './reductions/attempts.mjs'
import { macroSteps } from './reductions/macroSteps.mjs'
import { messageSets } from './reductions/messageSets.mjs'
import { orders } from './reductions/orders.mjs'
import { partialOrder } from './reductions/partialOrder.mjs'
import { relative } from './reductions/relative.mjs'
import { symmetry } from './reductions/symmetry.mjs'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const reductions = {
  ...attempts,
  ...macroSteps,
  ...messageSets,
  ...orders,
  ...partialOrder,
  ...relative,
  ...symmetry,
}
