/** Runs notebooks for the commands `run`, `simulate` and `validate`, and reports their results. */
import { ChartThread } from '../../charts/chartThread.js'
import { writeTraces } from '../../execution/traceFiles.js'
import type { ChartRequest } from '../../wire/chart/chart.js'
import { chosenNotebooks } from '../chosenNotebooks.js'
import type { CommandLineOptions } from '../commandLineOptions.js'
import { reportRun } from '../reporters/reportRun.js'
import { createReportFiles, textTerminals } from '../reporters/reports.js'
import { type ExitCode, type NotebookResult, worstOf } from '../result.js'
import { Terminal } from '../terminal.js'
import { type RunningCommand, runNotebooks } from './runNotebooks.js'

/** @returns the exit code of the program */
export async function run(command: RunningCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { out, errors, colours, signal } = options
  const { reporters, verbose } = command
  const fail = (message: string): ExitCode => {
    errors.write(`protocol-notebook: ${message}\n`)
    return 2
  }
  const files = command.type === 'run' ? chosenNotebooks(command) : [command.file]
  if (typeof files === 'string') return fail(files)
  const refusal = createReportFiles(reporters, command.type === 'validate' ? [...files, command.log] : files)
  if (refusal) return fail(refusal)
  const screen = new Terminal(out, errors, colours, verbose)
  const texts = textTerminals(reporters, screen, verbose)
  const notebooks = await runNotebooks(files, command, options, screen, texts)
  const results = notebooks.map(({ result }) => result)
  const codes = notebooks.map(({ code }) => code)
  if (command.type === 'run' && notebooks.length === 0 && !signal.aborted) {
    const { grep, shard, changedSince } = command
    // Other parts of the notebooks, or unchanged ones, may have such a protocol.
    if (shard || changedSince !== undefined) errors.write('There is nothing to run.\n')
    else codes.push(fail(`No notebook runs a protocol whose name contains "${grep}".`))
  }
  if (command.traces) {
    try {
      for (const file of await tracesIn(results, command.traces, options)) for (const text of texts) text.written(file)
    } catch (error) {
      codes.push(fail(`The traces cannot be written: ${(error as Error).message}`))
    }
  }
  const repeated = command.type === 'run' ? undefined : 'add --traces traces to this command'
  const advice = command.traces ? `open its page in ${command.traces.folder}` : repeated
  const isInterrupted = signal.aborted && !(command.type === 'validate' && command.follow)
  const exitCode = isInterrupted ? 130 : worstOf(codes)
  const failure = await reportRun(notebooks, exitCode, reporters, texts, options, advice)
  return failure ? worstOf([exitCode, fail(failure)]) : exitCode
}

/** Writes the traces of all reports. @returns paths of the files */
async function tracesIn(
  notebooks: readonly NotebookResult[],
  traces: NonNullable<RunningCommand['traces']>,
  { viewerPath, chartWorkerPath }: CommandLineOptions,
): Promise<readonly string[]> {
  const charts = new ChartThread(chartWorkerPath)
  try {
    const reports = notebooks.flatMap(({ checks, frontiers, simulations }) => [...checks, ...frontiers, ...simulations])
    return await writeTraces(reports, {
      ...traces,
      ...{ viewerPath, layout: (asked: ChartRequest) => charts.layout(asked) },
    })
  } finally {
    charts.dispose()
  }
}
