/** Saves a plot as a file: its numbers, or its drawing. */
import type { Measure } from '../textWidth.js'
import { csvOf, type TableData } from './tables.js'

/** @param figure element of the plot */
export function savePlot(
  figure: HTMLElement,
  title: string,
  kind: 'csv' | 'svg',
  table: TableData,
  measure: Measure,
): void {
  const name = `${fileName(title) || 'plot'}.${kind}`
  if (kind === 'csv') save(figure, name, 'text/csv', csvOf(table))
  else save(figure, name, 'image/svg+xml', standalone(figure, title, measure))
}

/** Offers a text as a download. Browsers and VS Code handle the click on a link with a file name. */
function save(near: HTMLElement, name: string, type: string, text: string): void {
  const link = document.createElement('a')
  link.href = `data:${type};charset=utf-8,${encodeURIComponent(text)}`
  link.download = name
  link.hidden = true
  near.append(link)
  link.click()
  link.remove()
}

/** File name for a title: `latency-at-percentiles` for `Latency at percentiles`. */
const fileName = (title: string): string =>
  title
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')

/** CSS properties that are written into an exported drawing, because it has no style sheet. */
const styleProperties = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'opacity',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
  'paint-order',
  'visibility',
]

const namespace = 'http://www.w3.org/2000/svg'
/** Height of the title, height of a legend row, and space between two entries. In CSS pixels. */
const [titleHeight, entryHeight, gap] = [26, 18, 14]

/**
 * The plot as an SVG file that needs no other files: title, drawing and legend, in the current
 * colours. Hidden curves are left out.
 *
 * @param figure element of the plot
 */
function standalone(figure: HTMLElement, title: string, measure: Measure): string {
  const drawing = figure.querySelector<SVGSVGElement>('.pn-canvas > svg')
  if (!drawing) return ''
  const [width, height] = [drawing.width.baseVal.value, drawing.height.baseVal.value]
  const picture = element('svg', {})
  const paper = element('rect', { width: '100%', height: '100%', fill: colourBehind(drawing) })
  const { color, fontFamily } = getComputedStyle(figure)
  const write = (text: string, x: number, y: number, attributes: Record<string, string> = {}) => {
    const line = element('text', { x, y, fill: color, 'font-family': fontFamily, 'font-size': 11, ...attributes })
    line.textContent = text
    picture.append(line)
  }
  const place = (copy: SVGSVGElement, x: number, y: number) => picture.append(withAttributes(copy, { x, y }))
  picture.append(paper)
  write(title, 8, 17, { 'font-size': '13', 'font-weight': '600' })
  place(lookingAlike(drawing), 0, titleHeight)
  let [x, y] = [8, titleHeight + height]
  for (const entry of figure.querySelectorAll('.pn-legend > :not([aria-pressed=false]), .pn-heatkey')) {
    const parts = [...entry.childNodes].map((part) => {
      const text = part.textContent ?? ''
      return part instanceof SVGSVGElement
        ? { part, text, wide: part.width.baseVal.value }
        : { part: undefined, text, wide: 1.05 * measure(text) }
    })
    const room = parts.reduce((sum, { wide }) => sum + wide + 5, gap)
    if (x > 8 && x + room > width) [x, y] = [8, y + entryHeight]
    for (const { part, text, wide } of parts) {
      if (part) place(lookingAlike(part), x, y + 3)
      else write(text, x, y + 13)
      x += wide + 5
    }
    x += gap
  }
  const whole = y + (x > 8 ? entryHeight + 6 : 0)
  withAttributes(picture, { width, height: whole, viewBox: `0 0 ${width} ${whole}` })
  return new XMLSerializer().serializeToString(picture)
}

const element = (name: string, attributes: Record<string, string | number>): SVGElement =>
  withAttributes(document.createElementNS(namespace, name), attributes)

function withAttributes(made: SVGElement, attributes: Record<string, string | number>): SVGElement {
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, String(value))
  return made
}

/** Copy of a drawing with its computed styles as attributes. */
function lookingAlike(drawing: SVGSVGElement): SVGSVGElement {
  const copy = drawing.cloneNode(true) as SVGSVGElement
  const originals = [drawing, ...drawing.querySelectorAll<SVGElement>('*')]
  const copies = [copy, ...copy.querySelectorAll<SVGElement>('*')]
  copies.forEach((each, index) => {
    const style = getComputedStyle(originals[index])
    each.removeAttribute('class')
    each.removeAttribute('style')
    for (const property of styleProperties) {
      const value = style.getPropertyValue(property)
      if (value) each.setAttribute(property, value)
    }
  })
  for (const cursor of copy.querySelectorAll('[data-cursor]')) cursor.remove()
  return copy
}

function colourBehind(element: Element): string {
  for (let at: Element | null = element; at; at = at.parentElement) {
    const colour = getComputedStyle(at).backgroundColor
    if (colour && !/^(transparent|rgba\(.*, 0\))$/.test(colour)) return colour
  }
  return 'Canvas'
}
