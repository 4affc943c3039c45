/** Opens the facts behind the verdicts that a proof has given. */
import { useState } from 'preact/hooks'
import type { CheckReport } from '../../../server/common/report/report.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { listed } from '../../../server/common/wording/headline.js'
import { provedIn } from '../../../server/common/wording/proofs.js'
import { Lazy } from '../Lazy.js'
import { useOwnId } from '../useOwnId.js'
import { Disclosure } from './frame/Disclosure.js'

export function WhyItHolds({ report }: { report: CheckReport }) {
  const [open, setOpen] = useState(false)
  const id = useOwnId('proofs')
  const proved = provedIn(report)
  if (proved.length === 0) return null
  const names = listed(proved.map(([name]) => name))
  // A single property gets no tab with its name. And below a violation, "it" would be the wrong property.
  const ofSeveral = report.verdict === 'holds' ? l10n.t('Why it holds') : l10n.t('Why {0} hold', names)
  const title = proved.length === 1 ? l10n.t('Why {0} holds', names) : ofSeveral
  return (
    <div class="pn-proofs">
      <Disclosure open={open} onToggle={setOpen} controls={id}>
        {title}
      </Disclosure>
      <div id={id}>
        {open && <Lazy load={() => import('../further/entry.js')} value={{ type: 'proofs', title, report } as const} />}
      </div>
    </div>
  )
}
