/**
 * Finds out if a run of a protocol matches a log, by trying everything: every order of the hosts' entries, and before
 * each entry every action that no host records. It uses plain states of the reference.
 */
import { isDeepStrictEqual } from 'node:util'
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import type { Action, Protocol } from '../../../../protocols/model/index.js'
import { successors } from '../../../oracles/reference/actions.js'
import { type GlobalState, keyOfState } from '../../../oracles/reference/globalState.js'
import { initialStates } from '../../../oracles/reference/initialStates.js'

/** An entry of a log: its host, its action, and the state of the host's node after it. */
export interface Entry {
  readonly host: string
  /** `undefined` if the entry only names its host. */
  readonly action?: Action
  readonly hasContent: boolean
  readonly hasSender: boolean
  readonly after?: { readonly state: unknown; readonly n: unknown }
}

export const unnoticed = ['lose', 'partition', 'heal', 'tick', 'stabilise']

/** Content of a message, without the sender that the network adds. */
export function contentOf(message: EventObject): EventObject {
  const { from: _, ...content } = message as EventObject & { from?: string }
  return content
}

/** State of a node after an entry; `undefined` if the node is down. */
export function seenOf(state: GlobalState, host: string): Entry['after'] {
  const local = state.nodes[host]
  if (!local?.up) return undefined
  const { value, context } = local.snapshot as AnyMachineSnapshot
  return { state: value, n: context.n }
}

/**
 * Is there a run of the protocol that matches a log?
 *
 * @param lanes entries of each host, in order
 * @param most limit on the combinations of a state and the entries so far
 * @returns `undefined` if the limit is reached
 */
export function canHappen(protocol: Protocol, lanes: readonly (readonly Entry[])[], most: number): boolean | undefined {
  const waiting = initialStates(protocol).map((state) => ({ state, done: lanes.map(() => 0) }))
  const keyOf = ({ state, done }: (typeof waiting)[number]) => `${done.join()} ${keyOfState(protocol, state)}`
  const known = new Set(waiting.map(keyOf))
  for (let at = waiting.pop(); at; at = waiting.pop()) {
    const { state, done } = at
    if (done.every((count, lane) => count === lanes[lane]?.length)) return true
    const next = successors(protocol, state).flatMap(({ action, state: after }) => [
      ...(unnoticed.includes(action.type) ? [{ state: after, done }] : []),
      ...lanes.flatMap((entries, lane) => {
        const entry = entries[done[lane] ?? 0]
        return entry && fits(entry, action, after)
          ? [{ state: after, done: done.with(lane, (done[lane] ?? 0) + 1) }]
          : []
      }),
    ])
    for (const each of next) {
      const key = keyOf(each)
      if (known.has(key)) continue
      if (known.size >= most) return undefined
      known.add(key)
      waiting.push(each)
    }
  }
  return false
}

function fits({ host, action: logged, hasContent, hasSender, after: seen }: Entry, action: Action, state: GlobalState) {
  const where = 'node' in action ? action.node : 'to' in action ? action.to : undefined
  if (where !== host) return false
  if (seen && !isDeepStrictEqual(seenOf(state, host), seen)) return false
  if (!logged) return ['deliver', 'duplicate', 'timer', 'input'].includes(action.type)
  const kind = ({ type }: Action) => (type === 'duplicate' ? 'deliver' : type)
  if (kind(logged) !== kind(action)) return false
  if ('message' in logged && 'message' in action) {
    if (hasSender && 'from' in logged && 'from' in action && logged.from !== action.from) return false
    return hasContent
      ? isDeepStrictEqual(contentOf(logged.message), contentOf(action.message))
      : logged.message.type === action.message.type
  }
  if (logged.type === 'input' && action.type === 'input') return isDeepStrictEqual(logged.event, action.event)
  return true
}
