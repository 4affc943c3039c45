/** Texts of a chart, and the room that they need. */

import type { ChartLine, Keyed } from '../wire/chart/chart.js'
import type { StateOutline, TransitionOutline } from '../wire/outline.js'
import { isWide } from '../wire/text/wideCharacters.js'

/** Line heights in pixels: for the name of a state, and for all other texts. */
export const titleHeight = 20
export const lineHeight = 16
/** Largest width of a line, in pixels. A longer text is cut. */
const maxLineWidthPx = 250

export type Notes = { readonly [keyOrPath: string]: string }

/** A line of text without a position. */
export type Text = Omit<ChartLine, 'x' | 'y'>

/** Text on an arrow: event and guard. The actions are part of the full text, which a tooltip shows. */
export function arrowText(transition: Keyed, notes: Notes): Text {
  return noted(fitted(triggerText(transition), fullText(transition), transition.key), notes)
}

/** Text inside a state's box, for a transition that stays in that state. */
export function innerText(transition: Keyed, notes: Notes): Text {
  const again = transition.target.length > 0 ? ' ↻' : ''
  const text = `${triggerText(transition)}${again}${doing(transition.actions)}`
  return noted(fitted(text, fullText(transition), transition.key), notes)
}

/** Texts for the entry actions, exit actions and invoked actors of a state. */
export const ownTexts = ({ entry, exit, invokes }: StateOutline): Text[] => [
  ...(entry ? [fitted(`entry${doing(entry)}`)] : []),
  ...(exit ? [fitted(`exit${doing(exit)}`)] : []),
  ...(invokes ?? []).map((src) => fitted(`runs ${src}`)),
]

/** Name of a state in its box. */
export function titleText({ type, deep }: StateOutline, name: string): string {
  return type === 'history' ? `${deep ? 'H*' : 'H'} ${name}` : name
}

/** Width of a state's name, which is bold. */
export const titleWidth = (text: string): number => widthOf(text) * 1.18

function fullText(transition: Keyed): string {
  const { target, actions } = transition
  const to = target.length > 0 ? ` → ${target.join(', ')}` : ''
  return `${triggerText(transition)}${to}${doing(actions)}`
}

const triggerText = ({ on, guard }: TransitionOutline): string =>
  `${on.replace(/^on /, '')}${guard ? ` [${guard}]` : ''}`

const doing = (actions: readonly string[] = []): string => (actions.length > 0 ? ` / ${actions.join(', ')}` : '')

function fitted(text: string, full = text, transition?: string): Text {
  let shown = text
  if (widthOf(text) > maxLineWidthPx) {
    while (widthOf(`${shown}…`) > maxLineWidthPx) shown = shown.slice(0, -1)
    shown = `${shown.trimEnd()}…`
  }
  return { text: shown, width: widthOf(shown), ...(full !== shown && { full }), ...(transition && { transition }) }
}

function noted(text: Text, notes: Notes): Text {
  const note = notes[text.transition ?? '']
  return note === undefined ? text : { ...text, note, width: text.width + noteWidth(note) }
}

/** Width of a note, with the gap before it. */
export const noteWidth = (note: string): number => 8 + widthOf(note)

/** Estimated width of a text in an 11 px UI font. Errs on the wide side. */
export function widthOf(text: string): number {
  let width = 2
  for (const sign of text) {
    width += /[iljtfrI.,:;'|!()[\]/ ]/.test(sign)
      ? 4
      : /[mwMW@%…→↻]/.test(sign)
        ? 10
        : /[A-Z_0-9]/.test(sign)
          ? 7.6
          : isWide(sign)
            ? 11
            : 6.6
  }
  return Math.ceil(width)
}
