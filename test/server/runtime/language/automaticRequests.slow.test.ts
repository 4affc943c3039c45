/** What an editor asks by itself is answered without the program of TypeScript 6. */

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, afterEach } from 'node:test'
import ts from 'typescript'
import { TextDocument } from 'vscode-languageserver-textdocument'
import type { TextEdit } from 'vscode-languageserver-types'
import { initAnswers } from '../../../../server/features/init/answers.js'
import { answers } from '../../../../server/runtime/language/answers/answers.js'
import { startCompiler } from '../../../../server/runtime/language/types/compiler.js'
import { NotebookProgram } from '../../../../server/runtime/language/types/notebookProgram.js'
import { EditedFiles } from '../../../../server/runtime/language/types/sources.js'
import { typesLayout } from '../../../../server/runtime/language/types/typesLayout.js'
import { typeService } from '../../../bundles.js'
import { test } from '../../../effort.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
writeFileSync(
  join(folder, 'own.ts'),
  'export const size = 1, quorum = 2\nexport interface Ballot {}\nexport default function elect() {}',
)
writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: { paths: { '@/*': ['./*'] } } }))
const compiler = startCompiler()
const registry = ts.createDocumentRegistry()
const program = new NotebookProgram(join(folder, 'test.protocol.md'), {
  layout: typesLayout(typeService.typesRoot),
  registry,
  cancellation: { isCancellationRequested: () => false },
  edited: new EditedFiles(),
  compiler: () => compiler,
})
afterEach(() => assert.deepEqual(JSON.parse(registry.reportStats()), [], 'TypeScript 6 has loaded files'))
after(() => {
  compiler.close()
  rmSync(folder, { recursive: true })
})

const above = `import { size } from './own'
declare const node: { term?: 1; 'voted for': 'no one' | 'me' } | undefined
function add(a: number, ...more: unknown[]) {}`

/** Sets the text of the cell, in which `¦` is the caret. */
function write(marked: string): { offset: number } {
  program.update([
    { id: 'above', text: above },
    { id: 'cell', text: marked.replace('¦', '') },
  ])
  return { offset: marked.indexOf('¦') }
}

const edited = (edits: TextEdit[]): string =>
  TextDocument.applyEdits(TextDocument.create('', '', 0, program.cells[1].text), edits)
const styleOf = (preferences: object) => ({ tabSize: 2, insertSpaces: true, preferences: { ...preferences } })

function completed(marked: string, label: string, preferences = {}): string | undefined {
  const style = styleOf(preferences)
  const item = answers
    .completion(program, 'cell', { ...write(marked), style })!
    .items.find((each) => each.label === label)
  const details = item && answers.completionDetails(program, 'cell', { item, style })
  return item && edited([...(details?.additionalTextEdits ?? []), item.textEdit as TextEdit])
}

test('the caret moves through a cell', () => {
  const text =
    "import { protocol } from 'protocol-notebook'\nif (size) protocol({ nodes: { a: { machine: add(node?. } } })"
  write(text)
  const span = { start: 0, end: text.length }
  const style = styleOf({
    includeInlayParameterNameHints: 'none',
    includeInlayVariableTypeHintsWhenTypeMatchesName: true,
  })
  assert.deepEqual(answers.inlayHints(program, 'cell', { span, style }), [])
  for (const kind of ['diagnostics', 'tokens', 'outline', 'folding'] as const)
    assert.ok(answers[kind](program, 'cell', {}))
  for (const { index: offset } of text.matchAll(/\b|$/g)) {
    for (const kind of ['hover', 'highlights', 'signatureHelp', 'completion'] as const)
      answers[kind](program, 'cell', { offset })
    initAnswers.actions(program, 'cell', { span: { start: offset, end: offset }, problems: [], invoked: false })
  }
})

test('a completion replaces the word, the dot or the string, and imports its name', () => {
  for (const [marked, label, expected] of [
    ['node.te¦', 'term?', 'node?.term'],
    ['node!.vo¦', 'voted for', "node!['voted for']"],
    ['node?.¦', 'voted for', "node?.['voted for']"],
    ["node!['voted for'] = 'no ¦x'", 'no one', "node!['voted for'] = 'no one'"],
    ["node!['voted for'] = 'no ¦", 'no one', "node!['voted for'] = 'no one"],
    ['const n: typeof node = { ¦ }', "'voted for'", "const n: typeof node = { 'voted for' }"],
    ["import './o¦'", 'own', "import './own'"],
    ["import {} from '¦'", 'node:fs', "import {} from 'node:fs'"],
    ["import {} from 'x¦'", 'xstate', "import {} from 'xstate'"],
    ['import quo¦', 'quorum', "import { quorum } from './own'"],
    ['quo¦', 'quorum', "import { quorum } from './own'\n\nquorum"],
    ['el¦', 'elect', "import elect from './own'\n\nelect"],
    ['let b: Ba¦', 'Ballot', "import { Ballot } from './own'\n\nlet b: Ballot"],
    ['Ba¦', 'Ballot', undefined],
    ['globalThis.¦', 'quorum', undefined],
  ] as const)
    assert.equal(completed(marked, label), expected, marked)
})

test('imports follow the settings', () => {
  assert.equal(completed('quo¦', 'quorum', { includeCompletionsForModuleExports: false }), undefined)
  assert.equal(completed('quo¦', 'quorum', { autoImportFileExcludePatterns: ['**/o*.ts'] }), undefined)
  assert.match(completed('let b: Ba¦', 'Ballot', { preferTypeOnlyAutoImports: true })!, /{ type Ballot }/)
})

test('the settings choose the specifier, unless the cell already imports the file', () => {
  for (const [marked, importModuleSpecifierPreference, importModuleSpecifierEnding, expected] of [
    ['quo¦', 'shortest', 'auto', "import { quorum } from './own'"],
    ['quo¦', 'relative', 'js', "import { quorum } from './own.ts'"],
    ['quo¦', 'project-relative', 'minimal', "import { quorum } from './own'"],
    ['quo¦', 'non-relative', 'auto', "import { quorum } from '@/own'"],
    ["import { size } from './own.js'\nquo¦", 'non-relative', 'minimal', "import { quorum, size } from './own.js'"],
  ]) {
    const text = completed(marked, 'quorum', { importModuleSpecifierPreference, importModuleSpecifierEnding })
    assert.equal(text?.split('\n')[0], expected)
  }
})

test('a deprecated export is struck out before it is imported', () => {
  const { items } = answers.completion(program, 'cell', write('e¦'))!
  const isStruck = (name: string) => items.find(({ label }) => label === name)!.tags !== undefined
  assert.deepEqual(['interpret', 'createActor'].map(isStruck), [true, false])
})

test('a link in a documentation comment uses an import', () => {
  for (const [comment, unused] of [
    ['/** {@link Ballot} */', 0],
    ['/** @returns a {@linkcode Ballot.name | name} */', 0],
    ['/** {@link size.Ballot} is no Ballot */', 1],
    ['// {@link Ballot}', 1],
  ] as const) {
    write(`import type { Ballot } from './own'\n${comment}\nfunction vote() {}`)
    assert.equal(answers.diagnostics(program, 'cell', {})!.length, unused, comment)
  }
})

test('the light bulb offers the common fixes, and refactorings', () => {
  for (const [text, expected] of [
    ['send', "import { send } from 'protocol-notebook'\n\nsend"],
    ['hostname()', "import { hostname } from 'node:os'\n\nhostname()"],
    ['extname("")', 'import { extname } from \'node:path\'\n\nextname("")'],
    ['[].lenght', '[].length'],
    ['function f() { await fetch("") }', 'async function f() { await fetch("") }'],
    ["import { and, or } from 'xstate'\nor", "import { or } from 'xstate'\nor"],
  ]) {
    write(text)
    const [span] = answers.diagnostics(program, 'cell', {})!
    const [fix] = initAnswers.actions(program, 'cell', { span, problems: [{ code: span.code, span }], invoked: false })!
    assert.equal(edited(fix.changes!.cell.changes), expected)
  }
  write('add(size + 1)')
  const actions = initAnswers.actions(program, 'cell', { span: { start: 4, end: 12 }, problems: [], invoked: false })!
  assert.ok(actions.some(({ kind }) => kind === 'refactor.extract.constant'))
})

test('a hover shows the declaration, with the type at that place', () => {
  for (const [marked, expected] of [
    ['const { te¦rm: t } = node!', '(property) term?: 1 | undefined'],
    ['const n: typeof node = { te¦rm: 1 }', '(property) term?: 1 | undefined'],
    ['(a?: string) => a && ¦a', '(parameter) a: string'],
    ["import './o¦wn'", "module './own'"],
    ['type Li¦st<T> = T[]', 'type List<T> = T[]'],
    ['class A { #n = 1; m = this.#¦n }', '(property) A.#n: number'],
    ['class A { m = th¦is }', 'this'],
    ['declare function f(a: 1): 1\ndeclare function f(a: 2): 2\n¦f(2)', 'function f(a: 2): 2 (+1 overload)'],
  ])
    assert.equal(answers.hover(program, 'cell', write(marked))?.signature, expected)
})

test('signature help finds the parameter, also in an unfinished call', () => {
  for (const [marked, expected, trigger] of [
    ['add(¦', 'a: number', '('],
    ['add(1,¦)', '...more: unknown[]', ','],
    ['add(1, 2, ¦', '...more: unknown[]'],
    ['add(isNaN(1)¦)', 'a: number'],
    ['add(isNaN(¦))', 'number: number'],
    ['add(1)¦', undefined],
    ["add('a,¦')", undefined, ','],
    ['add([1,¦])', undefined, ','],
    ['[1].map((¦) => 1)', 'value: number', '('],
    ['[1].map((¦))', 'value: number', '('],
    ['[1].map((a, b,¦))', 'array: number[]', ','],
    ['[1].map(function (a, b¦) {})', 'index: number'],
    ['[1].map((a) => a, ¦)', 'thisArg?: any'],
    ['const o: { m(a: 1, b: 2): void } = { m(a, ¦) {} }', 'b: 2'],
    ['add((¦1))', 'a: number'],
    ['new Map<string, ¦', 'V'],
    ['let r: Record<¦', 'K extends keyof any', '<'],
    ['size<¦', undefined, '<'],
  ] as const) {
    const help = answers.signatureHelp(program, 'cell', { ...write(marked), trigger })
    const shown = help?.signatures[help.activeSignature!]
    assert.equal(shown?.label.slice(...(shown.parameters![help!.activeParameter!].label as number[])), expected, marked)
  }
})
