/** A violation in a steered run, with the sequence diagram of a short run that has it too. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { FrameViolation } from '../../../server/common/wire/simulation/frame.js'
import { moment } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import type { Trace } from '../../../server/common/wire/trace/trace.js'
import { type Host, HostContext, useHost } from '../host.js'
import { Heading } from '../report/frame/Heading.js'
import { TraceView } from '../trace/TraceView.js'
import type { Live } from './useLive.js'

interface Props {
  readonly protocol: string
  readonly violation: FrameViolation
  readonly live: Live
  readonly hasDiagram: boolean
}

export function Violation({ protocol, violation: { property, at, text }, live, hasDiagram }: Props) {
  const { openSource } = useHost()
  // No output has this trace, so the editor could not find it for its other buttons.
  const host = useMemo((): Host => (openSource ? { openSource } : {}), [])
  const [explained, setExplained] = useState<{ readonly trace?: Trace | undefined }>()
  useEffect(() => {
    const { ask, interventions } = live
    if (hasDiagram) void ask('explain', { at, property, interventions }).then((answer) => setExplained(answer ?? {}))
  }, [hasDiagram])
  return (
    <section class="pn-broken" role="alert">
      <Heading tone="bad" notes={[moment(at)]}>
        {l10n.t('{0} is violated', `“${property}”`)}
      </Heading>
      {explained?.trace ? (
        <HostContext.Provider value={host}>
          <TraceView protocol={protocol} trace={explained.trace} at={undefined} />
        </HostContext.Provider>
      ) : (
        <p>{hasDiagram && !explained ? l10n.t('Searching…') : text}</p>
      )}
    </section>
  )
}
