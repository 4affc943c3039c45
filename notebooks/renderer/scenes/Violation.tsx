/** A violation in a steered run, with the sequence diagram of a short run that has it too. */
import { useEffect, useState } from 'preact/hooks'
import type { FrameViolation } from '../../../server/common/report/simulation/frame.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { moment } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { Heading } from '../report/frame/Heading.js'
import { LooseTrace } from './LooseTrace.js'
import type { Live } from './useLive.js'

interface Props {
  readonly protocol: string
  readonly violation: FrameViolation
  readonly live: Live
  readonly hasDiagram: boolean
  /** Called with the short run, once it is known. */
  readonly onTrace: (trace: Trace | undefined) => void
}

export function Violation({ protocol, violation: { property, at, text }, live, hasDiagram, onTrace }: Props) {
  const [explained, setExplained] = useState<{ readonly trace?: Trace | undefined }>()
  useEffect(() => {
    const { ask, interventions } = live
    if (hasDiagram) void ask('explain', { at, property, interventions }).then((answer) => setExplained(answer ?? {}))
  }, [hasDiagram])
  useEffect(() => {
    onTrace(explained?.trace)
    return () => onTrace(undefined)
  }, [explained])
  return (
    <section class="pn-broken" role="alert">
      <Heading tone="bad" notes={[moment(at)]}>
        {l10n.t('{0} is violated', `“${property}”`)}
      </Heading>
      {explained?.trace ? (
        <LooseTrace protocol={protocol} trace={explained.trace} />
      ) : (
        <p>{hasDiagram && !explained ? l10n.t('Searching…') : text}</p>
      )}
    </section>
  )
}
