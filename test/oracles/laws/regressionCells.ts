/**
 * A regression cell fails on the code that it was written from, if a simulation, a live run or a walk has made its trace.
 * The scenarios go beyond the declared model. The law `counterexamples` does the same for checks.
 */
import assert from 'node:assert/strict'
import {
  exponential,
  nodesOf,
  type Protocol,
  poisson,
  type SimulationOptions,
  uniform,
  workload,
} from '../../../protocols/model/index.js'
import { tracesOfReport } from '../../../server/common/editor/outputTraces.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { fromJson } from '../../../server/common/util/json.js'
import { inTask } from '../../../server/engine/confinement/index.js'
import { Random } from '../../../server/engine/search/index.js'
import { Walk } from '../../../server/tools/explorer/walk.js'
import { liveRunOf, simulate } from '../../../server/tools/simulator/index.js'
import { protocolSpec } from './random/drawProtocols.js'
import { inputTypes } from './random/machines.js'
import { oddValues } from './random/oddValues.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { cellOf, runCell } from './support/cells.js'
import { clicked } from './support/clicks.js'
import { type Law, unlessRefused } from './support/law.js'
import { aimedAt, watched } from './support/probes.js'

/** Faults and requests that the protocol need not declare. */
function wildWorld(spec: ProtocolSpec, seed: number): SimulationOptions {
  const random = new Random(seed)
  const maybe = <T>(part: T) => (random.below(3) === 0 ? part : undefined)
  const [every, lasts] = [exponential(60), uniform(1, 40)]
  const [{ id }] = nodesOf(protocolOf(spec))
  const event = ({ chance, number }: { chance: number; number: number }) => ({
    type: inputTypes[number % inputTypes.length],
    payload: oddValues[Math.floor(chance * oddValues.length)],
  })
  return {
    ...{ seed, duration: 150, liveness: maybe(60), shrink: maybe(0) ?? 5000, shortest: maybe(100) ?? 0 },
    network: { latency: uniform(1, 30), loss: maybe(0.2), duplication: maybe(0.1) },
    chaos: {
      crash: maybe({ every, down: maybe(undefined) ?? lasts }),
      partition: maybe({ every, lasts }),
      oneWay: maybe({ every, lasts }),
      slow: maybe({ every, lasts, factor: 3 }),
      reordering: maybe(0.2),
      syncLoss: maybe(0.5),
      lie: spec.faults.byzantine && { every },
    },
    workload: maybe(workload.open({ to: id, arrivals: poisson(40), event, until: 100 })),
  }
}

const quickly = { threads: 1, stop: false, metrics: false }

async function simulated(model: Protocol, options: SimulationOptions): Promise<Trace[]> {
  return tracesOfReport(await simulate(model, options)).map(({ trace }) => trace)
}

/** The options of the cell that keeps a live run. */
function steered(model: Protocol, { seed, network }: SimulationOptions): SimulationOptions {
  const live = liveRunOf(model, { seed, network })
  return {
    seed,
    network,
    shrink: 5000,
    shortest: 0,
    ...(fromJson(live.keep(clicked(live, new Random(seed!)))) as object),
  }
}

function walked(model: Protocol, seed: number): Trace[] {
  const random = new Random(seed)
  const walk = new Walk(model)
  for (let step = 0; step < 12 && walk.trace().purpose !== 'violation'; step++) {
    const { length } = walk.enabled()
    if (length > 0) walk.choose(random.below(length))
  }
  return [walk.trace()]
}

async function assertKept(trace: Trace, model: Protocol, options?: SimulationOptions): Promise<void> {
  const { purpose, property, simulated } = trace
  const isViolation = purpose === 'violation'
  if (simulated === 'unreplayable') assert.throws(() => cellOf(trace), /do not repeat its run/)
  const bySteps = simulated === 'unreplayable' ? [] : [cellOf(trace)]
  for (const cell of new Set([...bySteps, ...(options && isViolation ? [cellOf(trace, true)] : [])])) {
    const { asExpected, properties } = await runCell(cell, model, options)
    const story = [cell, ...Object.values(properties).map(({ text }) => text)].join('\n')
    const { verdict, judgement } = Object(properties[property])
    if (isViolation) assert.deepEqual([asExpected, verdict ?? judgement], [false, 'violated'], story)
    else assert.equal(Object(properties['the run can be taken']).verdict, 'holds', story)
  }
}

export const regressionCells: Law = {
  protocols: protocolSpec,
  async verify({ spec, choice }) {
    const made = await unlessRefused(async () => {
      const maker = (['a simulation', 'a simulation', 'a simulation', 'a live run', 'a walk'] as const)[choice % 5]
      const tracesOf = async (model: Protocol) => {
        if (maker === 'a walk') return { traces: await inTask(() => walked(model, choice)) }
        const world = wildWorld(spec, choice)
        const options = { ...(maker === 'a live run' ? await inTask(() => steered(model, world)) : world), ...quickly }
        return { traces: await simulated(model, options), options }
      }
      // Random properties mostly fail at once or never, so one is aimed at a late state of the run.
      const { protocol, seen } = watched(spec)
      await tracesOf(protocol)
      const model = protocolOf({ ...spec, properties: [...spec.properties, aimedAt('always', [...seen].slice(-1))] })
      return { maker, model, ...(await tracesOf(model)) }
    })
    if (!made) return undefined
    for (const trace of made.traces) await assertKept(trace, made.model, made.options)
    return made.traces.some(({ purpose }) => purpose === 'violation') ? made.maker : undefined
  },
}
