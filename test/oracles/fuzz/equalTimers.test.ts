/** Equal timers of a node, with another one that was set between them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { raise, setup } from 'xstate'
import { type Protocol, partiallySynchronous, protocol } from '../../../protocols/model/index.js'
import { agree } from '../reference/agreement.js'

test('before the network is stable, the checker and the reference fire the same one of two equal timers', async () => {
  const later = (type: 'ring' | 'knock') => raise({ type }, { delay: 20 })
  const machine = setup({}).createMachine({
    entry: [later('ring'), later('knock'), later('ring')],
    on: { ring: { actions: later('knock') }, knock: { actions: later('ring') } },
  })
  const timing = partiallySynchronous({ delta: 10, tick: 10 })
  const declared = protocol({ name: 'Door', nodes: { door: { machine } }, timing })
  assert.ok(await agree(declared as unknown as Protocol, 2, 100))
})
