/** Programs that are tested with traces of their model: which transitions do they not follow? */
import assert from 'node:assert/strict'
import { cover } from '../../../../server/features/cover/coverToFiles.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { longTest, test } from '../../../effort.js'
import { node, register1, store } from './programs.js'

const tests = await cover(store, { roles: ['server'] })
const keeping = 'server-keeps-value-in-a-crash'
/** A server that saves its value, and answers as `handle` says. */
const server = (handle: string) =>
  node(
    `if (body.type === 'write') writeFileSync(file, String(body.value))\n${handle}`,
    `const { existsSync, readFileSync, writeFileSync } = require('node:fs')
    const file = process.env.DATA_FOLDER + '/value'
    let value = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0`,
  )

const drivenWith = async (program: readonly string[], duration = 60_000) => {
  const { properties, asExpected } = await drive(store, { program: { server: program }, follow: tests, duration })
  assert.deepEqual(Object.keys(properties), Object.keys(tests.properties))
  assert.equal(
    asExpected,
    Object.values(properties).every(({ judgement }) => judgement === 'not violated'),
  )
  return properties
}

test('a program that follows its machine follows the whole trace of each trace', async () => {
  const properties = await drivenWith(server(register1))
  for (const { judgement, text } of Object.values(properties)) {
    assert.equal(judgement, 'not violated')
    assert.match(text, /^The program follows the whole trace \(\d+ steps?\)\.$/)
  }
})

longTest('a program that loses its value in a crash is found without a hint', async () => {
  const { [keeping]: lost } = await drivenWith(node(register1, 'let value = 0'))
  assert.equal(lost.judgement, 'violated')
  assert.match(lost.text, /^server1 diverges at step \d+ of the trace \(server1 receives read from client1: on read\)/)
  assert.match(
    lost.text,
    /The model sends read_ok\(value 1\) to client1, the program sends read_ok\(value 0\) to client1/,
  )
  const [cause] = lost.causes
  assert.ok(cause.trace?.steps.some(({ action }) => action.type === 'crash'))
})

longTest('a program that does not answer, answers twice or ends does not follow its machine', async () => {
  const dumb = await drivenWith(server(''), 200)
  for (const { judgement, text } of Object.values(dumb)) {
    assert.equal(judgement, 'violated')
    assert.match(text, /the program sends nothing within 200 ms/)
  }
  const double = await drivenWith(server(`${register1}\n${register1}`))
  assert.match(double[keeping].text, /^server1 sends (write|read)_ok.* to client1. Its machine would not./)
  const ending = await drivenWith(server('process.exit(3)'))
  assert.match(ending[keeping].text, /server1 ended by itself \(exit code 3\)/)
})

longTest('a run that somebody has written is a test, too', async () => {
  const written = await replay(store, [{ deliver: 'write', to: 'server1' }])
  const program = { server: server(register1.replace('write_ok', 'written')) }
  const report = await drive(store, { program, follow: written, expect: { 'the run can be taken': 'violated' } })
  assert.equal(report.asExpected, true)
  assert.match(report.properties['the run can be taken']?.text ?? '', /the program sends written to client1/)
})

test('only traces of the protocol can be followed, and they say everything that happens', async () => {
  const program = { server: server(register1) }
  await assert.rejects(drive(store, { program, follow: tests, seed: 4 }), /seed cannot be combined with follow/)
  const none = await replay(store, [{ deliver: 'read', to: 'server1' }])
  await assert.rejects(drive(store, { program, follow: none }), /no trace of follow is a run of this protocol/)
  const more = store.with({ nodes: { server: { count: 2 } } })
  await assert.rejects(drive(more, { program, follow: tests }), /traces of other nodes \(client1, server1\)/)
})
