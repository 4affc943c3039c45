/** What TypeScript sees of a notebook's project, and how it follows changes. */
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { after, test } from 'node:test'
import ts from 'typescript'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { driversTypes, libraryFolder, typesLayout } from '../../../../server/runtime/language/types/typesLayout.js'
import { typeService } from '../../../bundles.js'
import { sampleCell } from './sampleCell.js'

const checkout = resolve(import.meta.dirname, '../../../../..')
const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
const types = new TypeService({ ...typeService, failed: assert.fail })
after(async () => {
  await types.dispose()
  rmSync(folder, { recursive: true })
})

/** Opens a notebook of one cell. @returns a function that asks for the codes of its errors */
function open(name: string, text: string): () => Promise<number[] | undefined> {
  const path = join(folder, name, 'test.protocol.md')
  types.update({ uri: path, path, cells: [{ id: 'cell', text }] })
  return async () =>
    (await types.diagnostics(path, 'cell'))?.filter(({ severity }) => severity === 'error').map(({ code }) => code)
}

function write(name: string, text?: string): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  if (text === undefined) rmSync(join(folder, name))
  else writeFileSync(join(folder, name), text)
  types.filesChanged()
}

const [notAssignable, notExported, notFound, untyped] = [2322, 2305, 2307, 7016]

test("a type of one of Node's modules is known, although no cell imports that", async () => {
  const sample = open('sample', sampleCell)
  assert.deepEqual(await sample(), [])
  // The type of `stdout` is declared in `node:tty`, which no check has needed so far.
  assert.deepEqual(await open('node', 'export const width: string = process.stdout.columns')(), [notAssignable])
  assert.deepEqual(await sample(), [])
})

test('errors follow what an import of an imported file means', async () => {
  write('moving/outer.ts', "export { size } from './inner'")
  write('moving/inner/index.ts', 'export const size = 1')
  const errors = open('moving', "import { size } from './outer'\nexport const count: number = size")
  assert.deepEqual(await errors(), [])
  write('moving/unrelated.ts', 'export const size = true')
  assert.deepEqual(await errors(), [])
  write('moving/inner.ts', "export const size = 'large'")
  assert.deepEqual(await errors(), [notAssignable])
  write('moving/inner.ts')
  assert.deepEqual(await errors(), [])
  write('moving/outer.ts', 'export {}')
  assert.deepEqual(await errors(), [notExported])
})

test('another version of XState gives its types to the library', async () => {
  cpSync(join(checkout, 'node_modules/xstate-oldest'), join(folder, 'oldest/node_modules/xstate'), { recursive: true })
  const cell = `import { setup } from 'xstate'
import { protocol } from 'protocol-notebook'
const machine = setup({ types: { context: {} as { tries: number } } }).createMachine({ context: { tries: 0 } })
export const model = protocol({
  name: 'Tries',
  nodes: { client: { machine } },
  properties: ({ always }) => ({ wrong: always(({ client }) => client[0].context.tries) }),
})`
  assert.deepEqual(await open('oldest', cell)(), [notAssignable])
})

test('errors follow a file that is created, edited without saving, and deleted', async () => {
  const errors = open('life', "import { size } from './size'\nexport const count: number = size")
  assert.deepEqual(await errors(), [notFound])
  write('life/size.ts', 'export const size = 1')
  assert.deepEqual(await errors(), [])
  types.fileEdited(join(folder, 'life/size.ts'), 'export const size = true')
  assert.deepEqual(await errors(), [notAssignable])
  types.fileEdited(join(folder, 'life/size.ts'))
  assert.deepEqual(await errors(), [])
  write('life/size.ts')
  assert.deepEqual(await errors(), [notFound])
})

test('errors follow an installation, package by package', async () => {
  const errors = open('install', "import { size } from 'outer'\nexport const count: number = size")
  assert.deepEqual(await errors(), [notFound])
  write('install/node_modules/outer/index.js', 'exports.size = 1')
  assert.deepEqual(await errors(), [untyped])
  write('install/node_modules/outer/index.d.ts', "export { size } from 'inner'")
  assert.deepEqual(await errors(), [])
  write('install/node_modules/inner/index.d.ts', 'export const size: string')
  assert.deepEqual(await errors(), [notAssignable])
  write('install/node_modules/inner/index.d.ts', 'export const size: number')
  assert.deepEqual(await errors(), [])
})

for (const [file, text, specifier, expected] of [
  ['a.json', '{ "size": 1 }', './a.json', notAssignable],
  ['b.js', 'export default 1', './b.js', untyped],
  ['c.ts', 'export default true', './c.ts', notAssignable],
  ['d.mts', '\ufeffexport default true', './d.mjs', notAssignable],
  ['e.cts', 'export default true', './e.cjs', notAssignable],
  ['f.css', 'b {}', './f.css', notAssignable],
  ['g.txt', '', './g.txt?raw', notAssignable],
  ['h.d.ts', 'declare const h: true; export default h', './h', notAssignable],
  ['ü #%😀.ts', 'export default true', './ü #%😀', notAssignable],
  ['sum.ts', `export default ''${' + 1'.repeat(3000)}`, './sum', notAssignable],
] as const)
  test(`the type of ${specifier}`, async () => {
    write(`kinds/${file}`, text)
    assert.deepEqual(await open('kinds', `import value from '${specifier}'\nconst n: number = value`)(), [expected])
  })

test("the project's declarations of Node are used if they are as recent as ours", async () => {
  write('own/node_modules/@types/node/package.json', '{ "name": "@types/node", "version": "99.0.0" }')
  write('own/node_modules/@types/node/index.d.ts', 'declare var process: { future: string }')
  assert.deepEqual(await open('own', 'const n: number = process.future')(), [notAssignable])
})

async function markedIn(...texts: string[]): Promise<string[]> {
  const path = join(folder, 'marked.protocol.md')
  types.update({ uri: path, path, cells: texts.map((text, at) => ({ id: `${at}`, text })) })
  const problems = await types.diagnostics(path, `${texts.length - 1}`)
  return problems!.map(({ start, end, message }) => `${texts.at(-1)!.slice(start, end)}: ${message}`)
}

for (const before of ['\ufeff', '\r\n\r\n', '/* é한😀 */', '"\ud83d";', '"\\ud83d";', '/* \ude00\0 */', '\u2028'])
  test(`an error keeps its place and its advice after ${JSON.stringify(before)}`, async () => {
    const cell = `${before}import { protocol } from 'protocol-notebook'; protocol({ name: '', nodes: {}, netwrk: {} })`
    assert.deepEqual(await markedIn(cell), [
      "netwrk: Property 'netwrk' does not exist in `protocol`. Did you mean 'network'?",
    ])
  })

const wrong = "wrong: Type 'number' is not assignable to type 'string'."

test('a type passes through a thousand cells', async () => {
  const chain = Array.from({ length: 1000 }, (_, n) => `const n${n + 1} = n${n} + 1`)
  assert.deepEqual(await markedIn('const n0 = 0', ...chain, 'const wrong: string = n1000'), [wrong])
})

test('code that is too deep gets one message, and other cells keep their types', async () => {
  const deep = `${'['.repeat(20_000)}${']'.repeat(20_000)}`
  assert.match((await markedIn(deep)).join(), /^: The code is nested[^,]*$/)
  assert.deepEqual(await markedIn(deep, 'const wrong: string = 1'), [wrong])
})

test('half an emoji in a type, and an empty import, get their errors', async () => {
  assert.deepEqual(await open('odd', 'const half: 1 = "\\ud83d"')(), [notAssignable])
  assert.deepEqual(await open('odd', "import { a } from ''")(), [notFound])
})

test('an import is unused unless a name means it', async () => {
  const unusedIn = async (code: string) =>
    (await markedIn(`import { assign, type setup } from 'xstate'\n${code}`)).join()
  assert.match(await unusedIn('const a = { assign: 1 }.assign'), /^import .*: All imports/)
  assert.match(await unusedIn('const a = (assign: typeof setup) => assign'), /^assign: [^,]* never read.$/)
  assert.equal(await unusedIn('const a = { assign }; export type { setup }'), '')
})

test('the bundled declarations of the library lack nothing that they refer to', () => {
  const layout = typesLayout(typeService.typesRoot)
  const program = ts.createProgram([layout.api, driversTypes(layout)], {
    ...{ strict: true, lib: ['lib.es2023.d.ts'], types: ['node'], typeRoots: [join(checkout, 'node_modules/@types')] },
    ...{ module: ts.ModuleKind.ESNext, moduleResolution: ts.ModuleResolutionKind.Bundler },
  })
  const checker = program.getTypeChecker()
  const own = program.getSourceFiles().filter(({ fileName }) => resolve(fileName).startsWith(libraryFolder(layout)))
  const unknown: string[] = []
  const visit = (node: ts.Node): void => {
    const name = ts.isTypeReferenceNode(node) ? node.typeName : ts.isTypeQueryNode(node) ? node.exprName : undefined
    const used = name ?? (ts.isImportTypeNode(node) ? node.qualifier : undefined)
    const listed = ts.isImportSpecifier(node) || ts.isExportSpecifier(node) ? node.name : undefined
    const reference = used ?? listed ?? (ts.isExpressionWithTypeArguments(node) ? node.expression : undefined)
    const symbol = reference && checker.getSymbolAtLocation(reference)
    const meant = symbol && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
    if (reference && !meant?.declarations) unknown.push(`${node.getSourceFile().fileName}: ${reference.getText()}`)
    ts.forEachChild(node, visit)
  }
  own.forEach(visit)
  assert.ok(own.length > 100)
  assert.deepEqual(unknown, [])
})
