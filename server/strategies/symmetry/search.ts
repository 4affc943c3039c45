import type { Extension } from '../../engine/search/assemble.js'
import type { Plan } from '../../engine/search/plan.js'
import type { Successors } from '../../engine/semantics/index.js'
import { CoreSymmetry } from './coreSymmetry.js'
import { DirectSymmetry } from './directSymmetry.js'
import { SymmetricNodes } from './symmetricNodes.js'
import { Symmetry } from './symmetry.js'

export const symmetry: Extension = {
  extend(successors, plan) {
    const symmetry = symmetryOf(successors, plan)!
    return {
      reductions: (expander) => [new DirectSymmetry(expander, symmetry)],
      inCore: (store) => ({ orbits: new CoreSymmetry(symmetry, store.moves) }),
    }
  },
}

/** @throws ReductionRefused if the symmetry is clearly unsound */
export const symmetryOf = (successors: Successors, plan: Partial<Plan>): Symmetry | undefined =>
  plan.symmetry && new Symmetry(new SymmetricNodes(successors.model, plan.symmetry), successors)
