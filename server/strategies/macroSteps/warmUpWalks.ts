/** The step limit of a warm-up walk. These random walks discover most local steps early, which saves many rounds. */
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
/** The warm-up ends after `maxIdleWalks` walks in a row have found no new local step, or after `maxWork`. */
export const warmUpLimits = { maxIdleWalks: 300, maxWork: 15_000_000 }
/** The probabilities that a walk considers faults and inputs, used in turn. Low values make those come late. */
const spendProbabilities = [1, 0.3, 0.1, 0.03]
const maxSamples = 200

export class WarmUpWalks {
  /** A uniform sample of the walks' states, with all their messages. */
  readonly samples: VectorPair[] = []
  #stepCount = 0
  readonly #reductions: RoundAssumptions
  readonly #successors: Successors
  readonly #bound: Judge
  readonly #configurations: TupleTree
  readonly #random = new Random(1)
  readonly #initialStates = new Map<number, VectorPair>()
  readonly #productiveStates: VectorPair[] = []
  readonly #unexploredSteps: { readonly state: VectorPair; readonly step: SmallStep }[] = []
  #walkCount = 0
  #fruitlessWalkCount = 0
  /** The current walk, and the size of the graph when it began. */
  #currentWalk: { readonly steps: Iterator<void>; readonly size: number } | undefined

  constructor(readonly knowledge: LocalKnowledge) {
    const { model } = knowledge
    this.#reductions = knowledge.assume()
    this.#successors = new Successors(model)
    this.#bound = new Judge(model)
    this.#configurations = new TupleTree(model.width)
  }

  /** The work done so far, in the unit of `workOf`. */
  get work(): number {
    return this.knowledge.work + 10 * this.#stepCount
  }

  get isDone(): boolean {
    return this.#fruitlessWalkCount >= warmUpLimits.maxIdleWalks || this.work > warmUpLimits.maxWork
  }

  /** Takes one step of a walk. @returns whether that walk has ended */
  advance(): boolean {
    const { graph } = this.knowledge
    this.#currentWalk ??= {
      steps: this.#walk(spendProbabilities[this.#walkCount++ % spendProbabilities.length]),
      size: graph.size,
    }
    const { steps, size } = this.#currentWalk
    // An error only ends the walk. The search reports the error if it reaches the same state.
    if (unlessThrown(() => steps.next().done, ProtocolError) === false) return false
    this.#fruitlessWalkCount = graph.size > size ? 0 : this.#fruitlessWalkCount + 1
    this.#currentWalk = undefined
    return true
  }

  /** Picks a walk's first state: preferably an unexplored state, else one that showed new moves, or an initial one. */
  #pickStartState(): VectorPair {
    const [successors, random] = [this.#successors, this.#random]
    for (let next = this.#unexploredSteps.pop(); next; next = this.#unexploredSteps.pop()) {
      if (!next.step.to.config.ownMoves) return this.#stateAfter(next.state, next.step)
    }
    if (this.#productiveStates.length > 0 && random.below(4) > 0)
      return this.#productiveStates[random.below(this.#productiveStates.length)]
    const start = successors.starts[random.below(successors.starts.length)]
    return getOrMake(this.#initialStates, start, () => {
      successors.initialise(start)
      return copyOf(successors)
    })
  }

  *#walk(spendProbability: number): Generator<void, void> {
    const { moves } = this.knowledge
    let state = this.#pickStartState()
    if (!this.#recordReadsAndCheckBound(state)) return
    for (let count = 0; count < maxStepsPerWalk; count++, yield) {
      const { size } = moves
      const steps = this.#enabledStepsIn(state)
      if (moves.size > size) {
        this.#productiveStates.push(state)
        for (const step of steps) if (!step.to.config.ownMoves) this.#unexploredSteps.push({ state, step })
      }
      const free = steps.filter(({ to }) => to.config.environment === state.configuration[state.network.length])
      const options = free.length > 0 && this.#random.unit() >= spendProbability ? free : steps
      if (options.length === 0) return
      const index = this.#random.below(++this.#stepCount)
      if (this.samples.length < maxSamples) this.samples.push(state)
      else if (index < maxSamples) this.samples[index] = state
      const next = this.#stateAfter(state, options[this.#random.below(options.length)])
      if (this.#recordReadsAndCheckBound(next)) state = next
    }
  }

  #stateAfter(state: VectorPair, step: SmallStep): VectorPair {
    const next = copyOf(state)
    applyStep(this.#reductions, next, step)
    return next
  }

  #enabledStepsIn(state: VectorPair): SmallStep[] {
    const { lazy } = this.#reductions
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
  #recordReadsAndCheckBound({ configuration, network }: VectorPair): boolean {
    const { reads, model } = this.knowledge
    reads.noteBound(configuration)
    const isInside =
      !model.protocol.within || this.#bound.inside(this.#configurations.intern(configuration), configuration, network)
    reads.noteState(configuration)
    reads.extendProjections()
    return isInside
  }
}
