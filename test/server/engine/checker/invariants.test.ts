/** A fault in our own code that could give a wrong `holds` ends the check with an internal error. */
import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../../server/common/util/errors.js'
import { invariant } from '../../../../server/common/util/invariant.js'
import { ProofLedger } from '../../../../server/engine/checker/gate/ledger.js'
import { check } from '../../../../server/engine/checker/index.js'
import { Judge } from '../../../../server/engine/properties/judge.js'
import { DirectExpander } from '../../../../server/engine/search/directExpander.js'
import { Levels } from '../../../../server/engine/search/schedules/levels.js'
import { test } from '../../../effort.js'

const machine = createMachine({
  context: { n: 0 },
  on: { add: { actions: assign({ n: ({ context }) => context.n + 1 }) } },
})

const counting = (isFine = (n: number) => n < 3) =>
  protocol({
    name: 'Counting',
    nodes: { counter: { machine } },
    inputs: { counter: [{ event: { type: 'add' }, max: 3 }] },
    properties: ({ always }) => ({ small: always(({ counter }) => isFine(counter[0].context.n)) }),
  })

const internal = (message: RegExp) => ({ name: 'InternalError', message })

test('a state that is not expanded, not judged, or left in the queue gives no verdict', async () => {
  const faults = [
    [() => mock.method(DirectExpander.prototype, 'expand', () => {}), 'depth-first', /every successor .* is stored/],
    [() => mock.method(Judge.prototype, 'knowsState', () => true), 'depth-first', /every stored state was judged/],
    [() => mock.getter(Levels.prototype, 'queue', () => 0), undefined, /every successor .* is stored/],
  ] as const
  for (const [plant, order, message] of faults) {
    assert.equal((await check(counting(), { order })).verdict, 'violated')
    const planted = plant()
    await assert.rejects(check(counting(), { order }), internal(message)).finally(() => planted.mock.restore())
  }
})

test('a `holds` needs a complete search of that property', async () => {
  const model = counting() as unknown as Protocol
  const cut = await check(model, { depth: 2 })
  const claimed = { ...cut, properties: { small: { ...cut.properties.small, verdict: 'holds' as const } } }
  const earned = new ProofLedger()
  earned.add(cut, model)
  earned.assertCovers(cut, model)
  assert.throws(() => earned.assertCovers(claimed, model), internal(/some search .* "small" holds/))
  assert.throws(() => earned.add(claimed, model), internal(/only after a complete search/))
  const statistics = { ...cut.statistics, complete: true }
  assert.throws(() => earned.add({ ...claimed, statistics }, model), internal(/no limit has cut/))
})

test('a `holds` under a bound that advice has added does not count for the model', async () => {
  const model = counting(() => true) as unknown as Protocol
  const bounded = model.with({ within: ({ messages }) => messages.length <= 5 })
  const trial = await check(bounded)
  const earned = new ProofLedger()
  earned.add(trial, bounded)
  earned.assertCovers(trial, bounded)
  assert.throws(() => earned.assertCovers(trial, model), internal(/some search .* "small" holds/))
})

test('no `catch` swallows or rewords a failed invariant, and the next check is not affected', async () => {
  const fail = (): boolean => {
    invariant(false, 'pigs fly')
  }
  for (const isFine of [fail, () => unlessThrown(fail) ?? true])
    await assert.rejects(check(counting(isFine)), internal(/has a bug.*pigs fly/))
  assert.equal((await check(counting(() => true))).verdict, 'holds')
})
