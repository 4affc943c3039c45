/** Runs the protocol's `picture`, which draws its states for the reader. */
import type { Figure as DrawnFigure, FigureRow, Protocol, Shown } from '../../../protocols/model/index.js'
import type { Figure, Picture, Thing } from '../../common/report/trace/picture.js'
import { number, shortened } from '../../common/util/amounts.js'
import { eventText, stateText, valueText } from '../../common/wording/values.js'
import type { StateVectors, Views } from '../semantics/index.js'
import { placeIn } from './sourcePlaces.js'

/** Largest number of cells, items, things and arrows in one picture. */
const maxParts = 500
/**
 * Limit on the drawn elements (cells, items, arrows) in all pictures of a trace, because the report contains them all.
 */
const maxPartsInTrace = 100_000
/** Hard limit on a label's length. Renderers may truncate further to fit. */
const maxLabelChars = 200

/** Draws the states of one run, one after the other. */
export class Pictures {
  #parts: number
  /** Picture of the last state, as JSON. */
  #last: string

  /**
   * @param earlier pictures of the trace that this one continues; they are not changed
   * @param maxEntries of a log, only this many last places are drawn
   */
  constructor(
    readonly protocol: Protocol,
    earlier?: Pictures,
    readonly maxEntries = Number.POSITIVE_INFINITY,
  ) {
    this.#parts = earlier ? earlier.#parts : 0
    this.#last = earlier ? earlier.#last : ''
  }

  /** Draws the next state. Empty if its picture is the same as the picture before, or if the protocol draws none. */
  next(
    views: Pick<Views, 'of'>,
    { locals, network }: Pick<StateVectors, 'locals' | 'network'>,
  ): { readonly picture?: Picture } {
    if (!this.protocol.picture) return {}
    const picture = this.#pictureOf(views.of(locals, network))
    const text = JSON.stringify(picture)
    if (text === this.#last) return {}
    this.#last = text
    return { picture }
  }

  #pictureOf(state: object): Picture {
    const { picture, declaredAt } = this.protocol
    try {
      const figures = figuresOf(picture!(state as never))?.map(([title, whole]) => {
        const longest = whole.kind === 'log' ? Math.max(0, ...whole.rows.map(({ cells }) => cells.length)) : 0
        const skipped = Math.max(0, longest - this.maxEntries)
        return [title, skipped > 0 ? withoutFirst(whole, skipped) : whole, skipped] as const
      })
      const fault = figures ? this.#tooLarge(figures.map(([, figure]) => figure)) : noFigures
      if (fault) return { figures: [], fault: `${fault}${placeIn(declaredAt)}` }
      return {
        figures: figures!.map(([title, figure, skipped]) => ({
          ...(title && { title }),
          ...drawn(figure),
          ...(skipped > 0 && { skipped }),
        })),
      }
    } catch (error) {
      const [message, stack] = error instanceof Error ? [error.message, error.stack] : [String(error)]
      return { figures: [], fault: `The picture failed: ${message}${placeIn(stack, declaredAt)}` }
    }
  }

  /** Says why some figures are not drawn; `undefined` if they are not too large. */
  #tooLarge(figures: readonly DrawnFigure[]): string | undefined {
    let parts = 0
    for (const figure of figures) {
      for (const { cells } of figure.rows) parts += 1 + cells.length
      if (figure.kind === 'ring') parts += figure.messages.length
    }
    if (parts > maxParts)
      return `The picture has ${number(parts)} parts, but at most ${number(maxParts)} are drawn: show less of the state`
    this.#parts += parts
    if (this.#parts <= maxPartsInTrace) return undefined
    return `The pictures up to here have ${number(maxPartsInTrace)} parts, and no more are drawn in one trace: show less of each state`
  }
}

const noFigures =
  'The picture must return a figure, as in ring(server), or several with titles, as in { Ring: ring(server), Jobs: queue(...) }'

/** Figures with their titles; `undefined` if the value is not a picture. */
function figuresOf(picture: unknown): (readonly [title: string, figure: DrawnFigure])[] | undefined {
  if (isFigure(picture)) return [['', picture]]
  const titled = typeof picture === 'object' && picture !== null ? Object.entries(picture) : []
  return titled.length > 0 && titled.every(([, figure]) => isFigure(figure)) ? titled : undefined
}

const withoutFirst = (log: DrawnFigure, skipped: number): DrawnFigure => ({
  ...log,
  rows: log.rows.map((row) => ({
    ...row,
    cells: row.cells.slice(skipped),
    ...(row.committed !== undefined && { committed: Math.max(0, row.committed - skipped) }),
  })),
})

const isFigure = (value: unknown): value is DrawnFigure =>
  typeof value === 'object' && value !== null && 'kind' in value && typeof value.kind === 'string' && 'rows' in value

function drawn(figure: DrawnFigure): Figure {
  const { kind, rows } = figure
  switch (kind) {
    case 'ring': {
      const ids = rows.map(({ shown }) => shown.id)
      return {
        kind,
        places: rows.map(({ shown, cells }) => ({
          ...thingOf(shown),
          text: cells.map(namedText).join(),
        })),
        arrows: figure.messages.flatMap(({ from, to, message }) => {
          const [start, end] = [ids.indexOf(from), ids.indexOf(to)]
          return start < 0 || end < 0 ? [] : [{ from: start, to: end, text: cut(messageText(message)) }]
        }),
      }
    }
    case 'table': {
      const columns = [...new Set(rows.flatMap(({ cells }) => cells.map(({ column = '' }) => column)))]
      const cellsOf = ({ cells }: FigureRow) =>
        columns.map((at) => textOf(cells.find(({ column }) => column === at)?.value))
      return { kind, columns, rows: rows.map((row) => ({ ...thingOf(row.shown), cells: cellsOf(row) })) }
    }
    default:
      return {
        kind,
        rows: rows.map(({ shown, cells, committed }) => ({
          ...thingOf(shown),
          items: cells.map(({ value, colour }) => ({
            text: textOf(value),
            ...(colour !== undefined && { group: textOf(colour) }),
          })),
          ...(committed !== undefined && { committed }),
        })),
      }
  }
}

/** A bare number or boolean says nothing, so it follows its name: `received 2`. */
const namedText = ({ column, value }: FigureRow['cells'][number]): string =>
  column && ['number', 'boolean'].includes(typeof value) ? `${column} ${textOf(value)}` : textOf(value)

function thingOf({ id, up, value }: Shown): Thing {
  const state = value === undefined ? '' : stateText(value)
  return { id: cut(String(id)), ...(state && { state }), ...(up === false && { down: true }) }
}

/** A message with one value is written without the name of that value, because arrows are short: `candidate 3`. */
function messageText(message: { readonly type: string }): string {
  const { type, ...payload } = message
  const values = Object.values(payload)
  return values.length === 1 ? `${type} ${valueText(values[0])}` : eventText(message)
}

/** A string is the author's own label, and never gets quotes. */
const textOf = (value: unknown): string =>
  value === undefined || value === null ? '' : cut(typeof value === 'string' ? value : valueText(value))

const cut = (text: string): string => shortened(text, maxLabelChars)
