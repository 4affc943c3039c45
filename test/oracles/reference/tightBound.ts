/** A check ignores a bound on the number of messages that cuts a transition, or a type of message, every time. */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { isOverdrawn, successors } from './actions.js'
import { type GlobalState, keyOfState, stepsTo } from './globalState.js'
import { initialStates } from './initialStates.js'
import { viewOf } from './view.js'

/** The protocol as if no message counted for `within`. */
export const uncounted = (protocol: Protocol): Protocol => ({
  ...protocol,
  within: (view) => protocol.within!(view) || admitsWithoutMessages(protocol, view),
})

function admitsWithoutMessages({ within }: Protocol, view: object): boolean {
  try {
    return within!({ ...view, messages: { length: 0 } } as never)
  } catch {
    // It reads more of the messages than their number.
    return false
  }
}

/** Does nothing but the number of messages keep something from ever happening? The bounded states must be finite. */
export function isTooTight(protocol: Protocol): boolean {
  const isInside = (state: GlobalState) => protocol.within!(viewOf(protocol, state) as never)
  const [passed, cut] = [new Set<string>(), new Set<string>()]
  const states = new Map(
    initialStates(protocol)
      .filter(isInside)
      .map((state) => [keyOfState(protocol, state), state]),
  )
  for (const before of states.values()) {
    for (const { state } of successors(protocol, before).filter((next) => !isOverdrawn(next))) {
      const inside = isInside(state)
      if (inside) states.set(keyOfState(protocol, state), state)
      if (!inside && !admitsWithoutMessages(protocol, viewOf(protocol, state))) continue
      for (const name of happeningsAt(protocol, state)) (inside ? passed : cut).add(name)
    }
  }
  return [...cut].some((name) => !passed.has(name))
}

function happeningsAt(protocol: Protocol, state: GlobalState): string[] {
  const step = stepsTo.get(state)
  if (!step) return []
  const { role } = nodesOf(protocol).find(({ id }) => id === step.id)!
  const { transitions = [], sent } = step.taken
  return [...transitions, ...sent.map(({ event }) => event.type)].map((name) => `${role} ${name}`)
}

export const hasIgnoredBound = ({ warnings = [] }: CheckReport): boolean =>
  warnings.some((text) => text.includes('so the check has ignored it'))
