import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { restartFor } from '../../confinement/index.js'
import { prepared, type SearchOptions } from '../../search/index.js'
import { type Attempt, catchProtocolError, type Proposals, propose, unlessTimedOut } from './attempt.js'
import { noEvidence } from './evidence.js'

/**
 * One more check, for a question that the searches of an attempt have left open.
 *
 * @returns `undefined` if the user's code throws or does not end
 */
export function* checkVariant(
  { declared, audits, options: { signal, memory } }: Attempt,
  variant: Protocol,
  states: number,
  more: Pick<SearchOptions, 'reductions' | 'order' | 'threads'> = {},
): Proposals<CheckReport | undefined> {
  const protocol = prepared(variant, declared, [])
  const options = { signal, memory, states, only: undefined, reductions: undefined, storage: 'exact', ...more } as const
  const proposal = { purpose: 'variant', protocol, options, evidence: noEvidence(protocol), audits } as const
  const found = yield* catchProtocolError(unlessTimedOut(propose(proposal)))
  return found instanceof ProtocolError ? undefined : found
}

export const isHarmless = (error: unknown): boolean =>
  error instanceof ProtocolError || restartFor(error, 'incident') !== undefined
