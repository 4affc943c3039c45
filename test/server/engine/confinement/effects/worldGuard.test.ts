/** Code that runs in a check cannot write files, use the network or start processes, neither at once nor later. */
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  createWriteStream,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFile,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { type AddressInfo, connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import { setTimeout as later } from 'node:timers'
import { Worker } from 'node:worker_threads'
import { assign, createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { withoutEffects } from '../../../../../server/engine/checker/actors/withoutEffects.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { type Any, checked, doing } from './doing.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-guard-'))
const file = join(folder, 'written')
const log = createWriteStream(join(folder, 'log'))
await once(log, 'ready')
const received: unknown[] = []
const server = createServer((socket) => socket.on('data', (data) => received.push(data))).listen(0, '127.0.0.1')
await once(server, 'listening')
const { port } = server.address() as AddressInfo
const socket = connect(port, '127.0.0.1')
await once(socket, 'connect')
/** A check refuses code that it sees reach a socket. It cannot see through this, so the guard has to stop the write. */
const hidden = new WeakRef(socket)
after(async () => {
  socket.destroy()
  server.close()
  // Windows removes no folder with an open file.
  await new Promise((resolve) => log.close(resolve))
  rmSync(folder, { recursive: true })
})

const assertUntouched = () =>
  assert.deepEqual([readdirSync(folder), readFileSync(log.path, 'utf8'), received], [['log'], '', []])

const assigning = (work: () => unknown) =>
  doing(
    assign(() => {
      work()
      return {}
    }) as Any,
  )

suite('an assigner is refused', () => {
  const attempts: Record<string, [() => unknown, RegExp]> = {
    'a file': [() => writeFileSync(file, 'x'), /Writing a file is not allowed/],
    'a folder': [() => mkdirSync(file), /Writing a file/],
    'a stream that is open': [() => log.write('x'), /Writing a file/],
    'a connection': [() => connect(port, '127.0.0.1'), /Using the network/],
    'a connection that is open': [() => socket.write('x'), /"socket", which holds a socket/],
    'a hidden connection that is open': [() => hidden.deref()!.write('x'), /Using the network/],
    'a process': [() => spawn(process.execPath, ['-v']), /Starting a process/],
    'a process that it waits for': [() => execFileSync(process.execPath, ['-v']), /Starting a process/],
    'a worker': [() => new Worker('', { eval: true }), /Starting a worker/],
    'also if it catches the error': [() => assert.throws(() => writeFileSync(file, 'x')), /Writing a file/],
  }
  for (const [name, [work, message]] of Object.entries(attempts)) {
    test(name, async () => {
      await assert.rejects(checked(assigning(work)), message)
      assertUntouched()
    })
  }
})

test('so are a guard, a context function and a property', async () => {
  const write = () => writeFileSync(file, 'x') === undefined
  await assert.rejects(
    checked(createMachine({ context: { pings: 0 }, on: { go: { guard: write, actions: assign({}) } } })),
    /Writing a file/,
  )
  await assert.rejects(
    checked(createMachine({ context: () => ({ pings: write() }), on: { go: {} } })),
    /Writing a file/,
  )
  const durable = createMachine({ types: { context: {} as { kept: unknown } }, context: () => ({ kept: write() }) })
  protocol({ name: 'Durable', nodes: { p: { machine: durable, durable: ['kept'] } } })
  const writing = protocol({
    name: 'Writing',
    nodes: { p: { machine: createMachine({}) } },
    properties: ({ always }) => ({ writes: always(write) }),
  })
  await assert.rejects(check(writing), /Writing a file/)
  assertUntouched()
})

suite('what an assigner schedules has no effect, and the process goes on', () => {
  const schedules: Record<string, (work: () => unknown) => unknown> = {
    'after an await': async (work) => {
      await null
      await work()
    },
    'in the next tick': (work) => process.nextTick(work),
    'in a timer': (work) => later(work),
    'in a callback': (work) => readFile(log.path, work),
  }
  for (const [name, schedule] of Object.entries(schedules)) {
    test(name, async () => {
      let open = 0
      const attempts = [
        () => writeFileSync(file, 'x'),
        () => writeFile(file, 'x'),
        () => hidden.deref()!.write('x'),
        () => fetch(`http://127.0.0.1:${port}`),
      ]
      const work = () => {
        for (const attempt of attempts) {
          open++
          schedule(() => {
            open--
            return attempt()
          })
        }
      }
      assert.equal((await checked(assigning(work))).verdict, 'holds')
      while (open > 0) await new Promise((resolve) => setTimeout(resolve, 1))
      assertUntouched()
      await writeFile(file, 'The program itself may write.')
      rmSync(file)
    })
  }
})

test('reading a file is allowed', async () => {
  assert.equal((await checked(assigning(() => readFileSync(log.path)))).verdict, 'holds')
})

test('an action in `runs` may write', async () => {
  await checked(
    doing(() => writeFileSync(file, 'x')),
    { runs: ['act'] },
  )
  assert.equal(readFileSync(file, 'utf8'), 'x')
  rmSync(file)
})

test('withoutEffects guards a factory, also after an await', async () => {
  const write = () => writeFileSync(file, 'x')
  assert.throws(() => withoutEffects(write), /Writing a file is not allowed while a machine is created/)
  assert.throws(() => withoutEffects(() => fetch(`http://127.0.0.1:${port}`)), /Using the network/)
  await assert.rejects(
    withoutEffects(() => Promise.resolve().then(write)),
    /while a machine is created/,
  )
  assertUntouched()
  assert.equal((await withoutEffects(async () => createMachine({ id: 'job' }))).id, 'job')
  write()
  rmSync(file)
})
