/** Checks `noDeadEnd`: looks for machine states that a node can enter but then never leave. */
import type { DeadEndOptions } from '../../../../protocols/model/index.js'
import { isListed } from '../../../../protocols/model/roles/stateEntries.js'
import { type AnyStateNode, stateNodes } from '../../confinement/index.js'
import {
  actorOf,
  areExclusive,
  type CodedAction,
  exitsOf,
  findStep,
  hasEnd,
  isWithin,
  statesPassed,
} from '../../semantics/index.js'
import type { Search } from '../search.js'
import type { MinimalStems } from './minimalStem.js'
import { FaultFreeGraph, firstTrap, type RunToTrap } from './traps.js'

export interface StateOfNode {
  readonly node: number
  readonly state: AnyStateNode
}

/** A machine state that a node cannot leave. With `cannotFinish`, the node is stuck there short of a final state. */
export interface DeadEnd extends StateOfNode {
  readonly cannotFinish: boolean
  readonly run: RunToTrap
}

export interface DeadEnds {
  readonly found: DeadEnd[]
  /** Machine states whose exit may lie beyond a bound or limit. A machine's root stands for reaching a final state. */
  readonly undecided: StateOfNode[]
}

/** Finds the dead ends of every node among the first `size` stored states. Yields often. */
export function* findDeadEnds(
  search: Search,
  { except = [], finishes = false }: DeadEndOptions,
  stems: MinimalStems | undefined,
  size: number,
): Generator<void, DeadEnds> {
  const ends: DeadEnds = { found: [], undecided: [] }
  const graph = new FaultFreeGraph(search, size)
  for (const [node, { role, kind, stepper }] of search.model.nodes.entries()) {
    if (kind.isGenerated) continue
    const { root } = stepper.machine
    const all = stateNodes(root)
    const reported = ends.found.flatMap((each) => (search.model.nodes[each.node].role === role ? each.state : []))
    const isNamed = ({ path }: AnyStateNode) =>
      isListed(except, role, path.join('.')) || reported.some((other) => other.path.join() === path.join())
    const stops = all.filter(isNamed)
    // Check inner states first, because a dead end also keeps the node in all enclosing states.
    const asked = all.filter((state) => needsExit(state) && !stops.includes(state)).reverse()
    for (const state of finishes && hasEnd(root) ? [...asked, root] : asked) {
      const way = new ExitGraph(graph, node, state, stops)
      if (!(yield* firstTrap(graph, (from) => way.targetsOf(from, false), undefined))) continue
      const mayLeaveLater = state === root || exitsOf(state).length > 0
      const run = yield* firstTrap(graph, (from) => way.targetsOf(from, mayLeaveLater), stems)
      if (!run) ends.undecided.push({ node, state })
      else {
        const last = state === root ? way.innermostAt(run.least?.states.at(-1) ?? run.stem.at(-1)!) : state
        ends.found.push({ node, state: last, cannotFinish: state === root, run })
        stops.push(state)
      }
    }
  }
  return ends
}

/** False for parallel regions and for states without siblings, which can be left only together with their parent. */
export const needsExit = (state: AnyStateNode): boolean =>
  state.parent?.type === 'compound' &&
  state.type !== 'final' &&
  state.type !== 'history' &&
  Object.values<AnyStateNode>(state.parent.states).some((other) => other !== state && other.type !== 'history')

/** When a limit stops a search, most states may still be queued. Expanding those would take longer than the search. */
const isExpanded = ({ done, shortest, states, schedule }: Search, state: number): boolean =>
  done || (shortest && state < states.size - schedule.queue)

/** The subgraph in which one node stays in one machine state. A node leaves the root state by finishing. */
class ExitGraph {
  readonly #locals: Int32Array
  /** Descendant states that count as exits: they are exempt, or already reported as dead ends. */
  readonly #exemptStates: readonly AnyStateNode[]

  constructor(
    readonly graph: FaultFreeGraph,
    readonly node: number,
    readonly state: AnyStateNode,
    stops: readonly AnyStateNode[],
  ) {
    this.#locals = new Int32Array(graph.search.model.width)
    this.#exemptStates = stops.filter((stop) => isWithin(stop, state))
  }

  /**
   * @param trustsCuts whether any step truncated by a bound counts as an exit, even if it stays in the state
   * @returns the successors of `from`; `undefined` if the node is outside the state or can leave it in one step
   */
  targetsOf(from: number, trustsCuts: boolean): number[] | undefined {
    if (this.#hasExited(this.#localIdAt(from))) return undefined
    if (!isExpanded(this.graph.search, from)) return trustsCuts ? undefined : []
    const edges = this.graph
      .edgesOf(from)
      .filter(({ target }) => target < 0 || !this.#hasFailed(this.#localIdAt(target)))
    const targets = edges.map(({ target }) => target).filter((target) => target >= 0)
    if (trustsCuts && (targets.length < edges.length || this.graph.isTimerOverBudget(from))) return undefined
    if (targets.some((target) => this.#hasExited(this.#localIdAt(target)))) return undefined
    return edges.some(({ action }) => this.#exitsMachineState(from, action)) ? undefined : targets
  }

  innermostAt(state: number): AnyStateNode {
    const active: AnyStateNode[] = this.graph.search.model.localStates.all[this.#localIdAt(state)].chart!._nodes
    return active.find(({ type }) => type === 'atomic') ?? active.at(-1)!
  }

  #localIdAt(state: number): number {
    const { states, configurations } = this.graph.search
    configurations.read(states.configuration(state), this.#locals)
    return this.#locals[this.node]
  }

  /** A step that ends in an error is not an exit, even if the error is accepted. */
  #hasFailed(local: number): boolean {
    return this.graph.search.model.localStates.all[local].chart?.status === 'error'
  }

  #hasExited(local: number): boolean {
    const { up, chart } = this.graph.search.model.localStates.all[local]
    if (!up || chart?.status !== 'active') return true
    return !chart._nodes.includes(this.state) || this.#exemptStates.some((stop) => chart._nodes.includes(stop))
  }

  /** Detects exits that no stored state shows: a step that a bound truncates, or that re-enters through `always`. */
  #exitsMachineState(from: number, action: CodedAction): boolean {
    const { search } = this.graph
    if (actorOf(search.model, action.kind, action.a) !== this.node) return false
    search.load(from)
    const step = findStep(search.successors, action, (found) => found)
    if (!step || this.#hasFailed(step.next)) return false
    return this.#hasExited(step.next) || statesPassed(step.transitions).some((each) => areExclusive(each, this.state))
  }
}
