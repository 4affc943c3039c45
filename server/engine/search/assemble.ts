/** Builds searches from their parts. */

import { getOrMake } from '../../common/wire/collections.js'
import { Hunt } from '../../strategies/hunts/hunt/hunt.js'
import { shorterRun } from '../../strategies/hunts/hunt/shorterRun.js'
import { MishapSearch } from '../../strategies/hunts/mishaps/mishapSearch.js'
import { DeadLetters } from '../../strategies/macroSteps/deadLetters.js'
import { Knowledge } from '../../strategies/macroSteps/knowledge.js'
import { MacroLists } from '../../strategies/macroSteps/macroLists.js'
import { MacroSteps } from '../../strategies/macroSteps/macroSteps.js'
import { dropsOnlyDeadLetters } from '../../strategies/macroSteps/scope.js'
import { SingleSteps, WatchedViews } from '../../strategies/macroSteps/singleSteps.js'
import { MacroStepsRefused, type MacroTask } from '../../strategies/macroSteps/task.js'
import { mattersToPaths } from '../../strategies/macroSteps/trials.js'
import { Passes } from '../../strategies/messageSets/passes.js'
import { SetExpander } from '../../strategies/messageSets/setExpander.js'
import { SetStore } from '../../strategies/messageSets/setStore.js'
import type { SetTask } from '../../strategies/messageSets/task.js'
import { Assumptions } from '../../strategies/partialOrder/assumptions.js'
import { DirectPartialOrder } from '../../strategies/partialOrder/directPartialOrder.js'
import { Catalogue } from '../../strategies/partialOrder/inCore/catalogue.js'
import { CorePartialOrder } from '../../strategies/partialOrder/inCore/corePartialOrder.js'
import { Prover } from '../../strategies/proofs/prover.js'
import type { ProofTask } from '../../strategies/proofs/task.js'
import { RelativeReduction } from '../../strategies/rising/relativeReduction.js'
import { CoreSymmetry } from '../../strategies/symmetry/coreSymmetry.js'
import { DirectSymmetry } from '../../strategies/symmetry/directSymmetry.js'
import { SymmetricNodes } from '../../strategies/symmetry/symmetricNodes.js'
import { Symmetry } from '../../strategies/symmetry/symmetry.js'
import { type Model, RoleViews, Successors } from '../semantics/index.js'
import { ContentIndex } from './contentRuns/contentIndex.js'
import { RunChooser, reducedRunTo } from './contentRuns/runChooser.js'
import { CoreExpander } from './core/coreExpander.js'
import { CoreJudging } from './core/coreJudging.js'
import { field, isOutOfMemory } from './core/coreMemory.js'
import { CoreStore } from './core/coreStore.js'
import { DirectExpander } from './directExpander.js'
import type { Schedule } from './parts.js'
import { livenessIn, type Plan, type SearchOptions } from './plan.js'
import { Random } from './random.js'
import { DepthFirst } from './schedules/depthFirst.js'
import { Levels } from './schedules/levels.js'
import { Walks } from './schedules/walks.js'
import { Search } from './search.js'
import { TableStore } from './storage/tableStore.js'

export type DirectSearch = Search<TableStore, DirectExpander>
export type CoreSearch = Search<CoreStore, CoreExpander, Levels>

/** Drawn initial states are at most this many, and take at most this share of a limit on states. */
const drawnStarts = { max: 10_000, share: 0.1 }

/** Builds the search of a plan, at its initial states. */
export function searchOf(model: Model, options: SearchOptions, plan: Plan): Search {
  model.jumps = plan.jumps
  if (plan.drawsStarts) {
    const { states = Number.POSITIVE_INFINITY, seed = 1 } = options
    const count = Math.min(drawnStarts.max, drawnStarts.share * states)
    model.starts.sampling = { count, random: new Random(seed, 'starts') }
  }
  if (plan.messageSets) return setSearch(model, options, plan, plan.messageSets)
  if (plan.proofs) return proofSearch(model, options, plan.proofs)
  if (plan.macroSteps && livenessIn(model) !== undefined) return singleStepSearch(model, options, plan.macroSteps)
  try {
    if (plan.engine === 'core' && plan.macroSteps) return macroSearch(model, options, plan, plan.macroSteps)
    if (plan.engine === 'core') return coreSearch(model, options, plan)
  } catch (error) {
    // Some systems do not let a process reserve the address space of the core.
    if (!isOutOfMemory(error)) throw error
  }
  if (plan.macroSteps) throw new MacroStepsRefused('they need the WebAssembly core, which cannot hold this protocol')
  return directSearch(model, options, plan)
}

/** Builds a search that expands states in TypeScript. @param plan default: breadth-first, without reductions */
export function directSearch(model: Model, options: SearchOptions, plan: Partial<Plan> = {}): DirectSearch {
  const { order = 'breadth-first' } = plan
  const { seed = 1, complete = false } = options
  const { successors, symmetry, assumptions } = proofsOf(model, plan)
  const store = new TableStore(successors, plan.relative ? model.relative : undefined)
  return new Search(successors, options, complete, {
    store,
    expander: (search) => new DirectExpander(search, store),
    reductions: (search, expander) => [
      ...(assumptions ? [new DirectPartialOrder(expander, assumptions)] : []),
      ...(symmetry ? [new DirectSymmetry(expander, symmetry)] : []),
      ...(store.normal ? [new RelativeReduction(search, store.normal)] : []),
    ],
    schedule: (search, expander): Schedule => {
      if (order === 'breadth-first') return new Levels(search)
      if (order === 'depth-first') return new DepthFirst(search, expander)
      if (options.countsMishaps) return new MishapSearch(search, expander)
      return order === 'hunt'
        ? new Hunt(search, expander, seed, options.milestones, options.takesTurns)
        : new Walks(search, expander, new Random(seed), order)
    },
    ...(order === 'hunt' && { chooseRun: shorterRun }),
  })
}

/** Builds a search that expands states in the WebAssembly core. @param plan default: without reductions */
export function coreSearch(model: Model, options: SearchOptions, plan: Partial<Plan> = {}): CoreSearch {
  const { successors, symmetry, assumptions } = proofsOf(model, plan)
  const store = new CoreStore(successors)
  const orbits = symmetry && new CoreSymmetry(symmetry, store.moves)
  const views = orbits?.views ?? new RoleViews(model)
  const catalogue = assumptions && new Catalogue(model, store, orbits)
  let chooser: RunChooser | undefined
  return new Search(successors, options, options.complete ?? false, {
    store,
    views,
    expander: (search) => new CoreExpander(search, store, new CoreJudging(search, store, views, orbits)),
    reductions: (_, expander) => [
      ...(catalogue ? [new CorePartialOrder(expander, assumptions, catalogue)] : []),
      ...(orbits ? [orbits] : []),
    ],
    schedule: (search) => new Levels(search),
    *chooseRun(search, finding) {
      if (catalogue) return yield* reducedRunTo(search, catalogue, finding)
      if (store.isFull || store.memory.get(field.exhausted) || search.lastLevelOf(finding) < 0) return undefined
      chooser ??= new RunChooser(search, new ContentIndex(model, store, orbits))
      return yield* chooser.runTo(finding)
    },
  })
}

/** Each round of a search in macro steps has a new store, and the same model. */
const knowledgeByModel = new WeakMap<Model, Knowledge>()

function macroSearch(model: Model, options: SearchOptions, plan: Plan, task: MacroTask): CoreSearch {
  const knowledge = getOrMake(knowledgeByModel, model, () => new Knowledge(model, proofsOf(model, plan).symmetry))
  const successors = new Successors(model)
  const store = new CoreStore(successors)
  const orbits = knowledge.symmetry && new CoreSymmetry(knowledge.symmetry, store.moves)
  const views = orbits?.views ?? new RoleViews(model)
  const lists = new MacroLists(knowledge, knowledge.assume(), store)
  return new Search(successors, options, options.complete ?? false, {
    store,
    views,
    expander: (search) => new CoreExpander(search, store, new CoreJudging(search, store, views, orbits, lists)),
    reductions: (search) => [new MacroSteps(search, lists, task), ...(orbits ? [orbits] : [])],
    schedule: (search) => new Levels(search),
    chooseRun: shorterRun,
  })
}

/** Of the three reductions of macro steps, only that of dead messages keeps all fair paths. */
function singleStepSearch(model: Model, options: SearchOptions, task: MacroTask): DirectSearch {
  const reductionOf = (search: Search) => {
    if (dropsOnlyDeadLetters(model.protocol)) return new DeadLetters(search, task)
    const knowledge = getOrMake(knowledgeByModel, model, () => new Knowledge(model, undefined, mattersToPaths))
    return new SingleSteps(search, knowledge, knowledge.assume(), task)
  }
  const views = new WatchedViews(model, task)
  const successors = new Successors(model, views)
  const store = new TableStore(successors)
  return new Search(successors, options, options.complete ?? false, {
    store,
    views,
    expander: (search) => new DirectExpander(search, store),
    reductions: (search) => [reductionOf(search)],
    schedule: (search) => new Levels(search),
    chooseRun: shorterRun,
  })
}

function setSearch(model: Model, options: SearchOptions, plan: Plan, task: SetTask): Search {
  const { successors, symmetry } = proofsOf(model, plan)
  const store = new SetStore(model)
  return new Search(successors, options, options.complete ?? false, {
    store,
    expander: (search) => new SetExpander(search, store, task, symmetry),
    reductions: (_, expander) => [
      {
        report: { messageSets: { counted: [...task.counted].sort() }, ...(symmetry && { symmetry: symmetry.report }) },
        get bytes() {
          return expander.bytes
        },
      },
    ],
    schedule: (_, expander) => new Passes(expander),
    chooseRun: shorterRun,
  })
}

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

/** Builds the reductions' soundness checks, for either engine. @throws ReductionRefused if one is clearly unsound */
function proofsOf(model: Model, plan: Partial<Plan>) {
  const successors = new Successors(model)
  const symmetry = plan.symmetry && new Symmetry(new SymmetricNodes(model, plan.symmetry), successors)
  return { successors, symmetry, assumptions: plan.partialOrder ? new Assumptions(successors, symmetry) : undefined }
}
