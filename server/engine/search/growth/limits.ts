/** A loop in which counters rise may end at a limit that the code computes, and that no probe meets. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import { getOrMake } from '../../../common/util/collections.js'
import { type Condition, conditionsOn } from '../../code/conditions.js'
import { objectsIn } from '../../code/digest.js'
import { type AnyFunction, isFunction, nodesIn } from '../../code/functions.js'
import { makerOf } from '../../code/graph/makers.js'
import { memoize } from '../../code/syntax.js'
import { stateNodes, transitionsOf } from '../../confinement/index.js'

/** A guessed loop is really taken for so many rounds. Each condition that computes with a counter demands steps, too. */
const taken = { rounds: 200, relativeSteps: 2500, steps: 20_000 }

/** @param length of one round, in steps */
export function roundsToTake(protocol: Protocol, keys: readonly string[], length: number): number {
  const steps = computingWith(protocol, keys).map(({ isRelative }) => (isRelative ? taken.relativeSteps : taken.steps))
  return Math.max(taken.rounds, Math.max(...steps) / length)
}

/** Does a condition compute with one of these counters, other than to compare it with another one? */
export const mayHaveLimit = (protocol: Protocol, keys: readonly string[]): boolean =>
  computingWith(protocol, keys).some(({ isRelative }) => !isRelative)

/** May the code limit a value that seems to grow? */
export function mayBeLimited(protocol: Protocol, { site, unit }: Growing): boolean {
  const key = site?.path.split(/\W/).findLast(Boolean)
  if (unit !== 'value' || !key) return true
  return getOrMake(limited(protocol), key, () =>
    conditionsIn(protocol, [key]).some(({ isRelative, isPlain }) => !isRelative && !isPlain),
  )
}

const limited = memoize((_: Protocol) => new Map<string, boolean>())
const known = memoize((_: Protocol) => new Map<string, Condition[]>())

const computingWith = (protocol: Protocol, keys: readonly string[]): Condition[] =>
  getOrMake(known(protocol), keys.join(), () => conditionsIn(protocol, keys).filter(({ isLiteral }) => !isLiteral))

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
