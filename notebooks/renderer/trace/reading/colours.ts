/** Colours of the nodes along a trace. */
import { type Palette, paletteOf } from '../../../../server/common/report/chart/stateColours.js'
import type { TraceState } from '../../../../server/common/report/trace/presentState.js'
import type { NodeId, NodeState, Trace } from '../../../../server/common/report/trace/trace.js'
import { nodeText } from '../../../../server/common/wording/values.js'

/** Palette index of a node's colour after a step; `undefined` for a node that is down, or an unknown id. */
export type ColourOf = (id: NodeId, step: number) => number | undefined

/** @param textOf text of a node that decides its colour */
export function coloursOf(
  { stateOrder }: Trace,
  states: readonly TraceState[],
  textOf: (node: NodeState) => string = nodeText,
): { palette: Palette; colourOf: ColourOf } {
  const all = new Set(states.flatMap(({ nodes }) => Object.values(nodes)))
  const palette = paletteOf([...all].filter(({ up }) => up).map(textOf), stateOrder)
  const colourOf: ColourOf = (id, step) => {
    const node = states[step].nodes[id]
    return node?.up ? palette.get(textOf(node)) : undefined
  }
  return { palette, colourOf }
}
