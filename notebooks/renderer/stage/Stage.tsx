/** Draws a frame of any run, be it simulated, stored or explored: the nodes on a ring, and the messages between them. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Cast, Frame, FrameMessage } from '../../../server/common/report/simulation/frame.js'
import { countIn } from '../../../server/common/util/collections.js'
import { l10n } from '../../../server/common/util/l10n.js'
import type { Point } from '../trace/geometry/box.js'
import { between, layoutOf } from './layout.js'
import { Menu, type MenuItem } from './Menu.js'
import { marksOfTypes, shortNamesOf } from './names.js'
import { Marker, MessageShape, NodeShape } from './shapes.js'

/** A node by its index, or a message by its id. */
export type Target = number | string

/** How the reader takes part. Without it, a click only shows what a node or message holds. */
export interface Steering {
  movesOf(target: Target): readonly MenuItem[]
  /** Should it be marked, because the run waits for the reader there? */
  hasOffer(target: Target): boolean
  /** Set while a click chooses nodes, and opens no menu. */
  readonly choosing?: { readonly chosen: ReadonlySet<number>; toggle(node: number): void } | undefined
}

interface Props {
  readonly cast: Cast
  readonly frame: Frame
  readonly time: number
  readonly width: number
  readonly colourOf: (node: number) => number | undefined
  readonly steering?: Steering | undefined
  /** Ids of the nodes that a violation is about. */
  readonly violators?: readonly string[] | undefined
  /** How much larger than usual everything is drawn. */
  readonly zoom?: number | undefined
  /** Called when the pointer reaches or leaves the way of a message. */
  readonly onPoint?: (isPointing: boolean) => void
  /** Called when a menu opens or closes. Time has to stand still in between. */
  readonly onHold?: (isHeld: boolean) => void
}

/** Largest number of messages that show their types, and of nodes between which cut links are drawn. */
const maxNamed = 8
const maxLinked = 12
/** Share of the way at which a lost message ends. */
const lostAt = 0.6

export function Stage(props: Props) {
  const { cast, frame, time, colourOf, steering, violators = [], zoom = 1, onHold, onPoint } = props
  const width = props.width / zoom
  const root = useRef<HTMLDivElement>(null)
  const most = Math.max(0, ...cast.nodes.map(({ keys, count }) => keys?.length ?? (count ? 3 : 0)))
  // The protocol's picture has the values that its author has chosen.
  const values = frame.picture ? Math.min(most, 2) : most
  const layout = useMemo(() => layoutOf(cast, width, values), [cast, width])
  const shortNames = useMemo(() => shortNamesOf(cast.nodes.map(({ id }) => id)), [cast])
  const types = useMemo(() => new Set<string>(), [cast])
  for (const { type } of frame.messages) types.add(type)
  const marks = useMemo(() => marksOfTypes(types), [types, types.size])
  const [pointed, setPointed] = useState<string>()
  const [target, setTarget] = useState<Target>()
  const { places, radius, height } = layout
  const flights = flightsOf(frame, time).map(({ message, progress }) => ({
    message,
    progress,
    place: between(places[message.from], places[message.to], progress, radius),
  }))
  const flight = flights.find(({ message }) => message.id === target)
  const place = typeof target === 'number' ? places[target] : flight?.place
  useEffect(() => onHold?.(place !== undefined), [place !== undefined])
  // A message that arrives leaves the pointer without an event.
  const isPointing = flights.some(({ message }) => message.id === pointed)
  useEffect(() => onPoint?.(isPointing), [isPointing])
  const pointing = (id: string) => ({
    onPointerEnter: () => setPointed(id),
    onPointerLeave: () => setPointed(undefined),
  })
  const handleOf = (own: Target) => {
    const choosing = typeof own === 'number' ? steering?.choosing : undefined
    const act = (event: Event) => {
      // The focus would otherwise leave the menu that opens.
      event.preventDefault()
      event.stopPropagation()
      if (choosing) return choosing.toggle(own as number)
      onHold?.(true)
      setTarget(own)
    }
    return {
      role: 'button' as const,
      tabindex: 0,
      'aria-pressed': choosing?.chosen.has(own as number),
      'data-target': own,
      // A message would have moved on by the end of a click.
      onMouseDown: (event: MouseEvent) => event.button === 0 && act(event),
      onClick: (event: MouseEvent) => event.detail === 0 && act(event),
      onKeyDown: (event: KeyboardEvent) => event.key === 'Enter' && act(event),
    }
  }
  const close = (own: Target, isByReader: boolean) => {
    setTarget((now) => (now === own ? undefined : now))
    // The message may soon be gone, and the focus with it.
    const back = typeof own === 'number' ? own : flight?.message.to
    if (isByReader) root.current?.querySelector<SVGElement>(`[data-target="${back}"]`)?.focus({ preventScroll: true })
  }
  // A node that is down has its own cross.
  const running = violators.filter((id) => !frame.nodes[cast.nodes.findIndex((node) => node.id === id)]?.condition)
  const marked = running.length > 0 ? running : violators
  const isCut = cutOffIn(frame)
  const sides = sidesOf(flights, places)
  return (
    <div class="pn-stagebox" ref={root}>
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing with buttons in it */}
      <svg
        class="pn-stage"
        width={props.width}
        height={height * zoom}
        viewBox={`0 0 ${width} ${height}`}
        role="group"
        aria-label={l10n.t('Nodes and messages')}
      >
        {cast.nodes.length <= maxLinked &&
          frame.cuts?.map(([from, to]) => {
            const [start, end] = [0, 0.45].map((progress) => between(places[from], places[to], progress, radius, 0))
            const [dx, dy] = [end.x - start.x, end.y - start.y].map(
              (d, _, both) => (5 * d) / (Math.hypot(...both) || 1),
            )
            return (
              <path
                class="pn-cutlink"
                d={`M${start.x} ${start.y}L${end.x} ${end.y}m${dy} ${-dx}l${-2 * dy} ${2 * dx}`}
              />
            )
          })}
        {flights.map(({ message: { id, from, to } }) => {
          const [start, end] = [0, 1].map((progress) => between(places[from], places[to], progress, radius))
          const way = `M${start.x} ${start.y}L${end.x} ${end.y}`
          return (
            from !== to && (
              // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard reaches the message itself
              <g key={id} {...pointing(id)} onMouseDown={handleOf(id).onMouseDown}>
                <path class="pn-way" d={way} />
                <path class="pn-waytarget" d={way} />
              </g>
            )
          )
        })}
        {cast.nodes.map((each, node) => (
          <NodeShape
            key={each.id}
            {...{ cast: each, node: frame.nodes[node], place: places[node], layout, time }}
            colour={colourOf(node)}
            shortName={shortNames[node]}
            namedStates={cast.namedStates}
            isViolator={marked.includes(each.id)}
            isCut={isCut(node)}
            isChosen={target === node || steering?.choosing?.chosen.has(node) === true}
            hasOffer={steering?.hasOffer(node) ?? false}
            handle={handleOf(node)}
          />
        ))}
        {flights.map(({ message, progress, place }, index) => (
          <MessageShape
            key={message.id}
            {...{ message, place }}
            mark={marks.get(message.type)!}
            side={sides[index]}
            isGone={message.isLost === true && progress > 0.75 * lostAt}
            hasOffer={steering?.hasOffer(message.id) ?? false}
            handle={{ ...handleOf(message.id), ...pointing(message.id), 'aria-label': journeyText(cast, message) }}
          />
        ))}
      </svg>
      {target !== undefined && place && (
        <Menu
          key={target}
          {...(flight ? aboutMessage(cast, flight.message) : aboutNode(cast, frame, target as number))}
          moves={steering?.movesOf(target) ?? []}
          at={{ x: place.x * zoom, y: place.y * zoom }}
          room={{ width: props.width, height: height * zoom }}
          asidePx={(radius + 14) * zoom}
          onClose={(isByReader) => close(target, isByReader)}
        />
      )}
      <ul class="pn-stagekey">
        {[...marks].map(([type, mark]) => (
          <li>
            <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
              <Marker mark={mark} />
            </svg>
            {type}
          </li>
        ))}
      </ul>
    </div>
  )
}

/** Messages that wait stand in line before their receiver. */
function flightsOf({ messages }: Frame, time: number): { message: FrameMessage; progress: number }[] {
  const waiting = new Map<string, number>()
  return messages.map((message) => {
    const { from, to, sent, due, isLost } = message
    if (due === undefined) return { message, progress: Math.max(0.1, 1.06 - 0.13 * countIn(waiting, `${from} ${to}`)) }
    const share = Math.max(0, Math.min(1, (time - sent) / (due - sent || 1)))
    return { message, progress: isLost ? share * lostAt : share }
  })
}

/** Writes each type towards the middle of its message's way, unless it would cover an earlier one. */
function sidesOf(
  flights: readonly { message: FrameMessage; place: Point }[],
  places: readonly Point[],
): (Point | undefined)[] {
  const taken: Point[] = []
  return flights.map(({ message: { from, to, type }, place }) => {
    const [start, end] = [places[from], places[to]]
    const side = { x: 2 * place.x > start.x + end.x + 1 ? -1 : 1, y: end.x < start.x ? -1 : 1 }
    const middle = { x: place.x + side.x * (10 + 3 * type.length), y: place.y + 12 * side.y }
    const isFree = taken.every(({ x, y }) => Math.abs(x - middle.x) > 6 * type.length || Math.abs(y - middle.y) > 12)
    return flights.length <= maxNamed && isFree && taken.push(middle) ? side : undefined
  })
}

/** The nodes with the most cut links are on the smaller side. */
function cutOffIn({ cuts = [], nodes }: Frame): (node: number) => boolean {
  const counts = nodes.map((_, node) => cuts.filter((link) => link.includes(node)).length)
  const least = Math.min(...counts)
  return (node) => nodes[node].isCut ?? counts[node] > least
}

export const journeyText = ({ nodes }: Cast, { type, from, to, isLost }: FrameMessage): string =>
  l10n.t(isLost ? '{0} from {1} to {2}, which will be lost' : '{0} from {1} to {2}', type, nodes[from].id, nodes[to].id)

const aboutMessage = (cast: Cast, message: FrameMessage) => ({
  title: journeyText(cast, message),
  lines: message.text === message.type ? [] : [[l10n.t('message'), message.text] as const],
})

const aboutNode = (cast: Cast, { nodes }: Frame, node: number) => ({
  title: `${cast.nodes[node].id} ${cast.nodes[node].count ? '' : nodes[node].state}`.trim(),
  lines: Object.entries(nodes[node].values),
})
