import type { ShownRun } from '../../engine/search/parts.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import type { Model } from '../../engine/semantics/index.js'
import { DeadMessages } from './deadMessages.js'
import { EagerSteps } from './eagerSteps.js'
import { LazySteps } from './lazySteps.js'
import { LocalGraph } from './localGraph.js'
import { hasEffect, LocalMoves } from './localMoves.js'
import { PredicateReads } from './predicateReads.js'
import { Projections } from './projections.js'

/** The three reductions of one round. They assume that all local steps were known when the round began. */
export interface RoundAssumptions {
  readonly dead: DeadMessages
  readonly lazy: LazySteps
  readonly eager: EagerSteps
}

/** What the rounds of a search in macro steps have learnt about a model. */
export class LocalKnowledge {
  readonly graph: LocalGraph
  readonly moves: LocalMoves
  readonly projections: Projections
  readonly reads: PredicateReads
  /** By property name, the counterexample or witness that was found, as a run of the unreduced model. */
  readonly runs = new Map<string, ShownRun>()

  /** @param matters tests whether a delivery has an effect; see {@link LocalMoves} */
  constructor(
    readonly model: Model,
    readonly symmetry: Symmetry | undefined,
    matters = hasEffect,
  ) {
    this.graph = new LocalGraph(model, symmetry)
    this.moves = new LocalMoves(model, this.graph, symmetry, matters)
    this.projections = new Projections(model)
    this.reads = new PredicateReads(this.projections, symmetry, (property) => this.runs.has(property))
  }

  /** The estimated work of computing the moves, the graph and the predicate reads, in units of one successor. */
  get work(): number {
    return 100 * this.moves.size + 100 * this.graph.size + 30 * this.reads.evaluations
  }

  get bytes(): number {
    return 250 * this.moves.size + 50 * this.graph.size
  }

  /** Builds the reductions of a round, which assume that the earlier rounds have seen all local steps. */
  assume(round = this.graph.round): RoundAssumptions {
    const dead = new DeadMessages(this.moves, round)
    const lazy = new LazySteps(dead, this.projections)
    return { dead, lazy, eager: new EagerSteps(lazy) }
  }

  endRound(): void {
    this.graph.round++
    this.reads.extendProjections()
  }
}
