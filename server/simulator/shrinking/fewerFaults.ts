/**
 * Finds a run with the same violation and fewer faults. The random faults of the first run are known as a timeline. The
 * run is simulated again without random loss, duplication and reordering of messages, then without any faults, then
 * without parts of the timeline. Each attempt is a complete run in virtual time.
 */
import type { Chaos, TimedFault } from '../../../protocols/model/index.js'
import { shorterLists } from '../../search/index.js'
import { toMillis } from '../run/time.js'
import { type Options, Setting } from '../setting.js'
import type { Effort } from './effort.js'
import { type Recorded, recorded } from './recorded.js'

export function* withFewerFaults(
  first: Recorded,
  seed: number,
  property: string,
  effort: Effort,
): Generator<undefined, Recorded> {
  const { protocol, options } = first.setting
  const { loss, duplication, reordering } = options.chaos ?? {}
  const chances = { ...(loss && { loss }), ...(duplication && { duplication }), ...(reordering && { reordering }) }
  const timeline = first.timeline.filter((fault) => fault.at <= toMillis(first.at))
  if (effort.isOver || (timeline.length === 0 && Object.keys(chances).length === 0)) return first
  // Reuse the first run's step cache, unless its timeline has `when` conditions: the attempts have none.
  const earlier = first.setting.triggers.size === 0 ? first.setting : undefined
  let best = first
  function* attempt(chaos: Chaos, faults: readonly TimedFault[]): Generator<undefined, boolean> {
    const fewer: Options = { ...options, chaos, timeline: faults }
    // A violation that comes later than in the first run is no improvement.
    const found = yield* recorded(new Setting(protocol, fewer, earlier), seed, property, effort, first.at)
    if (!found) return false
    best = found
    effort.found(found.actions.length)
    return true
  }
  if (!(yield* attempt(chances, timeline))) return first
  const chaos = Object.keys(chances).length > 0 && (yield* attempt({}, timeline)) ? {} : chances
  if (timeline.length === 0 || effort.isOver || (yield* attempt(chaos, []))) return best
  let faults: readonly TimedFault[] = timeline
  for (const rest of shorterLists(() => faults, 'backward')) {
    if (effort.isOver) break
    if (rest.length > 0 && (yield* attempt(chaos, rest))) faults = rest
  }
  return best
}
