import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { expectationEdits } from '../../../../server/frontends/terminal/expectations.js'
import type { RunDocument } from '../../../../server/frontends/terminal/result.js'
import { runWith } from './program.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))

const designs = `import { check, protocol } from 'protocol-notebook'
import { assign, createMachine } from 'xstate'
const counter = (name: string, max: number, limit = 3) => protocol({
  name,
  nodes: { node: { machine: createMachine({
    context: { n: 0 },
    on: { tick: { guard: ({ context }) => context.n < max, actions: assign({ n: ({ context }) => context.n + 1 }) } },
  }) } },
  inputs: { node: [{ event: { type: 'tick' }, max: 'unbounded' }] },
  properties: ({ always }) => ({ low: always(({ node }) => node[0].context.n <= limit) }),
})
const [right, loose] = [counter('Right', 3), counter('Too loose', 5)]`

const textWith = (cell: string) => [designs, cell].map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n')

let files = 0
function notebook(cell: string): string {
  const file = join(folder, `${files++}.protocol.md`)
  writeFileSync(file, textWith(cell))
  return file
}

const run = (...args: string[]) => runWith({}, 'run', '--types', 'ignore', ...args)

test('a table fails the run until --update has written its `expect` by row', async () => {
  const file = notebook('await check([right, loose])')
  const failed = await run(file)
  assert.equal(failed.code, 1)
  assert.match(
    failed.out,
    /Right +✓ holds\n +Too loose +✗ violated ← expected: holds\n\n✗ “low” is violated · Too loose/,
  )
  assert.equal((await run('--update', file)).code, 0)
  const updated = "await check([right, loose], { expect: { 'Too loose': { low: 'violated' } } })"
  assert.equal(readFileSync(file, 'utf8'), textWith(updated))
  const passed = await run(file)
  assert.equal(passed.code, 0)
  assert.match(passed.out, /Too loose +✗ violated\n\n.*: 2 checks, as expected\n$/)
})

test('the JSON document lists the rows as checks, also beside one that throws', async () => {
  const broken = "right.with({ name: 'Broken', properties: ({ always }) => ({ low: always((s) => s.x.y) }) })"
  const open = "counter('Open', 1e9, 1e9)"
  const cases = [
    [`await check([${broken}, right])`, 2, ['Right holds']],
    [`await check([${open}, right], { states: 50, reductions: 'none' })`, 3, ['Open unknown', 'Right holds']],
  ] as const
  for (const [cell, code, checks] of cases) {
    const { notebooks, exitCode } = JSON.parse((await run('--json', notebook(cell))).out) as RunDocument
    assert.deepEqual([exitCode, notebooks[0].checks.map((each) => `${each.protocol} ${each.verdict}`)], [code, checks])
  }
})

test('a table with an error fails the run once, whether or not its cell catches the error', async () => {
  const table =
    "await check([right.with({ name: 'Broken', properties: ({ always }) => ({ low: always((s) => s.x.y) }) }), right])"
  for (const cell of [table, `try { ${table} } catch {}`]) {
    const { code, out } = await run(notebook(cell))
    assert.equal(code, 2)
    assert.match(out, /1 of 2 designs not as expected.*: 1 check, as expected, 1 error\n/s)
  }
})

test('in an exercise, a table that is not as expected fails nothing', async () => {
  const { code, out } = await run(notebook('// protocol-exercise\nawait check([right, loose])'))
  assert.deepEqual([code, out.includes('✗')], [0, false])
  assert.match(out, /1 of 2 designs not as expected.*Not solved yet/s)
})

test('--update changes a row that is there, adds one that is not, and leaves a computed one', () => {
  const updated = (expect: string) => {
    const text = `await check(all, { expect: ${expect} })`
    const unexpected = [
      { row: 'A', property: 'p', value: 'holds' },
      { row: 'A', property: 'q', value: 'violated' },
      { row: 'B', property: 'p', value: 'violated' },
    ]
    const calledAt = { line: 0, column: 6 }
    const [edits] = expectationEdits(text, [{ type: 'check', calledAt, unexpected, hadExpectations: true }])
    if (typeof edits === 'string') return edits
    return edits.reduceRight((all, edit) => all.slice(0, edit.start) + edit.text + all.slice(edit.end), text)
  }
  assert.equal(
    updated("{ A: { p: 'violated' } }"),
    "await check(all, { expect: { A: { p: 'holds', q: 'violated' }, B: { p: 'violated' } } })",
  )
  for (const computed of ['{ A: broken }', '{ ...common }']) assert.match(updated(computed), /does not contain/)
})
