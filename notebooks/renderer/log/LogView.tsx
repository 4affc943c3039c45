/** Log of a system, in the viewer of traces. */

import { useMemo } from 'preact/hooks'
import type { LogReport } from '../../../server/common/report/log.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { traceTitle } from '../../../server/common/wording/trace/traceTexts.js'
import { Heading } from '../report/frame/Heading.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { useOpenTrace } from '../trace/useOpenTrace.js'

export function LogView({ report: { file, trace } }: { report: LogReport }) {
  const traces = useMemo(() => ({ log: trace }), [trace])
  const opened = useOpenTrace(file, traces, 'log')
  const unchecked = trace.purpose === 'record' && (
    <p class="pn-aftermath pn-muted">
      {l10n.t('This log was not checked against a protocol. To check it, run')}{' '}
      <code>await conforms(protocol, log)</code>.
    </p>
  )
  return (
    <article class="pn-check">
      <Heading tone={undefined}>{traceTitle(trace)}</Heading>
      <OpenedTrace protocol={file} opened={opened} charted={undefined} warnings={unchecked} />
    </article>
  )
}
