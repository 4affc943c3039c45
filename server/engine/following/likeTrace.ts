/** Recognises the initial state and the steps of a trace in a model. */

import type { RunStep } from '../../../protocols/model/index.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { fromJson } from '../../common/util/json.js'
import { clockStart } from '../../common/wording/times.js'
import { CanonicalValues } from '../confinement/index.js'
import type { StateSpace } from '../properties/index.js'
import { chosenIn, type Model } from '../semantics/index.js'
import { narratorOf } from '../traces/index.js'
import { Replay } from '../traces/writer.js'
import { fitsChoices, fitsState } from './fits.js'

/** Ignores the order of Sets, Maps and keys, because the search that made a trace may have ignored it too. */
export const keyOf = (...parts: unknown[]): string =>
  new CanonicalValues().of(fromJson(JSON.parse(JSON.stringify(parts)))).sortedKey

/** A key that distinguishes the steps out of one state. What only a whole trace can know, such as `deciding`, is no part. */
export function keyOfStep({ action, nodes, sent, clocks, chosen }: TraceStep): string {
  const messages = sent.map(({ id, from, to, event }) => [id, from, to, event])
  return keyOf(action, nodes, messages, clocks, chosen)
}

export const keyOfStart = ({ nodes, clocks, chosen }: Trace['initial']): string => keyOf(nodes, clocks, chosen)

/**
 * Ids of the initial states that look like that of a trace. They may differ in what no trace shows, such as the input
 * for a restart. If none does, because the protocol has changed, just the first.
 *
 * @param property property of the walk
 */
export function startsOf({ initial }: Trace, space: StateSpace, property: string): number[] {
  if (space.initialCount === 1) return [0]
  const wanted = keyOfStart(initial)
  const found = space.initial.filter((state) => keyOfStart(new Replay(space, property).initial(state)) === wanted)
  return found.length > 0 ? found : [0]
}

/** If the initial states are too many to list, a given run needs only those that fit what it says about its start. */
export function narrowStartsToTraces(model: Model, traces: readonly Pick<Trace, 'initial'>[]): void {
  model.starts.fits = (node, step) => {
    const { id } = model.nodes[node]
    const key = keyOf(narratorOf(model).state(model, step.next), step.choices && chosenIn(step))
    const time = model.localStates.table.timeOf(step.next)
    return traces.some(({ initial: { nodes, chosen, clocks } }) => {
      const hasSameClock = clocks?.[id] === undefined || clockStart + clocks[id] === time
      return hasSameClock && keyOf(nodes[id], chosen?.[id]) === key
    })
  }
}

/** The `seen` steps before the first action describe the start. */
export function narrowStartsToSteps(model: Model, steps: readonly RunStep[]): void {
  const firstAction = steps.findIndex((step) => !('seen' in step))
  const leading = firstAction < 0 ? steps : steps.slice(0, firstAction)
  model.starts.fits = (node, first) =>
    leading
      .filter((step) => 'seen' in step && step.seen === model.nodes[node].id)
      .every((step) => fitsState(step, model, first.next) && fitsChoices(step, first))
}
