/** How soon the run beside Raft's election follows a keystroke, and how long a hint takes. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { typingPauseMs } from '../../../server/common/editor/viewer.js'
import { Editor } from '../../server/frontends/lsp/editor.js'
import { holdRun, walkedIn } from '../../server/frontends/lsp/heldRun.js'
import { builds, settings } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import { yardstick } from '../checks/yardstick.js'

const lesson = readFileSync(resolve(builds[0], 'notebooks/gallery/raft.protocol.md'), 'utf8')
const [machine, cell] = parseNotebook(lesson).cells.flatMap(({ kind, text }) => (kind === 'code' ? text : []))

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await work()
  return (performance.now() - start) / 1000
}

const unit = yardstick()
const editor = await Editor.start({ trusted: true }, resolve(builds[0], 'dist/server.cjs'))
const notebook = await editor.open('raft.protocol.md', [machine, cell])
const { adapt, ask } = await holdRun(editor, notebook, 1)
await adapt()
const times = { keystroke: [] as number[], hint: [] as number[] }
for (let round = 0; round < (settings.rounds ?? 5); round++) {
  for (const text of [cell.replace("'currentTerm']", "'currentTerm', 'votedFor']"), cell]) {
    const follow = () => notebook.type(1, text).then(() => setTimeout(typingPauseMs).then(adapt).then(walkedIn))
    times.keystroke.push(await secondsOf(follow))
    await setTimeout(1000)
  }
  const { walk, path } = walkedIn(await adapt()).exploration
  await ask({ do: 'go', walk, moment: path[3] })
  times.hint.push(await secondsOf(() => ask({ do: 'break', walk }).then(walkedIn)))
}
await editor.close()

printHeader('A held run: wall-clock time in the server, without drawing.', ['work', 'median', 'longest'])
const textOf = (time: number) => `${time.toFixed(2)} s${unit ? `, ${(time / unit).toFixed(3)} Y` : ''}`
for (const [name, all] of Object.entries(times)) {
  all.sort((one, other) => one - other)
  printRow([name, textOf(all[all.length >> 1]), textOf(all.at(-1)!)])
}
