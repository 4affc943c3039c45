import assert from 'node:assert/strict'
import { test } from 'node:test'
import { validatingCell } from '../../../../server/features/logs/validateCommand.js'
import { simulatingCells } from '../../../../server/frontends/terminal/run/addedCells.js'
import { factsOf, importsRuns } from '../../../../server/runtime/language/cellFacts.js'
import { parseCell } from '../../../../server/runtime/language/cells.js'

const cellOf = (...lines: string[]) => ({ id: 'cell', text: lines.join('\n'), line: 10 })

test('variables have their kinds, and only their own names', () => {
  const { variables } = factsOf(
    cellOf(
      "export const raft: Protocol = protocol({ nodes: { a: { input: { name: 'a' } } }, name: 'Raft' })",
      'const lossy = raft.with({}).with({})',
      "const made = make(3).with({ name: 'Three' })",
      "const calm = scenario(raft.with({ name: 'Other' }), { name: 'Calm' })",
      'const list = numbers.with(0, 1)',
      'function make() { const inner = protocol({}) }',
    ),
  )
  assert.deepEqual(variables, [
    { name: 'raft', line: 0, kind: 'protocol', title: 'Raft' },
    { name: 'lossy', line: 1, kind: 'variant', base: 'raft' },
    { name: 'made', line: 2, kind: 'variant', title: 'Three' },
    { name: 'calm', line: 3, kind: 'scenario', title: 'Calm' },
    { name: 'list', line: 4 },
  ])
})

test('calls and imports in comments and strings do not count', () => {
  const { runs, calls, imported, varied } = factsOf(
    cellOf(
      "import { check, drive as go /* , replay */ } from 'protocol-notebook'",
      "const hint = 'simulate(raft)' // await doubt(old.with({}))",
      "await check(raft.with({ /* it's ) */ }), { depth: 1 })",
    ),
  )
  assert.deepEqual(runs, [
    {
      name: 'check',
      subject: "raft.with({ /* it's ) */ })",
      isLocal: false,
      line: 2,
      hasOptions: true,
      isAwaited: true,
    },
  ])
  assert.deepEqual([calls, imported, varied], [['check', 'with', 'drive'], ['check', 'go'], ['raft']])
})

test('a file may run protocols if it takes a function for that from the library', () => {
  const mayRun = (clause: string) => importsRuns(parseCell(cellOf(`${clause} from 'protocol-notebook'`)).tree)
  for (const clause of ['import { check as verify }', 'import * as all', 'export *', 'export { sweep }'])
    assert.ok(mayRun(clause), clause)
  for (const clause of ['import { send }', '// import { check }']) assert.ok(!mayRun(clause), clause)
})

test('code that is nested too deeply has no facts', () => {
  assert.deepEqual(factsOf(cellOf(`const a = ${'['.repeat(20_000)}`)).variables, [])
})

test('commands ignore a protocol or a scenario that is commented out', () => {
  const cell = cellOf(
    "// const old = protocol({ name: 'Old' })",
    "const lamp = protocol({ name: 'Lamp' })",
    "// const stormy = scenario(lamp, { name: 'stormy' })",
    "const calm = scenario(lamp, { name: 'calm' })",
  )
  const added = [
    validatingCell([cell], { log: 'log', follow: false }),
    simulatingCells([cell], { seed: 1, runs: 1, failFast: false }),
  ]
  assert.deepEqual(
    added.flat().map((each) => (typeof each === 'string' ? each : each.line)),
    [11, 13],
  )
})
