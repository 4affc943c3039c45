import { ProtocolError } from '../../../../protocols/model/index.js'
import { bug } from '../../../../protocols/model/refusal.js'
import { getOrMake, isSubsequence } from '../../../common/util/collections.js'
import type { Sequential } from './sequential.js'

/** State of a history that violates its consistency model. Later operations cannot repair it. */
export const unexplained = 1

/** Sentinel result: the operation has not taken effect yet. */
const open = -1

/** An operation without a response. */
interface Waiting {
  readonly process: string
  readonly operation: number
}

/** One way in which the operations so far may have taken effect. */
interface Possibility {
  /** Id of the specification's state. */
  readonly state: number
  /** For each waiting operation its result, or {@link open} if it has not taken effect. */
  readonly results: readonly number[]
  /**
   * Abandoned operations that have not taken effect, sorted by id. An operation is abandoned if its process invokes
   * another one before the response.
   */
  readonly abandoned: readonly number[]
}

/** Operations on one part of the object. `keyOf` of the specification divides the object into parts. */
interface Part {
  readonly key: string
  /** Operations without a response, sorted by process. */
  readonly waiting: readonly Waiting[]
  /** Possible linearizations, sorted by their string keys. */
  readonly possible: readonly Possibility[]
  readonly text: string
}

/**
 * Limit on the linearizations tracked for one part of the object, such as a key. Their number can grow with the
 * factorial of the pending operations.
 */
const maxPossibilities = 200_000

/**
 * Linearizations of a history, computed while the history grows (Herlihy and Wing, Linearizability, 1990). A state is
 * the set of all ways in which the operations so far may have taken effect. Each such possibility has a state of the
 * specification, and the results of the waiting operations that have taken effect. The set is closed: it has every
 * possibility that follows from another one. So an invocation adds possibilities, and a response keeps those that have
 * its result. If none is left, the history has no linearization.
 *
 * States are numbers. The set depends only on the partial order of the operations, and histories with the same set have
 * the same future, so they share one id. So the number of states depends on the protocol, not on the search. A
 * possibility is left out if another one covers it: the same one with more abandoned operations that may still take
 * effect.
 */
export class Linearizations {
  /** State before the first operation. */
  readonly initial = 0
  readonly #states: (readonly Part[])[] = []
  readonly #numbers = new Map<string, number>()
  readonly #untouched: Part

  constructor(readonly sequential: Sequential) {
    this.#untouched = this.#part('', [], [{ state: sequential.initial, results: [], abandoned: [] }])
    this.#intern([])
    this.#states.push([])
  }

  /** Number of distinct states so far. */
  get size(): number {
    return this.#states.length
  }

  /** State after a process invokes an operation. If the process has a waiting operation, it is abandoned. */
  invoke(state: number, process: string, operation: unknown): number {
    if (state === unexplained) return state
    const { sequential } = this
    const parts = this.#states[state].map((part) => this.#abandon(part, process))
    const key = sequential.keyOf(operation)
    const at = parts.findIndex((part) => part.key === key)
    const { waiting, possible } = parts[at] ?? this.#untouched
    const place = waiting.filter((other) => other.process < process).length
    const invoked = waiting.toSpliced(place, 0, { process, operation: sequential.operation(operation) })
    const opened = possible.map(({ results, ...rest }) => ({ ...rest, results: results.toSpliced(place, 0, open) }))
    const part = this.#part(key, invoked, opened)
    return this.#intern(at < 0 ? [...parts, part] : parts.with(at, part))
  }

  /**
   * State after a process gets a response.
   *
   * @throws ProtocolError if the process has no waiting operation
   */
  respond(state: number, process: string, result: unknown): number {
    return this.#ended(state, process, this.sequential.result(result))
  }

  /** Id of the operation for which a process waits. */
  waitingOf(state: number, process: string): number | undefined {
    return this.#states[state].flatMap(({ waiting }) => waiting).find((each) => each.process === process)?.operation
  }

  /** State after the waiting operation of a process has failed without an effect. Throws like {@link respond}. */
  fail(state: number, process: string): number {
    return this.#ended(state, process, open)
  }

  /** Keeps the possibilities in which the waiting operation of a process has the result `answered`. */
  #ended(state: number, process: string, answered: number): number {
    if (state === unexplained) return state
    const parts = this.#states[state]
    const at = parts.findIndex(({ waiting }) => waiting.some((other) => other.process === process))
    if (at < 0) throw nothingOpen(process)
    const { key, waiting, possible } = parts[at]
    const place = waiting.findIndex((other) => other.process === process)
    const foreseen = possible
      .filter(({ results }) => results[place] === answered)
      .map(({ results, ...rest }) => ({ ...rest, results: results.toSpliced(place, 1) }))
    if (foreseen.length === 0) return unexplained
    return this.#intern(parts.with(at, this.#part(key, waiting.toSpliced(place, 1), foreseen)))
  }

  /** Contents of the state as plain values. Collections whose order has no meaning are Sets and Maps. */
  content(state: number): object {
    const { sequential } = this
    const parts = this.#states[state].map(({ key, waiting, possible }) => [
      sequential.keyValue(key),
      new Map(waiting.map(({ process, operation }) => [process, sequential.operationAt(operation)])),
      new Set(
        possible.map(({ state, results, abandoned }) => [
          sequential.stateAt(state),
          new Map(
            waiting.flatMap(({ process }, at) =>
              results[at] === open ? [] : [[process, sequential.resultAt(results[at])] as const],
            ),
          ),
          new Map(
            abandoned.map((each, _, all) => [sequential.operationAt(each), all.lastIndexOf(each) - all.indexOf(each)]),
          ),
        ]),
      ),
    ])
    return new Set(parts)
  }

  /** State of the same history after a renaming of ids. @param rename renames the ids in any value */
  renamed(state: number, rename: (value: unknown) => unknown): number {
    if (state === unexplained) return state
    const { sequential } = this
    const operation = (number: number) => sequential.operation(rename(sequential.operationAt(number)))
    const result = (number: number) => (number === open ? open : sequential.result(rename(sequential.resultAt(number))))
    return this.#intern(
      this.#states[state].map(({ key, waiting, possible }) => {
        const renamed = waiting.map((each, at) => ({
          at,
          process: rename(each.process) as string,
          operation: operation(each.operation),
        }))
        renamed.sort((a, b) => (a.process < b.process ? -1 : 1))
        const outcomes = possible.map(({ state, results, abandoned }) => ({
          state: sequential.state(rename(sequential.stateAt(state))),
          results: renamed.map(({ at }) => result(results[at])),
          abandoned: abandoned.map(operation).sort((a, b) => a - b),
        }))
        const asked = renamed.map(({ process, operation }) => ({ process, operation }))
        return partOf(sequential.renamedKey(key, rename), asked, outcomes.sort(byText))
      }),
    )
  }

  /** The part after a process abandons its waiting operation there. */
  #abandon(part: Part, process: string): Part {
    const { key, waiting, possible } = part
    const place = waiting.findIndex((other) => other.process === process)
    if (place < 0) return part
    const { operation } = waiting[place]
    const without = possible.map(({ state, results, abandoned }) => ({
      state,
      results: results.toSpliced(place, 1),
      abandoned: results[place] === open ? [...abandoned, operation].sort((a, b) => a - b) : abandoned,
    }))
    return this.#part(key, waiting.toSpliced(place, 1), without)
  }

  #part(key: string, waiting: readonly Waiting[], some: readonly Possibility[]): Part {
    return partOf(key, waiting, uncovered(this.#close(waiting, some)))
  }

  /** Adds every possibility that follows from the given ones, when further operations take effect. */
  #close(waiting: readonly Waiting[], some: readonly Possibility[]): Possibility[] {
    const found = new Map<string, Possibility>()
    const add = (possibility: Possibility) => void found.set(textOf(possibility), possibility)
    some.forEach(add)
    // The iteration also visits entries that are added meanwhile, and visits each key once.
    for (const { state, results, abandoned } of found.values()) {
      waiting.forEach(({ operation }, place) => {
        if (results[place] !== open) return
        for (const outcome of this.sequential.outcomes(state, operation)) {
          add({ state: outcome.state, results: results.with(place, outcome.result), abandoned })
        }
      })
      abandoned.forEach((operation, place) => {
        if (abandoned[place - 1] === operation) return
        const rest = abandoned.toSpliced(place, 1)
        for (const outcome of this.sequential.outcomes(state, operation)) {
          add({ state: outcome.state, results, abandoned: rest })
        }
      })
      if (found.size > maxPossibilities) {
        throw new ProtocolError(
          `More than ${maxPossibilities} orders of the open operations are possible: let fewer operations overlap, or give the specification a keyOf.`,
        )
      }
    }
    return [...found.values()]
  }

  /** Interns a state. Parts that are back in their initial condition are omitted, so that equal states get one id. */
  #intern(parts: readonly Part[]): number {
    const touched = parts.filter(({ text }) => text !== this.#untouched.text).sort((a, b) => (a.key < b.key ? -1 : 1))
    const key = touched.map((part) => `${part.key}=${part.text}`).join('\n')
    return getOrMake(this.#numbers, key, () => this.#states.push(touched) - 1)
  }
}

/** @param possible sorted by text */
function partOf(key: string, waiting: readonly Waiting[], possible: readonly Possibility[]): Part {
  const asked = waiting.map(({ process, operation }) => `${JSON.stringify(process)}:${operation}`)
  return { key, waiting, possible, text: `${asked.join()}|${possible.map(textOf).join(';')}` }
}

const byText = (a: Possibility, b: Possibility) => (textOf(a) < textOf(b) ? -1 : 1)

const textOf = ({ state, results, abandoned }: Possibility): string => `${state}/${results.join()}/${abandoned.join()}`

/** Possibilities that no other one subsumes, sorted by their string keys. */
function uncovered(all: readonly Possibility[]): readonly Possibility[] {
  return [...Map.groupBy(all, (possibility) => `${possibility.state}/${possibility.results.join()}`).values()]
    .flatMap((group) => group.filter((one) => !group.some((other) => other !== one && covers(other, one))))
    .sort(byText)
}

const covers = (larger: Possibility, smaller: Possibility): boolean =>
  isSubsequence(smaller.abandoned, larger.abandoned)

/** The error for a response without an invocation. */
export const nothingOpen = (process: string): ProtocolError =>
  bug(new ProtocolError(`${process} responds, but has no open operation: emit its invocation first.`))
