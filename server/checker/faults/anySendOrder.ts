/**
 * Symmetry with crashes in the middle of a broadcast. A broadcast has an order, so it is not symmetric. The model in
 * which a step serves its receivers in any order is, and it has all runs of the declared one. So what it cannot do is
 * impossible. A run that it finds may be impossible too, and is searched for again in the declared model.
 */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import {
  type CheckOptions,
  mayReorderSends,
  ReductionRefused,
  type Reductions,
  SendOrderMatters,
  secondsLeft,
} from '../../search/index.js'
import { midStepOf, withMidStep } from '../../semantics/index.js'
import type { CheckReport } from '../../wire/report.js'
import { listed } from '../../wire/text/amounts.js'
import { withProperties } from '../report.js'

type Search = (protocol: Protocol, reductions: Reductions, options: CheckOptions) => Promise<CheckReport>

/** Checks with reductions, and works around a symmetry that only the order of sending breaks. */
export async function withAnySendOrder(
  protocol: Protocol,
  reductions: Reductions,
  options: CheckOptions,
  search: Search,
): Promise<CheckReport> {
  const left = secondsLeft(options)
  try {
    return await search(protocol, reductions, options)
  } catch (error) {
    if (!(error instanceof SendOrderMatters && mayReorderSends(protocol, options))) throw error
  }
  const inOrder = (properties: Protocol['properties']): Promise<CheckReport> =>
    search({ ...protocol, properties }, { ...reductions, symmetry: false }, { ...options, ...left() })
  let report: CheckReport
  try {
    report = await search(withMidStep(protocol, { ...midStepOf(protocol), inAnyOrder: true }), reductions, {
      ...options,
      ...left(),
    })
  } catch (error) {
    if (error instanceof ReductionRefused || !(error instanceof ProtocolError)) throw error
    return noted(await inOrder(protocol.properties), Object.keys(protocol.properties))
  }
  const shown = Object.keys(report.properties).filter((name) => report.properties[name].trace)
  if (shown.length === 0) return report
  if (shown.length === Object.keys(report.properties).length) return noted(await inOrder(protocol.properties), shown)
  const exact = await inOrder(Object.fromEntries(shown.map((name) => [name, protocol.properties[name]])))
  const properties = { ...report.properties, ...exact.properties }
  const limits = report.limits.length > 0 ? report.limits : exact.limits
  const statistics = { ...report.statistics, seconds: report.statistics.seconds + exact.statistics.seconds }
  return noted(withProperties({ ...report, limits, statistics }, properties), shown)
}

function noted(report: CheckReport, names: readonly string[]): CheckReport {
  const { reductions } = report.statistics
  const note = `The reduction \`symmetry\` is not used for ${listed(names.map((name) => `"${name}"`))}: with \`midStep\`, a run depends on the order of sending.`
  const refused = [...(reductions?.refused ?? []), note]
  return { ...report, statistics: { ...report.statistics, reductions: { ...reductions, refused } } }
}
