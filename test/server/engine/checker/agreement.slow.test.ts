/**
 * Compares the checker with the slow reference search on random protocols. Both must count the same states and give the
 * same verdicts, and the reference must be able to replay the traces. `npm run fuzz` tries more protocols.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { check } from '../../../../server/engine/checker/check.js'
import { effort, longTest, scaledTest } from '../../../effort.js'
import { agree, countedByCheck } from '../../../oracles/reference/agreement.js'
import { type ProtocolSpec, protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { connected, withEndlessCrashes, withLosses } from '../../../oracles/reference/random/withFaults.js'
import { replay } from '../../../oracles/reference/replay.js'
import { search } from '../../../oracles/reference/search.js'
import { Counts, seedOr } from '../../../seeded.js'

const seed = seedOr(20261121)
/** Limit on the states of a protocol that the reference searches. */
const states = 100

scaledTest('the checker agrees with the reference on random protocols', async () => {
  const counts = new Counts({ compared: effort(7, 145) })
  const property = fc.property(protocolSpec, fc.constantFrom(2, 3, 4), async (spec, inFlight) => {
    const expected = await agree(protocolOf(spec), inFlight, states)
    counts.add(expected ? 'compared' : 'refused')
  })
  await counts.draw(property, { seed, verbose: fc.VerbosityLevel.None })
})

/** Its machines treat a break like the message `b`. */
function withConnections(spec: ProtocolSpec, choice: number): ProtocolSpec {
  const roles = spec.roles.map(({ machine, ...role }) => {
    const onBreak = machine.on.filter(({ on }) => on === 'b').map((each) => ({ ...each, on: 'disconnected' }))
    return { ...role, machine: { ...machine, on: [...machine.on, ...onBreak] } }
  })
  return { ...connected(spec, choice), roles, timing: undefined }
}

/** Endless crashes leave more operations open than the reference can put in order. */
const crashing = (spec: ProtocolSpec, choice: number): ProtocolSpec => ({
  ...withEndlessCrashes(spec, choice),
  properties: spec.properties.filter(({ kind }) => kind !== 'linearizable'),
})
const waiting = (spec: ProtocolSpec, choice: number): ProtocolSpec => withLosses(crashing(spec, choice), false, false)

/** Its transitions sync twice. Some then go on with an event to their own node, which syncs after their messages. */
function withSyncs(drawn: ProtocolSpec, choice: number): ProtocolSpec {
  const spec = choice % 5 === 0 ? withConnections(drawn, choice) : drawn
  const save = [{ do: 'count', by: 1 }, { do: 'add' }, { do: 'sync' }] as const
  const rest = choice % 2 === 0 ? save : ([{ do: 'sendItself', type: 'rest' }] as const)
  const roles = spec.roles.map(({ machine, ...role }) => {
    const on = machine.on.map((each) => ({ ...each, actions: [...save, ...each.actions, ...rest] }))
    const onRest = { on: 'rest', guard: undefined, target: undefined, reenter: false, actions: save }
    return { ...role, durable: ['n', 'set'], machine: { ...machine, on: [...on, onRest] } }
  })
  const crash = { max: 1, restart: true, nodes: undefined, ...spec.faults.crash }
  return { ...spec, roles, faults: { ...spec.faults, crash, storage: { sync: 'explicit', torn: choice % 3 === 0 } } }
}

const faulty = [
  ['steps with several syncs', withSyncs, 40],
  ['connections', withConnections, 57],
  ['endless crashes', crashing, 23],
  ['crashes that lose no messages', waiting, 23],
] as const

for (const [name, vary, compared] of faulty) {
  longTest(`the checker agrees with the reference on ${name}`, async () => {
    const counts = new Counts({ compared })
    const property = fc.property(protocolSpec, fc.nat(59), async (spec, choice) => {
      counts.add((await agree(protocolOf(vary(spec, choice)), 4, states)) ? 'compared' : 'refused')
    })
    await counts.draw(property, { seed, endOnFailure: true })
  })
}

scaledTest('a limit of states keeps so many, and what it finds is true', async () => {
  const property = fc.property(protocolSpec, fc.integer({ min: 1, max: 40 }), async (spec, most) => {
    const protocol = protocolOf({ ...spec, within: undefined })
    const limits = { inFlight: 3, states: most }
    const { answer } = countedByCheck(protocol, limits, search(protocol, limits))
    const report = await check(protocol, { ...limits, complete: true })
    assert.equal(report.statistics.distinct, answer.distinct)
    assert.equal(
      report.statistics.complete,
      Object.values(answer.cut).every((cut) => cut === 0),
    )
    assert.equal(
      report.limits.some(({ limit }) => limit === 'states'),
      answer.cut.states > 0,
    )
    for (const { trace, verdict, kind } of Object.values(report.properties)) {
      if (trace) replay(protocol, trace)
      else if (!report.statistics.complete) assert.equal(verdict, 'unknown', kind)
    }
  })
  await fc.assert(property, { seed, numRuns: effort(3, 50) })
})
