/** The last resort against a refusal: the model does without an action that cannot run in a check. */
import type { Draft } from '../draft.js'
import { withSentEvents } from './cures.js'
import type { Trials } from './trials.js'

const maxSuspects = 4

/** Skips the first suspect without which the refusal is gone. */
export async function skipAction(draft: Draft, trials: Trials): Promise<Draft | undefined> {
  const { cure, refusal } = await trials.check(draft)
  const { ignored = [] } = draft
  if (cure?.kind !== 'skipAction') return undefined
  const note =
    `It ${cure.why}, so it cannot run: delete this line to see where. Bugs that need its change of the context are ` +
    'missed. Better, put a simple assign(...) in place of null.'
  for (const name of cure.suspects.slice(0, maxSuspects)) {
    const without = { ...withSentEvents(draft), ignored: [...ignored, { name, note, isLastResort: true }] }
    const outcome = await trials.check(without)
    const isCurable = outcome.cure && outcome.cure.kind !== 'declareRandom'
    if (outcome.report || (isCurable && outcome.refusal !== refusal)) return without
  }
  return undefined
}
