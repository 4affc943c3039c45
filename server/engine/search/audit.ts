/** Asserts the internal invariants of a search that has visited all states, at a cost independent of its size. */
import { unlessThrown } from '../../common/util/errors.js'
import { invariant } from '../../common/util/invariant.js'
import { assertPrepared } from './incidents.js'
import type { Search } from './search.js'

/** Number of evenly spaced states that are spot-checked by evaluating their properties and successors again. */
const spotCheckedStateCount = 5

export function auditSearch(search: Search): void {
  if (!search.done || search.stopped) return
  const { model, schedule, states, store } = search
  const isPrepared = () => {
    assertPrepared(model)
    return true
  }
  invariant(search.isConsistent, 'no work is left when the queue is empty')
  invariant(!schedule.deferredError, 'a finished search has reported its errors')
  invariant(unlessThrown(isPrepared), 'a finished search was prepared for all that its nodes have done')
  invariant(
    search.reducers.every(({ isVerified = true }) => isVerified),
    'a finished search has verified what it assumed',
  )
  invariant(!model.localStates.isSampled, 'a search takes every outcome of a choice')
  if (schedule.kind !== 'levels' && schedule.kind !== 'depth-first') return
  invariant((search.levelEnds.at(-1) ?? states.size) === states.size, 'every stored state is in a finished level')
  if (!store.isIndexed) return
  const sampled = Array.from({ length: spotCheckedStateCount }, (_, at) =>
    Math.floor((at * (states.size - 1)) / (spotCheckedStateCount - 1)),
  )
  for (const state of new Set(sampled)) auditState(search, state)
}

function auditState(search: Search, state: number): void {
  const { model, judge, successors } = search
  const { configuration, network } = successors
  search.load(state)
  invariant(
    model.nodes.every((_, node) => model.localStates.all[configuration[node]]?.node === node),
    'each node of a stored state is in one of its own local states',
  )
  const found = judge.found(search.states.configuration(state), configuration, network)
  invariant(found.length === 0, 'every stored state was judged')
  if (leavesOutSuccessors(search)) return
  let areStored = true
  successors.expand({ successor: () => (areStored &&= search.find() >= 0) })
  invariant(areStored, 'every successor of a stored state is stored')
}

const leavesOutSuccessors = (search: Search): boolean =>
  search.reducers.length > 0 || search.outside > 0 || search.cutByDepth > 0 || search.cutByInFlight > 0
