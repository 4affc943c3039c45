/** Whether the ids of a model, and the numbers of its calls, come again. */
import type { Protocol, RunStep } from '../../../../protocols/model/index.js'
import { textsIn } from '../actors/names.js'

/**
 * - `fresh`: never. This is exact, and the default.
 * - `reused`: once they have left no trace, which keeps loops finite. See nodeIds.ts.
 * - `unsorted`: the same, even if a time-based id then sorts before an older one.
 * - `numbered`: the ids of release 0.2.0, for its traces: `id1`, `id2`, or `n2id1` on several nodes.
 */
export type IdMode = 'fresh' | 'reused' | 'unsorted' | 'numbered'

export const withIds = <P extends Protocol>(protocol: P, idMode: IdMode): P => ({ ...protocol, idMode })

export const idModeOf = (protocol: Protocol & { readonly idMode?: IdMode }): IdMode => protocol.idMode ?? 'fresh'

/** @param callCarriers makes a model reuse the numbers that none of these keys holds; see actors/callNumbers.ts */
export const withCallCarriers = <P extends Protocol>(protocol: P, callCarriers: readonly string[] | undefined): P => ({
  ...protocol,
  callCarriers,
})

export const callCarriersOf = (
  protocol: Protocol & { readonly callCarriers?: readonly string[] },
): readonly string[] | undefined => protocol.callCarriers

/** The modes in which a run may have been recorded. A step with a context may hold the hash of a numbered id. */
export function idModesFor(steps?: readonly RunStep[]): IdMode[] {
  const mayBeNumbered = (step: RunStep) =>
    step.context !== undefined || textsIn(step).some((text) => /id\d/i.test(text))
  const modes: IdMode[] = ['fresh', 'reused', 'unsorted']
  return !steps || steps.some(mayBeNumbered) ? [...modes, 'numbered'] : modes
}
