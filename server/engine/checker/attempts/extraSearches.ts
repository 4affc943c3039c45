import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import { prepared, type SearchOptions } from '../../search/index.js'
import { type Attempt, catchProtocolError, deriveAttempt, forProtocol, unlessTimedOut } from './attempt.js'
import { isIgnorableError } from './ignorableErrors.js'
import { Turns } from './turns.js'

const variantOptions = { only: undefined, reductions: undefined, storage: 'exact' } as const

/** Derives an attempt that checks a variant of the protocol, and that is abandoned if user code hangs. */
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
 * Runs an extra check of a variant, to answer a question that the attempt's own searches left open.
 *
 * @returns `undefined` if user code throws or hangs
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

/** Like {@link checkVariant}, but runs a random search, for at most `portions` turns, that only the audits read. */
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
