/** A machine as a program does what the machine does in a check, and says what is wrong with what it gets. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { assign, setup } from 'xstate'
import {
  adjustClock,
  broadcast,
  type Message,
  type NodeInput,
  type Protocol,
  protocol,
  readClock,
  reply,
  send,
  sync,
} from '../../../../protocols/model/index.js'
import { MachineProgram } from '../../../../server/features/programs/nodes/machineProgram.js'
import type { WireMessage } from '../../../../server/features/programs/nodes/messages.js'
import type { Body } from '../../../../server/features/programs/processes/lines.js'
import { store } from '../programs/programs.js'

/** A machine that has got its `init`, with everything that it has sent since. */
function started(
  of: unknown,
  id: string,
  {
    folder,
    driverId,
    driver = 'c0',
    ids = [id],
    role,
  }: { folder?: string; driverId?: string; driver?: string; ids?: string[]; role?: string } = {},
) {
  const sent: WireMessage[] = []
  const said: string[] = []
  const failures: string[] = []
  const program = new MachineProgram(of as Protocol, {
    ...{ role, folder, driverId },
    send: (message) => sent.push(message),
    say: (text) => said.push(text),
    fail: (error) => failures.push((error as Error).message),
  })
  const give = (src: string, body: Body) => program.receive({ src, dest: id, body })
  give(driver, { type: 'init', node_id: id, node_ids: ids, msg_id: 1 })
  /** Messages since the last call, without those that let the time of the driver go on. */
  const take = () => sent.splice(0).flatMap(({ dest, body }) => (body.type === 'done' ? [] : [[dest, body] as const]))
  return { program, give, take, said, failures }
}

function folderFor(context: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  return folder
}

const initOk = { type: 'init_ok', in_reply_to: 1 }

test('answers repeat the numbers of their requests, and durable keys survive the process', (context) => {
  const folder = folderFor(context)
  const first = started(store, 'server1', { folder })
  first.give('client1', { type: 'write', value: 5, msg_id: 'a' })
  assert.deepEqual(first.take(), [
    ['c0', initOk],
    ['client1', { type: 'write_ok', in_reply_to: 'a' }],
  ])
  const second = started(store, 'server1', { folder })
  second.give('somebody', { type: 'read' })
  assert.deepEqual(second.take(), [
    ['c0', initOk],
    ['somebody', { type: 'read_ok', value: 5 }],
  ])
  writeFileSync(join(folder, 'server1.state'), 'nonsense')
  assert.match(started(store, 'server1', { folder }).failures[0], /does not hold the durable keys of server1 \(value\)/)
  const forgetful = started(store, 'server1')
  assert.match(forgetful.said[0], /^value will be lost with this process/)
  for (const { program } of [first, second, forgetful]) program.end()
})

type Ping = Message<{ type: 'ping' } | { type: 'stop' }>
const impatient = setup({ types: { events: {} as Ping } }).createMachine({
  initial: 'waiting',
  states: {
    waiting: {
      after: { 10: { target: 'waiting', reenter: true, actions: send('echo1', { type: 'ping' }) } },
      on: { stop: 'stopped' },
    },
    stopped: {},
  },
})
const echo = setup({ types: { events: {} as Ping } }).createMachine({
  on: { ping: { actions: reply({ type: 'pong' }) } },
})
const pinging = protocol({ name: 'Pings', nodes: { impatient: { machine: impatient }, echo: { machine: echo } } })

test('a driver that sends init as a client still keeps the timers', () => {
  const { program, take } = started(pinging, 'impatient1', { driverId: 'c0' })
  const [[client, answer], [driver, timer]] = take()
  assert.deepEqual([client, answer.time, driver, timer.type], ['c0', 'driver', 'driver', 'timer'])
  program.end()
})

test('timers are those of the driver if it has them, and a timer that was left behind does nothing', async () => {
  const { program, give, take } = started(pinging, 'impatient1', { driver: 'driver' })
  const [, [driver, timer]] = take()
  assert.deepEqual([driver, timer.type, timer.name], ['driver', 'timer', '10'])
  give('driver', { type: 'timer_ok', in_reply_to: timer.msg_id })
  const [ping, [, next]] = take()
  assert.deepEqual(ping, ['echo1', { type: 'ping' }])
  give('echo1', { type: 'stop' })
  give('driver', { type: 'timer_ok', in_reply_to: next.msg_id })
  assert.deepEqual(take(), [])
  program.end()

  const alone = started(pinging, 'impatient1')
  alone.take()
  const seen: unknown[] = []
  while (seen.length < 2) {
    await sleep(5)
    seen.push(...alone.take())
  }
  assert.deepEqual(seen[1], ['echo1', { type: 'ping' }])
  alone.program.end()
})

test('a message waits until the machine handles it, behind the earlier ones of its sender', () => {
  type Step = Message<{ type: 'one' } | { type: 'two' }>
  const steps = setup({ types: { events: {} as Step } }).createMachine({
    initial: 'first',
    states: {
      first: { on: { one: { target: 'second', actions: reply({ type: 'was one' }) } } },
      second: { on: { two: { target: 'first', actions: reply({ type: 'was two' }) } } },
    },
  })
  const keeping = protocol({
    name: 'In order',
    nodes: { steps: { machine: steps }, client: { machine: echo, count: 2 } },
    network: { unhandled: 'keep', order: 'fifo' },
  })
  const { program, give, take } = started(keeping, 'steps1')
  take()
  give('client1', { type: 'two' })
  give('client1', { type: 'one' })
  assert.deepEqual(take(), [])
  give('client2', { type: 'one' })
  assert.deepEqual(take(), [
    ['client2', { type: 'was one' }],
    ['client1', { type: 'was two' }],
    ['client1', { type: 'was one' }],
  ])
  program.end()
})

test('with explicit storage only what was synced survives, and so does the clock', (context) => {
  type Told = Message<{ type: 'set'; value: number } | { type: 'sync' } | { type: 'tell' }>
  const disk = setup({ types: { context: {} as { value: number }, events: {} as Told } }).createMachine({
    context: { value: 0 },
    on: {
      set: { actions: [assign({ value: ({ event }) => event.value }), adjustClock(1e9)] },
      sync: { actions: sync() },
      tell: { actions: reply(({ context }) => ({ type: 'told', value: context.value, time: readClock() })) },
    },
  })
  const synced = protocol({
    name: 'A slow disk',
    nodes: { disk: { machine: disk, durable: ['value'] } },
    faults: { crash: { max: 1 }, storage: { sync: 'explicit' } },
  })
  const folder = folderFor(context)
  const before = started(synced, 'disk1', { folder })
  for (const body of [{ type: 'set', value: 1 }, { type: 'sync' }, { type: 'set', value: 2 }]) before.give('a', body)
  const after = started(synced, 'disk1', { folder })
  after.give('a', { type: 'tell' })
  const [, [, { value, time }]] = after.take()
  assert.equal(value, 1)
  assert.ok((time as number) > Date.now() + 1.9e9)
  for (const { program } of [before, after]) program.end()
})

test('programs may have other names than the nodes of the protocol', () => {
  const talker = setup({
    types: {
      context: {} as NodeInput,
      input: {} as NodeInput,
      events: {} as Message<{ type: 'ask'; msg_id?: number }>,
    },
  }).createMachine({
    context: ({ input }) => input,
    on: { ask: { actions: broadcast(({ event }) => ({ type: 'asked', number: event.msg_id })) } },
  })
  const talking = protocol({ name: 'Talk', nodes: { talker: { machine: talker }, echo: { machine: echo } } })
  const ids = ['n1', 'n2', 'n3']
  const { program, give, take } = started(talking, 'n2', { ids, role: 'talker' })
  give('c7', { type: 'ask', msg_id: 3 })
  assert.deepEqual(take().slice(1), [
    ['n1', { type: 'asked', number: 3 }],
    ['n3', { type: 'asked', number: 3 }],
  ])
  program.end()
  assert.match(
    started(talking, 'n2', { ids }).failures[0],
    /Use --role to choose which machine n2 runs: talker or echo/,
  )
})

test('what cannot be done is refused with one clear message', () => {
  const odd = setup({ types: { events: {} as Message<{ type: 'set' } | { type: 'fail' }> } }).createMachine({
    on: {
      set: { actions: reply({ type: 'is', values: new Set([1]) }) },
      fail: {
        actions: () => {
          throw new Error('no idea')
        },
      },
    },
  })
  const { program, give, said, failures } = started(protocol({ name: 'Odd', nodes: { odd: { machine: odd } } }), 'odd1')
  give('a', { type: 'set' })
  give('a', { type: 'fail' })
  give('a', { type: 'init', node_id: 'odd1', node_ids: [] })
  assert.match(failures[0], /has a Set in "values", but messages to programs are JSON/)
  assert.match(failures[1], /^odd1 on message "fail": no idea/)
  assert.match(failures[2], /gets a second "init"/)
  give('a', { type: 'node.boot' })
  program.receive({ src: 'a', dest: 'odd2', body: { type: 'set' } })
  assert.deepEqual(said, [
    'a tries to boot odd1. Only a person or a driver can start and end a program.',
    'set is for odd2, but this is odd1. It is lost.',
  ])
  program.end()
})
