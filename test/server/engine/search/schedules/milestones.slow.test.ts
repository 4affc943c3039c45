import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { milestonesText } from '../../../../../server/common/wording/randomSearch.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { replay } from '../../../../oracles/reference/replay.js'

test('milestones lead a random search to a violation that it misses without them', async () => {
  const code = 'abbabaaabbab'
  const keypad = createMachine({
    context: { typed: '' },
    on: { press: { actions: assign({ typed: ({ context, event }) => context.typed + event.key }) } },
  })
  const lock = protocol({
    name: 'Lock',
    nodes: { keypad: { machine: keypad } },
    inputs: { keypad: [...'abc'].map((key) => ({ event: { type: 'press', key }, max: 'unbounded' as const })) },
    properties: ({ always }) => ({ locked: always(({ keypad }) => keypad[0].context.typed !== code) }),
  })
  const options = { order: 'hunt', states: 2500, depth: code.length + 1 } as const
  assert.equal((await check(lock, options)).verdict, 'unknown')
  const prefixes = [2, 4, 6, 8, 10].map((length) => code.slice(0, length))
  const report = await check(lock, {
    ...options,
    milestones: Object.fromEntries(
      prefixes.map((prefix) => [prefix, ({ keypad }) => keypad[0].context.typed === prefix]),
    ),
  })
  assert.equal(report.verdict, 'violated')
  replay(lock as never, report.properties.locked.trace!)
})

test('milestones count only in turn, and the report says how far the random search has come', async () => {
  const { verdict, statistics } = await check(twoPhaseCommit(3), {
    ...{ order: 'hunt', states: 200 },
    milestones: {
      start: () => true,
      aborted: ({ tm }) => tm[0].matches('aborted'),
      'not aborted': ({ tm }) => !tm[0].matches('aborted'),
      // @ts-expect-error: the protocol has no such role
      later: ({ nobody }) => nobody,
    },
  })
  assert.equal(verdict, 'unknown')
  assert.match(
    milestonesText(statistics.hunt!.milestones!),
    /^passed 2 of 4 milestones: "start" \(1 state\), then "aborted" \(\d+ states\); no run got to "not aborted"$/,
  )
})

test('faulty milestones are refused', async () => {
  const hunt = (milestones: unknown) => check(twoPhaseCommit(1), { order: 'hunt', milestones: milestones as never })
  await assert.rejects(check(twoPhaseCommit(1), { milestones: { a: () => true } }), /Set `order: 'hunt'`/)
  await assert.rejects(hunt([() => true]), /milestones/)
  await assert.rejects(hunt({ a: true }), /milestones\.a .*a function/)
  await assert.rejects(hunt({ a: undefined }), /no function for "a"/)
  await assert.rejects(hunt({ 2: () => true }), /reorders numeric keys/)
  await assert.rejects(hunt({ a: () => assert.fail('oops') }), /"a" failed: oops/)
})
