import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { ForgottenOrders, OrderMatters } from '../../../../server/engine/confinement/index.js'
import { type CheckOptions, planOf, type Reductions, type Search } from '../../../../server/engine/search/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import type { SetExpander } from '../../../../server/strategies/messageSets/setExpander.js'
import type { SetStore } from '../../../../server/strategies/messageSets/setStore.js'
import { CopiesMatter, SetTask } from '../../../../server/strategies/messageSets/task.js'
import { searchOf } from '../searches.js'

/** Searches the message sets of a protocol to the end, without a check around it. */
export function searchedSets(
  protocol: Protocol,
  limits: CheckOptions & { reductions?: Reductions },
  counted: readonly string[] = [],
): Search<SetStore, SetExpander> {
  const options = { ...limits, complete: true, task: new SetTask(protocol.within) }
  for (const type of counted) options.task.counted.add(type)
  const forgotten = limits.reductions?.symmetry ? new ForgottenOrders(nodesOf(protocol).map(({ id }) => id)) : undefined
  for (;;) {
    try {
      const model = new Model(protocol, undefined, forgotten)
      const search = searchOf(model, options, planOf(model, options))
      search.run(() => 0, 1)
      return search as Search<SetStore, SetExpander>
    } catch (error) {
      if (error instanceof OrderMatters && error.moved) forgotten?.learn(error.moved)
      else if (!(error instanceof CopiesMatter)) throw error
    }
  }
}
