import type { SearchExtension } from '../../engine/search/assemble.js'
import { CoreSymmetry } from '../../engine/search/symmetry/coreSymmetry.js'
import { DirectSymmetry } from '../../engine/search/symmetry/directSymmetry.js'
import { symmetryOf } from '../../engine/search/symmetry/symmetry.js'

export const symmetry: SearchExtension = {
  extend(successors, plan) {
    const symmetry = symmetryOf(successors, plan)!
    return {
      reductions: (expander) => [new DirectSymmetry(expander, symmetry)],
      inCore: (store) => ({ orbits: new CoreSymmetry(symmetry, store.moves) }),
    }
  },
}
