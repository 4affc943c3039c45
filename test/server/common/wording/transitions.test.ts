import assert from 'node:assert/strict'
import { test } from 'node:test'
import { transitionText } from '../../../../server/common/wording/transitions.js'

test('a state is told from the trigger that follows its name', () => {
  const work = { on: 'on work', guard: 'isIdle', target: ['off'] }
  assert.equal(transitionText({ ...work, source: 'idle' }), 'idle on work [isIdle] → off')
  assert.equal(transitionText({ ...work, source: 'on' }), '"on" on work [isIdle] → off')
  assert.equal(transitionText({ on: 'always', source: '', target: [] }), 'any state always')
})
