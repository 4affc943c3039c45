import { ProtocolError } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { nothingOpen, unexplained } from '../linearizability/linearizations.js'
import type { Recorded, Sequential } from '../linearizability/sequential.js'
import { accessesOf } from './accesses.js'
import { judges, type Timeless } from './judges.js'
import { maxWork } from './order.js'
import { isIsolationLevel } from './transactions/transactions.js'

export const tooManyOrders =
  'the operations have too many possible orders to try them all. Let the clients invoke fewer operations.'

/** An operation, and its result if it has a response. */
type Entry = Pick<Recorded, 'operation' | 'result'>

/** The operations of one process that can still affect the verdict. */
interface Session {
  readonly process: string
  readonly past: readonly Entry[]
  /** Id of the operation that waits for its response; `undefined` if none does. */
  readonly waiting: number | undefined
  /** True if a read has returned the value of the waiting write. Only for `readYourWrites`, which keeps no reads. */
  readonly isSeen?: boolean
}

/**
 * Checks histories incrementally against weak consistency models. These may depend on any earlier operation, so a state
 * keeps all operations that can still matter, in program order, without the real-time order between processes. Repeated
 * reads with the same result count once, so the number of states depends on the writes and the distinct reads.
 *
 * The model is checked at every response, so no response may depend on an operation that has not been invoked yet.
 */
export class Histories {
  readonly initial = 0
  readonly #states: (readonly Session[])[] = []
  readonly #numbers = new Map<string, number>()

  /** @param mayFail false if no operation fails, which saves states */
  constructor(
    readonly promise: Timeless,
    readonly sequential: Sequential,
    readonly mayFail = true,
  ) {
    this.#intern([])
    this.#states.push([])
  }

  /** State after a process invokes an operation. Its pending operation, if any, may take effect later, or never. */
  invoke(state: number, process: string, operation: unknown): number {
    const number = this.sequential.operation(operation)
    const { past, waiting } = this.#sessionOf(state, process)
    const isGone = waiting === undefined || this.sequential.accessOf(waiting) === 'read'
    const before = isGone ? past : [...past, { operation: waiting, result: undefined }]
    return this.#intern(this.#with(state, { process, past: this.#remembered(before), waiting: number }))
  }

  /**
   * State after a process gets a response.
   *
   * @throws ProtocolError if the process has no waiting operation, or if the consistency model cannot be judged
   */
  respond(state: number, process: string, result: unknown): number {
    return this.#ended(state, process, (operation) => [{ operation, result: this.sequential.result(result) }])
  }

  waitingOf(state: number, process: string): number | undefined {
    return this.#sessionOf(state, process).waiting
  }

  /** State after the waiting operation of a process has failed without an effect. Throws like {@link respond}. */
  fail(state: number, process: string): number {
    return this.#sessionOf(state, process).isSeen ? unexplained : this.#ended(state, process, () => [])
  }

  /** @param entriesOf what remains of the waiting operation */
  #ended(state: number, process: string, entriesOf: (operation: number) => Entry[]): number {
    const { past, waiting: operation } = this.#sessionOf(state, process)
    if (operation === undefined) throw nothingOpen(process)
    const answered = [...past, ...entriesOf(operation)]
    const operations = this.#with(state, { process, past: answered, waiting: undefined }).flatMap(operationsOf)
    const isKept = judges[this.promise](this.sequential, operations, { left: maxWork })
    if (isKept === undefined) throw new ProtocolError(tooManyOrders)
    if (!isKept) return unexplained
    const sessions = this.#with(state, { process, past: this.#remembered(answered), waiting: undefined })
    return this.#intern(this.#withSeen(sessions, operations))
  }

  /** Marks the waiting writes that reads among `operations` have seen, if these reads are about to be forgotten. */
  #withSeen(sessions: Session[], operations: readonly Recorded[]): Session[] {
    if (this.promise !== 'readYourWrites' || !this.mayFail) return sessions
    const sources = new Set(accessesOf(this.sequential, operations)!.map(({ source }) => source))
    const seen = operations.filter((_, index) => sources.has(index))
    return sessions.map((session) =>
      seen.some(({ operation }) => operation === session.waiting) ? { ...session, isSeen: true } : session,
    )
  }

  /** Contents of the state as plain values. */
  content(state: number): object {
    const { sequential } = this
    return new Map(
      this.#states[state].map(({ process, past, waiting, isSeen }) => [
        process,
        {
          past: past.map(({ operation, result }) => [
            sequential.operationAt(operation),
            ...(result === undefined ? [] : [sequential.resultAt(result)]),
          ]),
          waiting: waiting === undefined ? [] : [sequential.operationAt(waiting)],
          ...(isSeen && { isSeen }),
        },
      ]),
    )
  }

  /** State of the same history after a renaming of ids. @param rename renames the ids in any value */
  renamed(state: number, rename: (value: unknown) => unknown): number {
    if (state === unexplained) return state
    const { sequential } = this
    const renamedOperation = (number: number) => sequential.operation(rename(sequential.operationAt(number)))
    return this.#intern(
      this.#states[state].map(({ process, past, waiting, isSeen }) => ({
        process: rename(process) as string,
        past: this.#remembered(
          past.map(({ operation, result }) => ({
            operation: renamedOperation(operation),
            result: result === undefined ? result : sequential.result(rename(sequential.resultAt(result))),
          })),
        ),
        waiting: waiting === undefined ? waiting : renamedOperation(waiting),
        isSeen,
      })),
    )
  }

  #sessionOf(state: number, process: string): Session {
    return (
      this.#states[state].find((session) => session.process === process) ?? { process, past: [], waiting: undefined }
    )
  }

  #with(state: number, session: Session): Session[] {
    return [...this.#states[state].filter(({ process }) => process !== session.process), session]
  }

  /** The entries that can still affect the verdict, in a canonical order, so that equivalent histories become equal. */
  #remembered(past: readonly Entry[]): readonly Entry[] {
    const { sequential, promise } = this
    const isRead = ({ operation }: Entry) => sequential.accessOf(operation) === 'read'
    const isRepeated = (entry: Entry, before: Entry | undefined) =>
      isRead(entry) && entry.operation === before?.operation && entry.result === before.result
    const withoutRepeated = (entries: readonly Entry[]) =>
      entries.filter((entry, at) => !isRepeated(entry, entries[at - 1]))
    if (isIsolationLevel(promise)) return past
    if (promise === 'sequentiallyConsistent' || promise === 'causallyConsistent') return withoutRepeated(past)
    const writes = this.#byPart(past.filter((entry) => !isRead(entry)))
    if (promise === 'readYourWrites') return writes
    return [...writes, ...withoutRepeated(this.#byPart(past.filter(isRead)))]
  }

  /** Groups entries by key, because session guarantees only compare operations on the same key. */
  #byPart(entries: readonly Entry[]): readonly Entry[] {
    const { sequential } = this
    const keyOf = ({ operation }: Entry) => sequential.keyOf(sequential.operationAt(operation))
    return [...Map.groupBy(entries, keyOf)].sort(([a], [b]) => (a < b ? -1 : 1)).flatMap(([, part]) => part)
  }

  /** Transactions may take effect in any order, so all completed ones are merged into one session. */
  #withoutProcesses(sessions: readonly Session[]): Session[] {
    const all = new Map<string, Entry>()
    sessions
      .flatMap(({ past }) => past)
      .forEach((entry, index) => {
        const isRead = this.sequential.accessOf(entry.operation) === 'read'
        all.set(`${entry.operation} ${entry.result} ${isRead ? '' : index}`, entry)
      })
    const past = [...all.values()].sort((a, b) => a.operation - b.operation || (a.result ?? -1) - (b.result ?? -1))
    const waiting = sessions.find(({ process }) => process === '')?.waiting
    const others = sessions.filter(({ process }) => process !== '')
    return [{ process: '', past, waiting }, ...others.map((session) => ({ ...session, past: [] }))]
  }

  /** Id of a state. */
  #intern(given: readonly Session[]): number {
    const sessions = isIsolationLevel(this.promise) ? this.#withoutProcesses(given) : given
    const sorted = sessions
      .filter(({ past, waiting }) => past.length > 0 || waiting !== undefined)
      .sort((a, b) => (a.process < b.process ? -1 : 1))
    const key = sorted
      .map(({ process, past, waiting, isSeen }) => {
        const entries = past.map(({ operation, result }) => `${operation}=${result ?? ''}`)
        return `${JSON.stringify(process)} ${entries.join()} ${waiting ?? ''}${isSeen ? ' seen' : ''}`
      })
      .join('\n')
    return getOrMake(this.#numbers, key, () => this.#states.push(sorted) - 1)
  }
}

const operationsOf = ({ process, past, waiting }: Session): Recorded[] => [
  ...past.map((entry) => ({ ...entry, process })),
  ...(waiting === undefined ? [] : [{ process, operation: waiting, result: undefined }]),
]
