/**
 * The natural order of a counterexample's steps: messages arrive at once, the oldest first, and timers, inputs and
 * faults wait until the network is quiet. The run departs from that only where it would otherwise end differently.
 */
import type { TraceStep } from '../../../common/report/trace/trace.js'
import type { CodedAction } from '../../semantics/index.js'
import type { OrderTrials } from './orderTrials.js'

/** How many timers, inputs and faults compete for the next place. */
const maxCandidates = 5

/** An order of the steps, by their indices. Those in `placed` have their final places. */
interface Order {
  readonly placed: readonly number[]
  readonly rest: readonly number[]
}

/** @returns `undefined` if the run does not pass its own trial */
export function naturalOrder(trials: OrderTrials, steps: readonly TraceStep[]): readonly CodedAction[] | undefined {
  const runOf = ({ placed, rest }: Order) => trials.sameRun([...placed, ...rest].map((step) => trials.actions[step]))
  // By step: the one that has sent its message; -1 for the start.
  const senders = steps.map(({ action }) =>
    'message' in action ? steps.findIndex(({ sent }) => sent.some(({ id }) => id === action.message)) : undefined,
  )
  const inFlight = ({ placed, rest }: Order) =>
    [-1, ...placed].flatMap((sender) => rest.filter((step) => senders[step] === sender))
  const withNext = ({ placed, rest }: Order, step: number): Order | undefined => {
    const order = { placed: [...placed, step], rest: rest.filter((other) => other !== step) }
    return step === rest[0] || (steps[step].action.type !== 'tick' && runOf(order)) ? order : undefined
  }
  const drained = (order: Order): Order => {
    for (const step of inFlight(order)) {
      const next = withNext(order, step)
      if (next) return drained(next)
    }
    return order
  }

  let order = drained({ placed: [], rest: [...steps.keys()] })
  while (order.rest.length > 0) {
    const candidates = order.rest.filter((step) => senders[step] === undefined).slice(0, maxCandidates)
    const choices = candidates.flatMap((step) => withNext(order, step) ?? [])
    order = choices.map(drained).sort((a, b) => inFlight(a).length - inFlight(b).length)[0]
  }
  return runOf(order)
}
