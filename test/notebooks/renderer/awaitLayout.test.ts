import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { awaitLayout } from '../../../notebooks/renderer/awaitLayout.js'

test('a late layout replaces the fallback, and the fallback never replaces a layout', async ({ mock }) => {
  mock.timers.enable({ apis: ['setTimeout'] })
  const shown: unknown[] = []
  const show = (layout: unknown = 'fallback') => shown.push(layout)
  awaitLayout(Promise.resolve('early'), show)
  awaitLayout(Promise.resolve('unwanted'), show)()
  awaitLayout(new Promise<string>((resolve) => setTimeout(resolve, 60_000, 'late')), show)
  await setImmediate()
  mock.timers.tick(60_000)
  await setImmediate()
  assert.deepEqual(shown, ['early', 'fallback', 'late'])
})
