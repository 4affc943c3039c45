import { ProtocolError } from '../../../protocols/model/index.js'
import { type Model, Successors, type VectorPair } from '../../semantics/index.js'
import { RebuiltRun } from '../rebuiltRun.js'
import type { Search, ShownRun } from '../search.js'
import type { StateTest } from '../storage/refoundRun.js'
import { Endings } from './endings.js'
import { firstStep } from './firstStep.js'
import { copyOf, isOneOf } from './vectorPairs.js'

/**
 * Run through chosen states that decides a property. Where several states have the same rank, it takes the first step
 * to any of them.
 *
 * @param chain chosen states of each level. Each has a step to one of the next level, and the last ones have an ending.
 * @param testOf makes a test: does one of some chosen states stand for a state?
 * @throws ProtocolError if a step cannot be repeated
 */
export function runThrough(
  search: Search,
  property: string,
  chain: readonly (readonly VectorPair[])[],
  testOf = isOneOf,
): ShownRun {
  const { model, limits, shortest } = search
  const states = statesThrough(model, chain.map(testOf))
  const endings = new Endings(model, limits, property)
  const { last } = repeated(model, endings.from(states.at(-1)!))
  const isOfSteps = endings.test.property.decidedBy === 'step'
  if (last && !isOfSteps) states.push(last)
  const finding = { property, state: states.length - 1, ...(isOfSteps && { last: last?.action }) }
  return { run: new ChosenRun(endings, states, shortest), finding }
}

/** States of the run that takes the first step to a state which passes the next test. @throws ProtocolError if there is none */
export function statesThrough(model: Model, [isFirst, ...others]: readonly StateTest[]): VectorPair[] {
  const successors = new Successors(model)
  successors.initialiseAt(() => isFirst(successors))
  const states = [copyOf(successors)]
  for (const isNext of others) {
    const step = firstStep(successors, states.at(-1)!, () => isNext(successors))
    states.push(repeated(model, step))
  }
  return states
}

function repeated<T>({ protocol }: Model, step: T | undefined): T {
  if (step) return step
  throw new ProtocolError(`"${protocol.name}": a step of the counterexample cannot be repeated.`)
}

class ChosenRun extends RebuiltRun {
  constructor(
    { model, test, configurations }: Endings,
    states: readonly VectorPair[],
    readonly shortest: boolean,
  ) {
    super({ model, judge: test.judge }, configurations)
    const [isFirst, ...others] = states.map((state) => isOneOf([state]))
    this.begin(() => isFirst(this.successors))
    for (const isNext of others) this.takeStep(() => isNext(this.successors))
  }
}
