/** View of a running check: the verdicts that are final already, with their counterexamples. The report replaces it. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import { traceNameOf } from '../../../server/common/wire/blocks/check.js'
import { counterexampleOf, earlyHeading, suspicionHeading } from '../../../server/common/wire/blocks/early.js'
import type { EarlyOutput } from '../../../server/common/wire/progress.js'
import { byUrgency } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { useHost } from '../host.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { Code } from './Code.js'
import { Heading } from './frame/Heading.js'
import { TraceButton } from './TraceButton.js'

export function EarlyView({ output }: { output: EarlyOutput }) {
  const { cell, protocol, verdicts, suspicions = [] } = output
  const host = useHost()
  const [status, setStatus] = useState(output.status)
  useEffect(() => host.onStatus?.(cell, setStatus), [host, cell])
  const names = byUrgency(verdicts)
  const traces = useMemo(
    () =>
      Object.fromEntries([
        ...names.flatMap((name) => (counterexampleOf(verdicts[name]) ? [[name, verdicts[name].trace!]] : [])),
        ...suspicions.map((trace) => [trace.property, trace]),
      ]),
    [verdicts, output.suspicions],
  )
  const opened = useOpenTrace(protocol, traces, names.find((name) => name in traces) ?? suspicions[0]?.property)
  const traceId = useOwnId('early')
  const shown = { open: opened.open, onOpen: opened.setOpen, traceId }
  const isChoice = Object.keys(traces).length > 1
  return (
    <article class="pn-check">
      <p class="pn-running">
        <Code text={status} />
      </p>
      {suspicions.map((trace) => {
        const { tone, text, notes } = suspicionHeading(protocol, trace)
        return (
          <>
            <Heading tone={tone} notes={notes}>
              {text}
            </Heading>
            <p class="pn-running">{trace.warning}</p>
            {isChoice && (
              <p class="pn-beyondbound">
                <TraceButton of={trace.property!} what={l10n.t('the run that may be stuck')} {...shown} />
              </p>
            )}
          </>
        )
      })}
      {/* The most urgent verdict comes last, directly above its counterexample. */}
      {[...names].reverse().map((name) => {
        const { tone, text, notes } = earlyHeading(protocol, name, verdicts[name])
        return (
          <>
            <Heading tone={tone} notes={notes}>
              {text}
            </Heading>
            {isChoice && name in traces && (
              <p class="pn-beyondbound">
                <TraceButton of={name} what={traceNameOf(verdicts[name])} {...shown} />
              </p>
            )}
          </>
        )
      })}
      <div id={traceId}>
        <OpenedTrace protocol={protocol} opened={opened} charted={undefined} />
      </div>
    </article>
  )
}

export const earlyStyle = `
.pn .pn-running { margin: 0 0 4px; font-size: 12px; color: var(--pn-muted); }
.pn-running ~ .pn-headline { padding-left: 26px; }
`
