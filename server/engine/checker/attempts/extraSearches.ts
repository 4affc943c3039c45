import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { prepared, type SearchOptions } from '../../search/index.js'
import { type Attempt, catchProtocolError, derive, ofProtocol, unlessTimedOut } from './attempt.js'

/** An attempt for a whole check of another protocol, without which the check can do. */
export const variantOf = (attempt: Attempt, protocol: Protocol, changes: Partial<Attempt>): Attempt =>
  derive(attempt, { ...ofProtocol(protocol), isSpeculative: true, ...changes }, [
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
  more: Pick<SearchOptions, 'reductions' | 'order' | 'threads'> = {},
): Promise<CheckReport | undefined> {
  const options = { states, only: undefined, reductions: undefined, storage: 'exact', ...more } as const
  const own = variantOf(attempt, prepared(variant, attempt.declared, []), { options })
  const found = await catchProtocolError(unlessTimedOut(attempt.checker.check(own)))
  return found instanceof ProtocolError ? undefined : found
}
