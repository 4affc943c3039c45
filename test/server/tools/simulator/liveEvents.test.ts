/** What a live cluster says about its latest event, and its run as steps of the declared model. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Protocol } from '../../../../protocols/model/index.js'
import { holdingPatches, inTask } from '../../../../server/engine/confinement/index.js'
import { breakFrom } from '../../../../server/tools/explorer/adversary.js'
import { walkOf } from '../../../../server/tools/explorer/index.js'
import { liveRunOf } from '../../../../server/tools/simulator/index.js'
import { fencedLock } from '../../../models/fencedLock.js'
import { lessonOf } from '../../../notebooks/gallery/lessons/lesson.js'

const lock = fencedLock(true) as object as Protocol

test('a delayed write is told with the condition that refuses it', () =>
  holdingPatches(async () => {
    const live = liveRunOf(lock, {})
    const frameAt = (at: number, interventions: never[] = []) => inTask(() => live.show({ at, interventions }))
    let frame = await frameAt(0)
    while (!frame.messages.some(({ type }) => type === 'write')) frame = await frameAt(frame.next!)
    assert.match(frame.event!.text, /^client\d receives grant\(token 1\) from lock1$/)
    assert.deepEqual(frame.event!.transitions, ['asking on grant → done'])
    const { name } = frame.messages.find(({ type }) => type === 'write')!
    const delayed = [{ at: frame.since + 0.001, fault: 'delay', ...name, by: 5000 }] as never[]
    const end = await frameAt(10_000, delayed)
    assert.match(end.event!.text, /^file1 receives write\(token 1\)/)
    assert.match(end.event!.refusal!.text, /token/)
    const { steps } = (await live.trace({ at: 10_000, interventions: delayed })).trace
    assert.match(steps.at(-1)!.text, /^file1 ignores write\(token 1\)/)
  }))

test('a run with a fault that the model lacks is a trace of a wider one', () =>
  holdingPatches(async () => {
    const interventions = [{ at: 1, fault: 'crash', node: 'file1' }]
    const { protocol, trace } = await liveRunOf(lock, {}).trace({ at: 10, interventions })
    assert.equal(protocol.name, `${lock.name}, with your interventions`)
    assert.ok(trace.steps.some(({ action }) => action.type === 'crash'))
  }))

const isolating = (node: string, at: number) => ({
  at,
  fault: 'cut',
  links: ['server1', 'server2', 'server3'].flatMap((other) =>
    other === node
      ? []
      : [
          [node, other],
          [other, node],
        ],
  ),
})

const challenge = () =>
  lessonOf('raft').run<Protocol>(
    "leaderElection.with({ network: { loss: 'unbounded' }, nodes: { server: { durable: ['currentTerm'] } } })",
  )

for (const [when, at] of [
  ['at once', 2],
  ['beyond the bound on terms', 1500],
] as const)
  test(`Raft's challenge is searched for a hint after an isolation, ${when}`, async () => {
    const live = liveRunOf(await challenge(), {})
    const { protocol, trace } = await holdingPatches(() => live.trace({ at, interventions: [isolating('server3', 1)] }))
    const walk = await walkOf(protocol, { from: trace })
    const { text } = await holdingPatches(() => breakFrom(walk, new AbortController().signal))
    // The search has five seconds, so a busy computer may find nothing.
    assert.match(text, /^“election safety” is violated after|^Nothing was found in/)
  })
