/**
 * Examples of the manual have correct types, and run. A page is a notebook: its cells (```ts protocol) build on each
 * other and run in order. A plain ```ts block does not run; it sees the cells above it. A ```text block below a cell
 * (or below the command that runs it) shows lines that the cell prints; `...` stands for lines left out.
 */
import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { marksCell } from '../../notebooks/format/fences.js'
import type { CellOutput } from '../../server/common/report/output.js'
import { displayText, plain, textOfReport, widest } from '../../server/common/text/index.js'
import { longTest, test } from '../effort.js'
import { projectWith } from '../protocols/drivers/clients.js'
import { blocksOf, manual, root } from './pages.js'
import { outputs, session, sessionIn } from './session.js'
import { typeErrors } from './types.js'

const costlyPages = [
  'bounds',
  'doubt',
  'examples/parts.protocol',
  'faults',
  'large-models',
  'maelstrom',
  'membership',
  'metrics',
  'model-based-testing',
  'modelling',
  'parts',
  'programs',
  'redis',
  'simulation',
  'stores',
  'time',
].map((name) => `docs/${name}.md`)

after(() => session.dispose())

let withClients: typeof session | undefined
after(() => withClients?.dispose())

/** The pages about drivers run in a project that has the real clients. */
function sessionWithClients(): typeof session {
  if (withClients) return withClients
  const folder = projectWith({})
  cpSync(join(root, 'docs/examples'), join(folder, 'examples'), { recursive: true })
  withClients = sessionIn(folder)
  return withClients
}

longTest('the examples have correct types', () => {
  const notebooks = manual.flatMap((page) => {
    const code = blocksOf(page).filter(({ info }) => /^ts\b/.test(info))
    return code.map((block, index) => [...code.slice(0, index).filter(marksCell), block])
  })
  assert.deepEqual(typeErrors(notebooks), [])
})

for (const page of manual) {
  const blocks = blocksOf(page)
  const cells = blocks.filter(marksCell)
  if (cells.length === 0) continue
  const hasDrivers = cells.some(({ text }) => text.includes('protocol-notebook/drivers'))
  const declare = hasDrivers || costlyPages.includes(page) ? longTest : test
  declare(`${page}: the examples run, and print what the page shows`, async () => {
    const ids = cells.map(({ id }) => id)
    await (hasDrivers ? sessionWithClients() : session).run(cells, ids)
    for (const cell of cells) {
      const below = blocks.slice(blocks.indexOf(cell) + 1).find(({ info }) => info !== 'sh')
      assertShown(cell.id, outputs.get(cell.id) ?? [], below?.info === 'text' ? below.text : '')
    }
  })
}

/** A page shows only what its cell prints in a terminal, and all results that are not the expected ones. */
function assertShown(cell: string, printed: readonly CellOutput[], shown: string): void {
  const lines: string[] = []
  for (const output of printed) {
    if (output.type === 'error') assert.fail(`${cell}: ${output.error.message}`)
    const isUnexpected = 'report' in output && 'asExpected' in output.report && !output.report.asExpected
    assert.ok(!isUnexpected || shown, `${cell}: the page does not show this result:\n${output.text}`)
    const layout = { style: plain, width: widest, verbose: false }
    const own = output.type === 'value' ? displayText(output, layout) : output.text
    const text = 'report' in output ? textOfReport(output.type, output.report, layout) : own
    lines.push(...text.split('\n').map((line) => line.trim()))
  }
  let from = 0
  for (const line of shown.split('\n').map((text) => text.trim())) {
    if (line === '...' || line === '') continue
    const at = lines.indexOf(line, from)
    assert.notEqual(at, -1, `${cell} does not print "${line}" here, but:\n${lines.slice(from).join('\n')}`)
    from = at + 1
  }
}
