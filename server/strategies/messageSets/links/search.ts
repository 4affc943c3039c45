import type { SearchExtension } from '../../../engine/search/assemble.js'
import { shorterRun } from '../../../engine/search/contentRuns/shorterRun.js'
import { type Schedule, workOf } from '../../../engine/search/parts.js'
import { Search } from '../../../engine/search/search.js'
import { Successors } from '../../../engine/semantics/index.js'
import type { LinkTask } from '../task.js'
import { LinkExpander } from './linkExpander.js'
import { LinkLiveness } from './linkLiveness.js'
import { LinkStore } from './linkStore.js'

export const links: SearchExtension = {
  replace(model, options) {
    const task = options.task as LinkTask
    const store = new LinkStore(model, task.precision)
    return new Search(new Successors(model), options, options.complete ?? false, {
      store,
      expander: (search) => new LinkExpander(search, store, task),
      reductions: () => [{ report: { messageSets: { counted: [] } } }],
      schedule: (_, expander) => new LinkSchedule(expander),
      chooseRun: shorterRun,
    })
  },
}

const statesPerYield = 8
/** Check liveness after `first` states and at each growth by `factor`, to abandon unprovable properties early. */
const livenessChecks = { first: 2000, factor: 4 }

class LinkSchedule implements Schedule {
  readonly kind = 'other'
  readonly #liveness: LinkLiveness
  #isDone = false
  readonly #searchLoop = this.#run()

  constructor(readonly expander: LinkExpander) {
    this.#liveness = new LinkLiveness(expander)
  }

  get depth(): number {
    return this.expander.store.depth
  }

  get queue(): number {
    return this.#isDone ? 0 : Math.max(1, this.expander.store.waitingCount)
  }

  get debts(): LinkLiveness['debts'] {
    return this.#liveness.debts
  }

  get work(): number {
    const { search, store } = this.expander
    const generated =
      4 * search.generated + 10 * store.graph.moveCount + store.comparisonCount / 8 + this.#liveness.work
    return workOf({ generated, localSteps: search.model.localStates.computed })
  }

  advance(): void {
    this.#searchLoop.next()
  }

  *#run(): Generator<void, void> {
    const { expander } = this
    for (let due = livenessChecks.first; expander.store.waitingCount > 0; due *= livenessChecks.factor) {
      expander.keepsEdges = this.#liveness.unresolvedProperties.length > 0
      for (; expander.store.waitingCount > 0 && expander.cursor < due; yield)
        expander.advance(expander.cursor + statesPerYield)
      yield* this.#liveness.run()
    }
    this.#isDone = !expander.search.stopped
  }
}
