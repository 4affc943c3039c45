/** Table of what differs between the nodes of two states. */
import { childRows } from '../../../../server/common/wire/text/children.js'
import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { nodeText, valueText } from '../../../../server/common/wire/text/values.js'
import type { TraceState } from '../../../../server/common/wire/trace/presentState.js'
import type { NodeState } from '../../../../server/common/wire/trace/trace.js'
import { TableHead } from '../../TableHead.js'
import { contextOf } from '../reading/states.js'

export function Differences({ left, right }: { left: TraceState; right: TraceState }) {
  const rows = Object.keys(left.nodes)
    .filter((id) => right.nodes[id])
    .flatMap((id) => {
      const [one, another] = [factsOf(left.nodes[id]), factsOf(right.nodes[id])]
      return [...new Set([...Object.keys(one), ...Object.keys(another)])]
        .filter((key) => one[key] !== another[key])
        .map((key) => ({ id, key, one: one[key] ?? '–', another: another[key] ?? '–' }))
    })
  if (!rows.length)
    return <p class="pn-beforehand pn-muted">{l10n.t('The nodes have the same states in both traces here.')}</p>
  return (
    <table class="pn-differences">
      <TableHead titles={[l10n.t('Node'), l10n.t('What differs'), l10n.t('Left'), l10n.t('Right')]} />
      <tbody>
        {rows.map(({ id, key, one, another }) => (
          <tr>
            <td>{id}</td>
            <td>{key}</td>
            <td class="pn-code">{one}</td>
            <td class="pn-code">{another}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

type Facts = { readonly [key: string]: string }

/** Values that the table compares, by the name of the row. */
function factsOf(node: NodeState): Facts {
  const values = Object.entries(contextOf(node)).map(([key, value]) => [key, valueText(value)] as const)
  return {
    [l10n.t('state')]: nodeText(node),
    ...Object.fromEntries([...values, ...childRows(node)]),
    [l10n.t('timers')]: node.timers.join(', ') || '–',
  }
}
