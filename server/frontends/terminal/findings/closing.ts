/** The end of a run: its results, and the closing summary of what is wrong, and how to inspect it. */
import { listed, plural } from '../../../common/util/amounts.js'
import { addCommand } from '../../../runtime/language/project/packageManager.js'
import type { CommandLineOptions } from '../commands.js'
import { interruption } from '../ending/ending.js'
import type { Results } from '../ending/reporting.js'
import type { ExitCode, FinishedNotebook, RunDocument, Shards } from '../result.js'
import { examined } from './claims.js'
import { endText, notRunIn } from './counts.js'
import { bySeverity, type Examined, type ExaminedNotebook, type Finding, findingsOf, placeText } from './finding.js'

const maxNamed = 10

/**
 * @param advice how to get a trace to step through. Default: by a run of the notebook that writes traces.
 * @returns no lines if a single notebook is as expected, because its own last line says so
 */
export function closingLines(examined: Pick<Examined, 'notebooks' | 'errors'>, advice?: string): string[] {
  const { notebooks } = examined
  const all = plural(notebooks.length, 'notebook')
  const wrong = notebooks.filter((notebook) => notebook.cut !== 'notRun' && faultsOf(notebook).length > 0)
  const findings = wrong.flatMap(faultsOf).sort(bySeverity)
  const [first] = findings
  const cut = cutLines(examined)
  if (!first) return cut.length === 0 && notebooks.length > 1 ? [`${all}, as expected`] : cut
  const more = findings.length > 1 ? `, and ${findings.length - 1} more${placesOf(wrong)}` : ''
  const before = notebooks.length > 1 ? `${wrong.length} of ${all} not as expected: ` : ''
  return [`${before}${named(first)}${more}`, ...wayToSee(findings, advice), ...cut]
}

const isInterruption = ({ rule }: Finding): boolean => rule === interruption.name

const faultsOf = (notebook: ExaminedNotebook): Finding[] =>
  findingsOf(notebook).filter((finding) => finding.severity === 'error' && !(notebook.cut && isInterruption(finding)))

/** Lines that say that the run failed or was interrupted, and list what did not run. */
export function cutLines(examined: Pick<Examined, 'notebooks' | 'errors'>): string[] {
  const { notebooks } = examined
  const end = endText(examined)
  const left = notRunIn(notebooks).map(({ file }) => file)
  // A single notebook has just said this itself.
  const cut = notebooks.filter(({ cut }) => cut === 'unfinished' && notebooks.length > 1)
  const unfinished = cut.flatMap(({ errors }) => errors.filter(isInterruption))
  return [
    ...unfinished.map(({ file, text }) => `${file}: ${text}`),
    ...(left.length > 0 ? [`${plural(left.length, 'notebook')} did not run: ${listed(left)}`] : []),
    ...(end ? [`${end}.`] : []),
  ]
}

function named({ rule, title, text, ...place }: Finding): string {
  const isError = rule === title
  const inOneLine = text
    .trim()
    .split('\n')
    .map((line) => line.trim())
    .join(' ')
  return `${isError ? `${title}: ${inOneLine.replace(/\.$/, '')}` : title} (${placeText(place)})`
}

function placesOf(notebooks: readonly ExaminedNotebook[]): string {
  if (notebooks.length < 2) return ''
  const files = notebooks.slice(0, maxNamed).map(({ file }) => file)
  const left = notebooks.length - files.length
  return ` in ${listed(left > 0 ? [...files, plural(left, 'other notebook')] : files)}`
}

/** Says how to step through the trace of the first violation. Errors and unknown verdicts have no trace. */
function wayToSee(findings: readonly Finding[], advice: string | undefined): string[] {
  const shown = findings.find(({ steps }) => steps.length > 0)
  if (!shown) return []
  // Under Plug'n'Play, npx would not find the project's copy.
  const launcher = addCommand(process.cwd()) === 'yarn add' ? 'yarn' : 'npx'
  return [
    `To go through it step by step${advice ? `, ${advice}` : `: ${launcher} protocol-notebook run ${quoted(shown.file)} --verbose --traces traces`}`,
  ]
}

const quoted = (file: string): string => (/^[\w./@+-]+$/.test(file) ? file : JSON.stringify(file))

/** What the reporters get of notebooks that have run. For `advice`, see {@link closingLines}. */
export function resultsOf(
  notebooks: readonly FinishedNotebook[],
  code: ExitCode,
  options: CommandLineOptions,
  { advice, shards }: { readonly advice?: string | undefined; readonly shards?: Shards | undefined } = {},
): Results {
  const results = notebooks.map(({ result }) => result)
  const document: Omit<RunDocument, 'errors' | 'exitCode'> = {
    version: 1,
    notebooks: results,
    ...(shards && { shards }),
  }
  return {
    document,
    code,
    examined: () => notebooks.map((each) => examined(each, options.parts)),
    ran: notebooks,
    lastLines: (run) => (results.length < 2 && run.exitCode === 0 ? [] : closingLines(run.report, advice)),
  }
}
