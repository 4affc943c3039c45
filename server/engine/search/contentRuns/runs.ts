/** Rebuilds the trace to a finding, for searches whose stored states cannot be replayed directly. */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { type Finding, Judge } from '../../properties/index.js'
import { anyStep, copyOf, type Model, Successors, type VectorPair } from '../../semantics/index.js'
import type { Limits } from '../limits.js'
import type { ShownRun, StoredRun } from '../parts.js'
import { TableStore } from '../storage/tableStore.js'
import type { StateTest } from '../vectorPairs.js'
import { firstStep, RunEndings } from './endings.js'

interface SearchContext extends Pick<StoredRun, 'model' | 'shortest'> {
  readonly limits: Limits
}

/** Creates a run with its own empty store. */
export function emptyRun({ model, shortest }: SearchContext): { readonly run: StoredRun; readonly store: TableStore } {
  const states = new TableStore(new Successors(model))
  const { configurations, successors } = states
  const load = (state: number) => states.load(state)
  const numberOf = (state: VectorPair) => states.numberOf(state)
  const run = { model, judge: new Judge(model), successors, configurations, states, load, numberOf, shortest }
  return { run, store: states }
}

/** Builds a run from a path of consecutive states, dropping any cycles. */
export function runOf(
  searched: SearchContext,
  path: readonly VectorPair[],
  { property, last }: Omit<Finding, 'state'>,
): ShownRun {
  const { run, store } = emptyRun(searched)
  return { run, finding: { property, state: store.addPath(path), ...(last && { last }) } }
}

/**
 * Builds a counterexample or witness that passes through the chosen states.
 *
 * @param tests one per level. Each accepted state has a step into the next level, or a step that ends the run.
 */
export function runThrough(search: SearchContext, property: string, tests: readonly StateTest[]): ShownRun {
  const states = statesThrough(search.model, tests)
  const endings = new RunEndings(search.model, search.limits, property)
  const { last } = endings.from(states.at(-1)!) ?? throwUnrepeatable(search.model)
  if (endings.test.property.decidedBy === 'step') return runOf(search, states, { property, last: last?.action })
  return runOf(search, last ? [...states, last] : states, { property })
}

/**
 * Turns a path of symmetry orbits into a concrete run. Such a run exists if the nodes are symmetric, because renaming
 * then commutes with every step.
 *
 * @param refusal error to throw if there is no such run, which shows that the nodes are not symmetric
 */
export function runThroughOrbits(
  search: SearchContext,
  orbits: readonly StateTest[],
  { property, last }: Finding,
  refusal?: Error,
): ShownRun {
  const { model, limits } = search
  const states = statesThrough(model, orbits, anyStep, refusal)
  const endings = new RunEndings(model, limits, property)
  if (!last && !endings.test.isAboutDeadlocks) return runOf(search, states, { property })
  const ending = endings.from(states.at(-1)!, anyStep) ?? throwUnrepeatable(model, refusal)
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
    states.push(step(successors, states.at(-1)!, () => isNext(successors)) ?? throwUnrepeatable(model, error))
  return states
}

function throwUnrepeatable({ protocol }: Model, error?: Error): never {
  throw error ?? new ProtocolError(`"${protocol.name}": a step of the counterexample cannot be repeated.`)
}
