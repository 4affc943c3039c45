/** State of a node's machine at a step of a trace. */

import { activeStates, actorOf, takenIn } from '../../server/common/editor/activity.js'
import type { MachineMoment, MachineOfRole } from '../../server/common/report/chart/chart.js'
import type { StateOutline } from '../../server/common/report/outline.js'
import type { NodeId, Trace } from '../../server/common/report/trace/trace.js'
import { happeningText } from '../../server/common/wording/trace/happening.js'
import { startOf, stepOf } from '../../server/common/wording/trace/stepNumbers.js'

export interface TracedMoment {
  /** Name of the protocol. */
  readonly protocol: string
  readonly trace: Trace
  /** Number of the step; 0 is the initial state. */
  readonly step: number
}

/** The node that acts in a step. If none does, the last node that acted, or the first node. */
export function actingAt({ trace, step }: TracedMoment): NodeId | undefined {
  const acted = trace.steps.slice(0, step).findLast((each) => actorOf(each) !== undefined)
  return (acted && actorOf(acted)) ?? trace.nodes[0]?.id
}

/**
 * @param machine the drawn machine, and the roles that run it
 * @param chosen the node that the user has chosen to follow; `undefined` if there is none
 * @returns `undefined` if no node of the trace runs the machine
 */
export function machineMoment(
  moment: TracedMoment,
  { outline, roles }: { readonly outline: StateOutline; readonly roles: readonly MachineOfRole[] },
  chosen: NodeId | undefined,
): MachineMoment | undefined {
  const { protocol, trace, step } = moment
  const played = new Set(roles.flatMap((each) => (each.protocol === protocol ? [each.role] : [])))
  const running = trace.nodes.flatMap(({ id, role }) => (played.has(role) ? [id] : []))
  const acting = actingAt(moment)
  const follows = chosen !== undefined && running.includes(chosen)
  const node = [chosen, acting, ...running].find((id) => id !== undefined && running.includes(id))
  if (node === undefined) return undefined
  const last = trace.steps.slice(0, step).findLast(({ nodes }) => nodes[node])
  const state = (last ?? trace.initial).nodes[node]
  const taken = trace.steps[step - 1]
  return {
    text: taken ? `${stepOf(trace, step)}: ${happeningText(trace, taken)}.` : `${startOf(trace)}.`,
    node,
    ...(acting !== undefined && { acting }),
    ...(follows && { chosen }),
    nodes: trace.nodes.map(({ id }) => id),
    up: state.up,
    active: [...activeStates(state)],
    taken: taken && actorOf(taken) === node ? [...takenIn(taken, outline)] : [],
  }
}
