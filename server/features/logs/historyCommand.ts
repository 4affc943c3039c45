/** `protocol-notebook history FILE`: judges a Jepsen history. */

import { plural, shortened } from '../../common/util/amounts.js'
import { printableLines } from '../../common/util/printable.js'
import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import { pollSignals } from '../../frontends/terminal/ending/ending.js'
import { killable } from '../../frontends/terminal/ending/processEnding.js'
import type { ExitCode } from '../../frontends/terminal/result.js'
import type { HistoryCommand } from './arguments.js'
import { type HistoryVerdict, judgeHistory } from './files/judgeHistory.js'

const exitCodes = { holds: 0, violated: 1, unknown: 3 } as const

/** @returns the exit code */
export async function history(
  command: HistoryCommand,
  { out, signal }: Pick<CommandLineOptions, 'out' | 'signal'>,
): Promise<ExitCode> {
  await pollSignals(signal)
  if (signal.aborted) return 130
  const report = await killable(() => judgeHistory(command.file, command))
  const { verdict, text, anomaly, conflict, cycle } = report
  const json = JSON.stringify({ verdict, text, anomaly, conflict, cycle })
  out.write(`${command.json ? json : printableLines(historyText(command.file, report))}\n`)
  return exitCodes[report.verdict]
}

/** A read of a set may return many thousands of elements. */
const maxResultLength = 1000
/** In a long history, the search for a small conflict may give up. The operation at fault comes last. */
const maxOperations = 16

/**
 * What `protocol-notebook history` prints.
 * The verdict, then the cycle or the operations that conflict. Editors can follow each `file:line`.
 */
export function historyText(
  file: string,
  { properties, verdict, text, anomaly, conflict, cycle }: HistoryVerdict,
): string {
  const headline = `${file}: ${Object.keys(properties)[0]} ${verdict === 'holds' ? verdict : `is ${verdict}`}`
  const placeOf = ({ line, process, operation, answer }: HistoryVerdict['conflict'][number]) =>
    `${file}:${line}: ${process} calls ${operation}${answer ? ` → ${shortened(answer.result ?? 'ok', maxResultLength)} (line ${answer.line})` : ''}`
  if (!cycle) {
    const earlier = conflict.length - maxOperations
    const leftOut = earlier > 0 ? [`After ${plural(earlier, 'earlier operation')}, which --json lists:`] : []
    return [`${headline}. ${text}`, ...leftOut, ...conflict.slice(-maxOperations).map(placeOf)].join('\n')
  }
  // The sentences number the transactions in the order in which the cycle visits them.
  const met = [...new Set(cycle.map(({ from }) => from))]
  return [
    `${headline}: ${anomaly}.`,
    '',
    ...cycle.flatMap(({ from, kind, text }, at) => [
      `${at === 0 ? '┌▶' : '│ '} T${met.indexOf(from) + 1}  ${placeOf(conflict[from])}`,
      `${at === cycle.length - 1 ? '└──┘' : '│  ▼'}   ${kind}: ${text}`,
    ]),
  ].join('\n')
}
