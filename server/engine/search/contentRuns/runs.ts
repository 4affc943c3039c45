/** Runs to findings, for searches whose stored states cannot be replayed as they are. */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { type Finding, Judge } from '../../properties/index.js'
import { anyStep, copyOf, type Model, Successors, type VectorPair } from '../../semantics/index.js'
import type { Limits } from '../limits.js'
import type { ShownRun, StoredRun } from '../parts.js'
import { TableStore } from '../storage/tableStore.js'
import type { StateTest } from '../vectorPairs.js'
import { Endings, firstStep } from './endings.js'

interface Searched extends Pick<StoredRun, 'model' | 'shortest'> {
  readonly limits: Limits
}

/** A run with a store of its own, which has no states yet. */
export function emptyRun({ model, shortest }: Searched): { readonly run: StoredRun; readonly store: TableStore } {
  const states = new TableStore(new Successors(model))
  const { configurations, successors } = states
  const load = (state: number) => states.load(state)
  const numberOf = (state: VectorPair) => states.numberOf(state)
  const run = { model, judge: new Judge(model), successors, configurations, states, load, numberOf, shortest }
  return { run, store: states }
}

/** The run along some states, each a successor of the one before. If it returns to a state, the loop is left out. */
export function runOf(
  searched: Searched,
  path: readonly VectorPair[],
  { property, last }: Omit<Finding, 'state'>,
): ShownRun {
  const { run, store } = emptyRun(searched)
  return { run, finding: { property, state: store.addPath(path), ...(last && { last }) } }
}

/**
 * The run through chosen states that decides a property.
 *
 * @param tests recognise the chosen states of each level. Each has a step to the next level, and the last have an ending.
 */
export function runThrough(search: Searched, property: string, tests: readonly StateTest[]): ShownRun {
  const states = statesThrough(search.model, tests)
  const endings = new Endings(search.model, search.limits, property)
  const { last } = endings.from(states.at(-1)!) ?? fail(search.model)
  if (endings.test.property.decidedBy === 'step') return runOf(search, states, { property, last: last?.action })
  return runOf(search, last ? [...states, last] : states, { property })
}

/**
 * Follows the orbits on the way to a finding with real states. That is possible if the nodes are interchangeable,
 * because renaming them before a step or after it gives the same state.
 *
 * @param refusal error to throw if no real run follows the orbits, so the nodes are not interchangeable
 */
export function runThroughOrbits(
  search: Searched,
  orbits: readonly StateTest[],
  { property, last }: Finding,
  refusal?: Error,
): ShownRun {
  const { model, limits } = search
  const states = statesThrough(model, orbits, anyStep, refusal)
  const endings = new Endings(model, limits, property)
  if (!last && !endings.test.isOfStuckStates) return runOf(search, states, { property })
  const ending = endings.from(states.at(-1)!, anyStep) ?? fail(model, refusal)
  return runOf(search, states, { property, last: ending.last?.action })
}

/** States of a run whose nth state passes the nth test. */
export function statesThrough(
  model: Model,
  [isFirst, ...others]: readonly StateTest[],
  step = firstStep,
  error?: Error,
): VectorPair[] {
  const successors = new Successors(model)
  successors.initialiseAt(() => isFirst(successors))
  const states = [copyOf(successors)]
  for (const isNext of others)
    states.push(step(successors, states.at(-1)!, () => isNext(successors)) ?? fail(model, error))
  return states
}

function fail({ protocol }: Model, error?: Error): never {
  throw error ?? new ProtocolError(`"${protocol.name}": a step of the counterexample cannot be repeated.`)
}
