/** The VS Code that is installed on this machine. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { spawn, spawnSync } from 'cross-spawn'
import { findOnPath } from './locations.mjs'

const macApp = 'Applications/Visual Studio Code.app/Contents/Resources/app/bin/code'
const usualPlaces = [
  path.join('/', macApp),
  path.join(os.homedir(), macApp),
  '/usr/share/code/bin/code',
  '/snap/bin/code',
  path.join(process.env.LOCALAPPDATA ?? '', 'Programs', 'Microsoft VS Code', 'bin', 'code.cmd'),
  path.join(process.env.ProgramFiles ?? '', 'Microsoft VS Code', 'bin', 'code.cmd'),
]

/** Path of its command; `undefined` if there is none, or no desktop to show it on. */
export function findDesktopCode() {
  if (!hasDesktop() && !process.env.VSCODE_IPC_HOOK_CLI) return undefined // set in a terminal of VS Code
  return (
    ['code', 'code-insiders', 'codium', 'cursor', 'windsurf'].map(findOnPath).find(Boolean) ??
    usualPlaces.find((file) => fs.existsSync(file))
  )
}

/** Scheme of the links that the VS Code with this command handles. */
export const uriSchemeOf = (command) =>
  ({ 'code-insiders': 'vscode-insiders', codium: 'vscodium', cursor: 'cursor', windsurf: 'windsurf' })[
    path.parse(command).name
  ] ?? 'vscode'

/**
 * Runs the command of VS Code.
 *
 * @returns did the command succeed?
 */
export function runDesktopCode(command, args) {
  return spawnSync(command, args, { stdio: 'inherit' }).status === 0
}

/** Opens an address in the user's browser if there is a desktop. */
export function showInBrowser(url) {
  if (!hasDesktop()) return
  const opener = { darwin: 'open', win32: 'explorer' }[process.platform] ?? 'xdg-open'
  const child = spawn(opener, [url], { stdio: 'ignore', detached: true })
  child.on('error', () => {}) // if the command does not exist, the printed address is enough
  child.unref()
}

function hasDesktop() {
  if (process.platform !== 'linux') return true
  return Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY)
}
