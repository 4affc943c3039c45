/** What `protocol-notebook history` prints. */
import type { HistoryVerdict } from '../execution/logs/judgeHistory.js'
import { shortened } from '../wire/text/amounts.js'

/** A read of a set may return many thousands of elements. */
const maxResultLength = 1000

/** The verdict, then the cycle or the operations that conflict. Editors can follow each `file:line`. */
export function historyText(
  file: string,
  { properties, verdict, text, anomaly, conflict, cycle }: HistoryVerdict,
): string {
  const headline = `${file}: ${Object.keys(properties)[0]} ${verdict === 'holds' ? verdict : `is ${verdict}`}`
  const placeOf = ({ line, process, operation, answer }: HistoryVerdict['conflict'][number]) =>
    `${file}:${line}: ${process} calls ${operation}${answer ? ` → ${shortened(answer.result ?? 'ok', maxResultLength)} (line ${answer.line})` : ''}`
  if (!cycle) return [`${headline}. ${text}`, ...conflict.map(placeOf)].join('\n')
  // The sentences number the transactions in the order in which the cycle meets them.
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
