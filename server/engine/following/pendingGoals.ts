/**
 * What a run owes to `eventually` and `leadsTo`. Unlike observers, these keep nothing in a state, so two runs that meet
 * in one may still differ in their future verdicts.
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
        const isPaid = testOf(space, name, instance.predicate)
        const isAsked = instance.demand === 'each' && testOf(space, name, instance.antecedent)
        return (states: States) => {
          const paid = states.findLastIndex(isPaid)
          return isAsked ? states.slice(paid + 1).some(isAsked) : paid < 0
        }
      })
      this.#tests.set(name, tests)
    }
  }

  /** Does a run still owe the predicate of a property at its end? @param instance default: any */
  owes(states: States, name: string, instance?: number): boolean {
    const tests = this.#tests.get(name) ?? []
    return tests.some((owes, index) => (instance ?? index) === index && owes(states))
  }

  /** Keeps the first of the runs that end in the same state with the same pending goals. */
  distinct<Run extends { readonly states: States }>(runs: readonly Run[]): Run[] {
    const pendingIn = ({ states }: Run) =>
      [...this.#tests.values()]
        .flat()
        .map((owes) => owes(states))
        .join()
    return [...Map.groupBy(runs, ({ states }) => states.at(-1)).values()].flatMap((meeting) =>
      meeting.length === 1 ? meeting : [...Map.groupBy(meeting, pendingIn).values()].map(([first]) => first),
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
