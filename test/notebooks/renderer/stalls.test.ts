/** The diagram of a simulated run that stalls. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { layoutOf } from '../../../notebooks/renderer/trace/geometry/layout.js'
import { notesOf } from '../../../notebooks/renderer/trace/reading/notes.js'
import { optionsFor, viewOf } from '../../../notebooks/renderer/trace/reading/options.js'
import { readingOf } from '../../../notebooks/renderer/trace/reading/reading.js'
import { protocol } from '../../../protocols/model/index.js'
import { simulate } from '../../../server/tools/simulator/simulate.js'

test('a stall is drawn as its last progress, one round, and a folded rest', async () => {
  const machine = createMachine({
    initial: 'starting',
    states: { starting: { after: { 5: 'on' } }, on: { after: { 10: 'off' } }, off: { after: { 10: 'on' } } },
  })
  const blinking = protocol({
    name: 'blinking',
    nodes: { lamp: { machine } },
    properties: ({ eventually }) => ({ ends: eventually(() => false) }),
  })
  const trace = (await simulate(blinking, { liveness: 1000, threads: 1 })).properties.ends.causes[0]!.trace!
  const view = viewOf(readingOf(trace), optionsFor(trace))
  assert.deepEqual(
    view.slots.map(({ kind }) => kind),
    ['step', 'step', 'step', 'step', 'folded'],
  )
  assert.ok(notesOf(trace, 1, 'lamp1').some(({ text }) => text === 'last progress'))
  const { loop } = layoutOf(trace, { width: 800 }, (text) => 7 * text.length, view)
  assert.deepEqual([loop!.to, loop!.text], [1, 'repeats until the end'])
})
