/** The ends of the runs, before the keys that are still alive expire. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/util/errors.js'
import {
  ActionKind,
  choosesFault,
  copyInto,
  copyOf,
  isFault,
  Model,
  mayJump,
  Successors,
  startsWithFault,
  type VectorPair,
  Views,
} from '../semantics/index.js'

const maxStates = 50_000

/** Are timers pending, and all of them expiries? An expiry deletes its key, and wakes nobody. */
export function hasOnlyExpiries(model: Model, configuration: Int32Array): boolean {
  const areExpiries = model.nodes.flatMap((_, node) =>
    model.localStates.all[configuration[node]].timers.map(
      ({ event }) => event.type === model.nodes[node].kind.expiryEvent,
    ),
  )
  return areExpiries.length > 0 && !areExpiries.includes(false)
}

/** Can nothing happen after the loaded state but expiries and faults? */
export function awaitsOnlyExpiries(successors: Successors): boolean {
  const { model, configuration } = successors
  const { nodes, inputs, environment } = model
  if (!hasOnlyExpiries(model, configuration)) return false
  // An input may wait until a key is gone, or for a time.
  const isLeft = (budget: number) => environment.at(configuration[nodes.length], budget) !== 0
  if (inputs.some(({ when, budget }) => (when || model.times) && isLeft(budget))) return false
  const ofTime: readonly number[] = [ActionKind.timer, ActionKind.tick, ActionKind.stabilise]
  return successors.expand({ successor: (kind) => ofTime.includes(kind) || isFault(kind) })
}

export const hasLifetimes = ({ nodes }: Model, node: number): boolean => nodes[node].kind.expiryEvent !== undefined

export const hasSetExpiry = (model: Model): boolean =>
  model.nodes.some((_, node) => hasLifetimes(model, node)) &&
  model.localStates.all.some(({ node, timers }) => timers.length > 0 && hasLifetimes(model, node))

export interface RunEnds {
  readonly views: Views
  readonly states: readonly VectorPair[]
  readonly isComplete: boolean
}

/** The states in which only expiries are left, after runs without a fault. Depth first, because they lie deep. */
export function faultlessEnds({ protocol }: Model): RunEnds {
  const model = new Model(protocol)
  model.jumps = mayJump(model)
  const successors = new Successors(model)
  const states: VectorPair[] = []
  const seen = new Set<string>()
  const stack: VectorPair[] = []
  const addTo = (list: VectorPair[]): void => {
    const key = `${successors.configuration} ${successors.network}`
    if (!seen.has(key)) list.push(copyOf(successors))
    seen.add(key)
  }
  const expand = (from: VectorPair): void => {
    copyInto(successors, from)
    const isEnd = awaitsOnlyExpiries(successors)
    if (isEnd) states.push(from)
    // With clocks, each tick of a lifetime is a state.
    if (isEnd && model.times) return
    const next: VectorPair[] = []
    copyInto(successors, from)
    successors.expand({
      successor(kind, a, b, step) {
        if (!isFault(kind) && !choosesFault(model, from.configuration, { kind, a, b }, step)) addTo(next)
        return true
      },
    })
    stack.push(...next.reverse())
  }
  const search = (): boolean => {
    for (const start of successors.starts) {
      successors.initialise(start)
      if (!startsWithFault(model, successors.configuration)) addTo(stack)
    }
    while (stack.length > 0 && seen.size < maxStates) expand(stack.pop()!)
    return stack.length === 0
  }
  return { views: new Views(model), states, isComplete: unlessThrown(search, ProtocolError) ?? false }
}
