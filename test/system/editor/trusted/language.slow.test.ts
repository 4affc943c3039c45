import { strict as assert } from 'node:assert'
import {
  type CodeAction,
  type CompletionList,
  commands,
  type Diagnostic,
  DiagnosticSeverity,
  type Hover,
  type Location,
  type LocationLink,
  languages,
  type MarkdownString,
  type NotebookCell,
  Position,
  Range,
  Uri,
  WorkspaceEdit,
  workspace,
} from 'vscode'
import { eventually, notebookOf, showCells, writeNotebook } from '../notebook.js'

describe('TypeScript in cells', () => {
  it('reports a type error where it is, and no longer once it is mended', async () => {
    const document = await showCells('types', 'const answer: number = 42', `const\n  text: string = answer`)
    const cell = document.cellAt(1)
    const [problem] = await eventually('the type error is reported', () => some(problemsOf(cell)))
    assert.match(problem?.message ?? '', /'number' is not assignable to type 'string'/)
    assert.deepEqual(problem?.range, new Range(1, 2, 1, 6))
    assert.deepEqual(problemsOf(document.cellAt(0)), [])
    await replace(cell, new Range(1, 8, 1, 14), 'number')
    await eventually('the type error goes away', () => problemsOf(cell).length === 0 || undefined)
  })

  it('completes names of earlier cells and what they have @long', async () => {
    const document = await showCells('completion', `const machine = { initial: 'off' }`, 'machine.')
    const labels = await eventually('completions come', async () => {
      const { items } = await at<CompletionList>('vscode.executeCompletionItemProvider', document.cellAt(1), 0, 8)
      const found = items.map(({ label }) => (typeof label === 'string' ? label : label.label))
      return found.includes('initial') ? found : undefined
    })
    assert.deepEqual(labels, ['initial'])
  })

  it('goes to the cell of another notebook that declares an imported name @long', async () => {
    const file = writeNotebook('imported', `# A lamp\n\n${notebookOf('const one = 1', '\nconst lamp = one')}`)
    const document = await showCells('importing', `import { lamp } from './imported.protocol.md'`, 'lamp')
    const target = await eventually('the definition comes', async () => {
      const found = await at<(Location | LocationLink)[]>('vscode.executeDefinitionProvider', document.cellAt(1), 0, 2)
      return found[0]
    })
    const [uri, range] =
      'targetUri' in target ? [target.targetUri, target.targetSelectionRange] : [target.uri, target.range]
    const declaring = (await workspace.openNotebookDocument(Uri.file(file))).cellAt(2).document
    assert.equal(uri.toString(), declaring.uri.toString())
    assert.deepEqual(range?.start, new Position(1, 6))
  })

  it('completes and checks the kit @long', async () => {
    const cell = `import { protocol } from 'protocol-notebook'\nprotocol({ name: 1, nodes: {} })`
    const document = await showCells('kit', cell)
    const [problem] = await eventually('the type error is reported', () => some(problemsOf(document.cellAt(0))))
    assert.match(problem?.message ?? '', /`name` cannot be a number/)
    assert.equal(problem?.range.start.line, 1)
  })

  it('blames a widened list of durable keys, and its advice works @long', async () => {
    const role = "const role = { machine, count: 2, durable: ['value'] }"
    const machine = `import { protocol } from 'protocol-notebook'
import { setup } from 'xstate'
const machine = setup({ types: { context: {} as { value: number } } }).createMachine({ context: { value: 0 } })`
    const document = await showCells('widened', machine, `${role}\nprotocol({ name: 'A group', nodes: { a: role } })`)
    const cell = document.cellAt(1)
    const errors = () => problemsOf(cell).filter(({ source }) => source === 'ts')
    const [{ message }] = await eventually('the type error is reported', () => some(errors()))
    assert.match(message, /widened `durable` to `string\[\]`\. Write `as const` after its list/)
    const afterList = new Position(0, role.indexOf(']') + 1)
    await replace(cell, new Range(afterList, afterList), ' as const')
    await eventually('the type error goes away', () => errors().length === 0 || undefined)
  })

  it('has a quick fix for a node that does not exist @long', async () => {
    const crashing = `import { protocol } from 'protocol-notebook'
import { createMachine } from 'xstate'
const lone = protocol({
  name: 'Lone',
  nodes: { server: { machine: createMachine({}) } },
  faults: { crash: { max: 1, nodes: ['server1'] } },
})`
    const cell = (await showCells('meant', crashing)).cellAt(0)
    const { document } = cell
    const digit = document.positionAt(crashing.indexOf("1']"))
    await replace(cell, new Range(digit, digit.translate(0, 1)), '2')
    const { edit } = await eventually('the quick fix is offered', async () => {
      const found = problemsOf(cell).map(({ range }) =>
        commands.executeCommand<CodeAction[]>('vscode.executeCodeActionProvider', document.uri, range, 'quickfix'),
      )
      return (await Promise.all(found)).flat().find(({ title }) => title === "Change to 'server'")
    })
    assert.ok(await workspace.applyEdit(edit!))
    assert.equal(document.getText(), crashing.replace('server1', 'server'))
  })

  it('accepts options of a simulation that are declared with their threads @long', async () => {
    const declared = `import { type Machines, type Protocol, simulate } from 'protocol-notebook'
import type { Simulation, SimulationOptions, Threads } from 'protocol-notebook'
async function run<R extends Machines, P extends string>(model: Protocol<R, P>, options: SimulationOptions<R, P> & Threads) {
  const result: Simulation<P> = await simulate(model, options)
  const wrong: number = result
}`
    const cell = (await showCells('threads', declared)).cellAt(0)
    const errors = await eventually('the types are checked', () =>
      some(problemsOf(cell).filter(({ severity }) => severity === DiagnosticSeverity.Error)),
    )
    assert.deepEqual(
      errors.map(({ range }) => range.start.line),
      [4],
    )
  })

  it('warns of code that looks like a cell and does not run', async () => {
    const text = `Read on.\n\n\`\`\`ts\nawait check(protocol)\n\`\`\`\n\n${notebookOf('const one = 1')}`
    const document = await workspace.openNotebookDocument(Uri.file(writeNotebook('no cell', text)))
    const [problem] = await eventually('the warning comes', () => some(problemsOf(document.cellAt(0))))
    assert.match(problem?.message ?? '', /does not run/)
    assert.equal(problem?.range.start.line, 2)
    assert.deepEqual(problemsOf(document.cellAt(1)), [])
  })

  it('shows the type of what the pointer is on', async () => {
    const document = await showCells('hover', 'const answer = 42', 'answer')
    const text = await eventually('the hover comes', async () => {
      const hovers = await at<Hover[]>('vscode.executeHoverProvider', document.cellAt(1), 0, 2)
      const contents = hovers.flatMap((hover) => hover.contents as MarkdownString[])
      return contents.map(({ value }) => value).join('\n') || undefined
    })
    assert.match(text, /const answer: 42/)
  })
})

const problemsOf = (cell: NotebookCell): Diagnostic[] => languages.getDiagnostics(cell.document.uri)

const some = <T>(list: T[]): T[] | undefined => (list.length > 0 ? list : undefined)

const at = <T>(command: string, cell: NotebookCell, line: number, column: number): Thenable<T> =>
  commands.executeCommand<T>(command, cell.document.uri, new Position(line, column))

async function replace(cell: NotebookCell, range: Range, text: string): Promise<void> {
  const edit = new WorkspaceEdit()
  edit.replace(cell.document.uri, range, text)
  assert.ok(await workspace.applyEdit(edit))
}
