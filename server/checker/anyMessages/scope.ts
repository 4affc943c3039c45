/** Which checks and properties a search of message sets can decide, and what becomes of `within` there. */
import type { Protocol } from '../../../protocols/model/index.js'
import { truthOf } from '../../../protocols/model/results.js'
import { propertiesOf, StatePredicate } from '../../properties/index.js'
import { type CheckOptions, limitsNetwork, mayPend } from '../../search/index.js'
import { Model, Successors, Views } from '../../semantics/index.js'

/** More messages must never forbid a step. Limits on depth and messages ask about real runs, which sets do not show. */
export const suitsSets = ({ network, timing, capacity, growing }: Protocol, options: CheckOptions): boolean =>
  network.order !== 'fifo' &&
  timing.kind === 'asynchronous' &&
  !capacity &&
  !growing &&
  options.depth === undefined &&
  !limitsNetwork(options)

export interface Scope {
  /** The properties that a finite run decides, whatever is still in flight. */
  readonly names: readonly string[]
  /** Does `within` read `messages`? Only the initial states are asked. */
  readonly boundsMessages: boolean
}

export function scopeOf(protocol: Protocol): Scope {
  const model = new Model(protocol)
  const names = propertiesOf(protocol).flatMap(([name, { decidedBy, judges }]) =>
    decidedBy === 'path' || decidedBy === 'deadlock' || judges === 'pairs' || mayPend(model, name) ? [] : [name],
  )
  if (!protocol.within) return { names, boundsMessages: false }
  const [successors, views] = [new Successors(model), new Views(model)]
  const within = new StatePredicate('within', views, protocol.within)
  const boundsMessages = successors.starts.some((start, number) => {
    successors.initialise(start)
    within.at(number, successors.configuration, successors.network)
    return views.networkRead
  })
  return { names, boundsMessages }
}

/**
 * Lifts the bound on the number of messages, but not a ban on some kinds of them: a state is inside if `within` admits
 * each of its messages alone.
 */
export const forAnyNumber =
  (within: NonNullable<Protocol['within']>): Protocol['within'] =>
  (state) =>
    truthOf(within(state)) ||
    (state.messages.length > 1 &&
      state.messages.every((one) =>
        within(new Proxy(state, { get: (_, key) => (key === 'messages' ? [one] : Reflect.get(state, key)) })),
      ))
