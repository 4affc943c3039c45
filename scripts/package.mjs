/** `npm run package [-- OPTIONS OF VSCE]` builds the extension and makes the VSIX of this machine, or of `--target`. */
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import spawn from 'cross-spawn'
import { globSync } from 'glob'
import { repository, scratchFolder } from './locations.mjs'
import { withoutAddresses } from './marketplacePage.mjs'
import { addPluginPackage } from './pluginPackage.mjs'
import { toolFile } from './tools/tools.mjs'
import { ownTarget, platforms, vsixFile } from './vsix.mjs'

const { values } = parseArgs({ options: { target: { type: 'string', short: 't' } }, strict: false })
const { target = ownTarget } = values
if (target && !Object.hasOwn(platforms, target)) fail(`--target must be one of ${Object.keys(platforms).join(', ')}.`)
if (process.platform === 'win32' && target?.startsWith('win32') === false)
  fail(`Windows cannot mark TypeScript as executable. Build the VSIX for ${target} on Linux or macOS.`)

function fail(message) {
  console.error(message)
  process.exit(1)
}

// vsce compiles some fifty patterns for each file that it sees. So it gets a copy with only those that are shipped.
const page = 'extension/README.md'
const shipped = fs.readFileSync(path.join(repository, '.vscodeignore'), 'utf8').match(/(?<=^!)(?!dist\/).+/gm)
const copy = scratchFolder('protocol-notebook-package')
process.once('exit', () => fs.rmSync(copy, { recursive: true, force: true }))
for (const file of globSync([...shipped, page, 'package.json', '.vscodeignore'], {
  cwd: repository,
  nodir: true,
  dot: true,
}))
  fs.cpSync(path.join(repository, file), path.join(copy, file))
addPluginPackage(copy)

const flags = ['--production', '--editor', copy, ...(target ? ['--platform', platforms[target]] : [])]
const build = spawn(process.execPath, ['esbuild.js', ...flags], { cwd: repository, stdio: 'inherit' })
const vsce = toolFile('packaging', '.bin/vsce') // installed beside the build
const [status] = await once(build, 'exit')
if (status !== 0) process.exit(1)

const read = (file) => fs.readFileSync(path.join(copy, file), 'utf8')
if (!JSON.parse(read('package.json')).repository) fs.writeFileSync(path.join(copy, page), withoutAddresses(read(page)))

// Otherwise vsce would make links to issues of the numbers in a trace, such as #1.
const unlinked = ['--no-gitHubIssueLinking', '--no-gitLabIssueLinking']
const options = ['--dependencies', '--no-yarn', '--allow-missing-repository', ...unlinked, '--readme-path', page]
if (target) options.push('--target', target)
const args = ['package', ...options, '--out', vsixFile(target), ...process.argv.slice(2)]
process.exitCode = spawn.sync(vsce, args, { cwd: copy, stdio: 'inherit' }).status ?? 1
