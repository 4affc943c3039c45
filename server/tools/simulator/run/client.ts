/** A node as the client of closed workloads. Each workload has its own loop: think, ask, wait for the outcome. */
import type { EventObject } from 'xstate'
import type { Ticket } from '../metrics/entries.js'
import type { OpenWorld } from './world.js'

/** Pause after a refused request. */
const retryMicros = 100_000

export interface PreparedRequest {
  readonly event: EventObject
  give(ticket: Ticket): void
}

/** A closed workload for one client. Times are in microseconds. */
interface Load {
  readonly from: number
  readonly until: number
  readonly timeout: number | undefined
  think(): number
  request(): PreparedRequest
}

interface Wait {
  readonly load: Load
  readonly event: EventObject
  readonly ticket: Ticket
  /** `busy`: the machine has been unable to take another such request. `ready`: it takes them during an operation. */
  machine?: 'busy' | 'ready'
  isRefused?: true
}

interface Due {
  readonly load: Load
  readonly request: PreparedRequest
}

export class Client {
  #waits: readonly Wait[] = []
  /** Requests that are due while the machine is busy with another workload, the oldest first. */
  #due: readonly Due[] = []
  #longestWait = 0
  lastWait = 0

  constructor(
    readonly run: OpenWorld,
    readonly node: number,
  ) {}

  think(load: Load): void {
    const time = Math.max(this.run.now, load.from) + Math.max(1, load.think())
    if (time > load.until) return
    this.run.laterIfRunning(time, () => {
      this.#due = [...this.#due, { load, request: load.request() }]
      this.#askDue()
    })
  }

  /** The node has responded or shed a request. That ends a wait which has no operation for the ledger to follow. */
  released(): void {
    const waits = this.#waits.filter(({ ticket, isRefused }) => isRefused || (ticket.isTaken && !ticket.operation))
    if (waits.length > 0) this.#end(waits.find(({ isRefused }) => isRefused) ?? waits[0])
  }

  /** A machine that was busy or down, and takes requests again without having responded, has given up. */
  moved(): void {
    const { run, node } = this
    for (const wait of this.#waits) {
      if (wait.load.timeout !== undefined || wait.isRefused || (wait.machine === 'ready' && run.isUp(node))) continue
      if (!wait.ticket.isTaken) continue
      if (!run.takes(node, wait.event)) wait.machine = 'busy'
      else if (wait.machine === 'busy') this.#giveUp(wait)
      else wait.machine = 'ready'
    }
    if (this.#due.length > 0) run.later(run.now, () => this.#askDue())
  }

  /** Has a request without a timeout blocked a tenth of its workload's time, far longer than usual, and in no queue? */
  isStalled(queued: ReadonlySet<Ticket | undefined>, usualWait: number): boolean {
    return this.#waits.some(({ load: { from, until, timeout }, ticket }) => {
      if (timeout !== undefined || !ticket.isTaken || queued.has(ticket)) return false
      // Without any operation or answer, the workload has only started its nodes.
      if (!ticket.operation && usualWait === 0) return false
      const waited = Math.min(this.run.now, until) - ticket.arrival
      const length = Math.min(this.run.setting.duration, until) - from
      return waited > Math.max(length / 10, 2 * this.#longestWait, 2 * usualWait)
    })
  }

  #askDue(): void {
    const { run, node } = this
    for (const due of this.#due) {
      const { load, request } = due
      const blocks = ({ ticket, isRefused }: Wait) => !isRefused && !(ticket.isTaken && run.takes(node, request.event))
      if (this.#waits.some(blocks)) continue
      this.#due = this.#due.filter((other) => other !== due)
      if (run.now <= load.until) this.#ask(load, request)
    }
  }

  #ask(load: Load, { event, give }: PreparedRequest): void {
    const { run } = this
    const ticket = run.ledger.offer((outcome) => {
      if (outcome !== 'refused') return this.#end(wait)
      wait.isRefused = true
      if (this.#due.length > 0) run.later(run.now, () => this.#askDue())
      run.later(run.now + retryMicros, () => this.#end(wait))
    })
    const wait: Wait = { load, event, ticket }
    this.#waits = [...this.#waits, wait]
    give(ticket)
    if (load.timeout !== undefined && !wait.isRefused) run.later(run.now + load.timeout, () => this.#giveUp(wait))
  }

  #giveUp(wait: Wait): void {
    if (this.#waits.includes(wait)) this.run.ledger.giveUp(wait.ticket)
    this.#end(wait)
  }

  #end(wait: Wait): void {
    const { run } = this
    if (!this.#waits.includes(wait)) return
    this.#waits = this.#waits.filter((other) => other !== wait)
    this.lastWait = run.now - wait.ticket.arrival
    this.#longestWait = Math.max(this.#longestWait, this.lastWait)
    this.think(wait.load)
    if (this.#due.length > 0) run.later(run.now, () => this.#askDue())
  }
}
