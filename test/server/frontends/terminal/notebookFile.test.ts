/** Work of the command line on a notebook before and after a run, without a kernel. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { readNotebook } from '../../../../server/frontends/terminal/notebookFile.js'
import { leftCells, leftText } from '../../../../server/frontends/terminal/run/unfinished.js'
import { Terminal } from '../../../../server/frontends/terminal/terminal.js'

function read(context: TestContext, content: string | Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'a.protocol.md')
  writeFileSync(file, content)
  return readNotebook(file)
}

const cell = '```ts protocol\n1\n```\n'

test('a notebook in UTF-16 has its cells', (context) => {
  const notebook = read(context, Buffer.from(`\uFEFF# 등\r\n\r\n${cell}`, 'utf16le'))
  assert.deepEqual(typeof notebook === 'object' && notebook.cells.map(({ text, line }) => [text, line]), [['1', 3]])
})

test('files that are too large or no notebooks are refused', (context) => {
  const foreign = Buffer.concat([Buffer.from('# '), Uint8Array.of(0xb5, 0xee), Buffer.from(`\n\n${cell}`)])
  assert.equal(read(context, foreign), 'The file is not UTF-8 (line 1); save it as UTF-8.')
  assert.match(
    String(read(context, `${cell}\n`.repeat(1001))),
    /^The notebook has 1,001 code cells, but at most 1,000 are allowed\./,
  )
  assert.match(
    String(read(context, `${cell}${' '.repeat(1e7)}`)),
    /^The file has 10,000,0\d\d bytes; .* at most 10,000,000\. /,
  )
  assert.equal(typeof read(context, `${cell}\n`.repeat(1000)), 'object')
})

test('cells that did not end, and that did not run, are named', () => {
  const cells = [...'abcde'].map((id, line) => ({ id, text: '', line }))
  const left = (began: string, unfinished?: string, hasOutput = false) =>
    leftText(leftCells(cells, cells, { began: new Set(began), unfinished }), hasOutput, 10).trim()
  assert.equal(
    left('ab', 'b', true),
    'The cell at line 2 did not end within 10 s. The output so far is above. The cells at lines 3, 4 and 5 did not run.',
  )
  assert.equal(left('abcd', 'd'), 'The cell at line 4 did not end within 10 s. The cell at line 5 did not run.')
  assert.equal(left('abc', undefined, true), 'The cells at lines 4 and 5 did not run.')
  assert.equal(left('b'), '4 cells from line 1 on did not run.')
  assert.equal(left('abcde'), '')
  const added = leftCells(cells, [{ id: 'f', text: '', line: 6 }], { began: new Set('a'), unfinished: 'a' })
  assert.equal(leftText(added, false), 'The cell at line 1 was stopped. The call for line 7 did not run. ')
})

test('the last lines name what is not as expected, count the results, and mention sweeps', () => {
  const last = (found: object) => {
    const lines: string[] = []
    const out = { write: (text: string) => lines.push(text) }
    const nothing = { checks: [], frontiers: [], simulations: [], sweeps: [], errors: [], typeErrors: [] }
    new Terminal(out, out, false).summary({ file: 'a.md', ok: true, ...nothing, ...found } as never)
    return lines.join('')
  }
  const good = { asExpected: true, properties: {} }
  const bad = {
    type: 'check',
    protocol: 'Queue',
    line: 7,
    asExpected: false,
    properties: { safe: { asExpected: false, verdict: 'violated', judgement: 'violated' } },
  }
  assert.equal(
    last({ checks: [good], simulations: [{ ...bad, type: 'simulation' }], sweeps: [{}] }),
    'a.md:7: “Queue” is not as expected\na.md: 1 of 2 as expected (1 check, 1 simulation), 1 sweep\n',
  )
  assert.equal(last({ checks: [good], simulations: [good] }), 'a.md: 1 check and 1 simulation, as expected\n')
  assert.equal(last({ checks: [good, bad] }), 'a.md:7: “Queue” is not as expected\na.md: 1 of 2 checks as expected\n')
  assert.equal(last({ sweeps: [{}] }), 'a.md: 1 sweep\n')
  assert.equal(last({}), 'a.md: no checks\n')
  assert.match(last({ typeErrors: [{}] }), /^a\.md: 1 type error; it fails the run only with --types fail\n/)
})
