/** The commands `node` and `cluster`, as processes. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createConnection } from 'node:net'
import { createInterface } from 'node:readline'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { scenario } from '../../../../protocols/model/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { loadProtocol } from '../../../../server/runtime/execution/loadedProtocol.js'
import { cli } from '../../../bundles.js'
import { freePort } from './ports.js'

const file = fileURLToPath(new URL('../../../../../docs/examples/store.ts', import.meta.url))

test('a machine as a program follows its model, also after a crash', async () => {
  const { protocol: store } = await loadProtocol(file)
  const crashing = scenario(store, {
    name: 'a crash after the write',
    timeline: ({ when }) => [
      when(({ client }) => client[0].matches('written'))
        .crash('server1')
        .for(10),
    ],
  })
  const server = ['node', cli, 'node', file, '--role', 'server']
  const report = await drive(store, { program: { server }, scenario: crashing, duration: 60_000 })
  assert.equal(report.run.ended, 'nothing left')
  assert.equal(report.properties['the program follows the model'].judgement, 'not violated')
  assert.equal(report.properties['like one map'].judgement, 'not violated')
})

/** Starts a command. `until` reads its lines up to the first that matches. */
function command(...args: string[]) {
  const child = spawn(process.execPath, [cli, ...args], { stdio: ['pipe', 'pipe', 'inherit'] })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const until = async (pattern: RegExp): Promise<RegExpExecArray> => {
    for (;;) {
      const { value, done } = await lines.next()
      assert.ok(!done, `the command ended before it printed ${pattern}`)
      const found = pattern.exec(value)
      if (found) return found
    }
  }
  return { child, until, say: (text: string) => child.stdin.write(`${text}\n`) }
}

const runs = (pid: number): boolean => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Prints its process, and answers like a server that always has the value 7. */
const seven = `node -e "console.error(process.pid); require('readline').createInterface(process.stdin).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', value: 7, in_reply_to: body.msg_id } })) })"`

test('a person talks to a cluster, and nothing of it is left if it is killed', {
  timeout: 600_000,
}, async (context) => {
  const port = await freePort()
  const { child, until, say } = command(...['cluster', file, '--port', String(port), '--replace', `client1=${seven}`])
  context.after(() => child.kill('SIGKILL'))
  const pid = Number((await until(/^client1: (\d+)$/))[1])
  await until(/^Clients can connect/)
  say('server1 write key=b value=5')
  await until(/^server1 answers write_ok$/)
  say('kill server1')
  say('server1 read key=b')
  say('start server1')
  await until(/^server1 answers read_ok\(value 5\)$/)
  say('client1 read')
  await until(/^client1 answers read_ok\(value 7\)$/)
  say('state')
  await until(/^server1: \{values: \{b: 5\}\}$/)

  const client = createConnection(port, '127.0.0.1')
  client.write('{"src": "c1", "dest": "server1", "body": {"type": "read", "key": "b", "msg_id": 3}}\n')
  const [answer] = await once(client, 'data')
  assert.deepEqual(JSON.parse(String(answer)).body, { type: 'read_ok', value: 5, in_reply_to: 3 })
  client.destroy()

  assert.equal(runs(pid), true)
  child.kill('SIGKILL')
  while (runs(pid)) await sleep(20)
})
