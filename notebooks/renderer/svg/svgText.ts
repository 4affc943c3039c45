/** Writes a drawing as an SVG file without a style sheet: all styles become attributes. */
import { kebabCase } from 'es-toolkit'
import { type ComponentChild, type ComponentChildren, Fragment, isValidElement, type VNode } from 'preact'
import { markup } from '../../../server/common/util/markup.js'
import { measureCodeAt } from '../textWidth.js'
import { type Cascade, type Declarations, declarationsIn, resolved, type Styled } from './cascade.js'
import { measureAt } from './widths.js'

/** CSS properties that SVG also has as attributes. A drawing needs no others. */
const presentation = new Set([
  ...['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin', 'opacity'],
  ...['stroke-opacity', 'fill-opacity', 'paint-order'],
  ...['font-size', 'font-weight', 'font-style', 'font-family', 'text-anchor'],
])

/** Values that an element inherits. */
interface Inherited {
  readonly around: readonly Styled[]
  /** CSS variables, and `color`. */
  readonly variables: Declarations
  readonly font: Font
}

interface Font {
  readonly 'font-family'?: unknown
  readonly 'font-size'?: unknown
  readonly 'font-weight'?: unknown
}

/** @param variables variables and `color` of the outermost element @throws Error if a component has state */
export function svgText(root: VNode, cascade: Cascade, variables: Declarations): string {
  const pieces: string[] = []
  const write = (child: ComponentChild, inherited: Inherited): void => {
    if (child === null || child === undefined || typeof child === 'boolean') return
    if (!isValidElement(child)) {
      pieces.push(markup(String(child)))
      return
    }
    const { type, props } = child as VNode<Record<string, unknown>>
    if (typeof type === 'string') {
      element(type, props, inherited)
      return
    }
    const rendered = type === Fragment ? props.children : (type as (props: unknown) => ComponentChildren)(props)
    for (const each of childrenOf(rendered as ComponentChildren)) write(each, inherited)
  }
  const element = (
    tag: string,
    { class: names, style: inline, children, ...given }: Record<string, unknown>,
    inherited: Inherited,
  ) => {
    const inner = childrenOf(children as ComponentChildren)
    const styled = { tag, classes: String(names ?? '').split(/\s+/), holds: inner.map(tagOf) }
    const declared = { ...cascade.declared(styled, inherited.around), ...inlineStyle(inline) }
    const own = Object.entries(declared).filter(([name]) => name.startsWith('--') || name === 'color')
    const known = own.length > 0 ? { ...inherited.variables, ...Object.fromEntries(own) } : inherited.variables
    const style = styleOf({ ...colouring(given), ...declared }, known)
    if (isInvisible(declared, style)) return
    const font = { ...inherited.font, ...given, ...style }
    const length = tag === 'text' && lengthOf(inner, font)
    const attributes = Object.entries({ ...given, ...style, ...length }).flatMap(([name, value]) =>
      attribute(name, value),
    )
    pieces.push(`<${[tag, ...attributes].join(' ')}`)
    if (inner.length === 0) {
      pieces.push('/>')
      return
    }
    pieces.push('>')
    for (const each of inner) write(each, { around: [...inherited.around, styled], variables: known, font })
    pieces.push(`</${tag}>`)
  }
  write(root, { around: [], variables, font: {} })
  return pieces.join('')
}

/**
 * Attributes that fix a text at the width for which it was laid out. Without them, a machine that has only wider fonts
 * would let texts overlap, or run out of the picture.
 */
function lengthOf(content: readonly ComponentChild[], font: Font) {
  const size = Number.parseFloat(String(font['font-size']))
  const measure = /monospace/.test(String(font['font-family']))
    ? measureCodeAt(size)
    : measureAt(size, Number(font['font-weight']) >= 600)
  const width = measure(content.map(textIn).join('').trim())
  return width > 0 && { textLength: width, lengthAdjust: 'spacingAndGlyphs' }
}

function textIn(child: ComponentChild): string {
  if (!isValidElement(child)) return typeof child === 'string' || typeof child === 'number' ? String(child) : ''
  return child.type === 'title' ? '' : childrenOf(child.props.children).map(textIn).join('')
}

/** Preact takes the attribute `style` as a text, or as an object with keys such as `fillOpacity`. */
const inlineStyle = (style: unknown = {}): Declarations =>
  typeof style === 'string'
    ? declarationsIn(style)
    : Object.fromEntries(Object.entries(style as object).map(([name, value]) => [kebabCase(name), String(value)]))

/** Attributes whose values are variables, such as `fill="var(--pn-red)"`. */
const colouring = (attributes: Record<string, unknown>): Declarations =>
  Object.fromEntries(Object.entries(attributes).filter(([, value]) => String(value).startsWith('var('))) as Declarations

function styleOf(declared: Declarations, variables: Declarations): Declarations {
  return Object.fromEntries(
    Object.entries(declared).flatMap(([name, value]) => {
      if (!presentation.has(name)) return []
      const found = resolved(value, variables)
      const text = found === 'currentColor' ? resolved(variables.color ?? '', variables) : found
      return text === undefined ? [] : [[name, text]]
    }),
  )
}

/** Is an element invisible in a picture? Such elements only react to the pointer. */
const isInvisible = (declared: Declarations, { stroke }: Declarations): boolean =>
  declared.display === 'none' || stroke === 'transparent'

function attribute(name: string, value: unknown): string[] {
  if (value === undefined || value === null || value === false || typeof value === 'function') return []
  if (name === 'key' || name === 'ref' || name.startsWith('data-')) return []
  return [`${name}="${markup(typeof value === 'number' ? short(value) : String(value))}"`]
}

/** A number in CSS pixels with two decimals, because smaller differences cannot be seen. */
const short = (value: number): string => String(Math.round(value * 100) / 100)

const childrenOf = (children: ComponentChildren): readonly ComponentChild[] =>
  Array.isArray(children) ? children.flatMap(childrenOf) : [children as ComponentChild]

const tagOf = (child: ComponentChild): string =>
  isValidElement(child) && typeof child.type === 'string' ? child.type : ''
