/**
 * Makes a graph for ELK from a machine. States are nodes, nested as in the machine. All transitions between the
 * same two states are one edge.
 */
import type { ElkExtendedEdge, ElkNode } from 'elkjs'
import type { ChartArrow, ChartRequest, ChartState, Keyed } from '../report/chart/chart.js'
import type { StateOutline } from '../report/outline.js'
import { getOrMake } from '../util/collections.js'
import { keyed } from '../wording/chartStates.js'
import {
  lineHeight,
  type Notes,
  noteWidth,
  ownTexts,
  type Text,
  titleHeight,
  titleText,
  titleWidth,
  transitionTexts,
} from './texts.js'

export interface Graph {
  readonly root: ElkNode
  /** States by the ids of their nodes. */
  readonly states: ReadonlyMap<string, GraphState>
  /** Arrows by the ids of their edges. */
  readonly arrows: ReadonlyMap<string, GraphArrow>
  /** Ids of the dots that mark initial states. */
  readonly starts: readonly string[]
}

export interface GraphState extends Pick<ChartState, 'path' | 'name' | 'note' | 'type' | 'depth'> {
  readonly texts: readonly Text[]
  /** Width that the texts need, in pixels. */
  readonly width: number
}

export interface GraphArrow extends Pick<ChartArrow, 'kind' | 'from' | 'to' | 'keys'> {
  readonly texts: readonly Text[]
  /** Id of the node that shows the label, if the label is not part of the edge. */
  readonly pill?: string
}

export type Direction = 'RIGHT' | 'DOWN'

const marginPx = 10

/** @param missing extra width needed by compound states, by id, because ELK ignores the width of their texts */
export function graphOf(
  { name, machine, notes = {} }: Omit<ChartRequest, 'room'>,
  direction: Direction,
  labelWidth: number,
  missing: ReadonlyMap<string, number> = new Map(),
): Graph {
  const builder = new Builder(missing, notes, labelWidth)
  const top = builder.node(machine, '', name, 0)
  builder.join()
  const root: ElkNode = {
    id: 'chart',
    layoutOptions: { ...optionsOf(direction), 'elk.padding': '[top=1,left=1,bottom=1,right=1]' },
    children: [top],
    edges: builder.edges,
  }
  return { root, states: builder.states, arrows: builder.arrows, starts: builder.starts }
}

const optionsOf = (direction: Direction) => ({
  'elk.algorithm': 'layered',
  'elk.direction': direction,
  'elk.hierarchyHandling': 'INCLUDE_CHILDREN',
  'elk.json.shapeCoords': 'ROOT',
  'elk.json.edgeCoords': 'ROOT',
  'elk.edgeRouting': 'ORTHOGONAL',
  // Keeps the user's order of states in the drawing, as far as the arrows allow it.
  'elk.layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
  'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
  'elk.layered.mergeEdges': 'false',
  ...spacing,
})

const spacing = {
  'elk.spacing.nodeNode': '18',
  'elk.spacing.edgeNode': '12',
  'elk.spacing.edgeEdge': '10',
  'elk.spacing.edgeLabel': '4',
  'elk.spacing.labelNode': '6',
  'elk.spacing.nodeSelfLoop': '12',
  'elk.layered.spacing.nodeNodeBetweenLayers': '22',
  'elk.layered.spacing.edgeNodeBetweenLayers': '12',
  'elk.layered.spacing.edgeEdgeBetweenLayers': '10',
}

class Builder {
  readonly edges: ElkExtendedEdge[] = []
  readonly states = new Map<string, GraphState>()
  readonly arrows = new Map<string, GraphArrow>()
  readonly starts: string[] = []
  readonly #nodes = new Map<string, ElkNode>()
  /** Transitions that are drawn as arrows, with the state that declares each. */
  readonly #leading: { readonly from: string; readonly transition: Keyed }[] = []

  constructor(
    readonly missing: ReadonlyMap<string, number>,
    readonly notes: Notes,
    readonly labelWidth: number,
  ) {}

  node(state: StateOutline, path: string, name: string, depth: number): ElkNode {
    const inside = state.states.length > 0
    const transitions = keyed(path, state.transitions)
    // A compound state that re-enters itself is listed as text, because its arrow would have no place.
    const stays = ({ target }: Keyed) => target.length === 0 || (inside && target.every((to) => pathOf(to) === path))
    const inner = transitions.filter(stays).flatMap((each) => transitionTexts(each, this.notes, this.labelWidth, true))
    const texts = [...ownTexts(state, this.labelWidth), ...inner]
    this.#leading.push(...transitions.filter((each) => !stays(each)).map((transition) => ({ from: path, transition })))
    const title = titleText(state, name)
    const note = this.notes[path]
    // The 12 pixels are for the dot that marks an active state.
    const top = titleWidth(title) + 12 + (note === undefined ? 0 : noteWidth(note))
    const width = Math.max(44, top, ...texts.map((text) => text.width)) + 2 * marginPx
    this.states.set(idOf(path), { path, name: title, ...(note && { note }), type: state.type, depth, texts, width })
    const header = titleHeight + texts.length * lineHeight + (texts.length > 0 ? 4 : 0)
    const node: ElkNode = { id: idOf(path) }
    this.#nodes.set(path, node)
    const missing = this.missing.get(idOf(path)) ?? 0
    if (!inside) return Object.assign(node, { width, height: header + 10 })
    node.layoutOptions = {
      'elk.padding': `[top=${header + 14},left=${14 + missing / 2},bottom=14,right=${14 + missing / 2}]`,
      // Arrows then lead away from the initial state. Nested states do not inherit this option.
      'elk.layered.cycleBreaking.strategy': 'DEPTH_FIRST',
      ...spacing,
    }
    node.children = state.states.map((child) => this.node(child, below(path, child.key), child.key, depth + 1))
    const first = state.initial
    if (state.type === 'compound' && first !== undefined) this.#start(path, first)
    for (const { type, key, initial } of state.states) {
      if (type === 'history' && initial !== undefined) this.#default(below(path, key), below(path, initial))
    }
    return node
  }

  /** Makes edges from the transitions. All states must be known first. */
  join(): void {
    const joined = new Map<string, { from: string; to: string; transitions: Keyed[] }>()
    for (const { from, transition } of this.#leading) {
      for (const [index, target] of transition.target.entries()) {
        const to = pathOf(target)
        if (!this.#nodes.has(to)) continue
        // A transition with several targets shows its text only at the first one.
        const key = JSON.stringify([from, to, index > 0])
        getOrMake(joined, key, () => ({ from, to, transitions: [] })).transitions.push(transition)
      }
    }
    for (const { from, to, transitions } of joined.values()) {
      const texts = transitions.flatMap((each) => transitionTexts(each, this.notes, this.labelWidth))
      const keys = transitions.map(({ key }) => key)
      if (isInside(to, from)) this.#fromAll(from, to, keys, texts)
      else this.#edge(idOf(from), idOf(to), { kind: 'transition', from, to, keys, texts })
    }
  }

  /**
   * Adds an arrow from a compound state to a state inside it. ELK draws no such edge, so the arrow starts at a node
   * that shows the label.
   */
  #fromAll(from: string, to: string, keys: readonly string[], texts: readonly Text[]): void {
    const pill = `all:${this.arrows.size}`
    this.#nodes.get(from)?.children?.push({ id: pill, ...sizeOf(texts) })
    this.#edge(pill, idOf(to), { kind: 'all', from, to, keys, texts, pill })
  }

  #start(path: string, first: string): void {
    const id = `start:${path}`
    this.starts.push(id)
    this.#nodes.get(path)?.children?.unshift({ id, width: 9, height: 9 })
    const to = below(path, first)
    this.#edge(id, idOf(to), { kind: 'start', from: path, to, keys: [], texts: [] })
  }

  #default(history: string, to: string): void {
    this.#edge(idOf(history), idOf(to), { kind: 'default', from: history, to, keys: [], texts: [] })
  }

  #edge(source: string, target: string, arrow: GraphArrow): void {
    const texts = arrow.pill ? [] : arrow.texts
    const id = `arrow:${this.arrows.size}`
    this.arrows.set(id, arrow)
    const label = {
      id: `label:${id}`,
      text: texts.map(({ text }) => text).join('\n'),
      ...sizeOf(texts),
      layoutOptions: { 'elk.edgeLabels.inline': String(source !== target), 'elk.edgeLabels.placement': 'CENTER' },
    }
    this.edges.push({ id, sources: [source], targets: [target], ...(texts.length > 0 && { labels: [label] }) })
  }
}

const sizeOf = (texts: readonly Text[]) => ({
  width: Math.max(...texts.map(({ width }) => width)) + 10,
  height: texts.length * lineHeight + 4,
})

const idOf = (path: string): string => `state:${path}`

const below = (path: string, key: string): string => (path ? `${path}.${key}` : key)

const isInside = (path: string, around: string): boolean =>
  path !== around && (around === '' || path.startsWith(`${around}.`))

/** Path of a target. Transitions name the machine itself "any state". */
const pathOf = (target: string): string => (target === 'any state' ? '' : target)
