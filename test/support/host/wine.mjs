/** Wine, with Node.js for Windows in it. */
import fs from 'node:fs'
import path from 'node:path'
import { installed, lacking, run } from '../../../scripts/install.mjs'
import { findOnPath, repository } from '../../../scripts/locations.mjs'
import { compilerFor } from '../../../scripts/nativeCompiler.mjs'
import { nodeArchive, program } from '../../../scripts/programs.mjs'

const version = '26.10.0'
/** Wine's installation of Windows. */
const prefix = path.join(repository, '.programs', 'wine')
const nodeFolder = 'C:\\Program Files\\nodejs'

const wineVariables = {
  WINEPREFIX: prefix,
  WINEPATH: nodeFolder,
  WINEDEBUG: '-all',
  // Wine would offer to download .NET and a browser, and add entries to the desktop's menu.
  WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  LC_ALL: 'C.UTF-8', // the encoding of file names
  NODE_OPTIONS: `--require "Z:${import.meta.dirname}/winePipes.cjs"`,
  DISPLAY: undefined,
  WAYLAND_DISPLAY: undefined,
}

const randomLibrary = path.join(prefix, 'drive_c/windows/system32/bcryptprimitives.dll')
const stamp = path.join(prefix, `.installed-${version}`)
const archive = nodeArchive(version, 'win-x64.zip')
const node = program({ name: 'nodejs', version, megabytes: 90, archive, platform: 'win-64' })

/** Wine itself needs too much of the system to go into .programs. */
export const wineInstallations = [
  node,
  compilerFor('win32-x64'),
  {
    what: "Wine's drive C:",
    folder: prefix,
    megabytes: 750,
    isInstalled: () => Boolean(findOnPath('wine')) && [stamp, randomLibrary].every(fs.existsSync),
    obstacles: () => [...lacking('wine'), ...lacking('ld', 'binutils')],
    install,
  },
]

/**
 * @param {string} folder becomes a prefix with the installed drives. So each test has a server of Wine of its own
 * @returns the command that starts Node.js for Windows, and its environment variables
 */
export function nodeUnderWine(folder) {
  for (const each of wineInstallations) installed(each)
  for (const name of ['system.reg', 'user.reg', 'userdef.reg', '.update-timestamp'])
    fs.copyFileSync(path.join(prefix, name), path.join(folder, name))
  for (const name of ['dosdevices', 'drive_c']) fs.symlinkSync(path.join(prefix, name), path.join(folder, name))
  return { command: ['wine', `${nodeFolder}\\node.exe`], env: { ...wineVariables, WINEPREFIX: folder } }
}

/** Go programs, such as TypeScript 7, need `ProcessPrng`. Wine 8.0 has only its predecessor, to which this forwards. */
function linkRandomLibrary(folder) {
  fs.writeFileSync(path.join(folder, 'random.def'), 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n')
  run('ld', ['-m', 'i386pep', '--shared', '--entry', '0', '-o', randomLibrary, 'random.def'], folder)
}

function install() {
  fs.rmSync(prefix, { recursive: true, force: true })
  // The first program creates the prefix. Node.js needs Windows 10.
  run('wine', ['winecfg', '-v', 'win10'], repository, wineVariables)
  run('wineserver', ['--wait'], repository, wineVariables) // it saves the registry when it ends
  fs.cpSync(installed(node), path.join(prefix, 'drive_c', 'Program Files', 'nodejs'), { recursive: true })
  if (!fs.existsSync(randomLibrary)) linkRandomLibrary(prefix)
  fs.writeFileSync(stamp, '')
}
