/** The protocol of a notebook is found without running its checks. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { loadProtocol } from '../../../../server/runtime/execution/loadedProtocol.js'

test('one protocol is found, apart from its variants, and several need a name', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const notebook = (name: string, ...cells: string[]) => {
    const file = join(folder, name)
    writeFileSync(file, cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n'))
    return file
  }
  const machine = "import { check, plot, protocol, simulate } from 'protocol-notebook'\nimport { setup } from 'xstate'"
  const declare = (constant: string) =>
    `const ${constant} = protocol({ name: 'The ${constant}', nodes: { node: { machine: setup({}).createMachine({}) } } })`
  const reports = `const { properties } = await check(first)
    const { run: { metrics } } = await simulate(first)
    const [least = 0] = properties['x'].trace.steps.map(({ time }) => time / metrics.messages)
    plot.curves({ least })`

  const one = notebook('one.protocol.md', machine, `${declare('first')}\n${reports}`, 'const other = first.with({})')
  assert.equal((await loadProtocol(one)).label, 'first')
  assert.equal((await loadProtocol(one, 'other')).label, 'other')
  await assert.rejects(
    loadProtocol(one, 'third'),
    /declares no protocol "third"; it has first \("The first"\) and other/,
  )

  const two = notebook('two.protocol.md', machine, declare('first'), declare('second'))
  assert.equal((await loadProtocol(two, 'The second')).label, 'second')
  await assert.rejects(loadProtocol(two), /Use --protocol to choose a protocol of .*: first .* and second/)
  const named = notebook('second.ko.protocol.md', machine, declare('first'), declare('second'))
  assert.equal((await loadProtocol(named)).label, 'second')

  const sized =
    "const sized = (count) => protocol({ name: count + ' nodes', nodes: { node: { machine: setup({}).createMachine({}), count } } })"
  const inline = notebook('inline.protocol.md', machine, sized, 'await check(sized(2))')
  assert.equal((await loadProtocol(inline)).label, '2 nodes')
  const made = notebook('made.protocol.md', machine, sized, "await check(sized(2).with({ name: 'sized' }))")
  assert.equal((await loadProtocol(made, 'sized')).protocol.name, 'sized')
  const lossy = "await check(first.with({ name: 'The first', network: { loss: { max: 1 } } }))"
  const mixed = notebook(
    'mixed.protocol.md',
    machine,
    sized,
    declare('first'),
    'await check(first)',
    lossy,
    'await simulate(sized(3))',
  )
  assert.equal((await loadProtocol(mixed)).label, 'first')
  assert.equal((await loadProtocol(mixed, 'The first')).label, 'first')
  assert.deepEqual((await loadProtocol(mixed, 'The first#2')).protocol.network.loss, { max: 1 })
  assert.equal((await loadProtocol(mixed, '3 nodes')).protocol.name, '3 nodes')
  await assert.rejects(loadProtocol(mixed, '4 nodes'), /it has first \("The first"\), "The first#2" and "3 nodes"/)

  const changed = notebook(
    'changed.protocol.md',
    `${machine}\nconst settings = { limit: 1 }`,
    'const before = settings.limit',
    'settings.limit = 2',
    declare('first').replace("'The first'", '[before, settings.limit].join()'),
  )
  assert.equal((await loadProtocol(changed, 'first')).protocol.name, '1,2')
  for (const [index, change] of [
    'raise()',
    'const limit = raise()',
    'const alias = settings; alias.limit++',
  ].entries()) {
    const indirect = notebook(
      `indirect${index}.protocol.md`,
      `${machine}\nconst settings = { limit: 1 }\nconst raise = () => ++settings.limit`,
      change,
      declare('first').replace("'The first'", 'String(settings.limit)'),
    )
    assert.equal((await loadProtocol(indirect, 'first')).protocol.name, '2', change)
  }

  await assert.rejects(loadProtocol(notebook('none.protocol.md', 'const a = 1')), /declares no protocol. Add one/)
  await assert.rejects(loadProtocol(notebook('wrong.protocol.md', 'missing.x')), /missing is not defined/)
  await assert.rejects(loadProtocol(join(folder, 'nothing.ts')), /There is no file .*nothing.ts/)
  await assert.rejects(loadProtocol(folder), /is a folder. Name a notebook or a .ts file in it/)
})
