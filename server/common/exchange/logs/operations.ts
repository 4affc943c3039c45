/** Reads calls and answers of operations, in the form that `checkHistory` takes. */
import type { LogEntry, OperationEvent } from '../../report/log.js'
import type { JsonValue } from '../../util/json.js'
import { operationText, valueText } from '../../wording/values.js'
import { textAt } from './logJson.js'
import { timeAt } from './times.js'

type Fields = Readonly<Record<string, unknown>>

/**
 * The call or the end of an operation in an object such as
 * `{ "process": "a", "type": "invoke", "operation": { "type": "read" } }`. `undefined` if it is none.
 *
 * @param calling processes with an open call, which this function keeps up to date. Only their `ok`, `fail` and `info`
 * end an operation, because logs also use these words for messages and levels.
 */
export function operationEventIn(fields: Fields, calling: Set<string>): OperationEvent | undefined {
  const { type } = fields
  const process = textAt(fields, 'process')
  if (process === undefined) return undefined
  const event = { process: process.normalize(), ...timeAt(fields, 'time') }
  if (type === 'invoke' && 'operation' in fields) {
    calling.add(event.process)
    return { ...event, type, operation: fields.operation as JsonValue }
  }
  if (type !== 'respond' && type !== 'ok' && type !== 'fail' && type !== 'info') return undefined
  if (type === 'info' && ('msg' in fields || 'message' in fields)) return undefined
  if (!calling.delete(event.process) && type !== 'respond') return undefined
  if (type === 'fail' || type === 'info') return { ...event, type }
  return { ...event, type: 'respond', ...('result' in fields && { result: fields.result as JsonValue }) }
}

function textOf(event: OperationEvent): string {
  if (event.type === 'invoke') return `calls ${operationText(event.operation)}`
  if (event.type === 'fail') return 'learns that the call had no effect'
  if (event.type === 'info') return 'stops waiting for an answer'
  return event.result === undefined ? 'gets an answer' : `gets the answer ${valueText(event.result)}`
}

/** Parts of an entry that records one call or answer. */
export const entryOfOperation = (
  event: OperationEvent,
): Pick<LogEntry, 'host' | 'text' | 'fields' | 'seen' | 'operations'> => ({
  host: event.process,
  text: textOf(event),
  fields: {},
  seen: {},
  operations: [event],
})
