import assert from 'node:assert/strict'
import { after, afterEach, before } from 'node:test'
import type { CodeLens } from 'vscode-languageserver-protocol'
import { cellEnded, cellOutput } from '../../../../server/common/editor/messages.js'
import type { CellOutput } from '../../../../server/common/report/output.js'
import { longTest, test } from '../../../effort.js'
import { tickets } from '../../features/doubt/tickets.js'
import { type EditedNotebook, Editor } from './editor.js'
import { acquireEditor, releaseEditor } from './sharedEditor.js'

let editor: Editor
before(async () => {
  editor = await acquireEditor()
})
afterEach(() => editor.closeNotebooks())
after(releaseEditor)

const lenses = async (notebook: EditedNotebook, index: number, { connection } = editor) =>
  (
    await connection.sendRequest<CodeLens[]>('textDocument/codeLens', {
      textDocument: { uri: notebook.cell(index) },
    })
  ).map(({ range, command }) => [range.start.line, command?.title, ...(command?.arguments ?? [])])

const run = (notebook: EditedNotebook, ...cells: number[]) =>
  editor.connection.sendRequest('protocolNotebook/run', {
    notebook: notebook.uri,
    cells: cells.map((index) => notebook.cell(index)),
  })

const declaration = `import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const light = createMachine({ initial: 'red', states: { red: { after: { 10: 'green' } }, green: { after: { 10: 'red' } } } })
const lights = protocol({
  name: 'Lights',
  nodes: { light: { machine: light } },
  properties: ({ always, reachable }) => ({
    'never green': always(({ light: [one] }) => !one.matches('green')),
    'green some day': reachable(({ light: [one] }) => one.matches('green')),
  }),
})`

test('the lens of a protocol runs its checks, or adds a check if there is none; properties show their verdicts', async () => {
  const notebook = await editor.open('lenses.protocol.md', [declaration])
  const beside = notebook.cell(0)
  const simulates = "import { simulate } from 'protocol-notebook'\nawait simulate(lights)"
  const subject = { cell: beside, variable: 'lights', protocol: 'Lights' }
  const views = [
    [3, '$(play-circle) Play', subject],
    [3, '$(type-hierarchy) Explore', subject],
  ]
  assert.deepEqual(await lenses(notebook, 0), [
    [3, '$(play) Check', { cells: [], beside, add: { name: 'check', variable: 'lights' } }],
    [3, '$(pulse) Simulate', { cells: [], beside, add: { name: 'simulate', variable: 'lights' } }],
    ...views,
  ])
  await notebook.insert(1, 'await check(lights)')
  await notebook.insert(2, simulates)
  const check = [3, '$(play) Check', { cells: [notebook.cell(1)], beside }]
  const others = [[3, '$(pulse) Simulate', { cells: [notebook.cell(2)], beside }], ...views]
  assert.deepEqual(await lenses(notebook, 0), [check, ...others])
  await run(notebook, 1)
  assert.deepEqual(await lenses(notebook, 0), [
    check,
    ...others,
    [7, '$(error) violated in 1 step'],
    [8, '$(pass) reached in 1 step'],
  ])
  // the verdicts disappear, because they may differ for the new text
  await notebook.type(0, declaration.replace('!one', 'one'))
  assert.deepEqual(await lenses(notebook, 0), [check, ...others])
})

test('a check that only adds a bound counts as the check of its protocol, and is what a doubt doubts', async () => {
  const bounded = "lights.with({ within: ({ light: [one] }) => one.matches('red') || one.matches('green') })"
  const right = declaration.replace("!one.matches('green')", "!one.matches('green') || !one.matches('red')")
  const notebook = await editor.open('bounded.protocol.md', [right, `await check(${bounded})`])
  await run(notebook, 1)
  const shown = await lenses(notebook, 0)
  const argumentOf = (title: string) => shown.find((lens) => lens[1] === title)?.[2]
  assert.deepEqual(argumentOf('$(play) Check'), { cells: [notebook.cell(1)], beside: notebook.cell(0) })
  assert.deepEqual(argumentOf('$(beaker) Doubt'), { cell: notebook.cell(1), variable: bounded })
  assert.match(String(shown.find(([line]) => line === 7)?.[1]), /^\$\(warning\) vacuous/)
})

test('a property with a type error gets no tick', async () => {
  const mistyped = `${declaration.replace("!one.matches('green')", 'one.up !== 1')}\nawait check(lights)`
  const notebook = await editor.open('mistyped.protocol.md', [mistyped])
  // Other sources may publish before TypeScript does.
  let times = 1
  while (!(await notebook.diagnostics(0, 1, times)).some(({ source }) => source === 'ts')) times++
  await run(notebook, 0)
  assert.deepEqual((await lenses(notebook, 0)).slice(-2), [
    [7, '$(warning) vacuous: the property has a type error'],
    [8, '$(pass) reached in 1 step'],
  ])
})

test('the output of a check waits for the types, and keeps its place', async (context) => {
  const mistyped = declaration.replace("!one.matches('green')", 'one.up !== 1')
  const notebook = await editor.open('waits.protocol.md', [mistyped, "await check(lights)\nconsole.log('after')"])
  const outputs: CellOutput[] = []
  const endedAfter: number[] = []
  for (const listening of [
    editor.connection.onNotification(
      cellOutput.method,
      ({ output }: { output: CellOutput }) => void outputs.push(output),
    ),
    editor.connection.onNotification(cellEnded.method, () => void endedAfter.push(outputs.length)),
  ])
    context.after(() => listening.dispose())
  await run(notebook, 1)
  const [checked, refused, logged] = outputs.slice(-3)
  assert.equal(refused.type, 'error')
  assert.ok(checked.type === 'check' && logged.type === 'stream', JSON.stringify(outputs))
  assert.equal(endedAfter.at(-1), outputs.length)
  assert.deepEqual(
    Object.values(checked.report.properties).map(({ verdict, mayBeVacuous }) => [verdict, mayBeVacuous]),
    [
      ['holds', true],
      ['holds', undefined],
    ],
  )
  assert.match(checked.text, /the property has a type error/)
})

longTest('properties show the verdict of their protocol, and not that of its variant', async () => {
  const notebook = await editor.open('variants.protocol.md', [
    declaration,
    "const dark = lights.with({ name: 'Dark', network: { order: 'fifo' } })",
    "await check(lights)\nawait check(dark, { expect: { 'never green': 'violated' } })",
  ])
  assert.deepEqual(
    (await lenses(notebook, 1)).map(([line, title]) => [line, title]),
    [
      [0, '$(play) Check'],
      [0, '$(pulse) Simulate'],
      [0, '$(play-circle) Play'],
      [0, '$(type-hierarchy) Explore'],
    ],
  )
  await run(notebook, 2)
  const first = (await lenses(notebook, 0)).find(([line]) => line === 7)
  assert.equal(first?.[1], '$(error) violated in 1 step')
})

longTest('a protocol that holds can be doubted, and the findings are marked while they are current', async () => {
  const cells = [tickets, 'await check(tickets)', 'await doubt(tickets, { threads: 1, seconds: 600 })']
  const notebook = await editor.open('doubted.protocol.md', cells)
  const lens = async () => (await lenses(notebook, 0)).find(([, title]) => title === '$(beaker) Doubt')?.[2]
  const marks = async () => {
    await lens() // the server has sent its marks before it answers
    const found = editor.latest(notebook.cell(0)).filter(({ code }) => code === 'doubt')
    return found.map(({ range, severity, message }) => `${range.start.line} ${severity} ${message}`).join('\n')
  }
  assert.equal(await lens(), undefined)
  await run(notebook, 1, 2)
  assert.deepEqual(await lens(), { cell: notebook.cell(0), variable: 'tickets', protocol: 'Tickets' })
  const marked = await marks()
  assert.match(marked, /^8 2 The bound hides a mutant in "Tickets": .* guard hasSeats$/m)
  assert.match(marked, /^18 3 An undeclared fault breaks a property in "Tickets": .*crash/m)
  await notebook.type(0, `// moved\n${tickets}`)
  assert.deepEqual([await lens(), await marks()], [undefined, ''])
  await notebook.type(0, tickets)
  assert.equal(await marks(), marked)
  await notebook.remove(2)
  assert.equal(await marks(), '')
})

longTest('a property with a type error gets no check mark, however the check comes by it', async (context) => {
  const reasons: unknown[] = []
  const listening = editor.connection.onNotification(cellOutput.method, ({ output }: { output: CellOutput }) => {
    if (output.type === 'check')
      reasons.push(output.report.properties['never green'].untested?.some(({ kind }) => kind === 'typeError'))
  })
  context.after(() => listening.dispose())
  const mistyped = declaration.replace("!one.matches('green')", 'one.status !== 1')
  const ways = {
    direct: [mistyped, 'await check(lights)'],
    indirect: [mistyped, "const variant = lights.with({ name: 'Variant' })", 'await check(variant)'],
    changed: [
      'const chosen: any[] = []',
      `${mistyped}\nchosen.push(lights)`,
      "import { check } from 'protocol-notebook'\nawait check(chosen[0])",
    ],
  }
  for (const [way, cells] of Object.entries(ways)) {
    await run(await editor.open(`${way}.protocol.md`, cells), ...cells.keys())
    assert.deepEqual(reasons.splice(0), [true], way)
  }
})

longTest('the verdict of a variant is not shown as that of its base', async () => {
  const variant = (name: string) =>
    `await check(lights.with({ name: '${name}' }), { expect: { 'never green': 'violated' } })`
  const notebook = await editor.open('many.protocol.md', [declaration, ['A', 'B', 'C'].map(variant).join('\n')])
  await run(notebook, 1)
  const first = (await lenses(notebook, 0)).find(([line]) => line === 7)
  assert.equal(first, undefined)
})

longTest(
  'while the author types, the lens has the verdict of the present text, and never an earlier one',
  async (context) => {
    const typing = await Editor.start({ trusted: true }, undefined, {
      protocolNotebook: { checkAsYouType: { budget: 5000 } },
    })
    context.after(() => typing.close())
    const notebook = await typing.open('typed.protocol.md', [declaration])
    const title = async () => (await lenses(notebook, 0, typing)).find(([line]) => line === 7)?.[1]
    const verdictAfter = async (text: string) => {
      await notebook.type(0, text)
      for (;;) {
        const found = await title()
        if (found && found !== '$(sync) checking…') return found
        await new Promise((resolve) => setTimeout(resolve, 50))
      }
    }
    const mended = declaration.replace("10: 'green'", "10: 'amber' } }, amber: { after: { 10: 'red'")
    assert.equal(await title(), undefined)
    assert.equal(await verdictAfter(mended), '$(pass) holds')
    assert.equal(await verdictAfter(declaration), '$(error) violated in 1 step')
    assert.equal(
      await verdictAfter(`${mended}\nawait check(lights, { depth: 0 })`),
      '$(question) unknown: truncated by the limit “depth”',
    )
    assert.equal(await verdictAfter(`${mended}\nhalfTyped`), '$(circle-slash) not checked')
  },
)

longTest('a lens has the verdict of its own protocol, and only once', async () => {
  const variant = (name: string) => `await check(lights.with({ name: '${name}' }))`
  const cells = [declaration, 'await check(lights)', 'await check(lights)', ['A', 'B'].map(variant).join('\n')]
  const notebook = await editor.open('own.protocol.md', cells)
  const title = async () => (await lenses(notebook, 0)).find(([line]) => line === 8)?.[1]
  await run(notebook, 1, 2)
  assert.equal(await title(), '$(pass) reached in 1 step')
  await run(notebook, 3)
  assert.equal(await title(), '$(pass) reached in 1 step')
})

longTest('a check that repeats an earlier one of its cell is marked, in each run of the cell', async (context) => {
  const marks: unknown[] = []
  const listening = editor.connection.onNotification(cellOutput.method, ({ output }: { output: CellOutput }) => {
    if (output.type === 'check') marks.push(output.report.repeated)
  })
  context.after(() => listening.dispose())
  const loop = "for (const name of 'ABC') await check(lights.with({ name }), { expect: { 'never green': 'violated' } })"
  const notebook = await editor.open('repeats.protocol.md', [declaration, loop])
  await run(notebook, 1)
  await run(notebook, 1)
  assert.deepEqual(marks, [undefined, true, true, undefined, true, true])
})
