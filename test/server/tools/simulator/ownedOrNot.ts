/** Simulates a protocol with owned and with interned contexts. */
import assert from 'node:assert/strict'
import { type Protocol, ProtocolError, type SimulationOptions } from '../../../../protocols/model/index.js'
import { Envelopes } from '../../../../server/engine/semantics/environment/network.js'
import { Macrosteps } from '../../../../server/engine/semantics/machine/chart/macrosteps.js'
import { LocalStepper } from '../../../../server/engine/semantics/machine/localStepper.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { StepCache } from '../../../../server/tools/simulator/run/memory.js'
import { owning } from '../../../oracles/laws/simulations/owning.js'

export async function outcomeOf(model: Protocol, options: SimulationOptions) {
  try {
    const { statistics: _, ...report } = await simulate(model, { threads: 1, shrink: 0, shortest: 0, ...options })
    return { report }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error
    return { refusal: error.message }
  }
}

type Method = (...args: unknown[]) => unknown

/** The methods whose calls show which ways a simulation has taken. */
const watched = {
  ownedSteps: [LocalStepper.prototype, 'stepInPlace'],
  compiledSteps: [Macrosteps.prototype, 'take'],
  passingMessages: [Envelopes.prototype, 'pass'],
  renewals: [StepCache.prototype, 'renewed'],
} as unknown as Record<
  'ownedSteps' | 'compiledSteps' | 'passingMessages' | 'renewals',
  [Record<string, Method>, string]
>

/** Counts the calls that have a result. A mock would keep the arguments and the stack of each. */
async function counting<T>(compilesAfter: number, work: () => Promise<T>) {
  const counts = { ownedSteps: 0, compiledSteps: 0, passingMessages: 0, renewals: 0 }
  const before = Macrosteps.compilesAfter
  const restorers = Object.entries(watched).map(([count, [owner, name]]) => {
    const method = owner[name]
    owner[name] = function (...args) {
      const result = method.apply(this, args)
      if (result !== undefined) counts[count as keyof typeof counts]++
      return result
    }
    return () => (owner[name] = method)
  })
  Macrosteps.compilesAfter = compilesAfter
  try {
    return { ...(await work()), ...counts }
  } finally {
    Macrosteps.compilesAfter = before
    for (const restore of restorers) restore()
  }
}

/** Asserts that interned steps of XState agree with owned steps of the compiled chart. */
export async function compared(model: Protocol, options: SimulationOptions, label?: string) {
  const interned = await counting(Number.POSITIVE_INFINITY, () => owning('never', () => outcomeOf(model, options)))
  const owned = await counting(0, () => owning('soon', () => outcomeOf(model, options)))
  assert.equal(interned.ownedSteps + interned.compiledSteps, 0)
  assert.deepEqual([owned.report, owned.refusal], [interned.report, interned.refusal], label)
  return { ...owned, wasOwned: owned.ownedSteps > 0 }
}
