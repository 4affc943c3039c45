/**
 * Map of the states around a given state, with the actions between them: a part of the state space
 * that is small enough to draw.
 */

import { actionKinds } from '../../common/report/actionKinds.js'
import type { MapEdge, MapState, StateMap } from '../../common/report/exploring/exploring.js'
import { toJson } from '../../common/util/json.js'
import type { StateSpace } from '../../engine/properties/index.js'
import { isFault, type StateVectors, vectorsOf } from '../../engine/semantics/index.js'
import { type Enabled, enabledIn } from './enabled.js'

export interface MapLimits {
  /** Maximum number of distinct states. */
  readonly maxStates: number
  /** Maximum number of steps from the first state. */
  readonly depth: number
  readonly faults: boolean
}

/**
 * Collects the states breadth-first. They keep the ids that they have in the walk.
 *
 * @param violated names of the properties that a state violates, apart from the step that led to it
 */
export function mapOf(
  states: StateSpace,
  from: number,
  { maxStates, depth, faults }: MapLimits,
  violated: (state: number, vectors: StateVectors) => readonly string[],
): StateMap {
  const found = new Map<number, MapState>()
  const edges: MapEdge[] = []
  const add = (state: number, at: number) => {
    const vectors = vectorsOf(states, state)
    found.set(state, { state, depth: at, nodes: nodesIn(states, vectors), violates: violated(state, vectors), more: 0 })
  }
  add(from, 0)
  for (const [state, known] of found) {
    let more = 0
    for (const each of enabledIn(states, state)) {
      const fault = isFault(each.coded.kind)
      if ((fault && !faults) || !each.inside) continue
      if (!found.has(each.to)) {
        if (known.depth >= depth || found.size >= maxStates) {
          more++
          continue
        }
        add(each.to, known.depth + 1)
      }
      edges.push({ from: state, to: each.to, text: textOf(each), fault })
    }
    if (more > 0) found.set(state, { ...known, more })
  }
  return { from, states: [...found.values()], edges, complete: [...found.values()].every(({ more }) => more === 0) }
}

function nodesIn({ model }: StateSpace, { locals }: StateVectors): MapState['nodes'] {
  return model.nodes.map((_, node) => {
    const { up, snapshot } = model.localStates.all[locals[node]]
    return up ? toJson(snapshot?.value ?? {}) : null
  })
}

/** Short text of an action. */
function textOf({ action }: Enabled): string {
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
      return `${action.message.type}: ${action.from} → ${action.node}`
    case 'lose':
      return `${action.message.type}: ${action.from} ⇥ ${action.to}`
    case 'timer':
      return `${action.node}: ${action.timer}`
    case 'input':
      return `${action.node}: ${action.event.type}`
    case 'byzantine':
      return `${action.node} lies to ${action.to}`
    case 'disconnect':
      return `${action.between.join(' ↔ ')} breaks`
    case 'tick':
      return `${action.milliseconds} ms`
    default:
      return 'node' in action ? `${action.node} ${actionKinds[action.type].words.verb}` : action.type
  }
}
