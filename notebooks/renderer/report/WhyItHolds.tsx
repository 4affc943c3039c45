/** The facts behind the verdicts that a proof has given, each with links to its transitions. */
import { useState } from 'preact/hooks'
import { transitionKey } from '../../../server/common/wire/chart/chart.js'
import type { ProofReason } from '../../../server/common/wire/proof.js'
import type { CheckReport } from '../../../server/common/wire/report.js'
import { listed } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { argumentText, provedIn, similarText } from '../../../server/common/wire/text/proofs.js'
import { useHost } from '../host.js'
import { useOwnId } from '../useOwnId.js'
import { Code } from './Code.js'
import { Disclosure } from './frame/Disclosure.js'
import { Tabs } from './frame/Tabs.js'

export function WhyItHolds({ report }: { report: CheckReport }) {
  const [open, setOpen] = useState(false)
  const id = useOwnId('proofs')
  const proved = provedIn(report)
  if (proved.length === 0) return null
  const names = listed(proved.map(([name]) => name))
  // A single property gets no tab with its name. And below a violation, "it" would be the wrong property.
  const ofSeveral = report.verdict === 'holds' ? l10n.t('Why it holds') : l10n.t('Why {0} hold', names)
  const title = proved.length === 1 ? l10n.t('Why {0} holds', names) : ofSeveral
  const subjects = proved.map(([name, property]) => [
    name,
    <section>
      <p>{argumentText(property)}</p>
      <ul>
        {property.proof.reasons.map((reason) => (
          <Reason protocol={report.protocol} reason={reason} />
        ))}
      </ul>
    </section>,
  ])
  return (
    <div class="pn-proofs">
      <Disclosure open={open} onToggle={setOpen} controls={id}>
        {title}
      </Disclosure>
      <div id={id}>{open && <Tabs label={title} subjects={Object.fromEntries(subjects)} />}</div>
    </div>
  )
}

function Reason({ protocol, reason }: { protocol: string; reason: ProofReason }) {
  const { openPart } = useHost()
  const machine = { protocol, role: reason.fact.of.role }
  return (
    <li>
      <Code text={reason.text} /> <span class="pn-muted">{similarText(reason)}</span>
      <p class="pn-muted">
        {reason.transitions.map((transition) =>
          openPart && !transition.actor ? (
            <button type="button" class="pn-link" onClick={() => openPart(machine, transitionKey(transition))}>
              {transition.words}
            </button>
          ) : (
            <span>{transition.words}</span>
          ),
        )}
      </p>
    </li>
  )
}
