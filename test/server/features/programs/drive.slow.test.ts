/** Programs as nodes of a protocol: what they send, what happens to them, and what is said about them. */
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import {
  boot,
  type Message,
  programOnly,
  protocol,
  reply,
  retire,
  scenario,
  send,
  traceDriven,
  workload,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { longTest, test } from '../../../effort.js'
import { node, register1, store } from './programs.js'

/** Asks a server once, and ends with the answer `yes`. */
const numbered = setup({ types: { events: {} as Message<{ type: 'yes' }> } }).createMachine({
  initial: 'asking',
  states: {
    asking: { entry: send('server1', { type: 'ask', msg_id: 1 }), on: { yes: 'done' } },
    done: { type: 'final' },
  },
})

const follows = 'the program follows the model'
/** The runs end by themselves long before. */
const duration = 60_000

test('a program that does what its machine does violates nothing, and its state is not judged', async () => {
  const report = await drive(store, { program: { server: node(register1, 'let value = 0') }, duration })
  const judgements = Object.entries(report.properties).map(([name, { judgement }]) => [name, judgement])
  assert.deepEqual(judgements, [
    [follows, 'not violated'],
    ['like a register', 'not violated'],
    ['only 1 is written', 'not judged'],
  ])
  assert.match(report.properties['only 1 is written'].text, /reads the state of server1, which is a program/)
  assert.equal(report.asExpected, true)
  assert.equal(report.run.metrics['operations answered'], 2)
})

test('a program is killed and started again, and finds its files', async () => {
  const file = `const { existsSync, readFileSync, writeFileSync } = require('node:fs')
    const file = process.env.DATA_FOLDER + '/value'
    let value = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0
    console.error('value ' + value)`
  const crashing = scenario(store, {
    name: 'a crash after the write',
    duration,
    timeline: ({ when }) => [
      when(({ client }) => client[0].matches('written'))
        .crash('server1')
        .for(10),
    ],
  })
  const keeps = node(`if (body.type === 'write') writeFileSync(file, String(body.value))\n${register1}`, file)
  const kept = await drive(store, { program: { server: keeps }, scenario: crashing })
  assert.equal(kept.properties[follows].judgement, 'not violated')
  const said = kept.driven?.trace.steps.map(({ text }) => text).filter((text) => text.startsWith('server1: '))
  assert.equal(said?.at(-1), 'server1: value 1')

  const forgets = node(register1, 'let value = 0')
  const lost = await drive(store, { program: { server: forgets }, scenario: crashing })
  assert.match(
    lost.properties[follows].text,
    /^server1 sends read_ok\(value 0\) to client1. Its machine would not. It could send: read_ok\(value 1\) to client1./,
  )
  assert.equal(lost.properties['like a register'].judgement, 'violated')
  const [cause] = lost.properties['like a register'].causes
  assert.deepEqual(
    cause.trace?.steps.map(({ action }) => action.type),
    ['deliver', 'deliver', 'crash', 'restart', 'timer', 'deliver', 'deliver'],
  )
})

test('programs ask each other and machines, and every answer names its request', async () => {
  const asking = setup({ types: { events: {} as Message<{ type: 'sum'; value: number }> } }).createMachine({
    initial: 'asking',
    states: { asking: { entry: send('adder1', { type: 'add' }), on: { sum: 'done' } }, done: { type: 'final' } },
  })
  type Question = Message<{ type: 'one'; msg_id?: number }>
  const one = setup({ types: { events: {} as Question } }).createMachine({
    on: { one: { actions: reply(({ event }) => ({ type: 'is', value: 1, in_reply_to: event.msg_id })) } },
  })
  const idle = setup({}).createMachine({})
  const sum = protocol({
    name: 'A sum',
    nodes: { client: { machine: asking }, adder: { machine: idle, count: 2 }, constant: { machine: one } },
  })
  const adder = node(
    `if (body.type === 'add') { client = src; send('constant1', { type: 'one', msg_id: 'a' }); send('adder2', { type: 'one', msg_id: 'b' }) }
    if (body.type === 'one') answer({ type: 'is', value: 2 })
    if (body.type === 'is') known[body.in_reply_to] = body.value
    if (known.a && known.b) send(client, { type: 'sum', value: known.a + known.b })`,
    'const known = {}; let client',
  )
  const report = await drive(sum, { program: { adder }, duration })
  const texts = report.driven?.trace.steps.map(({ text }) => text)
  assert.equal(texts?.at(-1), 'client1 receives sum(value 3) from adder1')
  // The machine of an adder does nothing at all.
  assert.match(report.properties[follows].text, /^adder1 sends one\(msg_id a\) to constant1. Its machine would not./)
})

test('a program gets the inputs of its node', async () => {
  type Counted = Message<{ type: 'counted'; count: number }>
  const counter = setup({ types: { context: {} as { count: number }, events: {} as { type: 'add' } } }).createMachine({
    context: { count: 0 },
    on: {
      add: {
        actions: [
          assign({ count: ({ context }) => context.count + 1 }),
          send('display1', ({ context }) => ({ type: 'counted', count: context.count })),
        ],
      },
    },
  })
  const display = setup({ types: { events: {} as Counted } }).createMachine({
    initial: 'waiting',
    states: {
      waiting: { on: { counted: { guard: ({ event }) => event.count === 3, target: 'done' } } },
      done: { type: 'final' },
    },
  })
  const counting = protocol({
    name: 'Counting',
    nodes: { counter: { machine: counter }, display: { machine: display } },
  })
  const thrice = workload.open({ to: 'counter', arrivals: traceDriven([1, 2, 3]), event: { type: 'add' } })
  const program = { counter: node('send("display1", { type: "counted", count: ++count })', 'let count = 0') }
  const report = await drive(counting, { program, workload: thrice, duration })
  assert.equal(report.properties[follows].judgement, 'not violated')
  assert.equal(report.run.ended, 'nothing left')
})

for (const [what, program, reason] of [
  ['prints nonsense', node('console.log("hello")'), /server1 prints "hello", which is not a message/],
  ['sends to nobody', node('send("server7", { type: "read" })'), /sends read to "server7", which is not a node/],
  [
    'prints without end',
    node('const again = () => process.stderr.write("again\\n".repeat(10_000), () => setImmediate(again)); again()'),
    /server1 prints too much: .* such as "again"/,
  ],
  [
    'does not answer',
    node(''),
    /server1 does not answer write\(value 1\) .* Its machine would send write_ok to client1/,
  ],
  [
    'ends with an error',
    node('null.name'),
    /server1 ended by itself \(exit code 1\). It says on stderr: TypeError: Cannot read properties of null/,
  ],
  [
    'ends',
    node('console.error("no disk"); process.exitCode = 3; process.stdin.destroy()'),
    /ended by itself \(exit code 3\). Its last line on stderr: no disk/,
  ],
] as const) {
  const declare = what === 'prints nonsense' ? test : longTest
  declare(`a program that ${what} ends the run, and the report says why`, async () => {
    // Silence is known only when the run is over.
    const length = what === 'does not answer' ? 1500 : duration
    const report = await drive(store, { program: { server: program }, duration: length })
    assert.match(report.properties[follows].text, reason)
    assert.equal(report.asExpected, false)
  })
}

longTest('a program without a model answers each request once', async () => {
  const asking = protocol({
    name: 'Asking',
    nodes: { client: { machine: numbered }, server: { machine: programOnly } },
  })
  const textOf = async (handle: string) =>
    (await drive(asking, { program: { server: node(handle) }, duration })).properties[follows].text
  assert.match(await textOf('answer({ type: "yes" })'), /^No violation/)
  const twice = 'send(src, { type: "no", in_reply_to: 5 }); answer({ type: "yes" })'
  assert.match(await textOf(twice), /^server1 sends no\(in_reply_to 5\) to client1. There was no such request/)
  const old = 'send(src, { type: "yes" }); answer({ type: "yes" })'
  assert.match(await textOf(old), /^server1 sends yes to client1 without "in_reply_to"/)
  await assert.rejects(drive(asking, { program: { client: node('') } }), /program.server is missing: .* has no machine/)
  await assert.rejects(check(asking), /server1 at its start: This node has no machine: it is a program/)
})

test('a program can call the only node of a role by the role, and send a field "from"', async () => {
  type Change = Message<{ type: 'cas'; from_: number; to: number; msg_id: number }>
  const register = setup({ types: { events: {} as Change } }).createMachine({
    on: { cas: { actions: reply(({ event }) => ({ type: 'was', from_: event.from_, in_reply_to: event.msg_id })) } },
  })
  const counting = protocol({
    name: 'A store',
    nodes: { client: { machine: numbered }, server: { machine: programOnly }, 'lin-kv': { machine: register } },
  })
  const program = node(`
    if (body.type === 'ask') send('lin-kv', { type: 'cas', from: 3, to: 4, msg_id: 1 })
    if (body.type === 'was') send('client1', { type: src === 'lin-kv' && body.from === 3 ? 'yes' : 'no', in_reply_to: 1 })`)
  const { run, properties } = await drive(counting, { program: { server: program }, duration })
  assert.deepEqual([run.ended, properties[follows].judgement], ['nothing left', 'not violated'])
})

test('the program of an absent node starts with its node, and ends with it', async () => {
  const manager = setup({ types: { events: {} as Message<{ type: 'yes' }> } }).createMachine({
    initial: 'waiting',
    states: {
      waiting: { after: { 20: 'growing' } },
      growing: { entry: boot('worker2'), after: { 20: 'asking' } },
      asking: { entry: send('worker2', { type: 'ask', msg_id: 1 }), on: { yes: 'shrinking' } },
      shrinking: { entry: retire('worker2'), after: { 20: 'done' } },
      done: { type: 'final' },
    },
  })
  const growing = protocol({
    name: 'Growing',
    nodes: { manager: { machine: manager }, worker: { machine: programOnly, count: 2 } },
    membership: { absent: ['worker2'] },
  })
  const worker = node('answer({ type: "yes" })', 'console.error("here")')
  const { run, driven } = await drive(growing, { program: { worker }, duration })
  assert.equal(run.ended, 'nothing left')
  const texts = driven?.trace.steps.map(({ text }) => text) ?? []
  const [first, second] = ['worker2 receives node.boot from manager1', 'worker2: here'].map((text) =>
    texts.indexOf(text),
  )
  assert.ok(first >= 0 && first < second, texts.join('\n'))
  assert.equal(texts.filter((text) => text.endsWith(': here')).length, 2)
})

longTest('a program that needs too much memory is killed, with what it has started', async () => {
  const greedy = node(
    '',
    "require('node:child_process').spawn('sleep', ['60']); globalThis.data = Buffer.alloc(1e8, 1)",
  )
  const limited = drive(store, { program: { server: greedy }, memory: 1e8, duration })
  if (process.platform !== 'win32')
    await assert.rejects(
      limited.then(({ properties }) => Promise.reject(new Error(properties[follows].text))),
      /server1 needs \d+ MB of memory. The limit is 95.4 MB/,
    )
})

test('a program that cannot start is an error', async () => {
  await assert.rejects(
    drive(store, { program: { server: ['no-such-program'] } }),
    /server1 cannot start: .*no-such-program/,
  )
  await assert.rejects(
    drive(store, { program: { server: ['node', '-e', ''] } }),
    /server1 ended by itself \(exit code 0\)/,
  )
})

test('wrong options are refused before anything starts', async () => {
  const program = { server: ['node', 'server.js'] }
  const refused = (options: object, message: RegExp) => assert.rejects(drive(store, options as never), message)
  await refused({}, /program is missing/)
  await refused({ program: {} }, /program names no program/)
  await refused({ program: { sever: ['node'] } }, /program.sever is not a role; did you mean server\?/)
  await refused({ program: { server: 'node server.js' } }, /program.server is "node server.js"; it must be a list/)
  await refused({ program, duraton: 5 }, /duraton is unknown; did you mean duration\?/)
  await refused({ program, threads: 2 }, /threads is for simulations/)
})

test('the report warns of an action that a machine has skipped', async () => {
  const machine = setup({ actions: { announce: () => process.emitWarning('started') } }).createMachine({
    entry: 'announce',
  })
  const announcing = protocol({ name: 'Announcing', nodes: { ...store.nodes, herald: { machine } } })
  const { warnings } = await drive(announcing, { program: { server: node(register1, 'let value = 0') }, duration: 50 })
  assert.match(String(warnings), /The action "announce" of herald was not run/)
})

longTest('a comparison that reuses ids says so', async () => {
  const server = setup({}).createMachine({
    on: { ask: { actions: [assign({ id: () => crypto.randomUUID() }), reply({ type: 'yes' })] } },
  })
  const asking = protocol({ name: 'Ids', nodes: { client: { machine: numbered }, server: { machine: server } } })
  const { warnings } = await drive(asking, { program: { server: node("answer({ type: 'yes' })") }, duration })
  assert.match(String(warnings), /assumes that nothing depends on an id that server has dropped/)
})
