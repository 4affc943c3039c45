import type { Model } from '../../../semantics/index.js'
import type { ShownRun } from '../../parts.js'
import type { Symmetry } from '../symmetry/symmetry.js'
import { DeadMessages } from './deadMessages.js'
import { EagerSteps } from './eagerSteps.js'
import { LocalGraph } from './localGraph.js'
import { LocalMoves } from './localMoves.js'
import { Looks } from './looks.js'
import { Pictures } from './pictures.js'
import { Places } from './places.js'
import { hasEffect } from './trials.js'

/** What one round takes for granted. */
export interface Assumed {
  readonly dead: DeadMessages
  readonly places: Places
  readonly eager: EagerSteps
}

/** What the rounds of a search in macro steps have learnt about a model. */
export class Knowledge {
  readonly graph: LocalGraph
  readonly moves: LocalMoves
  readonly looks: Looks
  readonly pictures: Pictures
  /** The real runs that decide properties. */
  readonly runs = new Map<string, ShownRun>()

  /** @param matters see {@link LocalMoves} */
  constructor(
    readonly model: Model,
    readonly symmetry: Symmetry | undefined,
    matters = hasEffect,
  ) {
    this.graph = new LocalGraph(model, symmetry)
    this.moves = new LocalMoves(model, this.graph, symmetry, matters)
    this.looks = new Looks(model)
    this.pictures = new Pictures(this.looks, symmetry, (property) => this.runs.has(property))
  }

  /** Estimated cost of learning it, in successors. */
  get work(): number {
    return 100 * this.moves.size + 100 * this.graph.size + 30 * this.pictures.evaluations
  }

  /** An estimate for JavaScript objects. */
  get bytes(): number {
    return 250 * this.moves.size + 50 * this.graph.size
  }

  /** Takes what was known before a round for all that there is. */
  assume(round = this.graph.round): Assumed {
    const dead = new DeadMessages(this.moves, round)
    const places = new Places(dead, this.looks)
    return { dead, places, eager: new EagerSteps(places) }
  }

  endRound(): void {
    this.graph.round++
    this.pictures.renew()
  }
}
