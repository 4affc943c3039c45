/** Drawing of a machine. The positions come with the chart; this component adds styles and keyboard handling. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Chart, ChartArrow, ChartLine, ChartState } from '../../../server/common/report/chart/chart.js'
import { orderOf, type Palette, paletteOf } from '../../../server/common/report/chart/stateColours.js'
import { l10n } from '../../../server/common/util/l10n.js'
import type { Coverage } from '../../../server/common/wording/chartCoverage.js'
import { roundedWay, tipOf } from './arrowPaths.js'
import { neighbour } from './neighbour.js'

/** Parts of a machine that stand out in its drawing. */
export interface ChartMarks {
  /** Paths of the active states. */
  readonly active?: ReadonlySet<string>
  /** Keys of the transitions that were taken last. */
  readonly taken?: ReadonlySet<string>
  /** Paths and keys of the parts that are selected in the source. */
  readonly marked?: ReadonlySet<string>
  readonly coverage?: Coverage
  /** Colours of the trace beside the chart. States that it lacks have none. Default: a colour for every state. */
  readonly palette?: Palette
}

interface Props extends ChartMarks {
  readonly name: string
  readonly chart: Chart
  /** Available width, in pixels. A chart that is slightly wider is drawn smaller. */
  readonly room: number
  /** Opens the source of a state or a transition. */
  readonly onOpen?: (pathOrKey: string) => void
}

/** Smallest scale at which text can be read. A chart that needs a smaller scale is scrolled. */
const minScale = 0.8
const none: ReadonlySet<string> = new Set()

export function StateChart(props: Props) {
  const { name, chart, room, onOpen } = props
  const root = useRef<SVGSVGElement>(null)
  useFittingTexts(root)
  const scale = Math.max(minScale, Math.min(1, room / chart.width))
  return (
    // biome-ignore lint/a11y/useSemanticElements: no other element is a group within a page and draws
    <svg
      ref={root}
      class="pn-chart"
      width={chart.width * scale}
      height={chart.height * scale}
      viewBox={`0 0 ${chart.width} ${chart.height}`}
      role="group"
      aria-label={l10n.t('Statechart of {0}; arrow keys move through its states and transitions', name)}
      onKeyDown={(event) => {
        const moved = neighbour(root.current, event.key)
        if (moved) moved.focus()
        else if (event.key !== 'Enter' && event.key !== ' ') return
        else onOpen?.((event.target as SVGElement).dataset.thing ?? '')
        event.preventDefault()
        event.stopPropagation()
      }}
    >
      <ChartShapes {...props} />
    </svg>
  )
}

/** The content of the drawing. It has no state, so that it can also be written to a file. */
export function ChartShapes(props: Omit<Props, 'room'>) {
  const { name, chart, active = none, taken = none, marked = none, coverage, palette, onOpen } = props
  const attributesOf = (id: string, label: string) => ({
    'data-thing': id,
    role: onOpen ? 'button' : 'img',
    tabIndex: id === '' ? 0 : -1,
    'aria-label': label,
    onClick: (event: Event) => {
      event.stopPropagation()
      onOpen?.(id)
    },
  })
  const order = orderOf(chart.states)
  const colours = palette ?? paletteOf(order, { order })
  const colourOf = (path: string) => {
    // A state with several inner states has no single colour.
    const [leaf, other] = order.filter((each) => `${each}.`.startsWith(`${path}.`))
    return !other && colours.has(leaf) ? ` pns-coloured pn-c${colours.get(leaf)}` : ''
  }
  const isOn = (arrow: ChartArrow) => arrow.keys.some((key) => taken.has(key))
  const line = (each: ChartLine, from: string, alone = false) => (
    <Line
      line={each}
      centred={alone}
      classes={`${classesOf(each.transition ?? '', { taken, marked })}${coverage?.isNever(each.transition ?? '') ? ' pns-never' : ''}`}
      attributes={attributesOf(
        each.transition ?? from,
        `${each.continues ? each.text : `${from || name}: ${each.full ?? each.text}`}${each.note ? `, ${each.note}` : ''}`,
      )}
    />
  )
  return (
    <>
      {chart.states.map((state) => (
        <State
          state={state}
          classes={`${colourOf(state.path)}${classesOf(state.path, { active, marked })}${coverage?.isNever(state.path) ? ' pns-never' : ''}`}
          attributes={attributesOf(state.path, stateLabel(state, active))}
        />
      ))}
      {chart.starts.map(({ x, y, width, height }) => (
        <circle class="pns-start" cx={x + width / 2} cy={y + height / 2} r={width / 2} />
      ))}
      {[...chart.arrows.filter((arrow) => !isOn(arrow)), ...chart.arrows.filter(isOn)].map((arrow) => (
        <Arrow arrow={arrow} taken={isOn(arrow)} coverage={coverage} />
      ))}
      {chart.arrows.map(({ label, kind }) => label && <rect class={`pns-plate pns-${kind}`} {...label} rx={4} />)}
      {chart.states.map(({ path, lines }) => lines.map((each) => line(each, path)))}
      {chart.arrows.map(({ from, lines }) => lines.map((each) => line(each, from, lines.length === 1)))}
    </>
  )
}

/** Compresses texts to their reserved width, because the font can be wider than the layout assumed. */
function useFittingTexts(root: { readonly current: SVGSVGElement | null }): void {
  useLayoutEffect(() => {
    for (const text of root.current?.querySelectorAll<SVGTextElement>('.pns-line > text') ?? []) {
      const room = Number(text.dataset.room)
      text.removeAttribute('textLength')
      if (text.getComputedTextLength() > room) text.setAttribute('textLength', String(room))
    }
  })
}

interface ArrowProps {
  readonly arrow: ChartArrow
  readonly taken: boolean
  readonly coverage: Coverage | undefined
}

function Arrow({ arrow: { kind, keys, points }, taken, coverage }: ArrowProps) {
  const isNever = keys.length > 0 && keys.every((key) => coverage?.isNever(key))
  return (
    <g
      class={`pns-arrow pns-${kind}${taken ? ' pns-taken' : ''}${isNever ? ' pns-never' : ''}`}
      style={`--pn-thick: ${coverage?.thickness(keys) ?? 1.3}px`}
    >
      <path class="pns-way" d={roundedWay(points)} />
      <path class="pns-tip" d={tipOf(points)} />
    </g>
  )
}

interface PartProps {
  readonly classes: string
  readonly attributes: Record<string, unknown>
}

function State({ state, classes, attributes }: PartProps & { state: ChartState }) {
  const { x, y, width, height, name, note, type, depth } = state
  const box = { x: x + 1, y: y + 1, width: width - 2, height: height - 2 }
  const round = type === 'history' || type === 'final' ? Math.min(height / 2, 15) : 6
  const isActive = classes.includes('pns-active')
  return (
    <g class={`pns-state pns-${type}${depth === 0 ? ' pns-machine' : ''}${classes}`} {...attributes}>
      <rect class="pns-box" {...box} rx={round} />
      {type === 'final' && (
        <rect class="pns-inner" x={x + 4} y={y + 4} width={width - 8} height={height - 8} rx={round - 3} />
      )}
      <text x={x + 10} y={y + 16}>
        {isActive && depth > 0 && '● '}
        {name}
        {note && (
          <tspan class="pns-note" dx={6}>
            {note}
          </tspan>
        )}
      </text>
    </g>
  )
}

function Line({ line, centred, classes, attributes }: PartProps & { line: ChartLine; centred: boolean }) {
  const { x, y, text, note, full } = line
  return (
    <g class={`pns-line${classes}`} {...attributes}>
      <rect x={x - 3} y={y - 12} width={line.width + 6} height={16} rx={3} />
      <text
        x={centred ? x + line.width / 2 : x}
        y={y}
        text-anchor={centred ? 'middle' : undefined}
        lengthAdjust="spacingAndGlyphs"
        data-room={line.width}
      >
        {text}
        {note && (
          <tspan class="pns-note" dx={5}>
            {note}
          </tspan>
        )}
      </text>
      {full && <title>{full}</title>}
    </g>
  )
}

const stateLabel = ({ name, path, type, note }: ChartState, active: ReadonlySet<string>): string =>
  [
    `${path === '' ? 'machine' : type === 'atomic' ? 'state' : `${type} state`} ${path || name}`,
    ...(active.has(path) ? ['active'] : []),
    ...(note ? [note] : []),
  ].join(', ')

const classesOf = (id: string, sets: { readonly [name: string]: ReadonlySet<string> }): string =>
  Object.entries(sets)
    .flatMap(([name, set]) => (set.has(id) ? [` pns-${name}`] : []))
    .join('')
