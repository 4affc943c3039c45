import { ProtocolError } from '../../../../protocols/model/index.js'
import type { ShownRun } from '../../../engine/search/parts.js'
import type { Search } from '../../../engine/search/search.js'
import { copyOf, type VectorPair } from '../../../engine/semantics/index.js'
import { NodeMoves } from '../nodeMoves.js'
import { type PathStage, realRun, type StagedPath, statesAlong } from '../realRun.js'
import type { TableRun } from './circles.js'
import { originalEdgeOf } from './goals/goalOf.js'
import { isMessage, type NodeTables, type Signal } from './tables/tables.js'
import { BoundFailure } from './work.js'

/** An edge of a node's transition table, translated back into local states and envelopes. */
export interface PlannedStep {
  readonly node: number
  readonly next: number
  readonly cause: Signal | undefined
  readonly sent: readonly number[]
  readonly kind: 'start' | 'onlySends' | 'moves' | 'last'
}

/** Replays an abstract run in the declared model. @returns the run, if it violates or witnesses the property */
export function replay(search: Search, tables: NodeTables, run: TableRun, property: string): ShownRun | undefined {
  const moves = new NodeMoves(search.model)
  const path = stagedPathOf(search, moves, tables, run)
  return path && realRun(search, moves, property, path).run
}

/** The states that the declared model passes through when it follows an abstract run as far as it can. */
export function replayedStates(search: Search, tables: NodeTables, run: TableRun): VectorPair[] {
  const moves = new NodeMoves(search.model)
  const path = stagedPathOf(search, moves, tables, run)
  return path ? statesAlong(search, moves, path) : []
}

/** @throws BoundFailure if `within` throws while the declared model replays the run */
export function throwIfWithinFails(search: Search, tables: NodeTables, run: TableRun): void {
  try {
    replayedStates(search, tables, run)
  } catch (cause) {
    throw cause instanceof ProtocolError ? new BoundFailure(cause.message, { cause }) : cause
  }
}

function stagedPathOf(search: Search, moves: NodeMoves, tables: NodeTables, run: TableRun): StagedPath | undefined {
  const steps = plannedStepsOf(tables, run)
  const ofKind = (...kinds: PlannedStep['kind'][]) => steps.filter(({ kind }) => kinds.includes(kind))
  const start = findInitialState(search, ofKind('start'))
  if (!start) return undefined
  const { environment, nodes } = search.model
  const messages = new Set(ofKind('start').flatMap(({ sent }) => sent))
  const stages: PathStage[] = []
  for (const { node, next, cause, sent, kind } of [...ofKind('onlySends', 'moves'), ...ofKind('last')]) {
    // `realRun` adds the steps that only send, as often as their messages are needed.
    if (kind !== 'onlySends') {
      const configuration = stages.at(-1)?.after ?? start.configuration
      const envelope = cause && isMessage(cause) ? cause.envelope : undefined
      const spendsAlike = (after: Int32Array) =>
        tables.recording.budgets.every(({ slot }, budget) => {
          const isSpent = environment.at(after[nodes.length], slot) < environment.at(configuration[nodes.length], slot)
          return isSpent === (cause !== undefined && !isMessage(cause) && cause.budget === budget)
        })
      const move = (
        envelope === undefined ? moves.localMoves(configuration) : moves.deliveries(configuration, envelope)
      ).find(
        ({ after, step }) =>
          nodes.every((_, each) => after[each] === (each === node ? next : configuration[each])) &&
          sent.every((each) => step?.sent.includes(each)) &&
          spendsAlike(after),
      )
      if (!move) break
      stages.push({
        configuration,
        messages: [...messages],
        cause: envelope,
        sent: move.step?.sent ?? [],
        after: move.after,
      })
    }
    for (const envelope of sent) messages.add(envelope)
  }
  return { start, stages }
}

export const plannedStepsOf = (tables: NodeTables, run: TableRun): PlannedStep[] =>
  run.map(({ node, edge }) => plannedStepOf(tables, node, edge))

function plannedStepOf({ nodes, signals }: NodeTables, node: number, taken: number): PlannedStep {
  const { sources, targets, causes, sent, lists, locals } = nodes[node]
  const edge = originalEdgeOf(nodes[node], taken) ?? taken
  const kind = sources[edge] === 0 ? 'start' : sources[edge] === targets[edge] ? 'onlySends' : 'moves'
  const messages = lists[sent[edge]].map((signal) => signals[signal]).filter(isMessage)
  return {
    node,
    next: locals[targets[edge]],
    cause: signals[causes[edge]],
    sent: messages.map(({ envelope }) => envelope),
    kind: edge === taken ? kind : 'last',
  }
}

/** Finds an initial state that satisfies `within`, and in which the nodes take the wanted first steps. */
function findInitialState(search: Search, wanted: readonly PlannedStep[]): VectorPair | undefined {
  const { successors } = search
  for (const start of successors.starts) {
    const steps = successors.initialise(start)
    const isTaken = ({ node, next, sent }: PlannedStep) =>
      steps[node].next === next && sent.every((each) => steps[node].sent.includes(each))
    if (wanted.every(isTaken) && search.find() >= 0) return copyOf(successors)
  }
  return undefined
}
