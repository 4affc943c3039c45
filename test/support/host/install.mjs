/**
 * Installs the packages that the tests need in addition to the project's own: the first time, and whenever their lock
 * file has changed.
 */
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { installModules, installOnce, run } from '../../../scripts/install.mjs'
import { findOnPath, repository } from '../../../scripts/locations.mjs'
import { installProgram } from '../../../scripts/programs.mjs'

/** Folder of a package of its own, so that only the tests that need Mermaid install it. */
export const mermaidFolder = path.join(repository, 'test', 'support', 'mermaid')

/** The headless shell comes first, because it needs the least CPU time. */
const browserNames = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
]
const macBrowsers = ['Chromium', 'Google Chrome'].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`)

/** Path of Chromium: the environment variable CHROMIUM, or a browser on the PATH; `undefined` if there is none. */
export function findBrowser() {
  const candidates = [process.env.CHROMIUM, ...browserNames.map(findOnPath), ...macBrowsers]
  return candidates.find((file) => file && fs.existsSync(file))
}

/** Installs Mermaid, which reads the exported diagrams. */
export function installMermaid() {
  installModules(mermaidFolder, 'Mermaid into test/support/mermaid/node_modules (about 200 MB, once)')
}

/** Installs Chromium and Playwright. Throws an error that says what to do if that is impossible. */
export function installBrowser() {
  installModules(import.meta.dirname, 'Playwright into test/support/host/node_modules (once)')
  const advice =
    'No Chromium was found. Install it (Debian: sudo apt-get install chromium), or set CHROMIUM to its file.'
  installSystemProgram('chromium-headless-shell', findBrowser, advice)
}

/** Installs Wine, which runs programs for Windows. @returns its file */
export const installWine = () =>
  installSystemProgram(
    'wine',
    () => findOnPath('wine'),
    'No Wine was found. Install it (Debian: sudo apt-get install wine).',
  )

const programsOf = (name, version, debianPackages) =>
  path.join(installProgram({ name, version, debianPackages }), 'bin')

/** Installs the Redis that `redis()` imitates, and that a cluster uses as its queue. @returns the folder of its programs */
export const installRedis = () => programsOf('redis-server', '7.0.12', ['redis-server', 'redis-tools'])

/** Installs PostgreSQL. @returns the folder of its programs */
export const installPostgres = () => programsOf('postgresql', '15.18', ['^postgresql-[0-9]+$'])

/** Installs the SAT solver that confirms our proofs. @returns its file */
export const installCadical = () => path.join(programsOf('cadical', '2.1.3', ['cadical']), 'cadical')

/** Installs the clients of PostgreSQL and Redis, and the ORMs. @returns a `require` for them */
export const installClients = () => createRequire(path.join(clientsFolder(), 'package.json'))

export function clientsFolder() {
  const folder = path.join(repository, 'test', 'support', 'clients')
  installModules(folder, 'database clients into test/support/clients/node_modules (once)')
  return folder
}

/**
 * Finds a program that needs too much of the system to go into .programs. Only root can install it.
 * @returns its file
 */
function installSystemProgram(debianPackage, find, advice) {
  installOnce('apt-get', find, () => {
    if (process.getuid?.() !== 0 || !findOnPath('apt-get')) throw new Error(advice)
    console.log(`Installing ${debianPackage} with apt-get ...`)
    // In the run level of a single user, a package starts no service.
    const env = { DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' }
    run('apt-get', ['update', '-qq'], repository, env)
    run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', debianPackage], repository, env)
  })
  return find()
}
