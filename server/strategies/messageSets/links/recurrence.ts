/**
 * May a fair run stay in some states for ever? A link cannot say what must arrive, but the edges of a component can.
 * Four rules remove what no fair run does infinitely often. `docs/internals/retries.md` says why they are sound.
 */
import type { Fairness } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { endComponentsIn } from '../../../engine/search/liveness/endComponents.js'
import { FairComponents, type SetTest } from '../../../engine/search/liveness/fairComponents.js'
import { FairLabels } from '../../../engine/search/liveness/fairLabels.js'
import { isOneValue, type ViolatingPaths } from '../../../engine/search/liveness/violatingPaths.js'
import { headsIn } from '../../../engine/search/vectorPairs.js'
import { ActionKind } from '../../../engine/semantics/index.js'
import { type Configuration, noMessage } from './configurations.js'
import type { LinkGraph } from './linkGraph.js'
import type { Edge, LinkState } from './linkStore.js'
import type { Channel, LinkTable } from './links.js'

/** A strongly connected component, or a part of one: its states, and the edges between them. */
interface Component {
  readonly states: readonly LinkState[]
  readonly edges: readonly Edge[]
}

/** What no forbidden run does again and again, unless it keeps some message for ever as the head of its link. */
interface Removal {
  readonly dead: Component
  /** Each of these messages, and the states in which such a run would stay. */
  readonly keeping: readonly { readonly head: number; readonly states: readonly LinkState[] }[]
}

/** A state in the middle of a step owes whatever can be delivered after the step. */
interface AfterSteps {
  readonly configuration: Configuration
  /** The first message that the rest of the step sends on each link. */
  readonly firstSent: readonly number[]
}

export class Recurrence {
  readonly #labels: FairLabels
  readonly #settled = new Map<Configuration, AfterSteps>()

  constructor(
    readonly graph: LinkGraph,
    readonly table: LinkTable,
    readonly fairness: Fairness,
  ) {
    this.#labels = new FairLabels(table.model, fairness)
  }

  /** Yields often. @param among the states in which the run stays. Loses those in which none can. */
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
      const removals: Removal[] = []
      for (const [number, states] of components) {
        const edges = states.flatMap(({ id, edges }) => {
          found.graph.expand(id)
          return edges!.filter((_, at) => found.of[found.graph.targets[at]] === number)
        })
        const removal = yield* this.#removalIn({ states, edges })
        if (!removal) return true
        removals.push(removal)
      }
      const keeping = removals.flatMap(({ keeping }) => keeping)
      for (const own of Map.groupBy(keeping, ({ head }) => head).values()) {
        const part = own.flatMap(({ states }) => states)
        if (yield* this.#mayStayInPart(part, forbidden)) return true
      }
      for (const { dead } of removals) {
        for (const edge of dead.edges) graph.removed.add(edge)
        for (const state of dead.states) among.delete(state)
      }
    }
    return false
  }

  /** The edges that this removes may still recur in a run that leaves the part, so they are put back. */
  *#mayStayInPart(part: readonly LinkState[], forbidden: ViolatingPaths): Generator<void, boolean> {
    const { removed } = this.graph
    const edges = part.flatMap(({ edges }) => edges!.filter((edge) => !removed.has(edge)))
    const mayStay = yield* this.mayStay(new Set(part), forbidden)
    for (const edge of edges) removed.delete(edge)
    return mayStay
  }

  /** Yields often. @returns `undefined` if no rule applies */
  *#removalIn(component: Component): Generator<void, Removal | undefined> {
    const { states, edges } = component
    const flushed = new Set(edges.flatMap((edge) => edge.flushed))
    const waiting = Map.groupBy(this.#waitingIn(states), (head) => this.table.channelOf(head))
    const deadIf = this.#rulesIn(component)
    const dead = deadIf((channel) => !flushed.has(channel) && !waiting.has(channel), true)
    yield
    if (dead) return { dead, keeping: [] }
    // A link that is not always open still flows in each run that keeps none of its heads for ever.
    for (const [channel, heads] of waiting) {
      const keeping = heads.map((head) => ({ head, states: states.filter((state) => this.#mayKeep(state, head)) }))
      const mayFlow = !flushed.has(channel) && keeping.every((part) => part.states.length < states.length)
      const dead = mayFlow && deadIf((each) => each === channel, false)
      if (dead) return { dead, keeping }
      yield
    }
    return undefined
  }

  /** @returns a function that finds what the rules remove if some links flow, and are perhaps even always open */
  #rulesIn({ states, edges }: Component) {
    const { table } = this
    const messagesOf = (...kinds: number[]) =>
      new Set(edges.flatMap(({ move }) => (kinds.includes(move.kind) ? move.message : [])))
    const sent = new Set(edges.flatMap((edge) => edge.sent))
    const delivered = messagesOf(ActionKind.deliver)
    const taken = messagesOf(ActionKind.deliver, ActionKind.lose)
    // Rule 4: what is strongly owed again and again is delivered, even if a crash may keep it from being sent.
    const isUnfair = (state: LinkState) =>
      this.#afterSteps(state.configuration).firstSent.some((first) => {
        const { heads = [] } = state.network.find(({ channel }) => channel === table.channelOf(first)) ?? {}
        const possible = [first, ...heads.map(({ message }) => message)]
        return possible.every((head) => this.#owesStrongly(state.configuration, head) && !delivered.has(head))
      })
    return (isFlowing: (channel: Channel) => boolean, areOpen: boolean): Component | undefined => {
      const flows = (message: number) => isFlowing(table.channelOf(message))
      const leaves = (message: number) => (areOpen && this.#mustArrive(message) ? delivered : taken).has(message)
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
      const dead = {
        edges: edges.filter((edge) => !mayRecur(edge)),
        states: states.filter((each) => !mayRemain(each) || isUnfair(each)),
      }
      return dead.edges.length + dead.states.length > 0 ? dead : undefined
    }
  }

  /** The messages that some state has as a head, but does not owe. */
  #waitingIn(states: readonly LinkState[]): Set<number> {
    const waiting = new Set<number>()
    for (const { configuration, network } of states)
      for (const { current } of network)
        for (const { message } of current.heads)
          if (!waiting.has(message) && !this.#owes(configuration, message)) waiting.add(message)
    return waiting
  }

  /** May a fair run come to this state again and again, while one copy of a message stays the head of its link? */
  #mayKeep({ configuration, network }: LinkState, head: number): boolean {
    const isHead = network.some(({ current }) => current.heads.some(({ message }) => message === head))
    return isHead && !this.#owesStrongly(configuration, head)
  }

  #owesStrongly(configuration: Configuration, head: number): boolean {
    return this.#labels.levelOfMessage(head) === 'strong' && this.#owes(configuration, head)
  }

  #owes(configuration: Configuration, message: number): boolean {
    const { graph } = this.graph.moveLabels
    const after = this.#afterSteps(configuration).configuration
    return this.#labels.levelOfMessage(message) !== 'none' && graph.accepts(after, message)
  }

  /** Does strong fairness owe a message even if it is always lost behind others? See `Obligations`. */
  #mustArrive(message: number): boolean {
    const { protocol, envelopes } = this.table.model
    const { order, unhandled } = protocol.network
    const mayStarve = order === 'fifo' && (unhandled === 'keep' || envelopes.all.some((each) => each.order))
    return this.#labels.levelOfMessage(message) === 'strong' && !mayStarve
  }

  #afterSteps(configuration: Configuration): AfterSteps {
    return getOrMake(this.#settled, configuration, () => {
      const { graph } = this.graph.moveLabels
      graph.load(configuration, noMessage)
      const { model, successors } = graph
      for (const node of model.nodes.keys()) successors.finishStep(node)
      // A broken connection would take no message.
      const firstSent = model.connections ? [] : headsIn(model, successors)
      return { configuration: graph.of(successors.configuration), firstSent }
    })
  }
}
