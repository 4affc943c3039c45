/** Installs packages on demand, so that `npm ci` leaves them out. */
import crypto from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { spawnSync } from 'cross-spawn'
import { findOnPath, repository } from './locations.mjs'

const lockPollMs = 200

/**
 * @typedef {object} Installation
 * @property {string} what its name and its source
 * @property {string} folder
 * @property {number} megabytes on disk, on Linux for x64
 * @property {() => boolean} isInstalled
 * @property {() => string[]} [obstacles] what the user has to do first
 * @property {() => void} install
 */

/** @returns {string[]} an obstacle, if the command is not on the PATH */
export const lacking = (command, debianPackage = command) =>
  findOnPath(command) ? [] : [`Install ${command} (Debian: sudo apt-get install ${debianPackage}).`]

/** @returns {Installation} the dependencies of a package, which are installed again when its lock file has changed */
export function modules(packageFolder, name, megabytes) {
  const folder = path.join(packageFolder, 'node_modules')
  const stamp = path.join(folder, '.installed-lock')
  const lock = () => digestOf(fs.readFileSync(path.join(packageFolder, 'package-lock.json')))
  return {
    what: `${name} from npm`,
    folder,
    megabytes,
    isInstalled: () => fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === lock(),
    install() {
      run('npm', ['ci', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'], packageFolder)
      fs.writeFileSync(stamp, lock())
    },
  }
}

const digestOf = (data) => crypto.createHash('sha256').update(data).digest('hex')

/**
 * Installs something if it is missing. If several processes miss it, one installs it, and the others wait.
 * @param {Installation} installation
 * @returns {string} its folder
 */
export function installed({ what, folder, megabytes, isInstalled, obstacles, install }) {
  if (isInstalled()) return folder
  const advice = obstacles?.().join('\n')
  if (advice) throw new Error(advice)
  // In the folder for temporary files, a user could not remove a lock that another has left.
  const lock = path.join(repository, '.programs', `${digestOf(folder).slice(0, 16)}.lock`)
  fs.mkdirSync(path.dirname(lock), { recursive: true })
  while (!tryLock(lock)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, lockPollMs)
  try {
    if (!isInstalled()) {
      console.log(`Installing ${what} into ${path.relative(repository, folder)} (about ${megabytes} MB, once) ...`)
      install()
    }
  } finally {
    fs.rmSync(lock, { force: true })
  }
  return folder
}

/** The file holds the id of its owner, so that the lock of a killed process can be removed. */
function tryLock(lock) {
  try {
    fs.writeFileSync(lock, String(process.pid), { flag: 'wx' })
    return true
  } catch (error) {
    if (error.code !== 'EEXIST') throw error
  }
  try {
    process.kill(Number(fs.readFileSync(lock, 'utf8')), 0)
  } catch (error) {
    if (error.code === 'ESRCH') fs.rmSync(lock, { force: true })
  }
  return false
}

/** Keeps the user's extra certificates from all child processes but those of {@link run}, which may need the registry. */
export function reserveCertificates() {
  if (process.env.NODE_EXTRA_CA_CERTS) process.env.PROTOCOL_NOTEBOOK_CA_CERTS = process.env.NODE_EXTRA_CA_CERTS
  delete process.env.NODE_EXTRA_CA_CERTS
}

/** Runs a command, and throws if it fails. */
export function run(command, args, cwd, env = {}) {
  const { status, error } = spawnSync(command, args, {
    cwd,
    env: { NODE_EXTRA_CA_CERTS: process.env.PROTOCOL_NOTEBOOK_CA_CERTS, ...process.env, ...env },
    stdio: ['ignore', 'inherit', 'inherit'],
  })
  if (status !== 0)
    throw new Error(`"${command} ${args.join(' ')}" failed in ${cwd}: ${error?.message ?? `exit code ${status}`}`)
}
