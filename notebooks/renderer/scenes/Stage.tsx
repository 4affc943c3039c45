/** Draws a moment of a scene: the nodes in a circle, with their states, and the messages between them. */

import type { Scene } from '../../../server/common/wire/simulation/scene.js'
import { storedCutOff } from '../../../server/common/wire/storedReports.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { markOf } from '../plots/charts/markStyles.js'
import type { Point } from '../trace/geometry/box.js'
import { colourAt } from './colourAt.js'
import type { Moment } from './moment.js'

interface Props {
  readonly scene: Scene
  readonly moment: Moment
  readonly width: number
}

/** Largest number of messages that show their names. */
const maxNamed = 3

export function Stage({ scene, moment, width }: Props) {
  const room = roomOf(scene.nodes.length, width)
  const places = placesOf(scene.nodes.length, room)
  const { radius } = room
  const cut = new Set(
    moment.faults
      .filter(({ fault }) => fault === 'cut')
      .flatMap(({ cutOff, nodes, text }) => cutOff ?? storedCutOff(text, nodes)),
  )
  return (
    <svg
      class="pn-stage"
      width={room.width}
      height={room.height}
      viewBox={`0 0 ${room.width} ${room.height}`}
      aria-hidden="true"
    >
      {moment.flights.map(({ from, to }) => {
        const [start, end] = [0, 1].map((progress) => between(places[from], places[to], progress, radius))
        return <path class="pn-way" d={`M${start.x} ${start.y}L${end.x} ${end.y}`} />
      })}
      {scene.nodes.map((node, index) => (
        <Actor
          name={node}
          state={scene.states[moment.states[index]] ?? ''}
          colour={colourAt(scene, moment, index)}
          isCut={cut.has(node)}
          place={places[index]}
          radius={radius}
        />
      ))}
      {moment.flights.map((flight) => (
        <Message
          key={flight.id}
          flight={flight}
          name={moment.flights.length <= maxNamed ? scene.types[flight.type] : undefined}
          place={between(places[flight.from], places[flight.to], flight.progress, radius)}
        />
      ))}
    </svg>
  )
}

interface ActorProps {
  readonly name: string
  /** Name of the node's state. */
  readonly state: string
  /** Palette index of the state's colour. */
  readonly colour: number | undefined
  readonly isCut: boolean
  readonly place: Point
  readonly radius: number
}

function Actor({ name, state, colour, isCut, place: { x, y }, radius }: ActorProps) {
  const down = state === 'down'
  const condition = down ? ' pn-isdown' : state === 'absent' ? ' pn-isabsent' : ''
  return (
    <g class={`pn-actor pn-c${colour ?? 'none'}${condition}`}>
      {isCut && <circle cx={x} cy={y} r={radius + 5} class="pn-cutoff" />}
      <circle cx={x} cy={y} r={radius} stroke-dasharray={markOf(colour ?? 0).dash || undefined} />
      {down && <path d={`M${x - 6} ${y - 6}l12 12M${x + 6} ${y - 6}l-12 12`} class="pn-crossed" />}
      <text x={x} y={y} dy="0.32em" class="pn-actorname">
        {radius >= 15 ? shortened(name) : ''}
      </text>
      <text x={x} y={y + radius + 12} class="pn-actorstate">
        {radius >= 15 ? `${name} ${state}` : name}
      </text>
    </g>
  )
}

interface MessageProps {
  readonly flight: Moment['flights'][number]
  /** `undefined` if the name is not shown. */
  readonly name: string | undefined
  readonly place: Point
}

function Message({ flight: { type, progress, fate }, name, place: { x, y } }: MessageProps) {
  const { colour, marker } = markOf(type)
  return (
    <g transform={`translate(${x} ${y})`}>
      {fate === 'lost' && progress > 0.45 ? (
        <path d="M-4 -4L4 4M4 -4L-4 4" class="pn-lostmark" />
      ) : (
        <path d={marker} style={{ fill: colour }} class="pn-marker" />
      )}
      {name && (
        <text x={8} y={-6} class="pn-flightname">
          {name}
          {fate === 'lost' ? ` (${l10n.t('lost')})` : ''}
        </text>
      )}
    </g>
  )
}

/** Short name of a node, which keeps its number: `s12` for `server12`. */
const shortened = (node: string): string => (node.length <= 5 ? node : node.replace(/^(.).*?(\d+)$/, '$1$2'))

interface Room {
  readonly width: number
  readonly height: number
  /** Radius of a node. */
  readonly radius: number
}

/** Size of the drawing for a number of nodes. @param width available width */
function roomOf(nodes: number, width: number): Room {
  const radius = nodes <= 8 ? 20 : nodes <= 20 ? 15 : 10
  const height = Math.max(240, Math.min(440, 180 + nodes * 26, width * 0.85))
  return { width, height, radius }
}

function placesOf(nodes: number, { width, height, radius }: Room): readonly Point[] {
  // Leaves space for the names below and beside the nodes.
  const [a, b] = [Math.min(width / 2 - 60, height * 0.95), height / 2 - radius - 26]
  return Array.from({ length: nodes }, (_, node) => {
    const angle = (2 * Math.PI * node) / nodes - Math.PI / 2
    return {
      x: width / 2 + (nodes === 1 ? 0 : a * Math.cos(angle)),
      y: height / 2 - 6 + (nodes === 1 ? 0 : b * Math.sin(angle)),
    }
  })
}

/**
 * Position of a message between two nodes. It lies slightly beside the straight line, so that
 * opposite messages do not overlap.
 */
function between(from: Point, to: Point, progress: number, radius: number): Point {
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const length = Math.hypot(dx, dy) || 1
  const aside = 5
  const start = radius / length
  const along = start + progress * (1 - 2 * start)
  return { x: from.x + dx * along - (dy / length) * aside, y: from.y + dy * along + (dx / length) * aside }
}
