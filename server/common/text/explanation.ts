/** Explains as text why a property has its value: in a sentence, and with the values of the expressions that decide. */
import type { ExplainedExpression } from '../report/trace/explanation.js'
import type { Trace } from '../report/trace/trace.js'
import { columnsOf, cutInside, toLeft } from './columns.js'
import { type Layout, wrap } from './style.js'

/** Maximum number of rows, because longer tables are no help on a terminal. */
const maxRows = 16
/** Only this many of a value's most recent changes are shown. */
const maxChanges = 4
const valueWidth = 40

export function explanationLines({ explanation }: Trace, { style, width, verbose }: Layout): string[] {
  if (!explanation) return []
  const { text, expressions, unfollowed } = explanation
  const deciding = expressions.filter(({ decides, values }) => decides && values.length > 0)
  // Show only the leaves: the sentence already gives the value of the whole condition.
  const parts = deciding.filter(({ depth }, index) => !((deciding[index + 1]?.depth ?? 0) > depth))
  const shown = verbose ? deciding : parts.filter(isShort)
  const least = Math.min(...shown.map(({ depth }) => depth))
  const names = shown.map((each) => `${verbose ? '  '.repeat(each.depth - least) : ''}${each.text}`)
  const column = Math.min(Math.floor(width / 2), Math.max(0, ...names.map((name) => columnsOf(name))))
  const rows = shown.slice(0, maxRows).flatMap((each, index) => {
    const margin = `  ${toLeft(cutInside(names[index]!, column), column)}  `
    return wrap(timeline(each), width, margin, ' '.repeat(columnsOf(margin)))
  })
  const more = shown.length > maxRows ? [`  and ${shown.length - maxRows} more`] : []
  return [
    '',
    style.bold('Why'),
    ...wrap(text, width),
    ...[...rows, ...more].map(style.dim),
    ...unfollowed.flatMap((line) => wrap(line, width, '  ', '  ')),
  ]
}

/** True if the expression's last value fits untruncated. If not, the explaining sentence shows it better, in full. */
const isShort = ({ values }: ExplainedExpression): boolean => columnsOf(values.at(-1)?.text ?? '') <= valueWidth

/** Formats how a value changes along the trace: `0, then 1 (step 3), then 2 (step 9)`. */
function timeline({ values }: ExplainedExpression): string {
  const texts = values.map(({ state, text = 'not asked' }) => {
    return state === 0 ? cutInside(text, valueWidth) : `${cutInside(text, valueWidth)} (step ${state})`
  })
  return [...(texts.length > maxChanges ? ['…'] : []), ...texts.slice(-maxChanges)].join(', then ')
}
