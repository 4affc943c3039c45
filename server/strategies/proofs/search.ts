import type { Extension } from '../../engine/search/assemble.js'
import type { SearchOptions } from '../../engine/search/plan.js'
import { Search } from '../../engine/search/search.js'
import { TableStore } from '../../engine/search/storage/tableStore.js'
import { type Model, Successors } from '../../engine/semantics/index.js'
import { shorterRun } from '../hunts/hunt/shorterRun.js'
import { Prover } from './prover.js'
import type { ProofTask } from './task.js'

export const proofs: Extension = { replace: (model, options) => proofSearch(model, options, options.task as ProofTask) }

export function proofSearch(model: Model, options: SearchOptions, task: ProofTask): Search<TableStore, Prover> {
  const successors = new Successors(model)
  return new Search(successors, options, false, {
    store: new TableStore(successors),
    expander: (search) => new Prover(search, task),
    reductions: (_, prover) => [
      {
        get report() {
          return prover.report
        },
        get bytes() {
          return prover.bytes
        },
      },
    ],
    schedule: (_, prover) => prover,
    chooseRun: shorterRun,
  })
}
