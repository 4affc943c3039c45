/** Ties the process of TypeScript 7 to its thread, so that each ends with the other. */
import { type ChildProcess, spawn } from 'node:child_process'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { unlessThrown } from '../../../common/util/errors.js'

const ended = 'its process has ended'

export class CompilerProcess {
  /** @param id shared by both threads; 0 while there is no process */
  constructor(readonly id: Int32Array = new Int32Array(new SharedArrayBuffer(4))) {}

  /** A thread cannot end while it waits for an answer of the process. @returns false if there is none */
  readonly kill = (): boolean => {
    const pid = Atomics.exchange(this.id, 0, 0)
    return pid !== 0 && unlessThrown(() => process.kill(pid, 'SIGKILL')) === true
  }

  /** Watches the process that `start` spawns. TypeScript's client does not reveal it. */
  watch<T>(start: () => T): T {
    let child: ChildProcess | undefined
    const note = (message: unknown) => (child = (message as { process: ChildProcess }).process)
    subscribe('child_process', note)
    const started = start()
    unsubscribe('child_process', note)
    Atomics.store(this.id, 0, child?.pid ?? 0)
    // A busy TypeScript does not notice that its parent was killed. Windows ends children with their parent.
    const guard = process.platform === 'win32' ? undefined : spawn('/bin/sh', ['-c', `read _; kill -9 ${child?.pid}`])
    guard?.on('error', () => {})
    child?.on('exit', async () => {
      Atomics.store(this.id, 0, 0)
      if (guard?.kill()) await once(guard, 'exit')
      throw new Error(ended)
    })
    return started
  }
}

export function throwIfCompilerEnded(error: unknown): void {
  if (/^Error: (?:Unexpected EOF|EOF|EPIPE|ECONNRESET)\b/.test(String(error))) throw new Error(ended)
}
