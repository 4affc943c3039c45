/**
 * The law of steered runs, on random protocols and clicks: going back shows the same past, and `simulate` repeats the
 * run exactly. If the view says that the model declares all of it, a check denies none of its violations.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../protocols/model/index.js'
import { fromJson } from '../../../../server/common/util/json.js'
import { Random } from '../../../../server/engine/search/index.js'
import { liveRunOf, simulate } from '../../../../server/tools/simulator/index.js'
import { effort, scaledTest } from '../../../effort.js'
import { seedOr } from '../../../seeded.js'
import { withHeartbeat } from '../../../server/tools/simulator/heartbeat.js'
import { protocolSpec, variedBy } from '../random/drawProtocols.js'
import { protocolOf } from '../random/protocols.js'
import { declaredWorld, forSimulation } from '../runsAreRuns.js'
import { clicked, frameAt } from '../support/clicks.js'
import { checked, deniesRun, unlessRefused } from '../support/law.js'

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
  for (const [seed, drawn] of (await fc.sample(protocolSpec, { seed: seedOr(1), numRuns: count })).entries()) {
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
