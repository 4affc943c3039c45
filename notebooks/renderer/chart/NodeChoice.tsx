/** Choice of the node that a statechart shows: the acting node, or a fixed one. */

import type { ComponentChildren } from 'preact'
import type { NodeId } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'

interface Props {
  readonly nodes: readonly NodeId[]
  readonly chosen: NodeId | undefined
  readonly acting: NodeId | undefined
  readonly onChoose: (node: NodeId | undefined) => void
  readonly children?: ComponentChildren
}

export function NodeChoice({ nodes, chosen, acting, onChoose, children }: Props) {
  return (
    <label class="pn-muted">
      {l10n.t('of')}{' '}
      <select value={chosen ?? ''} onChange={(event) => onChoose(event.currentTarget.value || undefined)}>
        <option value="">
          {l10n.t('who acts')}
          {acting === undefined ? '' : ` (${acting})`}
        </option>
        {nodes.map((node) => (
          <option value={node}>{node}</option>
        ))}
      </select>
      {children}
    </label>
  )
}
