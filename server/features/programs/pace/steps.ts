/** Applies the steps of a trace to a run, bypassing the run's own event queue. */
import type { EventObject } from 'xstate'
import { nodesOf } from '../../../../protocols/model/index.js'
import type { TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import type { JsonValue } from '../../../common/util/json.js'
import { fromJson } from '../../../common/util/json.js'
import { isNameOfHeld } from '../../../engine/semantics/index.js'
import { Directed, type MessageInFlight, type Run } from '../../../tools/simulator/index.js'
import { wordOf, wordsOf } from '../bodies.js'
import type { Visible } from '../visible.js'

export const eventOf = (json: JsonValue): EventObject => fromJson(json) as EventObject

export class Steps {
  /** Node ids, by node index. */
  readonly ids: readonly string[]
  /** Names of the nodes that are programs. */
  readonly programs: ReadonlySet<string>
  /** Maps the id of a message in the trace to its slot in the run's `Flights`. */
  readonly #slots = new Map<string, number>()

  constructor(visible: Visible) {
    const nodes = nodesOf(visible.protocol)
    this.ids = nodes.map(({ id }) => id)
    this.programs = new Set(nodes.flatMap(({ id, role }) => (visible.isProgram(role) ? [id] : [])))
  }

  /**
   * Looks for a message of the trace among those in flight.
   *
   * @param orAlike whether a message of the same type will do if there is no equal one
   * @returns whether it is there
   */
  find(run: Run, { id, from, to, type, event }: TraceMessage, orAlike = false): boolean {
    if (this.#slots.has(id)) return true
    const taken = new Set(this.#slots.values())
    const word = wordOf(eventOf(event))
    const onTheWay = new Directed(run).messages.filter(
      (each) => this.ids[each.from] === from && this.ids[each.to] === to && !taken.has(each.slot),
    )
    const isEqual = ({ message }: MessageInFlight) => wordsOf(message).includes(word)
    const isAlike = ({ message }: MessageInFlight) => orAlike && message.type === type
    const found = onTheWay.find(isEqual) ?? onTheWay.find(isAlike)
    if (found) this.#slots.set(id, found.slot)
    return found !== undefined
  }

  /** Drops the messages of a node that are in flight in the run, but not in the trace. @param sent those of the trace */
  dropUnsent(run: Run, node: string, sent: readonly TraceMessage[]): void {
    for (const message of sent) this.find(run, message)
    const known = new Set(this.#slots.values())
    const directed = new Directed(run)
    for (const { from, slot } of directed.messages) if (this.ids[from] === node && !known.has(slot)) directed.lose(slot)
  }

  /**
   * Takes a step. Timers of programs are left to the caller.
   *
   * @returns whether the step is possible
   */
  take(run: Run, step: TraceStep): boolean {
    const { action } = step
    // A node has sent all messages of its step at once.
    if (action.type === 'timer' && (isNameOfHeld(action.timer) || this.programs.has(action.node))) return true
    return action.type !== 'disconnect' && new Directed(run).take(step, this.#slots)
  }
}
