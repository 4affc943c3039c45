/** Law 3: every simulated run, and every run of plain XState actors, is a run of the check. */
import assert from 'node:assert/strict'
import { nodesOf, type SimulationOptions, type TimedFault, uniform } from '../../../protocols/model/index.js'
import { inTask } from '../../../server/engine/confinement/index.js'
import { Random } from '../../../server/engine/search/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'
import { protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf, withActorOptions } from './random/protocols.js'
import { forActors, runOfActors } from './support/actors.js'
import { checked, deniesRun, type Law, type Trial, unlessRefused } from './support/law.js'
import { aimedAt, missingFrom, watched } from './support/probes.js'

/** A scenario with no more than the protocol declares. */
export function declaredWorld(spec: ProtocolSpec, seed: number): SimulationOptions {
  const { network, timing, faults, membership } = spec
  const random = new Random(seed)
  const nodes = nodesOf(protocolOf(spec))
  const among = (names?: readonly string[]) =>
    nodes.filter(({ id, role }) => !names || names.includes(id) || names.includes(role)).map(({ id }) => id)
  const honest = (id: string) => !(faults.byzantine && among(faults.byzantine.nodes).includes(id))
  const timeline: TimedFault[] = []
  const [at, lasts] = [1 + random.below(40), 1 + random.below(40)]
  const victims = among(faults.crash?.nodes).filter(honest)
  if (faults.crash && !membership && victims.length > 0) {
    const node = victims[random.below(victims.length)]!
    const isMidStep = faults.crash.midStep && random.below(3) > 0
    timeline.push({
      at,
      fault: 'crash',
      node,
      ...(isMidStep && { at: at * random.below(2), afterSends: random.below(3) }),
    })
    if (faults.crash.restart !== false) timeline.push({ at: at + lasts, fault: 'restart', node })
  }
  const [from, to] = among(faults.partition?.nodes)
  if (to && [faults.partition?.shape].flat().includes('one-way')) {
    timeline.push(
      { at: lasts, fault: 'cut', id: 'cut', links: [[from!, to]] },
      { at: at + lasts, fault: 'mend', id: 'cut' },
    )
  }
  const delta = timing.kind === 'asynchronous' ? 40 : timing.delta
  const breaksAnywhere = network.connections?.breaks === 'unbounded' && !network.connections.between && !network.links
  // Copies of answers multiply.
  const duration = network.duplication === 'unbounded' ? 8 * delta : 1500
  return {
    ...{ seed, runs: 4, duration, threads: 1, shrink: 0, shortest: 0, stop: false, metrics: false },
    timeline: timeline.sort((one, other) => one.at - other.at),
    network: {
      // Equal latencies make ties.
      latency: random.below(3) === 0 ? delta : uniform(1, delta),
      loss: network.loss === 'unbounded' || breaksAnywhere ? 0.2 : 0,
      duplication: network.duplication === 'unbounded' ? 0.2 : 0,
    },
    ...(faults.byzantine && faults.byzantine.max === undefined && { chaos: { lie: { every: 25 } } }),
  }
}

/** Asserts that a check does not deny a state which a run has been in. */
async function assertReachable(summary: string | undefined, spec: ProtocolSpec, by: string): Promise<void> {
  if (summary === undefined) return
  const report = await checked(protocolOf({ ...spec, properties: [aimedAt('always', [summary])] }))
  assert.notEqual(report?.verdict, 'holds', `${by} reached ${summary}, but the check does not`)
}

/** Simulations know no bounds, and do not merge equal messages as a set does. */
export function forSimulation(spec: ProtocolSpec): ProtocolSpec {
  const { growing, network, fuel } = spec
  return {
    ...spec,
    within: undefined,
    timers: undefined,
    growing: growing && { keys: ['data'] },
    fuel: network.duplication === 'unbounded' ? (fuel ?? 2) : fuel,
  }
}

async function simulated(trial: Trial): Promise<string | undefined> {
  const spec = forSimulation(trial.spec)
  const [inCheck, inRuns] = [watched(spec), watched(spec)]
  const report = await checked(inCheck.protocol)
  if (!report?.statistics.complete) return undefined
  const simulation = await unlessRefused(() => simulate(inRuns.protocol, declaredWorld(spec, trial.choice)))
  if (!simulation) return undefined
  for (const [name, { judgement, text }] of Object.entries(simulation.properties)) {
    const verdict = report.properties[name]!
    const isShown = judgement === 'violated' || judgement === 'reached'
    assert.ok(!(isShown && deniesRun(verdict)), `"${name}" ${verdict.verdict}, but a simulation says: ${text}`)
  }
  for (const standIn of ['"absent"', 'browser storage']) {
    const isIn = (texts: readonly string[]) => texts.some((text) => text.includes(standIn))
    assert.ok(!isIn(simulation.world) || isIn(report.assumptions), `only a simulation states ${standIn}`)
  }
  await assertReachable(missingFrom(inCheck.seen, inRuns.seen), spec, 'a simulation')
  return 'a simulation'
}

async function ofActors(trial: Trial): Promise<string | undefined> {
  const spec = forActors(trial.spec)
  // A database whose calls may fail refuses the unordered network of plain actors.
  const { protocol, seen } = (await unlessRefused(async () => watched({ ...spec, properties: [] }))) ?? {}
  if (!protocol || !seen || !(await checked(protocol))?.statistics.complete) return undefined
  const summaries = await inTask(() => [0, 1, 2].flatMap((run) => runOfActors(spec, trial.choice + run, 20)))
  await assertReachable(missingFrom(seen, new Set(summaries)), spec, 'plain actors')
  return 'plain actors'
}

export const runsAreRuns: Law = {
  // Runs know no bound on spawned actors. No random machine exceeds the default.
  protocols: protocolSpec.map((spec) =>
    withActorOptions(spec, (actor) => (actor.in === 'spawned' ? { max: undefined } : {})),
  ),
  verify: (trial) =>
    trial.choice % 3 === 0 || trial.spec.data.holds === 'objects' ? ofActors(trial) : simulated(trial),
}
