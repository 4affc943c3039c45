import assert from 'node:assert/strict'
import { test } from 'node:test'
import { calleeName, decidesBy, type Origin } from '../../../../server/engine/code/decisions.js'

/** @param code an object literal of functions, in which `draw()` gives the value */
const decides = (kind: Origin['kind'], code: string): boolean =>
  decidesBy(Object.values(new Function(`return {${code}}`)()), {
    kind,
    isSource: (node) => (node.type === 'CallExpression' && calleeName(node) === 'draw') || undefined,
    deciders: ['guard'],
  })

test('the order and the digits of an id decide, wherever the id has gone', () => {
  for (const code of [
    'id: () => draw(), send: ({ context }) => ({ mine: context.id }), guard: ({ event: { mine } }) => mine < other',
    'add: ({ context }) => void context.ids.push(draw()), first: ({ context }) => [...context.ids].sort()[0]',
    'make() { return draw() }, wins: (a, b) => a.localeCompare(b), guard: () => wins(make(), other)',
    'note() { table[draw()] = 1 }, first: () => Object.keys(table).sort()',
    'note: () => ({ table: { [draw()]: 1 } }), first: ({ context }) => Object.keys(context.table).sort()',
    'ids: () => [draw()], guard: ({ context }) => context.ids.some((each) => each > other)',
    'shard: () => parseInt(draw().slice(0, 2), 16)',
    'shard: () => hash(draw()) % 3',
    "guard: () => draw()[0] === 'a'",
  ])
    assert.ok(decides('unique', code), code)
})

test('an id may be copied, printed, looked up and tested for equality', () => {
  for (const code of [
    'id: () => draw(), guard: ({ context, event }) => context.id === event.id && context.term < event.term',
    'ids: () => [draw()], guard: ({ context }) => context.ids.length < 3 && !context.ids.includes(other)',
    'note() { const id = draw(); tries.set(id, 0); sums[id] = 1; return tries.get(id) < 3 && sums[id] > 0 }',
    'jobs: () => [{ id: draw(), rank: 1 }], next: ({ context }) => context.jobs.sort((a, b) => a.rank - b.rank)',
    "name() { const a = 'order-' + draw().slice(0, 8); console.log(a); return a }, guard: (a) => a > 1",
    'ids: () => [draw()], guard: ({ context }) => context.ids.filter((each) => each !== other).length > 1',
  ])
    assert.ok(!decides('unique', code), code)
})

test('every test of another value or of its parts decides, but storing and showing it does not', () => {
  for (const code of [
    'n: () => draw() * 2, guard: ({ context, event }) => context.n === event.n',
    'error: () => draw(), guard: ({ context }) => context.error.isRetryable',
    "lost: () => draw().message.includes('conflict')",
    'lost: () => draw() instanceof HttpError',
    'note() { const { status } = draw(); switch (status) {} }',
    'guard: () => isTimeout(draw())',
  ])
    assert.ok(decides('any', code), code)
  for (const code of [
    'error: () => draw(), guard: ({ context }) => context.error !== null && context.error',
    'error() { const e = draw(); return e instanceof Error ? e.message : String(e) }, guard: ({ context }) => !context.error',
    "error: () => draw().response?.data?.message ?? 'Failed', guard: ({ context }) => context.tries < 3",
  ])
    assert.ok(!decides('any', code), code)
})
