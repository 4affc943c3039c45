/** What is known about the properties that are not decided, in the same lines while a check runs and after it. */

import type { CheckReport } from '../../../server/common/report/report.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { present } from '../../../server/common/wording/blocks/block.js'
import { termsOf, titleOf } from '../../../server/common/wording/blocks/check.js'
import { fixLead, shownFixes } from '../../../server/common/wording/fixes.js'
import { headlineOf } from '../../../server/common/wording/headline.js'
import { unknownSummaries } from '../../../server/common/wording/unknown/summary.js'
import { useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { Code } from './Code.js'

export function Unknowns({ report }: { report: CheckReport }) {
  const { followAdvice } = useHost()
  const { names } = headlineOf(report)
  const sections = unknownSummaries(report).map((summary) => {
    const { code, triedBound } = summary
    const button = followAdvice && code && (
      <button type="button" class="pn-advice" title={code} onClick={() => followAdvice(report, code)}>
        {triedBound ? l10n.t('Use this bound') : l10n.t('Insert and check again')}
      </button>
    )
    return (
      <section class="pn-unknown">
        {summary.names.join() !== names.join() && <h4>{titleOf(summary, report)}</h4>}
        <dl>
          {present(termsOf(summary)).flatMap(({ label, text, link }) => [
            label && <dt>{label}</dt>,
            <dd>
              <Code text={text} link={link} /> {text === (triedBound ?? summary.step) && button}
            </dd>,
          ])}
        </dl>
      </section>
    )
  })
  return <>{sections}</>
}

const loadComparison = () => import('../trace/comparison/entry.js')

/** What has become of the old counterexamples. */
export function Fixes({ report }: { report: CheckReport }) {
  const views = shownFixes(report).map((fix) => (
    <Lazy class="pn-fix" load={loadComparison} value={{ ...fix, lead: fixLead(fix, report) }} />
  ))
  return <>{views}</>
}
