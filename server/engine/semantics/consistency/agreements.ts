import { ProtocolError } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { nothingOpen, unexplained } from '../linearizability/linearizations.js'
import type { Recorded, Sequential } from '../linearizability/sequential.js'

interface Agreement {
  /** Number of writes so far. It keeps runs in which the clients never stop writing from forming a cycle. */
  readonly count: number
  /** Writes that may determine the final state, sorted by process. A write without a response has no result. */
  readonly writes: readonly Recorded[]
  /** Id of the operation that each process waits for. */
  readonly waiting: ReadonlyMap<string, number>
  /** For each part of the object, the final state that the latest answers agree on. */
  readonly believed: ReadonlyMap<string, number>
  /** 0 if the latest response matches the believed state. Consecutive mismatches alternate between 1 and 2. */
  readonly mistake: number
}

/**
 * Checks eventual consistency incrementally.
 *
 * If the clients stop writing, all responses must eventually come from one final state of the object. When that happens
 * is unknown, so the checker guesses a final state (the *believed* one), and records whether the latest response
 * contradicts it (a *mistake*). Each mistake moves the guess to the next candidate. If some state explains all
 * responses from some point on, the guess reaches it and stays; so a run is a violation if mistakes never stop.
 */
export class Agreements {
  readonly initial = 0
  readonly #states: Agreement[] = []
  readonly #numbers = new Map<string, number>()
  readonly #finals = new Map<string, readonly number[]>()

  constructor(readonly sequential: Sequential) {
    const start = { count: 0, writes: [], waiting: new Map(), believed: new Map(), mistake: 0 }
    this.#intern(start)
    // Reserves the id of the violating state, which is unused here: no single response violates eventual consistency.
    this.#states[unexplained] = start
  }

  /**
   * State after a process invokes an operation. If it has a pending write, that write may take effect later, or never.
   */
  invoke(state: number, process: string, given: unknown): number {
    const { sequential } = this
    const { count, writes, waiting, believed } = this.#states[state]
    const operation = sequential.operation(given)
    const access = sequential.accessOf(operation)
    if (!access)
      throw new ProtocolError(
        `${sequential.values.of(given).key} of "${sequential.spec.name}" is neither a pure read nor a pure write. Use register() or kvMap(), add accessOf to the specification, or compare the replicas with converges.`,
      )
    const isWrite = access === 'write'
    return this.#intern({
      count: isWrite ? count + 1 : count,
      writes: isWrite ? [...writes, { process, operation, result: undefined }] : writes,
      waiting: new Map([...waiting, [process, operation]]),
      believed: isWrite ? this.#without(believed, operation) : believed,
      mistake: 0,
    })
  }

  /**
   * State after a process gets a response.
   *
   * @throws ProtocolError if the process has no waiting operation
   */
  respond(state: number, process: string, given: unknown): number {
    const { sequential } = this
    const { count, writes, waiting, believed } = this.#states[state]
    const operation = this.#open(state, process)
    const others = new Map([...waiting].filter(([other]) => other !== process))
    const result = sequential.result(given)
    if (sequential.accessOf(operation) === 'write') {
      const part = this.#keyOf(operation)
      const latest = writes.findLastIndex((write) => write.process === process)
      const isOver = (write: Recorded, index: number) =>
        index === latest ||
        (write.process === process && write.result !== undefined && this.#keyOf(write.operation) === part)
      return this.#intern({
        count,
        writes: [...writes.filter((write, index) => !isOver(write, index)), { process, operation, result }],
        waiting: others,
        believed: this.#without(believed, operation),
        mistake: 0,
      })
    }
    const key = this.#keyOf(operation)
    const finals = this.#finalsOf(writes, key)
    const at = finals.indexOf(believed.get(key) ?? finals[0])
    const next = [...finals.slice(at), ...finals.slice(0, at)].find((final) =>
      isResultIn(sequential, final, { process, operation, result }),
    )
    return this.#intern({
      count,
      writes,
      waiting: others,
      believed: next === undefined ? believed : new Map([...believed, [key, next]]),
      mistake: Number(next === undefined || (believed.has(key) && next !== believed.get(key))),
    })
  }

  /** State after the waiting operation of a process has failed without an effect. Throws like {@link respond}. */
  fail(state: number, process: string): number {
    const { count, writes, waiting, believed } = this.#states[state]
    const operation = this.#open(state, process)
    const isWrite = this.sequential.accessOf(operation) === 'write'
    const latest = writes.findLastIndex((write) => write.process === process)
    return this.#intern({
      count,
      writes: isWrite ? writes.toSpliced(latest, 1) : writes,
      waiting: new Map([...waiting].filter(([other]) => other !== process)),
      believed: isWrite ? this.#without(believed, operation) : believed,
      mistake: 0,
    })
  }

  waitingOf(state: number, process: string): number | undefined {
    return this.#states[state].waiting.get(process)
  }

  #open(state: number, process: string): number {
    const operation = this.waitingOf(state, process)
    if (operation !== undefined) return operation
    throw nothingOpen(process)
  }

  /**
   * State after a whole step. The search sees no intermediate states, so a mismatch anywhere in the step must still
   * show in `mistake` at its end, with a value different from that of the previous step.
   *
   * @param passed the state before the step, and the state after each of its observations
   */
  ended(passed: readonly number[]): number {
    const last = passed[passed.length - 1]
    const hasMistake = passed.some((state, at) => at > 0 && state !== passed[at - 1] && this.mistake(state) > 0)
    return hasMistake ? this.#intern({ ...this.#states[last], mistake: this.mistake(passed[0]) === 1 ? 2 : 1 }) : last
  }

  /** Nonzero if the latest response contradicted the guessed final state. */
  mistake(state: number): number {
    return this.#states[state].mistake
  }

  /** Has a read agreed with the writes since the last of them? */
  hasRead(state: number): boolean {
    return this.#states[state].believed.size > 0
  }

  /** Contents of the state as plain values. */
  content(state: number): object {
    const { sequential } = this
    const { count, writes, waiting, believed, mistake } = this.#states[state]
    return {
      count,
      writes: writes.map(({ process, operation, result }) => [
        process,
        sequential.operationAt(operation),
        ...(result === undefined ? [] : [sequential.resultAt(result)]),
      ]),
      waiting: new Map([...waiting].map(([process, operation]) => [process, sequential.operationAt(operation)])),
      believed: new Map([...believed].map(([key, final]) => [sequential.keyValue(key), sequential.stateAt(final)])),
      mistake,
    }
  }

  /** State of the same history after a renaming of ids. @param rename renames the ids in any value */
  renamed(state: number, rename: (value: unknown) => unknown): number {
    const { sequential } = this
    const { count, writes, waiting, believed, mistake } = this.#states[state]
    const operationOf = (operation: number) => sequential.operation(rename(sequential.operationAt(operation)))
    return this.#intern({
      count,
      writes: writes.map(({ process, operation, result }) => ({
        process: rename(process) as string,
        operation: operationOf(operation),
        result: result === undefined ? result : sequential.result(rename(sequential.resultAt(result))),
      })),
      waiting: new Map([...waiting].map(([process, operation]) => [rename(process) as string, operationOf(operation)])),
      believed: new Map(
        [...believed].map(([key, final]) => [
          sequential.renamedKey(key, rename),
          sequential.state(rename(sequential.stateAt(final))),
        ]),
      ),
      mistake,
    })
  }

  #keyOf(operation: number): string {
    return this.sequential.keyOf(this.sequential.operationAt(operation))
  }

  /** A new write changes the possible final states, so the guess is reset. */
  #without(believed: ReadonlyMap<string, number>, write: number): ReadonlyMap<string, number> {
    const written = this.#keyOf(write)
    return new Map([...believed].filter(([key]) => key !== written))
  }

  #finalsOf(writes: readonly Recorded[], key: string): readonly number[] {
    const ofPart = writes.filter(({ operation }) => this.#keyOf(operation) === key)
    const text = textOf(ofPart)
    return getOrMake(this.#finals, text, () => finalStates(this.sequential, ofPart))
  }

  #intern({ count, writes, waiting, believed, mistake }: Agreement): number {
    const byName = ([one]: readonly [string, number], [other]: readonly [string, number]) => (one < other ? -1 : 1)
    const sorted = {
      count,
      writes: [...writes].sort((a, b) => (a.process < b.process ? -1 : a.process > b.process ? 1 : 0)),
      waiting: new Map([...waiting].sort(byName)),
      believed: new Map([...believed].sort(byName)),
      mistake,
    }
    const key = JSON.stringify([count, textOf(sorted.writes), [...sorted.waiting], [...sorted.believed], mistake])
    return getOrMake(this.#numbers, key, () => this.#states.push(sorted) - 1)
  }
}

const textOf = (writes: readonly Recorded[]): string =>
  writes.map(({ process, operation, result }) => `${JSON.stringify(process)} ${operation}=${result ?? ''}`).join()

/**
 * The possible final states of one part of an object, after all writes are applied in any order that respects program
 * order. A write without a response may take effect after the others, or never.
 *
 * @param writes writes to the part
 * @throws ProtocolError if a write depends on the value before it
 */
export function finalStates(sequential: Sequential, writes: readonly Recorded[]): readonly number[] {
  const answered = writes.filter(({ result }) => result !== undefined)
  const after = new Map<Recorded, number>()
  let before = sequential.initial
  for (const write of writes) {
    const [{ state }, ...others] = sequential.outcomes(sequential.initial, write.operation)
    const again = sequential.outcomes(before, write.operation)
    if ([...others, ...again].some((outcome) => !sequential.areAlike(outcome.state, state))) {
      throw sequential.moreThan('write', write.operation)
    }
    after.set(write, state)
    before = state
  }
  // Only the last write of each process can be the final one.
  const last = new Map(answered.map((write) => [write.process, write]))
  const candidates = writes.filter((write) => write.result === undefined || last.get(write.process) === write)
  const initial = answered.length === 0 ? [sequential.initial] : []
  return [...new Set([...initial, ...candidates.map((write) => after.get(write) as number)])]
}

/** Does a read return this result in a state? @throws ProtocolError if the read changes something */
export function isResultIn(sequential: Sequential, state: number, { operation, result }: Recorded): boolean {
  const outcomes = sequential.outcomes(state, operation)
  if (outcomes.some((outcome) => !sequential.areAlike(outcome.state, state)))
    throw sequential.moreThan('read', operation)
  return outcomes.some((outcome) => outcome.result === result)
}
