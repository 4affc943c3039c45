/** If the initial states are too many to list, a given run needs only those that fit what it says about its start. */
import type { RunStep } from '../../../protocols/model/index.js'
import { clockStart } from '../../common/wire/text/times.js'
import type { Trace } from '../../common/wire/trace/trace.js'
import { chosenIn, type Model } from '../semantics/index.js'
import { narratorOf } from '../traces/index.js'
import { fitsState } from './fits.js'
import { keyOf } from './likeTrace.js'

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
  model.starts.fits = (node, { next }) =>
    leading
      .filter((step) => 'seen' in step && step.seen === model.nodes[node].id)
      .every((step) => fitsState(step, model, next))
}
