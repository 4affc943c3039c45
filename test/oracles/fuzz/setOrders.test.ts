/** Steps that change only the order of a Set. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { type Protocol, protocol, send } from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/check.js'
import { agree } from '../reference/agreement.js'
import { replay } from '../reference/replay.js'

const machine = setup({ types: { context: {} as { queue: ReadonlySet<string> } } }).createMachine({
  context: { queue: new Set(['a', 'b']) },
  on: { turn: { actions: assign({ queue: ({ context }) => new Set([...context.queue].reverse()) }) } },
})

for (const torn of [false, true]) {
  test(`a crash may leave either order of a Set, for the checker and the reference (torn: ${torn})`, async () => {
    const declared = protocol({
      name: 'Queue',
      nodes: { node: { machine, durable: ['queue'] } },
      inputs: { node: [{ event: { type: 'turn' }, max: 1 }] },
      faults: { crash: { max: 1 }, storage: { sync: 'explicit', torn } },
      properties: ({ step }) => ({
        'only an input turns it': step(
          ({ node: [before] }, { node: [after] }, action) =>
            action.type === 'input' || [...before!.context.queue][0] === [...after!.context.queue][0],
        ),
      }),
    })
    const expected = await agree(declared as unknown as Protocol, 2, 100)
    assert.equal(expected?.answer.properties['only an input turns it']?.verdict, 'violated')
  })
}

test('the reference follows a trace with a step that changes only an order which the check forgets', async () => {
  const member = setup({ types: { context: {} as { known: ReadonlySet<string> } } }).createMachine({
    context: { known: new Set(['a', 'b']) },
    on: { meet: { actions: [assign({ known: () => new Set(['b', 'a']) }), send('host1', { type: 'met' })] } },
  })
  const host = setup({}).createMachine({ initial: 'alone', states: { alone: { on: { met: 'met' } }, met: {} } })
  const declared = protocol({
    name: 'Meeting',
    nodes: { member: { machine: member }, host: { machine: host } },
    inputs: { member: [{ event: { type: 'meet' }, max: 1 }] },
    properties: ({ reachable }) => ({ met: reachable(({ host: [one] }) => one!.matches('met')) }),
  })
  const expected = await agree(declared as unknown as Protocol, 2, 100)
  assert.deepEqual(expected?.answer.properties.met, { verdict: 'holds', length: 2 })
})

test('the reference accepts a loop that ends with another order than it began with', async () => {
  const sorting = setup({ types: { context: {} as { known: ReadonlySet<string> } } }).createMachine({
    context: { known: new Set(['b', 'a']) },
    initial: 'here',
    states: {
      here: { after: { 10: { target: 'there', actions: assign({ known: () => new Set(['a', 'b']) }) } } },
      there: { after: { 10: 'here' } },
    },
  })
  const declared = protocol({
    name: 'Sorting',
    nodes: { node: { machine: sorting } },
    properties: ({ eventually }) => ({ more: eventually(({ node: [one] }) => one!.context.known.has('c')) }),
  })
  const { trace } = (await check(declared)).properties.more
  assert.equal(trace?.loop, 0)
  replay(declared as unknown as Protocol, trace)
})
