/** `doubt` in a kernel: imported files, source lines and threads. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import type { CellOutput } from '../../../../server/common/report/output.js'
import { NotebookSession } from '../../../../server/runtime/execution/session.js'
import { root } from '../../../docs/pages.js'

const rules = `type Level = number

export function fits(n: Level): boolean {
  return n <= 1000
}`
const cell = `import { doubt, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
import { fits } from './rules.js'
const add = {
  guard: 'hasRoom',
  actions: assign(({ context }) => ({ n: context.n + 1 })),
}
const machine = createMachine({ context: { n: 0 }, on: { add } }, { guards: { hasRoom: ({ context }) => fits(context.n + 1) } })
const tank = protocol({
  name: 'Tank',
  nodes: { tank: { machine } },
  inputs: { tank: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ always }) => ({ fits: always(({ tank }) => fits(tank[0].context.n)) }),
})
for (const threads of [1, 2]) await doubt(tank, { threads, expect: [], faults: false })`

const id = 'vscode-notebook-cell:/my%20notes/tank.protocol.md#W0sZmlsZQ%3D%3D'

async function outputsOf(context: TestContext, text: string, kernel: string): Promise<CellOutput[]> {
  const folder = mkdtempSync(join(tmpdir(), 'doubt me '))
  writeFileSync(join(folder, 'rules.ts'), rules)
  const outputs: CellOutput[] = []
  const session = new NotebookSession(
    {
      kernelPath: join(root, kernel),
      notebook: 'tank',
      folder,
      memoryLimitBytes: 2 ** 31,
      trusted: () => true,
    },
    { output: (_, output) => outputs.push(output), started() {}, progress() {}, ended() {}, status() {}, stale() {} },
  )
  context.after(async () => {
    await session.dispose()
    rmSync(folder, { recursive: true })
  })
  await session.run([{ id, text }], [id])
  return outputs
}

test('mutants of cells and imported files have their lines, with any number of threads', async (context) => {
  const outputs = await outputsOf(context, cell, 'out/server/kernel.js')
  const expected = [
    ['comparison', 'survived', false, 3],
    ['action', 'survived', true, 5],
    ['guard', 'killed', true, 4],
  ]
  assert.deepEqual(
    outputs.map((each) =>
      each.type === 'doubt'
        ? each.report.mutants.map(({ kind, outcome, at }) => [kind, outcome, at?.uri === id, at?.line])
        : each,
    ),
    [expected, expected],
  )
})

// Equal objects make the check repeat the failing step. Finding the place of a throw is costly only in the bundle.
const throwing = `import { doubt, protocol } from 'protocol-notebook'
import { createMachine } from 'xstate'
const isReady = ({ context: { jobs } }) => jobs.length > 0 && jobs[0].size === 1
const isOpen = ({ context: { jobs } }) => {
  if (jobs.length !== 0) throw 'closed'
  return true
}
const machine = createMachine({
  context: () => ({ jobs: [], a: { n: 0 }, b: { n: 0 }, c: { n: 0 } }),
  on: { take: [{ guard: 'isReady' }, { guard: 'isOpen' }] },
}, { guards: { isReady, isOpen } })
await doubt(protocol({
  name: 'Queue',
  nodes: { worker: { machine } },
  inputs: { worker: [{ event: { type: 'take' }, max: 1 }] },
  properties: ({ always }) => ({ empty: always(({ worker }) => worker[0].context.jobs.length === 0) }),
}), { threads: 1, faults: false, wider: false, seconds: 600 })`

test('a mutant that throws is killed', async (context) => {
  const outputs = await outputsOf(context, throwing, 'dist/kernel.cjs')
  const mutants = outputs.flatMap((each) => (each.type === 'doubt' ? each.report.mutants : []))
  const killed = mutants.filter(({ outcome }) => outcome === 'killed')
  assert.deepEqual(
    mutants.filter(({ outcome }) => outcome === 'undecided'),
    [],
  )
  assert.deepEqual(
    killed.map(({ at }) => at?.line),
    [2, 2, 4],
  )
})
