/** `eventually` and `leadsTo` under a bound, by the definition: each run carries a flag that says if it owes the goal. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { isOverdrawn } from '../actions.js'
import { type GlobalState, keyOfState } from '../globalState.js'
import { initialStates } from '../initialStates.js'
import type { Successor } from '../successor.js'
import { type AnyView, viewOf } from '../view.js'

/**
 * Does some run end at a bound while it owes the goal? Without an `antecedent`, it does so from the start. With one,
 * it may come to owe the goal beyond a bound on the number of messages, which excuses nothing.
 *
 * @param inside all states inside the bounds
 */
export function isCutInDebt(
  protocol: Protocol,
  property: { predicate: (view: AnyView) => boolean; antecedent?: (view: AnyView) => boolean },
  inside: readonly GlobalState[],
  after: (state: GlobalState) => readonly Successor[],
): boolean {
  const byKey = new Map(inside.map((state) => [keyOfState(protocol, state), state]))
  const arrivals = initialStates(protocol).map((state) => ({ state, owed: !property.antecedent }))
  const seen = new Set<string>()
  for (const { state: reached, owed } of arrivals) {
    const key = keyOfState(protocol, reached)
    const state = byKey.get(key)
    if (!state && (owed || (property.antecedent && hasTooManyMessages(protocol, reached)))) return true
    if (!state || seen.has(`${owed} ${key}`)) continue
    seen.add(`${owed} ${key}`)
    const view = viewOf(protocol, state)
    const isAsked = property.antecedent?.(view) ?? false
    const owes = (owed || isAsked) && !property.predicate(view)
    for (const step of after(state)) {
      if (!isOverdrawn(step)) arrivals.push({ state: step.state, owed: owes })
      else if (owes) return true
    }
  }
  return false
}

/** Does `within` read nothing of the messages but their number, and admit the state only if that is 0? */
function hasTooManyMessages(protocol: Protocol, state: GlobalState): boolean {
  const view = viewOf(protocol, state)
  let readsMore = false
  const admits = (count: number) => {
    const get = (all: object, key: string) => {
      readsMore ||= key !== 'length'
      return readsMore ? Reflect.get(all, key) : count
    }
    return protocol.within?.({ ...view, messages: new Proxy(view.messages, { get }) } as never) ?? true
  }
  return !admits(view.messages.length) && admits(0) && !readsMore
}
