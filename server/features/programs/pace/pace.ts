/** Decides when the events of a driven run happen. */
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import type { JsonValue } from '../../../common/util/json.js'
import type { PacedRuns, Run } from '../../../tools/simulator/index.js'

export interface Pace {
  /** Timers that the programs have registered with the driver. */
  readonly timers: ProgramTimers
  /** Trace that the run follows from its start. */
  readonly trace?: Trace
  /**
   * Processes all events that are due.
   *
   * @param now microseconds since the start of the run
   * @param isReady false while a program is starting
   */
  advance(run: Run, now: number, isReady: boolean): void
  /** Time at which something may be due again, in microseconds. */
  next(run: Run): number
}

/** Does the machine of a role have a final state? */
export const canEnd = ({ nodes }: Protocol, role: string): boolean =>
  Object.values(nodes[role].machine.root.states).some(({ type }) => type === 'final')

/** Events happen at the times that the simulated world gives them. */
export function realTime(paced: PacedRuns): Pace {
  const { protocol } = paced
  // When all machines that have a final state are in one, the run is over.
  const ending = nodesOf(protocol).flatMap(({ role }, node) => (canEnd(protocol, role) ? [node] : []))
  return {
    timers: new ProgramTimers(),
    advance: (run, now) => paced.advance(run, now, ending),
    next: (run) => run.next,
  }
}

export interface ProgramTimer {
  readonly node: string
  readonly name: string
  /** `msg_id` of the message that has set the timer. */
  readonly request: JsonValue | undefined
}

/**
 * Timers that programs have registered with the driver instead of using their own. A new timer replaces the earlier one
 * of the same node and name.
 */
export class ProgramTimers {
  #pending: ProgramTimer[] = []
  #fired: ProgramTimer[] = []
  /** Nodes that have set a timer. */
  readonly #users = new Set<string>()

  set(timer: ProgramTimer): void {
    this.#pending = this.#pending.filter(({ node, name }) => node !== timer.node || name !== timer.name)
    this.#pending.push(timer)
    this.#users.add(timer.node)
  }

  /** Has the node registered a timer with the driver in this run? If not, it manages its timers itself. */
  isUsedBy(node: string): boolean {
    return this.#users.has(node)
  }

  find(node: string, name: string): ProgramTimer | undefined {
    return this.#pending.find((timer) => timer.node === node && timer.name === name)
  }

  /** Lets a timer fire. A timer that was replaced or removed does nothing. */
  fire(timer: ProgramTimer): void {
    if (!this.#pending.includes(timer)) return
    this.#pending = this.#pending.filter((each) => each !== timer)
    this.#fired.push(timer)
  }

  /** Removes the timers of a node. */
  clear(node: string): void {
    this.#pending = this.#pending.filter((timer) => timer.node !== node)
    this.#fired = this.#fired.filter((timer) => timer.node !== node)
  }

  /** Timers that have fired since the last call. */
  takeFired(): readonly ProgramTimer[] {
    return this.#fired.splice(0)
  }
}
