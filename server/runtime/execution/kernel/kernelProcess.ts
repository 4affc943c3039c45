/** A kernel: a child process that evaluates cells. If the process dies, its listener gets the reason. */

import { type ChildProcess, fork } from 'node:child_process'
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import os from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { editorFlag, runFlag } from '../../../common/threads/editorFlag.js'
import { bytes } from '../../../common/util/amounts.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { plugAndPlayOptions } from '../../language/project/plugAndPlay.js'
import type { EndCause, FromKernel, KernelStart, ToKernel } from './kernelMessages.js'
import { graceMs, memoryExceeded } from './watchdog.js'

export interface KernelOptions {
  /** File of the kernel's bundle. */
  readonly kernelPath: string
  /** Folder that the imports of the cells are resolved from. */
  readonly folder: string
  /** Memory limit of the process, in bytes. */
  readonly memoryLimitBytes: number
  /** True to run the kernel at low CPU priority, as in an editor where the author types. */
  readonly background?: boolean
  /** True if the kernel stays long after its cells have run. It then gives its garbage back to the system. */
  readonly lingers?: boolean
  /** True if nothing replaces an output once it is shown, as in a log. A provisional one is then wasted work. */
  readonly isLogged?: boolean
}

export interface KernelListener {
  message(message: FromKernel): void
  /**
   * Called when the process has ended, and its temporary files are removed.
   * @param reason clause that follows the name of the cell: "ended the kernel: ..."
   */
  died(reason: string): void
}

/** Electron's V8 compresses pointers, so no flag gives it a larger heap. */
const electronHeapBytes = 4 * 2 ** 30

/** Characters kept from the end of stderr, where V8 says why it crashed. */
const stderrTailLength = 16_384
const shownLineLength = 500

export class KernelProcess {
  readonly #process: ChildProcess
  /** Resolves after the listener has been told that the process exited. */
  readonly gone: Promise<void>
  #stderrTail = ''
  #cause: EndCause | undefined
  #temporaryPaths: readonly string[] = []
  /** True while an unfinished call, such as `check`, has reported progress. */
  #isWorking = false
  /** Timer that kills the process, and the latest moment for that. Set while the kernel is expected to stop. */
  #deadline: { readonly timer: NodeJS.Timeout; readonly latest: number } | undefined
  #isReady = false
  #isEnding = false
  #wasStuck = false

  /** Starts the process. When it is ready, it sends the message `ready`. */
  constructor(
    { kernelPath, folder, memoryLimitBytes, background, lingers = false, isLogged = false }: KernelOptions,
    listener: KernelListener,
  ) {
    const start: KernelStart = { folder, parent: process.pid, memoryLimitBytes, lingers, isLogged }
    const tuning = background ? editorFlag : runFlag
    this.#process = fork(kernelPath, [JSON.stringify(start)], {
      // A notebook that was never saved may have no folder.
      ...(existsSync(folder) && { cwd: folder }),
      env: kernelEnvironment(folder),
      // A larger young generation lets more objects die before the garbage collector has to copy them.
      execArgv: [
        ...(tuning ? [tuning] : []),
        '--max-semi-space-size=32',
        `--max-old-space-size=${Math.ceil(memoryLimitBytes / 2 ** 20)}`,
        // Without a full collection while the kernel starts. One that ends with its run can afford more garbage.
        ...(lingers ? ['--initial-old-space-size=32'] : ['--initial-old-space-size=64', '--min-semi-space-size=8']),
      ],
      // The kernel has a process group of its own, so that Ctrl+C in a terminal reaches only the program that runs the
      // notebook. That program then interrupts the kernel.
      detached: process.platform !== 'win32',
      serialization: 'advanced',
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    })
    // The priority is set before the process has threads, because new threads inherit it.
    if (background && this.#process.pid !== undefined) lowerPriority(this.#process.pid)
    this.#process.stdout?.resume()
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderrTail = (this.#stderrTail + text).slice(-stderrTailLength)
    })
    this.#process.on('message', (message: FromKernel) => {
      this.#note(message)
      listener.message(message)
    })
    this.gone = this.#death(memoryLimitBytes).then(async (reason) => {
      clearTimeout(this.#deadline?.timer)
      await Promise.allSettled(this.#temporaryPaths.map((path) => rm(path, { recursive: true, force: true })))
      listener.died(reason)
    })
  }

  send(message: ToKernel): void {
    // Ignore send errors: if the kernel has died, its exit event reports that.
    if (this.#process.connected) this.#process.send(message, () => {})
  }

  /**
   * Interrupts the running cell. The process is killed if the cell neither ends nor reports progress.
   * @param ended resolves when the cell has ended
   */
  async interrupt(ended: Promise<unknown>): Promise<void> {
    this.send({ type: 'interrupt' })
    this.#expectStop()
    await ended
    if (this.#isEnding) return
    clearTimeout(this.#deadline?.timer)
    this.#deadline = undefined
  }

  /** Ends the process, after its open calls have written their checkpoints and sent their reports. */
  end(isRunningCell: boolean): void {
    this.#isEnding = true
    if (isRunningCell || this.#isWorking) {
      this.send({ type: 'end' })
      this.#expectStop()
    } else this.#process.kill('SIGKILL')
  }

  #note(message: FromKernel): void {
    switch (message.type) {
      case 'ready':
        this.#isReady = true
        break
      case 'progress':
        this.#isWorking = true
        if (this.#deadline) this.#killAfter(graceMs.working)
        break
      case 'idle':
        this.#isWorking = false
        break
      case 'temporary':
        this.#temporaryPaths = message.paths
        break
      case 'ending':
        this.#cause = message.cause
        this.end(true)
        break
    }
  }

  #expectStop(): void {
    if (!this.#deadline) this.#killAfter(this.#isWorking ? graceMs.working : graceMs.silent)
  }

  #killAfter(milliseconds: number): void {
    const { timer: before, latest = performance.now() + graceMs.max } = this.#deadline ?? {}
    clearTimeout(before)
    // If this process was busy, unread messages may lift the deadline. `setImmediate` lets them arrive first.
    const timer = setTimeout(() => setImmediate(kill), Math.min(milliseconds, latest - performance.now())).unref()
    const kill = () => {
      if (this.#deadline?.timer === timer) this.#wasStuck = this.#process.kill('SIGKILL')
    }
    this.#deadline = { timer, latest }
  }

  /** @returns the reason why the process has ended */
  #death(memoryLimitBytes: number): Promise<string> {
    return new Promise((resolve) => {
      this.#process.on('error', (error) => {
        if (this.#process.pid === undefined) resolve(`needs a kernel, which could not be started: ${error.message}.`)
      })
      this.#process.on('exit', async (code, signal) => {
        // Wait briefly for output that arrives after `exit`. The event `close` is no alternative: it would also wait
        // for any processes that a cell has started.
        if (!this.#process.killed) await sleep(50)
        const cause = this.#cause ?? (isOutOfMemory(this.#stderrTail) ? 'memory' : this.#wasStuck ? 'stuck' : signal)
        const failedToStart = !this.#isReady && !isImposed(cause)
        resolve(
          failedToStart ? failureAtStart(cause, code, this.#stderrTail) : reasonOfDeath(cause, code, memoryLimitBytes),
        )
      })
    })
  }
}

/** Never raises it, which an ordinary user may not do. A kernel runs with any priority, so failures are ignored. */
function lowerPriority(pid: number): void {
  unlessThrown(() => os.setPriority(pid, Math.max(os.getPriority(), os.constants.priority.PRIORITY_BELOW_NORMAL)))
}

/**
 * Environment of the user, without the variables that control this process or the editor, and with those
 * that finding the folder's packages needs.
 */
function kernelEnvironment(folder: string): NodeJS.ProcessEnv {
  const environment = { ...process.env }
  for (const name of Object.keys(environment)) {
    if (/^(NODE_OPTIONS$|NODE_CHANNEL_|NODE_UNIQUE_ID$|NODE_V8_COVERAGE$|VSCODE_)/.test(name)) delete environment[name]
  }
  const options = plugAndPlayOptions(folder)
  return options === undefined ? environment : { ...environment, NODE_OPTIONS: options }
}

const isOutOfMemory = (stderrTail: string): boolean =>
  stderrTail.includes(memoryExceeded) || /(heap|process) out of memory|Array buffer allocation failed/.test(stderrTail)

type Cause = NodeJS.Signals | 'memory' | 'stuck' | null

const isFromOutside = (cause: Cause): boolean => cause === 'SIGTERM' || cause === 'SIGHUP' || cause === 'SIGKILL'

/** True if a limit or a signal has ended the kernel, and not a failure of its own. */
const isImposed = (cause: Cause): boolean => cause === 'memory' || cause === 'stuck' || isFromOutside(cause)

/** No cell has run yet, so none is to blame. Only stderr knows the reason. */
function failureAtStart(cause: Cause, code: number | null, stderr: string): string {
  const start = `needs a kernel, which ended while it started (${cause ?? `exit code ${code}`})`
  // Above an error, Node.js prints its line of source, which in a bundle may be of any length.
  const lines = stderr.split(/\r?\n/).filter((line) => !/^\s+at |^[\s^]*$/.test(line))
  const text = lines
    .map((line) => (line.length > shownLineLength ? `${line.slice(0, shownLineLength)}…` : line))
    .join('\n')
  return text === '' ? `${start} and printed nothing.` : `${start}. It printed:\n${text}\n`
}

function reasonOfDeath(cause: Cause, code: number | null, memoryLimitBytes: number): string {
  if (cause === 'memory') {
    const limit = bytes(memoryLimitBytes)
    if (process.versions.electron && memoryLimitBytes > electronHeapBytes)
      return `needed more than the kernel's ${limit} of memory, or than the ${bytes(electronHeapBytes)} that VS Code allows for JavaScript objects. Bound the model (within, depth, inFlight), store less data, or run the notebook in a terminal, with --memory.`
    return `needed more than the kernel's ${limit} of memory. Bound the model (within, depth, inFlight), store less data, or raise the memory limit.`
  }
  if (cause === 'stuck') return 'did not stop when it was interrupted, so its kernel was ended.'
  if (isFromOutside(cause)) return `lost its kernel, which was ended from outside (${cause}).`
  if (cause === null && code !== 134) {
    return `ended the kernel (exit code ${code}), as process.exit does. Remove that call.`
  }
  return `crashed the kernel (${cause ?? `exit code ${code}`}). Look for native code or process.abort in it.`
}
