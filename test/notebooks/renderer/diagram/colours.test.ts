/** A state has one colour, by the order of its machine. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { laneMarksOf } from '../../../../notebooks/renderer/plots/charts/laneChart.js'
import { sceneRecording } from '../../../../notebooks/renderer/scenes/sources.js'
import { readingOf } from '../../../../notebooks/renderer/trace/reading/reading.js'
import { check, plot, protocol, simulate } from '../../../../server/api.js'
import { colours, paletteOf } from '../../../../server/common/report/chart/stateColours.js'
import { doubleVote } from '../samples/samples.js'

/** It begins in its last state and skips its first, so the order of the visits is not that of the machine. */
const lamp = createMachine({
  initial: 'off',
  states: { broken: {}, on: { initial: 'dim', states: { dim: {} } }, off: { after: { 100: 'on' } } },
})
const lamps = protocol({
  name: 'lamps',
  nodes: { lamp: { machine: lamp } },
  properties: ({ always }) => ({ dark: always((view) => view.lamp.every((node) => node.matches('off'))) }),
})

test('traces, variants, plots and scenes colour a state by its place in the machine', async () => {
  for (const variant of [lamps, lamps.with({ name: 'again' })]) {
    const { colourOf } = readingOf((await check(variant)).properties.dark.trace!)
    assert.deepEqual([colourOf('lamp1', 0), colourOf('lamp1', 1)], [2, 1])
  }
  const report = await simulate(protocol({ name: 'lamps', nodes: { lamp: { machine: lamp } } }), { duration: 1000 })
  const lanes = plot.states(report)
  assert.equal(laneMarksOf(lanes)('off').look, 'pn-c2')
  const [scene] = report.run.scenes
  const { cast, frameAt } = sceneRecording(scene)
  const [{ state }] = frameAt(scene.to).nodes
  assert.equal(paletteOf([state], cast.stateOrder).get(state), 1)
})

test('a trace that was stored without the order still tells its states apart', () => {
  const { colourOf } = readingOf(doubleVote())
  assert.deepEqual([colourOf('server1', 0), colourOf('server1', 1), colourOf('nobody', 0)], [0, 1, undefined])
})

test('states of different machines, parallel states and late states of a large machine share no colour', () => {
  const many = Array.from({ length: 30 }, (_, index) => `s${index}`)
  const order = { trip: ['reserving', 'booked'], hotel: [], door: ['a.x', 'b.y', 'b.z'], many }
  const states = [
    'running',
    'booked',
    'reserving',
    'a.x | b.y',
    'a.x | b.z',
    's0',
    's1',
    's6',
    's12',
    's18',
    's24',
    's29',
  ]
  const palette = paletteOf(states, order)
  assert.equal(new Set(palette.values()).size, colours)
  assert.deepEqual([palette.get('reserving'), palette.get('booked')], [0, 1])
  assert.deepEqual(paletteOf(states.toReversed(), order), palette)
})

test('a node that is down has the colour of no state', () => {
  const { colourOf, states } = readingOf(doubleVote())
  assert.equal(
    colourOf(
      'server2',
      states.findIndex(({ nodes }) => !nodes.server2.up),
    ),
    undefined,
  )
})
