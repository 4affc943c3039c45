import { setTimeout as sleep } from 'node:timers/promises'
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { atOnce, ForgottenOrders, now, pure, restartFor } from '../../../../server/engine/confinement/index.js'
import type { Finding } from '../../../../server/engine/properties/index.js'
import type { Limits } from '../../../../server/engine/search/limits.js'
import type { Reductions } from '../../../../server/engine/search/options.js'
import { planOf } from '../../../../server/engine/search/plan.js'
import { ReductionRefused } from '../../../../server/engine/search/reductions/refusal.js'
import type { Search } from '../../../../server/engine/search/search.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { traceOf } from '../../../../server/engine/traces/writer.js'
import { coreSearch } from '../searches.js'

interface Wanted {
  readonly reductions: Reductions
  readonly threads: number
  readonly limits?: Limits
  readonly complete?: boolean
}

/** All of a search's result that must not depend on threads; a word about it if the reduction is not used. */
export async function searchedReduced(protocol: Protocol, wanted: Wanted) {
  const search = (model: Model) => searched(model, wanted)
  try {
    if (!wanted.reductions.symmetry) return await search(pure(() => new Model(protocol)))
    return (await inAnyOrder(protocol, search)) ?? 'refused'
  } catch (error) {
    if (restartFor(error, 'savesTooLittle')) return (error as Error).message
    // The reason names the step that was met first.
    if (error instanceof ReductionRefused) return 'refused'
    throw error
  }
}

/** Searches a model that ignores the order of Sets, Maps and keys. @returns `undefined` if the order matters */
export async function inAnyOrder<T>(protocol: Protocol, search: (model: Model) => T): Promise<Awaited<T> | undefined> {
  const forgotten = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  for (;;) {
    try {
      return await search(pure(() => new Model(protocol, undefined, forgotten)))
    } catch (error) {
      const order = restartFor(error, 'order')
      if (!order) throw error
      if (!order.moved) return undefined
      forgotten.learn(order.moved)
    }
  }
}

async function searched(model: Model, { reductions, threads, limits, complete = true }: Wanted) {
  const plan = planOf(model, { reductions })
  if (plan.engine !== 'core') return 'not in the core'
  const search = pure(() => coreSearch(model, { ...limits, complete }, plan))
  try {
    search.expander.startThreads(threads, 1)
    while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    return resultOf(search)
  } finally {
    search.expander.stopThreads()
  }
}

function resultOf(search: Search) {
  pure(() => search.run(now, Number.POSITIVE_INFINITY))
  const { configurations: _, ...counts } = search.result.counts
  const traces = search.findings.map((found) => [
    found.property,
    atOnce(
      traceOf(
        search,
        found,
        'violation',
        '',
        pure(() => chosenRun(search, found)),
      ),
    ),
  ])
  return { counts, levelEnds: search.levelEnds, ...search.reductions, traces: Object.fromEntries(traces) }
}

function chosenRun(search: Search, finding: Finding) {
  const work = search.chooseRun(finding)
  for (let step = work.next(); step; step = work.next()) if (step.done) return step.value
}
