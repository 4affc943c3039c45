/** What Maelstrom lets a node do, the driver does too. */
import assert from 'node:assert/strict'
import { maelstrom } from '../../../../protocols/library/index.js'
import type { Protocol } from '../../../../protocols/model/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { lineOf, messageIn } from '../../../../server/features/programs/processes/lines.js'
import { longTest, test } from '../../../effort.js'
import { nodeFor } from './plantedMistakes.js'
import { store, timeless } from './programs.js'

const two = maelstrom.echo.with({ nodes: { n: { count: 2 } } })
const driven = (n: string[]) => drive(two, { program: { n }, delays: { work: 50 }, shrink: 0 })

test('a line is passed on as it is: long integers, bodies without a type, and any sender', () => {
  for (const body of [
    '{"type":"a","at":[1790000000123456789,-9007199254740993,"1790000000123456789",0.5]}',
    '{"type":3}',
    '[1]',
    'null',
  ]) {
    const line = `{"src":"c1","dest":"n2","body":${body}}\n`
    const message = messageIn(line, 'n1')
    assert.equal(typeof message === 'string' ? message : lineOf('n1', 'n2', message.body), line)
  }
})

test('services answer during init; cas ignores the order of keys, and keeps long integers apart', async () => {
  const program = `
    const script = [
      ['lin-tso', '"type":"ts"', 'ts_ok'],
      ['lin-kv', '"type":"write","key":KEY,"value":{"a":1,"b":9007199254740993}', 'write_ok'],
      ['lin-kv', '"type":"cas","key":KEY,"from":{"a":1,"b":9007199254740992},"to":0', 'error'],
      ['lin-kv', '"type":"cas","key":KEY,"from":{"b":9007199254740993,"a":1},"to":0', 'cas_ok'],
    ]
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      const send = (to, text) => console.log('{"src":"' + dest + '","dest":"' + to + '","body":{' + text + '}}')
      const step = body.in_reply_to ?? 0
      if (body.type === 'init' && body.node_ids.join() !== 'n1,n2' || step > 0 && body.type !== script[step - 1][2]) throw new Error(line)
      if (body.type === 'echo') send(src, JSON.stringify({ ...body, type: 'echo_ok', in_reply_to: body.msg_id }).slice(1, -1))
      else if (step < script.length) send(script[step][0], script[step][1].replace('KEY', dest[1]) + ',"msg_id":' + (step + 1))
      else send('driver', '"type":"init_ok","time":"driver"')
      send('driver', '"type":"done"')
    })`
  const { asExpected, properties } = await driven(['node', '-e', program])
  assert.ok(asExpected, JSON.stringify(properties))
})

test('a service answers the node in "src"', async () => {
  const { asExpected, properties } = await driven(
    timeless(`
      const other = dest === 'n2' ? 'n1' : 'n2'
      if (body.type === 'echo')
        console.log(JSON.stringify({ src: other, dest: 'lin-tso', body: { type: 'ts', msg_id: [other, src, body] } }))
      else {
        const [asker, client, { echo, msg_id }] = body.in_reply_to
        send(client, { type: 'echo_ok', echo: asker === dest && echo, in_reply_to: msg_id })
      }`),
  )
  assert.ok(asExpected, JSON.stringify(properties))
})

test('init comes from a client, and timers answer under either name of the driver', async () => {
  const program = timeless(
    `
    const driver = dest === 'n1' ? 'driver' : process.env.DRIVER_ID
    if (body.type === 'echo') send(driver, { type: 'timer', name: src, after: 1, msg_id: [src, body] })
    else {
      const [client, { echo, msg_id }] = body.in_reply_to
      send(client, { type: 'echo_ok', echo: src === driver && first === 'c0' && echo, in_reply_to: msg_id })
    }`,
    'let first',
  ).map((part) => part.replace('const send', 'first ??= src; const send'))
  const { asExpected, properties } = await driven(program)
  assert.ok(asExpected, JSON.stringify(properties))
})

/** Echoes if `node_ids` is as expected, and the node's own id is in it. */
const expecting = (ids: string, also = '') =>
  timeless(
    `if (body.type === 'echo') { ${also}; answer({ type: 'echo_ok', echo: isRight && body.echo }) }`,
    'let isRight',
  ).map((part) =>
    part.replace(
      'const send',
      `isRight ??= body.node_ids.join() === '${ids}' && body.node_ids.includes(dest); const send`,
    ),
  )

longTest('programs count from 1, unless one addresses n0 or the option says so', async () => {
  const fromOne = await driven(expecting('n1,n2'))
  const asking = await driven(expecting('n0,n1', `send('n0', { type: 'hello' })`))
  const told = await drive(two, { program: { n: expecting('n0,n1') }, delays: { work: 50 }, firstNode: 'n0' })
  assert.deepEqual(
    [fromOne, asking, told].map(({ asExpected, world }) => [asExpected, world.includes('n2 as n0')]),
    [
      [true, false],
      [true, true],
      [true, true],
    ],
  )
  await assert.rejects(
    drive(store, { program: { server: ['node'] }, firstNode: 'n0' }),
    /firstNode is for the workloads/,
  )
})

longTest('a partition spares the services that it does not name, and drops messages between nodes', async () => {
  // Asks a service and tells the other node. Echoes wrongly once the other node's first message has arrived.
  const n = timeless(
    `if (body.type === 'echo') {
      send(dest === 'n1' ? 'n2' : 'n1', { type: 'hello', isEarly: count++ === 0 })
      send('lin-tso', { type: 'ts', msg_id: [src, body] })
    } else if (body.type === 'hello') hasHeard ||= body.isEarly
    else {
      const [client, { echo, msg_id }] = body.in_reply_to
      send(client, { type: 'echo_ok', echo: hasHeard || echo, in_reply_to: msg_id })
    }`,
    'let [count, hasHeard] = [0, false]',
  )
  const violated = async (apart: string[], options: object = {}) => {
    const { properties } = await drive(two, {
      program: { n },
      timeline: ({ at }) => [at(0).partition(['n1', 'c', 'control'], ['n2', 'c', 'control'], apart).for(100)],
      ...{ delays: { work: 150, patience: 50 }, shrink: 0, ...options },
    })
    return Object.keys(properties).filter(
      (name) => properties[name as 'every request is answered'].judgement === 'violated',
    )
  }
  assert.deepEqual(await violated([]), [])
  assert.deepEqual(await violated(['lin-tso']), ['every request is answered'])
  assert.deepEqual(await violated([], { network: { unreachable: 'wait' } }), ['the answer has what was asked'])
})

longTest('a run that is cut short leaves only the property of the workload open', async () => {
  for (const workload of ['echo', 'transactions'] as const) {
    const protocol = maelstrom[workload] as unknown as Protocol
    const { properties } = await drive(protocol, { program: { n: nodeFor(workload) }, duration: 50 })
    assert.deepEqual(
      Object.values(properties).map(({ judgement }) => judgement),
      ['not violated', 'not judged', 'not violated'],
    )
  }
})

longTest('a sender that is no node, and an answer without a type, end the run', async () => {
  for (const [handle, fault] of [
    [`console.log(JSON.stringify({ src: 'x', dest: src, body }))`, /with "x" in "src", which is not a node/],
    ['answer({})', /to "c\d" without a "type"/],
  ] as const)
    assert.match((await driven(timeless(handle))).properties['the program follows the model'].text, fault)
})

longTest('a line without its line break is named', () =>
  assert.rejects(
    driven(['node', '-e', `process.stdout.write('{"init_ok"}'); process.stdin.resume()`]),
    /printed \{"init_ok"\} without a line break/,
  ),
)
