/** The code that a violation depends on, as one list. A row selects its step, and opens its line. */

import { useState } from 'preact/hooks'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { conditionsByStep, conditionsTitle } from '../../../../server/common/wording/trace/conditions.js'
import { numberOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { type Host, useHost } from '../../host.js'
import { Code } from '../../report/Code.js'
import { useOwnId } from '../../useOwnId.js'
import { moved } from '../navigation/moved.js'
import { sourceOpener } from '../Rules.js'

export interface ListedTrace {
  readonly protocol: string
  readonly trace: Trace
  select(step: number): void
}

/** A row for each condition, and for each step without one. Only the first row of a step has its subject. */
const rowsOf = (host: Host, protocol: string, trace: Trace) =>
  conditionsByStep(trace).flatMap(({ step, subject, conditions }) =>
    (conditions.length > 0 ? conditions : [{ step, text: '' }]).map((condition, index) => ({
      ...condition,
      subject: index === 0 ? subject : undefined,
      open: sourceOpener(host, protocol, trace, condition),
    })),
  )

export function Conditions({ protocol, trace, select }: ListedTrace) {
  const id = useOwnId('conditions')
  const rows = rowsOf(useHost(), protocol, trace)
  const [chosen, setChosen] = useState(0)
  const active = Math.min(chosen, rows.length - 1)
  const choose = (index: number) => {
    setChosen(index)
    select(rows[index].step)
  }
  const open = (index: number) => {
    choose(index)
    rows[index].open?.()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const to = moved(event.key, active, rows.length - 1)
    if (to !== undefined) choose(to)
    else if (event.key === 'Enter') open(active)
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <details class="pn-conditions" open={!trace.rules?.length}>
      <summary id={id}>{conditionsTitle()}</summary>
      <div
        role="listbox"
        tabIndex={0}
        aria-labelledby={id}
        aria-activedescendant={`${id}-${active}`}
        onKeyDown={onKeyDown}
      >
        {rows.map(({ step, subject, text, place }, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the listbox takes the keys for its options
          // biome-ignore lint/a11y/useFocusableInteractive: the listbox has the focus, and names the active option
          <div id={`${id}-${index}`} role="option" aria-selected={index === active} onClick={() => open(index)}>
            <span class="pn-muted">{subject !== undefined && numberOf(trace, step)}</span>
            <span>
              <Code text={[subject, text].filter(Boolean).join(': ')} /> <span class="pn-muted">{place?.text}</span>
            </span>
          </div>
        ))}
      </div>
    </details>
  )
}
