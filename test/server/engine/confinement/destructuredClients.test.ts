/** Code may take harmless parts out of an object that also has a real client, but no others. */
import assert from 'node:assert/strict'
import { Socket } from 'node:net'
import { test } from 'node:test'
import { check, fromAsync, protocol } from '../../../../server/api.js'

/** The socket never connects. */
const app = { settings: { retries: 2 }, outbox: [] as string[], socket: new Socket() }

const running = (run: () => Promise<unknown>) =>
  check(
    protocol({ name: 'Parts', nodes: { api: { machine: fromAsync({}, run, { atStart: true, ignore: ['app'] }) } } }),
  )

test('a destructured socket, a rest and a queue beside a socket are refused', async () => {
  const handlers = [
    async () => {
      const { settings, socket } = app
      return settings.retries > 0 && socket.pending
    },
    async () => {
      const { settings, ...others } = app
      return settings.retries > 0 && others.socket.pending
    },
    async () => {
      const { outbox: queue } = app
      queue.push('sold')
    },
  ]
  for (const run of handlers) await assert.rejects(running(run), /"app", which holds a socket/)
  assert.deepEqual(app.outbox, [])
})
