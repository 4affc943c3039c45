import assert from 'node:assert/strict'
import { test } from 'node:test'
import { calleeName, decidesBy, type Origin } from '../../../../server/engine/code/decisions.js'

/** @param code an object literal of functions, in which `draw()` gives the value */
function decides(kind: Origin['kind'], code: string): boolean {
  const functions = new Function(`return {${code}}`)()
  return decidesBy(Object.values(functions), {
    kind,
    isSource: (node) => (node.type === 'CallExpression' && calleeName(node) === 'draw') || undefined,
    deciders: new Set([functions.guard]),
    fields: new Map(),
  })
}

test('every test of a value or of its parts decides, but storing and showing it does not', () => {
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
