import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { Foreground } from '../../../../server/frontends/lsp/foreground.js'

const hourMs = 3_600_000

test('background work also gives way to a run that begins while the notebook is drawn', async () => {
  const foreground = new Foreground()
  const endDrawing = foreground.begin(hourMs)
  const work = foreground.idle().then(() => 'working')
  const state = () => Promise.race([work, setImmediate('waiting')])
  foreground.begin(hourMs)
  endDrawing()
  assert.equal(await state(), 'waiting')
  foreground.endAll()
  assert.equal(await state(), 'working')
})
