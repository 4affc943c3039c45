/** The open trace of a report, or the branch that a debugger shows in its place. */
import { l10n } from '../../../server/common/util/l10n.js'
import type { Charted } from '../chart/charted.js'
import { Icon } from '../icons.js'
import { type TraceContext, TraceView } from './TraceView.js'
import type { OpenTrace } from './useOpenTrace.js'

interface Props extends TraceContext {
  readonly protocol: string
  readonly opened: OpenTrace
  readonly charted: Charted | undefined
}

export function OpenedTrace({ protocol, opened, ...passed }: Props) {
  const { open, trace, branch, at, leaveBranch } = opened
  if (!trace) return null
  return (
    <>
      {branch !== undefined && (
        <p class="pn-limit">
          <Icon name="input" />
          <span>
            <b>{branch}</b>
            {l10n.t(': a branch from the debugger, shown in place of the trace.')}{' '}
            <button type="button" onClick={leaveBranch}>
              {l10n.t('Back to the trace')}
            </button>
          </span>
        </p>
      )}
      <TraceView key={`${open} ${branch}`} protocol={protocol} trace={trace} at={at} {...passed} />
    </>
  )
}
