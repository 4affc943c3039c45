/** Draws things on a ring, with the messages between them. */

import { useMemo } from 'preact/hooks'
import type { Ring } from '../../../../server/common/report/trace/picture.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { fitting, fittingState } from '../../textWidth.js'
import { ArrowLine } from '../diagram/ArrowLine.js'
import type { Point } from '../geometry/box.js'
import { compared } from './compared.js'
import type { FigureProps } from './figure.js'
import { boldness, type Card, cardOf, inset, lineHeight, placedArrows, ringLayout, textHeight } from './ringLayout.js'

export function RingFigure(props: FigureProps<Ring>) {
  const { series, width, measure } = props
  const card = useMemo(() => cardOf(series, width, measure), [series, width, measure])
  return <RingDrawing {...props} card={card} />
}

interface DrawingProps extends Omit<FigureProps<Ring>, 'series' | 'groupColour'> {
  readonly card: Card
}

/** The SVG of the ring. The component is stateless, because the SVG export renders it without a DOM. */
export function RingDrawing(props: DrawingProps) {
  const { figure, before, card, width, measure, isLost } = props
  const layout = ringLayout(figure, card, width)
  const keyOf = ({ from, to, text }: Ring['arrows'][number]) => `${from} ${to} ${text}`
  const isDown = (place: number) => figure.places[place]?.down === true
  // The arrows of a node that has just crashed go with it. They do not arrive anywhere.
  const hasCrashed = (place: number) => isDown(place) && !before?.places[place]?.down
  const earlier = before?.arrows.filter(
    (arrow) => !hasCrashed(arrow.from) || figure.arrows.some((each) => keyOf(each) === keyOf(arrow)),
  )
  const arrows = placedArrows(layout, compared(earlier, figure.arrows, keyOf), measure)
  return (
    <svg
      class="pn-drawing pn-ring"
      width={width}
      height={layout.height}
      viewBox={`0 0 ${width} ${layout.height}`}
      role="img"
      aria-label={wordsOf(figure)}
    >
      {arrows.map(({ from, to, messages }) => {
        const { item } = messages[0]
        // A self-addressed message has no arrow. Its text appears at the sender's card.
        if (item.from === item.to) return null
        const isMoving = messages.some(({ news }) => news === 'gone')
        return (
          <ArrowLine
            x1={from.x}
            y1={from.y}
            x2={to.x}
            y2={to.y}
            kind={isMoving && isLost ? 'lost' : 'delivered'}
            ignored={false}
            arriving={isMoving}
            selected={isMoving}
            dimmed={!isMoving && isDown(item.to)}
          />
        )
      })}
      {figure.places.map((place, index) => (
        <PlaceCard
          place={place}
          was={before?.places.find(({ id }) => id === place.id)}
          centre={layout.centres[index]}
          {...props}
        />
      ))}
      {arrows.flatMap(({ messages }) =>
        messages.map(({ item, news, lines, box }) => (
          <g class={`pn-label pn-is${news}`}>
            <title>{item.text}</title>
            <rect x={box.x} y={box.y + 0.5} width={box.width} height={box.height - 1} rx={3} />
            {lines.map((line, index) => (
              <text x={box.x + box.width / 2} y={box.y + 11.5 + index * textHeight} text-anchor="middle">
                {line}
              </text>
            ))}
          </g>
        )),
      )}
    </svg>
  )
}

interface CardProps extends Pick<FigureProps<Ring>, 'measure' | 'colourOf'> {
  readonly place: Ring['places'][number]
  readonly was: Ring['places'][number] | undefined
  readonly card: Card
  readonly centre: Point
}

/** Card for one member of the ring, with its name, value and state. */
function PlaceCard({ place, was, card, centre, measure, colourOf }: CardProps) {
  const { id, text } = place
  const state = place.down ? 'down' : (place.state ?? '')
  const isChanged = was !== undefined && was.text !== text
  const hasMoved = was !== undefined && (was.down ? 'down' : (was.state ?? '')) !== state
  const [left, top] = [centre.x - card.width / 2, centre.y - card.height / 2]
  const room = (card.width - 2 * inset) / boldness
  const value = fitting(text, card.isTall ? room : 0.6 * room, measure)
  const name = fitting(id, card.isTall || !value ? room : room - measure(value) - 6, measure)
  const line = (number: number) => top + 16 + number * lineHeight
  return (
    <g class={`pn-thing pn-c${colourOf(id) ?? 'none'} ${place.down ? 'pn-isdown' : ''}`}>
      <title>{[id, text, state].filter(Boolean).join(', ')}</title>
      <rect
        class={isChanged || hasMoved ? 'pn-ischanged' : ''}
        x={left}
        y={top}
        width={card.width}
        height={card.height}
        rx={5}
      />
      <text class="pn-name" x={left + inset} y={line(0)}>
        {name}
      </text>
      <text
        class={isChanged ? 'pn-isnew' : ''}
        x={card.isTall ? left + inset : left + card.width - inset}
        y={line(card.isTall ? 1 : 0)}
        text-anchor={card.isTall ? 'start' : 'end'}
      >
        {value}
      </text>
      <text class={`pn-place-state ${hasMoved ? 'pn-isnew' : ''}`} x={left + inset} y={line(card.isTall ? 2 : 1)}>
        {fittingState(state, room, measure)}
      </text>
    </g>
  )
}

/** Text description of the ring, for screen readers. */
function wordsOf({ places, arrows }: Ring): string {
  const things = places.map(({ id, text, state, down }) => [id, text, down ? 'down' : state].filter(Boolean).join(' '))
  const messages = arrows.map(({ from, to, text }) =>
    l10n.t('{0} from {1} to {2}', text, places[from].id, places[to].id),
  )
  return l10n.t('Ring: {0}', [...things, ...messages].join(', '))
}
