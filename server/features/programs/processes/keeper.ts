/**
 * A small process that outlives the process which drives the programs, even if that one is killed. The keeper then
 * kills the programs, and removes their folder.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { killTimeoutMs, nodeEnvironment, treeKiller } from './launch.js'

// Source of the keeper process, which kills programs as `killTree` does. It is a string because the kernel is bundled
// into one file, from which the keeper needs nothing else.
const keep = `
const { spawnSync } = require('node:child_process')
const { rmSync } = require('node:fs')
const [, folder, killer, ...args] = process.argv
const pids = new Set()
let rest = ''
process.stdin.setEncoding('utf8')
process.stdin.on('data', (text) => {
  const lines = (rest + text).split('\\n')
  rest = lines.pop()
  for (const line of lines) pids[line[0] === '+' ? 'add' : 'delete'](Number(line.slice(1)))
})
process.stdin.on('end', () => {
  for (const pid of pids) {
    const options = { stdio: 'ignore', windowsHide: true, timeout: ${killTimeoutMs} }
    if (killer && spawnSync(killer, [...args, String(pid)], options).status === 0) continue
    try { process.kill(killer ? pid : -pid, 'SIGKILL') } catch {}
  }
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
})
`

export class Keeper {
  /** One message for each cleanup that failed. */
  readonly warnings = new Set<string>()
  readonly #process: ChildProcess

  /** @param folder temporary folder to remove at the end */
  constructor(readonly folder: string) {
    this.#process = spawn(process.execPath, ['-e', keep, folder, ...treeKiller(process.platform, process.env)], {
      env: nodeEnvironment(),
      stdio: ['pipe', 'ignore', 'ignore'],
      // A signal to the group of this process must not reach the keeper.
      detached: true,
      windowsHide: true,
    })
    this.#process.stdin?.on('error', () => {})
  }

  started(pid: number): void {
    this.#process.stdin?.write(`+${pid}\n`)
  }

  ended(pid: number): void {
    this.#process.stdin?.write(`-${pid}\n`)
  }

  /** Kills the programs that still run, and removes the folder. */
  async end(): Promise<void> {
    const { exitCode, signalCode } = this.#process
    const exit = (exitCode ?? signalCode) === null ? once(this.#process, 'exit') : undefined
    this.#process.stdin?.end()
    await exit
    // Remove the folder again: if the keeper failed to, this reports why.
    await rm(this.folder, { recursive: true, force: true }).catch(({ message }) =>
      this.warnings.add(`The temporary folder "${this.folder}" could not be removed: ${message}.`),
    )
  }
}
