import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { fittingState, innermost, roughly } from '../../../notebooks/renderer/textWidth.js'
import { widthOf } from '../../../server/common/charts/texts.js'
import type { JsonValue } from '../../../server/common/util/json.js'
import { changesText, eventText, nodeText, stateText, valueText } from '../../../server/common/wording/values.js'

test('a Korean text gets as much room as it needs', () => {
  const size = 11
  for (const width of [roughly, widthOf]) assert.ok(width('투표대기') >= 4 * size && width('vote') < 4 * size)
})

test('values read as in the checker’s own texts', async () => {
  const value = {
    a: [1, 'x', null],
    s: { $set: [1, 2] },
    m: { $map: [['k', { n: true }]] },
    u: { $undefined: true },
    b: { $bigint: '12' },
  }
  assert.equal(valueText(value), '{a: [1, x, null], s: Set{1, 2}, m: Map{k: {n: true}}, u: undefined, b: 12n}')
  assert.equal(valueText(''), '""')
  assert.equal(valueText(['1', 1, 'a, b', 'a ', 'server1', '2pc']), '["1", 1, "a, b", "a ", server1, 2pc]')
  assert.equal(changesText([{ path: 'timers', before: 'none', after: '100' }]), 'timers none → 100')
  for (const other of [-1.5, 1e21, 2n, true, null, undefined, [], {}, new Set([1]), new Map(), '1'])
    assert.notEqual(valueText(valueText(other)), valueText(other))
  await fc.assert(
    fc.property(fc.jsonValue(), (any) => typeof valueText(any as JsonValue) === 'string'),
    { seed: 1 },
  )
})

test('events and states', () => {
  assert.equal(eventText({ type: 'vote' }), 'vote')
  assert.equal(eventText({ type: 'vote', term: 1, entries: [] }), 'vote(term 1, entries [])')
  assert.equal(stateText('leader'), 'leader')
  assert.equal(stateText({ up: { leader: 'busy' } }), 'up.leader.busy')
  assert.equal(stateText({ left: 'on', right: { deep: {} } }), 'left.on | right.deep')
  assert.equal(stateText({ up: { left: 'on', right: {} } }), 'up.left.on | up.right')
  assert.equal(stateText({}), '')
  const state = { up: true, value: {}, context: {}, status: 'active', timers: [] } as const
  assert.equal(nodeText({ ...state, up: false }), 'down')
  assert.equal(nodeText(state), 'up')
})

test('changes of a node in a line', () => {
  const term = { path: 'context.term', before: 0, after: 1 }
  assert.equal(
    changesText([{ path: 'value', before: 'follower', after: 'candidate' }, term]),
    'follower → candidate, term 0 → 1',
  )
  const regions = { role: { electing: 'candidate' }, disk: 'clean' }
  assert.equal(
    changesText([{ path: 'value', before: { ...regions, role: 'follower' }, after: regions }]),
    'role.follower → role.electing.candidate',
  )
  assert.equal(
    changesText([{ path: 'value', before: 'free', after: regions }]),
    'free → role.electing.candidate | disk.clean',
  )
  assert.equal(changesText([{ path: 'value', before: {}, after: 'free' }]), 'free')
  assert.equal(changesText([{ path: 'context.log[0]', after: 'x' }]), 'log[0] is now x')
  assert.equal(changesText([{ path: 'context.log[0]', before: 'x' }]), 'log[0] is gone (was x)')
  assert.equal(
    changesText([
      { path: 'up', before: true, after: false },
      { path: 'value', before: 'a', after: {} },
      { path: 'timers', before: 't', after: 'none' },
    ]),
    'down',
  )
  assert.equal(
    changesText([
      { path: 'up', before: false, after: true },
      { path: 'value', before: {}, after: 'a' },
    ]),
    'up, a',
  )
})

test('a state without room is told by its innermost names', () => {
  const parallel = 'on.door.open | on.desk.free'
  assert.equal(fittingState(parallel, 1000, roughly), parallel)
  assert.equal(fittingState(parallel, 80, roughly), 'open | free')
  assert.equal(fittingState(parallel, 40, roughly), 'open …')
  assert.equal(innermost('term 0.5, x'), 'term 0.5, x', 'a text that is no state')
})
