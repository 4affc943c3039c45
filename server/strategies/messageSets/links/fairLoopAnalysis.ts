/**
 * Decides whether a fair run may stay in a set of states forever. An abstract queue does not show which messages must
 * arrive, so four rules prune what no fair run does infinitely often; see `docs/internals/retries.md`.
 */
import type { Fairness } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { endComponentsIn } from '../../../engine/search/liveness/endComponents.js'
import { FairComponents, type SetTest } from '../../../engine/search/liveness/fairComponents.js'
import { FairLabels } from '../../../engine/search/liveness/fairLabels.js'
import { isOneValue, type ViolatingPaths } from '../../../engine/search/liveness/violatingPaths.js'
import { headsIn } from '../../../engine/search/vectorPairs.js'
import { ActionKind } from '../../../engine/semantics/index.js'
import { type LinkConfiguration, noMessage } from './configurations.js'
import type { LinkGraph } from './linkGraph.js'
import type { LinkEdge, LinkState } from './linkStore.js'
import type { Channel, LinkTable } from './links.js'

/** A strongly connected component, or a part of one: its states, and the edges between them. */
interface Component {
  readonly states: readonly LinkState[]
  readonly edges: readonly LinkEdge[]
}

/** States and edges that no violating run visits infinitely often, unless a message heads its link forever. */
interface ComponentPruning {
  readonly dead: Component
  /** Each message that may head its link forever, and the states in which such a run would stay. */
  readonly keeping: readonly { readonly head: number; readonly states: readonly LinkState[] }[]
}

/** The state after all nodes finish their current steps. Fairness treats messages deliverable there as enabled. */
interface StateAfterPendingSteps {
  readonly configuration: LinkConfiguration
  /** For each link, the first message that the unfinished steps will send on it. */
  readonly firstSent: readonly number[]
}

export class FairLoopAnalysis {
  readonly #labels: FairLabels
  readonly #afterStepsCache = new Map<LinkConfiguration, StateAfterPendingSteps>()

  constructor(
    readonly graph: LinkGraph,
    readonly table: LinkTable,
    readonly fairness: Fairness,
  ) {
    this.#labels = new FairLabels(table.model, fairness)
  }

  /** Yields often. @param among the states in which the run must stay; states that are ruled out get deleted */
  *mayStay(among: Set<LinkState>, forbidden: ViolatingPaths): Generator<void, boolean> {
    const { graph } = this
    const { visiting = () => true, valueIn } = forbidden
    const isWanted: SetTest = (states) =>
      Array.from(states).some(visiting) || (valueIn !== undefined && !isOneValue(states, valueIn))
    while (among.size > 0) {
      const fair = new FairComponents(graph)
      yield* fair.find((state) => among.has(graph.states[state]), isWanted)
      const found = this.fairness.chance === 'fair' ? yield* endComponentsIn(fair, graph, isWanted) : fair
      const components = Map.groupBy(among, ({ id }) => found.of[id])
      for (const state of components.get(0) ?? []) among.delete(state)
      components.delete(0)
      const removals: ComponentPruning[] = []
      for (const [number, states] of components) {
        const edges = states.flatMap(({ id, edges }) => {
          found.graph.expand(id)
          return edges!.filter((_, at) => found.of[found.graph.targets[at]] === number)
        })
        const removal = yield* this.#findPruning({ states, edges })
        if (!removal) return true
        removals.push(removal)
      }
      const keeping = removals.flatMap(({ keeping }) => keeping)
      for (const own of Map.groupBy(keeping, ({ head }) => head).values()) {
        const part = own.flatMap(({ states }) => states)
        if (yield* this.#mayStayInSubset(part, forbidden)) return true
      }
      for (const { dead } of removals) {
        for (const edge of dead.edges) graph.removed.add(edge)
        for (const state of dead.states) among.delete(state)
      }
    }
    return false
  }

  /** Recurses into a subset of states, then restores the pruned edges, which a run outside the subset may repeat. */
  *#mayStayInSubset(part: readonly LinkState[], forbidden: ViolatingPaths): Generator<void, boolean> {
    const { removed } = this.graph
    const edges = part.flatMap(({ edges }) => edges!.filter((edge) => !removed.has(edge)))
    const mayStay = yield* this.mayStay(new Set(part), forbidden)
    for (const edge of edges) removed.delete(edge)
    return mayStay
  }

  /** Yields often. @returns `undefined` if no rule applies */
  *#findPruning(component: Component): Generator<void, ComponentPruning | undefined> {
    const { states, edges } = component
    const flushed = new Set(edges.flatMap((edge) => edge.flushed))
    const waiting = Map.groupBy(this.#blockedHeadsIn(states), (head) => this.table.channelOf(head))
    const deadIf = this.#pruningRulesFor(component)
    const dead = deadIf((channel) => !flushed.has(channel) && !waiting.has(channel), true)
    yield
    if (dead) return { dead, keeping: [] }
    // A link that is sometimes blocked still makes progress in every run in which no message heads it forever.
    for (const [channel, heads] of waiting) {
      const keeping = heads.map((head) => ({ head, states: states.filter((state) => this.#mayKeepHead(state, head)) }))
      const mayFlow = !flushed.has(channel) && keeping.every((part) => part.states.length < states.length)
      const dead = mayFlow && deadIf((each) => each === channel, false)
      if (dead) return { dead, keeping }
      yield
    }
    return undefined
  }

  /** @returns a function that applies the four rules, given which links make progress and whether they never block */
  #pruningRulesFor({ states, edges }: Component) {
    const { table } = this
    const messagesOf = (...kinds: number[]) =>
      new Set(edges.flatMap(({ move }) => (kinds.includes(move.kind) ? move.message : [])))
    const sent = new Set(edges.flatMap((edge) => edge.sent))
    const delivered = messagesOf(ActionKind.deliver)
    const taken = messagesOf(ActionKind.deliver, ActionKind.lose)
    // Rule 4: strong fairness delivers a message that is enabled infinitely often, even if its sender may crash.
    const isUnfair = (state: LinkState) =>
      this.#afterSteps(state.configuration).firstSent.some((first) => {
        const { heads = [] } = state.network.find(({ channel }) => channel === table.channelOf(first)) ?? {}
        const possible = [first, ...heads.map(({ message }) => message)]
        return possible.every((head) => this.#stronglyMustDeliver(state.configuration, head) && !delivered.has(head))
      })
    return (isFlowing: (channel: Channel) => boolean, areOpen: boolean): Component | undefined => {
      const flows = (message: number) => isFlowing(table.channelOf(message))
      const leaves = (message: number) => (areOpen && this.#mustArrive(message) ? delivered : taken).has(message)
      const mayRecur = ({ move: { kind, message }, sent: own }: LinkEdge): boolean => {
        // Rule 1: a message consumed infinitely often is sent infinitely often, unless it is a disconnect notice.
        const takes = message !== noMessage && kind !== ActionKind.duplicate
        if (takes && !sent.has(message) && !table.model.envelopes.all[message].isNotice) return false
        // Rule 2: a message sent infinitely often on a link that makes progress leaves it infinitely often.
        if (kind === ActionKind.duplicate && flows(message) && !taken.has(message)) return false
        return own.every((each) => !flows(each) || leaves(each))
      }
      // Rule 3: a message that is definitely present eventually leaves a link that makes progress.
      const mayRemain = ({ network }: LinkState): boolean =>
        network.every(({ current }) => current.certain.every((message) => !flows(message) || taken.has(message)))
      const dead = {
        edges: edges.filter((edge) => !mayRecur(edge)),
        states: states.filter((each) => !mayRemain(each) || isUnfair(each)),
      }
      return dead.edges.length + dead.states.length > 0 ? dead : undefined
    }
  }

  /** The messages that head a link in some state where fairness does not require their delivery. */
  #blockedHeadsIn(states: readonly LinkState[]): Set<number> {
    const waiting = new Set<number>()
    for (const { configuration, network } of states)
      for (const { current } of network)
        for (const { message } of current.heads)
          if (!waiting.has(message) && !this.#mustDeliver(configuration, message)) waiting.add(message)
    return waiting
  }

  /** Whether a fair run may visit this state infinitely often while one copy of a message stays at its link's head. */
  #mayKeepHead({ configuration, network }: LinkState, head: number): boolean {
    const isHead = network.some(({ current }) => current.heads.some(({ message }) => message === head))
    return isHead && !this.#stronglyMustDeliver(configuration, head)
  }

  #stronglyMustDeliver(configuration: LinkConfiguration, head: number): boolean {
    return this.#labels.levelOfMessage(head) === 'strong' && this.#mustDeliver(configuration, head)
  }

  #mustDeliver(configuration: LinkConfiguration, message: number): boolean {
    const { graph } = this.graph.moveLabels
    const after = this.#afterSteps(configuration).configuration
    return this.#labels.levelOfMessage(message) !== 'none' && graph.accepts(after, message)
  }

  /** Whether strong fairness must deliver a message even if it is always lost behind others; see `FairnessObligations`. */
  #mustArrive(message: number): boolean {
    const { protocol, envelopes } = this.table.model
    const { order, unhandled } = protocol.network
    const mayStarve = order === 'fifo' && (unhandled === 'keep' || envelopes.all.some((each) => each.order))
    return this.#labels.levelOfMessage(message) === 'strong' && !mayStarve
  }

  #afterSteps(configuration: LinkConfiguration): StateAfterPendingSteps {
    return getOrMake(this.#afterStepsCache, configuration, () => {
      const { graph } = this.graph.moveLabels
      graph.load(configuration, noMessage)
      const { model, successors } = graph
      for (const node of model.nodes.keys()) successors.finishStep(node)
      // With connections, assume nothing: a broken one would accept no message.
      const firstSent = model.connections ? [] : headsIn(model, successors)
      return { configuration: graph.configurationOf(successors.configuration), firstSent }
    })
  }
}
