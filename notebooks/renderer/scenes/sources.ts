/** Where the frames of a playback come from, and the two kinds of recordings. */
import type { Cast, Frame, FrameMessage, Pace } from '../../../server/common/report/simulation/frame.js'
import { unpacked } from '../../../server/common/report/simulation/parts.js'
import type { Playback } from '../../../server/common/report/simulation/playback.js'
import { fates, type Scene } from '../../../server/common/report/simulation/scene.js'
import type { Picture } from '../../../server/common/report/trace/picture.js'
import { storedCutOff } from '../../../server/common/wording/storedReports.js'
import { latencyOf } from './cues.js'

export interface Source {
  readonly cast: Cast
  readonly pace: Pace
  readonly from: number
  /** Infinity for a live run. */
  readonly to: number
  /**
   * @param known see `LiveRequests.show`
   * @returns `undefined` if the run has ended permanently
   */
  frameAt(time: number, known?: number): Frame | Promise<Frame | undefined>
}

export interface Recording extends Source {
  frameAt(time: number): Frame
}

/** The beginning of a live cluster, as its output stores it. */
export function recordingOf({ cast, pace, recording }: Playback): Recording {
  const values = unpacked(recording.parts)
  const frames = recording.frames.map((index) => values[index] as Frame)
  const last = { ...frames.pop()!, next: undefined }
  const frameAt = (time: number) =>
    time >= last.since ? last : (frames.findLast(({ since }) => since <= time) ?? last)
  return { cast, pace, from: 0, to: last.since, frameAt }
}

/** An excerpt of a simulation's run. It knows neither timers nor values. */
export function sceneRecording(scene: Scene): Recording {
  const { nodes, stateOrder, from, to } = scene
  const times = happeningsOf(scene)
  const pictures = unpacked(scene.pictures?.parts ?? []) as Picture[]
  return {
    cast: { nodes: nodes.map((id) => ({ id, role: id.replace(/\d+$/, '') })), stateOrder },
    pace: { latency: latencyOf(scene) },
    from,
    to,
    frameAt(time) {
      const since = times.findLast((each) => each <= time) ?? from
      const shown = scene.pictures?.shown
      const picture = shown && pictures[(shown.findLast(([at]) => at <= time) ?? shown[0])[1]]
      return { since, acted: since, next: times.find((each) => each > time), picture, ...contentOf(scene, time) }
    },
  }
}

function contentOf(scene: Scene, time: number): Pick<Frame, 'nodes' | 'messages' | 'faults'> {
  const states = [...scene.start]
  for (const [at, node, state] of scene.changes) if (at <= time) states[node] = state
  const faults = scene.faults.filter((band) => band.from <= time && time < band.to)
  const cut = faults.flatMap(({ fault, cutOff, nodes, text }) =>
    fault === 'cut' ? (cutOff ?? storedCutOff(text, nodes)) : [],
  )
  return {
    nodes: scene.nodes.map((id, node) => {
      const state = scene.states[states[node]] ?? ''
      const condition = state === 'down' || state === 'absent' ? state : undefined
      return { state, condition, isCut: cut.includes(id), values: {}, timers: [] }
    }),
    messages: scene.messages.flatMap(([number, from, to, sent, due, fate], id): FrameMessage[] => {
      const type = scene.types[number]
      if (sent > time || due <= time) return []
      return [{ id: String(id), from, to, type, text: type, sent, due, isLost: fates[fate] === 'lost' }]
    }),
    faults: faults.map(({ text }) => text),
  }
}

/** Times at which something happens, in order. */
function happeningsOf({ changes, messages, pictures, faults, from, to }: Scene): readonly number[] {
  const times = [
    ...changes.map(([at]) => at),
    ...messages.flatMap(([, , , sent, ended]) => [sent, ended]),
    ...(pictures?.shown.map(([since]) => since) ?? []),
    ...faults.flatMap((band) => [band.from, band.to]),
    ...[from, to],
  ]
  return [...new Set(times)].filter((time) => time >= from && time <= to).sort((a, b) => a - b)
}
