/** The machines of a file are found by its syntax alone. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { mayHaveMachines } from '../../../../server/common/editor/firstNotebook.js'
import { machinesInText } from '../../../../server/features/init/reading/fileMachines.js'

const imports = "import { createMachine, createMachine as make, setup } from 'xstate'\n"

const cases: readonly (readonly [text: string, machines: readonly string[], file?: string])[] = [
  ['export const door = createMachine({})', ['door']],
  ['export const door = make({}) as unknown as Door', ['door']],
  ['const base = setup({})\nexport const door = base.createMachine({})', ['door']],
  ['export default setup({}).createMachine({})', ['default']],
  ['const door = createMachine({})\nexport default door', ['door']],
  ['const door = createMachine({})\nexport { door as gate }', ['door']],
  ['const door = createMachine({})\nexport const real = door.provide({})', ['door', 'real']],
  ["import { door } from './door'\nexport const real = door.provide({ actions: {} })", ['real']],
  ['export function makeDoor() { const door = createMachine({}); return door }', ['makeDoor']],
  ['export const makeDoor = <T,>() => createMachine({})', ['makeDoor'], 'door.tsx'],
  ['export function makeDoor() { const door = createMachine({}); return { door } }', ['makeDoor']],
  ['export const door = createActor(createMachine({})).start()', ['door']],
  ['const door = createMachine({})\nexport const all = { door }, actor = createActor(door)', ['door']],
  ['export class Doors { make() { return createMachine({}) } other() {} }', ['Doors.make']],
  ['export function Door() { useMachine(createMachine({})); return <p /> }', ['machine enclosed'], 'door.jsx'],
  ['const door = createMachine({})\nmodule.exports = { door }', ['door'], 'door.cjs'],
  ["export const config = { initial: 'shut', states: { shut: {} } }", ['config']],
  ["export const app = createApp().provide('key', 1)\n// createMachine({})", []],
  ['export const door = createMachine({ states: {', ['door']],
]

for (const [text, machines, file = 'door.ts'] of cases)
  test(text.replaceAll('\n', '; '), () => {
    const found = machinesInText(file, imports + text)
    assert.deepEqual(
      found.map(({ name, obstacle }) => (obstacle ? `${name} ${obstacle}` : name)),
      machines,
    )
  })

test('`export` is offered before the declaration, and only in an ES module', () => {
  const text =
    "import { door } from './door'\n/** Doors. */\nclass Doors {\n  make() { return door.provide({ guards: {} }) }\n}"
  const [{ start, obstacle, exportAt }] = machinesInText('doors.ts', text)
  assert.deepEqual([start, obstacle, exportAt], [text.indexOf('make()'), 'notExported', text.indexOf('class')])
  assert.equal(machinesInText('door.js', "const door = require('xstate').createMachine({})")[0].exportAt, undefined)
})

test('the text of other libraries does not start the language server', () => {
  assert.equal(mayHaveMachines("app.provide('key', 1); container.provide({ token })"), false)
  assert.equal(mayHaveMachines('door.provide({\n  // for tests\n  guards: {} })'), true)
})
