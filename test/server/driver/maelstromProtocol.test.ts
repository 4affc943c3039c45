/** What Maelstrom lets a node do, the driver does too. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maelstrom } from '../../../protocols/library/index.js'
import { drive } from '../../../server/driver/index.js'
import { lineOf, messageIn } from '../../../server/driver/processes/lines.js'
import { longTest } from '../../effort.js'
import { nodeFor } from './plantedMistakes.js'
import { timeless } from './programs.js'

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
      if (body.type === 'init' && body.node_ids.join() !== 'n0,n1' || step > 0 && body.type !== script[step - 1][2]) throw new Error(line)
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
      const other = dest === 'n0' ? 'n1' : 'n0'
      if (body.type === 'echo')
        console.log(JSON.stringify({ src: other, dest: 'lin-tso', body: { type: 'ts', msg_id: [other, src, body] } }))
      else {
        const [asker, client, { echo, msg_id }] = body.in_reply_to
        send(client, { type: 'echo_ok', echo: asker === dest && echo, in_reply_to: msg_id })
      }`),
  )
  assert.ok(asExpected, JSON.stringify(properties))
})

test('a run that is cut short leaves only the promise of the workload open', async () => {
  const { properties } = await drive(two, { program: { n: nodeFor('echo') }, duration: 50 })
  assert.equal(properties['the answer has what was asked'].judgement, 'not judged')
  assert.equal(properties['every request is answered'].judgement, 'not violated')
})

test('a sender that is no node, and an answer without a type, end the run', async () => {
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
