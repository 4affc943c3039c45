/** Turns a property into a `ProofGoal`: the combinations of final node states that violate or witness it. */
import { memoize } from '../../../../engine/code/syntax.js'
import { propertyOf } from '../../../../engine/properties/index.js'
import type { Model } from '../../../../engine/semantics/index.js'
import { none } from '../tables/localSteps.js'
import { localsByNode } from '../tables/recorder.js'
import { type NodeTable, type NodeTables, TableBuilder } from '../tables/tables.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from '../work.js'
import type { LocalClass, PathEnd, ProofGoal } from './classes.js'
import { ClassPredicate } from './classPredicate.js'
import { ClassTuples } from './tuples.js'

/** @param maxDown if given, excludes final states in which more nodes than this are certainly down */
export function goalOf(
  model: Model,
  tables: NodeTables,
  name: string,
  meter: WorkMeter,
  maxDown?: number,
): Resumable<ProofGoal> {
  const property = propertyOf(model.protocol, name)!
  if (property.decidedBy !== 'state' && property.judges !== 'steps') throw new Error(`"${name}" has no goal.`)
  const predicate = new ClassPredicate(model, name, property.predicate, meter, property.judges === 'steps')
  const isDown = memoize(({ locals }: LocalClass) => locals.every((local) => !model.localStates.all[local].isReachable))
  return goalWhere(predicate, tables, (value, tuple) => {
    if (predicate.hasReadNetwork) throw new ProofAbandoned('It reads the messages in flight.')
    if (maxDown && tuple.filter(({ state }) => isDown(state)).length > maxDown) return false
    // A proof must also show that no run makes the predicate throw.
    return value === undefined || value === property.decisive
  })
}

/** The goal of making `within` throw while no message is in flight. */
export const goalOfWithinThrowing = (
  model: Model,
  tables: NodeTables,
  within: (state: never) => boolean,
  meter: WorkMeter,
): Resumable<ProofGoal> =>
  goalWhere(new ClassPredicate(model, 'within', within, meter), tables, (value) => value === undefined)

function goalWhere(
  predicate: ClassPredicate,
  tables: NodeTables,
  decides: (value: boolean | undefined, tuple: readonly PathEnd[]) => boolean,
): Resumable<ProofGoal> {
  const { meter, isStepProperty } = predicate
  const { recording } = tables
  const atomsOf = ({ node, locals }: LocalClass) => locals.map((local) => recording.nodes[node].states.get(local)!.atom)

  function isSought(tuple: readonly PathEnd[]): boolean {
    const value = predicate.valueIn(
      tuple.map(({ state }) => state),
      tuple.find(({ next }) => next)?.next,
    )
    return decides(value, tuple)
  }

  return predicate.withClasses(localsByNode(recording), function* (classes) {
    const classOf = tables.nodes.map(({ locals }, node) => {
      const byLocal = new Map(classes[node].flatMap((each, index) => each.locals.map((local) => [local, index])))
      return Int32Array.from(locals, (local) => byLocal.get(local) ?? none)
    })
    const ends = classes.map((own, node): PathEnd[] => {
      const states = own.map((state) => ({ state, compatible: recording.pairs.unionOf(atomsOf(state)) }))
      return isStepProperty ? [...states, ...lastStepsOf(tables.nodes[node], classOf[node], states)] : states
    })
    const tuples = new ClassTuples(ends, meter)
    yield* tuples.findCompatible(atomsOf)
    const goal = { tables, ends, classOf, pairs: [], diagram: yield* tuples.select(isSought) }
    if (goal.diagram === false) return goal
    return isStepProperty ? withLastSteps(goal) : { ...goal, ...(yield* tuples.extractPairs(goal.diagram)) }
  })
}

// A step that violates a `step` property becomes the end of its node's path: an edge to a vertex without successors.

/** Whether an edge changes its node's local state. All other edges are checked as one stuttering step. */
const changesNode = ({ sources, targets, locals }: NodeTable, edge: number): boolean =>
  sources[edge] !== 0 && locals[sources[edge]] !== locals[targets[edge]]

/** One `PathEnd` for each pair of local-state classes between which the node has a step. */
function lastStepsOf(table: NodeTable, classOf: Int32Array, ends: readonly PathEnd[]): PathEnd[] {
  const successors = ends.map(() => new Set<number>())
  table.sources.forEach((source, edge) => {
    if (changesNode(table, edge)) successors[classOf[source]].add(classOf[table.targets[edge]])
  })
  return ends.flatMap((end, index) => [...successors[index]].map((next) => ({ ...end, next: ends[next].state })))
}

export function withLastSteps(goal: ProofGoal): ProofGoal {
  const extended = goal.tables.nodes.map((table, node) => addLastSteps(table, goal.classOf[node], goal.ends[node]))
  return {
    ...goal,
    tables: { ...goal.tables, nodes: extended.map(({ table }) => table) },
    classOf: extended.map(({ classOf }) => classOf),
  }
}

function addLastSteps(
  table: NodeTable,
  classOf: Int32Array,
  ends: readonly PathEnd[],
): { table: NodeTable; classOf: Int32Array } {
  const { locals, firstEdges, targets, causes, sent, lists } = table
  const added = [...ends.keys()].filter((index) => ends[index].next)
  const vertices = new Map(ends.map(({ state }) => [state, new Map<PathEnd['next'], number>()]))
  for (const [at, index] of added.entries()) vertices.get(ends[index].state)!.set(ends[index].next, locals.length + at)
  const stateAt = (vertex: number) => ends[classOf[vertex]].state
  const builder = new TableBuilder()
  for (const vertex of locals.keys()) {
    for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
      builder.addEdge(targets[edge], causes[edge], sent[edge])
      // The copy that ends the run sends nothing (list 0), because no later step could receive it.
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

/** If `edge` is a copy that ends the run (see {@link withLastSteps}): the edge that it was copied from. */
export const originalEdgeOf = ({ locals, targets }: NodeTable, edge: number): number | undefined =>
  locals[targets[edge]] === none ? edge - 1 : undefined
