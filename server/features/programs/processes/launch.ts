/**
 * Starts a program so that it can be killed and measured together with the processes that it starts. On POSIX systems
 * it leads a process group. Windows has no such groups and no signals: there `taskkill` follows the tree of processes.
 */

import {
  type ChildProcess,
  type ChildProcessWithoutNullStreams,
  execFile,
  type SpawnOptionsWithoutStdio,
  spawnSync,
} from 'node:child_process'
import { readFileSync } from 'node:fs'
import { win32 } from 'node:path'
import { promisify } from 'node:util'
import { spawn } from 'cross-spawn'
import { sumOf } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'

/** A program and its arguments, or one line for the system's shell. */
export type Command = readonly string[] | string

/** Environment in which `process.execPath` runs as Node.js, even if it is VS Code's Electron binary. */
export const nodeEnvironment = (): NodeJS.ProcessEnv => ({ ...process.env, ELECTRON_RUN_AS_NODE: '1' })

/** The arguments of `spawn`. @param variables are added to the environment */
export function spawnArguments(
  command: Command,
  variables: NodeJS.ProcessEnv,
  platform: NodeJS.Platform,
): [file: string, args: string[], options: SpawnOptionsWithoutStdio] {
  // Node.js passes a line to `sh` or `cmd.exe` verbatim, with its quotes.
  const shell = typeof command === 'string'
  const [name, ...args] = shell ? [command] : command
  // `node` means the Node.js that runs the notebook, so it works even if none is installed.
  const isNode = !shell && name === 'node'
  const env = { ...(isNode ? nodeEnvironment() : process.env), ...variables }
  // On Windows, `detached` would give the program a console window of its own.
  return [isNode ? process.execPath : name, args, { shell, env, detached: platform !== 'win32', windowsHide: true }]
}

/** On Windows, cross-spawn finds batch files such as `npx.cmd`, and quotes their arguments for `cmd.exe`. */
export const launch = (command: Command, variables: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams =>
  spawn(...spawnArguments(command, variables, process.platform)) as ChildProcessWithoutNullStreams

/** The command that kills a process tree, once the pid is appended; empty on systems with process groups. */
export function treeKiller(platform: NodeJS.Platform, { SystemRoot = 'C:\\Windows' }: NodeJS.ProcessEnv): string[] {
  // Use the absolute path, because Windows would search the current folder first.
  return platform === 'win32' ? [win32.join(SystemRoot, 'System32', 'taskkill.exe'), '/T', '/F', '/PID'] : []
}

/** How long `taskkill` may run, and how long a killed program may take to end. */
export const killTimeoutMs = 10_000

/**
 * Kills a program and the processes that it has started.
 *
 * @returns false if `taskkill` has failed, so that only the program itself was killed
 */
export function killTree(
  { pid, exitCode, signalCode }: ChildProcess,
  [killer, ...args]: readonly string[] = treeKiller(process.platform, process.env),
): boolean {
  if (pid === undefined) return true
  if (!killer) signalGroup(pid, 'SIGKILL')
  // Kill only a running process: the pid of one that has exited may have been reused.
  else if (exitCode === null && signalCode === null) {
    const { status } = spawnSync(killer, [...args, String(pid)], {
      stdio: 'ignore',
      windowsHide: true,
      timeout: killTimeoutMs,
    })
    // `taskkill` also fails for a program that has just exited, which is no cause for a warning.
    return status === 0 || !signal(pid, 'SIGKILL')
  }
  return true
}

/** Signals a program and the processes that it has started. Does nothing on Windows. */
export function signalGroup(pid: number, name: NodeJS.Signals): void {
  if (process.platform !== 'win32') signal(-pid, name)
}

/** @returns false if the process has already exited, or if the system forbids the signal */
function signal(pid: number, name: NodeJS.Signals): boolean {
  return unlessThrown(() => process.kill(pid, name)) ?? false
}

/**
 * Memory of processes with all their descendants, in bytes. It is 0 for a process that has ended, and for all processes
 * on Windows.
 */
export async function memoryOf(pids: readonly number[]): Promise<readonly number[]> {
  if (process.platform === 'linux') return pids.map(memoryInTree)
  if (process.platform === 'win32') return pids.map(() => 0)
  // Each program is a process group leader, so sum the memory by group id.
  const { stdout } = await promisify(execFile)('ps', ['-A', '-o', 'pgid=,rss='])
  const rows = stdout.split('\n').map((line) => line.trim().split(/\s+/).map(Number))
  return pids.map((pid) => sumOf(rows, ([group, kilobytes]) => (group === pid ? 1024 * kilobytes : 0)))
}

function memoryInTree(pid: number): number {
  try {
    const [, kilobytes = 0] = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean)
    return children.reduce((sum, child) => sum + memoryInTree(Number(child)), 1024 * Number(kilobytes))
  } catch {
    // The process has ended.
    return 0
  }
}
