/** `judgeHistory`: judges the file of a Jepsen history, without a protocol. */
import { open } from 'node:fs/promises'
import { basename } from 'node:path'
import type { IsolationLevel } from '../../../protocols/model/index.js'
import { JepsenEntries, type JepsenEntry } from '../../exchange/histories/jepsenEntries.js'
import { LogError } from '../../exchange/logs/logError.js'
import { type HistoryEvent, UnjudgedOperations, violationIn } from '../../history/index.js'
import { type HistoryModel, historyModels, isolationLevels } from '../../wire/historyModels.js'
import { plural } from '../../wire/text/amounts.js'
import { operationText } from '../../wire/text/operations.js'
import { independently, type JepsenModel, jepsenModels } from './jepsenModels.js'

/** Options of `judgeHistory`. */
export interface HistoryOptions {
  /** The object that the clients use. */
  readonly model: HistoryModel
  /** What transactions must satisfy. Default: `strictlySerializable`. Other operations must be linearizable. */
  readonly consistency?: IsolationLevel | undefined
  /** True if each value is a tuple `[key value]`, and each key an object of its own. Default: false. */
  readonly independent?: boolean
}

/** Result of `judgeHistory`. */
export interface HistoryVerdict {
  /** `unknown` if the operations have too many possible orders. */
  readonly verdict: 'holds' | 'violated' | 'unknown'
  /** The verdict and its reason, in sentences for readers. */
  readonly text: string
  /** Operations that violate the consistency model, each with the line of its invocation. */
  readonly conflict: readonly { readonly line: number; readonly process: string; readonly operation: string }[]
}

/**
 * Judges a history as Jepsen writes it: EDN, JSON, history.txt, or the lines of its log. The file is read line by line.
 * Entries of the nemesis are skipped.
 *
 * @param file path of the file. In a notebook it is relative to the notebook's folder.
 * @throws LogError with the line, if an entry is malformed or does not fit the model
 * @example await judgeHistory('history.edn', { model: 'cas-register', independent: true })
 */
export async function judgeHistory(file: string, options: HistoryOptions): Promise<HistoryVerdict> {
  const model = modelOf(options)
  const kind = model.isOfTransactions ? (options.consistency ?? 'strictlySerializable') : 'linearizable'
  const { events, lines } = await eventsIn(file, model)
  const count = events.filter(({ type }) => type === 'invoke').length
  const subject = `${basename(file)} (${plural(count, 'operation')}): ${kind}`
  const spec = model.specFor(events.map((event) => (event.type === 'ok' ? event.result : undefined)))
  try {
    const violation = violationIn(kind, spec, events)
    if (!violation) return { verdict: 'holds', text: `${subject} holds.`, conflict: [] }
    const conflict = violation.conflict.map(({ invoked, process, operation }) => ({
      line: lines[invoked],
      process,
      operation: operationText(operation),
    }))
    return { verdict: 'violated', text: `${subject} is violated. ${violation.text}`, conflict }
  } catch (error) {
    if (!(error instanceof UnjudgedOperations)) throw error
    return { verdict: 'unknown', text: `${subject} is unknown. ${error.message}`, conflict: [] }
  }
}

function modelOf({ model: name, consistency, independent }: Partial<HistoryOptions> = {}): JepsenModel {
  if (!name || !historyModels.includes(name)) throw new TypeError(`model must be one of ${historyModels.join(', ')}.`)
  if (consistency !== undefined && !isolationLevels.includes(consistency))
    throw new TypeError(`consistency must be one of ${isolationLevels.join(', ')}.`)
  const model = jepsenModels[name]
  if (model.isOfTransactions ? independent : consistency)
    throw new TypeError(
      `The model ${name} does not take the option ${model.isOfTransactions ? 'independent' : 'consistency'}.`,
    )
  return independent ? independently(model) : model
}

/** The events of the clients, and the line of each. */
async function eventsIn(path: string, model: JepsenModel): Promise<{ events: HistoryEvent[]; lines: number[] }> {
  const file = basename(path)
  const entries = new JepsenEntries(file)
  const events: HistoryEvent[] = []
  const lines: number[] = []
  const calling = new Set<string>()
  const handle = await open(path)
  try {
    for await (const text of handle.readLines()) {
      for (const { line, fields } of entries.of(text)) {
        if (fields.process === 'nemesis') continue
        try {
          events.push(eventOf(fields, model, calling))
        } catch (error) {
          throw new LogError(file, `line ${line}`, (error as Error).message)
        }
        lines.push(line)
      }
    }
  } finally {
    await handle.close()
  }
  entries.end()
  if (events.length === 0)
    throw new LogError(file, '', 'found no operation of a client. Use a history of Jepsen as EDN, JSON or text.')
  return { events, lines }
}

/** @param calling processes with an open operation, which this function keeps up to date */
function eventOf(fields: JepsenEntry['fields'], model: JepsenModel, calling: Set<string>): HistoryEvent {
  const { type, f, key, value = null } = fields
  if (typeof fields.process !== 'number' && typeof fields.process !== 'string')
    throw new Error('the entry has no process. Add the number of its client.')
  if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info')
    throw new Error(`unknown type "${type}". Use invoke, ok, fail or info.`)
  if (isRounded([key, value])) throw new Error('an integer above 2^53 would be rounded. Write it as a string.')
  const process = String(fields.process)
  if (type === 'invoke') {
    calling.add(process)
    return { process, type, operation: model.operationOf({ f, key, value }) }
  }
  if (!calling.delete(process))
    throw new Error(`process ${process} has no open operation. Add the invocation before it.`)
  return type === 'ok' ? { process, type, result: model.resultOf({ f, key, value }) } : { process, type }
}

const isRounded = (value: unknown): boolean =>
  typeof value === 'object' && value !== null
    ? (value instanceof Set ? [...value] : Object.values(value)).some(isRounded)
    : Number.isInteger(value) && !Number.isSafeInteger(value)
