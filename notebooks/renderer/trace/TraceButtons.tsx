/** Buttons that open a trace in another view. They are visible without expanding the details. */
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { isRepeatable } from '../../../server/common/wire/trace/trace.js'
import { useHost } from '../host.js'
import type { Viewer } from './useViewer.js'

export function TraceButtons({ protocol, viewer: { reading, step } }: { protocol: string; viewer: Viewer }) {
  const { openBeside, debugTrace } = useHost()
  const { trace } = reading
  return (
    <>
      {openBeside && (
        <button
          type="button"
          title={l10n.t('Open the trace next to the notebook, and follow its steps in the source')}
          onClick={() => openBeside(protocol, trace, step)}
        >
          {l10n.t('Open Beside')}
        </button>
      )}
      {isRepeatable(trace) && debugTrace && (
        <button
          type="button"
          title={l10n.t(
            'Open the trace in the debugger: step forward and back, set breakpoints, evaluate expressions, try other actions',
          )}
          onClick={() => debugTrace(protocol, trace)}
        >
          {l10n.t('Debug')}
        </button>
      )}
    </>
  )
}
