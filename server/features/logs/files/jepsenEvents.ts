/** Reads the file of a Jepsen history into the events of its clients. */
import { basename } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { LogError } from '../../../common/exchange/logs/logError.js'
import { operationText } from '../../../common/wording/values.js'
import type { HistoryEvent } from '../../../engine/history/index.js'
import { JepsenEntries, type JepsenEntry } from '../formats/jepsenEntries.js'
import { fileLines } from './fileLines.js'
import { isTransaction, type JepsenModel } from './jepsenModels.js'

/** An event, with the line on which its entry begins. */
export type JepsenEvent = HistoryEvent & { readonly line: number }

interface JepsenHistory {
  readonly events: readonly JepsenEvent[]
  /** False if the file has only completions. Each then gets an invocation whose place says nothing about real time. */
  readonly hasInvocations: boolean
}

/** @throws LogError if an entry is malformed or does not fit the model */
export async function jepsenEvents(path: string, model: JepsenModel): Promise<JepsenHistory> {
  const file = basename(path)
  const entries = new JepsenEntries(file)
  const clients = new Clients(model)
  const events: JepsenEvent[] = []
  let isEmpty = true
  for await (const lines of fileLines(path, file)) {
    for (const entry of lines.flatMap(({ text, number }) => entries.of(text, number))) {
      isEmpty = false
      if (entry.fields.process === 'nemesis') continue
      try {
        events.push(...clients.eventsOf(entry))
      } catch (error) {
        throw new LogError(file, `line ${entry.line}`, (error as Error).message)
      }
    }
  }
  entries.end()
  if (isEmpty) throw entries.lackOfEntries
  return { events, hasInvocations: clients.firstUninvokedLine === undefined }
}

/** Pairs each end with its invocation. It refuses whatever would let an answer count for another operation. */
class Clients {
  /** The open invocation of each process. */
  readonly #open = new Map<string, { line: number; fields: JepsenEntry['fields']; operation: object }>()
  #index = Number.NEGATIVE_INFINITY
  #hasInvocation = false
  /** Line of the first transaction in a history of completions only. */
  firstUninvokedLine: number | undefined

  constructor(readonly model: JepsenModel) {}

  eventsOf(entry: JepsenEntry): JepsenEvent[] {
    const { line, fields } = entry
    if (fields.type === 'invoke') {
      if (this.firstUninvokedLine !== undefined)
        throw new Error(
          `the transaction of line ${this.firstUninvokedLine} has no invocation, unlike this one. Add it.`,
        )
      this.#hasInvocation = true
    }
    const mayLackInvocation = this.model.isOfTransactions && !this.#hasInvocation
    if (this.#isRemark(fields) && !(mayLackInvocation && isTransaction(fields.value))) return []
    if (!mayLackInvocation) return [this.#eventOf(entry)]
    this.firstUninvokedLine ??= line
    return [this.#eventOf({ line, fields: { ...fields, type: 'invoke' } }), this.#eventOf(entry)]
  }

  /** True for an `info` of a named process, such as a monitor, that ends no operation. */
  #isRemark({ type, process }: JepsenEntry['fields']): boolean {
    return type === 'info' && typeof process === 'string' && !numbered.test(process) && !this.#open.has(process)
  }

  #eventOf({ line, fields }: JepsenEntry): JepsenEvent {
    const { type, index } = fields
    if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info') {
      const fault = type === undefined ? 'the entry has no type' : `unknown type "${type}"`
      throw new Error(`${fault}. Use invoke, ok, fail or info.`)
    }
    if (typeof index === 'number') {
      if (index < this.#index) throw new Error(`index ${index} comes after ${this.#index}. Sort the entries by index.`)
      this.#index = index
    }
    const process = nameOf(fields.process)
    const open = this.#open.get(process)
    if (type === 'invoke') {
      if (open)
        throw new Error(
          `${process} has not ended its operation of line ${open.line}. End that with info, or use another process.`,
        )
      const operation = this.model.operationOf({ f: fields.f, key: exact(fields.key), value: exact(fields.value) })
      this.#open.set(process, { line, fields, operation })
      return { line, process, type, operation }
    }
    if (!open) throw new Error(`${process} has no open operation. Add the invocation before it.`)
    this.#open.delete(process)
    if (type !== 'ok') return { line, process, type }
    // An answer need not repeat what its invocation says.
    const call = { f: fields.f ?? open.fields.f, key: exact(fields.key ?? open.fields.key), value: exact(fields.value) }
    const result = this.model.resultOf(call)
    const answered = this.model.operationOf({ ...call, value: call.value ?? exact(open.fields.value), isAnswer: true })
    if (!isDeepStrictEqual(answered, open.operation))
      throw new Error(
        `this answers ${operationText(answered)}, but ${process} invoked ${operationText(open.operation)} in line ${open.line}.`,
      )
    return { line, process, type, result }
  }
}

const numbered = /^-?\d+$/

/** Entries without a process are those of one client. */
function nameOf(process: unknown): string {
  if (process === undefined) return 'the client'
  if (typeof process !== 'number' && typeof process !== 'string')
    throw new Error('the process must be the number or the name of a client.')
  return numbered.test(String(process)) ? `process ${process}` : String(process)
}

/** @throws Error if reading JSON may have rounded an integer in the value, such as `1.2e18` */
function exact(value: unknown): unknown {
  if (Number.isInteger(value) && !Number.isSafeInteger(value))
    throw new Error('an integer above 2^53 would be rounded. Write it without a point or an exponent.')
  if (typeof value === 'object' && value !== null)
    for (const part of Array.isArray(value) ? value : Object.values(value)) exact(part)
  return value
}
