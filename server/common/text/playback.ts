/** The beginning of a live cluster as text, for a reader who cannot steer it. */
import type { Frame } from '../report/simulation/frame.js'
import { unpacked } from '../report/simulation/parts.js'
import type { Playback } from '../report/simulation/playback.js'
import { moment } from '../util/amounts.js'
import { type Layout, plainLayout } from './style.js'

export function playbackText({ protocol, cast, recording }: Playback, { style }: Layout = plainLayout): string {
  const { since, nodes, violations = [] } = unpacked(recording.parts)[recording.frames.at(-1)!] as Frame
  const lines = cast.nodes.map(({ id, keys }, place) => {
    const { state, values } = nodes[place]
    const shown = (keys ?? Object.keys(values)).flatMap((key) => (key in values ? `${key} ${values[key]}` : []))
    return `  ${id}: ${[...(keys && state ? [state] : []), ...shown].join(', ') || 'up'}`
  })
  return [
    `Play ${protocol}, after ${moment(since)}. To steer it, run the cell in VS Code.`,
    ...lines,
    ...violations.map(({ property, at }) => style.bad(`  “${property}” is violated at ${moment(at)}.`)),
  ].join('\n')
}
