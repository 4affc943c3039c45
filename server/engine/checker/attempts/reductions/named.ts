/** The full search, with the reductions that the author has named. */
import { ProtocolError } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../common/report/report.js'
import { listed } from '../../../../common/util/amounts.js'
import { restartFor, TimedOut } from '../../../confinement/index.js'
import {
  mayReorderSends,
  ReductionRefused,
  type Reductions,
  type SearchOptions,
  SendOrderMatters,
} from '../../../search/index.js'
import { midStepOf, withMidStep } from '../../../semantics/index.js'
import { type Attempt, catchProtocolError, deriveAttempt, withOnlyProperties } from '../attempt.js'
import { noteReductions, verdictsWithTrace } from '../reports.js'
import { whyNoReduction } from './refusals.js'
import { verify } from './verify.js'

type SearchFunction = (attempt: Attempt) => Promise<CheckReport>

export async function withNamedReductions(attempt: Attempt, search: SearchFunction): Promise<CheckReport> {
  const { protocol, options } = attempt
  const { reductions, cluster } = options
  if (typeof reductions === 'object')
    return searchWithFallbacks(attempt, search).catch((error) => {
      if (error instanceof SendOrderMatters && mayReorderSends(protocol, options))
        return searchInAnySendOrder(attempt, reductions)
      throw error
    })
  if (reductions === 'verify') return verify(attempt, await search(attempt))
  const why = reductions === 'auto' && !cluster && whyNoReduction(protocol, options)
  const report = await search(attempt)
  return why ? noteReductions(report, { refused: [`No reduction is used: ${why}`] }) : report
}

/**
 * Searches with the named reductions, but drops partial order if it saves too little or its analysis times out.
 *
 * The core refuses a reduction for a whole level, although part of the level may give all verdicts. The search is then
 * retried with `DirectExpander`, which stops at its last finding and whose runs are real even without symmetry.
 */
async function searchWithFallbacks(attempt: Attempt, search: SearchFunction): Promise<CheckReport> {
  const { reductions, complete, depth = Number.POSITIVE_INFINITY } = attempt.options
  const { symmetry, partialOrder } = (reductions ?? {}) as Reductions
  const withOptions = (options: SearchOptions) => ({ ...attempt, options: { ...attempt.options, ...options } })
  try {
    return await search(attempt).catch(async (error) => {
      if (!(error instanceof ReductionRefused) || error.depth === undefined || complete) throw error
      const report = await search(
        withOptions({ depth: Math.min(error.depth + 1, depth), isDirect: true, checkpoint: undefined }),
      )
      const properties = Object.values(report.properties)
      if (properties.length === 0 || !properties.every(({ trace }) => trace)) throw error
      return report
    })
  } catch (error) {
    const isTimedOut = error instanceof TimedOut
    if (!partialOrder || !(isTimedOut || restartFor(error, 'savesTooLittle'))) throw error
    const why = isTimedOut ? `The reduction \`partialOrder\` is not used: ${error.message}.` : (error as Error).message
    // After a timeout, the checkpoint still belongs to the reduced search, so the fallback must not use it.
    const own = { reductions: symmetry ? { symmetry } : undefined, ...(isTimedOut && { checkpoint: undefined }) }
    return noteReductions(await searchWithFallbacks(withOptions(own), search), { refused: [why] })
  }
}

/**
 * Symmetry with crashes in the middle of a broadcast. A broadcast has an order, so it is not symmetric. A model in
 * which steps send in any order is symmetric, and includes all declared runs, so its `holds` carries over. A run that
 * it finds may be spurious, and is searched for again in the declared model.
 */
async function searchInAnySendOrder(attempt: Attempt, reductions: Reductions): Promise<CheckReport> {
  const { protocol, checker } = attempt
  const search = (changes: Partial<Attempt>) => searchWithFallbacks(deriveAttempt(attempt, changes), checker.search)
  const inAnyOrder = withMidStep(protocol, { ...midStepOf(protocol), inAnyOrder: true })
  const larger = await catchProtocolError(search({ protocol: inAnyOrder, isSpeculative: true }))
  if (larger instanceof ReductionRefused) throw larger
  const hasFailed = larger instanceof ProtocolError
  const names = Object.keys(hasFailed ? protocol.properties : verdictsWithTrace(larger))
  if (!hasFailed && names.length === 0) return larger
  const asymmetric = { reductions: { ...reductions, symmetry: false } }
  let report = await search({ protocol: withOnlyProperties(protocol, names), options: asymmetric })
  if (!hasFailed && names.length < Object.keys(larger.properties).length) {
    const limits = larger.limits.length > 0 ? larger.limits : report.limits
    report = { ...larger, limits, properties: { ...larger.properties, ...report.properties } }
  }
  const note = `The reduction \`symmetry\` is not used for ${listed(names.map((name) => `"${name}"`))}: with \`midStep\`, a run depends on the order of sending.`
  return noteReductions(report, { refused: [...(report.statistics.reductions?.refused ?? []), note] })
}
