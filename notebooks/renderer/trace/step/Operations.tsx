/** Operations of a history, as bars from invocation to response. A line across them is the selected step. */

import type { Trace, TraceOperation } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { transactionNames } from '../reading/transactions.js'

/** Up to this many operations, all are shown, including those that are not part of the conflict. */
const maxShown = 6

interface Props {
  readonly trace: Trace
  readonly selected: number
  readonly onSelect: (step: number) => void
}

export function Operations({ trace, selected, onSelect }: Props) {
  const { operations = [], steps } = trace
  // Transactions that take one step have no bars to compare, and the diagram marks those of a cycle.
  if (operations.every(({ invoked, responded }) => trace.cycle && invoked === responded)) return null
  const conflict = operations.filter(({ conflicting }) => conflicting)
  const shown = operations.length > maxShown && conflict.length > 0 ? conflict : operations
  // The cycle above the diagram says what its transactions did.
  const names = transactionNames(trace)
  const last = Math.max(1, steps.length)
  return (
    <section class="pn-operations" aria-label={l10n.t('Operations')}>
      <ul style={{ '--pn-at': `${(100 * selected) / last}%` }}>
        {shown.map((operation) => (
          <Bar
            operation={
              names.has(operation) ? { ...operation, text: names.get(operation)!, result: undefined } : operation
            }
            last={last}
            onSelect={onSelect}
          />
        ))}
      </ul>
      {shown.length < operations.length && (
        <p class="pn-muted">{l10n.t('{0} of {1} operations conflict.', shown.length, operations.length)}</p>
      )}
    </section>
  )
}

interface BarProps extends Pick<Props, 'onSelect'> {
  readonly operation: TraceOperation
  /** Number of the last step. */
  readonly last: number
}

function Bar({ operation, last, onSelect }: BarProps) {
  const { process, text, result, invoked, responded, conflicting } = operation
  const [from, to] = [invoked / last, (responded ?? last) / last]
  const label = responded === undefined ? `${text} …` : result === undefined ? text : `${text} → ${result}`
  const begins = l10n.t(invoked === 0 ? 'begins at the start' : 'begins in step {0}', invoked)
  const ends = responded === undefined ? l10n.t('is never answered') : l10n.t('is answered in step {0}', responded)
  const when = `${begins}, ${ends}${conflicting ? l10n.t('; conflicts with other operations') : ''}`
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a shortcut for the mouse; the diagram's keys reach the same step
    <li title={`${process}: ${label}, ${when}`} onClick={() => onSelect(responded ?? invoked)}>
      <p style={{ '--pn-from': `${100 * from}%` }}>
        <span>
          <b>{process}</b> {label}
          <span class="pn-hidden">, {when}</span>
        </span>
      </p>
      <i
        class={`${conflicting ? 'pn-conflicting' : ''} ${responded === undefined ? 'pn-unanswered' : ''}`}
        style={{ marginLeft: `${100 * from}%`, width: `${100 * (to - from)}%` }}
      />
    </li>
  )
}
