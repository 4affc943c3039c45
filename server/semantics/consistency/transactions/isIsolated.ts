import type { IsolationLevel } from '../../../../protocols/model/index.js'
import type { Recorded, Sequential } from '../../linearizability/sequential.js'
import type { Work } from '../order.js'
import { Moves, type Part, SpecifiedPart } from './moves.js'
import { serialOrder, type Task } from './serialOrder.js'
import { singleOf, stepsOf } from './transactions.js'

/**
 * Do a few transactions satisfy an isolation level that ignores real time?
 *
 * @returns `undefined` if the budget runs out before the answer is known
 */
export function isIsolated(
  level: Exclude<IsolationLevel, 'strictlySerializable'>,
  sequential: Sequential,
  operations: readonly Recorded[],
  work: Work,
): boolean | undefined {
  const single = singleOf(sequential)
  const parts = new Map<string, Part>()
  const moves = new Moves(level, single, (key) => {
    if (!parts.has(key)) parts.set(key, new SpecifiedPart(single))
    return parts.get(key)!
  })
  const tasks: Task[] = []
  for (const { operation, result } of operations) {
    const answer = result === undefined ? undefined : { result: sequential.resultAt(result) }
    const steps = stepsOf(single, sequential.operationAt(operation), answer)
    if (!steps) return false
    const own = moves.of(steps)
    const commit = tasks.length + own.length - 1
    for (const { changes } of own) {
      const successors = tasks.length < commit ? [commit] : []
      tasks.push({ changes, successors, isRequired: answer !== undefined, invoked: 0, deadline: 0 })
    }
  }
  const order = serialOrder(tasks, 0, work)
  return order && true
}
