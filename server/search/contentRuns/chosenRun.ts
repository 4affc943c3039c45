import { ProtocolError } from '../../../protocols/model/index.js'
import { Successors, type VectorPair } from '../../semantics/index.js'
import { RebuiltRun } from '../rebuiltRun.js'
import type { Search, ShownRun } from '../search.js'
import { Endings } from './endings.js'
import { firstStep } from './firstStep.js'
import { copyOf, isOneOf } from './vectorPairs.js'

/**
 * Run through chosen states that decides a property. Where several states have the same rank, it takes the first step
 * to any of them.
 *
 * @param chain chosen states of each level. Each has a step to one of the next level, and the last ones have an ending.
 * @throws ProtocolError if a step cannot be repeated
 */
export function runThrough(search: Search, property: string, chain: readonly (readonly VectorPair[])[]): ShownRun {
  const { model, limits, shortest } = search
  const successors = new Successors(model)
  const [isFirst, ...others] = chain.map(isOneOf)
  const repeated = <T>(step: T | undefined): T => {
    if (step) return step
    throw new ProtocolError(`"${model.protocol.name}": a step of the counterexample cannot be repeated.`)
  }
  successors.initialiseAt(() => isFirst(successors))
  const states = [copyOf(successors)]
  for (const isNext of others) states.push(repeated(firstStep(successors, states.at(-1)!, () => isNext(successors))))
  const endings = new Endings(model, limits, property)
  const { last } = repeated(endings.from(states.at(-1)!))
  const isOfSteps = endings.test.property.decidedBy === 'step'
  if (last && !isOfSteps) states.push(last)
  const finding = { property, state: states.length - 1, ...(isOfSteps && { last: last?.action }) }
  return { run: new ChosenRun(endings, states, shortest), finding }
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
