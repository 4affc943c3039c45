/** Runs Node.js for Windows: on Windows the one that runs this file, and elsewhere one that it installs, under Wine. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { nodeUnderWine } from './wine.mjs'

/**
 * @param {string[]} args with paths from the root of the repository
 * @returns {{ status: number | null, output: string }}
 */
export function runOnWindows(args, variables = {}) {
  const scratch = scratchFolder('protocol-notebook-windows')
  const node = process.platform === 'win32' ? { command: [process.execPath] } : nodeUnderWine(scratch)
  const [command, ...before] = node.command
  const env = { ...process.env, ...variables, ...node.env }
  // Under Wine, Node.js cannot write to a pipe of the host.
  const log = path.join(scratch, 'output.txt')
  const descriptor = fs.openSync(log, 'w')
  const options = { cwd: repository, env, stdio: ['ignore', descriptor, descriptor] }
  const { status } = spawnSync(command, [...before, ...args], options)
  fs.closeSync(descriptor)
  const output = fs.readFileSync(log, 'utf8')
  fs.rmSync(scratch, { recursive: true })
  return { status, output }
}
