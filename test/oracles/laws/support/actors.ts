/** Runs a random protocol as plain XState actors, over a network that delivers in a random order. No engine takes part. */
import { type AnyActor, type AnyEventObject, createActor, createMachine, fromCallback, spawnChild } from 'xstate'
import { nodesOf } from '../../../../protocols/model/index.js'
import { eventsFor } from '../../../../protocols/model/roles/anyNode.js'
import { Random } from '../../../../server/engine/search/index.js'
import { choosing } from '../../reference/outcomes.js'
import type { AnyView } from '../../reference/view.js'
import { usesMemory } from '../random/handlers.js'
import { summarizer } from '../random/properties.js'
import { type ProtocolSpec, protocolOf, traitsOf } from '../random/protocols.js'
import { PlainNode } from './plainNode.js'

/**
 * The protocol without what plain actors do not have: time, faults, queues, conditions, and a copy of the modules for
 * each node. All of them run in this process, where they would share, and really change, a handler's memory.
 */
export const forActors = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  ...{ timing: { kind: 'asynchronous' }, network: {}, faults: {}, orders: false },
  ...{
    membership: undefined,
    capacity: undefined,
    starts: undefined,
    within: undefined,
    timers: undefined,
    growing: undefined,
  },
  data: spec.data.holds === 'lease' ? { holds: 'objects' } : spec.data,
  handler: spec.handler && usesMemory(spec.handler) ? { ...spec.handler, body: 'update' } : spec.handler,
  inputs: spec.inputs.map((input) => ({ ...input, when: undefined })),
})

/** Summaries of the states of one run. */
export function runOfActors(spec: ProtocolSpec, seed: number, steps: number): string[] {
  const random = new Random(seed)
  // Without crashes, stand-ins only mirror the context, so the check must have the runs of machines without them.
  const protocol = protocolOf({ ...spec, usesStorage: false, usesApplication: false })
  return choosing(
    (count) => random.below(count),
    () => summariesOf(spec, protocol, random, steps),
  )
}

function summariesOf(
  spec: ProtocolSpec,
  protocol: ReturnType<typeof protocolOf>,
  random: Random,
  steps: number,
): string[] {
  const nodes = nodesOf(protocol)
  const idsOf = (role: string) => nodes.filter((node) => node.role === role).map(({ id }) => id)
  const byRole = Object.fromEntries(Object.keys(protocol.nodes).map((role) => [role, idsOf(role)]))
  const actors = new Map<string, AnyActor>()
  const plainNodes = new Map<string, PlainNode>()
  /** Deliveries, timers, and outcomes of actors. */
  const pending = new Set<() => void>()
  const clock = {
    setTimeout(fire: () => void) {
      pending.add(fire)
      return fire
    },
    clearTimeout: (fire: () => void) => void pending.delete(fire),
  }
  // Each node has a system of its own, in which the other nodes are links to the network.
  for (const { id, role } of nodes) {
    const post = (to: string, event: AnyEventObject) =>
      void pending.add(() => plainNodes.get(to)!.receive({ ...event, from: id }, actors.get(to)!))
    const linkTo = (to: string) => fromCallback(({ receive }) => receive((event) => post(to, event)))
    const { parent = 'outside' } = protocol.nodes[role]!
    const node = new PlainNode(protocol.nodes[role]!, pending, post)
    plainNodes.set(id, node)
    const input = { id, peers: idsOf(role).filter((other) => other !== id), nodes: byRole }
    const links = nodes.flatMap((other) =>
      other.id === id ? [] : [spawnChild(linkTo(other.id), { systemId: other.id })],
    )
    const host = createMachine({
      entry: links,
      on: {
        start: { actions: spawnChild(node.machine, { id, systemId: id, input }) },
        'xstate.*': {},
        '*': { actions: ({ event }) => parent !== 'outside' && post(parent, event) },
      },
    } as never)
    const root = createActor(host, { clock }).start()
    root.send({ type: 'start' })
    actors.set(id, root.getSnapshot().children[id] as AnyActor)
  }
  const inputs = Object.entries(protocol.inputs).flatMap(([role, all]) =>
    all.map(({ event, max }) => ({ role, event, left: max === 'unbounded' ? Number.POSITIVE_INFINITY : max })),
  )
  const possible = () => [
    ...[...pending].map((happen) => () => {
      pending.delete(happen)
      happen()
    }),
    ...inputs.flatMap((input) =>
      eventsFor(input.event, byRole).flatMap((event) =>
        idsOf(input.role)
          .filter((id) => input.left > 0 && actors.get(id)!.getSnapshot().can(event))
          .map((id) => () => {
            input.left--
            actors.get(id)!.send(event)
          }),
      ),
    ),
  ]
  const nodeView = (id: string) => ({ ...actors.get(id)!.getSnapshot(), up: true })
  const summary = () => {
    const view = Object.fromEntries(Object.entries(byRole).map(([role, ids]) => [role, ids.map(nodeView)]))
    return summarizer(traitsOf(spec))(view as unknown as AnyView)
  }
  const summaries = [summary()]
  for (let next = possible(); next.length > 0 && summaries.length <= steps; next = possible()) {
    next[random.below(next.length)]!()
    summaries.push(summary())
  }
  return summaries
}
