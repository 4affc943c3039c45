/** The declarations that extension/fallbackTypes.ts opens, in the real language server of TypeScript 7. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { after, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { createProtocolConnection } from 'vscode-languageserver-protocol/node'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'

const scratch = scratchFolder('protocol-notebook-fallback')
const extension = path.join(scratch, 'extension')
for (const part of ['package.json', 'dist/api.d.ts', 'dist/drivers.d.ts', 'dist/types'])
  fs.cpSync(path.join(repository, part), path.join(extension, part), { recursive: true })

const server = spawn(path.join(repository, 'dist/compiler/tsc'), ['--lsp', '--stdio'], { cwd: scratch })
const connection = createProtocolConnection(server.stdout, server.stdin)
connection.onRequest(() => null)
connection.listen()
after(async () => {
  connection.dispose()
  server.kill('SIGKILL')
  await once(server, 'exit')
  fs.rmSync(scratch, { recursive: true })
})
await connection.sendRequest('initialize', { processId: process.pid, rootUri: null, capabilities: {} })
await connection.sendNotification('initialized', {})

function write(name, text) {
  const file = path.join(scratch, name)
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(file, text)
  return file
}

async function open(file) {
  const uri = pathToFileURL(file).href
  const textDocument = { uri, languageId: 'typescript', version: 1, text: fs.readFileSync(file, 'utf8') }
  await connection.sendNotification('textDocument/didOpen', { textDocument })
  return { uri }
}

async function errorsIn(textDocument) {
  const { items } = await connection.sendRequest('textDocument/diagnostic', { textDocument })
  return items.filter(({ severity }) => severity === 1).map(({ message }) => message)
}

const machine = `import { send } from 'protocol-notebook'
import { setup } from 'xstate'
export * as drivers from 'protocol-notebook/drivers'
export { fromPromise } from 'xstate/actors'
export const machine = setup({}).createMachine({ entry: send('camp1', { type: 'order' }) })
export const id: number = machine.id
`
const mistake = "Type 'string' is not assignable to type 'number'."

test('a file has the types of both packages once the declarations are open', async () => {
  const file = await open(write('bare/a.ts', machine))
  assert.match((await errorsIn(file)).join(), /Cannot find module 'xstate'/)
  assert.deepEqual(await errorsIn(await open(path.join(extension, 'dist/types/fallback/index.d.ts'))), [])
  assert.deepEqual(await errorsIn(file), [mistake])
})

test("the project's own package wins", async () => {
  write('installed/node_modules/xstate/index.d.ts', 'export declare const version: string')
  const file = await open(
    write('installed/a.ts', "import { version } from 'xstate'\nexport const id: number = version"),
  )
  assert.deepEqual(await errorsIn(file), [mistake])
})

test('no automatic import leads into the extension', async () => {
  const textDocument = await open(write('bare/b.ts', 'broadcas\nenqueueAction\nexport {}'))
  for (const line of [0, 1]) {
    const position = { line, character: 8 }
    const { items } = await connection.sendRequest('textDocument/completion', { textDocument, position })
    const specifiers = items.flatMap(({ data }) => data?.autoImport?.moduleSpecifier ?? [])
    assert.deepEqual(
      specifiers.filter((each) => /\*|extension/.test(each)),
      [],
    )
  }
})

test('a project with a tsconfig.json keeps the error at which the extension advises an installation', async () => {
  write('configured/tsconfig.json', '{}')
  const textDocument = await open(write('configured/a.ts', machine))
  const { items } = await connection.sendRequest('textDocument/diagnostic', { textDocument })
  assert.deepEqual([items[0].source, items[0].code], ['ts', 2307])
  assert.match(items[0].message, /'protocol-notebook'/)
})
