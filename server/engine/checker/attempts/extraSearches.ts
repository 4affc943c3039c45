import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { prepared, type SearchOptions } from '../../search/index.js'
import { type Attempt, catchProtocolError, deriveAttempt, forProtocol, unlessTimedOut } from './attempt.js'
import { isIgnorableError } from './ignorableErrors.js'
import { Turns } from './turns.js'

const variantOptions = { only: undefined, reductions: undefined, storage: 'exact' } as const

/** An attempt for a whole check of another protocol, without which the check can do. */
export const variantOf = (attempt: Attempt, protocol: Protocol, changes: Partial<Attempt>): Attempt =>
  deriveAttempt(attempt, { ...forProtocol(protocol), isSpeculative: true, ...changes }, [
    'states',
    'only',
    'seconds',
    'reductions',
    'threads',
    'progress',
    'signal',
    'memory',
  ])

/**
 * One more check, for a question that the searches of an attempt have left open.
 *
 * @returns `undefined` if the user's code throws or does not end
 */
export async function checkVariant(
  attempt: Attempt,
  variant: Protocol,
  states: number,
  more: Pick<SearchOptions, 'reductions'> = {},
): Promise<CheckReport | undefined> {
  const options = { ...variantOptions, states, ...more }
  const own = variantOf(attempt, prepared(variant, attempt.declared, []), { options })
  const found = await catchProtocolError(unlessTimedOut(attempt.checker.check(own)))
  return found instanceof ProtocolError ? undefined : found
}

/** Like {@link checkVariant}, for a hunt that only the audits look at. `portions` limits its work. */
export async function searchVariantAtRandom(
  attempt: Attempt,
  variant: Protocol,
  { portions, ...limits }: Pick<SearchOptions, 'member' | 'states'> & { readonly portions: number },
): Promise<void> {
  const options = { ...variantOptions, ...limits, order: 'hunt', takesTurns: true, threads: 1 } as const
  const own = variantOf(attempt, prepared(variant, attempt.declared, []), { options })
  const turns = new Turns(own, isIgnorableError)
  while (!turns.hasEnded && turns.work < portions * attempt.thresholds.portion) await turns.runTurn()
  await turns.stop()
}
