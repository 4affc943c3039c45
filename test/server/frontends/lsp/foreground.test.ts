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
  assert.equal(await work, 'working')
})

test('after an edit, the types come first, then the verdict, then all other work', async () => {
  const foreground = new Foreground()
  const [endTypes, endVerdict] = [foreground.begin(hourMs, 'types'), foreground.begin(hourMs, 'verdict')]
  const begun: string[] = []
  const work = (['background', 'verdict', 'types'] as const).map((stage) =>
    foreground.idle(stage).then(() => begun.push(stage)),
  )
  await setImmediate()
  assert.deepEqual(begun, ['types'])
  endTypes()
  await setImmediate()
  assert.deepEqual(begun, ['types', 'verdict'])
  endVerdict()
  await Promise.all(work)
})
