/** `npm run package [-- OPTIONS OF VSCE]` builds the extension and makes its VSIX. */
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import spawn from 'cross-spawn'
import { repository, scratchFolder } from './locations.mjs'
import { withoutAddresses } from './marketplacePage.mjs'
import { addPluginPackage } from './pluginPackage.mjs'
import { toolFile } from './tools/tools.mjs'
import { vsixFile } from './vsix.mjs'

const build = spawn('npm', ['run', '--silent', 'build', '--', '--production'], { cwd: repository, stdio: 'inherit' })
const vsce = toolFile('packaging', '.bin/vsce') // installed beside the build
const [status] = await once(build, 'exit')
if (status !== 0) process.exit(1)

// vsce matches every file against .vscodeignore, also those of the installed tools. A copy without them packs much faster.
const unshipped = ['.git', '.programs', '.vscode-test', 'artifacts', 'node_modules', 'out', 'scripts', 'server', 'test']
const copy = scratchFolder('protocol-notebook-package')
process.once('exit', () => fs.rmSync(copy, { recursive: true, force: true }))
fs.cpSync(repository, copy, { recursive: true, filter: (file) => !unshipped.includes(path.relative(repository, file)) })
addPluginPackage(copy)

const page = 'extension/README.md'
const read = (file) => fs.readFileSync(path.join(copy, file), 'utf8')
if (!JSON.parse(read('package.json')).repository) fs.writeFileSync(path.join(copy, page), withoutAddresses(read(page)))

// Otherwise vsce would make links to issues of the numbers in a trace, such as #1.
const unlinked = ['--no-gitHubIssueLinking', '--no-gitLabIssueLinking']
const options = ['--dependencies', '--no-yarn', '--allow-missing-repository', ...unlinked, '--readme-path', page]
const args = ['package', ...options, '--out', vsixFile(), ...process.argv.slice(2)]
process.exitCode = spawn.sync(vsce, args, { cwd: copy, stdio: 'inherit' }).status ?? 1
