/** What a student gets back: a text, a page with the drawn counterexamples, or the results for Gradescope. */
import { pageOf, placeOf } from '../../common/exchange/html.js'
import { markup } from '../../common/util/markup.js'
import { linesWithSigns } from '../../common/util/printable.js'
import type { Search } from './judge.js'
import { type Graded, ignoredText, labelOf, rivalsText, type ScoredGrade, scoreText } from './tables.js'

const extents: Record<Search['extent'], string> = {
  complete: 'Searched completely',
  partial: 'Searched until the result was found',
  sampled: 'Only sampled',
}

const searchesText = ({ searches = [] }: ScoredGrade): string =>
  searches.map(({ extent, protocol, text }) => `${extents[extent]}: ${protocol} · ${text}`).join('\n')

const searchesSummary = ({ searches = [] }: ScoredGrade): string =>
  [...Map.groupBy(searches, ({ extent }) => extent)]
    .map(([extent, own]) => `${extents[extent]}: ${own.length}`)
    .join(' · ')

const headOf = (graded: Graded): string => `${labelOf(graded)}: ${scoreText(graded)}`

const filesText = (graded: Graded): string =>
  joined([graded.file && `Judged: ${graded.file}`, rivalsText(graded), ignoredText(graded.ignored)], '\n')

const joined = (parts: readonly (string | undefined)[], between = '\n\n'): string =>
  linesWithSigns(parts.filter(Boolean).join(between))

const detailsOf = (grade: ScoredGrade): string => joined([grade.reason, searchesText(grade), grade.report])

/** @param page name of the file with the drawings, if there is one */
export function feedbackOf(graded: Graded, page: string | undefined): string {
  const drawn = page && `Open ${page} in a browser to go through each counterexample step by step.`
  const parts = graded.grades.flatMap((grade) => [`${grade.task}: ${grade.status}`, detailsOf(grade)])
  return `${joined([headOf(graded), filesText(graded), drawn, ...parts])}\n`
}

/**
 * @param reports for each grade, the reports that are not as expected
 * @param viewer text of the notebook renderer's bundle
 */
export function feedbackPage(graded: Graded, reports: readonly (readonly object[])[], viewer: string): string {
  const all = reports.flat()
  const paragraph = (text: string) => (text ? `<pre class="output">${markup(text)}</pre>` : '')
  const sections = graded.grades.flatMap((grade, index) => [
    `<h2>${markup(`${grade.task}: ${grade.status}`)}</h2>`,
    // A drawing begins with the reason of a failure.
    grade.status === 'failed' && reports[index].length > 0 ? '' : paragraph(joined([grade.reason])),
    ...reports[index].map((report) => `<div class="output">${placeOf(all.indexOf(report))}</div>`),
    grade.searches
      ? `<details><summary>${searchesSummary(grade)}</summary>${paragraph(joined([searchesText(grade)]))}</details>`
      : '',
  ])
  const body = [`<h1>${markup(headOf(graded))}</h1>`, paragraph(filesText(graded)), ...sections].join('\n')
  const shown = all.map((output) => ({ output, charts: {} }))
  return pageOf(headOf(graded), body, shown, viewer)
}

/** The content of `results.json`: https://gradescope-autograders.readthedocs.io/en/latest/specs/ */
export const gradescopeResults = (graded: Graded): object => ({
  score: graded.points,
  output: filesText(graded),
  output_format: 'text',
  test_output_format: 'text',
  tests: graded.grades.map((grade) => ({
    name: grade.task,
    score: grade.points,
    max_score: grade.maxPoints,
    status: grade.status === 'passed' ? 'passed' : 'failed',
    output: detailsOf(grade),
  })),
})
