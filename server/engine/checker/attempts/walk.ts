/** Takes long walks as a probe. */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { pure } from '../../confinement/index.js'
import { LongWalks, NewIncident } from '../../search/index.js'
import { Model } from '../../semantics/index.js'
import type { Attempt, Proposals } from './attempt.js'

/** The walks have a model of their own, because the numbers in that of the search depend on its threads. */
export function* walk({ protocol }: Attempt, maxWork: number, aim: 'seekGrowth' | 'seekCeiling'): Proposals<LongWalks> {
  const walks = pure(() => new LongWalks(new Model(protocol), maxWork))
  try {
    yield { probe: { bytes: 0, isSpeculative: true, run: () => walks[aim]() }, hasGrace: true }
  } catch (error) {
    if (!isHarmless(error)) throw error
  }
  return walks
}

export const isHarmless = (error: unknown): boolean => error instanceof ProtocolError || error instanceof NewIncident
