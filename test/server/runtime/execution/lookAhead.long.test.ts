import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { LookAhead } from '../../../../server/runtime/execution/lookAhead.js'
import { kernelPath } from '../../../bundles.js'

/**
 * Three clocks that strike at any time. The state in which all have struck 30 times is 90 steps and 30,000 states away,
 * too many for a short budget.
 */
const striking = `import { assign, setup } from 'xstate'
import { protocol } from 'protocol-notebook'
const clock = setup({
  types: { context: {} as { strikes: number } },
  guards: { early: ({ context }) => context.strikes < 30 },
  actions: { strike: assign({ strikes: ({ context }) => context.strikes + 1 }) },
}).createMachine({
  context: { strikes: 0 },
  initial: 'waiting',
  states: { waiting: { after: { 10: { guard: 'early', target: 'waiting', reenter: true, actions: 'strike' } } } },
})
const clocks = protocol({
  name: 'clocks',
  nodes: { clock: { machine: clock, count: 3 } },
  properties: ({ always }) => ({ 'some are early': always(({ clock }) => clock.some(({ context }) => context.strikes < 30)) }),
})`

test('an unfinished check is repeated with more time, and an endless cell does not stop other cells', async () => {
  const lookAhead = new LookAhead({
    kernelPath,
    notebook: 'notebook',
    folder: os.tmpdir(),
    memoryLimitBytes: 2 ** 29,
    trusted: () => true,
  })
  const cells = [
    { id: 'endless', text: 'const protocol = 1\nwhile (true) {}' },
    { id: 'clocks', text: striking },
  ]
  const { signal } = new AbortController()
  const look = async (budget: number, onlyOpen: boolean) => {
    const known = await lookAhead.check(cells, budget, onlyOpen, signal)
    return known?.flatMap(({ cell, reports }) => reports.map(({ verdict }) => `${cell}: ${verdict}`))
  }
  // The test blocks its own process, so that it receives the kernel's results late. The check must end by its own
  // limit.
  const late = setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400), 1)
  try {
    let found = await look(0.3, false)
    clearInterval(late)
    assert.ok(!found?.includes('clocks: violated'))
    assert.ok(lookAhead.isOpen)
    // A busy machine may need several budgets. The endless cell uses up each of them.
    for (let budget = 150; !found?.includes('clocks: violated') && budget < 20_000; budget *= 4) {
      found = await look(budget, true)
    }
    assert.deepEqual(found, ['clocks: violated'])
  } finally {
    clearInterval(late)
    lookAhead.rest()
  }
})

test('reports are forgotten only for files that the cells import, or would import', async () => {
  const folder = mkdtempSync(join(os.tmpdir(), 'protocol-notebook-'))
  const lookAhead = new LookAhead({
    kernelPath,
    notebook: 'notebook',
    folder,
    memoryLimitBytes: 2 ** 29,
    trusted: () => true,
  })
  const forgetsAfter = async (name: string) => {
    // The aborted signal keeps the cell from running.
    await lookAhead.check([{ id: 'cell', text: "import './outer'" }], 1, false, AbortSignal.abort())
    writeFileSync(join(folder, name), '// written')
    return lookAhead.forgetIfOutdated()
  }
  writeFileSync(join(folder, 'outer.ts'), "import './inner'")
  const forgets: boolean[] = []
  for (const name of ['unrelated.ts', 'inner.ts', 'unrelated.ts', 'inner.ts', 'outer.ts', 'inner.ts'])
    forgets.push(await forgetsAfter(name))
  rmSync(folder, { recursive: true })
  assert.deepEqual(forgets, [false, true, false, true, true, false])
})
