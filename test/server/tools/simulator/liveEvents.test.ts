/** What a live cluster says about its latest event, and its run as steps of the declared model. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Protocol } from '../../../../protocols/model/index.js'
import { holdingPatches, inTask } from '../../../../server/engine/confinement/index.js'
import { liveRunOf } from '../../../../server/tools/simulator/index.js'
import { fencedLock } from '../../../models/fencedLock.js'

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
    const { steps } = await live.trace({ at: 10_000, interventions: delayed })
    assert.match(steps.at(-1)!.text, /^file1 ignores write\(token 1\)/)
  }))

test('a run with a fault that the model lacks is no trace of it', () =>
  holdingPatches(async () => {
    const interventions = [{ at: 1, fault: 'crash', node: 'file1' }]
    await assert.rejects(liveRunOf(lock, {}).trace({ at: 10, interventions }), /has left the declared model/)
  }))
