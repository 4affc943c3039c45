import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as xstate from 'xstate'
import * as library from '../../../../server/api.js'
import { optionsWithFaults } from '../../../../server/frontends/lsp/declaredChaos.js'
import { indexMachines } from '../../../../server/runtime/language/machines/machineIndex.js'
import { evaluateCell } from '../../../notebooks/gallery/lessons/evaluate.js'

const cellWith = (settings: string, changes = '') => `import { createMachine } from 'xstate'
import { protocol, simulate } from 'protocol-notebook'
const machine = createMachine({ initial: 'idle', states: { idle: {} } })
const base = protocol({ name: 'Idle', nodes: { client: { machine }, server: { machine, count: 5 } }, ${settings} })
const model = base.with({ ${changes} })`

const optionsIn = (text: string) => optionsWithFaults(indexMachines([{ id: 'cell', text }]).protocols.at(-1)!, 'model')

async function faultsIn(cell: string): Promise<readonly library.TimedFault[]> {
  const require = (name: string) => (name === 'xstate' ? xstate : library)
  const result = await evaluateCell([cell], `await simulate(model, ${optionsIn(cell)})`, require)
  return (result as library.Simulation).run.timeline
}

test('the lens "Simulate" writes no options if no fault is declared, or a variant removes it', () => {
  assert.equal(optionsIn(cellWith("network: { order: 'fifo', loss: { max: 0 } }")), undefined)
  for (const faults of ['undefined', '{ crash: undefined }', '{ crash: { max: 0 } }'])
    assert.equal(optionsIn(cellWith('faults: { crash: { max: 1 } }', `faults: ${faults}`)), undefined)
})

test('a variant has the faults of its base, and its own', () => {
  const cell = cellWith("network: { loss: 'unbounded' }", 'network: { duplication: { max: 1 } }')
  assert.match(optionsIn(cell) ?? '', /chaos: \{\s+loss: 0.01,\s+duplication: 0.01,\s+\}/)
})

test('only the declared nodes crash, even if they are computed, and they restart only if they may', async () => {
  const crash = "faults: { crash: { max: 1, nodes: ['server' + 2] } }"
  const named = async (cell: string) =>
    new Set((await faultsIn(cell)).map((each) => `${each.fault} ${'node' in each && each.node}`))
  assert.deepEqual(await named(cellWith(crash)), new Set(['crash server2', 'restart server2']))
  assert.deepEqual(await named(cellWith(crash, 'faults: { crash: { restart: false } }')), new Set(['crash server2']))
})

test('a partition separates only the declared nodes, and isolates a single one from all others', async () => {
  const cutsOf = async (fields: string) =>
    (await faultsIn(cellWith(`faults: { partition: { max: 1, ${fields} } }`))).flatMap((each) =>
      each.fault === 'cut' ? [each.links] : [],
    )
  const separated = new Set((await cutsOf("nodes: ['server']")).flat(2))
  assert.deepEqual([...separated].sort(), ['server1', 'server2', 'server3', 'server4', 'server5'])
  const isolations = await cutsOf("nodes: ['client'], shape: 'isolate'")
  assert.deepEqual(new Set(isolations.map((links) => links.length)), new Set([10]))
  assert.ok(isolations.flat().every((link) => link.includes('client1')))
})
