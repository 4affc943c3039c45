/**
 * `npm run package` builds the extension and makes the VSIX of this machine. `--local` neither compresses it nor
 * searches it for secrets. `--library` also leaves the build for npm's package in dist/. The other options are those of
 * `vsce package`.
 */

import { once } from 'node:events'
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { pipeline } from 'node:stream/promises'
import { parseArgs } from 'node:util'
import { spawn, spawnSync } from 'cross-spawn'
import { globSync } from 'glob'
import { repository, scratchFolder } from './locations.mjs'
import { withoutAddresses } from './marketplacePage.mjs'
import { addPluginPackage } from './pluginPackage.mjs'
import { toolFile } from './tools/tools.mjs'
import { ownTarget, platforms, vsixFile } from './vsix.mjs'

const ownOptions = {
  target: { type: 'string', short: 't' },
  out: { type: 'string', short: 'o' },
  baseContentUrl: { type: 'string' },
  baseImagesUrl: { type: 'string' },
  'pre-release': { type: 'boolean' },
  local: { type: 'boolean' },
  library: { type: 'boolean' },
}
const { values, positionals } = parseArgs({ options: ownOptions, strict: false })
const { target = ownTarget, out = vsixFile(target), local } = values
if (target && !Object.hasOwn(platforms, target)) {
  console.error(`--target must be one of ${Object.keys(platforms).join(', ')}.`)
  process.exit(1)
}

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
if (values.library) flags.push('--library')
const build = spawn(process.execPath, ['esbuild.js', ...flags], { cwd: repository, stdio: 'inherit' })
const requireOfVsce = createRequire(toolFile('packaging', '@vscode/vsce/package.json')) // installed beside the build
const [status] = await once(build, 'exit')
if (status !== 0) process.exit(1)

const read = (file) => fs.readFileSync(path.join(copy, file), 'utf8')
if (!JSON.parse(read('package.json')).repository) fs.writeFileSync(path.join(copy, page), withoutAddresses(read(page)))

// Only vsce's own command, which is slower, knows a version, the other options, and the name of a file in a folder.
const hasOthers = positionals.length > 0 || Object.keys(values).some((name) => !Object.hasOwn(ownOptions, name))
if (hasOthers || fs.statSync(out, { throwIfNoEntry: false })?.isDirectory()) {
  const given = process.argv.slice(2).filter((each) => !['--local', '--library'].includes(each))
  // An option may name a file of the repository, such as another README.
  for (const file of [...positionals, ...Object.values(values)].map(String))
    if (!path.isAbsolute(file) && !file.includes('..') && fs.statSync(file, { throwIfNoEntry: false })?.isFile())
      fs.cpSync(file, path.join(copy, file), { force: false })
  const defaults = ['--dependencies', '--no-yarn', '--allow-missing-repository', '--readme-path', page]
  const unlinked = ['--no-gitHubIssueLinking', '--no-gitLabIssueLinking']
  const result = ['--out', path.resolve(out), ...(target ? ['--target', target] : [])]
  const args = ['package', ...defaults, ...unlinked, ...given, ...result]
  process.exit(spawnSync(toolFile('packaging', '.bin/vsce'), args, { cwd: copy, stdio: 'inherit' }).status ?? 1)
}

// vsce validates the files, and writes the manifests. Its own search and zip would take as long as the bundles.
const vsce = requireOfVsce('./out/package.js')
// Otherwise vsce would make links to issues of the numbers in a trace, such as #1.
const unlinked = { gitHubIssueLinking: false, gitLabIssueLinking: false }
const options = {
  ...values,
  ...unlinked,
  target,
  preRelease: values['pre-release'],
  readmePath: page,
  allowMissingRepository: true,
}
const names = globSync('**', {
  cwd: copy,
  nodir: true,
  dot: true,
  posix: true,
  ignore: ['**/.DS_Store', '.vscodeignore'],
}).sort()
const files = await vsce.processFiles(
  vsce.createDefaultProcessors(await vsce.readManifest(copy), options),
  names.map((name) => ({ path: `extension/${name}`, localPath: path.join(copy, name) })),
)
if (!local) await vsce.scanFilesForSecrets(files, undefined, options)

const zip = new (requireOfVsce('yazl').ZipFile)()
for (const { path: name, localPath, contents } of files) {
  // VS Code gives each file the mode of its entry.
  const mode = /dist\/(compiler\/tsc|cli\.js)$/.test(name) ? 0o100755 : 0o100644
  zip.addBuffer(contents ? Buffer.from(contents) : fs.readFileSync(localPath), name, { mode, compress: !local })
}
zip.end()
await pipeline(zip.outputStream, fs.createWriteStream(out))
console.log(`Packaged ${out}`)
