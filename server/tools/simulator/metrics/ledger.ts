/** Follows each request and operation from its arrival to its outcome, which it passes to `Operations` and forgets. */
import type { EventObject, StateValue } from 'xstate'
import { getOrMake } from '../../../common/util/collections.js'
import { stateText } from '../../../common/wording/values.js'
import { historyObservation } from '../../../engine/semantics/index.js'
import type { StepCache } from '../run/memory.js'
import type { Operation, Process, Ticket } from './entries.js'
import type { Operations } from './operations.js'

/** What the ledger reads of a run. Times are in microseconds. */
interface ObservedRun {
  readonly now: number
  readonly memory: StepCache
  readonly state: Int32Array
  readonly meter: { loadedUntil(time: number): void } | undefined
}

/** Number of open operations that are remembered, besides one for each message that was in flight at once. */
const maxOpen = 50_000

export class Ledger {
  readonly warnings = new Set<string>()
  hasOperations = false
  /** The processes that have open operations. */
  readonly #processes = new Map<string, Process>()
  readonly #open = new Set<Operation>()
  /** Nodes at which a process has had an operation answered after it had begun a later one. */
  readonly #overlapping = new Set<number>()
  #hasForgotten = false
  /** By slot of `Flights`: the operation that led to a message. */
  readonly #causes: (Operation | undefined)[] = []
  /** Number of steps of each node. */
  readonly #steps: Float64Array
  /** State of each node after its last step, while a process has several open operations. */
  readonly #states: (StateValue | undefined)[] = []
  /** Of the current step: the operation that led to it, its request, and when its event reached the node. */
  #cause: Operation | undefined
  #ticket: Ticket | undefined
  #arrival: number | undefined
  /** Has the current step begun or ended an operation? */
  #hasWorked = false
  readonly #afterStep: (() => void)[] = []
  /** Has a request been taken that invoked no operation? */
  #hasIdleRequest = false

  /** @param figures `undefined` if operations are not measured */
  constructor(
    readonly run: ObservedRun,
    private figures: Operations | undefined,
  ) {
    this.#steps = new Float64Array(run.state.length)
  }

  /** Enters a request. Pass the result to `Run.give`, or to {@link withoutReceiver}. */
  offer(onEnd?: Ticket['onEnd']): Ticket {
    this.figures?.offered()
    return { arrival: this.run.now, onEnd }
  }

  withoutReceiver({ arrival }: Ticket): void {
    this.figures?.requestEnded('without a receiver', arrival)
  }

  /** The node is down, its queue has dropped the request, or its machine has no transition for it. */
  refused(ticket: Ticket | undefined): void {
    if (!ticket) return
    this.figures?.requestEnded('refused', ticket.arrival)
    ticket.onEnd?.('refused')
  }

  /** The client of a request stops waiting for it. */
  giveUp(ticket: Ticket): void {
    ticket.givenUpAt ??= this.run.now
    if (ticket.operation) ticket.operation.givenUpAt ??= this.run.now
  }

  /** A node has crashed or left. */
  crashed(node: number): void {
    for (const operation of this.#open) {
      if (operation.node !== node) continue
      operation.givenUpAt ??= this.run.now
      operation.crashedAt ??= this.run.now
    }
  }

  sent(slot: number): void {
    this.#causes[slot] = this.#cause
  }

  /** The request that has led to a message. */
  requestBehind(slot: number): Ticket | undefined {
    return this.#causes[slot]?.ticket
  }

  /** Begins a step on a message. */
  delivering(slot: number, arrival: number): void {
    this.#cause = this.#causes[slot]
    this.#arrival = arrival
  }

  /** Begins a step on an input. */
  taking(ticket: Ticket | undefined, arrival: number): void {
    this.#ticket = ticket
    if (ticket) ticket.isTaken = true
    this.#arrival = arrival
    if (ticket) this.figures?.requestEnded('taken', arrival)
  }

  /** Enters what a step emits, before its messages are sent. */
  observed(observation: EventObject, node: number): void {
    const event = historyObservation(observation, this.run.memory.model.nodes[node].id)
    if (event) this.hasOperations = this.#hasWorked = true
    if (event?.type === 'invoke') this.#invoke(event.process, typeOf(event.operation), node)
    else if (event) this.#respond(event.process, event.type === 'fail' ? 'failed' : 'answered')
  }

  endStep(node: number): void {
    this.#steps[node]++
    if (this.#open.size > this.#processes.size) this.#states[node] = this.#valueOf(node)
    if (this.#ticket && !this.#ticket.operation) {
      this.#hasIdleRequest = true
      this.figures?.takenWithoutOperation()
    }
    if (this.#hasWorked) this.run.meter?.loadedUntil(this.run.now)
    this.#hasWorked = false
    this.#cause = this.#ticket = this.#arrival = undefined
    while (this.#afterStep.length > 0) this.#afterStep.shift()!()
  }

  /** Counts the operations that are open at the end of the run. They stay open, because overtime may answer them. */
  end(): void {
    for (const operation of this.#open) this.figures?.ended(operation, unanswered(operation))
    this.figures = undefined
  }

  #invoke(name: string, type: string, node: number): void {
    const { now } = this.run
    const process = getOrMake(this.#processes, name, (): Process => ({ name, open: new Set() }))
    const { latest } = process
    const steps = this.#steps[node]
    if (this.#overlapping.has(node)) process.mayOverlap = true
    else if (latest && process.open.has(latest)) {
      // A step on a timer has no arrival, and may be a timeout.
      const couldGiveUp = steps > latest.steps + (this.#arrival === undefined ? 0 : 1)
      if (!couldGiveUp && latest.givenUpAt === undefined) process.mayOverlap = true
      latest.givenUpAt ??= now
    }
    const ticket = this.#ticket
    if (!ticket && this.#hasIdleRequest && this.figures) this.warnings.add(lateInvocation)
    const arrival = this.#arrival ?? now
    const operation = {
      type,
      arrival,
      process,
      ticket,
      node,
      steps,
      state: this.#valueOf(node),
      givenUpAt: ticket?.givenUpAt,
    }
    if (ticket) ticket.operation = operation
    process.latest = this.#cause = operation
    process.open.add(operation)
    this.#open.add(operation)
    this.figures?.invoked(operation)
    if (this.#open.size > maxOpen + this.#causes.length) this.#forgetOldest()
  }

  #forgetOldest(): void {
    this.#hasForgotten = true
    for (const operation of [...this.#open].slice(0, maxOpen / 10)) this.#close(operation)
  }

  #respond(name: string, outcome: 'answered' | 'failed'): void {
    // An operation that follows a response was not requested before it.
    if (!this.#ticket) this.#arrival = undefined
    const process = this.#processes.get(name)
    if (!process) {
      if (this.#hasForgotten) this.#withholdLatency(tooManyOpen)
      return
    }
    const operation = this.#answeredIn(process, outcome)
    if (operation !== process.latest && !this.#overlapping.has(operation.node)) {
      this.#overlapping.add(operation.node)
      process.mayOverlap = true
      for (const each of process.open) {
        const times = [each.crashedAt, each.ticket?.givenUpAt].filter((time) => time !== undefined)
        each.givenUpAt = times.length > 0 ? Math.min(...times) : undefined
      }
    }
    this.#close(operation, outcome)
    const { ticket } = operation
    if (ticket?.onEnd && ticket.operation === operation) this.#afterStep.push(() => ticket.onEnd?.(outcome))
  }

  /** The operation to which a response belongs. */
  #answeredIn({ open, latest, mayOverlap }: Process, outcome: 'answered' | 'failed'): Operation {
    const awaited = open.has(latest!) && (!mayOverlap || open.size === 1) ? latest : undefined
    if (awaited && (open.size === 1 || this.#stopsWaitingFor(awaited))) {
      // A client that leaves its waiting state waits for no earlier operation.
      if (open.size > 1) for (const operation of open) if (operation !== awaited) this.#close(operation)
      return awaited
    }
    if (this.#cause && open.has(this.#cause)) return this.#cause
    // A timeout that ends the waiting state is that of the last operation, unless earlier ones are known to go on.
    const timesOut = outcome === 'failed' && this.#stopsWaitingFor(latest!)
    if (timesOut && open.has(latest!) && !this.#overlapping.has(latest!.node)) return latest!
    const [oldest] = open
    const mayBeAbandoned =
      (oldest.crashedAt ?? oldest.ticket?.givenUpAt) !== undefined || this.#stopsWaitingFor(latest!)
    if (this.figures && mayBeAbandoned) this.figures.mayHaveAbandoned = true
    this.#withholdLatency(overlapping(this.run.memory.model.nodes[oldest.node].role))
    return awaited ?? oldest
  }

  #close(operation: Operation, outcome?: 'answered' | 'failed'): void {
    const { process } = operation
    this.#open.delete(operation)
    process.open.delete(operation)
    if (process.open.size === 0) this.#processes.delete(process.name)
    this.figures?.ended(operation, outcome ?? unanswered(operation))
  }

  #withholdLatency(warning: string): void {
    if (!this.figures) return
    this.figures.hasLatency = false
    this.warnings.add(warning)
  }

  /** Does this step leave the state of the invocation? An earlier change may be that of an unrelated region. */
  #stopsWaitingFor({ node, state }: Operation): boolean {
    const current = stateText(this.#valueOf(node))
    return current !== stateText(state) && current !== stateText(this.#states[node] ?? state)
  }

  #valueOf(node: number): StateValue {
    return this.run.memory.model.localStates.all[this.run.state[node]].chart?.value ?? ''
  }
}

const unanswered = ({ givenUpAt }: Operation): 'pending' | 'abandoned' =>
  givenUpAt === undefined ? 'pending' : 'abandoned'

const overlapping = (role: string): string =>
  `No latency is shown: operations of one process overlap in role "${role}", so an answer could belong to several. Give each operation its own \`process\` in \`invoke\` and \`respond\`.`

const tooManyOpen =
  'No latency is shown, and late answers are not counted: too many operations were open at once. Lower the load or the duration.'

const lateInvocation =
  'Latency leaves out the time from a request to an `invoke` in a later step. To include it, `invoke` in the transition that takes the request.'

function typeOf(operation: unknown): string {
  if (typeof operation === 'object' && operation !== null && 'type' in operation) return String(operation.type)
  return typeof operation === 'string' ? operation : 'operation'
}
