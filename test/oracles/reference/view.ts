/** A global state as properties see it. */
import type { AnyStateMachine } from 'xstate'
import { type NodeId, type NodeView, nodesOf, type Protocol, type View } from '../../../protocols/model/index.js'
import { afterSending, type GlobalState, isByzantine, nodeOf } from './globalState.js'
import { initialContext, stagesOf } from './localStep.js'
import { timeOf } from './time/nodeClocks.js'
import { isTimed } from './time/timing.js'

/** A view of any protocol. */
export type AnyView = View<Record<string, AnyStateMachine>>

/** Counts the reads of all views. */
export const reads = { ofMessages: 0 }

export function viewOf(protocol: Protocol, state: GlobalState): AnyView {
  const view = (id: NodeId): NodeView<AnyStateMachine> => {
    const local = state.nodes[id]!
    if (local.up) {
      const { snapshot } = local
      return {
        id,
        up: true,
        present: true,
        clock: timeOf(state.clocks, id),
        error: undefined,
        children: {},
        byzantine: isByzantine(protocol, id),
        value: snapshot.value,
        context: snapshot.context,
        status: snapshot.status,
        matches: snapshot.matches.bind(snapshot),
        hasTag: snapshot.hasTag.bind(snapshot),
        can: (event) => snapshot.status === 'active' && snapshot.can(event),
      }
    }
    const context = initialContext(nodeOf(protocol, id, state.inputs[id]), local.durable)
    return {
      id,
      up: false,
      present: !local.absent,
      clock: timeOf(state.clocks, id),
      error: undefined,
      children: {},
      byzantine: false,
      value: {},
      context,
      status: 'stopped',
      matches: () => false,
      hasTag: () => false,
      can: () => false,
    }
  }
  const roles = Object.keys(protocol.nodes).map((role) => {
    const nodes = nodesOf(protocol).filter((node) => node.role === role)
    return [role, nodes.map(({ id }) => Object.freeze(view(id)))]
  })
  // Properties see the messages of an unfinished step as sent.
  const held = Object.entries(state.nodes).flatMap(([from, local]) =>
    stagesOf(local).flatMap(({ sent }) => sent.map((message) => ({ from, ...message }))),
  )
  const messages = (held.length > 0 ? afterSending(protocol, state.network, held) : state.network).map(
    ({ from, to, event }) => ({
      from,
      to,
      message: event,
    }),
  )
  return {
    ...Object.fromEntries(roles),
    get messages() {
      reads.ofMessages++
      return messages
    },
    stabilised: isTimed(protocol, state),
  }
}
