import type { Extension } from '../../engine/search/assemble.js'
import { Search } from '../../engine/search/search.js'
import { Successors } from '../../engine/semantics/index.js'
import { shorterRun } from '../hunts/hunt/shorterRun.js'
import { symmetryOf } from '../symmetry/search.js'
import { Passes } from './passes.js'
import { SetExpander } from './setExpander.js'
import { SetStore } from './setStore.js'
import type { SetTask } from './task.js'

export const messageSets: Extension = {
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
      schedule: (_, expander) => new Passes(expander),
      chooseRun: shorterRun,
    })
  },
}
