/** The verdicts of a running check that are final already, with their counterexamples. */
import { useMemo } from 'preact/hooks'
import type { EarlyOutput } from '../../../server/common/report/progress.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { traceNameOf } from '../../../server/common/wording/blocks/check.js'
import { counterexampleOf, earlyHeading, suspicionHeading } from '../../../server/common/wording/blocks/early.js'
import { byUrgency } from '../../../server/common/wording/headline.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { useOpenTrace } from '../trace/useOpenTrace.js'
import { useOwnId } from '../useOwnId.js'
import { Heading } from './frame/Heading.js'
import { TraceButton } from './TraceButton.js'

export function EarlyView({ output }: { output: EarlyOutput }) {
  const { protocol, verdicts, suspicions = [] } = output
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
    <>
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
    </>
  )
}
