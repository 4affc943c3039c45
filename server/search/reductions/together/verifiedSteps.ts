import { ActionKind } from '../../../semantics/index.js'
import type { PersistentSet } from '../partialOrder/persistentSets.js'
import type { Symmetry } from '../symmetry/symmetry.js'

/**
 * Compares the steps that are possible before the actions of a set, and these actions after them, with their renamings.
 *
 * @throws ReductionRefused if one of them treats ids as more than names
 */
export function verifySteps({ equivariance }: Symmetry, { actions, locals, steps }: PersistentSet): void {
  for (const local of locals.flat()) equivariance.verifyOwn(local)
  for (const { local, action } of steps) {
    if (action.kind === ActionKind.deliver) equivariance.verifyDelivery(local, action.of)
  }
  for (const { node, action } of actions) {
    if (action.kind !== ActionKind.deliver) continue
    for (const local of locals[node]) equivariance.verifyDelivery(local, action.of)
  }
}
