import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { pure, restartFor } from '../../confinement/index.js'
import { LongWalks, prepared, type SearchOptions } from '../../search/index.js'
import { Model } from '../../semantics/index.js'
import { type Attempt, catchProtocolError, type Proposals, propose, unlessTimedOut } from './attempt.js'
import { noEvidence } from './evidence.js'

/**
 * One more check, for a question that the searches of an attempt have left open.
 *
 * @returns `undefined` if the user's code throws or does not end
 */
export function* checkVariant(
  { declared, options: { signal, memory } }: Attempt,
  variant: Protocol,
  states: number,
  more: Pick<SearchOptions, 'reductions' | 'order' | 'threads'> = {},
): Proposals<CheckReport | undefined> {
  const protocol = prepared(variant, declared, [])
  const options = { signal, memory, states, only: undefined, reductions: undefined, storage: 'exact', ...more } as const
  const proposal = { purpose: 'variant', protocol, options, evidence: noEvidence(protocol) } as const
  const found = yield* catchProtocolError(unlessTimedOut(propose(proposal)))
  return found instanceof ProtocolError ? undefined : found
}

/** Portions of work for the walk that looks for a ceiling of the rising values. */
export const ceilingPortions = 250

export type Aim = 'seekRetries' | 'seekGrowth' | 'seekCeiling'

/** Takes long walks as a probe. They have their own model, because the numbers in the search's depend on its threads. */
export function* walk({ protocol }: Attempt, maxWork: number, aim: Aim): Proposals<LongWalks> {
  const walks = pure(() => new LongWalks(new Model(protocol), maxWork))
  try {
    yield { probe: { bytes: 0, isSpeculative: true, run: () => walks[aim]() }, hasGrace: true }
  } catch (error) {
    if (!isHarmless(error)) throw error
  }
  return walks
}

export const isHarmless = (error: unknown): boolean =>
  error instanceof ProtocolError || restartFor(error, 'incident') !== undefined
