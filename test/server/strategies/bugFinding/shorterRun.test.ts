import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { now } from '../../../../server/engine/confinement/index.js'
import { shorterRun } from '../../../../server/engine/search/contentRuns/shorterRun.js'
import { directSearch, type ShownRun } from '../../../../server/engine/search/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'

test('shrinking a long run in vain takes far fewer steps than the square of its length', () => {
  const length = 700
  const count = { target: '.counting', actions: assign({ n: ({ context }) => context.n + 1 }), reenter: true }
  const machine = createMachine({
    context: { n: 0 },
    initial: 'counting',
    states: { counting: {} },
    after: { 1: count },
  } as never)
  const subject = protocol({
    name: 'count',
    nodes: { a: { machine } },
    properties: ({ always }) => ({ small: always(({ a }) => a[0].context.n < length) }),
  })
  const search = directSearch(new Model(subject as unknown as Protocol), {})
  while (!search.run(now, 0));
  const shorter: ShownRun[] = []
  // It yields after each attempt, of which there would be two per step, and after each state of its last search.
  const yields = [...shorterRun(search, search.findings[0], (run) => shorter.push(run))].length
  assert.ok(yields < 2 * length, `${yields}`)
  assert.deepEqual(shorter, [])
})
