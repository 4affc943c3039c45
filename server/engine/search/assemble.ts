/** Builds a search from its components: store, expander, reductions and schedule. */

import { type Model, RoleViews, Successors } from '../semantics/index.js'
import { ContentIndex } from './contentRuns/contentIndex.js'
import { RunChooser } from './contentRuns/runChooser.js'
import { CoreExpander } from './core/coreExpander.js'
import { CoreJudging, type OrbitOperations } from './core/coreJudging.js'
import { field, isOutOfMemory } from './core/coreMemory.js'
import { CoreStore } from './core/coreStore.js'
import { DirectExpander } from './directExpander.js'
import type { Reduction, Schedule } from './parts.js'
import type { SearchOptions, SearchPlan } from './plan.js'
import { Random } from './random.js'
import { DepthFirst } from './schedules/depthFirst.js'
import { Levels } from './schedules/levels.js'
import { Walks } from './schedules/walks.js'
import { Search, type SearchParts } from './search.js'
import { TableStore } from './storage/tableStore.js'

export type DirectSearch = Search<TableStore, DirectExpander>
export type CoreSearch = Search<CoreStore, CoreExpander, Levels>

/** How a strategy customises a search: by replacing the whole search, or by adding components to the standard one. */
export interface SearchExtension {
  replace?(model: Model, options: SearchOptions, plan: SearchPlan & LoadedPlan): Search
  extend?(successors: Successors, plan: Partial<SearchPlan>, options: SearchOptions): ExtensionParts
}

/** Imports a `SearchExtension` on demand, because an extension contains most of its strategy's code. */
export interface ExtensionLoader {
  isNeeded(plan: Partial<SearchPlan>, options: SearchOptions): boolean | undefined
  load(): Promise<SearchExtension>
}

/** A plan with the extensions that it needs. */
export type LoadedPlan = Partial<SearchPlan> & { readonly extensions: readonly SearchExtension[] }
const plainPlan: LoadedPlan = { extensions: [] }

type DirectParts = SearchParts<TableStore, DirectExpander, Schedule>

/** The components that extensions add. The WebAssembly core uses only `inCore`. `planOf` rules out conflicts. */
interface ExtensionParts extends Partial<Pick<DirectParts, 'schedule' | 'chooseRun'>> {
  /** Makes the store merge states with equal normal forms. */
  readonly relative?: Model['relative']
  reductions?(expander: DirectExpander): readonly Reduction[]
  inCore?(store: CoreStore): Pick<DirectParts, 'chooseRun'> & {
    readonly orbits?: OrbitOperations & Reduction & { readonly views: RoleViews }
    reduction?(expander: CoreExpander): Reduction
  }
}

/** Limits on the number of sampled initial states: an absolute maximum, and a fraction of the state limit. */
const sampledInitialStateLimits = { max: 10_000, share: 0.1 }

/** Builds the search that a plan describes, with its initial states stored. */
export function searchOf(model: Model, options: SearchOptions, plan: SearchPlan & LoadedPlan): Search {
  model.jumps = plan.jumps
  if (plan.drawsStarts) {
    const { states = Number.POSITIVE_INFINITY, seed = 1 } = options
    const count = Math.min(sampledInitialStateLimits.max, sampledInitialStateLimits.share * states)
    model.starts.sampling = { count, random: new Random(seed, 'starts') }
  }
  return (
    plan.extensions.find(({ replace }) => replace)?.replace?.(model, options, plan) ??
    tryWasmCoreSearch(plan, () => coreSearch(model, options, plan)) ??
    directSearch(model, options, plan)
  )
}

export function tryWasmCoreSearch(plan: SearchPlan, build: () => CoreSearch): CoreSearch | undefined {
  try {
    return plan.engine === 'core' ? build() : undefined
  } catch (error) {
    // Some systems do not let a process reserve the address space that the WebAssembly core needs.
    if (isOutOfMemory(error)) return undefined
    throw error
  }
}

/** Builds a search that expands states in TypeScript. By default it is breadth-first, without reductions. */
export function directSearch(model: Model, options: SearchOptions, plan: LoadedPlan = plainPlan): DirectSearch {
  const { order = 'breadth-first' } = plan
  const { seed = 1, complete = false } = options
  const successors = new Successors(model)
  const added = extensionPartsFor(successors, plan, options)
  const store = new TableStore(successors, added.relative)
  return new Search(successors, options, complete, {
    store,
    expander: (search) => new DirectExpander(search, store),
    reductions: (_, expander) => added.reductions?.(expander) ?? [],
    schedule: (search, expander): Schedule => {
      if (order === 'breadth-first') return new Levels(search)
      if (order === 'depth-first') return new DepthFirst(search, expander)
      return order === 'hunt' ? added.schedule!(search, expander) : new Walks(search, expander, new Random(seed), order)
    },
    chooseRun: added.chooseRun,
  })
}

/** Builds a search that expands states in the WebAssembly core. By default it has no reductions. */
export function coreSearch(model: Model, options: SearchOptions, plan: LoadedPlan = plainPlan): CoreSearch {
  const successors = new Successors(model)
  const added = extensionPartsFor(successors, plan, options)
  const store = new CoreStore(successors)
  const { orbits, reduction, chooseRun } = added.inCore?.(store) ?? {}
  const views = orbits?.views ?? new RoleViews(model)
  let chooser: RunChooser | undefined
  return new Search(successors, options, options.complete ?? false, {
    store,
    views,
    expander: (search) => new CoreExpander(search, store, new CoreJudging(search, store, views, orbits)),
    reductions: (_, expander) => [reduction?.(expander), orbits].filter((each) => each !== undefined),
    schedule: (search) => new Levels(search),
    *chooseRun(search, finding, onShorter) {
      if (chooseRun) return yield* chooseRun(search, finding, onShorter)
      if (store.isFull || store.memory.get(field.hasThreadFailed) || search.levelOfFinding(finding) < 0)
        return undefined
      chooser ??= new RunChooser(search, new ContentIndex(model, store, orbits))
      return yield* chooser.runTo(finding)
    },
  })
}

export const extensionPartsFor = (successors: Successors, plan: LoadedPlan, options: SearchOptions): ExtensionParts =>
  Object.assign({}, ...plan.extensions.map(({ extend }) => extend?.(successors, plan, options)))
