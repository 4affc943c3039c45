/**
 * One run: the simulated network in real time, with programs as some of its nodes. Events at the node of a program,
 * such as an arriving message or a crash, are passed on to the program. Messages that the program prints enter the
 * network.
 */

import { join } from 'node:path'
import { isProgramOnly, nodesOf, orderOf, ProtocolError } from '../../../protocols/model/index.js'
import { bytes, number, plural } from '../../common/util/amounts.js'
import { getOrMake } from '../../common/util/collections.js'
import { eventText } from '../../common/wording/values.js'
import { holdingPatches, now, pure, realTimers } from '../../engine/confinement/index.js'
import { Directed, type Happening, type PacedRuns, type Run } from '../../tools/simulator/index.js'
import { Bodies, bodyOf, messageOf } from './bodies.js'
import { isWorkload, Names, NeedsN0 } from './names.js'
import { followsModel } from './options.js'
import type { Pace, ProgramTimer } from './pace/pace.js'
import type { Keeper } from './processes/keeper.js'
import { memoryOf } from './processes/launch.js'
import { type Body, untyped } from './processes/lines.js'
import { Program, responseTimeoutMs } from './processes/program.js'
import type { Visible } from './visible.js'

/** Sender of inputs, which come from outside the protocol. No node has this name. */
const outside = 'outside'
/** Maximum number of events in a run. It limits the memory. */
const maxEvents = 1_000_000
const defaultMemoryBytes = 2 ** 31
/** Time after which the memory of the programs is measured again, in milliseconds. */
const measureIntervalMs = 1000
/** Shortest time between two progress reports, in milliseconds. */
const progressIntervalMs = 250

/** Environment of a run. */
export interface Place {
  readonly keeper: Keeper
  /** Parent folder of the programs' data folders, one for each node. */
  readonly folder: string
  /** For each role: the program and its arguments. */
  readonly commands: { readonly [role: string]: readonly string[] | undefined }
  readonly signal: AbortSignal | undefined
  readonly progress: (run: Run) => void
  /** Limit on the memory of each program, in bytes. Default: 2 GiB. */
  readonly memory?: number | undefined
  readonly pace: Pace
}

/**
 * Makes one run, from the start of the programs to their end.
 *
 * @returns the run, and whether it ran in virtual time. Then the same seed gives the same run
 */
export async function drivenRun(
  paced: PacedRuns,
  visible: Visible,
  seed: number,
  place: Place,
): Promise<{ readonly run: Run; readonly timeWaits: boolean }> {
  const driven = new DrivenRun(paced, visible, place)
  try {
    const run = await holdingPatches(() => driven.toTheEnd(seed))
    return { run, timeWaits: driven.timeWaits }
  } finally {
    await driven.end()
  }
}

class DrivenRun {
  /** By index of the node; `undefined` for machines. */
  readonly #programs: readonly (Program | undefined)[]
  readonly #ids: readonly string[]
  readonly #names: Names
  readonly #bodies = new Bodies()
  /** The run, from the start of the programs on. */
  #prepared: Run | undefined
  /** The run, while its time passes. */
  #run: Run | undefined
  #started = 0
  /** Number of recorded events that have been forwarded to the programs. */
  #obeyed = 0
  #faults = 0
  /** Number of programs that are starting again. */
  #starting = 0
  #reportedAt = 0
  /** In virtual time: when the run last advanced, or a program last finished a message. */
  #progressedAt = 0
  #timer: NodeJS.Timeout | undefined
  /** Time of the next event, for which the run waits. In microseconds. */
  #next = Number.NaN
  /** Is the run already scheduled to continue on the next turn of the event loop? */
  #isDue = false
  /**
   * Deferred actions of the programs. They wait until the run begins or, in virtual time, until all programs are idle.
   */
  readonly #held: { readonly node: number; readonly change: (run: Run) => void }[] = []
  /** True in virtual time: the clock stops while any program is busy, and then jumps to the next event. */
  timeWaits = false
  /** For each node: random numbers for the timers of its program. */
  readonly #chances = new Map<number, ReturnType<Run['random']>>()
  /** Reason why a program failed before the run began. */
  #failed: string | undefined
  #finish: () => void = () => {}
  #fail: (error: unknown) => void = () => {}

  constructor(
    readonly paced: PacedRuns,
    readonly visible: Visible,
    readonly place: Place,
  ) {
    const nodes = nodesOf(visible.protocol)
    this.#ids = nodes.map(({ id }) => id)
    this.#names = new Names(visible.given, visible.hasN0)
    const ids = this.#names.listed(nodes.flatMap(({ role }, node) => (place.commands[role] ? [node] : [])))
    this.#programs = nodes.map(({ id, role }, node) => {
      const command = place.commands[role]
      if (!command) return undefined
      const hear = (change: (run: Run) => void) => {
        this.#held.push({ node, change })
        this.#release()
      }
      const isBlackBox = isProgramOnly(visible.given.nodes[role].machine)
      const { all, initSender } = this.#names
      const options = { id, name: all[node], initSender, ids, command, folder: join(place.folder, id) }
      return new Program(options, place.keeper, {
        catchUp: () => this.timeWaits || this.#catchUp(),
        message: (to, body) => {
          if (isBlackBox && this.#isAskingInInit(node, to, body)) this.#answerAtOnce(node, to, body)
          // After a crash in the middle of a step, the rest of the program's output does not count.
          else hear((run) => run.isUp(node) && this.#sent(run, node, to, body))
        },
        timer: (name, after, request) =>
          hear((run) => run.isUp(node) && this.#set(run, node, { node: id, name, request }, after)),
        finished: () => {
          this.#progressedAt = now()
          this.#release()
          if (this.timeWaits) this.#catchUp()
        },
        said: (line) => hear((run) => note(run, node, `${id}: ${line}`, line)),
        failed: (reason) => {
          this.#failed ??= reason
          this.#act((run) => broke(run, node, reason))
        },
      })
    })
  }

  async toTheEnd(seed: number): Promise<Run> {
    const { signal } = this.place
    const cancel = (run: Run) => pure(() => run.cancel())
    const stop = () => {
      // If the run has not begun, kill the programs instead of waiting for them to start.
      if (this.#run) this.#act(cancel)
      else for (const program of this.#programs) program?.stop()
    }
    signal?.addEventListener('abort', stop)
    const measuring = setInterval(() => void this.#measure(), measureIntervalMs)
    try {
      const run = this.paced.begin(seed, this.place.pace.trace?.initial.chosen)
      this.#prepared = run
      const ended = new Promise<void>((resolve, reject) => {
        this.#finish = resolve
        this.#fail = reject
      })
      // The programs of absent nodes start when their nodes join.
      const present = this.#programs.flatMap((program, node) => (program && run.isUp(node) ? [program] : []))
      await Promise.race([Promise.all(present.map((program) => program.start())), ended])
      if (this.#failed !== undefined) throw new ProtocolError(this.#failed)
      this.timeWaits = present.length > 0 && present.every((program) => program.reports)
      this.#run = run
      this.#started = now()
      this.#progressedAt = this.#started
      this.#release()
      if (signal?.aborted) this.#act(cancel)
      else this.#catchUp()
      await ended
      return run
    } finally {
      signal?.removeEventListener('abort', stop)
      clearInterval(measuring)
    }
  }

  /** Stops a program that needs too much memory. */
  async #measure(): Promise<void> {
    const running = this.#programs.flatMap((program) => {
      const { pid } = program ?? {}
      return program && pid !== undefined ? [{ program, pid }] : []
    })
    const { memory = defaultMemoryBytes } = this.place
    const sizes = await memoryOf(running.map(({ pid }) => pid))
    for (const [index, { program, pid }] of running.entries()) {
      if (sizes[index] <= memory || program.pid !== pid) continue
      program.refuse(`needs ${bytes(sizes[index])} of memory. The limit is ${bytes(memory)} (\`memory\`).`)
    }
  }

  /** Ends the programs. */
  async end(): Promise<void> {
    clearTimeout(this.#timer)
    this.#run = undefined
    await Promise.all(this.#programs.map((program) => program?.end()))
  }

  /** Advances the run to the current time. */
  readonly #catchUp = (): void => {
    this.#isDue = false
    this.#next = Number.NaN
    if (!this.#run) return
    this.#act((run) => {
      const { pace } = this.place
      const isReady = this.#starting === 0 && !this.#isWaiting
      if (!this.timeWaits) pace.advance(run, Math.round((now() - this.#started) * 1000), isReady)
      else if (isReady) {
        pace.advance(run, Math.max(run.now, pace.next(run)), true)
        // The time that the machines and the judges take does not count against a program.
        this.#progressedAt = now()
      } else if (now() - this.#progressedAt > this.#responseTimeoutMs) this.#hang(run)
      if (now() - this.#reportedAt < progressIntervalMs) return
      this.#reportedAt = now()
      this.place.progress(run)
    })
  }

  /** Is virtual time paused because a program is still busy? */
  get #isWaiting(): boolean {
    return this.timeWaits && this.#programs.some((program) => program?.isBusy)
  }

  /** How long a program may take to process one message. */
  get #responseTimeoutMs(): number {
    return responseTimeoutMs(this.#programs.length)
  }

  /** Ends the run because a program did not report "done" in time. */
  #hang(run: Run): void {
    const node = this.#programs.findIndex((program) => program?.isBusy)
    const late = `${this.#ids[node]} did not say "done" within ${this.#responseTimeoutMs / 1000} s.`
    broke(run, node, late + this.#programs[node]?.missingLineBreak)
  }

  /** Performs the deferred actions of the programs, unless they must still wait. */
  #release(): void {
    if (!this.#run || this.#isWaiting) return
    const held = this.#held.splice(0)
    // Use a fixed order, so that the result does not depend on which program was faster.
    if (this.timeWaits) held.sort((one, other) => one.node - other.node)
    for (const { change } of held) this.#act(change)
  }

  /** Applies a change to the run, forwards the resulting events to the programs, and schedules the next event. */
  #act(change: (run: Run) => void): void {
    const run = this.#run
    if (!run) return
    try {
      change(run)
      this.#obey(run)
      this.#wait(run)
    } catch (error) {
      this.#run = undefined
      this.#fail(error)
    }
  }

  #wait(run: Run): void {
    if (run.ended) {
      clearTimeout(this.#timer)
      this.#run = undefined
      this.#finish()
      return
    }
    const isPausing = this.#isWaiting || (this.timeWaits && this.#starting > 0)
    const next = isPausing ? Number.POSITIVE_INFINITY : this.place.pace.next(run)
    if (next === this.#next) return
    this.#next = next
    clearTimeout(this.#timer)
    const milliseconds = this.timeWaits && !isPausing ? 0 : next / 1000 - (now() - this.#started)
    // `setTimeout` waits at least a millisecond, so use `setImmediate` for an event that is already due.
    if (milliseconds > 0) this.#timer = realTimers.setTimeout(this.#catchUp, Math.min(milliseconds, progressIntervalMs))
    else this.#isDue ||= Boolean(realTimers.setImmediate(this.#catchUp))
  }

  /** Forwards new events (deliveries, crashes, restarts, ...) from the simulated nodes to their programs. */
  #obey(run: Run): void {
    const { recorded = [] } = run.log
    while (this.#obeyed < recorded.length) this.#happened(recorded[this.#obeyed++])
    for (const { node: id, name, request } of this.place.pace.timers.takeFired()) {
      const node = this.#ids.indexOf(id)
      recorded.push({ at: run.now, type: 'timer', node, timer: name })
      this.#programs[node]?.fire(request)
    }
    while (this.#faults < run.timeline.length) {
      const fault = run.timeline[this.#faults++]
      const program = 'node' in fault ? this.#programs[this.#ids.indexOf(fault.node)] : undefined
      if (!program) continue
      if (fault.fault === 'slow') {
        if (this.timeWaits)
          throw new ProtocolError(`${fault.node} cannot be slow, because time waits until its program is done.`)
        if (process.platform === 'win32')
          throw new ProtocolError(`${fault.node} is a program, which Windows cannot slow down.`)
        program.slow(fault.factor)
      }
      if (fault.fault === 'clockJump') {
        throw new ProtocolError(`The clock of ${fault.node} cannot jump, because ${fault.node} is a program.`)
      }
    }
    if (recorded.length > maxEvents) {
      const sent = this.#ids.map(
        (_, node) => recorded.filter((each) => each.type === 'lie' && each.node === node).length,
      )
      const most = Math.max(...sent)
      throw new ProtocolError(
        `The run has more than ${number(maxEvents)} events: ${this.#ids[sent.indexOf(most)]} alone has sent ${plural(most, 'message')}. Make the run shorter, or let the programs send less.`,
      )
    }
  }

  #happened(event: Happening): void {
    switch (event.type) {
      case 'deliver':
      case 'duplicate': {
        const { from, to, message } = event
        const [sender, program] = [this.#programs[from], this.#programs[to]]
        if (!program) return
        const order = orderOf(message)
        if (order) {
          if (order === 'retire') this.#stop(to)
          else if (program.pid === undefined) void this.#restart(program)
          return
        }
        const hasCopy = event.type === 'duplicate'
        const body = sender
          ? bodyOf(message as unknown as Body)
          : this.#names.translated(this.#bodies.ofMachine(message, from, to, hasCopy))
        program.send(this.#names.of(to, from), body)
        return
      }
      case 'input':
        this.#programs[event.node]?.send(outside, this.#bodies.ofMachine(event.event, -1, event.node, false))
        return
      case 'crash':
      case 'leave':
        this.#stop(event.node)
        return
      case 'restart':
      case 'join':
        void this.#restart(this.#programs[event.node])
    }
  }

  #stop(node: number): void {
    this.#programs[node]?.stop()
    this.place.pace.timers.clear(this.#ids[node])
  }

  async #restart(program: Program | undefined): Promise<void> {
    if (!program) return
    this.#starting++
    await program.start()
    this.#starting--
    if (this.timeWaits) this.#catchUp()
  }

  /** A program sets a timer. @param after shortest and longest time until it fires, in milliseconds */
  #set(run: Run, node: number, timer: ProgramTimer, [least, most]: readonly [number, number]): void {
    const { timers } = this.place.pace
    const chance = getOrMake(this.#chances, node, () => run.random(`timers of program ${node}`))
    timers.set(timer)
    run.later(run.now + Math.round(1000 * (least + (most - least) * chance.unit())), () => timers.fire(timer))
  }

  /** Is this a request to a machine, such as a store, from a program that has not answered `init` yet? */
  #isAskingInInit(node: number, to: string, { msg_id }: Body): boolean {
    if (msg_id === undefined || !this.#programs[node]?.isStarting) return false
    const receiver = this.#names.find(node, to)
    return receiver !== undefined && !this.#programs[receiver]
  }

  /** Delivers a request and its reply in no time, because time may be waiting for the program that asks. */
  #answerAtOnce(node: number, to: string, body: Body): void {
    const run = this.#prepared
    if (!run || run.ended) return
    const directed = new Directed(run)
    const deliver = (end: 'from' | 'to', field: 'msg_id' | 'in_reply_to') => {
      const found = directed.messages.find(
        (each) => each[end] === node && (each.message as Body)[field] === body.msg_id,
      )
      if (found) pure(() => directed.deliver(found.slot, false))
    }
    try {
      this.#sent(run, node, to, body)
      deliver('from', 'msg_id')
      deliver('to', 'in_reply_to')
      this.#obey(run)
      if (this.#run) this.#wait(run)
    } catch (error) {
      this.#run = undefined
      this.#fail(error)
    }
  }

  /** A program has sent a message. */
  #sent(run: Run, node: number, to: string, body: Body): void {
    if (to === outside) return
    const receiver = this.#names.find(node, to)
    if (receiver === undefined && to === 'n0' && isWorkload(this.visible.given)) throw new NeedsN0()
    const fault = receiver === undefined ? ', which is not a node' : this.#faultIn(body, node, receiver)
    if (receiver === undefined || fault) {
      const what = eventText(body.type === untyped ? body.body : body)
      broke(run, node, `${this.#ids[node]} sends ${what} to "${to}"${fault}.`)
      return
    }
    const own = messageOf(body)
    const message = this.#programs[receiver] ? own : this.#bodies.toMachine(receiver, this.#names.withIds(own))
    const { traffic } = run
    const earlier = this.#isDropped(run, node, receiver) ? new Set(traffic.flights.slots()) : undefined
    pure(() => {
      if (run.faults.survivesSend(node)) run.lie(node, receiver, message)
      if (earlier) for (const slot of [...traffic.flights.slots()]) if (!earlier.has(slot)) traffic.lose(slot)
    })
  }

  /** Maelstrom drops what a node sends to another across a partition. By default, a simulation holds it back. */
  #isDropped(run: Run, from: number, to: number): boolean {
    const { given, options } = this.visible
    if (!this.#programs[to] || options.network?.unreachable || !isWorkload(given)) return false
    return run.traffic.links.blocked().some(([sender, receiver]) => sender === from && receiver === to)
  }

  /** The end of a sentence that says why a message cannot be sent; `undefined` if it can. */
  #faultIn({ type, src_: src }: Body, node: number, receiver: number): string | undefined {
    if (src !== undefined && src !== outside && this.#names.find(node, src) === undefined)
      return ` with "${src}" in "src", which is not a node`
    return type === untyped && !this.#programs[receiver] ? ' without a "type"' : undefined
  }
}

/** Adds a text to the record of a run. @param stderr the program's line that the text quotes */
const note = (run: Run, node: number, text: string, stderr?: string): void =>
  void run.log.recorded?.push({ at: run.now, type: 'world', node, text, stderr })

/** Ends the run because a program has failed. */
function broke(run: Run, node: number, reason: string): void {
  note(run, node, reason)
  pure(() => {
    run.violate(followsModel, reason)
    run.cancel()
  })
}
