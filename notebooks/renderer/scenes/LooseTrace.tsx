/** A trace of a live cluster. No output has it, so the editor could not find it for most of its buttons. */
import { useMemo } from 'preact/hooks'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { type Host, HostContext, useHost } from '../host.js'
import { type TraceContext, TraceView } from '../trace/TraceView.js'

export function LooseTrace(props: { protocol: string; trace: Trace } & Pick<TraceContext, 'staged'>) {
  const { openSource, walk } = useHost()
  const host = useMemo((): Host => ({ openSource, walk }), [])
  return (
    <HostContext.Provider value={host}>
      <TraceView {...props} at={undefined} />
    </HostContext.Provider>
  )
}
