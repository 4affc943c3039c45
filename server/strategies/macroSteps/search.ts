import { getOrMake } from '../../common/util/collections.js'
import {
  type CoreSearch,
  type DirectSearch,
  extensionPartsFor,
  type LoadedPlan,
  type SearchExtension,
  tryWasmCoreSearch,
} from '../../engine/search/assemble.js'
import { shorterRun } from '../../engine/search/contentRuns/shorterRun.js'
import { CoreExpander } from '../../engine/search/core/coreExpander.js'
import { CoreJudging } from '../../engine/search/core/coreJudging.js'
import { CoreStore } from '../../engine/search/core/coreStore.js'
import { DirectExpander } from '../../engine/search/directExpander.js'
import { firstLivenessPropertyIn, type SearchOptions, type SearchPlan } from '../../engine/search/plan.js'
import { Levels } from '../../engine/search/schedules/levels.js'
import { Search } from '../../engine/search/search.js'
import { TableStore } from '../../engine/search/storage/tableStore.js'
import { CoreSymmetry } from '../../engine/search/symmetry/coreSymmetry.js'
import { symmetryOf } from '../../engine/search/symmetry/symmetry.js'
import { type Model, RoleViews, Successors } from '../../engine/semantics/index.js'
import { DeadLetters, DeadMessageRound, MessageRefusingViews } from './deadMessageRound.js'
import { LocalKnowledge } from './localKnowledge.js'
import { affectsLiveness } from './localMoves.js'
import { MacroStepRound } from './macroStepRound.js'
import { MacroStepTables } from './macroStepTables.js'
import { dropsOnlyDeadLetters } from './scope.js'
import { MacroStepsRefused, type MacroTask } from './task.js'

export const macroSteps: SearchExtension = {
  replace(model, options, plan) {
    const task = options.task as MacroTask
    if (firstLivenessPropertyIn(model) !== undefined || dropsOnlyDeadLetters(model.protocol))
      return singleStepSearch(model, options, plan, task)
    const search = tryWasmCoreSearch(plan, () => macroSearch(model, options, plan, task))
    if (!search) throw new MacroStepsRefused('they need the WebAssembly core, which cannot hold this protocol')
    return search
  },
}

/** What earlier rounds have learnt. It is keyed by model, because each round has a new store but the same model. */
const knowledgeByModel = new WeakMap<Model, LocalKnowledge>()

function macroSearch(model: Model, options: SearchOptions, plan: SearchPlan, task: MacroTask): CoreSearch {
  const knowledge = getOrMake(
    knowledgeByModel,
    model,
    () => new LocalKnowledge(model, symmetryOf(new Successors(model), plan)),
  )
  const successors = new Successors(model)
  const store = new CoreStore(successors)
  const orbits = knowledge.symmetry && new CoreSymmetry(knowledge.symmetry, store.moves)
  const views = orbits?.views ?? new RoleViews(model)
  const tables = new MacroStepTables(knowledge, knowledge.assume(), store)
  return new Search(successors, options, options.complete ?? false, {
    store,
    views,
    expander: (search) => new CoreExpander(search, store, new CoreJudging(search, store, views, orbits, tables)),
    reductions: (search) => [new MacroStepRound(search, tables, task), ...(orbits ? [orbits] : [])],
    schedule: (search) => new Levels(search),
    chooseRun: shorterRun,
  })
}

/** Builds a search that only drops dead messages, the one reduction of the three that preserves all fair paths. */
function singleStepSearch(
  model: Model,
  options: SearchOptions,
  plan: SearchPlan & LoadedPlan,
  task: MacroTask,
): DirectSearch {
  const reductionOf = (search: Search) => {
    if (dropsOnlyDeadLetters(model.protocol)) return new DeadLetters(search, task)
    const knowledge = getOrMake(knowledgeByModel, model, () => new LocalKnowledge(model, undefined, affectsLiveness))
    return new DeadMessageRound(search, knowledge, knowledge.assume(), task)
  }
  const views = new MessageRefusingViews(model, task)
  const successors = new Successors(model, views)
  // Machines that read clocks have finitely many states only up to a shift of all times.
  const { relative, reductions } = extensionPartsFor(successors, plan, options)
  const store = new TableStore(successors, relative)
  return new Search(successors, options, options.complete ?? false, {
    store,
    views,
    expander: (search) => new DirectExpander(search, store),
    reductions: (search, expander) => [reductionOf(search), ...(reductions?.(expander) ?? [])],
    schedule: (search) => new Levels(search),
    chooseRun: shorterRun,
  })
}
