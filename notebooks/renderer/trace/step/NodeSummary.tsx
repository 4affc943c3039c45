/** The nodes after a step, each with its state and the values that matter. Changes of that step are marked. */
import { useMemo } from 'preact/hooks'
import { l10n } from '../../../../server/common/util/l10n.js'
import { isStateless, nodeText, watcherText } from '../../../../server/common/wording/values.js'
import type { ScheduleView } from '../diagram/scheduleView.js'
import type { Reading } from '../reading/reading.js'
import { type Field, fieldsOf, runFieldsOf, tellingKeys } from './summary.js'

export interface SummaryProps {
  readonly reading: Reading
  readonly step: number
  readonly schedule?: ScheduleView | undefined
}

export function NodeSummary({ reading, step, schedule }: SummaryProps) {
  const keys = useMemo(() => tellingKeys(reading), [reading])
  const [now, before] = [reading.states[step], reading.states[Math.max(0, step - 1)]]
  const [watcher, watcherWas] = [now.watcher, before.watcher].map((state) => state && watcherText(state))
  return (
    <dl class="pn-summary" aria-label={l10n.t('States of the nodes')}>
      {[...keys].map(([id, ofNode]) => {
        const [node, was] = [now.nodes[id], before.nodes[id]]
        const state = node.status === 'error' ? `${nodeText(node)} (${l10n.t('error')})` : nodeText(node)
        const tables = node.up && schedule?.tablesOf(id, step)
        const fields = tables ? [] : [...runFieldsOf(reading.trace, id, step), ...fieldsOf(node, was, ofNode)]
        return (
          <>
            <dt class={node.up ? '' : 'pn-isdown'}>{id}</dt>
            <dd>
              {tables}
              {!tables && (!isStateless(node) || node.status === 'error' || fields.length === 0) && (
                <span class={`pn-stateof pn-c${reading.colourOf(id, step) ?? 'none'}`}>
                  {nodeText(node) === nodeText(was) ? state : <mark>{state}</mark>}
                </span>
              )}
              {fields.map((field) => (
                <Value {...field} />
              ))}
            </dd>
          </>
        )
      })}
      {now.watcher && watcher && (
        <>
          <dt>{now.watcher.role}</dt>
          <dd>
            <Value name="" text={watcher} was={watcher === watcherWas ? undefined : watcherWas} />
          </dd>
        </>
      )}
    </dl>
  )
}

const Value = ({ name, text, was }: Field) => (
  <span class="pn-field" title={was === undefined ? text : `${was} → ${text}`}>
    <span class="pn-muted">{name}</span> {was === undefined ? text : <mark>{text}</mark>}
  </span>
)
