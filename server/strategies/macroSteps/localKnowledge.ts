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

/** The three reductions of one round, which assume that the steps known at its start are all there are. */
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
  /** By property, the real run that decides it. */
  readonly runs = new Map<string, ShownRun>()

  /** @param matters see {@link LocalMoves} */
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

  /** Estimated work spent on learning all this, in successors. */
  get work(): number {
    return 100 * this.moves.size + 100 * this.graph.size + 30 * this.reads.evaluations
  }

  /** Estimated heap size. */
  get bytes(): number {
    return 250 * this.moves.size + 50 * this.graph.size
  }

  /** Builds reductions which assume that what was known before `round` is complete. */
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
