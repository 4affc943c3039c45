/** The code that a violation depends on, as a list of steps. */

import type { Trace } from '../report/trace/trace.js'
import { conditionsByStep, conditionsTitle } from '../wording/trace/conditions.js'
import { numberOf } from '../wording/trace/stepNumbers.js'
import { toLeft } from './columns.js'
import { type Layout, wrap } from './style.js'

export function conditionLines(
  trace: Trace,
  { width, file: named, verbose }: Pick<Layout, 'width' | 'file' | 'verbose'>,
): string[] {
  const digits = String(numberOf(trace, trace.steps.length)).length
  let lastFile = named
  const placeText = (place: string) => {
    const [, file, line] = /^(.*?):(\d+)(?::\d+)?$/.exec(place) ?? []
    const isSame = file !== undefined && file === lastFile
    lastFile = file
    return isSame ? `line ${line}` : place
  }
  const lines = conditionsByStep(trace).flatMap(({ step, subject, conditions }) => {
    // A brief report has such a step in its diagram.
    if (verbose === false && conditions.length === 0) return []
    const texts = conditions.map(({ text, place }) => (place ? `${text} (${placeText(place.text)})` : text))
    const text = texts.length > 0 ? `${subject}: ${texts.join('; ')}` : subject
    return wrap(text, width, `${toLeft(String(numberOf(trace, step)), digits)}  `, ' '.repeat(digits + 4))
  })
  return lines.length > 0 ? [`${conditionsTitle()}:`, ...lines] : []
}
