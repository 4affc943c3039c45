/** Law 2 for the scheduler: with thresholds so small that all strategies take turns, a check agrees with the plain search. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { CheckReport } from '../../../server/common/report/report.js'
import { type Thresholds, thresholds } from '../../../server/engine/checker/attempts/thresholds.js'
import { warmUpLimits } from '../../../server/strategies/macroSteps/warmUpWalks.js'
import { checkAt, randomSearches } from '../../server/engine/checker/withThresholds.js'
import { withEagerCaches } from '../../server/engine/search/eagerCaches.js'
import { assertRepeats } from '../reference/judging/risingLoops.js'
import { withTickOf } from './counterexamples.js'
import { electionSpec } from './random/drawElections.js'
import { drivenSpec, protocolSpec } from './random/drawProtocols.js'
import { kinds } from './random/properties.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { withSlip } from './random/slips.js'
import { assertNoNewTick, assertSameVerdicts, checked, type Law, limits, unlessRefused } from './support/law.js'
import { aimedAt, watched } from './support/probes.js'

/** With the smallest portion, each turn is as short as it can be. With the largest, the provers go first. */
const portions = [1, 30, 1000]

function thresholdsOf(choice: number): Thresholds {
  const unit = 1 + (choice % 2)
  const [first, few, some, many] = [1, 2, 3, 4].map((factor) => factor * unit)
  // From `large` on, partial order and symmetry are tried, which often leave nothing to the others.
  const large = (choice >> 1) % 3 === 0 ? 8 * unit : limits.states
  const portion = portions[(choice >> 4) % portions.length]
  // Without the strategies that mostly decide first, the others get further.
  const idle = (choice >> 7) % 3 === 0 ? ['macroSteps', 'deadMessages', ...randomSearches, 'mishaps'] : []
  const sizes = { first, few, some, many, large, portion, waitsForProvers: portion === portions.at(-1) ? 1 : 0 }
  return { ...thresholds, ...sizes, renamings: 2, weighsSavings: false, idle }
}

/** Half of the protocols allow every strategy. */
const usual = fc.oneof(
  protocolSpec,
  protocolSpec
    .filter(({ timing, capacity, network }) => timing.kind === 'asynchronous' && !capacity && !network.connections)
    .map((spec): ProtocolSpec => ({ ...spec, growing: undefined, network: { ...spec.network, order: 'unordered' } })),
)

async function checkScheduled(spec: ProtocolSpec, choice: number): Promise<CheckReport | undefined> {
  const { maxIdleWalks } = warmUpLimits
  warmUpLimits.maxIdleWalks = 2
  try {
    return await withEagerCaches(() => unlessRefused(() => checkAt(thresholdsOf(choice), protocolOf(spec), limits)))
  } finally {
    warmUpLimits.maxIdleWalks = maxIdleWalks
  }
}

/** Random invariants mostly fail at once. So one is added that holds, or that fails only in the last state that is seen. */
async function withLateVerdict(spec: ProtocolSpec, choice: number): Promise<ProtocolSpec | undefined> {
  const { protocol, seen } = watched({ ...spec, properties: [] })
  if (!(await checked(protocol, { reductions: 'none' }))) return undefined
  // A property of paths keeps the search of all states going, so that no strategy replaces it.
  const kept = spec.properties.filter(({ kind }) => choice % 8 < 2 || kinds[kind].about !== 'paths')
  return { ...spec, properties: [...kept, aimedAt('always', choice % 2 ? [...seen].slice(-1) : [])] }
}

/** The strategy whose traces are in a report. */
function deciderOf({
  statistics: { reductions = {}, complete },
  properties,
  limits,
  established,
}: CheckReport): string {
  const verdicts = Object.values(properties)
  const reduction = (['proofs', 'macroSteps', 'symmetry', 'partialOrder'] as const).find((name) => reductions[name])
  if (reduction) return reduction
  if (verdicts.some(({ anyMessages }) => anyMessages)) return 'message sets'
  if (verdicts.some(({ without }) => without)) return 'a looser model'
  if (established?.mishaps !== undefined && established.randomRuns > 0) return 'both searches for bugs'
  return complete || limits.length > 0 ? 'all states' : 'runs'
}

/** The plain search cannot end. It may still find a run, and the reference repeats each loop. */
async function verifyRising(spec: ProtocolSpec): Promise<string | undefined> {
  const schedule = (own: ProtocolSpec) => checkAt({ first: 2 }, protocolOf(own), { ...limits, states: 400 })
  const scheduled = await unlessRefused(() => schedule(spec))
  if (!scheduled?.assumed?.some(({ kind }) => kind === 'probedGrowth')) return undefined
  const plain = await checked(protocolOf(spec), { reductions: 'none', states: 1500 })
  assertSameVerdicts(plain!, scheduled, 'rising counters')
  // The reference cannot change a context in place. It gets the same protocol without that, which must agree.
  const copying = { ...spec, writes: undefined }
  const judged = spec.writes ? await schedule(copying) : scheduled
  assertSameVerdicts(judged, scheduled, 'changes in place')
  for (const { trace, kind } of Object.values(judged.properties))
    if (trace?.loop !== undefined && ['eventually', 'leadsTo', 'infinitelyOften'].includes(kind))
      assertRepeats(protocolOf(withTickOf(trace, copying)), trace, ['data'])
  return 'growing'
}

export const scheduler: Law = {
  protocols: fc.oneof(
    { weight: 5, arbitrary: usual },
    { weight: 1, arbitrary: electionSpec },
    { weight: 1, arbitrary: drivenSpec },
  ),
  async verify({ spec, choice }) {
    if (spec.isElection) return verifyRising(spec)
    const aimed = await withLateVerdict(withSlip(spec, choice >> 5), choice)
    const plain = aimed && (await checked(protocolOf(aimed), { reductions: 'none' }))
    if (!plain) return undefined
    const scheduled = await checkScheduled(aimed, choice >> 3)
    // A strategy may meet a fault of a machine that lies beyond the limit of the plain search.
    assert.ok(scheduled || plain.limits.length > 0, 'Only the scheduled check is refused.')
    if (!scheduled) return undefined
    const decided = assertSameVerdicts(plain, scheduled, 'tiny thresholds')
    await assertNoNewTick(protocolOf(aimed), plain, scheduled, 'tiny thresholds')
    for (const [name, { verdict }] of Object.entries(plain.properties)) {
      const { text, verdict: other } = scheduled.properties[name] ?? {}
      if (verdict !== 'unknown' && plain.limits.length === 0) assert.notEqual(other, 'unknown', `"${name}": ${text}`)
    }
    if (plain.verdict === 'violated') assert.notEqual(scheduled.verdict, 'holds')
    return decided > 0 ? deciderOf(scheduled) : undefined
  },
}
