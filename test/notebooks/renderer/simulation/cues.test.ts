/** Where the playback of a run starts. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cuesOf, startOf } from '../../../../notebooks/renderer/scenes/cues.js'
import type { Scene } from '../../../../server/common/report/simulation/scene.js'

/** A message of 8 ms is sent at each interval, so one second of playback shows 10 ms. */
const sceneOf = (from: number, to: number, interval: number, changes: Scene['changes'] = []): Scene => ({
  ...{ title: '', from, to, changes, nodes: ['a1', 'b1'], states: ['up', 'down'], start: [0, 0] },
  ...{ types: ['ping'], faults: [] },
  messages: Array.from({ length: (to - from) / interval }, (_, i) => {
    const sent = from + i * interval
    return [0, 0, 1, sent, sent + 8, 0] as const
  }),
})
const crash = { fault: 'crash', text: 'a1 is down', nodes: ['a1'], from: 2000, to: 3000 }
const violation = { property: 'safe', at: 4000, text: '' }
const reactions: Scene['changes'] = [
  [2000, 0, 1],
  [2150, 1, 1],
]

test('the playback starts shortly before the first fault, or else before the violation', () => {
  const scenes = [sceneOf(0, 1000, 100), sceneOf(1500, 2500, 100, reactions), sceneOf(3000, 4000, 100)]
  const cues = cuesOf({ scenes, faults: [{ ...crash, from: 3500 }, crash], violations: [violation], time: 4000 })
  assert.deepEqual(
    cues.map((cue) => [cue.kind, startOf(cue).time]),
    [
      ['fault', 1980],
      ['violation', 3980],
      ['beginning', 0],
    ],
  )
  assert.equal(cuesOf({ scenes, faults: [], violations: [violation], time: 4000 })[0].kind, 'violation')
  assert.deepEqual(
    cuesOf({ scenes, faults: [], violations: [], time: 4000 }).map(({ kind }) => kind),
    ['beginning', 'end'],
  )
})

test('a short run has one scene for all its moments', () => {
  const cues = cuesOf({ scenes: [sceneOf(0, 4000, 100)], faults: [crash], violations: [violation], time: 4000 })
  assert.deepEqual(
    cues.map((cue) => startOf(cue).time),
    [1980, 3980, 0],
  )
})

test('under a load that never pauses, the playback is faster, so that the reaction comes soon', () => {
  const [cue] = cuesOf({ scenes: [sceneOf(1500, 2500, 4, reactions)], faults: [crash], violations: [], time: 4000 })
  assert.deepEqual(startOf(cue), { time: 1900, speed: 5 })
})
