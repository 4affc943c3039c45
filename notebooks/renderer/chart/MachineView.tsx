/** The machine at the author's cursor. The view follows the cursor, edits of the text, and the selected trace. */

import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { MachineMoment, StatechartAt } from '../../../server/common/report/chart/chart.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { coverageOf } from '../../../server/common/wording/chartCoverage.js'
import { useHost } from '../host.js'
import { MachineChart } from './MachineChart.js'
import { NodeChoice } from './NodeChoice.js'

export function MachineView({ first }: { first: StatechartAt }) {
  const host = useHost()
  const [shown, setShown] = useState(first)
  useEffect(() => host.onMachine?.(setShown), [host])
  const { name, machine, roles, unfollowed, marked, moment } = shown
  // Keep object identity for equal values, so that the chart is not laid out again on every cursor move.
  const outline = useSame(shown.outline)
  const checked = useSame(shown.checked)
  const coverage = useMemo(() => checked && coverageOf(checked.report, checked.role), [checked])
  return (
    <article>
      <h3>{name}</h3>
      {roles.length > 0 && (
        <p class="pn-muted">
          {roles.map(({ protocol, role }) => l10n.t('role {0} of {1}', role, protocol)).join(', ')}
        </p>
      )}
      {unfollowed.length > 0 && (
        <p class="pn-muted">
          {l10n.t(
            'The editor cannot read some parts of this machine, so the chart may be incomplete: {0}.',
            unfollowed.join('; '),
          )}
        </p>
      )}
      {moment && <Moment moment={moment} />}
      <MachineChart
        key={machine}
        name={name}
        machine={outline}
        of={{ machine }}
        active={moment && new Set(moment.active)}
        taken={moment && new Set(moment.taken)}
        marked={new Set(marked)}
        coverage={coverage}
      />
    </article>
  )
}

function Moment({ moment: { text, node, nodes, chosen, acting, up, active, taken } }: { moment: MachineMoment }) {
  const { nodeChosen } = useHost()
  const states = active.filter((path) => path !== '' && !active.some((other) => other.startsWith(`${path}.`)))
  const place = up ? states.join(', ') || 'up' : 'down'
  return (
    <>
      <p aria-live="polite">
        {text}{' '}
        <span class="pn-muted">
          {l10n.t(up && states.length > 0 ? '{0} is in {1}' : '{0} is {1}', node, place)}
          {taken.length === 0 && l10n.t('; it takes no transition in this step')}.
        </span>
      </p>
      <NodeChoice nodes={nodes} chosen={chosen} acting={acting} onChoose={(id) => nodeChosen?.(id)} />
    </>
  )
}

/** Returns the previous object as long as `value` is deeply equal to it, so that its identity is stable. */
function useSame<T>(value: T): T {
  const first = useRef(value)
  if (JSON.stringify(first.current) !== JSON.stringify(value)) first.current = value
  return first.current
}
