/** The plugin that gives the files near a notebook their types, in a real server of TypeScript. */
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { on, once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { after, test } from 'node:test'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { addPluginPackage } from '../../../scripts/pluginPackage.mjs'

const scratch = scratchFolder('protocol-notebook-plugin')
const extension = path.join(scratch, 'extension')
for (const part of ['package.json', 'dist/typescript-plugin.cjs', 'dist/api.d.ts', 'dist/types'])
  fs.cpSync(path.join(repository, part), path.join(extension, part), { recursive: true })
addPluginPackage(extension)

const flags = ['--globalPlugins', 'protocol-notebook-types', '--pluginProbeLocations', extension]
const server = fork(
  path.join(repository, 'node_modules/typescript/lib/tsserver.js'),
  [...flags, '--useNodeIpc', '--disableAutomaticTypingAcquisition', '--useInferredProjectPerProjectRoot'],
  { stdio: 'ignore' },
)
after(async () => {
  server.kill()
  await once(server, 'exit')
  fs.rmSync(scratch, { recursive: true })
})

async function ask(command, given) {
  server.send({ type: 'request', seq: 0, command, arguments: given })
  for await (const [{ type, success, message, body }] of on(server, 'message'))
    if (type === 'response') return success ? body : assert.fail(message)
}

const options = { module: 'Preserve', moduleResolution: 'Bundler', target: 'ES2022', lib: ['es2022'], strict: true }
await ask('compilerOptionsForInferredProjects', { options })

/** Writes a project, and opens its scripts. @returns the path of the last */
async function open(name, files) {
  const folder = path.join(scratch, name)
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    fs.writeFileSync(path.join(folder, file), text)
  }
  const scripts = Object.keys(files).filter((file) => /(?<!\.d)\.ts$/.test(file))
  const openFiles = scripts.map((file) => ({ file: path.join(folder, file), projectRootPath: folder }))
  await ask('updateOpen', { openFiles })
  return openFiles.at(-1).file
}

const errorsIn = async (file) => (await ask('semanticDiagnosticsSync', { file })).map(({ text }) => text)

const machine = `import { send } from 'protocol-notebook'
import { setup } from 'xstate'
export const machine = setup({}).createMachine({ entry: send('camp1', { type: 'order' }) })
export const id: number = machine.id
`
const mistake = "Type 'string' is not assignable to type 'number'."

test('a file has the types of both packages if its project has a notebook, and only then', async () => {
  assert.deepEqual(await errorsIn(await open('beside', { 'a.protocol.md': '', 'a.ts': machine })), [mistake])
  assert.deepEqual(fs.readdirSync(path.join(scratch, 'beside')).sort(), ['a.protocol.md', 'a.ts'])
  assert.deepEqual(await errorsIn(await open('apart', { 'docs/a.protocol.md': '', 'src/a.ts': machine })), [mistake])
  assert.match((await errorsIn(await open('without', { 'a.ts': machine }))).join(), /Cannot find module 'xstate'/)
})

test("the project's own package wins, also in the library's declarations", async () => {
  const file = await open('installed', {
    'a.protocol.md': '',
    'node_modules/xstate/index.d.ts': 'export declare const version: string',
    'a.ts': "import 'protocol-notebook'\nimport { version } from 'xstate'\nexport const id: number = version",
  })
  assert.deepEqual(await errorsIn(file), [mistake])
  const { fileNames } = await ask('projectInfo', { file, needFileNameList: true })
  const bundled = fileNames.filter((name) => name.includes('/extension/'))
  assert.ok(bundled.some((name) => name.endsWith('/api.d.ts')))
  assert.deepEqual(
    bundled.filter((name) => name.includes('/xstate/')),
    [],
  )
})

test('a file that imports the library has our XState in place of an unsupported one', async () => {
  const file = await open('older', {
    'a.protocol.md': '',
    'node_modules/xstate/package.json': '{ "name": "xstate", "version": "4.38.3" }',
    'node_modules/xstate/index.d.ts': 'export declare const interpret: string',
    'app.ts': "import { interpret } from 'xstate'\nexport const id: number = interpret",
    'model.ts': machine,
  })
  for (const each of [file, file.replace('model.ts', 'app.ts')]) assert.deepEqual(await errorsIn(each), [mistake])
})

test('an automatic import names the package, and no path into the extension', async () => {
  const file = await open('imports', { 'a.protocol.md': '', 'a.ts': machine, 'b.ts': 'reply\nassign\nexport {}' })
  const fixAt = async (line) => {
    const range = { startLine: line, startOffset: 1, endLine: line, endOffset: 6 }
    return (await ask('getCodeFixes', { file, ...range, errorCodes: [2304] }))[0]?.description
  }
  assert.equal(await fixAt(1), 'Add import from "protocol-notebook"')
  assert.equal(await fixAt(2), 'Add import from "xstate"')
})
