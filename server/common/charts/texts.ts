/** Texts of a chart, and the room that they need. */

import type { ChartLine, Keyed } from '../report/chart/chart.js'
import type { StateOutline } from '../report/outline.js'
import { isWide } from '../util/wideCharacters.js'

/** Line heights in pixels: for the name of a state, and for all other texts. */
export const titleHeight = 20
export const lineHeight = 16
/** Indentation of the later lines of a label. SVG would collapse ordinary spaces. */
const indent = '\u2002\u2002'

export type Notes = { readonly [keyOrPath: string]: string }

/** A line of text without a position. */
export type Text = Omit<ChartLine, 'x' | 'y'>

/**
 * Label of a transition: event, guard and actions.
 * @param isInner true if the label is inside its state's box, where no arrow shows that it re-enters the state
 */
export function transitionTexts(transition: Keyed, notes: Notes, maxWidth: number, isInner = false): Text[] {
  const { key, on, guard, condition = guard, target, actions } = transition
  const trigger = [on.replace(/^on /, ''), ...(condition ? [`[${condition}]`] : [])]
  const full = [...trigger, ...(target.length > 0 ? ['→', target.join(', ')] : []), ...doing(actions)].join(' ')
  const again = isInner && target.length > 0 ? ['↻'] : []
  return wrapped([...trigger, ...again, ...doing(actions)], maxWidth).map((line, index, { length }) => {
    const note = index === length - 1 && notes[key]
    return { ...line, full, transition: key, ...(note && { note, width: line.width + noteWidth(note) }) }
  })
}

/** Texts for the entry actions, exit actions and invoked actors of a state. */
export const ownTexts = ({ entry, exit, invokes }: StateOutline, maxWidth: number): Text[] => [
  ...(entry ? wrapped(['entry', ...doing(entry)], maxWidth) : []),
  ...(exit ? wrapped(['exit', ...doing(exit)], maxWidth) : []),
  ...(invokes ?? []).flatMap((src) => wrapped(['runs', src], maxWidth)),
]

/** Name of a state in its box. */
export function titleText({ type, deep }: StateOutline, name: string): string {
  return type === 'history' ? `${deep ? 'H*' : 'H'} ${name}` : name
}

/** Width of a state's name, which is bold. */
export const titleWidth = (text: string): number => widthOf(text) * 1.18

/** One phrase for each action, also for each one that an `enqueueActions` lists. */
const doing = (actions: readonly string[] = []): string[] =>
  actions.length > 0 ? `/ ${actions.join(', ')}`.split(/(?<=,) (?![^{]*})/) : []

/** Breaks a label into lines: between its phrases, and within those that are too wide for a line. */
function wrapped(phrases: readonly string[], maxWidth: number): Text[] {
  const fits = (text: string) => widthOf(text) <= maxWidth
  const [first, ...pieces] = phrases.flatMap((phrase) => (fits(indent + phrase) ? phrase : phrase.split(' ')))
  const lines = [first]
  for (const piece of pieces) lines.push(fits(`${lines.at(-1)} ${piece}`) ? `${lines.pop()} ${piece}` : indent + piece)
  return lines.map((text, index) => ({ text, width: widthOf(text), ...(index > 0 && { continues: true }) }))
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
