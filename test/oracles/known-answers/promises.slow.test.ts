/** Promises weaker than linearizability, kept and broken by a register with a late copy. */
import assert from 'node:assert/strict'
import { queue } from '../../../protocols/library/index.js'
import { exponential, seconds, workload } from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'
import { effort, scaledTest, test } from '../../effort.js'
import { type Ask, lateCopy } from '../../models/lateCopy.js'

const read = (server: string): Ask => ({ type: 'read', server })
const write = (value: number, server = 'server1'): Ask => ({ type: 'write', value, server })

const all = ['sequentiallyConsistent', 'causallyConsistent', 'readYourWrites', 'monotonicReads'] as const

const verdicts = async (writer: readonly Ask[], reader: readonly Ask[] = []) =>
  Object.values((await check(lateCopy(all, writer, reader))).properties).map(({ verdict }) => verdict)

test('a client reads from the copy, which does not have its write yet', async () => {
  const asked = [write(1), read('server2')]
  assert.deepEqual(await verdicts(asked), ['violated', 'violated', 'violated', 'holds'])
  const { trace } = (await check(lateCopy(['readYourWrites'], asked))).properties.readYourWrites
  assert.equal(
    trace?.text,
    "writer1's read() returned 0, although writer1 did write(1) before. A process must see its own writes.",
  )
  assert.deepEqual(
    trace.operations?.map(({ text, conflicting }) => [text, conflicting]),
    [
      ['write(1)', true],
      ['read()', true],
    ],
  )
})

test('a client that asks both servers may read the old value after the new one', async () => {
  assert.deepEqual(await verdicts([write(1)], [read('server1'), read('server2')]), [
    'violated',
    'violated',
    'holds',
    'violated',
  ])
})

scaledTest('a simulation judges the same promises', async () => {
  const { properties } = await simulate(lateCopy(all), {
    duration: seconds(effort(4, 20)),
    network: { latency: exponential(10), links: [{ from: 'server1', to: 'server2', latency: exponential(200) }] },
    workload: [
      workload.closed({ to: 'writer', think: exponential(50), event: ({ number }) => write(number + 1) }),
      workload.closed({
        to: 'reader',
        think: exponential(50),
        event: ({ chance }) => read(chance < 0.5 ? 'server1' : 'server2'),
      }),
    ],
  })
  assert.deepEqual(
    Object.values(properties).map(({ judgement }) => judgement),
    ['violated', 'violated', 'not violated', 'violated'],
  )
  const [{ trace }] = properties.monotonicReads.causes
  assert.match(trace?.text ?? '', /^reader1's read\(\) returned \d+, although reader1 did read\(\) → \d+ before/)
})

test('what cannot be judged is refused, with a way out', async () => {
  assert.throws(
    () => lateCopy(['monotonicReads'], [], [], queue()),
    /"monotonicReads" needs an object whose operations only read or only write: use register\(\.\.\.\) or kvMap\(\), or give "queue" an accessOf\./,
  )
  assert.throws(
    () => lateCopy(['sequentiallyConsistent'], [], [], {} as never),
    /needs an object to compare with, as in sequentiallyConsistent\(register\(0\)\)\./,
  )
  const twice = /The property "monotonicReads": .*Give each write a unique value\./
  await assert.rejects(check(lateCopy(['monotonicReads'], [write(1), read('server1')], [write(1)])), twice)
  const workloads = [
    workload.closed({ to: 'writer', event: () => write(1) }),
    workload.closed({ to: 'reader', event: () => read('server1') }),
  ]
  await assert.rejects(simulate(lateCopy(['monotonicReads']), { duration: seconds(1), workload: workloads }), twice)
})
