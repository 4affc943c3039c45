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
/** Liveness is checked after `first` states, then at each `factor`, to hand a suspect property over early. */
const earlyPasses = { first: 2000, factor: 4 }

class LinkSchedule implements Schedule {
  readonly kind = 'other'
  readonly #paths: LinkLiveness
  #isDone = false
  readonly #steps = this.#run()

  constructor(readonly expander: LinkExpander) {
    this.#paths = new LinkLiveness(expander)
  }

  get depth(): number {
    return this.expander.store.depth
  }

  get queue(): number {
    return this.#isDone ? 0 : Math.max(1, this.expander.store.waiting)
  }

  get debts(): LinkLiveness['debts'] {
    return this.#paths.debts
  }

  get work(): number {
    const { search, store } = this.expander
    const generated = 4 * search.generated + 10 * store.graph.computed + store.comparisons / 8 + this.#paths.work
    return workOf({ generated, localSteps: search.model.localStates.computed })
  }

  advance(): void {
    this.#steps.next()
  }

  *#run(): Generator<void, void> {
    const { expander } = this
    for (let due = earlyPasses.first; expander.store.waiting > 0; due *= earlyPasses.factor) {
      expander.keepsEdges = this.#paths.open.length > 0
      for (; expander.store.waiting > 0 && expander.cursor < due; yield)
        expander.advance(expander.cursor + statesPerYield)
      yield* this.#paths.run()
    }
    this.#isDone = !expander.search.stopped
  }
}
