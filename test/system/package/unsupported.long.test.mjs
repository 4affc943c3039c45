/** Bun, Deno and XState 6 each get one sentence that names the cause. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { firstNotebook } from '../../../out/server/common/editor/firstNotebook.js'
import { Editor } from '../../../out/test/server/frontends/lsp/editor.js'
import { notebook, Project, problemsIn, tarball } from './toolchains/projects.mjs'

const importsDoor = "import { door } from './door.mjs'\ndoor.id"
const files = {
  'door.mjs':
    "import { createMachine } from 'xstate'\nexport const door = createMachine({ initial: 'open', states: { open: {} } })",
  'imports.protocol.md': notebook(importsDoor),
  'own.protocol.md': notebook(`import { check, protocol } from 'protocol-notebook'
import { createMachine } from 'xstate'
await check(protocol({ name: 'Idle', nodes: { idle: { machine: createMachine({}) } } }))`),
  'program.mjs': `import { check, protocol } from 'protocol-notebook'
import { door } from './door.mjs'
await check(protocol({ name: 'Door', nodes: { door: { machine: door } } }))`,
}
const cli = 'node_modules/protocol-notebook/dist/cli.js'

function installed(xstate) {
  const project = new Project(xstate, { ...files, 'package.json': { private: true, dependencies: { xstate } } })
  project.output('npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', tarball)
  return project
}

const withFive = installed('5.20.0')
const withSix = installed('6.0.0-alpha.52')

test("npm shares the project's XState if it is supported", () => {
  assert.equal(fs.existsSync(withFive.file('node_modules/protocol-notebook/node_modules/xstate')), false)
  withFive.output('node', 'program.mjs')
})

for (const [name, ...runtime] of [
  ['Bun', 'bun'],
  ['Deno', 'deno', 'run', '--allow-all'],
]) {
  test(`under ${name}, the library and the CLI ask for Node.js`, () => {
    const sentence = `Protocol Notebook needs Node.js, because ${name} lacks the V8 interfaces that a check uses.`
    const library = withFive.run(...runtime, 'program.mjs')
    assert.ok(library.text.includes(sentence), library.text)
    assert.equal(library.code, 1)
    assert.deepEqual(withFive.run(...runtime, cli, 'run', 'own.protocol.md'), {
      code: 2,
      text: `protocol-notebook: The program cannot start: ${sentence}\n`,
    })
  })
}

const refusal = /uses XState 6\S*, but Protocol Notebook supports only XState 5, from 5\.13 on\./

test('run, init and the library name XState 6', () => {
  const ran = withSix.run('node', cli, 'run', '--types', 'ignore', 'imports.protocol.md')
  assert.match(ran.text, refusal)
  assert.equal(ran.code, 2)
  const { code, text } = withSix.run('node', cli, 'init', 'door.mjs')
  assert.match(text, new RegExp(`^protocol-notebook: .* ${refusal.source}\n$`))
  assert.equal(code, 2)
  assert.equal(fs.existsSync(withSix.file('door.protocol.md')), false)
  assert.match(withSix.run('node', 'program.mjs').text, refusal)
})

test('beside XState 6, the machines of cells run with the bundled XState', () => {
  assert.match(withSix.output('node', cli, 'run', '--types', 'fail', 'own.protocol.md'), /1 state/)
})

test('the editor names XState 6 at the import, and for Check This Machine', async (context) => {
  const editor = await Editor.start()
  context.after(() => editor.close())
  const opened = await editor.open(path.relative(editor.folder, withSix.file('imports.protocol.md')), [importsDoor])
  const problems = await problemsIn(editor, opened)
  assert.equal(problems.length, 1)
  assert.match(problems[0], refusal)
  await assert.rejects(editor.connection.sendRequest(firstNotebook.method, { path: withSix.file('door.mjs') }), refusal)
})
