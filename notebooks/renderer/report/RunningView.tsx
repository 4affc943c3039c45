/** View of a running check: the report on its open properties, which it keeps current. The final report replaces it. */
import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { RunningCheck } from '../../../server/common/editor/viewer.js'
import type { EarlyOutput } from '../../../server/common/report/progress.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { headlineOf } from '../../../server/common/wording/headline.js'
import { briefAssumptions } from '../../../server/common/wording/smallPrint.js'
import { useHost } from '../host.js'
import { Heading } from './frame/Heading.js'
import { Fixes, Unknowns } from './Unknowns.js'

/** @param children the verdicts that are final already */
export function RunningView({ output, children }: { output: EarlyOutput; children: ComponentChildren }) {
  const { cell, hasEnded } = output
  const host = useHost()
  const [latest, setLatest] = useState<RunningCheck>()
  useEffect(() => (hasEnded ? undefined : host.onStatus?.(cell, setLatest)), [host, cell, hasEnded])
  const { status, report } = (!hasEnded && latest) || output
  return (
    <article class="pn-check">
      <p class="pn-running">
        {status}{' '}
        {host.stopCheck && !hasEnded && (
          <button type="button" class="pn-link" onClick={host.stopCheck}>
            {l10n.t('Stop here')}
          </button>
        )}
      </p>
      {report && <OpenProperties report={{ ...report, fixes: output.report?.fixes }} />}
      {children}
    </article>
  )
}

function OpenProperties({ report }: { report: CheckReport }) {
  const { tone, text } = headlineOf(report)
  return (
    <>
      <Heading tone={tone} notes={[l10n.t('so far'), report.protocol]}>
        {text}
      </Heading>
      <Fixes report={report} />
      <Unknowns report={report} />
      <p class="pn-assumed" title={report.assumptions.join('\n')}>
        {l10n.t('Assumes {0}', briefAssumptions(report).join(' · '))}
      </p>
    </>
  )
}
