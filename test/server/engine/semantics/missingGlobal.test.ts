/** Guards of real programs read globals that only a browser has. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { check } from '../../../../server/engine/checker/check.js'
import { declared, machine } from './actors/machines.js'

declare const browserStore: { readonly token?: string }

test('a missing global is no fault of the machine, and the message says what to do', async () => {
  const app = machine({
    initial: 'out',
    states: { out: { always: { guard: () => browserStore.token !== undefined, target: 'in' } }, in: {} },
  })
  await assert.rejects(
    check(declared({ nodes: { p: { machine: app } } })),
    /browserStore is not defined\. Declare or import it\. If only your application has it.*machine\.provide/s,
  )
})
