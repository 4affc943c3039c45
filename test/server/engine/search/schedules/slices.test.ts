import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { now, pure } from '../../../../../server/engine/confinement/index.js'
import { planOf } from '../../../../../server/engine/search/index.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { searchOf } from '../../../strategies/searches.js'

const machine = createMachine({
  context: { term: 1 },
  on: { raise: { actions: assign({ term: ({ context }) => context.term + 1 }) } },
})
const terms = protocol({
  name: 'Terms',
  nodes: { server: { machine, count: 3 } },
  inputs: { server: [{ event: { type: 'raise' }, max: 'unbounded' }] },
  growing: { keys: ['term'] },
}) as unknown as Protocol

test('a search that probes its steps reads the clock after each state, unless it is breadth-first', () => {
  for (const order of ['depth-first', 'random', 'hunt'] as const) {
    pure(() => {
      const model = new Model(terms)
      const search = searchOf(model, { order }, planOf(model, { order }))
      for (let slices = 1; slices <= 5; slices++) {
        search.run(now, 0)
        // A random search need not generate all successors of a state.
        if (order === 'hunt') assert.equal(search.schedule.statistics!.hunt!.steps, slices)
        else assert.equal(search.generated, 1 + 3 * slices, order)
      }
    })
  }
})

test('a breadth-first search reads the clock after each batch of probes, however wide its levels are', () => {
  const options = { order: 'breadth-first' } as const
  pure(() => {
    const model = new Model(terms.with({ nodes: { server: { count: 12 } } } as never))
    const search = searchOf(model, options, planOf(model, options))
    while (search.levelEnds.length < 6) {
      const [{ cursor }, { computed }] = [search.expander, model.localStates]
      search.run(now, 0)
      assert.ok(search.expander.cursor - cursor <= 256)
      assert.ok(model.localStates.computed - computed < 200)
    }
    assert.ok(search.states.size > 4 * 256)
  })
})
