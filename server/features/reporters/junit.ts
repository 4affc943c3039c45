/** Writes results as JUnit XML, which Jenkins, GitLab, Azure Pipelines and others read. */

import { sumOf } from '../../common/util/collections.js'
import { markup } from '../../common/util/markup.js'
import { withSigns } from '../../common/util/printable.js'
import { findingOfError } from '../../frontends/terminal/findings/claims.js'
import { counted } from '../../frontends/terminal/findings/counts.js'
import {
  type Examined,
  type ExaminedNotebook,
  type Finding,
  placeText,
  stepLines,
} from '../../frontends/terminal/findings/finding.js'

/**
 * A test suite for each notebook, and a test case for each property. One more test case has the errors. A notebook that
 * did not run has an error, too, because a skipped test would leave the report green.
 */
export function junitText(examined: Examined): string {
  const notebooks = [...examined.notebooks, ...suiteOfRun(examined)]
  const seconds = sumOf(notebooks, (notebook) => notebook.seconds)
  const counts = attributes({ name: 'protocol-notebook', ...counted(notebooks), time: seconds.toFixed(3) })
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${counts}>`,
    ...notebooks.flatMap(suiteLines),
    '</testsuites>',
    '',
  ].join('\n')
}

/** An extra test suite for errors of the whole run, because JUnit XML has no other place for them. */
function suiteOfRun({ errors = [] }: Examined): ExaminedNotebook[] {
  const file = 'protocol-notebook'
  const findings = errors.map((error) => findingOfError({ file, ...error }))
  return errors.length > 0 ? [{ file, seconds: 0, claims: [], errors: findings }] : []
}

function suiteLines(notebook: ExaminedNotebook): string[] {
  const { file, seconds, claims, errors } = notebook
  const failing = errors.filter(({ severity }) => severity === 'error')
  const testCase = (name: string, inside: readonly string[]): string[] => {
    const start = `    <testcase${attributes({ name, classname: file })}`
    return inside.length > 0 ? [`${start}>`, ...inside, '    </testcase>'] : [`${start}/>`]
  }
  return [
    `  <testsuite${attributes({ name: file, ...counted([notebook]), time: seconds.toFixed(3) })}>`,
    ...testCase('no errors', failing.length > 0 ? [problem('error', failing)] : []),
    ...claims.flatMap(({ name, finding, bounded }) =>
      testCase(name, finding ? [problem('failure', [finding])] : outputLines(bounded)),
    ),
    '  </testsuite>',
  ]
}

const outputLines = (text: string | undefined): string[] =>
  text ? [`      <system-out>${markup(withSigns(text))}</system-out>`] : []

/** Element with the reason why a test case fails. */
function problem(element: 'error' | 'failure', findings: readonly Finding[]): string {
  const [{ rule, title, text }] = findings as readonly [Finding]
  const message = element === 'error' ? `${title}: ${text}` : title
  const body = findings.map((finding) =>
    [withSigns(`${placeText(finding)}: ${finding.title}`), finding.text, ...stepLines(finding)].join('\n'),
  )
  return `      <${element}${attributes({ type: rule, message })}>${markup(body.join('\n\n'))}</${element}>`
}

const attributes = (values: { readonly [name: string]: string | number }): string =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${markup(withSigns(String(value)))}"`)
    .join('')
