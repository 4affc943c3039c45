/**
 * A program that runs as a node: it reads messages from its stdin and prints messages on its stdout, one in each line.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { number } from '../../../common/util/amounts.js'
import type { JsonValue } from '../../../common/util/json.js'
import { now } from '../../../engine/confinement/index.js'
import { jsonText } from './exactJson.js'
import type { Keeper } from './keeper.js'
import { type Command, killTimeoutMs, killTree, launch, signalGroup } from './launch.js'
import { type Body, lineOf, messageIn, quoted, readLines } from './lines.js'

export interface ProgramOptions {
  readonly id: string
  /** The node name that the program is given. Default: `id`. */
  readonly name?: string
  /** A second name of the driver, under which it sends `init`. */
  readonly initSender?: string | undefined
  /** Names of all nodes that are programs. */
  readonly ids: readonly string[]
  readonly command: Command
  /** The node's data folder, which survives restarts. */
  readonly folder: string
}

export interface ProgramListener {
  /**
   * Called once for each chunk of output, before the other callbacks. If it stops the program, the chunk is ignored.
   */
  catchUp(): void
  /** The program has sent a message. */
  message(to: string, body: Body): void
  /** The program sets a timer. @param after shortest and longest time until it fires, in milliseconds */
  timer(name: string, after: readonly [number, number], request: JsonValue | undefined): void
  /** The program has reported "done" for a message. */
  finished(): void
  /** The program has printed a line on its stderr. */
  said(line: string): void
  /** The program ended, or printed something that is not a message. @param reason sentence that begins with the node */
  failed(reason: string): void
}

/**
 * Sender of `init`, and receiver of messages that set timers. No node has this name, because the names of nodes end in a
 * number.
 */
const driver = 'driver'
/**
 * Timeout for answering `init` or finishing a message: a base time, plus some for each program that starts
 * concurrently.
 */
export const responseTimeoutMs = (programs: number): number => 30_000 + 2000 * programs
/** A program fails if more than this many bytes wait unread on its stdin. */
const maxUnreadBytes = 2 ** 26
/** Rate limit on a program's output: a burst of lines, plus some per second. */
const maxLines = { atOnce: 20_000, perSecond: 5000 }
/** Number of recent stderr lines that are searched for an error. */
const maxStderrLines = 50

/** How long the output of a program is read after its exit. */
const outputGraceMs = 1000

/** A slowed program is suspended once in each such period. */
const suspendPeriodMs = 100

export class Program {
  /** Does the program report "done" after each message? Then it can run in virtual time. */
  reports = false
  #process: ChildProcessWithoutNullStreams | undefined
  /** Lines that wait until the program has answered `init`; `undefined` if it has, or if the node is down. */
  #waiting: string[] | undefined
  /** The `msg_id`s that the program has sent before `init_ok`. Their replies do not wait. */
  readonly #askedInInit = new Set<unknown>()
  /** The name of the driver to which the program sends its timers, and from which it expects the replies. */
  #timerSender = driver
  #openLine: () => string = () => ''
  /** Latest lines on stderr. */
  readonly #said: string[] = []
  /** Number of messages for which the program has not yet reported "done". */
  #unfinished = 0
  #pausing: NodeJS.Timeout | undefined
  /** Generation counter, incremented on each start and stop. Output and exits of earlier generations are ignored. */
  #turn = 0
  /** Resolved when all processes of this node have ended, or have outlived the attempt to kill them. */
  #ended: Promise<void> = Promise.resolve()
  /** Kills the latest process. */
  #kill = () => {}

  constructor(
    readonly options: ProgramOptions,
    readonly keeper: Keeper,
    readonly listener: ProgramListener,
  ) {}

  /**
   * Starts the program. If it cannot start, the listener gets the reason.
   *
   * @returns a promise for the moment at which the program has answered `init`, or has ended
   */
  async start(): Promise<void> {
    const turn = ++this.#turn
    this.#waiting = []
    this.#askedInInit.clear()
    this.#unfinished = 1
    // Wait for the node's previous process to exit, because it may still be using the node's files.
    await this.#ended
    if (turn !== this.#turn) return
    const { id, name = id, initSender = driver, ids, command, folder } = this.options
    mkdirSync(folder, { recursive: true })
    const isCurrent = () => turn === this.#turn
    const catchUp = () => {
      if (isCurrent()) this.listener.catchUp()
    }
    const fail = (reason: string) => {
      catchUp()
      if (isCurrent()) this.refuse(reason)
    }
    const cannotStart = ({ message }: Error) =>
      fail(`cannot start: ${message}. Its command is ${JSON.stringify(command)}.`)
    let child: ChildProcessWithoutNullStreams
    try {
      child = launch(command, { DATA_FOLDER: folder, DRIVER_ID: initSender })
    } catch (error) {
      return cannotStart(error as Error)
    }
    this.#process = child
    const closed = this.#watch(child)
    this.#ended = closed
    child.on('error', cannotStart)
    child.on('close', (code, signal) => fail(`ended by itself (${signal ?? `exit code ${code}`}).`))
    // Ignore write errors: if the program has ended, the event `close` reports it.
    child.stdin.on('error', () => {})
    const wait = responseTimeoutMs(ids.length)
    const begun = now()
    let lines = 0
    /** Counts a line that the program has printed. @returns whether the program may go on */
    const counted = (line: string): boolean => {
      const seconds = (now() - begun) / 1000
      if (++lines > maxLines.atOnce + maxLines.perSecond * seconds)
        fail(
          `prints too much: ${number(lines)} lines in ${seconds.toFixed(1)} s, such as ${JSON.stringify(quoted(line))}.`,
        )
      return isCurrent()
    }
    await new Promise<void>((resolve) => {
      const late = setTimeout(
        () => fail(`did not answer "init" within ${wait / 1000} s.${this.missingLineBreak}`),
        wait,
      )
      const settle = () => {
        clearTimeout(late)
        resolve()
      }
      void closed.then(settle)
      const setTimer = (dest: string, { name, after, msg_id }: Body) => {
        this.#timerSender = dest
        const [least, most = least, ...more] = Array.isArray(after) ? after : [after]
        const isTime = typeof least === 'number' && typeof most === 'number' && least >= 0 && most >= least
        if (typeof name !== 'string' || !isTime || more.length > 0)
          fail(`sets a timer without a "name" and a number of milliseconds in "after".`)
        else this.listener.timer(name, [least, most], msg_id)
      }
      const read = (line: string) => {
        if (!isCurrent() || !counted(line)) return
        const message = messageIn(line, name)
        if (typeof message === 'string') fail(message)
        else if (message.dest !== driver && message.dest !== initSender) {
          const { dest, body } = message
          if (this.isStarting && body.msg_id !== undefined) this.#askedInInit.add(body.msg_id)
          this.listener.message(dest, body)
        } else if (message.body.type === 'timer') setTimer(message.dest, message.body)
        else if (message.body.type === 'done') {
          // In virtual time, the output limit applies per message instead of per second.
          lines = 0
          this.#unfinished = Math.max(0, this.#unfinished - 1)
          this.listener.finished()
        } else if (message.body.type !== 'init_ok') fail(`answers "init" with ${quoted(jsonText(message.body))}.`)
        else {
          this.reports = message.body.time === 'driver'
          const waiting = this.#waiting ?? []
          this.#waiting = undefined
          for (const line of waiting) this.#write(line)
          settle()
        }
      }
      const say = (line: string) => {
        this.#said.push(line)
        if (this.#said.length > maxStderrLines) this.#said.shift()
        if (isCurrent() && counted(line)) this.listener.said(quoted(line))
      }
      this.#openLine = readLines(child.stdout, catchUp, read, () =>
        fail('prints a line that never ends. A message is one line.'),
      )
      readLines(child.stderr, catchUp, say, () => {})
      child.stdin.write(lineOf(initSender, name, { type: 'init', msg_id: 1, node_id: name, node_ids: [...ids] }))
    })
  }

  /**
   * Cleans up after a process.
   *
   * @returns a promise for the moment at which it has ended and its output is read, or at which killing it has failed
   */
  #watch(child: ChildProcessWithoutNullStreams): Promise<void> {
    const { pid, stdout, stderr } = child
    if (pid !== undefined) this.keeper.started(pid)
    return new Promise((resolve) => {
      const { id } = this.options
      const { warnings } = this.keeper
      let grace: NodeJS.Timeout | undefined
      let deadline: NodeJS.Timeout | undefined
      const giveUp = () => {
        if (pid === undefined || (child.exitCode ?? child.signalCode) !== null) return
        warnings.add(`${id} could not be killed, and may still run. End process ${pid} yourself.`)
        for (const pipe of child.stdio) pipe?.destroy()
        child.unref()
        resolve()
      }
      this.#kill = () => {
        if (!killTree(child)) warnings.add(`taskkill failed for ${id}, so processes that it has started may still run.`)
        // If this thread was busy, the timer fires before the news of the exit is read.
        deadline = setTimeout(() => setImmediate(giveUp), killTimeoutMs).unref()
      }
      const exited = () => {
        if (pid === undefined) return resolve()
        // The program's child processes may still be running.
        killTree(child)
        this.keeper.ended(pid)
        // A process that has escaped, such as a daemon, would keep the pipes open forever.
        grace = setTimeout(() => {
          for (const pipe of [stdout, stderr]) pipe.destroy()
        }, outputGraceMs)
      }
      // cross-spawn reports a missing command on Windows by `error` in place of `exit`.
      child.on('exit', exited).on('error', exited)
      child.on('close', () => {
        clearTimeout(grace)
        clearTimeout(deadline)
        resolve()
      })
    })
  }

  /** Has the program yet to answer `init`? */
  get isStarting(): boolean {
    return this.#waiting !== undefined
  }

  /** A sentence to append if the program seems silent only because its last line has not ended; otherwise empty. */
  get missingLineBreak(): string {
    const line = this.#openLine()
    return line.trim() ? ` It has printed ${quoted(line)} without a line break. End each message with one.` : ''
  }

  /** Has the program yet to report "done" for some message? */
  get isBusy(): boolean {
    return this.#unfinished > 0
  }

  /** Sends a message to the program, or keeps it until the program is ready. */
  send(from: string, body: Body): void {
    if (!this.#process && !this.#waiting) return
    this.#unfinished++
    const line = lineOf(from, this.options.name ?? this.options.id, body)
    if (this.#waiting && !this.#askedInInit.has(body.in_reply_to)) {
      this.#waiting.push(line)
      return
    }
    this.#write(line)
    if ((this.#process?.stdin.writableLength ?? 0) > maxUnreadBytes) this.refuse('does not read its stdin.')
  }

  /** Batches consecutive lines into one write, because each write wakes the program. */
  #write(line: string): void {
    const stdin = this.#process?.stdin
    if (!stdin) return
    if (stdin.writableCorked === 0) {
      stdin.cork()
      process.nextTick(() => stdin.uncork())
    }
    stdin.write(line)
  }

  /** Tells the program that its timer has fired. @param request `msg_id` of the message that has set the timer */
  fire(request: JsonValue | undefined): void {
    this.send(this.#timerSender, { type: 'timer_ok', ...(request !== undefined && { in_reply_to: request }) })
  }

  /** Process id; `undefined` if the program is not running. */
  get pid(): number | undefined {
    return this.#process?.pid
  }

  /** Kills the program because it did something wrong. @param reason sentence without its subject */
  refuse(reason: string): void {
    this.stop()
    this.listener.failed(`${this.options.id} ${reason}${this.#lastWords}`)
  }

  /** Kills the program. Its later output is ignored. */
  stop(): void {
    const child = this.#process
    this.slow(1)
    this.#turn++
    this.#waiting = undefined
    this.#unfinished = 0
    this.#process = undefined
    if (child) this.#kill()
  }

  /** Suspends the program periodically, so that it takes `factor` times as long. 1 is full speed. */
  slow(factor: number): void {
    const { pid } = this.#process ?? {}
    clearTimeout(this.#pausing)
    if (pid === undefined) return
    signalGroup(pid, 'SIGCONT')
    if (factor <= 1) return
    const running = suspendPeriodMs / factor
    const pause = (isPaused: boolean) => {
      signalGroup(pid, isPaused ? 'SIGSTOP' : 'SIGCONT')
      this.#pausing = setTimeout(() => pause(!isPaused), isPaused ? suspendPeriodMs - running : running)
    }
    pause(true)
  }

  /** Kills the program, and waits until it has ended, or until it is clear that it cannot be killed. */
  async end(): Promise<void> {
    this.stop()
    await this.#ended
  }

  get #lastWords(): string {
    // Search backwards for the error line, because some runtimes print a long stack trace after it.
    const error = this.#said.findLast((line) => /^\S*(Error|Exception|panic)\b/.test(line))
    if (error) return ` It says on stderr: ${quoted(error)}`
    const last = this.#said.at(-1)
    return last ? ` Its last line on stderr: ${quoted(last)}` : ''
  }
}
