/** Cases of the compiled chart that the twin's random machines miss. */
import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import { type AnyEventObject, assign, createActor, enqueueActions, fromTransition, not, raise } from 'xstate'
import { hiddenField } from '../../../../protocols/model/hiddenField.js'
import { broadcast, invoke, send } from '../../../../protocols/model/index.js'
import { isEndlessStep } from '../../../../protocols/model/roles/failedNodes.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { test } from '../../../effort.js'
import { compare } from '../../../oracles/twin/compare.js'
import { modelOf, protocolOf } from '../../../oracles/twin/ours.js'
import { byChart, byXState } from '../../../oracles/twin/stepping.js'
import { add, machineOf, note } from '../../../oracles/twin/words.js'

/** What a node holds and has sent after each message. */
function stepsOf(config: object, types: readonly string[]) {
  const { localStates, envelopes } = modelOf(protocolOf(machineOf(config), undefined, []))
  let local = pure(() => localStates.initial(0)).next
  return types.map((type) => {
    const { next, sent, observed } = pure(() => localStates.onMessage(local, envelopes.intern(1, 0, { type })))
    const { value, context, status, error } = localStates.all[(local = next)].snapshot!
    return { value, context, status, error, observed, sent: sent.map((each) => envelopes.all[each].sent) }
  })
}

function compiled<T>(work: () => T): T {
  const features = new Set<string>()
  const result = byChart(work, (feature) => features.add(feature))
  assert.ok(features.has('event'), 'No step was compiled.')
  return result
}

/** Asserts that the steps are the same whether they are compiled or not. @returns the last one */
function lastStepOf(config: object, types: readonly string[]) {
  const steps = compiled(() => stepsOf(config, types))
  assert.deepEqual(
    steps,
    byXState(() => stepsOf(config, types)),
  )
  return steps.at(-1)!
}

function assertLikeActor(machine: object, types: readonly string[]): void {
  const run = { machine, input: undefined, script: types.map((type) => ({ event: { type } })) }
  assert.equal(
    compiled(() => compare(run, 'step')),
    undefined,
  )
}

const failing = (make: () => unknown) => (args: { context: { count: number } }) => {
  if (args.context.count > 0) throw make()
  return false
}

for (const [name, guard] of Object.entries({
  'an Error': failing(() => new RangeError('too far')),
  'a string': failing(() => 'too far'),
  'an object': failing(() => ({ message: 'too far' })),
}))
  test(`a guard that throws ${name} fails alike, whether its branch is new or known`, () => {
    for (const [config, before] of [
      [{ on: { ask: { guard, actions: note('asked') } } }, []],
      [{ on: { ask: { guard, actions: note('asked') } } }, ['ask']],
      [{ on: { ask: { guard: not(guard as never), actions: note('asked') } } }, ['ask']],
      [{ always: { guard, actions: note('asked') }, on: { ask: { actions: add(0) } } }, ['ask']],
    ] as const) {
      const counting = { ...config, on: { ...config.on, add: { actions: add(1) } } }
      const { status, error } = lastStepOf(counting, [...before, 'add', 'ask'])
      assert.equal(status, 'error')
      assert.match(inspect(error), /too far|Unable to evaluate guard/)
    }
  })

for (const [name, states] of Object.entries({
  'eventless transitions': { a: { always: 'b' }, b: { always: 'a' } },
  'an eventless assignment': { a: { always: { actions: add(1) } } },
  'raised events': { a: { entry: raise({ type: 'again' }), on: { again: { target: 'a', reenter: true } } } },
}))
  test(`a compiled step ends although it loops through ${name}`, () => {
    const { error } = lastStepOf({ initial: 'idle', states: { idle: { on: { go: 'a' } }, ...states } }, ['go'])
    assert.ok(isEndlessStep(error), String(error))
  })

test('an eventless transition repeats while it enqueues a change, although it did not in an earlier step', () => {
  const drain = enqueueActions(({ context, enqueue }) => {
    if (context.count > 0) enqueue.assign({ count: context.count - 1 })
  })
  const machine = { on: { none: { actions: add(0) }, three: { actions: add(3) } }, always: { actions: drain } }
  assertLikeActor(machine, ['none', 'three', 'none', 'three'])
})

test('an outer enqueue that is called inside an inner enqueueActions adds to the outer list', () => {
  const outer = enqueueActions(({ enqueue }) => {
    enqueue(
      enqueueActions((inner) => {
        enqueue(note('outer, late') as never)
        enqueue(send('p1', { type: 'outer' }))
        inner.enqueue(note('inner') as never)
        inner.enqueue(send('p1', { type: 'inner' }))
      }),
    )
    enqueue(note('outer') as never)
  })
  assertLikeActor({ on: { go: { actions: outer } } }, ['go', 'go'])
})

test('configurations that differ only in their history have different steps', () => {
  const on = {
    initial: 'a',
    on: { leave: 'off' },
    states: { a: { on: { turn: 'b' } }, b: {}, last: { type: 'history' } },
  }
  const machine = { initial: 'on', states: { on, off: { on: { back: 'on.last' } } } }
  assertLikeActor(machine, ['leave', 'back', 'turn', 'leave', 'back'])
})

test('a final state raises its event after those of its entry', () => {
  const end = { type: 'final', entry: [raise({ type: 'first' }), raise({ type: 'second' })] }
  const job = { initial: 'a', onDone: { actions: note('done') }, states: { a: { on: { go: 'end' } }, end } }
  const on = { first: { actions: note('first') }, second: { actions: note('second') } }
  assertLikeActor({ initial: 'job', on, states: { job } }, ['go'])
})

test('an assignment sees the context from before all of its fields', () => {
  const swap = assign({ count: ({ context }) => context.log.length + 1, log: ({ context }) => [context.count] })
  assertLikeActor({ on: { go: { actions: swap } } }, ['go', 'go', 'go'])
})

test('an action that a compiled step has made still works after that step', () => {
  // A check would refuse a variable that a step changes.
  const kept = hiddenField<unknown[]>()
  const make = enqueueActions(() => {
    kept.set(kept, [send('p1', { type: 'one' }), broadcast({ type: 'all' }, { to: 'p' }), invoke('read')])
  })
  compiled(() => stepsOf({ on: { go: { actions: make } } }, ['go']))
  const config = { on: { go: { actions: kept.get(kept) } } }

  const { sent, observed } = lastStepOf(config, ['go'])
  assert.deepEqual(sent, [{ type: 'one' }, { type: 'all' }, { type: 'all' }])
  assert.deepEqual(observed, [{ type: 'invoke', operation: 'read' }])

  const peer = fromTransition((heard: string[], { type }: AnyEventObject) => [...heard, type], [])
  const parent = createActor(peer, { systemId: 'p1' }).start()
  const actor = createActor(machineOf(config), { parent, systemId: 'm1' })
  const emitted: unknown[] = []
  actor.on('invoke', (event: unknown) => emitted.push(event))
  actor.start().send({ type: 'go' })
  assert.deepEqual([parent.getSnapshot().context, emitted], [['one', 'all'], observed])
})
