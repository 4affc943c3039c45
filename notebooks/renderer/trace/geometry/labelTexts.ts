/** The ways to write a label, the best first, each with what it leaves out. */

import type { Trace, TraceMessage } from '../../../../server/common/report/trace/trace.js'
import { getOrMake } from '../../../../server/common/util/collections.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { stuckTexts } from '../../../../server/common/wording/trace/stuck.js'
import { fitting, type Measure } from '../../textWidth.js'
import type { Note } from '../reading/notes.js'
import type { Arrow } from './arrows.js'
import type { Mark } from './marks.js'
import type { Size } from './spots.js'

export interface TextLine {
  readonly text: string
  readonly tone: Note['tone'] | 'message'
}

export interface Wording extends Size {
  readonly lines: readonly TextLine[]
  /** Sum of the {@link losses} of what it leaves out. */
  readonly loss: number
}

/** What a label may leave out, by rank. The hover and the step's panel have all of it. */
export const losses = {
  /** A field of a message, or its receiver. */
  detail: 1,
  /** A note, or what became of a message. */
  note: 100,
  /** A note that says what is lost or wrong. */
  fault: 500,
  /** The place beside its arrow, so that a dotted line has to lead to it. */
  place: 1000,
  /** Something without which the trace cannot be understood. */
  deciding: 10_000,
  /** The name of a message. */
  name: 100_000,
} as const

/** Distance between the lines of a label, and its padding at the sides. In CSS pixels, as are all sizes below. */
export const lineHeight = 13
export const padding = 2
/** Widths to which a text is wrapped, from the one that reads best. */
const wrapsPx = [250, 200, 165, 135, 110, 90, 70, 50, 0]
/** A text that is cut to less than this says nothing. */
const leastCutPx = 70
/** In a very narrow diagram, the beginning of a name is better than nothing. */
const cutNamesPx = [70, 50, 36]
/** Lines that one note or message may take, and that a message may take for the sake of details. */
const maxLines = 3
const maxDetailedLines = 2

type Draft = Pick<Wording, 'lines' | 'loss'>

/**
 * Returns a function for the wordings of a mark's notes or an arrow's label, in the order of their losses.
 *
 * @param isBrief does a label need only the shortest text of the message?
 */
export function wordingsOf(
  trace: Trace,
  textsOf: (message: TraceMessage) => readonly string[],
  isBrief: (arrow: Arrow) => boolean,
  measure: Measure,
): (of: Arrow | Mark) => readonly Wording[] {
  // Rows are tried in several heights, but the texts stay the same.
  const known = new Map<unknown, Wording[]>()
  const draftsOf = (of: Arrow | Mark) => {
    if (!('journey' in of)) return noteDrafts(of.notes, measure)
    const texts = textsOf(of.journey.message)
    return messageDrafts(of, isBrief(of) ? texts.slice(-1) : texts, fatesOf(of, trace), measure)
  }
  return (of) =>
    getOrMake(known, 'journey' in of ? `${of.to} ${of.journey.message.id}` : of.notes, () => {
      const distinct = new Map<string, Draft>()
      for (const draft of draftsOf(of).sort((a, b) => a.loss - b.loss))
        getOrMake(distinct, JSON.stringify(draft.lines), () => draft)
      return [...distinct.values()].map(({ lines, loss }) => ({
        lines,
        loss,
        width: Math.max(...lines.map(({ text }) => measure(text))) + 2 * padding,
        height: lines.length * lineHeight,
      }))
    })
}

/** A label says what became of its message, so that no legend is needed. @param texts the longest first */
function messageDrafts(arrow: Arrow, texts: readonly string[], fates: readonly string[], measure: Measure): Draft[] {
  const { kind, journey } = arrow
  const tone = kind === 'lost' || journey.message.stuck || arrow.stressed ? 'fault' : 'message'
  const drafts = (text: string, fate: string | undefined, loss: number, most: number): Draft[] =>
    wrapsPx
      .map((width) => {
        if (!fate) return wrap(text, width, measure)
        return measure(`${text}, ${fate}`) <= width ? [`${text}, ${fate}`] : [...wrap(text, width, measure), fate]
      })
      .filter(({ length }) => length <= most)
      .map((lines) => ({ lines: lines.map((text) => ({ text, tone })), loss }))
  const shortest = texts[texts.length - 1]
  const { type, deciding } = journey.message
  return [
    ...texts.flatMap((text, shortened) =>
      (fates.length > 0 ? fates : [undefined]).flatMap((fate, vaguer) => {
        const most = text === shortest ? maxLines + 1 : maxDetailedLines
        return drafts(text, fate, (shortened + vaguer) * losses.detail, most)
      }),
    ),
    ...drafts(shortest, undefined, losses.note, maxLines),
    ...drafts(type, undefined, deciding?.length ? losses.deciding : 2 * losses.note, 1),
    ...cutNamesPx.map((width) => ({
      lines: [{ text: fitting(type, width, measure), tone } as const],
      loss: losses.name / 2,
    })),
  ]
}

/** Words for what is special about a message, the longest first. Empty for one that simply arrives. */
function fatesOf({ kind, order, to, journey, receivers = [] }: Arrow, { steps }: Trace): string[] {
  if (journey.message.stuck) return stuckTexts(journey.message.stuck, receivers)
  if (kind === 'inFlight') return [l10n.t('in flight to {0}', receivers.join(', ')), l10n.t('in flight')]
  if (kind === 'lost') {
    const { action } = steps[to - 1]
    return [l10n.t(action.type === 'lose' && 'node' in action ? 'queue full' : 'lost')]
  }
  if (order) return [l10n.t(order === 'duplicate' ? 'duplicate' : 'overtaken')]
  return journey.message.lateFor ? [l10n.t('late')] : []
}

export const lossOf = (lost: readonly Note[]): number =>
  lost.reduce((sum, { decides, tone }) => sum + losses[decides ? 'deciding' : tone === 'fault' ? 'fault' : 'note'], 0)

/** The last notes are left out first, then values, and last of all what decides. */
function noteDrafts(notes: readonly Note[], measure: Measure): Draft[] {
  const ranked = [...notes].sort((a, b) => Number(b.decides ?? false) - Number(a.decides ?? false))
  const selections = [
    ...ranked.map((_, dropped) => ranked.slice(0, ranked.length - dropped)),
    ...ranked.slice(1).map((note) => [note]),
  ]
  const whole = selections.flatMap((selection) => {
    const kept = notes.filter((note) => selection.includes(note))
    const loss = lossOf(notes.filter((note) => !selection.includes(note)))
    const [stacked, ...wrapped] = wrapsPx.map((width) =>
      kept.flatMap(({ text, tone }) => wrap(text, width, measure).map((text) => ({ text, tone }))),
    )
    const joined = lineOf(kept)
    const forms = [stacked, ...(measure(joined.text) <= wrapsPx[0] ? [[joined]] : []), ...wrapped]
    const most = Math.max(maxLines + kept.length, maxLines * kept.filter(({ decides }) => decides).length)
    return forms.filter(({ length }) => length <= most).map((lines) => ({ lines, loss }))
  })
  const [{ text, brief, tone, decides }] = ranked
  const beginning = (width: number) => {
    const [first, ...rest] = wrap(text, width, measure)
    return [first, ...(rest.length > 0 ? [rest.join(' ')] : [])].map((line) => fitting(line, width, measure))
  }
  const partial = [
    ...(decides ? wrapsPx.filter((width) => width >= leastCutPx).map(beginning) : []),
    ...(brief ? wrapsPx.map((width) => wrap(brief, width, measure)) : []),
  ]
  return [...whole, ...partial.map((lines) => ({ lines: lines.map((text) => ({ text, tone })), loss: lossOf(notes) }))]
}

const lineOf = (notes: readonly Note[]): TextLine => ({
  text: notes.map(({ text }) => text).join(', '),
  tone: notes.some(({ tone }) => tone === 'fault') ? 'fault' : notes[notes.length - 1].tone,
})

/** Where a line may end. A field is never parted from a short value, nor a number from its unit. */
const breaks = new RegExp(
  [
    /(?<=, )(?!…)/, // after a comma
    /(?<=\w)(?=\([^)]{6})/, // before long arguments
    /(?<= = |^[^([{]*: )(?=.{4})/, // before a value as long as `true`
    /(?<=[^=:+−] )(?<![([{][^)\]}]*)(?![=+−]|ms\b|[^([{]*[)\]}])/, // after a space outside of brackets
  ]
    .map(({ source }) => source)
    .join('|'),
)

/** Width of a text that is wrapped wherever it can be. */
export const widestPiece = (text: string, measure: Measure): number =>
  Math.max(...text.split(breaks).map((piece) => measure(piece.trim())))

/** Breaks a text into as few lines as fit, and rather outside of brackets than inside. */
function wrap(text: string, width: number, measure: Measure): string[] {
  if (measure(text) <= width) return [text]
  const pieces = text.split(breaks)
  const [outside, inside, anywhere] = [0, 1, Number.POSITIVE_INFINITY].map((depth) => {
    const lines: string[] = []
    for (const piece of joinedBelow(depth, pieces)) {
      if (lines.length > 0 && measure((lines.at(-1) + piece).trim()) <= width) lines[lines.length - 1] += piece
      else lines.push(piece)
    }
    return lines.map((line) => line.trim())
  })
  const isAsGood = (lines: string[]) => lines.length <= anywhere.length && lines.every((line) => measure(line) <= width)
  return [outside, inside].find(isAsGood) ?? anywhere
}

/** Joins the pieces of a text wherever more than `depth` brackets are open. */
function joinedBelow(depth: number, pieces: readonly string[]): string[] {
  const joined: string[] = []
  let open = 0
  for (const piece of pieces) {
    if (open > depth) joined[joined.length - 1] += piece
    else joined.push(piece)
    open += piece.split(/[([{]/).length - piece.split(/[)\]}]/).length
  }
  return joined
}
