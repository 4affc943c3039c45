/** Prints a run to a terminal, or to a file that the output is sent to. */

import { type CheckTable, hasEnded } from '../../common/report/checkTable.js'
import { type CellOutput, isNotice, type OutputKind, type Reports } from '../../common/report/output.js'
import { isFollowing, isSimulating, type Progress } from '../../common/report/progress.js'
import type { CheckProgress, CheckReport, PropertyReport } from '../../common/report/report.js'
import type { SimulationReport } from '../../common/report/simulation/simulation.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { identityOf } from '../../common/report/trace/traceIdentity.js'
import {
  betweenColours,
  coloured,
  cut,
  displayText,
  earlyText,
  type Layout,
  plain,
  simulationText,
  suspicionText,
  tableAloneText,
  textOfReport,
  undecidedText,
  widest,
  wrap,
} from '../../common/text/index.js'
import { bytes, number, plural } from '../../common/util/amounts.js'
import { printable, printableLines, printablePieces } from '../../common/util/printable.js'
import { present } from '../../common/wording/blocks/block.js'
import { rowsText } from '../../common/wording/blocks/checkTable.js'
import { counterexampleOf, earlyKey, suspicionKey } from '../../common/wording/blocks/early.js'
import { estimateText, growthText } from '../../common/wording/estimate.js'
import { mainPartText } from '../../common/wording/largeParts.js'
import { checkingText, endingText, followingText, simulatingText } from '../../common/wording/progress.js'
import { DrawnRuns } from './drawnRuns.js'
import { interruption } from './ending/ending.js'
import type { Finding } from './findings/finding.js'
import {
  codeOfReport,
  documented,
  type ErrorResult,
  type NotebookResult,
  outsideExercises,
  type ReportLists,
  reportsInOrder,
} from './result.js'
import type { Update } from './updateNotebook.js'

/** Stream that the CLI prints to. */
export interface Output {
  readonly isTTY?: boolean
  /** Width of the terminal, in characters. */
  readonly columns?: number
  /** Height of the terminal, in lines. */
  readonly rows?: number
  write(text: string): unknown
}

function searchText(progress: CheckProgress): string {
  const { distinct, depth, queue, statesPerSecond, memoryBytes, estimate, growing, large } = progress
  const left = growing ? `, ${growthText(growing)}` : estimate ? `, ${estimateText(estimate)}` : ''
  const main = large && !growing?.endless ? `, ${mainPartText(large)}` : ''
  const speed = statesPerSecond > 0 ? `, ${number(statesPerSecond)} states/s` : ''
  return `${number(distinct)} states, depth ${depth}, ${number(queue)} to do${speed}, ${bytes(memoryBytes)}${left}${main}`
}

function progressText(progress: Progress): string {
  if (isSimulating(progress)) return simulatingText(progress)
  if (isFollowing(progress)) return followingText(progress)
  if ('table' in progress) return rowsText(progress.table)
  const runs = progress.established?.randomRuns
  const text = checkingText(progress, `${number(progress.distinct)} states`, () => searchText(progress))
  return runs ? `${text}, ${plural(runs, 'random run')}` : text
}

const errorText = ({ file, line, column, name, message }: ErrorResult, { bad }: Layout['style']): string =>
  `${printable(line === undefined ? file : `${file}:${line}:${column}`)}: ${isNotice(name) ? '' : `${bad(name)}: `}${printableLines(message)}`

/** Says which checks and simulations are not as expected, because the reports of a long notebook fill many screens. */
function surprisesIn(result: NotebookResult): string[] {
  const { file } = result
  const texts = reportsInOrder(result)
    .filter((report) => codeOfReport(report.type, report))
    .map(({ line, protocol }) => `${file}:${line}: “${protocol}” is not as expected`)
  const more = texts.length - maxSurprises
  return more > 0 ? [...texts.slice(0, maxSurprises), `${file}: ${plural(more, 'more report')} not as expected`] : texts
}

const eachLine = (text: string, colour: (line: string) => string): string => text.split(/\r?\n/).map(colour).join('\n')

/** Maximum number of unexpected reports that the last lines name. */
const maxSurprises = 10

/** Erases the line of progress before the next output. */
const eraseLine = '\r\x1b[K'
const lineUp = '\x1b[A'

const minColumns = 60
const defaultRows = 24

/** By then, a check has most of its evidence. */
const reportAfterSeconds = 8

export class Terminal {
  readonly #out: Output
  readonly #errors: Output
  readonly #style: Layout['style']
  readonly #errorStyle: Layout['style']
  readonly #verbose: boolean
  /**
   * Report of a simulation that is not printed yet. If plots follow in the same cell, the report leaves out the numbers
   * that they show.
   */
  #held: { readonly place: string; readonly report: SimulationReport } | undefined
  /** What cells print on each of their streams. */
  readonly #printed = { stdout: printablePieces(), stderr: printablePieces() }
  /** Number of lines of progress on the screen. */
  #progressLines = 0
  /** Latest progress; `undefined` if there was none since the last output or the last call of {@link running}. */
  #latest: string | undefined
  /** The protocols of the running checks whose reports so far are printed. */
  readonly #reported = new Set<string>()
  /** The latest report of each running check, in case its kernel does not stop in time to send the last one. */
  readonly #soFar = new Map<string, { readonly place: string; readonly report: CheckReport }>()
  readonly #drawn = new DrawnRuns()
  /** The latest state of a running table, if it has verdicts and is not printed yet. */
  #waiting: { readonly table: CheckTable; readonly since: number } | undefined
  /** The verdicts of running checks that are printed, by their `earlyKey`. */
  readonly #early = new Map<string, { readonly protocol: string; readonly trace: Trace | undefined }>()
  /** The counterexamples of each running check that are still to be shortened and explained. */
  readonly #provisional = new Map<string, { readonly place: string; readonly verdicts: [string, PropertyReport][] }>()

  /**
   * @param colours false if the user wants no colours
   * @param verbose true for whole reports, false for what the editor shows at first
   */
  constructor(out: Output, errors: Output, colours: boolean, verbose = false) {
    this.#verbose = verbose
    this.#out = out
    this.#errors = errors
    this.#style = colours && out.isTTY ? coloured : plain
    this.#errorStyle = colours && errors.isTTY ? coloured : plain
  }

  /** Can it erase the progress that it has drawn? */
  get isInteractive(): boolean {
    return this.#errors.isTTY === true
  }

  /** @param place `file:line` of the cell */
  output(place: string, output: Exclude<CellOutput, { type: 'error' }>): void {
    this.#release(output.type === 'plots' && this.#held?.place === place)
    this.#latest = undefined
    if (output.type === 'checkTable') this.#waiting = undefined
    switch (output.type) {
      case 'stream':
        this.#write(output.stream === 'stdout' ? this.#out : this.#errors, this.#printed[output.stream](output.text))
        break
      case 'value': {
        // As after a report, an empty line sets a machine or a table off from what follows.
        const isBlock = output.display?.form === 'machine' || output.display?.form === 'table'
        this.#print(this.#out, `${displayText(output, this.#layout())}\n${isBlock ? '\n' : ''}`)
        break
      }
      case 'simulation':
        this.#held = { place, report: output.report }
        break
      case 'protocol':
        // A protocol's card is not printed, because the report of a check repeats its assumptions.
        break
      case 'check':
        this.#print(this.#out, `${this.#style.dim(place)}\n${this.#checkText(place, output.report)}\n\n`)
        break
      default: {
        this.forgetReportsSoFar()
        const text = textOfReport(output.type, output.report, this.#layout())
        this.#print(this.#out, `${this.#style.dim(place)}\n${text}\n\n`)
      }
    }
  }

  /**
   * Prints the verdicts that a running check has newly found. A provisional counterexample is shown only with the
   * progress, which its final form erases.
   *
   * @param place `file:line` of the cell
   */
  earlyVerdicts(place: string, { protocol, verdicts = {}, provisional = {}, suspicions = [] }: CheckProgress): void {
    this.#provisional.set(protocol, { place, verdicts: Object.entries(provisional) })
    const news = Object.entries(verdicts).filter(([name, found]) => !this.#early.has(earlyKey(protocol, name, found)))
    const warnings = suspicions.filter((trace) => !this.#early.has(suspicionKey(protocol, trace)))
    if (news.length + warnings.length === 0) return
    for (const trace of warnings) this.#early.set(suspicionKey(protocol, trace), { protocol, trace })
    for (const [name, found] of news)
      this.#early.set(earlyKey(protocol, name, found), { protocol, trace: counterexampleOf(found) })
    const texts = [
      ...news.map(([name, found]) => earlyText(protocol, name, found, this.#layout())),
      ...warnings.map((trace) => suspicionText(protocol, trace, this.#layout())),
    ]
    this.#print(this.#out, `${this.#style.dim(`${place}: the check is still running`)}\n${texts.join('\n\n')}\n\n`)
  }

  /** Prints the report of a long check once. It depends on the clock, so it goes where the progress does. */
  reportSoFar(place: string, report: CheckReport): void {
    this.#soFar.set(report.protocol, { place, report })
    if (report.statistics.seconds < reportAfterSeconds || this.#reported.has(report.protocol)) return
    this.#reported.add(report.protocol)
    const text = undecidedText(report, { ...this.#layout(), style: this.#errorStyle })
    this.#print(this.#errors, `${this.#errorStyle.dim(`${place}: the check is still running. So far:`)}\n${text}\n\n`)
  }

  /** Is called when a final report has arrived, even if this terminal does not print it. */
  forgetReportsSoFar(): void {
    this.#soFar.clear()
    this.#provisional.clear()
  }

  /** Prints a running table once its verdicts have waited long for another row. See {@link reportSoFar}. */
  #tableSoFar(progress: Progress): void {
    if ('table' in progress && progress.table.rows.some((row) => hasEnded(row) || row.verdicts))
      this.#waiting = { table: progress.table, since: performance.now() }
    if (!this.#waiting || performance.now() - this.#waiting.since < 1000 * reportAfterSeconds) return
    const text = tableAloneText(this.#waiting.table, { ...this.#layout(), style: this.#errorStyle })
    this.#waiting = undefined
    this.#print(this.#errors, `${this.#errorStyle.dim('The check is still running. So far:')}\n${text}\n\n`)
  }

  /** Prints what is known of the checks that have ended without a report. */
  cellEnded(): void {
    const layout = this.#layout()
    const known = [
      ...this.#provisionalTexts(layout),
      ...[...this.#soFar.values()].map(({ place, report }) => ({ place, text: undecidedText(report, layout) })),
    ]
    for (const { place, text } of known) {
      const lead = this.#style.dim(`${place}: the check has ended without a report. Until then:`)
      this.#print(this.#out, `${lead}\n${text}\n\n`)
    }
    this.forgetReportsSoFar()
    this.#waiting = undefined
    this.#early.clear()
    this.#reported.clear()
  }

  #provisionalTexts(layout: Layout): { readonly place: string; readonly text: string }[] {
    return [...this.#provisional].flatMap(([protocol, { place, verdicts }]) =>
      verdicts.map(([name, found]) => ({ place, text: earlyText(protocol, name, found, layout) })),
    )
  }

  #checkText(place: string, report: CheckReport): string {
    this.#reported.delete(report.protocol)
    this.#soFar.delete(report.protocol)
    this.#provisional.delete(report.protocol)
    const own = [...this.#early].filter(([, { protocol }]) => protocol === report.protocol)
    for (const [key] of own) this.#early.delete(key)
    const isPrinted = (other: Trace) =>
      own.some(([, { trace }]) => trace?.property === other.property && identityOf(trace) === identityOf(other))
    const drawnAt = (trace: Trace) => (trace.steps.length > 0 ? this.#drawn.earlierThan(place, trace) : undefined)
    return textOfReport('check', report, { ...this.#layout(), isPrinted, drawnAt, file: place.replace(/:\d+$/, '') })
  }

  error(error: ErrorResult, details: readonly string[] = []): void {
    const below = details.map((line) => `${this.#errorStyle.dim(`    ${line}`)}\n`).join('')
    this.#print(this.#errors, `${errorText(error, this.#errorStyle)}\n${below}`)
  }

  /** Prints an error or a warning that concerns no notebook. */
  notice(message: string): void {
    this.#print(this.#errors, `protocol-notebook: ${printableLines(message)}\n`)
  }

  /** Prints a type error that does not fail the run. It goes to the stream of the results. */
  typeError(error: ErrorResult): void {
    this.#print(this.#out, `${errorText(error, this.#style)}\n`)
  }

  /** Prints how the expectations of a notebook were changed. */
  updated(file: string, { lines, refusals }: Update): void {
    const { good, bad } = this.#style
    for (const { line, before, after } of lines)
      this.#print(
        this.#out,
        `${printable(file)}:${line}: the notebook now expects this\n${eachLine(`- ${before}`, bad)}\n${eachLine(`+ ${after}`, good)}\n`,
      )
    for (const refusal of refusals) this.#print(this.#errors, `${printable(refusal)}\n`)
  }

  /** Prints a problem that a command has looked for. It goes to the stream of the results. */
  problem({ file, line = 1, column = 1, severity, rule, text }: Finding): void {
    const colour = severity === 'error' ? this.#style.bad : severity === 'warning' ? this.#style.open : this.#style.dim
    this.#print(
      this.#out,
      `${printable(file)}:${line}:${column}: ${colour(`${severity} ${rule}`)}: ${printableLines(text)}\n`,
    )
  }

  /** Prints a plain line, such as the total of a command or the path of a written file. */
  line(text: string): void {
    this.#print(this.#out, `${printable(text)}\n`)
  }

  progress(progress: Progress): void {
    this.#release()
    this.#tableSoFar(progress)
    const text = printable(`${progress.protocol}: ${progressText(progress)}`)
    this.#latest = text
    if (this.#errors.isTTY) this.#showProgress(text, 'endsBy' in progress ? endingText(progress) : undefined)
  }

  /** @param ending says when the check will end */
  #showProgress(text: string, ending?: string): void {
    // A line that the terminal wraps would not be erased in full.
    const width = (this.#errors.columns || Number.POSITIVE_INFINITY) - 1
    const lines = [this.#errorStyle.dim(cut(text, width))]
    if (ending)
      lines.push(
        ...wrap(`${ending} Press Ctrl-C for a report of what is known.`, width, '  ').map((line) => cut(line, width)),
      )
    lines.unshift(...this.#provisionalLines(width, (this.#errors.rows || defaultRows) - 1 - lines.length))
    this.#errors.write(this.#eraseProgress + lines.join('\n'))
    this.#progressLines = lines.length
  }

  /** Lines that have scrolled off the screen could not be erased, so a tall text loses its middle. */
  #provisionalLines(width: number, height: number): string[] {
    const texts = this.#provisionalTexts({ style: plain, width: Math.min(widest, width), verbose: false })
    const lines = texts.flatMap(({ text }) => [...printableLines(text).split('\n'), ''])
    const half = Math.floor((height - 1) / 2)
    const fitting =
      lines.length <= height ? lines : half > 0 ? [...lines.slice(0, half), '⋮', ...lines.slice(-half)] : []
    return fitting.map((line) => cut(line, width))
  }

  get #eraseProgress(): string {
    return eraseLine + (lineUp + eraseLine).repeat(Math.max(0, this.#progressLines - 1))
  }

  /** A screen overwrites its line of progress, but a log keeps each one. */
  get heartbeatMs(): number {
    return this.#errors.isTTY ? 2000 : 10_000
  }

  /**
   * Reports that a cell still runs. In a terminal, the line of progress already shows this if there is one. A file or
   * the log of a CI gets a separate line each time.
   *
   * @param more what else there is to say
   */
  running(place: string, seconds: number, more?: string): void {
    const text = [`${place}: running${seconds > 0 ? ` for ${seconds} s` : ''}`, this.#latest, more]
      .filter(Boolean)
      .join('; ')
    if (!this.#errors.isTTY) this.#errors.write(`${printable(text)}\n`)
    else if (!this.#latest) this.#showProgress(printable(text))
    this.#latest = undefined
  }

  /** Prints the last lines about a notebook. */
  summary(whole: NotebookResult): void {
    const result = outsideExercises(whole)
    const { errors, typeErrors, exercises = [] } = result
    const file = printable(result.file)
    if (typeErrors.length > 0) {
      const found = this.#style.bad(plural(typeErrors.length, 'type error'))
      const fail = typeErrors.length === 1 ? 'it fails' : 'they fail'
      const note = errors.length > 0 ? '' : `; ${fail} the run only with --types fail`
      this.#print(this.#out, `${file}: ${found}${note}\n`)
    }
    const found = (Object.keys(documented) as OutputKind[]).flatMap((kind) => {
      const list: readonly Reports[OutputKind][] = result[documented[kind]?.list as keyof ReportLists] ?? []
      const codes = list.flatMap((report) => codeOfReport(kind, report) ?? [])
      return list.length > 0 ? [{ text: plural(list.length, kind), codes }] : []
    })
    const codes = found.flatMap((each) => each.codes)
    const good = codes.filter((code) => code === 0).length
    const judged = found.filter((each) => each.codes.length > 0).map(({ text }) => text)
    const all = judged.join(' and ')
    const verdict =
      good === codes.length
        ? `${all}, as expected`
        : judged.length > 1
          ? `${good} of ${codes.length} as expected (${judged.join(', ')})`
          : `${good} of ${all} as expected`
    const parts = [
      ...(codes.length > 0 ? [verdict] : []),
      ...found.filter((each) => each.codes.length === 0).map(({ text }) => text),
    ]
    if (result.unfinishedCells) parts.push(`${plural(result.unfinishedCells.length, 'cell')} unfinished`)
    if (parts.length === 0 && exercises.length === 0) parts.push('no checks')
    // Stopping a cell is no error of the notebook.
    const faults = errors.filter(
      ({ name, line }) => !(name === interruption.name && line === undefined && result.unfinishedCells),
    )
    if (faults.length > 0) parts.push(plural(faults.length, 'error'))
    const colour = good === codes.length && errors.length === 0 ? this.#style.good : this.#style.bad
    for (const text of surprisesIn(result)) this.line(text)
    const solved = exercises.filter((each) => each.solved).length
    const texts = present([
      parts.length > 0 && colour(parts.join(', ')),
      solved > 0 && this.#style.good(`${plural(solved, 'exercise')} solved`),
      solved < exercises.length && `${plural(exercises.length - solved, 'exercise')} not solved yet`,
    ])
    this.#print(this.#out, `${file}: ${texts.join('; ')}${result.cached ? ' (from the cache)' : ''}\n`)
  }

  /**
   * Layout for the terminal's current width, but at least `minColumns`: below that, the terminal's own wrapping is
   * better.
   */
  #layout(): Layout {
    const width = Math.min(widest, Math.max(minColumns, this.#out.columns ?? widest))
    return { style: this.#style, width, verbose: this.#verbose }
  }

  /** Prints the simulation report that was held back in case plots follow, if there is one. */
  #release(isPlotted = false): void {
    const held = this.#held
    if (!held) return
    this.#held = undefined
    const text = simulationText(held.report, this.#layout(), isPlotted && !this.#verbose)
    this.#print(this.#out, `${this.#style.dim(held.place)}\n${text}\n\n`)
  }

  /** Prints the CLI's own text. Escapes control characters, because the text may contain names from the notebook. */
  #print(to: Output, text: string): void {
    this.#write(to, betweenColours(text, to === this.#out ? this.#style : this.#errorStyle, printableLines))
  }

  #write(to: Output, text: string): void {
    this.#release()
    if (this.#progressLines > 0) this.#errors.write(this.#eraseProgress)
    this.#progressLines = 0
    to.write(text)
  }
}
