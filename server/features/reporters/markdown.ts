/** Writes results as Markdown, for summaries and comments of pull requests. */

import { escaped } from '../../common/exchange/markdown/syntax.js'
import { number, plural } from '../../common/util/amounts.js'
import { counted, failureTexts, headline, isWrong } from '../../frontends/terminal/findings/counts.js'
import {
  type Examined,
  type ExaminedNotebook,
  type Finding,
  findingsOf,
  listedSteps,
  placeText,
} from '../../frontends/terminal/findings/finding.js'
import { findingsForExport } from '../../frontends/terminal/findings/forExport.js'

/**
 * The first line says what is wrong. A table of the notebooks follows, then each finding with its steps.
 * @param maxBytes maximum size. Findings that do not fit are left out, and the last line says how many.
 */
export function markdownText(whole: Examined, maxBytes = Number.POSITIVE_INFINITY): string {
  const examined = findingsForExport(whole)
  const { notebooks } = examined
  const hasClaims = notebooks.some(({ claims }) => claims.length > 0)
  const table = [
    hasClaims ? '| | Notebook | Errors | As expected |' : '| | Notebook | Errors |',
    hasClaims ? '|---|---|---|---|' : '|---|---|---|',
    ...notebooks.map((notebook) => row(notebook, hasClaims)),
  ]
  const findings = notebooks.flatMap((each) => (each.cut === 'notRun' ? [] : findingsOf(each))).map(findingText)
  const failures = failureTexts(examined)
    .map((message) => `${escaped(message)}\n\n`)
    .join('')
  let text = `## ${headline(examined)}\n\n${failures}${table.join('\n')}\n`
  const bounded = notebooks.flatMap(({ claims }) => claims.filter((claim) => claim.bounded))
  let bytes = Buffer.byteLength(text) + reservedBytes
  for (const [index, finding] of findings.entries()) {
    bytes += Buffer.byteLength(finding)
    if (bytes > maxBytes) return `${text}\n${plural(findings.length - index, 'more finding')} not shown.\n`
    text += finding
  }
  const lines = bounded.map((claim) => `- ${escaped(`${claim.name} ${claim.bounded}`)}\n`).join('')
  const bounds = lines && `\n### With limits\n\n${lines}`
  return bytes + Buffer.byteLength(bounds) > maxBytes ? text : text + bounds
}

/** Space for the line about findings that are left out. */
const reservedBytes = 100

function row(notebook: ExaminedNotebook, hasClaims: boolean): string {
  const { file, cut, claims, errors } = notebook
  const good = claims.length - counted([notebook]).failures
  const judged = claims.length > 0 ? `${number(good)} of ${number(claims.length)}` : 'no checks'
  const found = cut === 'notRun' ? ['did not run', ''] : [number(errors.length), judged]
  const cells = [isWrong(notebook) ? '✗' : '✓', escaped(file), ...found.slice(0, hasClaims ? 2 : 1)]
  return `| ${cells.join(' | ')} |`
}

function findingText(finding: Finding): string {
  const { left, steps } = listedSteps(finding)
  return [
    '',
    `### ${escaped(finding.title)}`,
    '',
    `${escaped(placeText(finding))}: ${finding.text
      .split(/\s*\n\s*/)
      .map(escaped)
      .join(' ')}`,
    ...(left ? ['', left] : []),
    ...(steps.length > 0 ? ['', ...steps.map(({ number: count, text }) => `${count}. ${escaped(text)}`)] : []),
    '',
  ].join('\n')
}
