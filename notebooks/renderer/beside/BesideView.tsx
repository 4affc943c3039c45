/** A run in an editor of its own, or the reason why its cell has none. */
import { useEffect, useMemo, useRef } from 'preact/hooks'
import type { TraceBeside } from '../../../server/common/editor/viewer.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { traceTitle } from '../../../server/common/wording/trace/traceTexts.js'
import { HostContext, useHost } from '../host.js'
import { Heading } from '../report/frame/Heading.js'
import { OpenedTrace } from '../trace/OpenedTrace.js'
import { useOpenTrace } from '../trace/useOpenTrace.js'
import type { ShownRun } from '../trace/useShownRun.js'
import { useWidth } from '../useSize.js'

/** In a larger editor, everything grows. */
const usualPx = { width: 1240, height: 660 }

export function BesideView({ value: { protocol, property, found, isRunning } }: { value: TraceBeside }) {
  const outer = useHost()
  const host = useMemo(() => ({ ...outer, openBeside: undefined }), [outer])
  if (!found) {
    return (
      <p class="pn-beside pn-muted" role="status">
        {isRunning
          ? l10n.t('The cell is running.')
          : l10n.t('The notebook shows no trace of “{0}”. If its cell finds one again, it appears here.', property)}
      </p>
    )
  }
  return (
    <HostContext.Provider value={host}>
      <Found protocol={protocol} found={found} />
    </HostContext.Provider>
  )
}

function Found({ protocol, found }: { protocol: string; found: NonNullable<TraceBeside['found']> }) {
  const { trace, report } = found
  const root = useRef<HTMLElement>(null)
  const zoom = Math.max(1, Math.min(useWidth(root) / usualPx.width, innerHeight / usualPx.height))
  const traces = useMemo(() => ({ only: trace }), [trace])
  const charted = useMemo(() => report.machines && { protocol, machines: report.machines, report }, [protocol, report])
  const opened = useOpenTrace(protocol, traces, 'only')
  useEffect(() => {
    // When the editor gains focus, focus the step list so that keys work at once. Never steal focus from elsewhere.
    const focusSteps = () => {
      if (!document.hasFocus() || document.activeElement !== document.body) return
      root.current?.querySelector<HTMLElement>('[role=listbox]')?.focus({ preventScroll: true })
    }
    const drawing = new MutationObserver(focusSteps)
    drawing.observe(root.current!, { childList: true, subtree: true })
    addEventListener('focus', focusSteps)
    focusSteps()
    return () => {
      drawing.disconnect()
      removeEventListener('focus', focusSteps)
    }
  }, [])
  return (
    <article class="pn-check pn-beside" ref={root}>
      <div style={{ zoom }}>
        <OpenedTrace
          {...{ protocol, opened, charted }}
          staged="beside"
          headingOf={(run) => <RunHeading protocol={protocol} run={run} />}
        />
      </div>
    </article>
  )
}

function RunHeading({ protocol, run: { trace, changed, isSteered } }: { protocol: string; run: ShownRun }) {
  const isViolation = trace.purpose === 'violation'
  const title = changed
    ? l10n.t('The same steps, on your new code')
    : isSteered
      ? l10n.t('Your run')
      : traceTitle(trace)
  return (
    <Heading tone={isViolation ? 'bad' : undefined} notes={[protocol]}>
      {isViolation ? l10n.t('{0} is violated', `“${trace.property}”`) : title}
    </Heading>
  )
}
