/** Compares a check on many machines with that of one machine, on a random protocol. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { propertiesOf } from '../../../../server/engine/properties/index.js'
import type { Limits } from '../../../../server/engine/search/limits.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../oracles/reference/replay.js'
import { assertSame, NearMachines } from './nearMachines.js'

const randomCase = fc.record({
  spec: protocolSpec,
  inFlight: fc.constantFrom(2, 3, 4),
  states: fc.constantFrom(100, 300, 1500),
  complete: fc.boolean(),
  partitions: fc.constantFrom(1, 2, 3, 5),
})

/**
 * @param changed changes the random protocol
 * @returns the number of states; `undefined` if both refuse the protocol, or if a cluster cannot hold it
 * @throws AssertionError if the two disagree
 */
export async function compareOn(
  seed: number,
  changed = (protocol: Protocol, _limits: Limits) => protocol,
): Promise<number | undefined> {
  const [{ spec, inFlight, states, complete, partitions }] = await fc.sample(randomCase, { seed, numRuns: 1 })
  const machines = new NearMachines()
  try {
    const random = protocolOf({ ...spec, condition: undefined, capacity: undefined })
    if (pure(() => new Model(random)).relative) return undefined
    const whole = changed(random, { inFlight, states, depth: 25 })
    const only = withoutPaths(pure(() => new Model(whole)))
    const protocol = only.length > 0 ? whole : { ...whole, properties: {} }
    const options = await limited(protocol, { inFlight, complete, only, threads: 1 }, states)
    const together = () => machines.check(protocol, { ...options, cluster: { partitions } }, { chaos: seed })
    const alone = await check(protocol, options).catch(async (error) => {
      await assert.rejects(together, ProtocolError)
      throw error
    })
    const report = await together().catch((error) => assert.fail(error.stack))
    assertSame(report, alone)
    for (const { trace } of Object.values(report.properties)) if (trace) replay(protocol, trace)
    assert.deepEqual(machines.files, [])
    return report.statistics.distinct
  } catch (error) {
    if (error instanceof ProtocolError) return undefined
    throw error
  } finally {
    machines.remove()
  }
}

function withoutPaths({ protocol, observers }: Model): string[] {
  const pending = observers.all.flatMap(({ property, mayPend }) => (mayPend ? [property] : []))
  return propertiesOf(protocol).flatMap(([name, { decidedBy }]) =>
    decidedBy === 'path' || pending.includes(name) ? [] : [name],
  )
}

/** The options, with a limit on the depth if there are more than about `states` states. */
async function limited(protocol: Protocol, options: CheckOptions, states: number): Promise<CheckOptions> {
  const report = await check(protocol, { ...options, states }).catch(() => undefined)
  if (!report) return { ...options, depth: 8 }
  const isLarge = report.limits.some(({ limit }) => limit === 'states')
  return isLarge ? { ...options, depth: Math.min(report.statistics.depth, 25) } : options
}
