/** Writes that are not synced, and differ only in the order of a Set. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { type Protocol, protocol } from '../../protocols/model/index.js'
import { agree } from '../reference/agreement.js'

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
