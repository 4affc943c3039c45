/** Programs on one computer find each other by their ports. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect } from 'node:net'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { LoopbackServer, Peer } from '../../../../server/features/programs/nodes/loopback.js'
import type { WireMessage } from '../../../../server/features/programs/nodes/messages.js'
import { freePort } from './ports.js'

const message = (number: number): WireMessage => ({ src: 'a1', dest: 'b1', body: { type: 'count', number } })

test('messages wait for a peer that is not there yet, unless the network may lose them', async () => {
  const port = await freePort()
  const said: string[] = []
  const [patient, careless] = [false, true].map((mayLose) => new Peer('b1', port, mayLose, (text) => said.push(text)))
  for (const peer of [patient, careless]) peer.send(message(1))
  while (said.length < 2) await sleep(5)
  assert.deepEqual(said.toSorted(), [
    `b1 is not reachable (port ${port}). Messages to it are lost until it is.`,
    `b1 is not reachable (port ${port}). Messages to it wait until it is.`,
  ])
  const received: unknown[] = []
  const listener = new LoopbackServer(({ body }) => received.push(body.number), assert.fail)
  await listener.open(port)
  patient.send(message(2))
  while (received.length < 2) await sleep(5)
  careless.send(message(3))
  while (received.length < 3) await sleep(5)
  assert.deepEqual(received, [1, 2, 3])
  for (const end of [patient, careless, listener]) end.close()
})

test('an answer takes the way of the last message, and nonsense is named', async () => {
  const port = await freePort()
  const faults: string[] = []
  const listener: LoopbackServer = new LoopbackServer(
    ({ src, dest, body }) => void listener.send({ src: dest, dest: src, body }),
    (fault) => faults.push(fault),
  )
  await listener.open(port)
  await assert.rejects(new LoopbackServer(() => {}, assert.fail).open(port), /Port \d+ is already in use/)
  const client = connect(port, '127.0.0.1')
  client.write(`hello\n{"src": "a1"}\n${JSON.stringify(message(4))}\n`)
  assert.deepEqual(JSON.parse(String((await once(client, 'data'))[0])), { ...message(4), src: 'b1', dest: 'a1' })
  assert.match(faults[0], /^"hello" is not a message\. A message is one line, such as/)
  assert.equal(faults.length, 2)
  assert.equal(listener.send({ ...message(5), dest: 'c1' }), false)
  client.destroy()
  listener.close()
})
