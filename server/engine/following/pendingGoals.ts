/**
 * The pending `eventually` and `leadsTo` goals of a run. Unlike observers, these are not part of the state, so two runs
 * that reach the same state may still differ in their future verdicts.
 */
import { instancesOf } from '../../../protocols/model/forEach.js'
import { type KnownProperty, propertiesOf, type StateSpace } from '../properties/index.js'
import { vectorsOf } from '../semantics/index.js'

/** Does the verdict on a run's future depend on its past? */
export const remembers = ({ decidedBy, demand }: KnownProperty): boolean =>
  decidedBy === 'observations' || demand === 'once' || demand === 'each'

/** The ids of the states through which a run goes. */
type States = readonly number[]

export class PendingGoals {
  /** By the name of the property: a test for each of its instances. */
  readonly #tests = new Map<string, ((states: States) => boolean)[]>()

  constructor(space: StateSpace) {
    for (const [name, property] of propertiesOf(space.model.protocol)) {
      if (property.demand !== 'once' && property.demand !== 'each') continue
      const tests = instancesOf(property).map((instance) => {
        const isGoal = testOf(space, name, instance.predicate)
        const isTrigger = instance.demand === 'each' && testOf(space, name, instance.antecedent)
        return (states: States) => {
          const reached = states.findLastIndex(isGoal)
          return isTrigger ? states.slice(reached + 1).some(isTrigger) : reached < 0
        }
      })
      this.#tests.set(name, tests)
    }
  }

  /** Is a property's goal still pending at the end of a run? @param instance default: any */
  awaits(states: States, name: string, instance?: number): boolean {
    const tests = this.#tests.get(name) ?? []
    return tests.some((test, index) => (instance ?? index) === index && test(states))
  }

  /** Keeps the first of the runs that end in the same state with the same pending goals. */
  distinct<Run extends { readonly states: States }>(runs: readonly Run[]): Run[] {
    const pendingIn = ({ states }: Run) =>
      [...this.#tests.values()]
        .flat()
        .map((test) => test(states))
        .join()
    return [...Map.groupBy(runs, ({ states }) => states.at(-1)).values()].flatMap((sameEnd) =>
      sameEnd.length === 1 ? sameEnd : [...Map.groupBy(sameEnd, pendingIn).values()].map(([first]) => first),
    )
  }
}

function testOf(space: StateSpace, name: string, predicate: (state: never) => boolean): (state: number) => boolean {
  const test = space.judge.predicate(name, predicate)
  return (state) => {
    const { configuration, locals, network } = vectorsOf(space, state)
    return test.at(configuration, locals, network)
  }
}
