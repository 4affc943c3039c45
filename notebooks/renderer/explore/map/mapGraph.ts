/**
 * Makes a graph from a map of states: groups states into places, and hides the places behind
 * collapsed ones. Does not use the DOM.
 */

import type { MapState, StateMap } from '../../../../server/common/report/exploring/exploring.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { countIn, getOrMake } from '../../../../server/common/util/collections.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { stateText } from '../../../../server/common/wording/values.js'

/**
 * Rule for states that share a place. `'state'`: each state has its own. `'nodes'`: states in which every node has the
 * same state value. `'roles'`: states in which each role has the same number of nodes for each state value.
 */
export type Grouping = 'state' | 'nodes' | 'roles'

/** A state, or several states that are drawn as one. */
export interface Place {
  readonly key: string
  /** States of the place, the nearest first. */
  readonly states: readonly MapState[]
  /** One line for each role: `server: follower ×2, leader`. */
  readonly lines: readonly string[]
  /** True if the place has an edge to another place. */
  readonly leads: boolean
  /** For a collapsed place: number of hidden places, which can be reached only through this one. */
  readonly hides?: number
}

export interface MapLine {
  /** Indices of the edge's source and target in {@link MapGraph.places}. */
  readonly from: number
  readonly to: number
  /** Texts of the actions between the two places, each once. */
  readonly texts: readonly string[]
  /** True if every action on this edge is a fault. */
  readonly fault: boolean
}

export interface MapGraph {
  /** Places level by level. The first one contains the first state of the map. */
  readonly places: readonly Place[]
  readonly lines: readonly MapLine[]
}

/** @param collapsed keys of the collapsed places, whose successors are hidden */
export function mapGraph(
  map: StateMap,
  nodes: Trace['nodes'],
  grouping: Grouping,
  collapsed: ReadonlySet<string> = new Set(),
): MapGraph {
  const whole = grouped(map, nodes, grouping)
  const shown = reached(whole, collapsed)
  const isShown = whole.places.map((_, index) => shown.has(index))
  const numbers = new Map([...shown].sort((a, b) => a - b).map((index, number) => [index, number]))
  const places = whole.places.flatMap((place, index) => {
    if (!isShown[index]) return []
    if (!collapsed.has(place.key)) return [place]
    return [{ ...place, hides: whole.places.length - reached(whole, new Set([place.key])).size }]
  })
  const lines = whole.lines.flatMap((line) => {
    const isCut = !isShown[line.from] || !isShown[line.to] || collapsed.has(whole.places[line.from].key)
    return isCut ? [] : [{ ...line, from: numbers.get(line.from)!, to: numbers.get(line.to)! }]
  })
  return { places, lines }
}

function grouped(map: StateMap, nodes: Trace['nodes'], grouping: Grouping): MapGraph {
  const groups = new Map<string, { states: MapState[]; lines: readonly string[] }>()
  const groupOf = new Map<number, string>()
  for (const state of map.states) {
    const lines = roleLines(state.nodes, nodes)
    const key =
      grouping === 'state' ? String(state.state) : grouping === 'nodes' ? JSON.stringify(state.nodes) : lines.join('\n')
    getOrMake(groups, key, () => ({ states: [], lines })).states.push(state)
    groupOf.set(state.state, key)
  }
  const keys = [...groups.keys()]
  const indexOf = new Map(keys.map((key, index) => [key, index]))
  const joined = new Map<string, { from: number; to: number; texts: Set<string>; fault: boolean }>()
  for (const { from, to, text, fault } of map.edges) {
    const ends = { from: indexOf.get(groupOf.get(from)!)!, to: indexOf.get(groupOf.get(to)!)! }
    if (ends.from === ends.to) continue
    const key = `${ends.from} → ${ends.to}`
    const line = joined.get(key) ?? { ...ends, texts: new Set(), fault: true }
    line.texts.add(text)
    line.fault &&= fault
    joined.set(key, line)
  }
  const lines = [...joined.values()].map((line) => ({ ...line, texts: [...line.texts] }))
  const leading = new Set(lines.map(({ from }) => from))
  const places = keys.map((key, index) => ({ key, ...groups.get(key)!, leads: leading.has(index) }))
  return { places, lines }
}

/** Indices of the places that can be reached from the first one without passing through a closed place. */
function reached({ places, lines }: MapGraph, closed: ReadonlySet<string>): ReadonlySet<number> {
  const after = places.map((): number[] => [])
  for (const { from, to } of lines) after[from].push(to)
  const found = new Set([0])
  for (const index of found) if (!closed.has(places[index].key)) for (const next of after[index]) found.add(next)
  return found
}

/** Text of the state values in each role. */
function roleLines(values: readonly (JsonValue | null)[], nodes: Trace['nodes']): string[] {
  const roles = [...new Set(nodes.map(({ role }) => role))]
  return roles.map((role) => {
    const counts = new Map<string, number>()
    nodes.forEach((node, index) => {
      if (node.role !== role) return
      const value = values[index]
      const text = value === null ? 'down' : stateText(value) || 'up'
      countIn(counts, text)
    })
    return `${role}: ${[...counts]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([text, count]) => (count > 1 ? `${text} ×${count}` : text))
      .join(', ')}`
  })
}
