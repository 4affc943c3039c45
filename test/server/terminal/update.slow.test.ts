import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { expectationEdits } from '../../../server/terminal/update/expectations.js'
import { pingPong } from '../execution/protocols.js'
import { runWith } from './program.js'

test('--update changes what the notebook expects, and nothing else in its file', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'a.protocol.md')
  const textWith = (options: string) =>
    [
      '\uFEFF# Ping',
      '```ts protocol',
      pingPong,
      '```',
      ' ',
      '```ts protocol',
      `await check(pingPong${options}) // why`,
      '```',
      '   ',
    ]
      .join('\n')
      .replaceAll('\n', '\r\n')
  writeFileSync(file, textWith(''))
  const updated = await runWith({}, 'run', '--update', '--types', 'ignore', file)
  assert.deepEqual([updated.code, updated.errors], [0, ''])
  assert.equal(readFileSync(file, 'utf8'), textWith(", { expect: { 'never done': 'violated' } }"))
  assert.match(updated.out, /^- await check\(pingPong\) \/\/ why\n\+ await check\(pingPong, \{ expect: /m)
  assert.equal((await runWith({}, 'run', '--types', 'ignore', file)).code, 0)
})

/** The cell after an update; `undefined` if its call does not contain what it expects. */
function updated(text: string, property = 'safe', hadExpectations = false, value: unknown = 'violated') {
  const report = { type: 'check', unexpected: [{ property, value }], hadExpectations } as const
  const [edits] = expectationEdits(text, [report])
  return edits
    ?.toSorted((one, other) => other.start - one.start)
    .reduce((whole, { start, end, text: added }) => whole.slice(0, start) + added + whole.slice(end), text)
}

test('an expectation is written where it belongs', () => {
  for (const [before, after] of [
    ['await check(p)', "await check(p, { expect: { safe: 'violated' } })"],
    ['await check(p, { depth: 3 })', "await check(p, { depth: 3, expect: { safe: 'violated' } })"],
    ['await check(p, { ...common })', "await check(p, { ...common, expect: { safe: 'violated' } })"],
    ['await check(p, { expect: {} })', "await check(p, { expect: { safe: 'violated' } })"],
    [
      'await check(p, { expect: { live: "violated", }, })',
      'await check(p, { expect: { live: "violated", safe: "violated", }, })',
    ],
    [
      "const r = await check(p, { expect: { 'safe': 'holds' } })",
      "const r = await check(p, { expect: { 'safe': 'violated' } })",
    ],
    ['await conforms(p, log)', "await conforms(p, log, { expect: { safe: 'violated' } })"],
  ])
    assert.equal(updated(before), after)
  assert.equal(updated('await check(p)', "it's safe"), "await check(p, { expect: { 'it\\'s safe': 'violated' } })")
})

test('an expectation that the code computes stays as it is', () => {
  for (const text of [
    'for (const p of all) await check(p)',
    'const run = async () => await check(p)',
    'await Promise.all([check(p)])',
    'await check(p, options)',
    'await check(p, { expect })',
    'await check(p, { expect: { safe: verdict } })',
    "await check(p, { expect: { safe: 'holds', ...more } })",
    'await check(p, { [name]: {} })',
    'await run(p)',
  ])
    assert.equal(updated(text), undefined, text)
  assert.equal(updated('await check(p, { ...common })', 'safe', true), undefined, 'common may have expectations')
})
