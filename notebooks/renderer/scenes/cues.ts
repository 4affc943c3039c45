/** Moments of a run that are worth watching, and where and how fast their playback starts. */
import type { Scene } from '../../../server/common/report/simulation/scene.js'
import type { RunRecord } from '../../../server/common/report/simulation/simulation.js'
import { l10n } from '../../../server/common/util/l10n.js'

export interface Cue {
  readonly kind: 'fault' | 'violation' | 'beginning' | 'end'
  /** Description of the fault, or name of the violated property. */
  readonly about?: string
  /** Time of the moment, in milliseconds of virtual time. */
  readonly at: number
  readonly scene: Scene
}

/** Time and speed at which a scene starts to play. */
export interface Start {
  readonly time: number
  /** Multiple of the base pace, at which a typical message is slow enough to follow. */
  readonly speed: number
}

/** Real seconds that a typical message takes at the base pace. */
export const messageSeconds = 0.8
/** Playback starts at most this long before the cued moment, in seconds of real time. */
const leadInSeconds = 2
/** Time after a fault within which the nodes should be seen to react, in seconds of real time. */
const reactionSeconds = 4
/** Speeds at which a playback may start. At higher ones no message could be seen. */
const startSpeeds = [1, 2, 5] as const

/** The moments that the scenes of a run show, the most important one first. */
export function cuesOf({
  scenes,
  faults,
  violations,
  time,
}: Pick<RunRecord, 'scenes' | 'faults' | 'violations' | 'time'>): Cue[] {
  const cue = (kind: Cue['kind'], at: number, about?: string): Cue[] => {
    // If scenes overlap, prefer the later one, which shows more of the aftermath.
    const scene = [...scenes].reverse().find(({ from, to }) => from <= at && at <= to && (from < at || at === 0))
    return scene ? [{ kind, at, scene, ...(about !== undefined && { about }) }] : []
  }
  const [fault] = [...faults].sort((one, other) => one.from - other.from)
  const [violation] = violations
  return [
    ...(fault ? cue('fault', fault.from, fault.text) : []),
    ...(violation ? cue('violation', violation.at, violation.property) : []),
    ...cue('beginning', 0),
    ...(violation || scenes.length < 2 ? [] : cue('end', Math.min(time, scenes[scenes.length - 1].to))),
  ]
}

/** Starts shortly before a fault or a violation, and fast enough to show what the nodes do about a fault. */
export function startOf({ kind, at, scene }: Cue): Start {
  if (kind === 'beginning' || kind === 'end') return { time: scene.from, speed: 1 }
  const pace = latencyOf(scene) / messageSeconds
  const busy = kind === 'fault' ? busyTime(scene, at, reactionTo(scene, at)) : 0
  const speed = startSpeeds.find((each) => busy <= reactionSeconds * pace * each) ?? Math.max(...startSpeeds)
  return { time: Math.max(scene.from, at - leadInSeconds * pace * speed), speed }
}

/** The median time that a message of a scene takes, in milliseconds. */
export function latencyOf({ messages, from, to }: Scene): number {
  const flights = messages
    .map(([, , , sent, ended]) => ended - sent)
    .filter((time) => time > 0)
    .sort((a, b) => a - b)
  return flights[flights.length >> 1] ?? Math.max(1, (to - from) / 25)
}

export const watchText = (cue: Cue | undefined): string =>
  cue?.kind === 'fault'
    ? l10n.t('Watch the first fault')
    : l10n.t(cue?.kind === 'violation' ? 'Watch the violation' : 'Watch the run')

/** Time of the first change of a state after a fault; the time of the fault if there is none. */
const reactionTo = ({ changes }: Scene, at: number): number => changes.find(([time]) => time > at)?.[0] ?? at

/** Total time between `from` and `to` during which a message is in flight. Playback fast-forwards through the rest. */
function busyTime({ messages }: Scene, from: number, to: number): number {
  let [busy, covered] = [0, from]
  for (const [, , , sent, ended] of [...messages].sort((one, other) => one[3] - other[3])) {
    const end = Math.min(ended, to)
    busy += Math.max(0, end - Math.max(sent, covered))
    if (sent < to) covered = Math.max(covered, end)
  }
  return busy
}
