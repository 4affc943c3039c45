/**
 * The law of steered runs, on random protocols and clicks: going back shows the same past, and `simulate` repeats the
 * run exactly. If the view says that the model declares all of it, a check denies none of its violations.
 */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { offersOf } from '../../../../notebooks/renderer/scenes/interventions.js'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Frame } from '../../../../server/common/wire/simulation/frame.js'
import type { Intervention } from '../../../../server/common/wire/simulation/playback.js'
import { fromJson } from '../../../../server/common/wire/text/json.js'
import { Random } from '../../../../server/engine/search/index.js'
import { type LiveRun, liveRunOf, playbackOf, simulate } from '../../../../server/tools/simulator/index.js'
import { effort, scaledTest } from '../../../effort.js'
import { seedOr } from '../../../seeded.js'
import { withHeartbeat } from '../../../server/tools/simulator/heartbeat.js'
import { protocolSpec, variedBy } from '../random/drawProtocols.js'
import { protocolOf } from '../random/protocols.js'
import { declaredWorld, forSimulation } from '../runsAreRuns.js'
import { checked, deniesRun, unlessRefused } from '../support/law.js'

/** Asks until the kernel has caught up, as the view does. */
function frameAt(live: LiveRun, at: number, interventions: readonly Intervention[]): Frame {
  for (;;) {
    const frame = live.show({ at, interventions })
    if (frame.next === undefined || frame.next > at) return frame
  }
}

/** Waits, goes back, and takes what the menus offer. */
function clicked(live: LiveRun, random: Random) {
  const { cast, pace } = playbackOf(live, '')
  const seen = new Map<number, Frame>()
  let [at, interventions]: [number, readonly Intervention[]] = [0, []]
  for (let click = 0; click < 8; click++) {
    at = Math.max(0, at + random.below(24) - 6)
    const frame = frameAt(live, at, interventions)
    const targets = [...cast.nodes.keys(), ...frame.messages.map(({ id }) => id)]
    const offers = offersOf(cast, pace, frame, at, targets[random.below(targets.length)])
    if (offers.length === 0) continue
    const answer = live.intervene({ at, interventions, fault: offers[random.below(offers.length)].fault })
    ;({ at, interventions } = answer)
    for (const time of seen.keys()) if (time >= at - 0.001) seen.delete(time)
    seen.set(at, answer.frame)
  }
  return { at: at + 30, interventions, seen }
}

async function steered(model: Protocol, world: object, seed: number) {
  const live = liveRunOf(model, world)
  const { at, interventions, seen } = clicked(live, new Random(seed))
  const last = frameAt(live, at, interventions)
  const kept = fromJson(live.keep({ at, interventions })) as object
  for (const [time, frame] of seen) assert.equal(frameAt(live, time, interventions).hash, frame.hash, `seed ${seed}`)
  const { run } = await simulate(model, { ...world, ...kept, threads: 1, shrink: 0, shortest: 0 })
  assert.equal(run.hash, last.hash, `seed ${seed}`)
  return { last, interventions }
}

scaledTest('a steered run can be gone back in, and simulate repeats it', async () => {
  const count = effort(40, 1000)
  const kinds = new Set<string>()
  for (const [seed, drawn] of fc.sample(protocolSpec, { seed: seedOr(1), numRuns: count }).entries()) {
    const plain = forSimulation(variedBy(seed, drawn))
    const spec = seed % 2 ? withHeartbeat(plain) : plain
    const { network } = declaredWorld(spec, seed)
    const model = protocolOf(spec)
    const found = await unlessRefused(() => steered(model, { seed, network: { ...network, duplication: 0 } }, seed))
    if (!found) continue
    for (const { fault } of found.interventions) kinds.add(fault)
    const { excesses = [], violations = [] } = found.last
    if (spec !== plain || excesses.length > 0 || violations.length === 0) continue
    const report = await checked(model)
    for (const { property } of report?.statistics.complete ? violations : [])
      assert.ok(!deniesRun(report!.properties[property] ?? {}), `seed ${seed}: a check denies "${property}"`)
  }
  for (const kind of ['crash', 'restart', 'cut', 'fire', 'lose', 'delay', 'input']) assert.ok(kinds.has(kind), kind)
})
