/** The first minutes after `npm start`: Raft's first cells run, and the reader breaks the election. */
import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { cellFacts } from '../../../server/common/editor/cellFacts.js'
import { cellOutput, runCells } from '../../../server/common/editor/messages.js'
import type { CellOutput } from '../../../server/common/report/output.js'
import { cpuSeconds, cpuSecondsAtRest } from './processes.js'
import { Screen, startEditor } from './screen.js'

const gallery = join(import.meta.dirname, '../../../../notebooks/gallery')
/** The machine and its protocol are in the first cell. */
const machineCell = 0
const keystrokeMs = 200
const thinkingMs = 2000

/** CPU seconds of the server and its children, from an action until its result. */
export type RaftCosts = Record<
  | 'output'
  | 'firstVerdict'
  | 'mending'
  | 'allOfMending'
  | 'verdict'
  | 'burst'
  | 'allOfBurst'
  | 'typeError'
  | 'completion',
  number
>

/** @param build folder of a built checkout */
export async function replayRaft(build: string): Promise<RaftCosts> {
  const editor = await startEditor(build)
  const { connection, folder, pid } = editor
  cpSync(join(gallery, 'raft.protocol.md'), join(folder, 'raft.protocol.md'))
  const screen = await Screen.open(editor, 'raft.protocol.md')
  const { notebook } = screen
  void screen.show([1])
  await connection.sendRequest(cellFacts.method, { texts: notebook.texts })
  let output = 0
  connection.onNotification(cellOutput.method, (shown: { output: CellOutput }) => {
    if (shown.output.type === 'check' && shown.output.report.verdict === 'violated') output ||= cpuSeconds(pid)
  })
  const cells = [machineCell, 1, 2, 3].map((index) => notebook.cell(index))
  await connection.sendRequest(runCells.method, { notebook: notebook.uri, cells })
  assert.ok(output > 0, 'the first cell shows a counterexample')
  await screen.show([machineCell])
  await notebook.diagnostics(notebook.cells.length - 1)

  /** Replaces the letter that follows a text in the machine. @returns the caret */
  const type = async (after: string, letter: string) => {
    const offset = notebook.texts[machineCell].indexOf(after) + after.length
    await screen.overwrite(machineCell, offset, letter)
    return offset + 1
  }
  let spent = await cpuSecondsAtRest(pid)
  const costOf = async (action: () => Promise<unknown>) => {
    const before = spent
    await action()
    const untilResult = cpuSeconds(pid) - before
    spent = await cpuSecondsAtRest(pid)
    return { untilResult, untilRest: spent - before }
  }
  /** Types one divisor over the other. A space is a pause to think. */
  const divideVotesBy = (digits: string, expected: string) =>
    costOf(async () => {
      for (const digit of digits) {
        await setTimeout(digit === ' ' ? thinkingMs : keystrokeMs)
        if (digit !== ' ') await type('(peers.length + 1) / ', digit)
      }
      assert.equal(await until(() => /holds|violated/.exec(screen.lensesOf(machineCell))?.[0]), expected)
    })
  const first = await divideVotesBy('4', 'violated')
  const fixed = await divideVotesBy('2', 'holds')
  const broken = await divideVotesBy('5', 'violated')
  const burst = await divideVotesBy('6789 467 892', 'holds')
  const typeError = await costOf(async () => {
    await type('=> votes.siz', 'z')
    await until(() => editor.latest(notebook.cell(machineCell)).some(({ source }) => source === 'ts'))
  })
  const { items } = await notebook.completeAt(machineCell, await type('=> votes.si', 's'))
  const completion = cpuSeconds(pid) - spent
  assert.ok(items.some(({ label }) => label === 'size'))
  await editor.close()
  return {
    output,
    firstVerdict: first.untilResult,
    mending: fixed.untilResult,
    allOfMending: fixed.untilRest,
    verdict: (fixed.untilResult + broken.untilResult) / 2,
    burst: burst.untilResult,
    allOfBurst: burst.untilRest,
    typeError: typeError.untilResult,
    completion,
  }
}

async function until<T>(probe: () => T): Promise<T> {
  const signal = AbortSignal.timeout(300_000)
  while (!probe()) await setTimeout(10, undefined, { signal })
  return probe()
}
