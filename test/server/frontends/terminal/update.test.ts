import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expectationEdits } from '../../../../server/frontends/terminal/expectations.js'
import { longTest, test } from '../../../effort.js'
import { pingPong } from '../../runtime/execution/protocols.js'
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

longTest('--update finds the call of each report, whatever else the cell does', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'a.protocol.md')
  const textWith = (options: string) =>
    [
      '```ts protocol',
      "import { createMachine } from 'xstate'",
      "import { check, protocol } from 'protocol-notebook'",
      'const made = (name: string, safe = false) =>',
      '  protocol({ name, nodes: { a: { machine: createMachine({}) } }, properties: ({ always }) => ({ safe: always(() => safe) }) })',
      "const helper = () => check(made('Helped'))",
      '```',
      '```ts protocol',
      `await check(made('First')${options}); await check(made('Safe', true))`,
      "for (const safe of [true, false]) await check(made('Looped', safe))",
      `const middle = await check(made('Middle')${options})`,
      `await Promise.all([check(made('Left', true)), check(made('Right')${options})])`,
      "if (middle.asExpected === undefined) await check(made('Never'))",
      'await helper()',
      '```',
    ].join('\n')
  writeFileSync(file, textWith(''))
  const { code, out, errors } = await runWith({}, 'run', '--update', '--types', 'ignore', file)
  assert.equal(readFileSync(file, 'utf8'), textWith(", { expect: { safe: 'violated' } }"))
  assert.equal(code, 1)
  assert.deepEqual((out + errors).match(/“\w+” stays[^.]*/g), [
    '“Looped” stays as it is, because its call is in a loop or a function',
    '“Helped” stays as it is, because the cell does not make the call itself',
  ])
})

/** The cell after an update; `undefined` if its call stays as it is. */
function updated(text: string, property = 'safe', hadExpectations = false, value: unknown = 'violated') {
  const calledAt = { line: 0, column: text.search(/\b(?:check|conforms|run)\(/) }
  const report = { type: 'check', calledAt, unexpected: [{ property, value }], hadExpectations } as const
  const [edits] = expectationEdits(text, [report])
  if (typeof edits === 'string') return undefined
  return edits
    .toSorted((one, other) => other.start - one.start)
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
    'await check(...both)',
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
