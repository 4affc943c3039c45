/** Names the handlers of a simulation that may not have tested what their author meant. */
import type { RunAudit } from '../../tools/simulator/campaign/runAudit.js'
import { columnFaults, columnUsesOf, keyOfUse, type PlacedUse } from './replay/columns.js'
import { furthest, judgeReach, type Reach, reachOf } from './replay/reach.js'

export const simulatedHandlers: RunAudit<{ readonly reach: Reach; readonly columns: Record<string, PlacedUse> }> = {
  notesOf({ nodes }) {
    if (!nodes.some(({ kind }) => kind.isGenerated)) return undefined
    const columns = Object.fromEntries(columnUsesOf(nodes).map((use) => [keyOfUse(use), use]))
    return { reach: reachOf(nodes), columns }
  },
  merge: (one, other) => ({ reach: furthest(one.reach, other.reach), columns: { ...one.columns, ...other.columns } }),
  warningsOf: ({ reach, columns }, protocol, isComplete) => [
    ...(isComplete ? judgeReach(reach) : []),
    ...columnFaults(Object.values(columns), protocol).map(({ message }) => message),
  ],
}
