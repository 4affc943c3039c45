/** The code that a violation depends on. Each number selects its step, and each condition leads to its line. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { conditionsByStep, conditionsTitle } from '../../../../server/common/wording/trace/conditions.js'
import { useHost } from '../../host.js'
import { Code } from '../../report/Code.js'
import { transitionOpener } from '../Rules.js'

export interface ListedTrace {
  readonly protocol: string
  readonly trace: Trace
  select(step: number): void
}

const Link = ({ text, open }: { text: string; open: (() => void) | undefined }) => (
  <button type="button" class="pn-link" onClick={open}>
    {text}
  </button>
)

export function Conditions({ protocol, trace, select }: ListedTrace) {
  const host = useHost()
  const rows = conditionsByStep(trace).flatMap(({ step, subject, conditions }) => {
    const open = transitionOpener(host, protocol, trace, step)
    return [
      <dt>
        <Link text={String(step)} open={() => select(step)} />
      </dt>,
      <dd>
        {open ? <Link text={subject} open={open} /> : subject}
        {conditions.map(({ text, place }, index) => (
          <>
            {index === 0 ? ': ' : '; '}
            <Code text={text} />{' '}
            {place?.at && host.openSource && <Link text={l10n.t('Source')} open={() => host.openSource!(place.at!)} />}
          </>
        ))}
      </dd>,
    ]
  })
  return (
    <details class="pn-conditions" open={!trace.rules?.length}>
      <summary>{conditionsTitle()}</summary>
      <dl>{rows}</dl>
    </details>
  )
}
