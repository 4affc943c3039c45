import assert from 'node:assert/strict'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import type { CodeAction, CodeLens, Diagnostic } from 'vscode-languageserver-protocol'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { unsavedImports } from '../../../../server/common/editor/importedFiles.js'
import { cellStarted, runCells } from '../../../../server/common/editor/messages.js'
import { gallery } from '../../../notebooks/gallery/notebooks.js'
import { slips, trip, withSlip } from '../../runtime/execution/trip.js'
import { type EditedNotebook, Editor } from './editor.js'

let editor: Editor
before(async () => {
  editor = await Editor.start({ trusted: true })
})
after(async () => {
  assert.equal(await editor.close(), 0, 'the server ends, and what looks ahead with it')
})

const machines = `import { assign, setup } from 'xstate'
import { type Message, protocol, reply, send } from 'protocol-notebook'

const client = setup({
  types: { events: {} as Message<{ type: 'done' }> },
  delays: { patience: 100 },
}).createMachine({
  initial: 'asking',
  states: {
    asking: {
      entry: send('server1', { type: 'work' }),
      after: { patience: { target: 'asking', reenter: true } },
      on: { done: 'answered' },
    },
    answered: {},
  },
})
const server = setup({
  types: { context: {} as { executed: number }, events: {} as Message<{ type: 'work' }> },
}).createMachine({
  context: { executed: 0 },
  on: { work: { actions: [assign({ executed: ({ context }) => context.executed + 1 }), reply({ type: 'done' })] } },
})`
const request = `const request = protocol({
  name: 'request',
  nodes: { client: { machine: client }, server: { machine: server } },
  within: ({ messages, server }) => messages.length <= 2 && server[0].context.executed <= 2,
  properties: ({ always }) => ({
    'executed once': always(({ server }) => server[0].context.executed <= LIMIT),
  }),
})`
const strict = request.replace('LIMIT', '1')
const lax = request.replace('LIMIT', '3')

const ofChecks = (diagnostics: readonly Diagnostic[]) => diagnostics.filter(({ source }) => source === 'protocol')

/** Diagnostics of checks in a cell, as soon as they are as wanted. */
async function shown(
  of: Editor,
  notebook: EditedNotebook,
  index: number,
  wanted: (found: Diagnostic[]) => boolean,
): Promise<Diagnostic[]> {
  const end = Date.now() + 600_000
  for (;;) {
    const found = ofChecks(of.latest(notebook.cell(index)))
    if (wanted(found) || Date.now() > end) return found
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
}
const some = (found: Diagnostic[]) => found.length > 0
const none = (found: Diagnostic[]) => found.length === 0

const at = (text: string, { range }: { range: Diagnostic['range'] }) =>
  TextDocument.create('', '', 1, text).getText(range)

test('a violation appears on its property, each step linked to its transition, and goes when it is mended', async () => {
  const notebook = await editor.open('typed.protocol.md', [machines, lax])
  await notebook.diagnostics(1)
  await notebook.type(1, strict)
  const [violation] = await shown(editor, notebook, 1, some)
  assert.match(String(violation?.message), /^"executed once" is violated: /)
  assert.equal(at(strict, violation!), 'executed once')
  const steps = violation?.relatedInformation ?? []
  assert.ok(steps.length >= 3)
  assert.match(steps[0]?.message ?? '', /^1\. /)
  const places = steps.map(
    ({ location }) =>
      `${notebook.cells.findIndex(({ document }) => document === location.uri)}: ${at(machines, location)}`,
  )
  assert.ok(places.includes("0: { target: 'asking', reenter: true }"), places.join('\n'))
  assert.ok(
    places.some((place) => place.startsWith('0: { actions: [assign(')),
    places.join('\n'),
  )
  await notebook.type(1, lax)
  assert.deepEqual(await shown(editor, notebook, 1, none), [])
  // also if only a machine changes that the property depends on
  await notebook.type(1, strict)
  assert.equal((await shown(editor, notebook, 1, some)).length, 1)
  await notebook.type(0, machines.replace('context.executed + 1', '1'))
  assert.deepEqual(await shown(editor, notebook, 1, none), [])
  await notebook.close()
})

test('a violation goes with the edit of a cell or a file that it depends on, before any new check', async () => {
  const file = join(editor.folder, 'limit.ts')
  writeFileSync(file, 'export const LIMIT = 1')
  const importing = `import { LIMIT } from './limit.js'\n${machines}`
  const notebook = await editor.open('outdated.protocol.md', [machines, request])
  const setUnsaved = (...paths: string[]) => editor.connection.sendRequest(unsavedImports.method, { paths })
  const violations = async () => {
    const textDocument = { uri: notebook.cell(1) }
    const lenses = await editor.connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument })
    const inLenses = lenses.filter(({ command }) => command?.title.includes('violated'))
    return inLenses.length + ofChecks(editor.latest(notebook.cell(1))).length
  }
  const violate = async () => {
    await notebook.type(0, importing)
    await shown(editor, notebook, 1, some)
    assert.equal(await violations(), 2)
  }
  await violate()
  await notebook.type(0, importing.replace('context.executed + 1', 'context.executed'))
  assert.equal(await violations(), 0)
  await violate()
  await setUnsaved(file)
  assert.equal(await violations(), 0)
  writeFileSync(file, 'export const LIMIT = 30')
  await setUnsaved()
  assert.equal(await violations(), 0)
  await notebook.close()
})

test('a run without any output does not starve the diagnostics', async () => {
  const notebook = await editor.open('silent.protocol.md', [
    'await new Promise(() => setInterval(() => {}, 1000))',
    'const wrong: 4 = 42',
  ])
  const running = editor.connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  assert.equal((await notebook.diagnostics(1))[0].code, 2322)
  await notebook.close()
  await running
})

test('the quick fix at a violated property accepts its finding', async () => {
  const stuck = request.replace(
    /properties: .*/s,
    'properties: ({ noDeadEnd }) => ({ moves: noDeadEnd({ except: [] }) }),\n})',
  )
  const notebook = await editor.open('accept.protocol.md', [machines, lax])
  await notebook.diagnostics(1)
  await notebook.type(1, stuck)
  const [violation] = await shown(editor, notebook, 1, some)
  const actions = await editor.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: notebook.cell(1) },
    range: violation!.range,
    context: { diagnostics: [violation] },
  })
  const edits = actions.find(({ title }) => title === "Accept 'answered'")!.edit!.changes![notebook.cell(1)]
  const accepted = TextDocument.applyEdits(TextDocument.create('', '', 1, stuck), edits)
  assert.equal(accepted, stuck.replace('[] }', "['answered'] }"))
  await notebook.type(1, accepted)
  assert.deepEqual(await shown(editor, notebook, 1, none), [])
  await notebook.close()
})

test('the line that throws is marked in an imported file, and the steps lead to the transitions of an invoke', async () => {
  const file = join(editor.folder, 'payment.ts')
  const source = `import { assign, createMachine, fromPromise } from 'xstate'
const save = fromPromise(async () => {})
export const payment = createMachine({
  initial: 'saving',
  states: {
    saving: { invoke: [{ src: save, id: 'a', onError: 'idle' }, { src: save, id: 'b', onError: 'failed' }] },
    idle: {},
    failed: { after: { 10: { actions: assign(() => {
      throw new Error('no refund')
    }) } } },
  },
})`
  writeFileSync(file, source)
  const cell = `import { protocol } from 'protocol-notebook'
import { payment } from './payment.js'
const paying = protocol({ name: 'paying', nodes: { shop: { machine: payment } } })`
  const notebook = await editor.open('thrown.protocol.md', [cell])
  await notebook.type(0, `${cell}\n`)
  const [violation] = await shown(editor, notebook, 0, some)
  assert.match(String(violation?.message), /^"no unhandled error" is violated: .*no refund \(.*payment\.ts:9\)/)
  assert.equal(at(source, violation!.relatedInformation![0].location), "'failed'")
  const inFile = () => editor.latest(pathToFileURL(file).href)
  while (inFile().length === 0) await new Promise((resolve) => setTimeout(resolve, 50))
  assert.equal(at(source, inFile()[0]).trim(), "new Error('no refund')")
  await notebook.close()
  while (inFile().length > 0) await new Promise((resolve) => setTimeout(resolve, 50))
})

test('a violation is reported only if the check does not expect it', async () => {
  const check =
    "import { check } from 'protocol-notebook'\nawait check(request, { expect: { 'executed once': 'violated' } })"
  const notebook = await editor.open('expected.protocol.md', [machines, lax, check])
  await notebook.type(1, strict)
  await notebook.diagnostics(1, 2)
  await notebook.type(2, check.replace("'violated'", "'holds'"))
  assert.equal((await shown(editor, notebook, 1, some)).length, 1)
  await notebook.type(2, check)
  assert.deepEqual(await shown(editor, notebook, 1, none), [])
  await notebook.close()
})

test('the violation of a variant is at the variant, and what is only exported is left to its importers', async () => {
  const checked = `import { check } from 'protocol-notebook'\n${lax}\nawait check(request)`
  const wider = 'within: ({ messages, server }) => messages.length <= 2 && server[0].context.executed <= 4'
  const variants = `const named = request.with({ name: 'Wider', ${wider} })
export const exported = request.with({ name: 'For others', ${wider} })`
  const notebook = await editor.open('variant.protocol.md', [machines, checked, '', ''])
  await notebook.type(2, variants)
  const unnamed = `const unnamed = request.with({ ${wider} })`
  await notebook.type(3, unnamed)
  const [last] = await shown(editor, notebook, 3, some)
  assert.equal(at(unnamed, last), 'unnamed')
  const found = await shown(editor, notebook, 2, some)
  assert.deepEqual(
    found.map((each) => at(variants, each)),
    ['Wider'],
  )
  assert.match(String(found[0].message), /^"executed once" is violated in "Wider": /)
  assert.deepEqual(ofChecks(editor.latest(notebook.cell(1))), [])
  await notebook.close()
})

test('nothing but computing is evaluated, and the kernel of the notebook is left alone', async () => {
  const started: string[] = []
  editor.connection.onNotification(cellStarted.method, ({ cell }: { cell: string }) => void started.push(cell))
  const file = join(editor.folder, 'written')
  const writes = `import { writeFileSync } from 'node:fs'\nwriteFileSync(${JSON.stringify(file)}, '')\n`
  const notebook = await editor.open('harmless.protocol.md', [`${machines}\nlet runs = 0`, writes + lax, strict])
  await notebook.type(1, writes + strict)
  await notebook.type(2, `${strict} `)
  assert.equal((await shown(editor, notebook, 2, some)).length, 1, 'what is harmless is checked')
  assert.deepEqual(ofChecks(editor.latest(notebook.cell(1))), [])
  assert.ok(!existsSync(file))
  assert.deepEqual(started, [])
  await editor.connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [notebook.cell(0)] })
  assert.deepEqual(started, [notebook.cell(0)])
  await notebook.close()
})

test('an endless cell is given up; the next edit is checked', async () => {
  const notebook = await editor.open('endless.protocol.md', [machines, lax])
  await notebook.type(1, `${strict}\nwhile (true) {}`)
  await notebook.diagnostics(1, 2)
  await notebook.type(1, strict)
  assert.equal((await shown(editor, notebook, 1, some)).length, 1)
  await notebook.close()
})

test('off by a setting, and never in a workspace that is not trusted', async () => {
  const off = { protocolNotebook: { checkAsYouType: { enabled: false } } }
  for (const other of [await Editor.start({ trusted: true }, undefined, off), await Editor.start({ trusted: false })]) {
    const notebook = await other.open('off.protocol.md', [machines, lax])
    const version = await notebook.type(1, strict)
    await notebook.diagnostics(1, version)
    await new Promise((resolve) => setTimeout(resolve, 3000))
    assert.deepEqual(ofChecks(other.latest(notebook.cell(1))), [])
    await other.close()
  }
})

test('a slip is underlined once, in its line, whether the types, the lint or only the check finds it', async () => {
  // The violation in this cell shows that the check has ended.
  const last = `${machines}\n${strict}`
  for (const [number, slip] of slips.entries()) {
    const { cells, cell, line } = withSlip(slip)
    const notebook = await editor.open(`slip${number}.protocol.md`, [...trip, last])
    for (const index of trip.keys()) await notebook.diagnostics(index)
    await notebook.type(cell, cells[cell])
    await notebook.diagnostics(cell)
    await shown(editor, notebook, trip.length, (found) => found.some(({ code }) => code === 'violated'))
    // On a busy machine, only the second and longer check gets as far as the slip.
    await shown(editor, notebook, cell, () => editor.latest(notebook.cell(cell)).some(({ severity }) => severity === 1))
    const errors = trip.flatMap((_, index) =>
      editor
        .latest(notebook.cell(index))
        .flatMap(({ severity, range, message }) => (severity === 1 ? { at: [index, range.start.line], message } : [])),
    )
    assert.deepEqual(
      errors.map((each) => each.at),
      [[cell, line]],
      `${slip[1]}: ${JSON.stringify(errors)}`,
    )
    await notebook.type(cell, trip[cell])
    assert.deepEqual(await shown(editor, notebook, cell, none), [])
    await notebook.close()
  }
})

test('a violation that follows from a slip is not underlined', async () => {
  const notebook = await editor.open('follows.protocol.md', [...trip, `${machines}\n${strict}`])
  for (const index of trip.keys()) await notebook.diagnostics(index)
  const wrong = trip[1].replace('release: { actions', 'release: { action')
  await notebook.type(1, wrong)
  await shown(editor, notebook, trip.length, some)
  await shown(editor, notebook, 1, () => editor.latest(notebook.cell(1)).some(({ code }) => code === 'PN133'))
  assert.deepEqual(
    ofChecks(editor.latest(notebook.cell(1))).map(({ code }) => code),
    ['PN133'],
  )
  await notebook.type(1, wrong.replace('    release:', '    // @ts-ignore\n    // protocol-ignore PN133\n    release:'))
  assert.equal((await shown(editor, notebook, 1, ([first]) => first?.code === 'violated')).length, 1)
  await notebook.close()
})

test('an invalid option of a simulation is underlined, and the cells below a simulation are still checked', async () => {
  const simulation = (loss: number) => `await simulate(request, {\n  network: { loss: ${loss} },\n})`
  const imports = "import { simulate } from 'protocol-notebook'"
  const notebook = await editor.open('options.protocol.md', [machines, lax, imports, simulation(0), '', strict])
  await notebook.type(4, simulation(5))
  const [{ range, message }] = await shown(editor, notebook, 4, some)
  assert.equal(range.start.line, 1)
  assert.match(String(message), /must be a probability/)
  assert.equal((await shown(editor, notebook, 5, some))[0].code, 'violated')
  assert.deepEqual(ofChecks(editor.latest(notebook.cell(3))), [])
  await notebook.close()
})

test('a node that does not exist has a quick fix', async () => {
  const crashing = (node: string) => `import { protocol } from 'protocol-notebook'
import { createMachine } from 'xstate'
const lone = protocol({
  name: 'Lone',
  nodes: { server: { machine: createMachine({}) } },
  faults: { crash: { max: 1, nodes: ['${node}'] } },
})`
  const notebook = await editor.open('meant.protocol.md', [crashing('server1')])
  await notebook.type(0, crashing('server2'))
  const [{ range }] = await shown(editor, notebook, 0, some)
  const asked = { textDocument: { uri: notebook.cell(0) }, range, context: { diagnostics: [] } }
  const actions = await editor.connection.sendRequest('textDocument/codeAction', asked)
  assert.match(JSON.stringify(actions), /"title":"Change to 'server'".*?"newText":"server"/)
  await notebook.close()
})

test('the lens of a real design says violated after the faulty edit, although no search gets that deep', async () => {
  const study = readFileSync(`${gallery}/../case-studies/cloudnativepg-failover.protocol.md`, 'utf8')
  const [, model] = /^```ts protocol[^\n]*\n(.*?)^```$/ms.exec(study)!
  // A busy computer may not decide the test.
  const patient = await Editor.start({ trusted: true }, undefined, {
    protocolNotebook: { checkAsYouType: { budget: 3000 } },
  })
  const notebook = await patient.open('design.protocol.md', [model, 'await check(design(true))'])
  await notebook.diagnostics(1)
  await notebook.type(1, 'await check(design(false))')
  const titles = async () => {
    const textDocument = { uri: notebook.cell(0) }
    const lenses = await patient.connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument })
    return lenses.map(({ command }) => command?.title).join()
  }
  await shown(patient, notebook, 0, some)
  assert.match(await titles(), /violated in \d+ steps/)
  assert.equal(await patient.close(), 0)
})
