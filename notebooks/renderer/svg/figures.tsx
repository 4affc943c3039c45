/** The protocol's own picture of a state, for an SVG file: rings as on the page, other figures as rows of texts. */
import type { JSX } from 'preact'
import { colours } from '../../../server/common/report/chart/stateColours.js'
import type { Figure, Picture, Ring, Thing } from '../../../server/common/report/trace/picture.js'
import type { NodeId } from '../../../server/common/report/trace/trace.js'
import { fitting } from '../textWidth.js'
import { RingDrawing } from '../trace/picture/RingFigure.js'
import { cardOf, ringLayout } from '../trace/picture/ringLayout.js'
import { measureAt } from './widths.js'

/** In CSS pixels, as are all sizes below. */
const titleHeight = 22
const rowHeight = 22
/** Distance between two columns, and between the text and the border of an item. */
const gapPx = 12
const insetPx = 6
const widestCellPx = 180
const widestRingPx = 420

export const figureStyle = `
.pn-figuretitle { fill: var(--pn-fg); font-size: 12px; font-weight: 600; }
.pn-cell text { fill: var(--pn-fg); font-size: 12px; }
.pn-cell.pn-isname text { font-weight: 600; }
.pn-cell.pn-isquiet text { fill: var(--pn-muted); }
.pn-cell rect { fill: none; stroke: var(--pn-c); stroke-width: 1.5; }
.pn-cell.pn-isopen rect { stroke-dasharray: 3 2; }
`

/** A part of a picture, with its size. */
interface Drawn {
  readonly width: number
  readonly height: number
  readonly drawing: JSX.Element
}

/** @param colourOf palette index of a node's lane at the end of the trace; `undefined` for an id that is not a node */
export function pictureOf(picture: Picture, width: number, colourOf: (id: NodeId) => number | undefined): Drawn {
  let [widest, height] = [0, 0]
  const parts = picture.figures.map((figure) => {
    const top = height + (figure.title ? titleHeight : 0)
    const body = figure.kind === 'ring' ? ringOf(figure, width, colourOf) : rowsOf(figure)
    height = top + body.height + gapPx
    widest = Math.max(widest, body.width)
    return (
      <>
        {figure.title && (
          <text class="pn-figuretitle" x={0} y={top - 8}>
            {figure.title}
          </text>
        )}
        <g transform={`translate(0 ${top})`}>{body.drawing}</g>
      </>
    )
  })
  return { width: widest, height, drawing: <>{parts}</> }
}

function ringOf(figure: Ring, width: number, colourOf: (id: NodeId) => number | undefined): Drawn {
  const room = Math.min(width, widestRingPx)
  const measure = measureAt(12)
  const card = cardOf([figure], room, measure)
  return {
    width: room,
    height: ringLayout(figure, card, room).height,
    drawing: (
      <RingDrawing
        figure={figure}
        before={undefined}
        card={card}
        width={room}
        measure={measure}
        colourOf={colourOf}
        isLost={false}
      />
    ),
  }
}

interface Cell {
  readonly text: string
  readonly look: '' | 'pn-isname' | 'pn-isquiet' | 'pn-isopen'
  /** Palette index of the border; 'none' for a grey one. `undefined` for a text without a border. */
  readonly border?: number | 'none'
}

/** A table whose columns are as wide as their texts. */
function rowsOf(figure: Exclude<Figure, Ring>): Drawn {
  const measure = measureAt(12, true)
  const rows = cellsOf(figure).map((row) =>
    row.map((cell) => ({ ...cell, text: fitting(cell.text, widestCellPx, measure) })),
  )
  const columns = Math.max(0, ...rows.map(({ length }) => length))
  const widths = Array.from({ length: columns }, (_, at) =>
    Math.max(...rows.map((row) => measure(row[at]?.text ?? ''))),
  )
  const left = (column: number) =>
    widths.slice(0, column).reduce((sum, width) => sum + (width > 0 ? width + 2 * insetPx + gapPx / 2 : 0), 0)
  return {
    width: left(columns),
    height: rows.length * rowHeight,
    drawing: (
      <>
        {rows.map((row, index) =>
          row.map(({ text, look, border }, column) => (
            <g class={`pn-cell ${look} pn-c${border ?? 'none'}`}>
              {border !== undefined && (
                <rect x={left(column)} y={index * rowHeight} width={measure(text) + 2 * insetPx} height={18} rx={3} />
              )}
              <text x={left(column) + insetPx} y={index * rowHeight + 13}>
                {text}
              </text>
            </g>
          )),
        )}
      </>
    ),
  }
}

function cellsOf(figure: Exclude<Figure, Ring>): Cell[][] {
  if (figure.kind === 'table') {
    const heads = ['', '', ...figure.columns].map((text): Cell => ({ text, look: 'pn-isquiet' }))
    return [
      heads,
      ...figure.rows.map((row) => [...headOf(row), ...row.cells.map((text): Cell => ({ text, look: '' }))]),
    ]
  }
  const groups = [...new Set(figure.rows.flatMap(({ items }) => items.flatMap(({ group }) => group ?? [])))]
  return figure.rows.map((row) => [
    ...headOf(row),
    ...row.items.map(({ text, group }, place): Cell => {
      const isOpen = row.committed !== undefined && place >= row.committed
      const border = group === undefined ? 'none' : colours - 1 - (groups.indexOf(group) % colours)
      return { text, look: isOpen ? 'pn-isopen' : '', border }
    }),
    ...(row.items.length === 0 ? [{ text: 'empty', look: 'pn-isquiet' } as const] : []),
  ])
}

const headOf = ({ id, state = '', down }: Thing): Cell[] => [
  { text: id, look: 'pn-isname' },
  { text: down ? 'down' : state, look: 'pn-isquiet' },
]
