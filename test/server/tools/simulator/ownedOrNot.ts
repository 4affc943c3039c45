/** Simulates a protocol with owned and with interned contexts. */
import assert from 'node:assert/strict'
import { type Protocol, ProtocolError, type SimulationOptions } from '../../../../protocols/model/index.js'
import { workDone } from '../../../../server/common/wire/workDone.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { owning } from '../../../oracles/laws/simulations/owning.js'

export async function outcomeOf(model: Protocol, options: SimulationOptions) {
  const before = workDone.xstateRuns
  try {
    const { statistics: _, ...report } = await simulate(model, { threads: 1, shrink: 0, shortest: 0, ...options })
    return { report, xstateRuns: workDone.xstateRuns - before }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error
    return { refusal: error.message, xstateRuns: 0 }
  }
}

/** Asserts that both ways agree. An interned step also runs twice, so the counts of runs tell whether a node was owned. */
export async function compared(model: Protocol, options: SimulationOptions, label?: string) {
  const interned = await owning('never', () => outcomeOf(model, options))
  const owned = await owning('soon', () => outcomeOf(model, options))
  assert.deepEqual([owned.report, owned.refusal], [interned.report, interned.refusal], label)
  return { ...owned, wasOwned: owned.xstateRuns !== interned.xstateRuns }
}
