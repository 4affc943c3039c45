/** A walk along a run whose protocol may have been edited since. */
import { isDeepStrictEqual } from 'node:util'
import type { Protocol } from '../../../protocols/model/index.js'
import type { Parting } from '../../common/report/exploring/exploring.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { partingOf, unordered } from '../../common/wording/trace/parting.js'
import { pure } from '../../engine/confinement/index.js'
import { followInEdited } from '../../engine/following/index.js'
import { Walk } from './walk.js'

export interface Adapted {
  /** The walk is at the end of the run. Steps that are no longer possible are left out. */
  readonly walk: Walk
  /** `undefined` if the run and its outcome are the same. Empty if no step can be named. */
  readonly changed?: Partial<Parting>
}

/** @throws ProtocolError if the edited code fails in the run */
export function adapted(protocol: Protocol, before: Trace): Adapted {
  const { after, same } = pure(() => followInEdited(protocol, before))
  const { walk } = Walk.following(protocol, after)
  const isSame = same === before.steps.length && isDeepStrictEqual(effectsOf(before), effectsOf(after))
  if (isSame && !hasOtherOutcome(before, walk.trace())) return { walk }
  return { walk, changed: partingOf(before, after, same) ?? {} }
}

const effectsOf = ({ initial, steps }: Trace): string[] =>
  [initial, ...steps].map(({ nodes, sent }) =>
    JSON.stringify(unordered([nodes, sent.map(({ to, event }) => [to, event])])),
  )

/** The steps alone show neither a loop, nor a trap, nor a goal. */
function hasOtherOutcome({ purpose, property, loop, trap }: Trace, now: Trace): boolean {
  if (loop !== undefined || trap) return false
  return purpose === 'violation' ? now.property !== property : now.purpose === 'violation'
}
