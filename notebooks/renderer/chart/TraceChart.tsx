/** Statechart of a node beside a trace: its state after the selected step, and the transitions of that step. */

import { useMemo, useState } from 'preact/hooks'
import { activeStates, actorOf, takenIn } from '../../../server/common/editor/activity.js'
import type { NodeId } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { nodeText } from '../../../server/common/wording/values.js'
import type { Reading } from '../trace/reading/reading.js'
import type { Charted } from './charted.js'
import { NodeChoice } from './NodeChoice.js'
import { RoleChart } from './Statecharts.js'

interface Props {
  readonly charted: Charted
  readonly reading: Reading
  readonly selected: number
}

export function TraceChart({ charted, reading: { trace, states, palette }, selected }: Props) {
  const [chosen, choose] = useState<NodeId>()
  const step = selected > 0 ? trace.steps[selected - 1] : undefined
  // If no node acts in the step, the chart keeps showing the last node that acted.
  const acting = useMemo(() => {
    const before = trace.steps.slice(0, selected).reverse().map(actorOf)
    return before.find((node) => node !== undefined) ?? trace.nodes[0]?.id
  }, [trace, selected])
  const id = chosen ?? acting
  const role = trace.nodes.find((node) => node.id === id)?.role ?? ''
  const machine = charted.machines[role]
  const state = states[selected].nodes[id]
  const active = useMemo(() => state && activeStates(state), [state])
  const taken = useMemo(
    () => (step && machine && actorOf(step) === id ? takenIn(step, machine) : undefined),
    [step, machine, id],
  )
  if (!machine) return null
  return (
    <div class="pn-tracechart">
      <NodeChoice nodes={trace.nodes.map((node) => node.id)} chosen={chosen} acting={acting} onChoose={choose}>
        {state && !state.up && l10n.t(', which is {0}', nodeText(state))}
      </NodeChoice>
      <RoleChart charted={charted} role={role} active={active} palette={palette} taken={taken} />
    </div>
  )
}
