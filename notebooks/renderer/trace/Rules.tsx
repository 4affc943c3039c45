/** The rule that a counterexample names, with a link to its line. */
import { transitionKey } from '../../../server/common/report/chart/chart.js'
import { actsOn } from '../../../server/common/report/trace/actions.js'
import type { Trace, TraceCondition, TraceRule } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { type Host, useHost } from '../host.js'
import { Code } from '../report/Code.js'

/** Opens a line or, without one, the transition that its step takes; `undefined` if the host can do neither. */
export function sourceOpener(
  { openPart, openSource }: Host,
  protocol: string,
  trace: Trace,
  { step, place }: Pick<TraceCondition, 'step' | 'place'>,
): (() => void) | undefined {
  const at = place?.at
  if (at && openSource) return () => openSource(at)
  const { action, taken: [id] = [] } = trace.steps[step - 1]
  const role = trace.nodes.find((node) => node.id === actsOn(action))?.role
  return openPart && role && id && !id.actor ? () => openPart({ protocol, role }, transitionKey(id)) : undefined
}

interface Props {
  readonly protocol: string
  readonly trace: Trace
  readonly applyFix: ((code: string) => void) | undefined
}

export function Rules({ protocol, trace, applyFix }: Props) {
  const host = useHost()
  const item = ({ text, fix, ...rule }: TraceRule) => {
    const open = sourceOpener(host, protocol, trace, rule)
    return (
      <li>
        <Code text={text} />{' '}
        {open && (
          <button type="button" class="pn-link" onClick={open}>
            {l10n.t('Source')}
          </button>
        )}
        {fix && applyFix && (
          <button type="button" class="pn-advice" title={fix} onClick={() => applyFix(fix)}>
            {l10n.t('Make the key durable')}
          </button>
        )}
      </li>
    )
  }
  return trace.rules?.length ? <ul class="pn-rules">{trace.rules.map(item)}</ul> : null
}
