/**
 * Symmetry with crashes in the middle of a broadcast. A broadcast has an order, so it is not symmetric. The model in
 * which a step serves its receivers in any order is, and it has all runs of the declared one. So what it cannot do is
 * impossible. A run that it finds may be impossible too, and is searched for again in the declared model.
 */
import { ProtocolError } from '../../../protocols/model/index.js'
import { listed } from '../../common/wire/text/amounts.js'
import { catchProtocolError, only, propose, type Rule } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../../engine/checker/attempts/merge.js'
import { mayReorderSends, ReductionRefused } from '../../engine/search/index.js'
import { SendOrderMatters } from '../../engine/search/symmetry/refusal.js'
import { midStepOf, withMidStep } from '../../engine/semantics/index.js'

export const allowAnySendOrder: Rule = ({ protocol, options }) => ({
  *onError(error) {
    const { reductions } = options
    if (!(error instanceof SendOrderMatters && typeof reductions === 'object' && mayReorderSends(protocol, options)))
      throw error
    const inAnyOrder = withMidStep(protocol, { ...midStepOf(protocol), inAnyOrder: true })
    const larger = yield* catchProtocolError(
      propose({ purpose: 'sendOrder', protocol: inAnyOrder, isSpeculative: true }),
    )
    if (larger instanceof ReductionRefused) throw larger
    const hasFailed = larger instanceof ProtocolError
    const names = Object.keys(hasFailed ? protocol.properties : shownByRun(larger))
    if (!hasFailed && names.length === 0) return larger
    const asymmetric = { reductions: { ...reductions, symmetry: false } }
    let report = yield* propose({ purpose: 'sendOrder', protocol: only(protocol, names), options: asymmetric })
    if (!hasFailed && names.length < Object.keys(larger.properties).length) {
      const limits = larger.limits.length > 0 ? larger.limits : report.limits
      report = mergeVerdicts({ ...larger, limits }, report.properties)
    }
    const note = `The reduction \`symmetry\` is not used for ${listed(names.map((name) => `"${name}"`))}: with \`midStep\`, a run depends on the order of sending.`
    return noteReductions(report, { refused: [...(report.statistics.reductions?.refused ?? []), note] })
  },
})
