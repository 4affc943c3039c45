/**
 * Laws 2 and 4 for the searches in the fault-free schedule: neither fails, their runs are runs of the model, and their
 * loops are fair.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { withOnlyProperties } from '../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure } from '../../../server/engine/confinement/index.js'
import { startingFrom } from '../../../server/engine/following/index.js'
import { fairnessFor, propertiesOf, propertyOf } from '../../../server/engine/properties/index.js'
import { Model } from '../../../server/engine/semantics/index.js'
import { shiftsStates } from '../../../server/strategies/bugFinding/shared.js'
import { searchAlone, searchesForBugs } from '../../server/strategies/bugFinding/deviations/alone.js'
import { assertRepeats } from '../reference/judging/risingLoops.js'
import { followed, replay } from '../reference/replay.js'
import { hideClocks } from '../reference/time/nodeClocks.js'
import { assertReplays, withTickOf } from './counterexamples.js'
import { someTrace } from './from.js'
import { electionSpec } from './random/drawElections.js'
import { livenessSpec, protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertFair } from './support/fairLoops.js'
import { assertNothingHidden, checked, type Law, unlessRefused } from './support/law.js'
import { aimedAt, loopFinders, watched } from './support/probes.js'

const work = { mishaps: 4000, runs: 14_000 }
/** While terms rise, every step is new and costs more. With less work, no search gets to a loop. */
const workForRisingTerms = 40_000
const maxSearches = 3

/** What a trial has compared, the rarest first. */
const shapes = {
  'a pile': ({ deadLetters }: Trace) => deadLetters,
  'rising counters': ({ raised }: Trace) => raised,
  'a loop': ({ loop, steps }: Trace) => loop !== undefined && loop < steps.length,
  'a dead end': ({ loop }: Trace) => loop !== undefined,
  'a run': () => true,
}

/** The reference replaces nothing: it makes real random ids, and runs the effects that a check skips. */
const isKnownToReference = ({
  handler,
  roles,
  faults,
  usesStorage,
  usesApplication,
  writes,
  data,
}: ProtocolSpec): boolean =>
  !(handler || faults.crash?.midStep || usesStorage || usesApplication || writes || data.holds === 'ids') &&
  roles.every(({ machine }) => !machine.actors && !JSON.stringify(machine).includes('"do":"track"'))

const kindsOfReference = [
  ...['always', 'step', 'quiescent', 'noDeadlock', 'monitor'],
  ...['eventually', 'leadsTo', 'infinitelyOften', 'stabilizes', 'settles', 'converges'],
]

async function judgeInReference(trace: Trace, spec: ProtocolSpec, searched: Protocol): Promise<void> {
  const tick = await inTask(() => pure(() => new Model(searched).clock?.tick))
  const protocol = withOnlyProperties(
    protocolOf(withTickOf({ ...trace, tick }, spec)),
    Object.keys(searched.properties),
  )
  const mayDiffer = trace.raised || trace.deadLetters || spec.data.holds === 'lease'
  try {
    if (!kindsOfReference.includes(protocol.properties[trace.property]?.kind)) followed(protocol, trace)
    else if (trace.loop !== undefined && mayDiffer) assertRepeats(protocol, trace, ['\\w+'])
    else replay(protocol, trace)
  } finally {
    hideClocks()
  }
}

async function judge(trace: Trace, spec: ProtocolSpec, protocol: Protocol): Promise<void> {
  if (trace.loop !== undefined) assertFair(trace, spec, fairnessFor(protocol, propertyOf(protocol, trace.property)!))
  if (isKnownToReference(spec)) await judgeInReference(trace, spec, protocol)
}

/** A check drops a search that is refused. That is right only for a fault of a machine, which other searches meet too. */
async function assertModelIsAtFault(error: unknown, protocol: Protocol, plain: CheckReport): Promise<undefined> {
  if (!(error instanceof ProtocolError) || plain.statistics.complete) throw error
  if (await checked(protocol, { reductions: 'none', complete: true, states: 20_000 })) throw error
}

/** Most random properties fail in the first calm. These ask for a run through a state that is far from the start. */
async function withLateGoals(spec: ProtocolSpec, choice: number): Promise<ProtocolSpec> {
  const { protocol, seen } = watched({ ...spec, properties: [] })
  await checked(protocol, { reductions: 'none', states: 60 })
  const among = [...seen].slice(-1 - (choice % 3))
  const late = aimedAt((['always', 'quiescent', 'stabilizes', 'infinitelyOften'] as const)[choice % 4], among)
  const other = loopFinders[(choice >> 2) % loopFinders.length].claim
  const owed = { kind: 'leadsTo', claim: { not: false, of: 'summary', among }, other } as const
  return { ...spec, properties: [...spec.properties, late, owed] }
}

const allUp = { not: false, of: 'all', is: 'up' } as const
const recovers = { kind: 'infinitelyOften', claim: allUp, other: allUp } as const

/** Heartbeats pile up before a node that stays down, or a partition that stays. */
const outageSpec: fc.Arbitrary<ProtocolSpec> = fc
  .tuple(
    electionSpec,
    fc.constantFrom({ crash: { max: 1 } }, { crash: { max: 1, restart: false } }, { partition: { max: 1 } }),
    fc.constantFrom('term' as const, 'counter' as const),
  )
  .map(([spec, faults, holds]) => ({ ...spec, faults, data: { holds }, properties: [...spec.properties, recovers] }))

/** Weakly fair messages pile up at a node that crashes again and again, or that keeps them waiting. */
const starvingSpec: fc.Arbitrary<ProtocolSpec> = fc
  .tuple(electionSpec, fc.boolean(), fc.constantFrom('term' as const, 'counter' as const))
  .map(([spec, keeps, holds]) => ({
    ...spec,
    data: { holds },
    network: { ...spec.network, unhandled: keeps ? 'keep' : 'consume' },
    faults: keeps ? {} : { crash: { max: 'unbounded' as never, maxDown: 1 } },
    fairness: { restarts: 'weak' },
  }))

export const goodWeather: Law = {
  protocols: fc.oneof(
    { weight: 2, arbitrary: protocolSpec },
    { weight: 2, arbitrary: livenessSpec },
    { weight: 2, arbitrary: livenessSpec.map((spec) => ({ ...spec, fuel: undefined })) },
    { weight: 1, arbitrary: electionSpec },
    { weight: 1, arbitrary: outageSpec },
    { weight: 1, arbitrary: starvingSpec },
  ),
  async verify({ spec: drawn, choice }) {
    const spec = await withLateGoals(drawn, choice >> 4)
    const from = (choice >> 1) % 5 === 0 ? await someTrace(spec, choice >> 8) : undefined
    const protocol = protocolOf(spec)
    let names = propertiesOf(protocol).flatMap(([name, { demand, isGoal }]) =>
      demand === 'possible' || isGoal ? [] : name,
    )
    const plain = await checked(protocol, { reductions: 'none', only: names, from, states: 250 })
    if (!plain) return undefined
    const search = choice % 2 ? 'mishaps' : 'runs'
    const allowed = spec.isElection && spec.data.holds === 'term' ? workForRisingTerms : work[search]
    // A check has no random runs beside `apart`, but it has this search.
    const other = { member: 'novelty' } as const
    const options = { ...(search === 'runs' && shiftsStates(protocol) ? other : searchesForBugs[search]), seed: choice }
    const traces: Trace[] = []
    // A search ends at its first violation. Then the next one looks for the other properties.
    for (let count = 0; count < maxSearches && names.length > 0; count++) {
      const open = withOnlyProperties(protocol, names)
      const started = from ? await unlessRefused(() => inTask(() => startingFrom(open, { from }))) : open
      if (!started) return undefined
      const report = await searchAlone(started, options, allowed).catch((error) =>
        assertModelIsAtFault(error, open, plain),
      )
      if (!report) return undefined
      assertNothingHidden(report, plain, `in the plain search, unlike with ${search}`)
      for (const name of names) assert.notEqual(report.properties[name].verdict, 'holds')
      const found = names.flatMap((name) => report.properties[name].trace ?? [])
      for (const trace of found) await judge(trace, spec, open)
      traces.push(...found)
      if (found.length === 0) break
      names = names.filter((name) => !report.properties[name].trace)
    }
    if (traces.length === 0) return 'no violation'
    const [shape, fits] = Object.entries(shapes).find(([, fits]) => traces.some(fits))!
    // This takes four more checks, so only the rarest trace gets it.
    return assertReplays(traces.findLast(fits)!, protocol).then(
      () => shape,
      (error) => assertModelIsAtFault(error, protocol, plain),
    )
  },
}
