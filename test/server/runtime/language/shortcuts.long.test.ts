/** What the type service leaves out, remembers or keeps changes no answer. */
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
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
process.env.XDG_CACHE_HOME = join(folder, 'cache')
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

const [notAssignable, notExported] = [2322, 2305]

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

test('another version of XState gets variances of its own, which are cached', async () => {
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
  assert.equal(readdirSync(join(folder, 'cache/protocol-notebook/variances')).length, 1)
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
