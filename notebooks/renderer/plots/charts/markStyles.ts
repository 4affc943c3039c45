/** Marks that distinguish curves and faults: a colour, and a shape or pattern for readers who do not see the colour. */
import {
  symbol,
  symbolCircle,
  symbolCross,
  symbolDiamond,
  symbolSquare,
  symbolStar,
  symbolTriangle,
  symbolWye,
} from 'd3-shape'
import type { Curve } from '../../../../server/common/report/simulation/plot.js'

export interface Mark {
  readonly colour: string
  readonly dash: string
  /** SVG path of a marker around the origin. */
  readonly marker: string
}

const colours = ['blue', 'orange', 'green', 'red', 'purple', 'yellow'].map((name) => `var(--pn-${name})`)
const dashes = ['', '7 3', '2 3', '10 3 2 3', '4 2 1 2 1 2', '1 2']
const symbols = [symbolCircle, symbolSquare, symbolTriangle, symbolDiamond, symbolCross, symbolStar, symbolWye] as const

/** Area of a marker, in square pixels. */
const markerAreaPx2 = 38

const paths = symbols.map((type) => symbol(type, markerAreaPx2)() ?? '')

/** Mark of each curve, in order. Reference curves are grey, and have no markers. */
export function marksOf(curves: readonly Curve[]): readonly Mark[] {
  let [count, references] = [0, 0]
  return curves.map(({ reference }) => (reference ? referenceMark(references++) : markOf(count++)))
}

/** Colour, dash pattern and marker of the `index`-th curve. The styles repeat cyclically. */
export const markOf = (index: number): Mark => ({
  colour: colours[index % colours.length],
  dash: dashes[index % dashes.length],
  marker: paths[index % paths.length],
})

const referenceDashes = ['3 4', '12 4', '12 4 2 4', '1 6']

const referenceMark = (index: number): Mark => ({
  colour: 'var(--pn-muted)',
  dash: referenceDashes[index % referenceDashes.length],
  marker: '',
})

/** Marks of faults by kind: a colour, and a pattern of lines in a square of 8 pixels. */
export const faultMarks: {
  readonly [fault: string]: { readonly name: string; readonly colour: string; readonly lines: string }
} = {
  crash: { name: 'node down', colour: 'var(--pn-red)', lines: 'M-2 6L6 -2M2 10L10 2' },
  leave: { name: 'node absent', colour: 'var(--pn-muted)', lines: 'M-2 6L6 -2M2 10L10 2' },
  cut: { name: 'links cut', colour: 'var(--pn-purple)', lines: 'M2 0V8M6 0V8' },
  poison: { name: 'links disturbed', colour: 'var(--pn-orange)', lines: 'M1 2H3M5 6H7' },
  slow: { name: 'node slow', colour: 'var(--pn-yellow)', lines: 'M0 2H8M0 6H8' },
  clockJump: { name: 'clock jump', colour: 'var(--pn-blue)', lines: 'M-2 2L6 10M2 -2L10 6' },
  input: { name: 'input', colour: 'var(--pn-green)', lines: 'M4 0V8' },
  violation: { name: 'violation', colour: 'var(--pn-red)', lines: 'M4 0V8' },
  lie: { name: 'lie', colour: 'var(--pn-red)', lines: 'M0 0L8 8M8 0L0 8' },
}

export const faultMark = (fault: string) => faultMarks[fault] ?? { name: fault, colour: 'var(--pn-muted)', lines: '' }
