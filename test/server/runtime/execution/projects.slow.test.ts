/** Files of a project load as they are, with what their `tsconfig.json` and their bundler let them use. */
import assert from 'node:assert/strict'
import { mkdirSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { TestContext } from 'node:test'
import { longTest, test } from '../../../effort.js'
import { Recording } from './recording.js'

type Files = { readonly [path: string]: string | object }

/** A text that begins with `->` is a link to that folder. */
async function run(context: TestContext, files: Files, ...cells: string[]): Promise<Recording> {
  const notebook = new Recording(context)
  for (const [name, content] of Object.entries(files)) {
    const path = join(notebook.folder, name)
    const text = typeof content === 'string' ? content : JSON.stringify(content)
    mkdirSync(dirname(path), { recursive: true })
    if (text.startsWith('->')) symlinkSync(join(notebook.folder, text.slice(2)), path, 'junction')
    else notebook.write(name, text)
  }
  notebook.edit(cells)
  await notebook.run()
  return notebook
}

/** The `values` that the code declares. */
async function valuesOf(context: TestContext, files: Files, code: string): Promise<unknown> {
  const notebook = await run(context, files, `${code}\nconsole.log(JSON.stringify(values))`)
  assert.deepEqual(notebook.errors, [])
  return JSON.parse(notebook.printed)
}

test('each file has the aliases of its own project', async (context) => {
  const files = {
    'tsconfig.json': { files: [], references: [{ path: './tsconfig.node.json' }, { path: './tsconfig.app.json' }] },
    'tsconfig.node.json': { include: ['vite.config.ts'] },
    'tsconfig.app.json': { extends: './configs/base', include: ['src'] },
    'configs/base.json': '{ /* with comments */ "compilerOptions": { "paths": { "@/*": ["../no/*", "../src/*"] } } }',
    'src/door.ts': "export { name } from '@/names'\nexport { other, events } from '../other/main.js'",
    'src/names/index.tsx': "export const name = 'app'",
    'other/jsconfig.json': { compilerOptions: { baseUrl: 'lib', paths: { '@/*': ['*'] } } },
    'other/main.js': "export { name as other } from '@/names'\nexport { events } from 'events'",
    'other/lib/names.jsx': "export const name = 'other'",
    'other/lib/events.ts': "export const events = 'own'",
  }
  const code = "import { name, other, events } from '@/door'\nconst values = [name, other, events]"
  assert.deepEqual(await valuesOf(context, files, code), ['app', 'other', 'own'])
})

longTest('a change of tsconfig.json counts at the next run', async (context) => {
  const config = (file: string) => JSON.stringify({ compilerOptions: { paths: { name: [file] } } })
  const files = {
    'tsconfig.json': config('./a.ts'),
    'door.ts': "export { default } from 'name'",
    'a.ts': 'export default 1',
    'b.ts': 'export default 2',
  }
  const notebook = await run(context, files, "import name from './door'\nname")
  assert.deepEqual(notebook.texts, ['1'])
  notebook.write('tsconfig.json', config('./b.ts'))
  await notebook.run()
  assert.equal(notebook.texts.at(-1), '2')
})

longTest('subpath imports, and packages of a workspace that export their sources', async (context) => {
  const files = {
    'package.json': { imports: { '#lib/*': './lib/*.ts' } },
    'tsconfig.json': { compilerOptions: { customConditions: ['source'] } },
    'lib/one.ts': 'export const one: number = 1',
    'packages/a/package.json': { name: '@acme/a', exports: { source: './src/index.ts', default: './dist/index.js' } },
    'packages/a/src/index.ts': "export { two } from 'b'",
    'packages/b/package.json': { name: 'b', main: 'main.ts' },
    'packages/b/main.ts': 'export const two: number = 2',
    'packages/a/node_modules/b': '->packages/b',
    'node_modules/@acme/a': '->packages/a',
  }
  const code = "import { one } from '#lib/one'\nimport { two } from '@acme/a'\nconst values = [one, two]"
  assert.deepEqual(await valuesOf(context, files, code), [1, 2])
})

longTest('packages that only `require` or a bundler can load', async (context) => {
  const files = {
    'node_modules/tools/package.json': {},
    'node_modules/tools/twice.js': 'module.exports = (n) => 2 * n',
    'node_modules/required/package.json': { exports: { require: './main.js' } },
    'node_modules/required/main.js': 'exports.one = 1',
    'node_modules/loose/package.json': { type: 'module', exports: { '.': './main.js', './css': './a.css' } },
    'node_modules/loose/main.js': "import './a.css'\nexport * from './inner'",
    'node_modules/loose/inner.js': 'export const three = 3',
    'node_modules/loose/a.css': 'a { color: red }',
    'node_modules/sources/package.json': { main: 'main.ts' },
    'node_modules/sources/main.ts': 'export const four: number = 4',
    'old.cjs': "module.exports = require('tools/twice')(3)",
  }
  const code = `import twice from 'tools/twice'
import { one } from 'required'
import { three } from 'loose'
import 'loose/css'
import { four } from 'sources'
import six from './old.cjs'
const values = [one, twice(1), three, four, six]`
  assert.deepEqual(await valuesOf(context, files, code), [1, 2, 3, 4, 6])
})

longTest('JSX, decorators and class fields mean what the project says', async (context) => {
  const files = {
    'plain/view.tsx': 'export const View = () => <b>no React is installed</b>\nexport const one = 1',
    'classic/tsconfig.json': { compilerOptions: { jsx: 'react', jsxFactory: 'h' } },
    'classic/view.tsx': 'const h = (tag: string) => tag\nexport const tag = <b />',
    'standard.ts': `let kind
const noted = (_: unknown, context: DecoratorContext) => { kind = context.kind }
class Door { @noted open() {} }
export { kind }`,
    'nest/tsconfig.json': { compilerOptions: { experimentalDecorators: true, target: 'ES2021' } },
    'nest/door.ts': `export let place
const Inject = (_: object, __: unknown, index: number) => { place = index }
export class Door { twice = 2 * this.size; constructor(@Inject readonly size: number) {} }`,
  }
  const code = `import { one } from './plain/view'
import { tag } from './classic/view.js'
import { kind } from './standard'
import { Door, place } from './nest/door'
const values = [one, tag, kind, place, new Door(2).twice]`
  assert.deepEqual(await valuesOf(context, files, code), [1, 'b', 'method', 0, 4])
})

longTest('styles, assets, data and import.meta', async (context) => {
  const files = {
    'tsconfig.json': { compilerOptions: { paths: { '~/*': ['./*'] } } },
    'a.scss': 'a { b: c }',
    'a.module.css': '.open { b: c }',
    'logo.svg': '<svg/>',
    'notes.md': 'text',
    'sizes.json': [1, 2],
    'Door.vue': '<template />',
    'query.graphql': '{ door }',
    'door.ts': `import '~/a.scss'
import styles from '~/a.module.css'
import * as named from './a.module.css'
import logo from './logo.svg'
import drawing from '~/logo.svg?raw'
import address from './a.scss?url'
import notes from './notes.md?raw'
import sizes from './sizes'
import query from './query.graphql'
import { createRequire } from 'node:module'
export { default as Door } from './Door.vue'
export const later = () => query
const require = createRequire(import.meta.url)
const __dirname = require('node:path').basename(import.meta.url)
export const values = [styles.open, named.open, logo, drawing, address, notes, sizes, __dirname,
  (await import('./sizes.json')).default, import.meta.env.PROD, import.meta.env.VITE_NONE ?? 'none']`,
  }
  assert.deepEqual(await valuesOf(context, files, "import { values } from './door'"), [
    ...['open', 'open', '/logo.svg', '<svg/>', '/a.scss', 'text', [1, 2], 'door.ts', [1, 2], true, 'none'],
  ])
})

longTest('types may be imported and exported without `type`', async (context) => {
  const files = {
    'tsconfig.json': { compilerOptions: { verbatimModuleSyntax: true } },
    'shapes.d.ts': 'export interface Shape {}',
    'door.ts': `import { Client } from 'not-installed'
export { Shape } from './shapes'
export * from './shapes'
export const values: Client = [1]`,
  }
  assert.deepEqual(await valuesOf(context, files, "import { values } from './door'"), [1])
})

longTest('a file in a circle sees what has run before it, and declared functions', async (context) => {
  const files = {
    'index.ts': "export * from './names'\nexport * from './door'\nexport default function two() { return 2 }",
    'names.ts': 'export const one = 1',
    'door.ts': "import two, { one } from '.'\nexport const values = [one, two()]",
  }
  assert.deepEqual(await valuesOf(context, files, "import { values } from './index'"), [1, 2])
})

longTest('only a name that can be nothing but a package is to be installed', async (context) => {
  const files = {
    'tsconfig.json': { compilerOptions: { baseUrl: '.', paths: { 'shared/*': ['./lib/*'] } } },
    'src/door.ts': "\nrequire('src/nothing')",
    'node_modules/unbuilt/package.json': { exports: './dist/index.js' },
  }
  const names = ['./src/door', 'shared/nothing', '@/nothing', '#nothing', '$lib/nothing', 'unbuilt']
  const { errors } = await run(context, files, ...names.map((name) => `import '${name}'`))
  const wanted = [/"baseUrl"/, /the alias "shared\/\*"/, /add it to "paths"/, /"imports"/, /add it to "paths"/, /Build/]
  wanted.forEach((pattern, index) => {
    assert.match(errors[index].message, pattern)
    assert.doesNotMatch(errors[index].message, /npm install/)
  })
  const [inFile, inCell] = errors[0].frames.map(({ position }) => position)
  assert.match(inFile?.uri ?? '', /door\.ts$/)
  assert.deepEqual([inFile?.line, inCell?.line], [1, 0])
})

test('each file has the XState of its own package, and another version is refused', async (context) => {
  const xstate = (folder: string, version: string) => ({
    [`${folder}/node_modules/xstate/package.json`]: { version },
    [`${folder}/node_modules/xstate/index.js`]: `exports.version = '${version}'`,
    [`${folder}/door.ts`]: "export { version } from 'xstate'",
  })
  const versions = ['5.31.0', '4.38.3', '5.0.0-beta.54', '6.0.0-alpha.52']
  const files = Object.assign({}, ...versions.map((version) => xstate(version, version)))
  const cells = versions.map((version) => `import { version } from './${version}/door'\nversion`)
  const { texts, errors } = await run(context, files, ...cells)
  assert.match(texts.join(), /^'?5\.31\.0'?$/)
  assert.deepEqual(
    errors.map(
      ({ message }) => /uses XState (\S+), but Protocol Notebook supports only XState 5, from/.exec(message)?.[1],
    ),
    versions.slice(1),
  )
  assert.match(
    errors[0].message,
    /Install that \(npm install xstate@5\)\. Or, if door\.ts .* `import 'protocol-notebook'`/,
  )
})

test('a machine need not be exported, and a file does not run it', async (context) => {
  const files = {
    'door.ts': `import { createActor, createMachine, fromPromise, toPromise } from 'xstate'
export const happened: string[] = []
const door = createMachine({ id: 'door', invoke: { src: fromPromise(async () => happened.push('request')) } })
export const actor = createActor(door).start()
createActor(door).start()
actor.start()
happened.push('other')
await toPromise(actor)`,
    'server.ts': `import { createMachine } from 'xstate'
const machine = createMachine({ id: 'served' })
await serve({ services: [machine] })`,
    'helper.ts': `import { createMachine } from 'xstate'
import { protocol } from 'protocol-notebook'
export const seen: string[] = []
const machine = createMachine({})
await seen.push(protocol({ name: 'Helper', nodes: { p: { machine } } }).name)`,
    'computed.ts': `import { createActor, createMachine } from 'xstate'
const actor = createActor(createMachine({ initial: 'a', states: { a: { on: { go: 'b' } }, b: {} } })).start()
actor.send({ type: 'go' })
export const { value } = actor.getSnapshot()`,
  }
  const code = `import { door, happened } from './door'
import { machine } from './server'
import { value } from './computed'
import { seen } from './helper'
JSON.stringify([door.id, happened, machine.id, value, seen])`
  const { texts, errors, printed } = await run(context, files, code)
  assert.deepEqual(errors, [])
  assert.match(texts.join(), /\["door",\["other"\],"served","b",\["Helper"\]\]/)
  assert.deepEqual(printed.match(/\w+\.ts that runs an actor, from line \d+/g), [
    'door.ts that runs an actor, from line 4',
    'server.ts that runs an actor, from line 3',
  ])
})

longTest('a notebook gets the JavaScript file that it names', async (context) => {
  const files = {
    'a.js': "export default 'js'",
    'a.ts': "export default 'ts'",
    'b.ts': "export { default } from './a.js'",
  }
  const code = "import a from './a.js'\nimport b from './b.js'\nconst values = [a, b]"
  assert.deepEqual(await valuesOf(context, files, code), ['js', 'ts'])
})

longTest('an action that calls the default export of node:assert runs', async (context) => {
  const code = `import assert from 'node:assert'
import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const machine = createMachine({ entry: () => assert(false) })
const asserting = protocol({ name: 'Asserting', nodes: { p: { machine } }, properties: ({ always }) => ({ any: always(() => true) }) })
const values = (await check(asserting, { threads: 1 })).verdict`
  assert.equal(await valuesOf(context, {}, code), 'violated')
})

longTest('a file that needs a browser fails only where it is used', async (context) => {
  const files = {
    'router.ts': 'export const size = 1\nexport const router = screen.width',
    'door.ts': "import { size } from './router'\nexport const one = 1\nexport const later = () => size",
    'bare.ts': "import './router'",
    'eager.ts': "import { size } from './router'\nexport const twice = 2 * size",
  }
  const cells = [
    "import { one, later } from './door'\none",
    'later()',
    "import './eager'",
    "import './bare'",
    "import './router'",
  ]
  const { texts, errors } = await run(context, files, ...cells)
  assert.match(texts[0], /^Going on without .*router\.ts.*screen is not defined \(.*router\.ts:2\)/)
  assert.equal(texts[1], '1')
  for (const { message } of errors.slice(0, 2))
    assert.match(message, /^"size" of .*router\.ts is used, but .*screen is not defined/)
  assert.deepEqual(
    errors.slice(2).map(({ message }) => message),
    Array(2).fill('screen is not defined'),
  )
})

longTest('a check gets past a file that needs a browser, and past a function that is a proxy', async (context) => {
  const files = {
    'router.ts': 'export const router = screen.width',
    'door.ts': `import { assign, createMachine } from 'xstate'
import { router } from './router'
const styled = new Proxy(() => 1, { get: () => ({}) })
export const door = createMachine({
  context: { names: [] },
  on: {
    go: { actions: [assign({ names: ({ event }) => event.names }), () => router.navigate('/')] },
    never: { guard: () => styled.div !== undefined },
  },
})`,
  }
  const code = `import { check, protocol } from 'protocol-notebook'
import { door } from './door'
const { verdict } = await check(protocol({
  name: 'Door',
  nodes: { door: { machine: door } },
  inputs: { door: [{ event: { type: 'go', names: ['a'] }, max: 2 }] },
  properties: ({ noUnhandledError }) => ({ fine: noUnhandledError() }),
}), { threads: 1 })
console.log('verdict:', verdict)`
  const { errors, printed } = await run(context, files, code)
  assert.deepEqual(errors, [])
  assert.match(printed, /verdict: holds/)
})

longTest('work that a file starts for a browser does not end the kernel', async (context) => {
  const files = { 'door.ts': 'void (async () => browser.storage)()' }
  const notebook = await run(context, files, "import './door'\nawait new Promise((done) => setTimeout(done))", '1')
  assert.deepEqual(notebook.errors, [])
  assert.match(notebook.printed, /browser is not defined/)
})

longTest('an actor that a file starts through a function has no effect', async (context) => {
  const starting = (code: string) => `import { toPromise } from 'xstate'\nimport { launch } from './mail'\n${code}`
  const files = {
    'mail.ts': `import { appendFileSync, existsSync } from 'node:fs'
import { createActor, createMachine, fromPromise } from 'xstate'
const log = __dirname + '/sent.log'
const invoke = { src: fromPromise(async () => appendFileSync(log, 'sent')), onDone: 'over', onError: 'over' }
const mail = createMachine({ initial: 'sending', states: { sending: { invoke }, over: { type: 'final' } } })
export const launch = () => createActor(mail).start()
export const isSent = () => existsSync(log)`,
    'plain.ts': starting('export const mailer = launch()'),
    'later.ts': starting('export const later = new Promise((resolve) => setTimeout(resolve)).then(launch)'),
    'reads.ts': starting('export const { value } = launch().getSnapshot()'),
    'waits.ts': starting('await toPromise(launch())'),
  }
  const code = `import { isSent } from './mail'
import { mailer } from './plain'
import { later } from './later'
import { value } from './reads'
import './waits'
await later
const before = isSent()
mailer.start()
JSON.stringify([value, before, isSent()])`
  const { texts, errors, printed } = await run(context, files, code)
  assert.deepEqual(errors, [])
  assert.match(texts.join(), /\["sending",false,true\]/)
  assert.deepEqual(printed.match(/\w+(?=\.ts starts)/g)?.sort(), ['later', 'plain', 'reads', 'waits'])
  assert.deepEqual(printed.match(/\w+(?=\.ts reads or awaits)/g), ['reads', 'waits'])
})

longTest('a file computes a value with an actor that it stops', async (context) => {
  const door = `import { createActor, createMachine } from 'xstate'
const door = createMachine({ initial: 'shut', states: { shut: { on: { push: 'open' } }, open: {} } })
function visit() {
  const seen = []
  const actor = createActor(door)
  actor.subscribe(({ value }) => seen.push(value))
  actor.start().send({ type: 'push' })
  actor.stop()
  return [...seen, actor.getSnapshot().value].join()
}
export const visited = visit()`
  const { texts } = await run(context, { 'door.ts': door }, "import { visited } from './door'\nvisited")
  assert.match(texts.join(), /shut,open,open/)
})

/** A cell that checks the machine of door.ts with one event, and prints the state that it may enter and assumptions. */
const checking = (
  type: string,
  above = '',
): string => `import { check, protocol, replaceModule } from 'protocol-notebook'
${above}
import { door } from './door'
const { verdict, assumed } = await check(protocol({
  name: 'Door',
  nodes: { door: { machine: door } },
  inputs: { door: [{ event: { type: '${type}' }, max: 2 }] },
  properties: ({ always }) => ({ shut: always(({ door: [one] }) => one.matches('shut')) }),
}), { threads: 1 })
console.log('>', verdict, ...assumed.flatMap((each) => each.names ? each.kind + ':' + each.names : []))`

const doorWith = (above: string, on: string): string => `import { assign, createMachine } from 'xstate'
${above}
export const door = createMachine({ initial: 'shut', states: { shut: { on: { ${on} } }, open: {} } })`

longTest('only a step that uses a missing module is refused, and a cell can replace it', async (context) => {
  const files = {
    'node_modules/phone/package.json': {},
    'node_modules/phone/index.js': "import typeof View from './View'",
    'service.ts': `import 'phone'
import { Client, Styles } from 'phone'
export { Platform } from 'phone'
export { goto } from '$app/navigation'
export const { button } = Styles.create({ button: {} })
export const client = new Client()
export class Own extends Client {}`,
    'door.ts': doorWith(
      `import { client, goto, Platform } from './service'
const isPhone = () => { try { return Platform.OS === 'ios' } catch { return false } }`,
      `leave: { actions: [assign({ list: [1], client: () => client }), () => goto('/'), ({ context }) => context.client.close()] },
      ask: { guard: isPhone, target: 'open' }`,
    ),
  }
  const replacing = (exports: string) => checking('ask', `replaceModule('phone', ${exports})`)
  const cells = [checking('leave'), replacing("{ Platform: { OS: 'ios' } }"), replacing('{}'), checking('ask')]
  const { errors, printed } = await run(context, files, ...cells)
  assert.equal(errors.length, 2, JSON.stringify(errors))
  assert.match(printed, /> holds missingModules:\$app\/navigation,phone skippedActions/)
  assert.match(printed, /> violated .*replacedModules:phone/)
  assert.match(errors[0].message, /"Platform" of phone is used\. Add it to replaceModule/)
  assert.match(errors[1].message, /"Platform" of phone is used, but .*SyntaxError.*replaceModule\("phone"/)
  assert.ok(errors[1].frames.some(({ position }) => position?.uri.endsWith('door.ts') && position.line === 2))
})

longTest('a file goes on after a package has thrown, and its steps print only a few lines', async (context) => {
  const files = {
    'node_modules/base/package.json': {},
    'node_modules/base/index.js': "exports.connect = () => { throw new Error('No key.') }",
    'door.ts': doorWith(
      "import { connect } from 'base'\nconst client = connect().auth",
      `leave: { actions: [() => client.close(), () => { for (let i = 0; i < 99; i++) console.log('bye') }] },
      ring: { actions: assign({ bell: () => new Audio(URL.createObjectURL({})) }), target: 'open' },
      retry: { actions: assign({ client: () => connect() }) },
      ask: { guard: () => client.isOpen, target: 'open' }`,
    ),
  }
  const { errors, printed } = await run(
    context,
    files,
    ...['leave', 'ring', 'ask', 'retry'].map((type) => checking(type)),
  )
  assert.match(printed, /> holds missingModules:base.*> violated blankPage:Audio/s)
  assert.equal(printed.match(/bye/g)?.length, 5)
  assert.match(errors[0].message, /call into "base" is used, but that call failed: Error: No key/)
  assert.match(errors[1].message, /"base" fails as it did in top-level code/)
})

longTest('a missing file is loaded once it exists, and a require of it still throws', async (context) => {
  const door = `import { size } from './generated'
export const later = () => size
try { require('./generated') } catch { console.log('caught') }`
  const notebook = await run(context, { 'door.ts': door }, "import { later } from './door'\nlater()")
  assert.match(notebook.errors[0].message, /There is no file "\.\/generated"/)
  assert.match(notebook.printed, /caught/)
  notebook.write('generated.ts', 'export const size = 7')
  await notebook.run()
  assert.equal(notebook.texts.at(-1), '7')
})

longTest('files see a blank page, unless they ask whether there is one', async (context) => {
  const files = {
    'both.ts': "if (typeof window !== 'undefined') throw new Error(window.name)",
    'door.ts': doorWith(
      `import './both'
localStorage.setItem('origin', window.location.origin)
document.getElementById('root').append(new Audio('bell.mp3'))
void Promise.reject(new Error('No server.'))`,
      `knock: [
        { guard: () => navigator.onLine && localStorage.length === 2, target: 'open' },
        { actions: () => window.localStorage.setItem('knocked', 'yes') },
      ],
      pay: { guard: () => window.wallet, target: 'open' }`,
    ),
  }
  const cells = [checking('knock'), checking('pay'), checking('pay', 'globalThis.wallet = false')]
  const { errors, printed } = await run(context, files, ...cells)
  assert.equal(errors.length, 1, JSON.stringify(errors))
  assert.match(printed, /> violated blankPage:navigator,window loadedInBlankPage:Audio,document,localStorage,window/)
  assert.match(errors[0].message, /window\.wallet is used, but only a browser knows it.*globalThis, \{ wallet: /)
  assert.match(printed, /> holds/)
})

longTest(
  'a verdict that depends on a test for the browser is unknown, until the cell defines the global',
  async (context) => {
    const above = "const isBrowser = typeof window !== 'undefined' && typeof process === 'object'"
    const knock = "knock: { guard: () => isBrowser && !window.localStorage.getItem('lock'), target: 'open' }"
    const files = { 'door.ts': doorWith(above, knock), 'copy.ts': doorWith(above, knock) }
    const cured = checking('knock', 'Object.assign(globalThis, { window: globalThis })').replace('./door', './copy')
    const { printed } = await run(context, files, checking('knock'), cured)
    assert.match(printed, /> unknown noBrowser:window\n.*> violated$/ms)
  },
)

longTest('a test for the browser is also stated if it is in a package or a cell, or uses an alias', async (context) => {
  const files = {
    'node_modules/where/package.json': {},
    'node_modules/where/index.js': "exports.isServer = typeof document === 'undefined'",
    'door.ts': doorWith('', 'knock: {}'),
  }
  const tests = [
    "import 'where'",
    "void (typeof window === 'object')",
    'const root: any = globalThis\nvoid root.window',
  ]
  const { errors, printed } = await run(context, files, ...[...tests, ''].map((above) => checking('knock', above)))
  assert.deepEqual(errors, [])
  assert.deepEqual(printed.match(/> .*/g), [
    ...['document', 'window', 'window'].map((name) => `> holds noBrowser:${name}`),
    '> holds',
  ])
})

longTest('a number that top-level code has drawn counts only if the protocol uses it', async (context) => {
  const above = 'const jitter = () => Math.random()\nconst limit = 1 + jitter()'
  const files = {
    'door.ts': doorWith(above, 'knock: {}'),
    'copy.ts': doorWith(above, "knock: { guard: () => limit < 1, target: 'open' }"),
  }
  const { printed } = await run(context, files, checking('knock'), checking('knock').replace('./door', './copy'))
  assert.deepEqual(printed.match(/> .*/g), ['> holds', '> unknown'])
})

longTest('a check states only the stand-ins of the files that its cell needs', async (context) => {
  const files = { 'other.ts': "import 'polyfill'\nexport const one = 1", 'door.ts': doorWith('', 'knock: {}') }
  const cells = ["import { one } from './other'\nconst two = 2 * one", checking('knock'), checking('knock', 'void two')]
  const { errors, printed } = await run(context, files, ...cells)
  assert.deepEqual(errors, [])
  assert.match(printed, /> holds\n.*> holds missingModules:polyfill/s)
})

longTest('storage forgets what an edited file no longer stores', async (context) => {
  const door = (above: string) => doorWith(above, "knock: { guard: () => !localStorage.lock, target: 'open' }")
  const notebook = await run(context, { 'door.ts': door('localStorage.lock = 1') }, checking('knock'))
  assert.match(notebook.printed, /> holds/)
  notebook.write('door.ts', door(''))
  await notebook.run()
  assert.match(notebook.printed, /> violated/)
})

longTest('a counter of ids counts in the state, unless the file resets it', async (context) => {
  const door = doorWith(
    `let count = 4
let lastId = 0
let otherId = 0
function makeId() { count += 1; return count }
export const first = makeId()
export const reset = () => { otherId = 0 }`,
    `knock: [
      { guard: ({ context }) => context.ids?.join() === '6,7,0,2', target: 'open' },
      { actions: assign({ ids: () => [makeId(), makeId(), lastId++, ++lastId] }) },
    ],
    ring: { actions: assign({ id: () => otherId++ }) }`,
  )
  const { errors, printed } = await run(context, { 'door.ts': door }, checking('knock'), checking('ring'))
  assert.match(errors[0].message, /"ring".*two different results/)
  assert.match(printed, /> violated idCounters:count,lastId/)
})

longTest('a counter of ids is refused by its name in a property, and in a plain action', async (context) => {
  const door = doorWith(
    'let lastId = 0\nexport function readId() { return lastId }',
    'knock: { actions: assign({ id: () => ++lastId }) }, ring: { actions: () => { lastId++ } }',
  )
  const reading = checking('knock', "import { readId } from './door'").replace("one.matches('shut')", 'readId() === 0')
  const ofProperty = await run(context, { 'door.ts': door }, reading)
  assert.match(ofProperty.errors[0].message, /"shut".*uses "lastId", which each node counts/)
  const ofAction = await run(context, { 'door.ts': door }, checking('ring'))
  assert.match(ofAction.errors[0].message, /ring" \w+ lastId/)
})

longTest('import.meta.glob', async (context) => {
  const files = {
    'package.json': {},
    'cards/ace.ts': 'export default 1',
    'cards/more/two.json': '2',
    'cards/not.ts': 'throw 1',
    'src/deck.ts': `export const values = [
  import.meta.glob(['../cards/**/*.{ts,json}', '!**/not.ts'], { eager: true, import: 'default' }),
  (() => import.meta.glob<string>('/cards/n*', { eager: true, query: '?raw', import: 'default' }))(),
  (await import.meta.glob('../cards/*.ts')['../cards/ace.ts']()).default,
  import.meta.glob('../cards/not.(ts|js)', { eager: true, query: { raw: true }, import: 'default' }),
]`,
  }
  assert.deepEqual(await valuesOf(context, files, "import { values } from './src/deck'"), [
    { '../cards/ace.ts': 1, '../cards/more/two.json': 2 },
    { '/cards/not.ts': 'throw 1' },
    1,
    { '../cards/not.ts': 'throw 1' },
  ])
})
