/** A reader who steers a live run at random. */
import { offersOf } from '../../../../notebooks/renderer/scenes/interventions.js'
import type { Frame } from '../../../../server/common/report/simulation/frame.js'
import type { Intervention } from '../../../../server/common/report/simulation/playback.js'
import type { Random } from '../../../../server/engine/search/index.js'
import { type LiveRun, playbackOf } from '../../../../server/tools/simulator/index.js'

/** Asks until the kernel has caught up, as the view does. */
export function frameAt(live: LiveRun, at: number, interventions: readonly Intervention[]): Frame {
  for (;;) {
    const frame = live.show({ at, interventions })
    if (frame.next === undefined || frame.next > at) return frame
  }
}

/** Waits, goes back, and takes what the menus offer. */
export function clicked(live: LiveRun, random: Random) {
  const { cast, pace } = playbackOf(live, '')
  const seen = new Map<number, Frame>()
  let [at, interventions]: [number, readonly Intervention[]] = [0, []]
  for (let click = 0; click < 8; click++) {
    at = Math.max(0, at + random.below(24) - 6)
    const frame = frameAt(live, at, interventions)
    const targets = [...cast.nodes.keys(), ...frame.messages.map(({ id }) => id)]
    const offers = offersOf(cast, pace, frame, at, targets[random.below(targets.length)])
    if (offers.length === 0) continue
    const answer = live.intervene({ at, interventions, fault: offers[random.below(offers.length)].fault })
    ;({ at, interventions } = answer)
    for (const time of seen.keys()) if (time >= at - 0.001) seen.delete(time)
    seen.set(at, answer.frame)
  }
  return { at: at + 30, interventions, seen }
}
