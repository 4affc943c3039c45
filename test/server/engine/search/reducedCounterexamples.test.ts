/** With partial-order reduction, the run to show is chosen anew among the states of the last level. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit } from 'xstate'
import { check, choose, protocol } from '../../../../server/api.js'
import { test } from '../../../effort.js'

const faces = [1, 2, 3, 4]

const die = createMachine({
  context: { face: 0 },
  on: {
    roll: {
      actions: [assign({ face: () => choose(faces) }), emit(({ context }) => ({ type: `rolled ${context.face}` }))],
    },
  },
})

test('with partial-order reduction, the counterexample of a monitor violates it', async () => {
  for (const face of faces) {
    const never = createMachine({
      initial: 'fine',
      states: { fine: { on: { [`rolled ${face}`]: 'wrong' } }, wrong: { tags: 'violation' } },
    })
    const game = protocol({
      name: 'Dice',
      nodes: { die: { machine: die } },
      inputs: { die: [{ event: { type: 'roll' }, max: 1 }] },
      properties: ({ monitor }) => ({ never: monitor(never) }),
    })
    const { trace } = (await check(game, { reductions: { partialOrder: true } })).properties.never
    assert.deepEqual(trace!.steps.at(-1)!.chosen, [face])
  }
})
