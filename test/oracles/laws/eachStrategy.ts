/**
 * Law 2 for each strategy: alone, and ahead of the full search, it proposes nothing that the plain search refutes. A
 * report would hide most false proposals, because in a small model the full search ends first, and has the last word.
 */
import * as fc from 'fast-check'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import type { StrategyRow } from '../../../server/engine/checker/attempts/portfolio/strategy.js'
import type { Evidence } from '../../../server/engine/checker/gate/evidence.js'
import { strategies } from '../../../server/strategies/index.js'
import { warmUpLimits } from '../../../server/strategies/macroSteps/warmUpWalks.js'
import { checkAt } from '../../server/engine/checker/withThresholds.js'
import { withStrategies } from '../../server/strategies/withStrategies.js'
import { electionSpec } from './random/drawElections.js'
import { drivenSpec, protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertSameVerdicts, checked, type Law, limits, unlessRefused } from './support/law.js'
import { aimedAt } from './support/probes.js'

const tiny = { first: 1, few: 2, some: 3, many: 4, large: 5, portion: 30, renamings: 2, weighsSavings: false }

/** The turns that a strategy gets before the full search goes on. */
const headStart = 60

/** Checks a protocol with one strategy. @returns what it has proposed; `undefined` if it has had no turn */
async function checkWithOnly(row: StrategyRow, protocol: Protocol) {
  let proposed: (() => readonly Evidence[]) | undefined
  const watched = new Proxy(await row.load(), {
    construct(Loaded, [attempt]) {
      const strategy = new Loaded(attempt)
      const step = strategy.step.bind(strategy)
      strategy.step = (known) => {
        if (attempt.isMain) proposed = () => strategy.evidence
        return step(known)
      }
      return strategy
    },
  })
  const load = async () => watched
  // Several strategies apply only to what the growth probe has seen.
  const probe = strategies.filter(({ name }) => name === 'growthProbe' && row.name !== name)
  const rows = [...probe, { ...row, load }].map((each): StrategyRow => ({ ...each, headStart: [headStart, headStart] }))
  const options = { ...limits, ...(row.name === 'sample' && { fixes: protocol }) }
  const sizes = { ...tiny, waitsForProvers: 1, ...(row.name === 'proofs' && { portion: 1 }) }
  const report = await withStrategies(rows, () => unlessRefused(() => checkAt(sizes, protocol, options)))
  return report && proposed && { report, proposed: proposed() }
}

/** The proposals that need no follow-up. A proof may still lose to a finer tick, or to a run beyond the bound. */
function claimsOf(proposed: readonly Evidence[]): CheckReport['properties'] {
  const isFinal = ({ found: { trace }, source: { attempt }, isGuess }: Evidence) =>
    trace
      ? !isGuess && !trace.raised && !attempt.observations.isRounded
      : !attempt.declared.within && attempt.declared.timing.kind === 'asynchronous'
  return Object.fromEntries(proposed.filter(isFinal).map(({ property, found }) => [property, found]))
}

/** Asynchronous protocols with an unordered network allow most strategies. */
const asynchronousSpec = protocolSpec
  .filter(({ timing, capacity, network }) => timing.kind === 'asynchronous' && !capacity && !network.connections)
  .map((spec): ProtocolSpec => ({ ...spec, growing: undefined, network: { ...spec.network, order: 'unordered' } }))

export const eachStrategy: Law = {
  protocols: fc.oneof(protocolSpec, asynchronousSpec, asynchronousSpec, electionSpec, drivenSpec),
  async verify({ spec }, count) {
    // Random invariants mostly fail at once, and then no strategy has anything to do.
    const protocol = protocolOf({ ...spec, properties: [...spec.properties, aimedAt('always', [])] })
    const plain = await checked(protocol, { reductions: 'none', states: 4 * limits.states })
    if (!plain) return undefined
    const { maxIdleWalks } = warmUpLimits
    warmUpLimits.maxIdleWalks = 2
    const taking: string[] = []
    try {
      for (const row of [...strategies]) {
        const alone = await checkWithOnly(row, protocol)
        if (!alone) continue
        taking.push(row.name)
        assertSameVerdicts(plain, alone.report, row.name)
        assertSameVerdicts(
          plain,
          { ...alone.report, properties: claimsOf(alone.proposed) },
          `the proposals of ${row.name}`,
        )
      }
    } finally {
      warmUpLimits.maxIdleWalks = maxIdleWalks
    }
    for (const name of taking) count?.(name)
    return taking.length > 0 ? 'a strategy' : undefined
  },
}
