/** Nothing that depends on the values of ids holds because ids are reused. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { generateId } from '../../../../../server/engine/semantics/ids/formats.js'
import { longTest, test } from '../../../../effort.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are written as in a cell without types
type Any = any

const context = () => ({ id: crypto.randomUUID(), late: false })
const member = createMachine({ context, on: { go: { actions: assign({ late: true }) } } } as Any)
const idOf = ({ p }: Any): string => p[0].context.id

/** A node that gets a new id at each of endless restarts. */
const restarting = (properties: (make: Any) => object, more: object = {}): Protocol =>
  protocol({
    name: 'restarting',
    nodes: { p: { machine: member } },
    faults: { crash: { max: 'unbounded' } },
    properties: (make: Any) => ({ hasId: make.always((state: Any) => idOf(state).length === 36), ...properties(make) }),
    ...more,
  } as Any)

const limits = { states: 12 }
const verdictsOf = async (model: Protocol) =>
  Object.values((await check(model, limits)).properties).map(({ verdict }) => verdict)

const firstIds = Array.from({ length: limits.states }, (_, index) => generateId({ uuid: 4 }, 0, index + 1, 0))
/** True until the limit ends a search with fresh ids, and false soon after. */
const isEarly = (state: Any) => firstIds.includes(idOf(state))

test('an id that is new after each restart does not settle, and other properties say that they rest on a probe', async () => {
  const { properties, verdict } = await check(
    restarting(({ settles }) => ({ id: settles(idOf) })),
    limits,
  )
  assert.deepEqual([verdict, properties.id.verdict, properties.hasId.verdict], ['unknown', 'unknown', 'holds'])
  assert.match(properties.id.text, /depends on their values/)
  assert.match(properties.hasId.text, /an id that was dropped, which was probed, not proved/)
})

longTest('fresh ids decide such a property if the loop is bounded', async () => {
  const model = restarting(({ settles }) => ({ id: settles(idOf) }), { faults: { crash: { max: 12 } } })
  const { verdict, text } = (await check(model)).properties.id
  assert.deepEqual([verdict, /probed/.test(text)], ['holds', false])
})

longTest('reuse decides no property or mapping that depends on an id', async () => {
  const spec = createMachine({ context: { isEarly: true } })
  const map = (state: Any) => ({ value: {}, context: { isEarly: isEarly(state) } })
  const model = restarting(({ always, reachable, refines, stabilizes }) => ({
    always: always(isEarly),
    reachable: reachable((state: Any) => !isEarly(state)),
    refines: refines(spec, { events: [{ type: 'go' }], map }),
    stabilizes: stabilizes(isEarly),
  }))
  assert.deepEqual(await verdictsOf(model), ['holds', 'unknown', 'unknown', 'unknown', 'unknown'])
})

longTest('the id after a crash is another one, although reuse makes it look the same', async () => {
  const stays = (before: Any, after: Any) => idOf(before) === idOf(after) || isEarly(before)
  assert.deepEqual(await verdictsOf(restarting(({ step }) => ({ stays: step(stays) }))), ['holds', 'unknown'])
})

longTest('a condition that depends on an id leaves every property open', async () => {
  const when = (state: Any) => !isEarly(state)
  for (const more of [
    { inputs: { p: [{ event: { type: 'go' }, max: 1, when }] } },
    {
      within: (state: Any) => isEarly(state) || !state.p[0].context.late,
      inputs: { p: [{ event: { type: 'go' }, max: 1 }] },
    },
  ])
    assert.deepEqual(await verdictsOf(restarting(() => ({}), more)), ['unknown'])
})

longTest('a monitor never sees an id twice', async () => {
  const machine = createMachine({ context, entry: emit(({ context }: Any) => ({ type: 'up', id: context.id })) } as Any)
  const same = createMachine({
    context: { id: null },
    initial: 'same',
    states: {
      same: {
        on: {
          up: [
            { guard: ({ context, event }: Any) => (context.id ?? event.id) !== event.id, target: 'other' },
            { actions: assign({ id: ({ event }: Any) => event.id }) },
          ],
        },
      },
      other: { tags: 'violation' },
    },
  } as Any)
  const model = restarting(({ monitor }) => ({ same: monitor(same) }), { nodes: { p: { machine } } })
  assert.deepEqual(await verdictsOf(model), ['unknown', 'violated'])
})
