/** A project under Yarn's default, Plug'n'Play, which has no node_modules. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { cellOutput, runCells, trustChanged } from '../../../out/server/common/editor/messages.js'
import { Editor } from '../../../out/test/server/frontends/lsp/editor.js'
import { notebook, outsideCli, Project, problemsIn, tarball } from './toolchains/projects.mjs'

const project = new Project('a project', {
  'package.json': {
    name: 'shop',
    private: true,
    workspaces: ['limits'],
    dependencies: {
      '@tsconfig/strictest': '2.0.5',
      '@types/ms': '2.1.0',
      '@types/node': '26.6.12',
      limits: 'workspace:*',
      ms: '2.1.3',
      nanoid: '5.1.5',
      'protocol-notebook': `file:${tarball}`,
      xstate: '5.20.0',
    },
  },
  'yarn.lock': '',
  'tsconfig.json': { extends: '@tsconfig/strictest/tsconfig.json' },
  // Yarn gives a workspace with a peer a virtual path.
  'limits/package.json': { name: 'limits', main: 'index.ts', peerDependencies: { ms: '*' } },
  'limits/index.ts': "import ms from 'ms'\nexport const delay: number = ms('2s')",
  'door.ts': `import { delay } from 'limits'
import { nanoid } from 'nanoid'
import { createMachine } from 'xstate'
const keyLength = nanoid().length
export const door = createMachine({
  context: { keyLength },
  initial: 'open',
  states: { open: { after: { [delay]: 'shut' } }, shut: {} },
})`,
  'door.protocol.md': notebook(
    `import { check, protocol, seconds, simulate } from 'protocol-notebook'
import { door } from './door'
const doors = protocol({ name: 'Doors', nodes: { door: { machine: door, count: 3 } } })
await check(doors, { threads: 2 })`,
    `const { statistics } = await simulate(doors, { duration: seconds(5), runs: 20, threads: 2 })
console.log('threads:', statistics.threads)`,
    `import { version } from 'xstate/package.json'
import { createMachine } from 'xstate'
console.log('XState', version, createMachine({}).constructor === door.constructor, 'options' in door)`,
  ),
})
project.output('yarn', 'install')

const launchers = {
  'yarn protocol-notebook': ['yarn', 'protocol-notebook'],
  'a CLI from outside': ['node', outsideCli],
}
// Without Node's declarations or those of nanoid, the second item would be `any`.
const mistyped =
  "import ms from 'ms'\nimport { nanoid } from 'nanoid'\nconst wrong: boolean[] = [ms(1), process.title ?? nanoid()]\nwrong.length"
const typeError = /Type 'string' is not assignable to type 'boolean'/g

for (const [name, launcher] of Object.entries(launchers)) {
  test(`${name} runs the project's files, packages and XState, also in threads`, () => {
    const text = project.output(
      ...launcher,
      'run',
      '--types',
      launcher[0] === 'yarn' ? 'fail' : 'ignore',
      'door.protocol.md',
    )
    assert.match(text, /8 states/)
    assert.match(text, /threads: 2/)
    assert.match(text, /XState 5\.20\.0 true false/)
    assert.doesNotMatch(text, /Going on without|Warning/)
    assert.equal(fs.existsSync(project.file('node_modules')), false)
  })

  test(`${name} knows the types of packages, and advises Yarn for a missing one`, () => {
    project.write({ 'wrong.protocol.md': notebook(mistyped, "import 'left-out'", "import 'nanoid/nothing'") })
    const { code, text } = project.run(...launcher, 'run', '--types', 'report', 'wrong.protocol.md')
    assert.equal(text.match(typeError)?.length, 2, text)
    assert.match(text, /yarn add left-out/)
    assert.match(text, /nanoid.* has no such file/)
    assert.doesNotMatch(text, /npm install/)
    assert.equal(code, 2)
  })
}

test('init writes a notebook that runs, also through a link to the project', () => {
  // Only the package that Node.js loads gives repeatable ids, not one that the kernel compiles as a fallback.
  const gate = fs.readFileSync(project.file('door.ts'), 'utf8').replace('{ keyLength }', '() => ({ key: nanoid() })')
  project.write({ 'gate.ts': gate })
  assert.doesNotMatch(project.output('yarn', 'protocol-notebook', 'init', 'gate.ts'), /fails to load/)
  const link = `${project.folder} link`
  fs.symlinkSync(project.folder, link, 'junction')
  const text = project.output('node', outsideCli, 'run', '--types', 'ignore', path.join(link, 'gate.protocol.md'))
  assert.match(text, /2 states/)
  assert.doesNotMatch(text, /Going on without/)
})

const writer = `import fs from 'node:fs'
import { check, fromAsync, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
const checkWith = (entry) => check(protocol({ name: 'Writer', nodes: { writer: { machine: createMachine({ entry }) } } }))
const skipped = await checkWith(() => fs.writeFileSync('written', ''))
console.log(skipped.assumptions.join())
const { writeFile, readFile } = fs.promises
// Yarn begins these on the next tick.
const deferred = [() => writeFile('written', ''), () => fs.mkdir('written', () => {})]
for (const write of [() => fs.writeFileSync('written', ''), () => fs.mkdirSync('written'), ...deferred])
  await checkWith(assign(() => ({ done: !write() }))).then(() => console.log('accepted'), () => console.log('refused'))
for (const use of [() => writeFile('written', ''), () => readFile('package.json')]) {
  const api = { machine: fromAsync({}, async () => void (await use())) }
  const handlers = protocol({ name: 'Handler', nodes: { api }, inputs: { api: [{ event: { type: 'go' }, max: 1 }] } })
  await check(handlers).then(() => console.log('accepted'), ({ message }) => console.log(message))
}`

test("a check writes no file through Yarn's patch of fs, in a Node program or in a cell", () => {
  project.write({ 'writer.mjs': writer, 'writer.protocol.md': notebook(writer) })
  for (const command of [
    ['yarn', 'node', 'writer.mjs'],
    ['node', outsideCli, 'run', '--types', 'ignore', 'writer.protocol.md'],
  ]) {
    const { text } = project.run(...command)
    assert.equal(fs.existsSync(project.file('written')), false)
    assert.match(text, /the action "entry" of writer is recorded and not run/)
    assert.equal(text.match(/^\W*refused$/gm)?.length, 4, text)
    assert.equal(text.match(/a file is not allowed in a handler/g)?.length, 2, text)
  }
})

test('the library works in a Node program, also in threads', () => {
  project.write({
    'lamp.cjs': `const { protocol } = require('protocol-notebook')
      const machine = require('xstate').createMachine({ initial: 'on', states: { on: { after: { 5: 'off' } }, off: {} } })
      exports.protocol = protocol({ name: 'lamp', nodes: { lamp: { machine } } })`,
    'program.mjs': `import { check, seconds, simulate } from 'protocol-notebook'
      import { protocol } from './lamp.cjs'
      const module = new URL('./lamp.cjs', import.meta.url)
      const simulated = await simulate(protocol, { duration: seconds(1), runs: 20, threads: 2, module })
      console.log((await check(protocol)).statistics.distinct, simulated.statistics.threads)`,
  })
  assert.equal(project.output('yarn', 'node', 'program.mjs'), '2 2\n')
})

test('a result is cached until the version of XState changes', () => {
  const cell = `import { check, protocol } from 'protocol-notebook'
import { createMachine } from 'xstate'
await check(protocol({ name: 'Idle', nodes: { idle: { machine: createMachine({}) } } }))`
  project.write({ 'idle.protocol.md': notebook(cell) })
  const isCached = () =>
    /cache/.test(project.output('node', outsideCli, 'run', '--types', 'ignore', 'idle.protocol.md'))
  assert.deepEqual([isCached(), isCached()], [false, true])
  project.output('yarn', 'up', 'xstate@5.19.0')
  assert.equal(isCached(), false)
})

/** Puts code at the end of `.pnp.cjs` for the time of a test. */
function extendLoader(context, code) {
  const before = fs.readFileSync(project.file('.pnp.cjs'), 'utf8')
  context.after(() => project.write({ '.pnp.cjs': before }))
  project.write({ '.pnp.cjs': `${before}\n${code}` })
}

test('the editor loads .pnp.cjs only after trust, and then has the packages and their types', async (context) => {
  const mark = project.file('loaded')
  extendLoader(context, `require('fs').writeFileSync(${JSON.stringify(mark)}, '')`)
  const editor = await Editor.start({ trusted: false })
  context.after(() => editor.close())
  const name = path.relative(editor.folder, project.file('edited.protocol.md'))
  const opened = await editor.open(name, [`import { door } from './door'\nvoid door\n${mistyped}`])
  assert.match((await problemsIn(editor, opened))[0], /Cannot find module 'ms'.* Trust the workspace/)
  assert.equal(fs.existsSync(mark), false)

  await editor.connection.sendNotification(trustChanged.method, { trusted: true })
  const mismatch = "Type 'string' is not assignable to type 'boolean'."
  assert.deepEqual(await problemsIn(editor, opened), [mismatch, mismatch])
  assert.equal(fs.existsSync(mark), true)
  const outputs = []
  editor.connection.onNotification(cellOutput.method, ({ output }) => outputs.push(output.text ?? output.error.message))
  await editor.connection.sendRequest(runCells.method, { notebook: opened.uri, cells: [opened.cell(0)] })
  assert.deepEqual(outputs, ['2'])
})

test('the terminal shows why a kernel has died at its start', (context) => {
  extendLoader(context, "throw new Error('The loader is damaged')")
  const { code, text } = project.run('node', outsideCli, 'run', '--types', 'ignore', 'door.protocol.md')
  assert.match(text, /ended while it started \(exit code 1\)\. It printed:\n.*Error: The loader is damaged/s)
  assert.equal(code, 2)
})
