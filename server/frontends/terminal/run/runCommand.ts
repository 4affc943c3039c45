/** Runs notebooks for `run` and for the commands that add cells, and reports their results. */

import { ChartThread } from '../../../common/charts/chartThread.js'
import { withoutLocalPaths } from '../../../runtime/execution/localPaths.js'
import { writeTraces } from '../../../runtime/execution/traceFiles.js'
import type { SimulateCommand } from '../arguments/coreRows.js'
import { chosenNotebooks, inShard } from '../chosenNotebooks.js'
import type { CommandLineOptions, Runner } from '../commands.js'
import { Inputs } from '../dependencies/inputs.js'
import { Failure, failedStop, stopOf, unexpected, until } from '../ending/ending.js'
import { Reporting } from '../ending/reporting.js'
import { resultsOf } from '../findings/closing.js'
import { type ExitCode, type NotebookResult, worstOf } from '../result.js'
import { shardsOf } from '../shards.js'
import { simulatingCells } from './addedCells.js'
import { notRun } from './runNotebook.js'
import { type NotebooksCommand, runNotebooks } from './runNotebooks.js'

/** @returns the exit code of the CLI */
export async function run(command: NotebooksCommand, options: CommandLineOptions): Promise<ExitCode> {
  const { errors, signal, ending } = options
  const reporting = new Reporting(command.reporters, options, command.verbose)
  const chosen = command.type === 'run' ? chosenNotebooks({ ...command, shard: undefined }) : [command.file]
  const [all, refusal] = typeof chosen === 'string' ? [[], chosen] : [chosen]
  const [files, shards] = command.type === 'run' ? [inShard(all, command.shard), shardsOf(command, all)] : [all]
  const noneRun = () => files.map((file) => notRun(file, failedStop))
  const inputs = command.type === 'adding' ? [...all, ...(command.inputs ?? [])] : all
  if (!reporting.open(inputs, refusal)) return reporting.end(resultsOf(noneRun(), 2, options, { shards }))
  // Only the setup can throw here: a notebook's errors are recorded in its own result.
  const notebooks = await runNotebooks(files, command, options, reporting).catch((error) => {
    reporting.fail(unexpected(error))
    return noneRun()
  })
  if (command.type === 'run' && notebooks.length === 0 && !signal.aborted) {
    const { grep, shard, changedSince } = command
    // No match for `--grep` is fine if another shard, or an unchanged notebook, may have the protocol.
    if (shard || changedSince !== undefined) errors.write('There is nothing to run.\n')
    else reporting.fail(new Failure('InputError', `No notebook runs a protocol whose name contains "${grep}".`))
  }
  if (command.traces && !ending?.hurry.aborted) {
    try {
      const results = notebooks.map(({ result }) => result)
      const written = await until(ending?.hurry, tracesIn(results, new Inputs(inputs), command.traces, options))
      for (const file of written ?? []) for (const text of reporting.texts) text.line(file)
    } catch (error) {
      reporting.fail(new Failure('WriteError', `The traces cannot be written: ${(error as Error).message}`))
    }
  }
  const repeated = command.type === 'run' ? undefined : 'add --traces traces to this command'
  const advice = command.traces ? `open its page in ${command.traces.folder}` : repeated
  const codes = notebooks.map(({ code }) => code)
  if (signal.aborted && !(command.type === 'adding' && command.follow)) codes.push(stopOf(signal).code)
  return reporting.end(resultsOf(notebooks, worstOf(codes), options, { advice, shards }))
}

export const simulate: Runner<SimulateCommand> = (command, options) =>
  run({ ...command, type: 'adding', added: (cells) => simulatingCells(cells, command) }, options)

/** Writes the traces of all reports. @returns paths of the files */
async function tracesIn(
  notebooks: readonly NotebookResult[],
  inputs: Inputs,
  traces: NonNullable<NotebooksCommand['traces']>,
  { viewerPath, chartWorkerPath }: CommandLineOptions,
): Promise<readonly string[]> {
  const charts = new ChartThread(chartWorkerPath)
  try {
    const reports = notebooks.flatMap(({ file, checks, frontiers, doubts = [], simulations }) =>
      withoutLocalPaths([...checks, ...frontiers, ...doubts, ...simulations], file),
    )
    return await writeTraces(reports, { ...traces, viewerPath, layout: (asked) => charts.layout(asked) }, (file) =>
      inputs.has(file),
    )
  } finally {
    charts.dispose()
  }
}
