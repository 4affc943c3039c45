/** A step that violates a `step` property becomes the end of its node's path: an edge to a vertex without successors. */
import { none } from '../tables/localSteps.js'
import { type Table, TableBuilder } from '../tables/tables.js'
import type { End, Goal } from './goal.js'

/** Other steps change no node, so the tuples without a last step stand for them. */
const changesNode = ({ sources, targets, locals }: Table, edge: number): boolean =>
  sources[edge] !== 0 && locals[sources[edge]] !== locals[targets[edge]]

/** One end for each two classes between which the node has a step. */
export function lastStepsOf(table: Table, classOf: Int32Array, ends: readonly End[]): End[] {
  const successors = ends.map(() => new Set<number>())
  table.sources.forEach((source, edge) => {
    if (changesNode(table, edge)) successors[classOf[source]].add(classOf[table.targets[edge]])
  })
  return ends.flatMap((end, index) => [...successors[index]].map((next) => ({ ...end, next: ends[next].state })))
}

export function withLastSteps(goal: Goal): Goal {
  const extended = goal.tables.nodes.map((table, node) => extend(table, goal.classOf[node], goal.ends[node]))
  return {
    ...goal,
    tables: { ...goal.tables, nodes: extended.map(({ table }) => table) },
    classOf: extended.map(({ classOf }) => classOf),
  }
}

function extend(table: Table, classOf: Int32Array, ends: readonly End[]): { table: Table; classOf: Int32Array } {
  const { locals, firstEdges, targets, causes, sent, lists } = table
  const added = [...ends.keys()].filter((index) => ends[index].next)
  const vertices = new Map(ends.map(({ state }) => [state, new Map<End['next'], number>()]))
  for (const [at, index] of added.entries()) vertices.get(ends[index].state)!.set(ends[index].next, locals.length + at)
  const stateAt = (vertex: number) => ends[classOf[vertex]].state
  const builder = new TableBuilder()
  for (const vertex of locals.keys()) {
    for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
      builder.addEdge(targets[edge], causes[edge], sent[edge])
      // Nobody can receive what the last step sends.
      if (changesNode(table, edge))
        builder.addEdge(vertices.get(stateAt(vertex))!.get(stateAt(targets[edge]))!, causes[edge], 0)
    }
    builder.endVertex()
  }
  for (const _ of added) builder.endVertex()
  return {
    table: builder.build([...locals, ...added.map(() => none)], lists),
    classOf: Int32Array.from([...classOf, ...added]),
  }
}

/** The ordinary edge of which an edge is a copy, if it is a last step. */
export const originalOf = ({ locals, targets }: Table, edge: number): number | undefined =>
  locals[targets[edge]] === none ? edge - 1 : undefined
