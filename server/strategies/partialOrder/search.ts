import type { Extension } from '../../engine/search/assemble.js'
import { reducedRunTo } from '../../engine/search/contentRuns/runChooser.js'
import { CoreSymmetry } from '../symmetry/coreSymmetry.js'
import { DirectSymmetry } from '../symmetry/directSymmetry.js'
import { symmetryOf } from '../symmetry/search.js'
import { Assumptions } from './assumptions.js'
import { DirectPartialOrder } from './directPartialOrder.js'
import { Catalogue } from './inCore/catalogue.js'
import { CorePartialOrder } from './inCore/corePartialOrder.js'

/** Includes the plan's symmetry, on which its assumptions depend. */
export const partialOrder: Extension = {
  extend(successors, plan) {
    const symmetry = symmetryOf(successors, plan)
    const assumptions = new Assumptions(successors, symmetry)
    return {
      reductions: (expander) => [
        new DirectPartialOrder(expander, assumptions),
        ...(symmetry ? [new DirectSymmetry(expander, symmetry)] : []),
      ],
      inCore(store) {
        const orbits = symmetry && new CoreSymmetry(symmetry, store.moves)
        const catalogue = new Catalogue(successors.model, store, orbits)
        return {
          orbits,
          reduction: (expander) => new CorePartialOrder(expander, assumptions, catalogue),
          chooseRun: (search, finding) => reducedRunTo(search, catalogue, finding),
        }
      },
    }
  },
}
