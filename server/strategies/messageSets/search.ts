import type { SearchExtension } from '../../engine/search/assemble.js'
import { shorterRun } from '../../engine/search/contentRuns/shorterRun.js'
import { type Schedule, workOf } from '../../engine/search/parts.js'
import { Search } from '../../engine/search/search.js'
import { symmetryOf } from '../../engine/search/symmetry/symmetry.js'
import { Successors } from '../../engine/semantics/index.js'
import { SetExpander } from './setExpander.js'
import { SetStore } from './setStore.js'
import type { SetTask } from './task.js'

export const messageSets: SearchExtension = {
  replace(model, options, plan) {
    const task = options.task as SetTask
    const successors = new Successors(model)
    const symmetry = symmetryOf(successors, plan)
    const store = new SetStore(model)
    return new Search(successors, options, options.complete ?? false, {
      store,
      expander: (search) => new SetExpander(search, store, task, symmetry),
      reductions: (_, expander) => [
        {
          report: {
            messageSets: { counted: [...task.counted].sort() },
            ...(symmetry && { symmetry: symmetry.report }),
          },
          get bytes() {
            return expander.bytes
          },
        },
      ],
      schedule: (_, expander) => new SetSchedule(expander),
      chooseRun: shorterRun,
    })
  },
}

const statesPerYield = 16

/**
 * Expands message sets breadth-first, assuming that messages are dead until a step shows otherwise. When no state is
 * left, updates the live messages and repeats the affected subsumption checks, until those add no state.
 */
class SetSchedule implements Schedule {
  readonly kind = 'other'
  depth = 0
  #isDone = false
  readonly #searchLoop = this.#run()

  constructor(readonly expander: SetExpander) {}

  get queue(): number {
    return this.#isDone ? 0 : Math.max(1, this.expander.store.size - this.expander.cursor)
  }

  get work(): number {
    const { search, store, edges, messages, task } = this.expander
    const generated = 2 * edges.appliedCount + 10 * edges.size + (store.comparisonCount + messages.visitCount) / 16
    return task.earlierWork + workOf({ generated, localSteps: search.model.localStates.computed })
  }

  advance(): void {
    this.#searchLoop.next()
  }

  *#run(): Generator<void, void> {
    const { expander } = this
    const { store, search } = expander
    while (expander.cursor < store.size) {
      for (let level = 1; expander.cursor < store.size; level++) {
        this.depth = Math.max(this.depth, level)
        for (const end = store.size; expander.cursor < end; yield)
          expander.advance(Math.min(end, expander.cursor + statesPerYield))
      }
      yield* expander.messages.update()
      for (let state = 0; state < expander.cursor; state++) {
        expander.expand(state, true)
        if (state % statesPerYield === 0) yield
      }
    }
    this.#isDone = !search.stopped
  }
}
