/** Draws the rows of a diagram of characters, one after the other. No text is cut to fit a lane: it covers others. */
import { cellsOf, columnsOf, cut } from './columns.js'
import { wrap } from './style.js'

/** A text in a lane. */
export type LaneText = readonly [lane: number, text: string]

export interface Arrow {
  readonly from: number
  readonly to: number
  /** The longest first. The last one has only what must be shown. */
  readonly labels: readonly string[]
  /** The sign at its tip. */
  readonly end: string
  /** Texts for the right margin, the longest first. */
  readonly remarks: readonly string[]
}

/** Columns of an arrow that its label cannot use. */
export const arrowColumns = 6
/** A text that is wrapped gets at least this width, even if it must begin to the left of its lane. */
const minTextColumns = 24
const maxLinesOfText = 4

export class LaneRows {
  readonly lines: string[] = []
  /** Lanes of the nodes that are down. */
  readonly down = new Set<number>()
  /** Number of the step, for the next row. */
  #number = ''

  /**
   * @param width of a lane
   * @param margin columns before the first lane
   */
  constructor(
    readonly count: number,
    readonly width: number,
    readonly margin: number,
    readonly maxColumns: number,
  ) {}

  beginStep(number: string): void {
    this.#number = number
  }

  /** Texts share a row if each fits its lane. */
  texts(texts: readonly LaneText[]): void {
    if (texts.length > 0 && texts.every(([, text]) => columnsOf(text) <= this.width - 2)) {
      const row = this.#row()
      for (const [lane, text] of texts) write(row, text, this.#column(lane))
      this.#end(row)
    } else for (const [lane, text] of texts) this.#text(text, this.#column(lane))
  }

  /** A row that belongs to no lane. */
  across(label: string): void {
    this.#end([...this.#row().slice(0, this.margin), `── ${cut(label, this.maxColumns - this.margin - 6)} ──`])
  }

  /** A label that does not fit on its arrow is written above it. */
  arrow({ from, to, labels, end, remarks }: Arrow): void {
    const [left, right] = [this.#column(Math.min(from, to)), this.#column(Math.max(from, to))]
    const label = fitting(labels, right - left - arrowColumns)
    const above = fitting(labels, this.maxColumns - this.margin) ?? labels[labels.length - 1]
    if (from === to) {
      this.#text(`${end} ${above}`, left)
      return
    }
    if (label === undefined) this.#text(above, left + 2, this.maxColumns)
    const row = this.#row()
    const rightward = from < to
    row.fill('─', left + 1, right)
    row[rightward ? left : right] = rightward ? '├' : '┤'
    row[rightward ? right : left] = end
    row[rightward ? right - 1 : left + 1] = rightward ? '▶' : '◀'
    // Put the label near the sender, so that it never hides the arrowhead.
    if (label !== undefined) write(row, ` ${label} `, rightward ? left + 2 : right - 3 - columnsOf(label))
    const margin = this.#column(this.count - 1) + 3
    write(row, fitting(remarks, this.maxColumns - margin) ?? '', margin)
    this.#end(row)
  }

  #text(text: string, column: number, leastColumns = minTextColumns): void {
    const room = Math.min(this.maxColumns - this.margin, Math.max(leastColumns, this.maxColumns - column))
    const all = wrap(text, room)
    const lines = [...all.slice(0, maxLinesOfText - 1), all.slice(maxLinesOfText - 1).join(' ')]
      .filter(Boolean)
      .map((line) => cut(line, room))
    const start = Math.min(column, this.maxColumns - Math.max(...lines.map(columnsOf)))
    for (const line of lines) {
      const row = this.#row()
      // The spaces keep the lines of other lanes from touching the text.
      write(row, `${start < column ? ' ' : ''}${line} `, start < column ? start - 1 : start)
      this.#end(row)
    }
  }

  #row(): string[] {
    // What is written beyond the lanes lengthens the row, whose limit may be infinite.
    const row = Array.from({ length: Math.min(this.maxColumns, this.#column(this.count) + 3) }, () => ' ')
    write(row, this.#number.padStart(this.margin - 2), 0)
    for (let lane = 0; lane < this.count; lane++) row[this.#column(lane)] = this.down.has(lane) ? '┊' : '│'
    return row
  }

  #column(lane: number): number {
    return this.margin + lane * this.width
  }

  #end(row: readonly string[]): void {
    this.lines.push(row.join('').trimEnd())
    this.#number = ''
  }
}

const fitting = (texts: readonly string[], columns: number): string | undefined =>
  texts.find((text) => columnsOf(text) <= columns)

const write = (row: string[], text: string, start: number): void =>
  cellsOf(text).forEach((cell, index) => {
    row[start + index] = cell
  })
