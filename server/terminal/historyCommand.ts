/** `protocol-notebook history FILE`: judges a Jepsen history. */
import { judgeHistory } from '../execution/logs/judgeHistory.js'
import { fault } from '../nodes/commandEnd.js'
import { printableLines } from '../wire/text/printable.js'
import type { CommandLineOptions } from './commandLineOptions.js'
import type { HistoryCommand } from './commands.js'
import { pollSignals } from './ending/ending.js'
import { killable } from './ending/processEnding.js'
import { historyText } from './historyText.js'
import type { ExitCode } from './result.js'

const exitCodes = { holds: 0, violated: 1, unknown: 3 } as const

/** @returns the exit code */
export async function history(
  command: HistoryCommand,
  { out, errors, signal }: Pick<CommandLineOptions, 'out' | 'errors' | 'signal'>,
): Promise<ExitCode> {
  await pollSignals(signal)
  if (signal.aborted) return 130
  try {
    const report = await killable(() => judgeHistory(command.file, command))
    const { verdict, text, anomaly, conflict, cycle } = report
    const json = JSON.stringify({ verdict, text, anomaly, conflict, cycle })
    out.write(`${command.json ? json : printableLines(historyText(command.file, report))}\n`)
    return exitCodes[report.verdict]
  } catch (error) {
    errors.write(`protocol-notebook: ${printableLines(fault(error))}\n`)
    return 2
  }
}
