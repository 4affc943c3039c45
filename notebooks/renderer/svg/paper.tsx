/** The frame of an SVG file that needs no other files. */
import type { ComponentChildren, VNode } from 'preact'
import { type PaletteName, palettes } from '../../../server/common/util/palettes.js'
import { variables } from '../variables.js'
import { Cascade, declarationsIn } from './cascade.js'
import { svgText } from './svgText.js'
import { family } from './widths.js'

interface Props {
  readonly width: number
  readonly height: number
  readonly title: string
  readonly description?: string
  readonly children: ComponentChildren
}

export function Paper({ title, description, children, ...size }: Props) {
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      {...size}
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      font-family={family}
    >
      <title>{title}</title>
      {description !== undefined && <desc>{description}</desc>}
      <rect style="fill: var(--pn-bg)" {...size} />
      {children}
    </svg>
  )
}

/** Text of the file. @param style the style sheet of the drawing */
export function svgFile(drawing: VNode, style: string, theme: PaletteName): string {
  const palette = Object.entries(palettes[theme]).map(([name, colour]) => [`--vscode-${name}`, colour])
  const known = { ...Object.fromEntries(palette), ...declarationsIn(variables), color: 'var(--pn-fg)' }
  return `${svgText(drawing, new Cascade(style), known)}\n`
}
