import type { SequentialSpec } from '../../../protocols/model/index.js'
import { withPatches } from '../confinement/index.js'
import { Sequential, tooManyOrders } from '../semantics/index.js'
import { alternativesOf, conflictText, demandOf, explain } from './explain.js'
import { Linearization } from './linearize.js'
import { type HistoryEvent, type Operation, operationsOf, shortestFailing, UnjudgedOperations } from './operations.js'

/** Result of {@link checkHistory}. */
export type HistoryReport =
  | {
      readonly linearizable: true
      /**
       * An order of the operations that explains all results. Operations without a response are left out if they need
       * not have taken effect.
       */
      readonly order: readonly Operation[]
    }
  | {
      readonly linearizable: false
      /** Reason why no order explains the results, as a sentence for readers. */
      readonly text: string
      /**
       * Operations that cannot be linearized, whatever the others did. The set is minimal unless minimising it took too
       * long.
       */
      readonly conflict: readonly Operation[]
      /** The results that the last operation of the conflict could have had. `undefined` if finding them took too long. */
      readonly possibleResults?: readonly unknown[]
      /**
       * An order that explains all results before that one; with `keyOf`, those of its part of the object. It is known if
       * `possibleResults` are.
       */
      readonly fittingOrder?: readonly Operation[]
    }

/**
 * Checks whether a recorded history is linearizable: is there an order of its operations that explains all results? In
 * this order, each operation takes effect at a moment between its invocation and its response. The history can come
 * from a simulation, or from the log of a real system.
 *
 * @param spec sequential specification of the object. With `keyOf`, each part of the object is checked separately.
 * @param events invocations and responses, in the order in which they were recorded
 * @throws ProtocolError if the history or the specification is malformed, or if the operations have too many possible
 * orders to try them all
 * @example
 * checkHistory(register(0), [
 *   { process: 'a', type: 'invoke', operation: { type: 'write', value: 1 } },
 *   { process: 'a', type: 'respond' },
 *   { process: 'b', type: 'invoke', operation: { type: 'read' } },
 *   { process: 'b', type: 'respond', result: 0 },
 * ]).linearizable // false
 */
export function checkHistory(spec: SequentialSpec, events: readonly HistoryEvent[]): HistoryReport {
  // Otherwise each step of the specification would install and remove the patches.
  return withPatches(() => judge(new Sequential(spec), operationsOf(events)))
}

/** Work after which the search gives up. It bounds the memory, too. A long history gets more for each operation. */
const maxWork = 100_000_000
const workPerOperation = 1000
/** Work of one part, before the next one has its turn. */
const workPerTurn = 20_000

/**
 * Judges the operations of a history: see {@link checkHistory}. The parts of the object take turns, so that one with
 * many possible orders does not hide a plain violation in another.
 *
 * @param operations in the order of their invocations
 * @throws UnjudgedOperations if the work is used up before a verdict
 */
export function judge(
  sequential: Sequential,
  operations: readonly Operation[],
  work = maxWork + workPerOperation * operations.length,
): HistoryReport {
  const parts = [...Map.groupBy(operations, ({ operation }) => sequential.keyOf(operation)).values()]
  const orders: Operation[][] = parts.map(() => [])
  const searches = new Map<number, Linearization | undefined>(parts.map((_, index) => [index, undefined]))
  let left = work
  while (searches.size > 0) {
    if (left <= 0) throw new UnjudgedOperations(`Linearizability cannot be checked: ${tooManyOrders}`)
    for (const [index, begun] of searches) {
      const part = parts[index]
      const search = begun ?? searchOf(sequential, part)
      const turn = { left: workPerTurn }
      const isPossible = search.search(turn)
      left -= workPerTurn - turn.left
      if (isPossible === false) return refusal(sequential, failingPrefix(sequential, part, search))
      if (isPossible) {
        orders[index] = search.order.map((demand) => part[demand])
        searches.delete(index)
      } else searches.set(index, search)
    }
  }
  return { linearizable: true, order: merged(orders) }
}

const searchOf = (sequential: Sequential, operations: readonly Operation[]): Linearization =>
  new Linearization(
    sequential,
    operations.map((operation) => demandOf(sequential, operation)),
  )

/** The shortest prefix that is not linearizable, or a longer one if finding it takes too long. */
function failingPrefix(sequential: Sequential, part: readonly Operation[], { reached }: Linearization): Operation[] {
  const work = { left: maxWork / 10 + workPerOperation * part.length }
  return shortestFailing(part, (some) => searchOf(sequential, some).search(work) === false, reached)
}

function refusal(sequential: Sequential, operations: readonly Operation[]): HistoryReport {
  const conflict = explain(sequential, operations)
  const alternatives = alternativesOf(sequential, operations)
  return {
    linearizable: false,
    text: conflictText(operations, conflict, alternatives),
    ...alternatives,
    conflict: conflict.map(({ operation }) => operations[operation]),
  }
}

/**
 * Merges the orders of all parts into one. Operations that can take effect first come first. Orders of independent
 * parts always fit together (Herlihy and Wing: linearizability is local).
 */
function merged(orders: readonly (readonly Operation[])[]): Operation[] {
  // `moment` is the earliest one at which an operation can take effect after all operations before it.
  const timed = orders.flatMap((order) => {
    let moment = -1
    return order.map((operation) => {
      moment = Math.max(moment, operation.invoked)
      return { operation, moment }
    })
  })
  return timed.sort((a, b) => a.moment - b.moment).map(({ operation }) => operation)
}
