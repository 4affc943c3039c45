/** An empty project into which npm has installed the package, without a network. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { after } from 'node:test'
import { spawnSync } from 'cross-spawn'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { compilerPackage, ownPlatform } from '../../../scripts/nativeCompiler.mjs'

export const project = scratchFolder('protocol-notebook-installed')
after(() => fs.rmSync(project, { recursive: true, force: true, maxRetries: 3 }))
export const file = (name) => path.join(project, name)

// All tests share one cache of compiled code, which starts empty.
process.env.XDG_CACHE_HOME = file('cache')

export function run(command, ...args) {
  const { stdout, stderr, status } = spawnSync(command, args, { cwd: project, encoding: 'utf8' })
  return { code: status, out: stdout, errors: stderr }
}

const { out: packed } = run('npm', 'pack', repository, '--ignore-scripts', '--json')
// Wine's cmd.exe first echoes a comment of npm.cmd.
export const [{ filename, files }] = JSON.parse(packed.slice(packed.search(/^\[/m)))
const xstate = path.join(repository, 'node_modules', 'xstate')
const compiler = compilerPackage(ownPlatform)
// Wine has no links, so there npm has to copy them.
const flags = ['--offline', '--no-audit', '--no-fund', ...(process.platform === 'win32' ? ['--install-links'] : [])]
const { code, errors } = run('npm', 'install', ...flags, `./${filename}`, xstate, compiler)
assert.equal(code, 0, errors)

export const cli = file('node_modules/protocol-notebook/dist/cli.js')
