/**
 * Uses a trace beside its code as a user does, in the window of a laptop: the lens *Check*, *Open Beside*, stepping
 * through a cell and an imported file, a rerun, the debugger in a notebook that is not saved, and a reload.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { boxOf, frameWith, until } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const worker = `import { assign, setup } from 'xstate'
import type { Message } from 'protocol-notebook'

export const worker = setup({
  types: { context: {} as { done: number }, events: {} as Message<{ type: 'work' }> },
}).createMachine({
  context: { done: 0 },
  on: {
    work: { actions: assign({ done: ({ context }) => context.done + 1 }) },
  },
})
`
const notebook = `# A boss and a worker

\`\`\`ts protocol
import { setup } from 'xstate'
import { protocol, send } from 'protocol-notebook'
import { worker } from './worker.js'

const works = () => ({ type: 'work' }) as const
const boss = setup({ delays: { soon: 10 } }).createMachine({
  initial: 'waiting',
  states: {
    waiting: {
      after: {
        soon: 'telling',
      },
    },
    telling: { entry: send('worker1', works()) },
  },
})
\`\`\`

${'Text that keeps the machine and its check apart.\n\n'.repeat(12)}\`\`\`ts protocol
const office = protocol({
  name: 'An office',
  nodes: { boss: { machine: boss }, worker: { machine: worker } },
  properties: ({ always }) => ({
    'nothing is done': always(({ worker: [one] }) => one.context.done === 0),
  }),
})
\`\`\`
`

scene('a trace beside its code', async (code, page) => {
  fs.writeFileSync(path.join(code.workspace, 'worker.ts'), worker)
  await code.open('office.protocol.md', notebook)
  const tab = (name) => page.locator('.tabs-container .tab', { hasText: name })
  const traceTab = tab('Trace: nothing is done')
  const atStep = (frame, step) => frame.locator('.pn-trace').getByText(`Step ${step} of 2`).first().waitFor()
  const inView = (what, locator) =>
    until(`${what} is in view`, async () => {
      const box = await boxOf(locator)
      return box && box.y > 90 && box.y + Math.min(box.height, 300) < 840
    })
  /** The line of the current step is in view, and no mark crosses the edge of its editor. */
  const marked = async (source, number) => {
    await until(`"${source}" has the mark ${number}`, async () => {
      const marks = await page.evaluate(marksInView)
      return (
        marks.some(({ line, text }) => line.includes(source) && text === number) && !marks.some(({ isCut }) => isCut)
      )
    })
  }

  // The text above the protocol keeps the result of its check below the window.
  await frameWith(page, 'p:has-text("keeps the machine")')
  await code.reveal(2)
  await page.locator('.codelens-decoration a:visible', { hasText: /Check$/ }).click()
  const outputs = await frameWith(page, '.pn-trace')
  await inView('the result of Check', outputs.locator('.pn-trace'))
  await screenshot(page, 'ui/beside-checked')

  await outputs.getByRole('button', { name: 'Open Beside' }).click()
  const editor = await frameWith(page, '.pn-beside .pn-trace')
  await marked('work: {', '②')
  await editor.getByRole('listbox', { name: 'Steps of the trace' }).focus()
  await screenshot(page, 'ui/beside-file')
  await page.keyboard.press('ArrowUp')
  await marked("soon: 'telling'", '①')
  await atStep(outputs, 1)
  await screenshot(page, 'ui/beside-cell')
  // The keys still reach the trace.
  await page.keyboard.press('ArrowDown')
  await marked('work: {', '②')
  await page.keyboard.press('ArrowUp')
  await marked("soon: 'telling'", '①')
  await atStep(editor, 1)

  await editor.getByRole('button', { name: 'Debug', exact: true }).click()
  await page.locator('.debug-toolbar').waitFor()
  await page.locator('.debug-view-content', { hasText: 'boss1' }).first().waitFor()
  await screenshot(page, 'ui/beside-debugger')
  assert.equal(await tab('office.protocol.md').count(), 1)
  assert.match(await tab('office.protocol.md').getAttribute('class'), /\bdirty\b/, 'the notebook has not been saved')
  await code.command('workbench.action.debug.stop')
  await page.locator('.debug-toolbar').waitFor({ state: 'hidden' })
  await code.command('workbench.action.closePanel')

  await editor.getByRole('button', { name: 'Details' }).click()
  await editor.getByRole('tab', { name: 'Options' }).click()
  await editor.getByRole('button', { name: 'Explore from here' }).click()
  await inView('the walk', (await frameWith(page, '.pn-explorer')).locator('.pn-explorer'))
  await screenshot(page, 'ui/beside-explored')
  await outputs.locator('.pn-explorer').getByRole('button', { name: 'Details' }).press('Enter')
  await outputs.getByRole('tab', { name: 'Map of the states' }).press('Enter')
  await outputs.locator('.pn-mapbox .pn-place').first().waitFor()

  await code.command('workbench.action.focusFirstEditorGroup')
  await code.shows('office')
  await code.command('notebook.clearAllCellsOutputs')
  await outputs.locator('.pn-trace').waitFor({ state: 'detached' })
  assert.equal(await editor.locator('.pn-trace').count(), 1, 'the editor keeps its run')
  await code.runAll()
  await editor.locator('.pn-trace').waitFor()
  assert.equal(await traceTab.count(), 1)

  await code.evaluate(({ workspace }) => workspace.saveAll())
  await page.locator('.tab.dirty').waitFor({ state: 'detached' })
  await code.reload()
  await frameWith(page, '.pn-beside')
  await screenshot(page, 'ui/beside-reloaded')
})

scene('the debugger keeps the diagram in view, and playback comes into view', async (code, page) => {
  fs.writeFileSync(path.join(code.workspace, 'worker.ts'), worker)
  const cells = [
    `import { check, simulate } from 'protocol-notebook'\nawait check(office)`,
    `await simulate(protocol({ name: 'Played', nodes: { boss: { machine: boss }, worker: { machine: worker } } }))${'\n//'.repeat(14)}`,
  ]
  await code.open(
    'debugged.protocol.md',
    [notebook, ...cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`)].join('\n'),
  )
  await code.runAll()
  await code.reveal(5)
  const outputs = await frameWith(page, '.pn-simulation')
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  try {
    await outputs.getByRole('button', { name: 'Watch the run' }).click()
    await until('the playback runs', async () => Number(await outputs.locator('.pn-scenerange').inputValue()) > 0)
    await until('the playback is in view', async () => {
      const box = await boxOf(outputs.locator('.pn-scene'))
      return box?.y > 90 && box.y + box.height < 840
    })
    await screenshot(page, 'ui/playback')
  } finally {
    await page.emulateMedia({ reducedMotion: 'reduce' })
  }

  await code.reveal(4)
  const checked = outputs.locator('.pn-check:not(.pn-simulation)')
  const reason = await checked.locator('.pn-reason').textContent()
  await checked.getByRole('button', { name: 'Debug', exact: true }).click()
  const editor = await frameWith(page, '.pn-beside .pn-trace')
  await page.locator('.debug-view-content', { hasText: 'boss1' }).first().waitFor()
  await code.command('workbench.action.debug.continue')
  await page.locator('.tab.active', { hasText: 'worker.ts' }).waitFor()
  await editor.locator('.pn-now').getByText('Step 2 of 2').waitFor()
  await page.locator('.tab.active', { hasText: 'Trace: nothing is done' }).waitFor()
  await code.command('workbench.panel.repl.view.focus')
  await until('the console gives the reason', async () =>
    (await page.locator('.repl').textContent()).replaceAll('`', '').includes(reason),
  )
  await screenshot(page, 'ui/debugger')
  await code.command('workbench.action.debug.stop')
  await code.command('workbench.action.closePanel')
})

/** Runs in the window. The marks of a trace that are not scrolled away. */
function marksInView() {
  return [...document.querySelectorAll('.monaco-editor .view-line span span')].flatMap((span) =>
    ['::before', '::after'].flatMap((side) => {
      const text = /^"(.+)"$/.exec(getComputedStyle(span, side).content)?.[1]
      const { top, right } = span.getBoundingClientRect()
      if (!text || top < 90 || top > innerHeight - 30) return []
      const line = span.closest('.view-line').textContent.replaceAll('\u00a0', ' ')
      const edge = span.closest('.monaco-scrollable-element').getBoundingClientRect().right
      // A mark in front of the code shares its element with the code.
      return [{ text, line, isCut: side === '::after' && right > edge }]
    }),
  )
}
