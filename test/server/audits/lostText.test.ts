import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { check, protocol } from '../../../server/api.js'

// biome-ignore lint/suspicious/noExplicitAny: these properties are written as in a cell without types
type Any = any

const machine = createMachine({
  context: { items: new Set<string>(), table: {}, count: 0 },
  on: { add: { actions: assign({ items: () => new Set(['tea']), table: () => ({ tea: 1 }), count: 1 }) } },
})

const contextsOf = ({ n }: Any): Any[] => n.map(({ context }: Any) => context)

async function verdictOf(make: (kinds: Any) => Any): Promise<string> {
  const model = protocol({
    name: 'Texts',
    nodes: { n: { machine, count: 2 } },
    inputs: { n: [{ event: { type: 'add' }, max: 2 }] },
    properties: (kinds) => ({ agree: make(kinds) }),
  })
  return (await check(model, { threads: 1 })).verdict
}

const always = (holds: (a: Any, b: Any) => boolean) =>
  verdictOf((kinds) => kinds.always((state: Any) => holds(contextsOf(state)[0], contextsOf(state)[1])))

test('a property that compares texts without their content is refused, however it makes them', async () => {
  const textOf = (value: unknown) => JSON.stringify(value, null, 2)
  for (const holds of [
    (a: Any, b: Any) => textOf({ all: [a.items] }) === textOf({ all: [b.items] }),
    (a: Any, b: Any) => new Set([a.items, b.items].map(textOf)).size === 1,
    (a: Any, b: Any) => `${a.table}` === b.table.toString(),
    (a: Any, b: Any) => [a.table].join() === [b.table].join(),
  ])
    await assert.rejects(always(holds), /"agree" compares values as text/, String(holds))
  const values = (state: Any) => contextsOf(state).map(({ items }) => textOf(items))
  await assert.rejects(
    verdictOf(({ converges }) => converges(values)),
    /compares values as text/,
  )
})

test('such a text may be made, if the result does not depend on it', async () => {
  const tagOf = (value: unknown) => Object.prototype.toString.call(value)
  const listed = (value: unknown) => JSON.stringify(value, (_, part) => (part instanceof Set ? [...part] : part))
  for (const holds of [
    (a: Any) => JSON.parse(JSON.stringify(a)).count === a.items.size,
    (a: Any, b: Any) => tagOf(a.table) === tagOf(b.table),
    (a: Any, b: Any) => (listed(a.items) === listed(b.items)) === (a.count === b.count),
    (a: Any) => Object.entries({ b: a.table, a: a.table }).sort()[0][0] === 'a',
  ])
    assert.equal(await always(holds), 'holds', String(holds))
})

test('a counterexample stands, whatever else the texts have lost', async () => {
  assert.equal(await always((a, b) => JSON.stringify(a) === JSON.stringify(b)), 'violated')
})
