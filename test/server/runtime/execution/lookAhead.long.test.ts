import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { checksOf } from '../../../../server/common/report/checkTable.js'
import { BackgroundKernel } from '../../../../server/runtime/execution/backgroundKernel.js'
import { LookAhead } from '../../../../server/runtime/execution/lookAhead.js'
import type { CellSource } from '../../../../server/runtime/language/cell.js'
import { kernelPath } from '../../../bundles.js'

const lookAheadOf = (cells: readonly CellSource[], folder = os.tmpdir()): LookAhead =>
  new LookAhead(
    new BackgroundKernel({ kernelPath, notebook: 'notebook', folder, memoryLimitBytes: 2 ** 29, trusted: () => true }),
    cells,
  )
const { signal } = new AbortController()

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
  const cells = [
    { id: 'endless', text: 'const protocol = 1\nwhile (true) {}' },
    { id: 'clocks', text: striking },
  ]
  const lookAhead = lookAheadOf(cells)
  const look = async (budget: number) => {
    await lookAhead.check('all', budget, signal)
    return lookAhead.standings.flatMap(({ cell, reports }) => reports.map(({ verdict }) => `${cell}: ${verdict}`))
  }
  // The test blocks its own process, so that it receives the kernel's results late. The check must end by its own
  // limit.
  const late = setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400), 1)
  try {
    let found = await look(0.3)
    clearInterval(late)
    assert.ok(!found.includes('clocks: violated'))
    assert.equal(lookAhead.standings[0].state, 'givenUp')
    // A busy machine may need several budgets. The endless cell uses up each of them.
    for (let budget = 150; !found.includes('clocks: violated') && budget < 20_000; budget *= 4) {
      found = await look(budget)
    }
    assert.deepEqual(found, ['clocks: violated'])
  } finally {
    clearInterval(late)
    lookAhead.kernel.rest()
  }
})

test('reports are forgotten only for files that the cells import, or would import', async () => {
  const folder = mkdtempSync(join(os.tmpdir(), 'protocol-notebook-'))
  const lookAhead = lookAheadOf([{ id: 'cell', text: "import './outer'" }], folder)
  const forgetsAfter = async (name: string) => {
    // The aborted signal keeps the cell from running.
    await lookAhead.check('all', 1, AbortSignal.abort())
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

/** Three checks, of which the last two use the limit. */
const withLimit = (limit: number): CellSource[] => [
  { id: 'imports', text: "import { createMachine } from 'xstate'\nimport { protocol } from 'protocol-notebook'" },
  below('untouched', '1'),
  { id: 'limit', text: `const limit = ${limit}` },
  below('near', 'limit'),
  below('far', 'limit'),
]

const below = (id: string, limit: string): CellSource => ({
  id,
  text: `const ${id} = protocol({
  name: '${id}',
  nodes: { node: { machine: createMachine({ context: { count: 0 } }) } },
  properties: ({ always }) => ({ small: always(({ node }) => node[0].context.count < ${limit}) }),
})`,
})

const verdictsOf = ({ standings }: LookAhead): string =>
  standings
    .slice(-3)
    .map(({ state, reports }) => reports[0]?.verdict ?? state)
    .join(' ')

test('the nearest cell comes first, then the other touched cells, and each result is shown at once', async (context) => {
  const lookAhead = lookAheadOf(withLimit(1))
  context.after(() => lookAhead.kernel.rest())
  lookAhead.update(withLimit(0))
  await lookAhead.check('nearest', 20_000, signal)
  const shown = new Set<string>()
  await lookAhead.check('all', 20_000, signal, () => shown.add(verdictsOf(lookAhead)))
  assert.deepEqual([...shown], ['checking violated checking', 'checking violated violated', 'holds violated violated'])
  lookAhead.update(withLimit(2))
  assert.equal(verdictsOf(lookAhead), 'holds checking checking')
})

test('a design that is violated as expected is not the nearest verdict', async (context) => {
  const withMistake = (limit: number, comment = ''): CellSource[] => {
    const [imports, , constant, near, far] = withLimit(limit)
    const checked = `${near.text}\nawait check(near, { expect: { small: 'violated' } })`
    return [
      { ...imports, text: imports.text.replace('protocol }', 'check, protocol }') },
      constant,
      { ...near, text: checked + comment },
      far,
    ]
  }
  const lookAhead = lookAheadOf(withMistake(1))
  context.after(() => lookAhead.kernel.rest())
  lookAhead.update(withMistake(0))
  await lookAhead.check('nearest', 20_000, signal)
  assert.match(verdictsOf(lookAhead), /checking violated$/)
  // Whoever edits that cell waits for it, but it is still no news.
  lookAhead.update(withMistake(-1, ' // edited'))
  await lookAhead.check('nearest', 20_000, signal)
  assert.match(verdictsOf(lookAhead), /violated violated$/)
})

test('the nearest cell waits for no check of a cell that it needs, unless it could read the report', async (context) => {
  const withBase = (statement: string, limit: string): CellSource[] => [
    { id: 'imports', text: withLimit(0)[0].text.replace('protocol }', 'check, protocol }') },
    { id: 'base', text: `${below('base', '1').text}\n${statement}` },
    below('near', `base.name.length - ${limit}`),
  ]
  for (const [statement, limit, expected] of [
    ['await check(base)', '4', 'checking violated'],
    ['const { verdict } = await check(base)', '4 + verdict.length', 'holds holds'],
  ]) {
    const lookAhead = lookAheadOf(withBase(statement, '0'))
    context.after(() => lookAhead.kernel.rest())
    lookAhead.update(withBase(statement, limit))
    await lookAhead.check('nearest', 20_000, signal)
    assert.equal(verdictsOf(lookAhead), `checking ${expected}`)
    await lookAhead.check('all', 20_000, signal)
    assert.equal(verdictsOf(lookAhead), `checked ${expected.replace('checking', 'holds')}`)
  }
})

test('a cell gets its short try only once', async (context) => {
  const lookAhead = lookAheadOf(withLimit(1))
  context.after(() => lookAhead.kernel.rest())
  await lookAhead.check('untried', 20_000, signal)
  assert.equal(verdictsOf(lookAhead), 'holds holds holds')
  lookAhead.update([...withLimit(0), below('added', 'limit')])
  await lookAhead.check('untried', 20_000, signal)
  assert.equal(verdictsOf(lookAhead), 'checking checking violated')
})

test('an interrupted check makes no report, and the other rows of its table do not start', async (context) => {
  const text = `${striking.replace('protocol }', 'check, protocol }').replaceAll('30', '1e9')}
const checking = check([clocks, clocks.with({ name: 'second' })])
console.log('begun')
await checking`
  const { kernel, cells } = lookAheadOf([{ id: 'table', text }])
  context.after(() => kernel.rest())
  const typing = new AbortController()
  const reports: unknown[] = []
  await kernel.run({
    cells,
    requested: ['table'],
    trial: () => ({ milliseconds: 600_000, protocols: [], mustBeCheckable: true }),
    listener: {
      output: (_, output) => ('report' in output ? reports.push(...checksOf(output.report)) : typing.abort()),
    },
    signal: typing.signal,
  })
  assert.ok(typing.signal.aborted)
  assert.deepEqual(reports, [])
})

test('the late report of an aborted check does not count for the new text', async (context) => {
  const lookAhead = lookAheadOf([])
  context.after(() => lookAhead.kernel.rest())
  const typeLimit = (limit: string) => lookAhead.update([withLimit(0)[0], below('typed', limit)])
  typeLimit('2')
  await lookAhead.check('all', 20_000, signal)
  typeLimit('1')
  const typing = new AbortController()
  const aborted = lookAhead.check('all', 20_000, typing.signal)
  await setImmediate()
  typing.abort()
  typeLimit('0')
  await Promise.all([aborted, lookAhead.check('all', 20_000, signal)])
  assert.deepEqual(
    lookAhead.standings.flatMap(({ reports }) => reports.map(({ verdict }) => verdict)),
    ['violated'],
  )
})
