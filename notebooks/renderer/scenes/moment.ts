/** Computes the visible state of a scene at a moment. */

import { type Fate, fates, type Scene } from '../../../server/common/wire/simulation/scene.js'
import { rounded } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'

export interface Flight {
  /** Index of the message in the scene. */
  readonly id: number
  readonly type: number
  readonly from: number
  readonly to: number
  /** Share of the distance that the message has travelled, from 0 to 1. */
  readonly progress: number
  readonly fate: Fate
}

export interface Moment {
  readonly time: number
  /** State of each node, as an index into `Scene.states`. */
  readonly states: readonly number[]
  readonly flights: readonly Flight[]
  readonly faults: Scene['faults']
}

/** Share of the distance after which a lost message disappears. */
const lostAtFraction = 0.6

export function momentOf(scene: Scene, time: number): Moment {
  const states = [...scene.start]
  for (const [at, node, state] of scene.changes) {
    if (at > time) break
    states[node] = state
  }
  const flights = scene.messages.flatMap(([type, from, to, sent, ended, fate], id): Flight[] => {
    if (sent > time || ended <= time) return []
    const progress = ended > sent ? (time - sent) / (ended - sent) : 1
    return [
      {
        ...{ id, type, from, to, fate: fates[fate] },
        progress: fates[fate] === 'lost' ? progress * lostAtFraction : progress,
      },
    ]
  })
  return { time, states, flights, faults: scene.faults.filter((band) => band.from <= time && time < band.to) }
}

/** Times at which something happens, in order. */
export function happeningsOf({ changes, messages, pictures, faults, from, to }: Scene): readonly number[] {
  const times = [
    ...changes.map(([at]) => at),
    ...messages.flatMap(([, , , sent, ended]) => [sent, ended]),
    ...(pictures?.shown.map(([since]) => since) ?? []),
    ...faults.flatMap((band) => [band.from, band.to]),
    ...[from, to],
  ]
  return [...new Set(times)].filter((time) => time >= from && time <= to).sort((a, b) => a - b)
}

/** Base playback pace, in virtual milliseconds per real second: slow enough to follow a typical message. */
export function paceOf({ messages, from, to }: Scene): number {
  const flights = messages
    .map(([, , , sent, ended]) => ended - sent)
    .filter((time) => time > 0)
    .sort((a, b) => a - b)
  return flights.length > 0 ? flights[flights.length >> 1] / 0.8 : Math.max(1, (to - from) / 20)
}

/**
 * Speed of a scene, compared with the run: `40× slower` or `real time`.
 * @param pace virtual milliseconds for each second
 */
export function speedText(pace: number): string {
  const factor = Math.max(pace / 1000, 1000 / pace)
  const times = rounded(factor, 2)
  return times === '1' ? l10n.t('real time') : l10n.t(pace < 1000 ? '{0}× slower' : '{0}× faster', times)
}

/** End of the current quiet period: the time of the next event, or 0 if a message is in flight now. */
export function quietUntil(scene: Scene, happenings: readonly number[], time: number): number {
  if (scene.messages.some(([, , , sent, ended]) => sent <= time && time < ended)) return 0
  return happenings.find((each) => each > time) ?? scene.to
}
