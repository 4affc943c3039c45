/** Looks for conditions in the user's code that may cap a rising counter at a value that no trial run reaches. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import { getOrMake } from '../../../common/util/collections.js'
import { type Condition, conditionsOn } from '../../code/conditions.js'
import { objectsIn } from '../../code/digest.js'
import { type AnyFunction, isFunction, nodesIn } from '../../code/functions.js'
import { makerOf } from '../../code/graph/makers.js'
import { memoize } from '../../code/syntax.js'
import { stateNodes, transitionsOf } from '../../confinement/index.js'

/** How long to execute a suspected infinite loop: in rounds, or in steps if a condition computes with a counter. */
const loopBudget = { rounds: 200, relativeSteps: 2500, steps: 20_000 }

/** How many times to repeat a loop that seems infinite. @param length number of steps in one round of the loop */
export function loopRoundsToRun(protocol: Protocol, keys: readonly string[], length: number): number {
  const steps = conditionsComputingWith(protocol, keys).map(({ isRelative }) =>
    isRelative ? loopBudget.relativeSteps : loopBudget.steps,
  )
  return Math.max(loopBudget.rounds, Math.max(...steps) / length)
}

/** Whether a condition computes with a counter in `keys`, other than to compare it with another counter. */
export const mayHaveLimit = (protocol: Protocol, keys: readonly string[]): boolean =>
  conditionsComputingWith(protocol, keys).some(({ isRelative }) => !isRelative)

/** Whether the user's code may cap a value that appears to grow. */
export function mayBeCappedByCode(protocol: Protocol, { site, unit }: Growing): boolean {
  const key = site?.path.split(/\W/).findLast(Boolean)
  if (unit !== 'value' || !key) return true
  return getOrMake(mayBeLimitedCache(protocol), key, () =>
    conditionsIn(protocol, [key]).some(({ isRelative, isPlain }) => !isRelative && !isPlain),
  )
}

const mayBeLimitedCache = memoize((_: Protocol) => new Map<string, boolean>())
const conditionCache = memoize((_: Protocol) => new Map<string, Condition[]>())

const conditionsComputingWith = (protocol: Protocol, keys: readonly string[]): Condition[] =>
  getOrMake(conditionCache(protocol), keys.join(), () =>
    conditionsIn(protocol, keys).filter(({ isLiteral }) => !isLiteral),
  )

export function conditionsIn(protocol: Protocol, keys: readonly string[]): Condition[] {
  const { nodes, properties, within, inputs } = protocol
  return conditionsOn(keys, functionsIn([nodes, properties, within, inputs]), guardsOf(protocol))
}

export const functionsIn = (roots: readonly unknown[]): AnyFunction[] =>
  objectsIn(roots)
    .filter(isFunction)
    .filter((each) => makerOf(each).kind === 'user' && nodesIn(each).length > 0)

function guardsOf(protocol: Protocol): Set<unknown> {
  const partsOf = (guard: unknown): unknown[] => Object(guard).guards?.flatMap(partsOf) ?? [guard]
  const all = Object.values(protocol.nodes).flatMap(({ machine }) => [
    ...Object.values(machine.implementations.guards),
    ...stateNodes(machine.root).flatMap((state) => transitionsOf(state).map(({ guard }) => guard)),
  ])
  return new Set(all.flatMap(partsOf))
}
