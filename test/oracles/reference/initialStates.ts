/** Initial states of a protocol whose machines may start with several inputs. */
import type { NodeId, Protocol } from '../../../protocols/model/index.js'
import { afterStart, type GlobalState, idsOf, inputsOf, isByzantine } from './globalState.js'
import { initialClocks } from './time/nodeClocks.js'
import { viewOf } from './view.js'

/** All initial states: one for each combination of the nodes' inputs that `initially` allows. Some may be equal. */
export function initialStates(protocol: Protocol): readonly GlobalState[] {
  const combinations = idsOf(protocol).reduce<Record<NodeId, number>[]>(
    (found, id) => {
      const choices = isByzantine(protocol, id) ? [0] : inputsOf(protocol, id).map((_, choice) => choice)
      return choices.flatMap((choice) => found.map((inputs) => ({ ...inputs, [id]: choice })))
    },
    [{}],
  )
  const all = combinations.flatMap((inputs) =>
    initialClocks(protocol).flatMap((clocks) => afterStart(protocol, inputs, clocks)),
  )
  return all.filter((state) => protocol.initially?.(viewOf(protocol, state) as never) ?? true)
}
