/** Lanes of the space-time diagram: one for each node, or for each run of a handler whose runs overlap. */

import { colours, type Palette } from '../../../../server/common/report/chart/stateColours.js'
import type { TraceState } from '../../../../server/common/report/trace/presentState.js'
import type { NodeId, NodeState, Trace } from '../../../../server/common/report/trace/trace.js'
import { type Runs, runsOf } from '../../../../server/common/wording/trace/runs.js'
import type { ColourOf } from '../reading/colours.js'
import type { Journey } from '../reading/journeys.js'

export interface UnplacedLane {
  readonly id: NodeId
  readonly role: string
  /** Text of the head: `api1`, or `api1 #2` for a run. */
  readonly name: string
  /** Number of the lane's run, and all runs of its node. Both are absent if the node has only one lane. */
  readonly run?: number
  readonly runs?: Runs
}

export interface Lane extends UnplacedLane {
  readonly x: number
  /** Distances to the neighbouring lanes, or else to the edges of the drawing. */
  readonly left: number
  readonly right: number
  /** Width that the lane's head may take while those of its neighbours take theirs. */
  readonly width: number
}

export interface Lanes {
  readonly lanes: readonly Lane[]
  /** Width of the drawing. Larger than the available width if that is too narrow for the lanes. */
  readonly width: number
}

/** Space for the row numbers, to the left of the first lane. */
export const gutter = 38

/** The lanes of some nodes of a trace, role by role. */
export const lanesOfNodes = (trace: Trace, nodes: Trace['nodes']): UnplacedLane[] =>
  [...Map.groupBy(nodes, ({ role }) => role).values()].flat().flatMap((node): UnplacedLane[] => {
    const runs = runsOf(trace, node.id)
    if (!runs) return [{ ...node, name: node.id }]
    return Array.from({ length: runs.count }, (_, at) => ({
      ...node,
      name: `${node.id} #${at + 1}`,
      run: at + 1,
      runs,
    }))
  })

/**
 * The lanes that a message connects; `undefined` for a hidden one.
 * @param arrives the step in which it does, since each copy of a message may begin another run
 */
export function endsOf<L extends UnplacedLane>(
  { message: { from, to, awaited }, sent }: Journey,
  lanes: readonly L[],
  arrives?: number,
): readonly [from: L | undefined, to: L | undefined] {
  const laneOf = (node: NodeId, step: number | undefined) =>
    lanes.find((lane) => {
      if (lane.id !== node || !lane.run) return lane.id === node
      return awaited?.node === node ? lane.run === awaited.run : step === undefined || takes(lane, step)
    })
  return [laneOf(from, sent), laneOf(to, arrives)]
}

/** Is a step of the lane's node drawn in this lane? */
export const takes = ({ run, runs }: UnplacedLane, step: number): boolean => run === runs?.acting[step]

/** Part of a lane in which the shown state of the node stays the same. */
export interface Stretch {
  readonly node: NodeId
  readonly x: number
  /** The steps that enter and leave the state. If it is never left, `to` is the number of steps plus one. */
  readonly from: number
  readonly to: number
  readonly down: boolean
  /** True if the node has left, or has not joined yet. Implies `down`. */
  readonly absent: boolean
  /** Empty in the lane of a run that is not under way. */
  readonly state: string
  /** Palette index of the state's colour; `undefined` if the node is down, or the run is not under way. */
  readonly colour: number | undefined
}

export function stretchesOf(
  lanes: readonly Lane[],
  states: readonly TraceState[],
  laneText: (node: NodeState) => string,
  { palette, colourOf }: { palette: Palette; colourOf: ColourOf },
): Stretch[] {
  const used = new Set(palette.values())
  const spare = [...Array(colours).keys()].filter((colour) => !used.has(colour))
  return lanes.flatMap(({ id, x, run = 1, runs }) => {
    const textAt = (step: number) => {
      const node = states[step].nodes[id]
      return node.up && runs && !runs.underWay[step].has(run) ? '' : laneText(node)
    }
    const stretches: Stretch[] = []
    let from = 0
    for (let row = 1; row <= states.length; row++) {
      const node = states[from].nodes[id]
      const next = states[row]?.nodes[id]
      if (!node || (next && ((next === node && !runs) || textAt(row) === textAt(from)))) continue
      const state = textAt(from)
      // The first run has the colour of the node, and each other one a colour that no state has.
      const colour = state && node.up ? (spare[run - 2] ?? colourOf(id, from)) : undefined
      stretches.push({ node: id, x, from, to: row, down: !node.up, absent: node.absent === true, state, colour })
      from = row
    }
    return stretches
  })
}
