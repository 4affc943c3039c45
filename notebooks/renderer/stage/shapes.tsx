/** The shapes of the stage: a node with its timers and label, and a message. */
import type { SVGAttributes } from 'preact'
import type { CastNode, FrameMessage, FrameNode } from '../../../server/common/report/simulation/frame.js'
import { number, shortened } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { type Mark, markOf } from '../plots/charts/markStyles.js'
import type { Point } from '../trace/geometry/box.js'
import { gapPx, type Layout, linePx } from './layout.js'

const maxArcs = 2

/** What makes a shape a button. */
type Handle = SVGAttributes<SVGGElement>

interface NodeProps {
  readonly cast: CastNode
  readonly node: FrameNode
  readonly place: Layout['places'][number]
  readonly layout: Layout
  readonly time: number
  /** Palette index of its state's colour. */
  readonly colour: number | undefined
  readonly shortName: string
  /** See `Cast`. */
  readonly namedStates: readonly string[] | undefined
  /** Is a violation about it? */
  readonly isViolator: boolean
  readonly isCut: boolean
  readonly isChosen: boolean
  /** Does it wait for the reader? */
  readonly hasOffer: boolean
  readonly handle: Handle
}

export function NodeShape(props: NodeProps) {
  const { cast, node, place, layout, time, colour, shortName, isViolator, isCut, isChosen, hasOffer, handle } = props
  const { radius, lines, chars } = layout
  const { state, condition, values, timers } = node
  const keys = (cast.keys ?? Object.keys(values)).filter((key) => key in values).slice(0, Math.max(0, lines - 1))
  const spans = timers.flatMap(({ span }) => (span ? [span] : [])).sort(([, one], [, other]) => one - other)
  const first = place.isLabelAbove ? -radius - gapPx - keys.length * linePx - 2 : radius + gapPx + 10
  const name = cast.count ? `${cast.id} × ${number(cast.count)}` : cast.id
  const named = condition ? undefined : state.split(/[\s.|]+/).find((key) => props.namedStates?.includes(key))
  const text = named && !state.includes('|') && state.startsWith(`${named}.`) ? named : state
  const shownState = cast.count ? '' : fittedState(text, Math.max(12, chars - name.length))
  return (
    <g
      class={`pn-actor pn-c${colour ?? 'none'}${condition ? ` pn-actor-${condition}` : ''}${named ? ' pn-standsout' : ''}`}
      transform={`translate(${place.x} ${place.y})`}
    >
      <g aria-label={`${name} ${state}`.trim()} aria-invalid={isViolator || undefined} {...handle}>
        <circle r={radius + gapPx - 2} class={`pn-target${isChosen ? ' pn-ischosen' : ''}`} />
        {isViolator && <circle r={radius + gapPx - 3} class="pn-violator" />}
        {isCut && <circle r={radius + gapPx - 2} class="pn-cutoff" />}
        {cast.count && <circle r={radius} cx={4} cy={-4} class="pn-disc" />}
        <circle r={radius} class="pn-disc" stroke-dasharray={(lines === 0 && markOf(colour ?? 0).dash) || undefined} />
        {spans.slice(0, maxArcs).map(([set, due], ring) => (
          <circle
            class="pn-arc"
            r={radius + 4.5 + 4 * ring}
            pathLength={1}
            stroke-dasharray={`${Math.max(0, Math.min(1, (due - time) / (due - set || 1)))} 1`}
            transform="rotate(-90)"
          />
        ))}
        {condition === 'down' && <path d="M-8 -8l16 16M8 -8l-16 16" class="pn-crossed" />}
        <text dy="0.34em" class="pn-actorname">
          {radius >= 14 ? shortName : cast.id.replace(/\D+/, '')}
        </text>
        {isViolator && (
          <g class="pn-alarm" transform={`translate(${-radius} ${radius - 3})`}>
            <circle r={8} />
            <path d="M-3 -3l6 6M3 -3l-6 6" />
          </g>
        )}
        {hasOffer && (
          <path d="M-3 -4.5L5 0L-3 4.5z" class="pn-offer" transform={`translate(${radius} ${radius - 3})`} />
        )}
      </g>
      {lines > 0 && (
        <text y={first} class="pn-actorlabel">
          {name} <tspan class="pn-actorstate">{shownState}</tspan>
        </text>
      )}
      {keys.map((key, line) => (
        <text y={first + (line + 1) * linePx} class="pn-actorlabel">
          <tspan class="pn-actorkey">{key}</tspan> {fitted(values[key], Math.max(8, chars - key.length))}
        </text>
      ))}
    </g>
  )
}

/** Of long paths, only the innermost states are left. */
const fittedState = (text: string, chars: number): string =>
  shortened(text.length > chars ? text.replace(/[^\s|]*\./g, '') : text, chars)

/** A list keeps its end. */
const fitted = (text: string, chars: number): string =>
  text.length > chars && text.endsWith(']') ? `…${text.slice(1 - chars)}` : shortened(text, chars)

interface MessageProps {
  readonly message: FrameMessage
  readonly mark: Mark
  readonly place: Point
  /** The side on which its type is written; `undefined` if it is not. */
  readonly side: Point | undefined
  /** Has it been lost by now? */
  readonly isGone: boolean
  readonly hasOffer: boolean
  readonly handle: Handle
}

export function MessageShape({ message, mark, place, side, isGone, hasOffer, handle }: MessageProps) {
  return (
    <g class="pn-flight" style={{ transform: `translate(${place.x}px, ${place.y}px)` }}>
      <g {...handle}>
        <title>{message.text}</title>
        <circle r={12} class={`pn-target${hasOffer ? ' pn-isoffered' : ''}`} />
        <Marker mark={isGone ? undefined : mark} isHollow={saysNo(message)} />
        {message.isRefused && <path d="M8 -8A11.3 11.3 0 1 0 -8 8A11.3 11.3 0 1 0 8 -8L-8 8" class="pn-refusedmark" />}
      </g>
      {side && (
        <text
          x={10 * side.x}
          y={4 + 12 * side.y}
          class="pn-flightname"
          style={{ textAnchor: side.x < 0 ? 'end' : 'start' }}
        >
          {message.type}
          {message.isLost ? ` (${l10n.t('lost')})` : message.isRefused ? ` (${l10n.t('refused')})` : ''}
        </text>
      )}
    </g>
  )
}

/** As in `vote(term 1, granted false)`. */
const saysNo = ({ text }: FrameMessage): boolean => /[(,] ?\w+ false[,)]/.test(text)

/** @param mark `undefined` for a lost message */
export const Marker = ({ mark, isHollow }: { mark: Mark | undefined; isHollow?: boolean }) =>
  mark ? (
    <path
      d={mark.marker}
      style={isHollow ? { fill: 'var(--pn-bg)', stroke: mark.colour, strokeWidth: 1.2 } : { fill: mark.colour }}
      class="pn-marker"
      transform="scale(1.8)"
    />
  ) : (
    <path d="M-5 -5L5 5M5 -5L-5 5" class="pn-lostmark" />
  )
