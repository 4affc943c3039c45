/**
 * May a fair run stay in some states for ever? A link cannot say what must arrive, but the edges of a component can.
 * Three rules remove what no fair run does infinitely often. `docs/internals/retries.md` says why they are sound.
 */
import type { Fairness } from '../../../../protocols/model/index.js'
import { getOrMake, groupBy } from '../../../common/wire/collections.js'
import { endComponentsIn } from '../../../engine/search/liveness/endComponents.js'
import { FairComponents, type SetTest } from '../../../engine/search/liveness/fairComponents.js'
import { FairLabels } from '../../../engine/search/liveness/fairLabels.js'
import { type Forbidden, isOneValue } from '../../../engine/search/liveness/forbidden.js'
import { ActionKind } from '../../../engine/semantics/index.js'
import { type Configuration, noMessage } from './configurations.js'
import type { LinkGraph } from './linkGraph.js'
import type { Edge, LinkState } from './linkStore.js'
import type { Channel, Head, LinkTable } from './links.js'

/** A strongly connected component: its states, and the edges between them. */
interface Component {
  readonly states: readonly LinkState[]
  readonly edges: readonly Edge[]
}

export class Recurrence {
  readonly #labels: FairLabels
  readonly #settled = new Map<Configuration, Configuration>()

  constructor(
    readonly graph: LinkGraph,
    readonly table: LinkTable,
    readonly fairness: Fairness,
  ) {
    this.#labels = new FairLabels(table.model, fairness)
  }

  /** Yields often. @param among the states in which the run stays. Loses those in which none can. */
  *mayStay(among: Set<LinkState>, { visiting = () => true, valueIn }: Forbidden): Generator<void, boolean> {
    const { graph } = this
    const isWanted: SetTest = (states) =>
      Array.from(states).some(visiting) || (valueIn !== undefined && !isOneValue(states, valueIn))
    while (among.size > 0) {
      const fair = new FairComponents(graph)
      yield* fair.find((state) => among.has(graph.states[state]), isWanted)
      const found = this.fairness.chance === 'fair' ? yield* endComponentsIn(fair, graph, isWanted) : fair
      const components = groupBy(among, ({ id }) => found.of[id])
      for (const state of components.get(0) ?? []) among.delete(state)
      components.delete(0)
      for (const [number, states] of components) {
        const edges = states.flatMap(({ id, edges }) => {
          found.graph.expand(id)
          return edges!.filter((_, at) => found.of[found.graph.targets[at]] === number)
        })
        if (!this.#refine({ states, edges }, among)) return true
        yield
      }
    }
    return false
  }

  /** @returns has a rule removed something? */
  #refine(component: Component, among: Set<LinkState>): boolean {
    const { table } = this
    const { states, edges } = component
    const messagesOf = (...kinds: number[]) =>
      new Set(edges.flatMap(({ move }) => (kinds.includes(move.kind) ? move.message : [])))
    const sent = new Set(edges.flatMap((edge) => edge.sent))
    const delivered = messagesOf(ActionKind.deliver)
    const taken = messagesOf(ActionKind.deliver, ActionKind.lose)
    const blocked = this.#blockedIn(component)
    const flows = (message: number) => !blocked.has(table.channelOf(message))
    const leaves = (message: number) => (this.#mustArrive(message) ? delivered : taken).has(message)
    const mayRecur = ({ move: { kind, message }, sent: own }: Edge): boolean => {
      // Rule 1: what is taken again and again is sent again and again, unless it is the notice of a break.
      const takes = message !== noMessage && kind !== ActionKind.duplicate
      if (takes && !sent.has(message) && !table.model.envelopes.all[message].isNotice) return false
      // Rule 2: what is sent again and again on a link that flows leaves it again and again.
      if (kind === ActionKind.duplicate && flows(message) && !taken.has(message)) return false
      return own.every((each) => !flows(each) || leaves(each))
    }
    // Rule 3: a certain message leaves a link that flows.
    const mayRemain = ({ network }: LinkState): boolean =>
      network.every(({ current }) => current.certain.every((message) => !flows(message) || taken.has(message)))
    const [deadEdges, deadStates] = [edges.filter((edge) => !mayRecur(edge)), states.filter((each) => !mayRemain(each))]
    for (const edge of deadEdges) this.graph.removed.add(edge)
    for (const state of deadStates) among.delete(state)
    return deadEdges.length + deadStates.length > 0
  }

  /**
   * The channels that do not flow. One flows if each of its heads is fair and can be delivered, in every state, and if no
   * connection loses its messages.
   */
  #blockedIn({ states, edges }: Component): Set<Channel> {
    const { graph } = this.graph.moveLabels
    const blocked = new Set(edges.flatMap(({ flushed }) => flushed))
    for (const { configuration, network } of states) {
      const isOwed = ({ message }: Head) =>
        this.#labels.levelOfMessage(message) !== 'none' && graph.accepts(this.#afterSteps(configuration), message)
      for (const { channel, current } of network)
        if (!blocked.has(channel) && !current.heads.every(isOwed)) blocked.add(channel)
    }
    return blocked
  }

  /** Does strong fairness owe a message even if it is always lost behind others? See `Obligations`. */
  #mustArrive(message: number): boolean {
    const { protocol, envelopes } = this.table.model
    const { order, unhandled } = protocol.network
    const mayStarve = order === 'fifo' && (unhandled === 'keep' || envelopes.all.some((each) => each.order))
    return this.#labels.levelOfMessage(message) === 'strong' && !mayStarve
  }

  /** A state in the middle of a step owes whatever can be delivered after the step. */
  #afterSteps(configuration: Configuration): Configuration {
    return getOrMake(this.#settled, configuration, () => {
      const { graph } = this.graph.moveLabels
      graph.load(configuration, noMessage)
      for (const node of graph.model.nodes.keys()) graph.successors.finishStep(node)
      return graph.of(graph.successors.configuration)
    })
  }
}
