/** Random walks before the first round. They discover most local steps, even deep ones, and so save many rounds. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { TupleTree } from '../../engine/interning/index.js'
import { Judge } from '../../engine/properties/index.js'
import { Random } from '../../engine/search/random.js'
import { copyOf, Successors, type VectorPair } from '../../engine/semantics/index.js'
import type { SmallStep } from './lazySteps.js'
import type { LocalKnowledge, RoundAssumptions } from './localKnowledge.js'
import { applyStep } from './reducedSteps.js'

const maxStepsPerWalk = 50
/** The walks end after `maxIdleWalks` in a row have learnt nothing, or after `maxWork`. */
export const warmUpLimits = { maxIdleWalks: 300, maxWork: 15_000_000 }
/** Probabilities that a walk considers steps that spend a budget. Small ones make faults and inputs come late. */
const spendProbabilities = [1, 0.3, 0.1, 0.03]
const maxSamples = 200

export class WarmUpWalks {
  /** A uniform sample of the walks' states, with all their messages. */
  readonly samples: VectorPair[] = []
  #steps = 0
  readonly #assumed: RoundAssumptions
  readonly #successors: Successors
  readonly #bound: Judge
  readonly #configurations: TupleTree
  readonly #random = new Random(1)
  readonly #starts = new Map<number, VectorPair>()
  readonly #productiveStates: VectorPair[] = []
  readonly #unexplored: { readonly state: VectorPair; readonly step: SmallStep }[] = []
  #walks = 0
  #idleWalks = 0
  /** The current walk, and the size of the graph when it began. */
  #current: { readonly steps: Iterator<void>; readonly size: number } | undefined

  constructor(readonly knowledge: LocalKnowledge) {
    const { model } = knowledge
    this.#assumed = knowledge.assume()
    this.#successors = new Successors(model)
    this.#bound = new Judge(model)
    this.#configurations = new TupleTree(model.width)
  }

  /** See `workOf`. */
  get work(): number {
    return this.knowledge.work + 10 * this.#steps
  }

  get isDone(): boolean {
    return this.#idleWalks >= warmUpLimits.maxIdleWalks || this.work > warmUpLimits.maxWork
  }

  /** Takes one step of a walk. @returns whether that walk has ended */
  advance(): boolean {
    const { graph } = this.knowledge
    this.#current ??= {
      steps: this.#walk(spendProbabilities[this.#walks++ % spendProbabilities.length]),
      size: graph.size,
    }
    const { steps, size } = this.#current
    // Ignore errors: the search reports one if it reaches it.
    if (unlessThrown(() => steps.next().done, ProtocolError) === false) return false
    this.#idleWalks = graph.size > size ? 0 : this.#idleWalks + 1
    this.#current = undefined
    return true
  }

  /** Prefers a state with an unexpanded local configuration, then one where a walk learnt something, then a start. */
  #nextStart(): VectorPair {
    const [successors, random] = [this.#successors, this.#random]
    for (let next = this.#unexplored.pop(); next; next = this.#unexplored.pop()) {
      if (!next.step.to.config.ownMoves) return this.#after(next.state, next.step)
    }
    if (this.#productiveStates.length > 0 && random.below(4) > 0)
      return this.#productiveStates[random.below(this.#productiveStates.length)]
    const start = successors.starts[random.below(successors.starts.length)]
    return getOrMake(this.#starts, start, () => {
      successors.initialise(start)
      return copyOf(successors)
    })
  }

  *#walk(spendProbability: number): Generator<void, void> {
    const { moves } = this.knowledge
    let state = this.#nextStart()
    if (!this.#admits(state)) return
    for (let count = 0; count < maxStepsPerWalk; count++, yield) {
      const { size } = moves
      const steps = this.#stepsIn(state)
      if (moves.size > size) {
        this.#productiveStates.push(state)
        for (const step of steps) if (!step.to.config.ownMoves) this.#unexplored.push({ state, step })
      }
      const free = steps.filter(({ to }) => to.config.environment === state.configuration[state.network.length])
      const options = free.length > 0 && this.#random.unit() >= spendProbability ? free : steps
      if (options.length === 0) return
      const index = this.#random.below(++this.#steps)
      if (this.samples.length < maxSamples) this.samples.push(state)
      else if (index < maxSamples) this.samples[index] = state
      const next = this.#after(state, options[this.#random.below(options.length)])
      if (this.#admits(next)) state = next
    }
  }

  #after(state: VectorPair, step: SmallStep): VectorPair {
    const next = copyOf(state)
    applyStep(this.#assumed, next, step)
    return next
  }

  #stepsIn(state: VectorPair): SmallStep[] {
    const { lazy } = this.#assumed
    const successors = this.#successors
    successors.configuration.set(state.configuration)
    const steps: SmallStep[] = []
    for (let node = 0; node < state.network.length; node++) {
      for (const step of lazy.stepsFrom(lazy.sliceIn(state, node)))
        if (step.move.gate === 0 || successors.meetsCondition(step.move.gate - 1)) steps.push(step)
    }
    return steps
  }

  /** Records what the predicates read in a state. @returns `false` if it is outside the bound */
  #admits({ configuration, network }: VectorPair): boolean {
    const { reads, model } = this.knowledge
    reads.noteBound(configuration)
    const isInside =
      !model.protocol.within || this.#bound.inside(this.#configurations.intern(configuration), configuration, network)
    reads.noteState(configuration)
    reads.extendProjections()
    return isInside
  }
}
