/** The time of a playback, with a live run as its source. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as answered } from 'node:timers/promises'
import { createMachine } from 'xstate'
import { Playhead } from '../../../../notebooks/renderer/scenes/playhead.js'
import { recordingOf } from '../../../../notebooks/renderer/scenes/sources.js'
import { layoutOf } from '../../../../notebooks/renderer/stage/layout.js'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import { liveRunOf, playbackOf } from '../../../../server/tools/simulator/index.js'

const beating = createMachine({
  initial: 'on',
  states: { on: { after: { 100: { target: 'on', reenter: true, actions: send('watcher1', { type: 'beat' }) } } } },
})
const watching = createMachine({
  initial: 'calm',
  states: { calm: { after: { 150: 'alarmed' }, on: { beat: { target: 'calm', reenter: true } } }, alarmed: {} },
})
const model = protocol({
  name: 'A heartbeat',
  nodes: { heart: { machine: beating }, watcher: { machine: watching } },
  properties: ({ always }) => ({ calm: always(({ watcher: [node] }) => node.matches('calm')) }),
}) as unknown as Protocol

async function opened(interventions: { at: number; fault: string; node: string }[] = []) {
  const live = liveRunOf(model, { network: { latency: 8 } })
  const recording = recordingOf(playbackOf(live, ''))
  const asked: number[] = []
  const playhead = new Playhead(recording, recording.frameAt(0), 0, () => {})
  await playhead.use({
    ...recording,
    to: Number.POSITIVE_INFINITY,
    async frameAt(at, known) {
      asked.push(at)
      return live.show({ at, known, interventions })
    },
  })
  return { playhead, asked }
}

async function secondsUntil(playhead: Playhead, isThere: () => boolean): Promise<number> {
  let seconds = 0
  for (; !isThere(); seconds += 0.02) {
    playhead.pass(0.02)
    await answered()
  }
  return Math.round(10 * seconds) / 10
}

test('a timer and a message each take a time that one can follow, and only events cost a request', async () => {
  const { playhead, asked } = await opened()
  const timer = await secondsUntil(playhead, () => playhead.frame.messages.length > 0)
  const message = await secondsUntil(playhead, () => playhead.frame.messages.length === 0)
  assert.ok(timer > 1.5 && timer < 3, `${timer}`)
  assert.equal(message, 0.8)
  assert.equal(asked.length, 3)
})

test('a delayed message is not awaited at the usual pace, and one under the pointer is slow', async () => {
  const delay = { at: 101, fault: 'delay', from: 'heart1', to: 'watcher1', type: 'beat', by: 80 }
  const flightOf = async (interventions: object[], isPointing: boolean) => {
    const { playhead } = await opened(interventions as never)
    await secondsUntil(playhead, () => playhead.frame.messages.length > 0)
    playhead.isPointing = isPointing
    return secondsUntil(playhead, () => playhead.frame.messages.length === 0)
  }
  assert.ok((await flightOf([delay], false)) < 3.5)
  assert.ok((await flightOf([], true)) > 7)
})

test('steps pass over cancelled timers, in both directions', async () => {
  const { playhead } = await opened()
  const times: number[] = []
  for (const by of [1, 1, 1, -1, -1] as const) {
    await playhead.step(by)
    times.push(playhead.time)
  }
  assert.deepEqual(times, [100, 108, 200, 108, 100])
})

test('a violation stops the playback at its moment, however fast that is', async () => {
  const { playhead } = await opened([{ at: 250, fault: 'crash', node: 'heart1' }])
  playhead.change({ playing: true, speed: 250 })
  await secondsUntil(playhead, () => !playhead.playing)
  assert.equal(playhead.time, 358)
})

test('a narrow stage drops lines of its labels, and keeps all nodes inside', () => {
  const cast = { nodes: ['a', 'a', 'b', 'b', 'b'].map((role, index) => ({ id: `${role}${index}`, role })) }
  const [wide, narrow] = [860, 260].map((width) => layoutOf(cast, width, 3))
  assert.ok(wide.lines === 4 && narrow.lines < 4)
  for (const { places, radius, width, height } of [wide, narrow])
    for (const { x, y } of places) assert.ok(x >= radius && x <= width - radius && y >= radius && y <= height - radius)
})
