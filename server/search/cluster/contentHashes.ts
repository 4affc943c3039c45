/**
 * Hashes of contents, which are the same on every machine. They choose the partition of a state, and show if two
 * machines compute different steps. They never decide whether two states are equal, so a collision does no harm.
 */
import { type Model, mix, mixPair, statesText } from '../../semantics/index.js'

/** Hash of a component's value; 0 for observers and mailboxes. @param value the model's number of the value */
export function componentHash(model: Model, component: number, value: number): number {
  const { nodes, localStates, surroundings, values } = model
  if (component > nodes.length) return 0
  let hash = component
  if (component === nodes.length) {
    for (const each of surroundings.contentOf(value)) hash = mixPair(hash, each)
  } else {
    const { chart, context, timers } = localStates.all[value]
    hash = mixPair(mixPair(hash, values.of(chart ? statesText(chart._nodes) : '').a), values.of(context).a)
    for (const { left } of timers) hash = mixPair(hash, left?.latest ?? 1)
  }
  return mix(hash)
}

export const envelopeHash = ({ envelopes, values }: Model, envelope: number): number =>
  mixPair(values.of(envelopes.all[envelope].event).a, envelopes.all[envelope].to)
