/** An editing session, replayed in a build's language server with the messages that VS Code sends. */
import assert from 'node:assert/strict'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { FileChangeType } from 'vscode-languageserver-protocol'
import { fileAddress } from '../../../server/common/editor/fileAddress.js'
import { cellOutput, runCells } from '../../../server/common/editor/messages.js'
import type { CellOutput } from '../../../server/common/report/output.js'
import type { EditedNotebook, Editor } from '../../server/frontends/lsp/editor.js'
import { cpuSecondsAtRest, megabytesOf } from './processes.js'
import { Screen, startEditor } from './screen.js'

/** The files of the session. This module runs in out/, where the notebooks are not copied. */
export const workspace: string = join(import.meta.dirname, '../../../../test/bench/editing/workspace')

/** CPU seconds of the server and its children for each step, and their memory at the end. */
export type SessionCosts = Record<'first' | 'another' | 'save' | 'unrelated' | 'megabytes' | 'idleMegabytes', number>

/** Short steps are repeated, because the system counts CPU time in hundredths of a second. */
const repeats = 3
/** How long the user reads the results before the memory is measured. */
const readingMs = 5000
/** A break, after which it is measured again. */
const breakMs = 60_000

/** @param build folder of a built checkout */
export async function replaySession(build: string): Promise<SessionCosts> {
  const editor = await startEditor(build)
  cpSync(workspace, editor.folder, { recursive: true })
  let spent = 0
  /** The cost of a step includes all that it causes later, such as collecting garbage. */
  const costOf = async (step: (round: number) => Promise<unknown>, times = 1) => {
    const before = spent
    for (let round = 0; round < times; round++) {
      await step(round)
      spent = await cpuSecondsAtRest(editor.pid)
    }
    return (spent - before) / times
  }

  const first = await costOf(() => open(editor, 'blank.protocol.md'))
  const others = ['chain', 'hello', 'upload']
  const another = await costOf((round) => open(editor, `${others[round]}.protocol.md`), others.length)
  const notebooks = [...editor.openNotebooks]
  const saved = readFileSync(join(workspace, 'blank.protocol.md'), 'utf8')
  const save = await costOf(() => write(editor, 'blank.protocol.md', saved, FileChangeType.Changed), repeats)
  const unrelated = await costOf(
    (round) => write(editor, `unrelated${round}.ts`, 'export const answer = 42\n', FileChangeType.Created),
    repeats,
  )

  await runAll(editor, notebooks)
  await setTimeout(readingMs)
  const { own, children } = megabytesOf(editor.pid)
  await setTimeout(breakMs)
  const idle = megabytesOf(editor.pid)
  await editor.close()
  return { first, another, save, unrelated, megabytes: own + children, idleMegabytes: idle.own + idle.children }
}

/** Opens a notebook, asks for what VS Code shows in its cells, and waits for its diagnostics. */
async function open(editor: Editor, name: string): Promise<void> {
  const screen = await Screen.open(editor, name)
  const { notebook } = screen
  await screen.show([...notebook.cells.keys()])
  const diagnostics = await Promise.all(notebook.cells.map((_, index) => notebook.diagnostics(index)))
  assert.deepEqual(
    diagnostics.flat().filter(({ source }) => source === 'ts'),
    [],
  )
}

function write(editor: Editor, name: string, text: string, type: FileChangeType): Promise<void> {
  const path = join(editor.folder, name)
  writeFileSync(path, text)
  const changes = [{ uri: fileAddress(path), type }]
  return editor.connection.sendNotification('workspace/didChangeWatchedFiles', { changes })
}

async function runAll({ connection }: Editor, notebooks: readonly EditedNotebook[]): Promise<void> {
  const outputs: string[] = []
  connection.onNotification(cellOutput.method, ({ output }: { output: CellOutput }) => void outputs.push(output.type))
  for (const { uri, cells } of notebooks)
    await connection.sendRequest(runCells.method, { notebook: uri, cells: cells.map(({ document }) => document) })
  assert.equal(outputs.filter((type) => type === 'check').length, notebooks.length)
}
