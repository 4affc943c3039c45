/** The benchmark's bugs are in their models, so a search that finds nothing has missed something. */
import assert from 'node:assert/strict'
import type { NodeId, RunStep } from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/check.js'
import { replay } from '../../../server/tools/replay/index.js'
import { longTest, test } from '../../effort.js'
import { realBugs, staleRead } from '../../models/bugs/bugs.js'

const [a, b, c, d, e] = [1, 2, 3, 4, 5].map((number) => `server${number}`)
const given = (type: string, at: NodeId, fields = {}): RunStep => ({ input: { type, ...fields }, at })
const gets = (type: string, from: NodeId, to: NodeId, fields = {}): RunStep => ({
  deliver: { type, ...fields },
  from,
  to,
})
const asks = (request: string, answer: string, from: NodeId, others: NodeId[], fields = {}): RunStep[] =>
  others.flatMap((to) => [gets(request, from, to, fields), gets(answer, to, from, fields)])

const publishes = (leader: NodeId, term: number, others: NodeId[], value: string): RunStep[] => [
  { timer: 'election', at: leader },
  ...asks('requestVote', 'vote', leader, others, { term }),
  given('publish', leader, { value }),
  ...asks('append', 'appended', leader, others, { term }),
]
const beginsEpoch = (leader: NodeId, follower: NodeId, epoch: number): RunStep[] => [
  given('elect', leader),
  ...asks('newEpoch', 'ackEpoch', leader, [follower], { epoch }),
  gets('newLeader', leader, follower),
]

/** Counterexamples that are too deep for a quick breadth-first search. */
const runs: Record<string, readonly RunStep[]> = {
  'etcd-read-retry': [
    given('read', b),
    given('retry', b),
    gets('readIndex', b, a),
    gets('heartbeat', a, c),
    ...asks('heartbeat', 'heartbeatResp', a, [b]),
    given('campaign', b),
    ...asks('requestVote', 'vote', b, [c]),
    given('write', b),
    gets('append', b, c),
    gets('appended', c, b, { index: 3 }),
    given('read', a),
    gets('readIndex', b, a),
    gets('heartbeatResp', c, a),
  ],
  'five-servers-late-sync': [
    ...publishes(a, 1, [b, c], 'a'),
    { crash: c, context: { log: [] } },
    { restart: c },
    ...publishes(c, 2, [d, e], 'b'),
  ],
  'paxos-accept': [
    ...asks('prepare', 'promise', 'proposer1', ['acceptor1', 'acceptor2']),
    ...asks('prepare', 'promise', 'proposer2', ['acceptor1', 'acceptor2']),
    ...asks('accept', 'accepted', 'proposer2', ['acceptor2', 'acceptor3']),
    gets('accept', 'proposer1', 'acceptor3'),
    ...asks('prepare', 'promise', 'proposer3', ['acceptor1', 'acceptor3']),
    ...asks('accept', 'accepted', 'proposer3', ['acceptor1', 'acceptor3']),
  ],
  'zookeeper-epoch': [
    ...beginsEpoch(a, b, 1),
    { timer: 'disk', at: b },
    gets('ack', b, a),
    given('write', a),
    ...asks('proposal', 'ack', a, [b]),
    ...beginsEpoch(a, c, 2),
    { crash: c },
    { restart: c },
    ...beginsEpoch(c, b, 3),
    { timer: 'disk', at: b },
    gets('ack', b, c),
  ],
}

for (const { name, buggy, property } of realBugs) {
  const run = runs[name]
  const declare = run ? test : longTest
  declare(`${name} violates "${property}"`, async () => {
    const report = await (run ? replay(buggy, run) : check(buggy, { threads: 1, seconds: 600 }))
    assert.equal(report.properties[property]?.verdict, 'violated', Object.values(report.properties)[0].text)
  })
}

longTest('the fixed etcd-read-retry holds, long before the search of all states would end', async () => {
  const { properties, statistics } = await check(staleRead.fixed, { threads: 2, states: 6_000_000 })
  const { verdict, anyMessages } = properties[staleRead.property]!
  assert.deepEqual([verdict, anyMessages], ['holds', true])
  assert.deepEqual(statistics.reductions?.messageSets, { counted: ['readIndex'] })
})
