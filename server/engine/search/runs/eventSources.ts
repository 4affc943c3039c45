/** One kind of external event that a random run can inject: an input, a fault or a recovery. Timers are separate. */
import { slot } from '../../semantics/index.js'
import type { Random } from '../random.js'
import { weights } from './rates.js'
import type { InFlightMessage } from './world/network.js'
import type { World } from './world/world.js'

export interface ExternalEventSource {
  /** The candidate weights of this kind of event. Each run draws one weight from the list. */
  readonly weights: readonly number[]
  readonly isFault?: true
  readonly isRecovery?: true
  /** The slot of the environment's state that holds the budget for this kind of event, if there is a budget. */
  readonly budget?: number
  /** A cheap necessary condition: if this returns `false`, {@link take} would fail too. */
  isPossible(): boolean
  /** Injects a random event of this kind. @param aim the node to target if possible, or -1 */
  take(aim: number): boolean
}

export function eventSourcesIn(world: World, random: Random): ExternalEventSource[] {
  const { model, network } = world
  const { nodes, inputs, lies, partitions, connections, environment, queues, protocol } = model
  const everyNode = [...nodes.keys()]
  /** Tries the items in cyclic order, starting at a random one, until one succeeds. */
  function tryAny<T>(all: readonly T[], take: (item: T) => boolean): boolean {
    const first = all.length > 1 ? random.below(all.length) : 0
    return all.some((_, at) => take(all[(first + at) % all.length]))
  }
  const atNode = (take: (node: number) => boolean) => (aim: number) =>
    (aim >= 0 && take(aim)) || tryAny(everyNode, take)
  const fault = (budget: number, take: ExternalEventSource['take']): ExternalEventSource => ({
    weights: weights.fault,
    isFault: true,
    budget,
    isPossible: () => world.hasBudget(budget),
    take,
  })
  const recovery = (isPossible: () => boolean, take: ExternalEventSource['take']): ExternalEventSource => ({
    weights: weights.recovery,
    isRecovery: true,
    isPossible,
    take,
  })
  const ofInputs = [...Map.groupBy(inputs.keys(), (input) => inputs[input].budget)].map(
    ([budget, own]): ExternalEventSource => {
      const receivers = everyNode.filter((node) => nodes[node].role === inputs[own[0]].role)
      const take = () => tryAny(receivers, (node) => tryAny(own, (input) => world.sendInput(node, input)))
      return { weights: weights.usual, budget, isPossible: () => world.hasBudget(budget), take }
    },
  )
  const declared: [isDeclared: unknown, source: ExternalEventSource][] = [
    [
      protocol.faults.crash,
      fault(
        slot.crash,
        atNode((node) => world.crash(node, (versions) => random.below(versions))),
      ),
    ],
    [
      protocol.faults.crash,
      recovery(
        () => everyNode.some((node) => world.mayRestart(node)),
        atNode((node) => world.restart(node)),
      ),
    ],
    [
      protocol.membership,
      fault(
        slot.leave,
        atNode((node) => world.leave(node)),
      ),
    ],
    [
      protocol.membership,
      recovery(
        () => world.hasBudget(slot.join),
        atNode((node) => world.join(node)),
      ),
    ],
    [
      protocol.network.loss && protocol.network.loss !== 'unbounded',
      fault(slot.loss, (aim) => {
        const all = network.inboxes.flat()
        const lose = (flight: InFlightMessage) => world.lose(flight)
        return (
          tryAny(
            all.filter(({ from }) => from === aim),
            lose,
          ) || tryAny(all, lose)
        )
      }),
    ],
    [partitions.length, fault(slot.partitions, () => world.partition(1 + random.below(partitions.length)))],
    [
      partitions.length,
      recovery(
        () => world.hasBudget(slot.partition),
        () => world.partition(0),
      ),
    ],
    [
      environment.breakSlot,
      fault(environment.breakSlot!, () => tryAny(connections!.pairs, (pair) => world.disconnect(pair))),
    ],
    [
      lies.length,
      {
        weights: weights.time,
        isFault: true,
        isPossible: () => world.hasBudget(slot.byzantine),
        take: () => world.sendByzantine(random.below(lies.length)),
      },
    ],
    [
      model.clock,
      {
        weights: weights.stabilisation,
        isPossible: () => world.hasBudget(slot.stabilise),
        take: () => world.stabilise(),
      },
    ],
    [
      network.isSet,
      {
        weights: weights.fault,
        isPossible: () => network.arrived.length > 0,
        take: () => tryAny(network.arrived, (flight) => network.mayRedeliver(flight) && world.deliver(flight)),
      },
    ],
    [
      queues,
      {
        weights: weights.usual,
        isPossible: () => true,
        take: () => tryAny(everyNode, (node) => tryAny(world.rejectable(node), (flight) => world.reject(flight))),
      },
    ],
  ]
  return [...ofInputs, ...declared.flatMap(([isDeclared, source]) => (isDeclared ? source : []))]
}
