/** The facts behind the verdicts that a proof has given, each with links to its transitions. */
import { transitionKey } from '../../../server/common/report/chart/chart.js'
import type { ProofReason } from '../../../server/common/report/proof.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { argumentText, provedIn, similarText } from '../../../server/common/wording/proofs.js'
import { useHost } from '../host.js'
import { Code } from './Code.js'
import { Tabs } from './frame/Tabs.js'

export interface ShownProofs {
  readonly type: 'proofs'
  readonly title: string
  readonly report: CheckReport
}

export function ProofFacts({ title, report }: ShownProofs) {
  const subjects = provedIn(report).map(([name, property]) => [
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
  return <Tabs label={title} subjects={Object.fromEntries(subjects)} />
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
