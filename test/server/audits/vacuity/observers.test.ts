/** Monitors and histories that nothing puts to the test. */
import assert from 'node:assert/strict'
import { createMachine, emit } from 'xstate'
import { kvMap, register } from '../../../../protocols/library/index.js'
import { test } from '../../../effort.js'
import { invoking, type Kinds, linesOf, pay, vacuous } from './shop.js'

test('a monitor that has seen nothing says so', async () => {
  const watcher = createMachine({
    initial: 'fine',
    states: { fine: { on: { payed: 'bad' } }, bad: { tags: 'violation' } },
  })
  const nodes = { buyer: { machine: createMachine({ on: { pay: { actions: emit({ type: 'paid' }) } } }) } }
  const [line] = await linesOf({ nodes, properties: ({ monitor }: Kinds) => ({ safe: monitor(watcher) }) })
  assert.equal(line, `${vacuous}“payed” is never observed · did you mean “paid”?`)
})

test('an operation that never gets its result is named', async () => {
  const write = [emit({ type: 'invoke', operation: { type: 'write', value: 1 } }), emit({ type: 'respond' })]
  const actions = [...write, emit({ type: 'invoke', operation: { type: 'read' } })] as never
  const nodes = { buyer: { machine: createMachine({ on: { pay: { actions } } }) } }
  for (const kind of ['linearizable', 'sequentiallyConsistent', 'eventuallyConsistent'] as const) {
    const [line] = await linesOf({ nodes, properties: (kinds: Kinds) => ({ safe: kinds[kind](register(0)) }) })
    assert.match(line, /^\? .* · “read” never has a result$/)
  }
})

test('a monitor without a bad state, and agreement on nothing, get no tick', async () => {
  const watcher = createMachine({ initial: 'fine', states: { fine: { on: { paid: 'violation' } }, violation: {} } })
  await assert.rejects(linesOf({ properties: ({ monitor }: Kinds) => ({ safe: monitor(watcher) }) }), /cannot fail/)
  const properties = ({ converges }: Kinds) => ({
    safe: converges(({ buyer }) => buyer.map(({ context }) => context.sum)),
  })
  assert.deepEqual(await linesOf({ properties }), [`${vacuous}a condition was never true · no context has “sum”`])
})

test('a monitor must stay in a violation, and says what it has waited for in vain', async () => {
  const nodes = { buyer: { machine: createMachine({ on: { pay: { actions: emit({ type: 'paid' }) } } }) } }
  const watching = (on: object, bad: object) => {
    const watcher = createMachine({
      initial: 'fine',
      states: { fine: { on }, bad: { tags: 'violation', ...bad } },
    } as never)
    return linesOf({ nodes, properties: ({ monitor }: Kinds) => ({ safe: monitor(watcher) }) })
  }
  await assert.rejects(watching({ paid: 'bad' }, { always: 'fine' }), /leaves "bad", which is tagged violation/)
  assert.match((await watching({ paid: {}, payed: 'bad' }, {}))[0], /^\? .* · “payed” is never observed · did/)
})

test("a monitor that misses a child's skipped action says so", async () => {
  const once = createMachine({
    initial: 'none',
    states: {
      none: { on: { 'effect.charge': 'one' } },
      one: { on: { 'effect.charge': 'two' } },
      two: { tags: 'violation' },
    },
  })
  const parent = invoking({ src: createMachine({ entry: 'charge' }) }, { entry: 'charge' })
  const [line] = await linesOf({ ...parent, properties: ({ monitor }: Kinds) => ({ once: monitor(once) }) })
  assert.match(line, /· “effect.job.charge” is never observed$/)
})

test('operations that always overlap get no tick, and one that is retried is named', async () => {
  const read = emit({ type: 'invoke', operation: { type: 'read' } })
  const answer = emit({ type: 'respond', result: 0 })
  const withClient = async (config: object, count: number) => {
    const nodes = { buyer: { machine: createMachine(config as never), count } }
    return (await linesOf({ nodes, properties: ({ linearizable }: Kinds) => ({ safe: linearizable(register(0)) }) }))[0]
  }
  assert.equal(
    await withClient({ entry: read, on: { pay: { actions: [read, answer] } } }, 2),
    '✓ “safe” holds · Shop · 3 states · a retry counts as a new operation',
  )
  assert.match(await withClient({ on: { pay: { actions: [read, answer] } } }, 2), /^✓ .* states$/)
  const twice = await withClient(
    {
      entry: read,
      on: { pay: { actions: [answer, emit({ type: 'invoke', operation: { type: 'write', value: 0 } })] } },
    },
    2,
  )
  assert.match(twice, /^\? .* · no stale read could violate it/)
})

test('a monitor is unknown if it can tell the orders in which nodes emit as they start', async () => {
  const linesWith = (up: unknown) => {
    const states = { fine: { on: { up } }, seen: {}, bad: { tags: 'violation' } }
    const watcher = createMachine({ initial: 'fine', states } as never)
    const nodes = { buyer: { machine: createMachine({ entry: emit({ type: 'up' }), on: { pay: {} } }), count: 3 } }
    return linesOf({ nodes, properties: ({ monitor }: Kinds) => ({ safe: monitor(watcher) }) })
  }
  const isLast = ({ event }: { event: { from: string } }) => event.from === 'buyer3'
  assert.deepEqual(await linesWith([{ guard: isLast, target: 'bad' }, 'seen']), ['? “safe” is unknown · Shop'])
  assert.deepEqual(await linesWith('seen'), ['✓ “safe” holds · Shop · 1 state'])
})

test('a monitor that never changes keeps its tick only if it was at risk, and loses no field', async () => {
  const watching = (emitted: object, paid: object) => {
    const watcher = createMachine({
      initial: 'fine',
      states: { fine: { on: { paid } }, bad: { tags: 'violation' } },
    } as never)
    const buyer = { machine: createMachine({ on: { pay: { actions: emit({ type: 'paid', ...emitted }) } } }) }
    return linesOf({ nodes: { buyer }, properties: ({ monitor }: Kinds) => ({ safe: monitor(watcher) }) })
  }
  const fromFrozen = { guard: ({ event }: { event: { from: string } }) => event.from === 'frozen', target: 'bad' }
  assert.match((await watching({}, fromFrozen))[0], /^✓ .* states$/)
  assert.deepEqual(await watching({}, {}), [`${vacuous}its machine never changes`])
  await assert.rejects(watching({ from: 'frozen' }, fromFrozen), /replaces the field `from` of "paid"/)
})

test('a map refuses operations that it would judge wrongly', async () => {
  const doing = (operation: object, spec: object = kvMap({ a: 1 })) => {
    const actions = [emit({ type: 'invoke', operation }), emit({ type: 'respond' })] as never
    const nodes = { buyer: { machine: createMachine({ on: { pay: { actions } } }) } }
    return linesOf({ nodes, properties: ({ linearizable }: Kinds) => ({ safe: linearizable(spec as never) }) })
  }
  await assert.rejects(doing({ type: 'put', key: 'a', val: 1 }), /has no `value`/)
  await assert.rejects(doing({ type: 'put', key: { id: 1 }, value: 1 }), /must be a string/)
  const apply = (state: { a?: number }) => ({ state: { b: state.a }, result: undefined })
  await assert.rejects(doing({ type: 'rename', key: 'a', to: 'b' }, { ...kvMap({ a: 1 }), apply }), /also changes "b"/)
})

test('a history gets its tick only if a stale read would violate it', async () => {
  const write = (value: number) => [
    emit({ type: 'invoke', operation: { type: 'write', value } }),
    emit({ type: 'respond' }),
  ]
  const read = (result: number) => [
    emit({ type: 'invoke', operation: { type: 'read' } }),
    emit({ type: 'respond', result }),
  ]
  const doing = (actions: object[]) => ({ machine: createMachine({ on: { pay: { actions: actions as never } } }) })
  const lineWith = async (
    kind: 'linearizable' | 'readYourWrites' | 'monotonicReads' | 'eventuallyConsistent',
    ofBuyer: object[],
    ofShop: object[],
  ) => {
    const nodes = { buyer: doing(ofBuyer), shop: doing(ofShop) }
    const properties = (kinds: Kinds) => ({ safe: kinds[kind](register(0)) })
    return (await linesOf({ nodes, inputs: { buyer: pay, shop: pay }, properties }))[0]
  }
  const untested = `${vacuous}no stale read could violate it`
  assert.equal(await lineWith('linearizable', write(1), write(2)), untested)
  assert.equal(await lineWith('linearizable', write(0), read(0)), untested)
  for (const kind of ['readYourWrites', 'monotonicReads', 'eventuallyConsistent'] as const) {
    assert.equal(await lineWith(kind, write(1), read(0)), untested)
    assert.match(await lineWith(kind, [...write(1), ...read(1), ...read(1)], []), /^✓ .* states$/)
  }
  assert.match(await lineWith('readYourWrites', [...write(1), ...read(1)], read(0)), /^✓ .* states$/)
})
