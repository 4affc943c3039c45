/** What a notebook declares itself is treated differently from what it imports from its project. */
import assert from 'node:assert/strict'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { Recording } from './recording.js'

test('cells run beside an old XState, and a simulation changes only their own variables', async (context) => {
  const notebook = new Recording(context)
  mkdirSync(join(notebook.folder, 'node_modules/xstate'), { recursive: true })
  notebook.write('node_modules/xstate/package.json', '{ "version": "5.9.1" }')
  notebook.write('door.ts', "import { createMachine } from 'xstate'\nexport const door = createMachine({})")
  notebook.write('client.ts', 'export const outbox: number[] = []\nexport const track = () => outbox.push(1)')
  notebook.edit([
    `import { EventEmitter } from 'node:events'
const seen = new Set<string>()
const bus = new EventEmitter().on('lit', () => seen.add('emitted'))`,
    `import { protocol, simulate } from 'protocol-notebook'
import { createMachine } from 'xstate'
import { outbox, track } from './client'
let isLit = false
const actions = {
  set: () => { isLit = true },
  add: () => seen.add('added'),
  emit: () => bus.emit('lit'),
  push: () => outbox.push(1),
  track: () => track(),
}
const machine = createMachine({ entry: Object.keys(actions) }, { actions })
await simulate(protocol({ name: 'Lamp', nodes: { lamp: { machine } } }), { duration: 10 })
console.log(JSON.stringify([isLit, [...seen], outbox]))`,
    "import { door } from './door'\ndoor.id",
  ])
  await notebook.run()
  assert.match(notebook.errors.map(({ message }) => message).join('\n'), /^.* uses XState 5\.9\.1, but .*$/)
  assert.deepEqual(JSON.parse(notebook.printed), [true, ['added', 'emitted'], []])
  assert.deepEqual(notebook.texts.join().match(/(?<=Warning: The action ")\w+/g), ['push', 'track'])
})
