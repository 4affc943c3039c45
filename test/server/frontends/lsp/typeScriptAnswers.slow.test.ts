import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, afterEach, before } from 'node:test'
import type {
  CallHierarchyIncomingCall,
  CallHierarchyItem,
  CallHierarchyOutgoingCall,
  CompletionList,
  DocumentHighlight,
  DocumentSymbol,
  FoldingRange,
  InlayHint,
  Location,
  LocationLink,
  SelectionRange,
  SemanticTokens,
  SignatureHelp,
  WorkspaceEdit,
  WorkspaceSymbol,
} from 'vscode-languageserver-protocol'
import { longTest, test } from '../../../effort.js'
import type { Editor } from './editor.js'
import { applied, openMarked, textsIn } from './marked.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const open = (...cells: string[]) => openMarked(editor, cells)
const ask = <Result>(method: string, params: object): Promise<Result> => editor.connection.sendRequest(method, params)

const whole = { start: { line: 0, character: 0 }, end: { line: 999, character: 0 } }
const style = { tabSize: 2, insertSpaces: true }

longTest('completion adds a missing import at the top of the cell, or to an import of the same module', async () => {
  for (const [cells, expected] of [
    [['ass⟦⟧'], "import { assign } from 'xstate'\n\nass"],
    [["import { setup } from 'xstate'", 'ass⟦⟧'], "import { assign } from 'xstate'\n\nass"],
    [["import { setup } from 'xstate'\nass⟦⟧"], "import { assign, setup } from 'xstate'\nass"],
    [
      ["import { send } from 'protocol-notebook'\nsend\nass⟦⟧"],
      "import { send } from 'protocol-notebook'\nimport { assign } from 'xstate'\nsend\nass",
    ],
    [['import { send } from "protocol-notebook";\nsend;', 'ass⟦⟧'], 'import { assign } from "xstate";\n\nass'],
  ] as const) {
    const marked = await open(...cells)
    const { items } = await marked.ask<CompletionList>('completion')
    const offered = items.filter(({ label, insertTextFormat }) => label === 'assign' && !insertTextFormat)
    assert.equal(offered.length, 1, cells.join('\n---\n'))
    assert.equal(offered[0]?.labelDetails?.description, 'xstate')
    const resolved = await marked.notebook.resolve(offered[0]!)
    assert.match(resolved.detail ?? '', /function assign\(/)
    assert.equal(applied(marked.texts.at(-1)!, resolved.additionalTextEdits ?? []), expected)
  }
})

test('completion offers an import from the kit once, and none for names that the notebook has imported', async () => {
  const marked = await open("import { setup } from 'xstate'", 'broa⟦a⟧\nset⟦b⟧')
  const { items } = await marked.ask<CompletionList>('completion', {}, 'a')
  const broadcast = items.filter(({ label, insertTextFormat }) => label === 'broadcast' && !insertTextFormat)
  assert.deepEqual(
    broadcast.map(({ labelDetails }) => labelDetails?.description),
    ['protocol-notebook'],
  )
  const setups = (await marked.ask<CompletionList>('completion', {}, 'b')).items.filter(
    ({ label }) => label === 'setup',
  )
  assert.deepEqual(
    setups.map(({ labelDetails }) => labelDetails?.description),
    [undefined],
  )
})

test('signature help shows the parameters, and marks the next one', async () => {
  const marked = await open('/** Adds.\n * @param a first\n */\nfunction add(a: number, b: string) {}', 'add(1, ⟦⟧)')
  const help = await marked.ask<SignatureHelp>('signatureHelp', { context: { triggerKind: 1, isRetrigger: false } })
  const [signature] = help.signatures
  assert.equal(signature?.label, 'add(a: number, b: string): void')
  assert.equal(help.activeParameter, 1)
  assert.deepEqual(
    signature?.parameters?.map(({ label }) => signature.label.slice(label[0] as number, label[1] as number)),
    ['a: number', 'b: string'],
  )
})

test('goes to definitions in other cells, in files and in the kit', async () => {
  await writeFile(join(editor.folder, 'config.ts'), 'export const size = 3')
  const files = { 'config.ts': 'export const size = 3' }
  const marked = await open(
    "import { size } from './config'\nimport { send } from 'protocol-notebook'\nconst peers = [1]\ninterface Vote { term: number }",
    'let vote: Vote = { term: pe⟦a⟧ers.length + si⟦b⟧ze }\nse⟦c⟧nd',
    'vo⟦d⟧te',
  )
  const goTo = async (method: string, mark: string) => {
    const found = await marked.ask<(Location | LocationLink)[]>(method, {}, mark)
    return found.map((place) => marked.words(place, files))
  }
  assert.deepEqual(await goTo('definition', 'a'), ['1: peers'])
  assert.deepEqual(await goTo('definition', 'b'), ['config.ts: size'])
  assert.deepEqual(await goTo('definition', 'c'), ['messages.d.ts: '])
  assert.deepEqual(await goTo('definition', 'd'), ['2: vote'])
  assert.deepEqual(await goTo('typeDefinition', 'd'), ['1: Vote'])
})

test('finds implementations', async () => {
  const marked = await open('interface Store { get⟦⟧(): number }', 'class Disk implements Store { get() { return 1 } }')
  const found = await marked.ask<Location[]>('implementation')
  assert.deepEqual(
    found.map((place) => marked.words(place)),
    ['2: get'],
  )
})

test('finds every use, in all cells and files, and nothing generated', async () => {
  await writeFile(join(editor.folder, 'shared.ts'), 'export const limit = 3\nlimit')
  const files = { 'shared.ts': 'export const limit = 3\nlimit' }
  const marked = await open(
    "import { limit } from './shared'\nconst peers = [limit]",
    'peers.length + limit',
    'const { length } = pe⟦a⟧ers, x = { peers }, y = li⟦b⟧mit',
  )
  const uses = async (mark: string, includeDeclaration: boolean) => {
    const found = await marked.ask<Location[]>('references', { context: { includeDeclaration } }, mark)
    return found.map((place) => marked.words(place, files)).sort()
  }
  assert.deepEqual(await uses('a', true), ['1: peers', '2: peers', '3: peers', '3: peers'])
  assert.deepEqual(await uses('a', false), ['2: peers', '3: peers', '3: peers'])
  assert.deepEqual(await uses('b', true), [
    '1: limit',
    '1: limit',
    '2: limit',
    '3: limit',
    'shared.ts: limit',
    'shared.ts: limit',
  ])
})

test('highlights the uses in a cell', async () => {
  const marked = await open('let n⟦⟧ = 1\nn = 2\nn')
  const found = await marked.ask<DocumentHighlight[]>('documentHighlight')
  assert.deepEqual(
    found.map(({ range, kind }) => [range.start.line, kind]),
    [
      [0, 3],
      [1, 3],
      [2, 2],
    ],
  )
})

test('the outline of a cell, and symbols by name', async () => {
  const marked = await open(
    "import { setup } from 'xstate'\nsetup\nclass Disk {\n  read() {}\n}\nconst electionTimer = { states: { idle: {} } }",
  )
  const textDocument = { uri: marked.notebook.cell(0) }
  const outline = await ask<DocumentSymbol[]>('textDocument/documentSymbol', { textDocument })
  const shape = ({ name, children = [] }: DocumentSymbol): unknown =>
    children.length ? { [name]: children.map(shape) } : name
  assert.deepEqual(outline.map(shape), [{ Disk: ['read'] }, { electionTimer: [{ states: ['idle'] }] }])
  const found = await ask<WorkspaceSymbol[]>('workspace/symbol', { query: 'electi' })
  assert.deepEqual(
    found.map(({ name, location }) => [name, location.uri]),
    [['electionTimer', textDocument.uri]],
  )
})

longTest('deprecated names are struck out', async () => {
  const marked = await open('/** @deprecated use other */\nfunction old() {}', 'old()')
  const [problem] = await marked.notebook.diagnostics(1)
  assert.deepEqual(problem?.tags, [2])
})

test('folds, and grows selections', async () => {
  const marked = await open('/*\n * why\n */\nconst a = {\n  b: [\n    1,⟦⟧\n  ],\n}')
  const { textDocument, position } = marked.at()
  const folds = await ask<FoldingRange[]>('textDocument/foldingRange', { textDocument })
  assert.deepEqual(
    folds.map(({ startLine, endLine, kind }) => [startLine, endLine, kind]),
    [
      [0, 2, 'comment'],
      [3, 6, undefined],
      [4, 5, undefined],
    ],
  )
  const [selection] = await ask<SelectionRange[]>('textDocument/selectionRange', {
    textDocument,
    positions: [{ ...position, character: 4 }],
  })
  const grown: string[] = []
  for (let at: SelectionRange | undefined = selection; at; at = at.parent)
    grown.push(...textsIn(marked.texts[0]!, [at.range]))
  assert.equal(grown[0], '1')
  assert.equal(grown.at(-1), marked.texts[0])
  assert.ok(grown.some((text) => text.startsWith('b: [')))
})

test('semantic tokens: all and of a range', async () => {
  const marked = await open('const peers = [1]', 'function f(n: number) {\n  return peers.length + n\n}')
  const textDocument = { uri: marked.notebook.cell(1) }
  const legend = editor.capabilities.semanticTokensProvider?.legend.tokenTypes ?? []
  const read = ({ data }: SemanticTokens) => {
    const lines = marked.texts[1]!.split('\n')
    let line = 0
    let character = 0
    const found: string[] = []
    for (let index = 0; index < data.length; index += 5) {
      const [down = 0, right = 0, length = 0, type = 0] = data.slice(index, index + 4)
      character = down > 0 ? right : character + right
      line += down
      found.push(`${lines[line]?.slice(character, character + length)} ${legend[type]}`)
    }
    return found
  }
  const all = read(await ask('textDocument/semanticTokens/full', { textDocument }))
  assert.deepEqual(all, ['f function', 'n parameter', 'peers variable', 'length property', 'n parameter'])
  const range = { start: { line: 1, character: 0 }, end: { line: 2, character: 0 } }
  assert.deepEqual(read(await ask('textDocument/semanticTokens/range', { textDocument, range })), all.slice(2))
})

test('call hierarchy across cells', async () => {
  const marked = await open('function vote⟦⟧() {}', 'function elect() { vote(); vote() }', 'vote()\nelect()')
  const [item] = await marked.ask<CallHierarchyItem[]>('prepareCallHierarchy')
  assert.equal(item?.name, 'vote')
  const callers = await ask<CallHierarchyIncomingCall[]>('callHierarchy/incomingCalls', { item })
  assert.deepEqual(
    callers.map(({ from, fromRanges }) => [from.name, fromRanges.length]),
    [
      ['elect', 2],
      ['(cell)', 1],
    ],
  )
  const called = await ask<CallHierarchyOutgoingCall[]>('callHierarchy/outgoingCalls', { item: callers[0]?.from })
  assert.deepEqual(
    called.map(({ to, fromRanges }) => [to.name, to.uri, fromRanges.length]),
    [['vote', marked.notebook.cell(0), 2]],
  )
})

longTest('everything answers in half-typed cells, at the end and beyond', async () => {
  for (const text of [
    '',
    'const a = {',
    'foo(',
    '`${',
    'import { } from ',
    '/* open',
    "const s = 'x",
    '}',
    'export',
    'a.',
  ]) {
    const marked = await open('const before = 1', `${text}⟦⟧`, 'before')
    const { textDocument } = marked.at()
    for (const method of [
      'completion',
      'hover',
      'signatureHelp',
      'definition',
      'typeDefinition',
      'implementation',
      'documentHighlight',
      'prepareCallHierarchy',
    ]) {
      await marked.ask(method)
    }
    await marked.ask('references', { context: { includeDeclaration: true } })
    await marked.ask('prepareRename').catch(({ message }: Error) => assert.match(message, /rename/i))
    for (const method of ['documentSymbol', 'foldingRange', 'semanticTokens/full'])
      await ask(`textDocument/${method}`, { textDocument })
    await ask('textDocument/inlayHint', { textDocument, range: whole })
    await ask('textDocument/formatting', { textDocument, options: style })
    await ask('textDocument/codeAction', { textDocument, range: whole, context: { diagnostics: [], triggerKind: 1 } })
    await marked.notebook.close()
  }
})

longTest('a notebook of a hundred cells: the last knows the first', async () => {
  const cells = Array.from({ length: 100 }, (_, index) =>
    index === 0 ? 'const n0 = 1' : `const n${index} = n${index - 1} + 1`,
  )
  const marked = await open(...cells.slice(0, -1), 'n0⟦⟧ + n98')
  assert.deepEqual(await marked.notebook.diagnostics(99), [])
  const edit = await marked.ask<WorkspaceEdit>('rename', { newName: 'first' })
  assert.deepEqual(
    marked.after(edit).filter((text) => text.includes('first')),
    ['const first = 1', 'const n1 = first + 1', 'first + n98'],
  )
  await marked.notebook.move(0, 50)
  await marked.notebook.close()
})

test('inlay hints as the author has set them for TypeScript', async () => {
  const marked = await openMarked(editor, [
    'function add(a: number, b: number) { return a + b }',
    'const sum = add(1, 2)',
  ])
  const hints = await ask<InlayHint[]>('textDocument/inlayHint', {
    textDocument: { uri: marked.notebook.cell(1) },
    range: whole,
  })
  assert.deepEqual(
    hints.map(({ label, position }) => [label, position.character]),
    [
      [': number', 9],
      ['a:', 16],
      ['b:', 19],
    ],
  )
})
