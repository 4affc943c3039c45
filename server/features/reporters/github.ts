/**
 * Writes results as commands of GitHub Actions, which annotate the lines of a pull request:
 * https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands
 */
import { printable, printableLines, withSigns } from '../../common/util/printable.js'
import {
  type Examined,
  type FileRange,
  findingsOf,
  repositoryPath,
  type Severity,
  stepLines,
} from '../../frontends/terminal/findings/finding.js'

/** Number of steps in an annotation. GitHub cuts long messages, and the summary has all steps. */
const maxSteps = 15

/** An annotation for each finding, and one where the last step of its run breaks the property. */
export function githubText({ notebooks, errors = [], root }: Examined): string {
  const annotation = (severity: Severity, place: FileRange, title: string, message: string) =>
    command(severity, { ...place, file: repositoryPath(place.file, root) }, title, message)
  const lines = notebooks.flatMap(findingsOf).flatMap((finding) => {
    const { severity, title, text, steps, endsWrong } = finding
    const last = endsWrong ? steps.at(-1) : undefined
    return [
      annotation(severity, finding, title, [text, ...stepLines(finding, maxSteps)].join('\n')),
      // Annotate the last step as a warning: GitHub shows only ten annotations per severity and workflow step, so an
      // error here could displace another.
      ...(last
        ? [annotation('warning', last.place, `Here ${title}`, `Step ${steps.length}: ${withSigns(last.text)}`)]
        : []),
    ]
  })
  const failures = errors.map(({ name, message }) => command('error', {}, name, message))
  return [...failures, ...lines].map((line) => `${line}\n`).join('')
}

const commands: { readonly [Each in Severity]: string } = { error: 'error', warning: 'warning', note: 'notice' }

function command(
  severity: Severity,
  { file, line, column, endLine, endColumn }: Partial<FileRange>,
  title: string,
  message: string,
): string {
  // GitHub rejects columns on a range that spans several lines.
  const columns = line === endLine || endLine === undefined ? { col: column, endColumn } : {}
  const properties = Object.entries({ file, line, endLine, ...columns, title }).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${escapedProperty(printable(String(value)))}`,
  )
  return `::${commands[severity]} ${properties.join(',')}::${escaped(printableLines(message))}`
}

const escaped = (text: string): string => text.replaceAll('%', '%25').replaceAll('\n', '%0A')

const escapedProperty = (text: string): string => escaped(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
