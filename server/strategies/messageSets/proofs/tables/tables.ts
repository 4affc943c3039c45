/** Turns the recorded steps into one transition graph (table) per node, in which the prover searches for paths. */
import { getOrMake } from '../../../../common/util/collections.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from '../work.js'
import { none } from './localSteps.js'
import type { RecordedMessage, RecordedState, RecordedStep, Recording } from './recorder.js'

const maxEdges = 10_000_000

/** A token that allows node `to` to spend a budget (such as crashes) for the `use`-th time. */
interface BudgetToken {
  readonly to: number
  readonly budget: number
  readonly use: number
}

/** What a step may need from outside its node: a message, or a token for one use of a budget. */
export type Signal = RecordedMessage | BudgetToken

export const isMessage = (signal: Signal): signal is RecordedMessage => 'envelope' in signal

/**
 * The graph of one node. A vertex is a local state with the budgets that this node has used. Vertex 0 is the node
 * before its start, and each other vertex has an edge from an earlier one.
 */
export interface NodeTable {
  /** By vertex: its local state. */
  readonly locals: readonly number[]
  /** By vertex: the index of its first edge, with a sentinel at the end. Self-loops come first. */
  readonly firstEdges: Int32Array
  /** By edge: two vertices, the signal that it needs or `none`, and the index of its messages in `lists`. */
  readonly sources: Int32Array
  readonly targets: Int32Array
  readonly causes: Int32Array
  readonly sent: Int32Array
  /** The distinct lists of sent messages, as signal indices. List 0 is empty. */
  readonly lists: readonly (readonly number[])[]
}

export interface NodeTables {
  readonly recording: Recording
  readonly signals: readonly Signal[]
  readonly nodes: readonly NodeTable[]
}

/** Whether two signals are messages that are never both sent in the same run. */
export function areMutuallyExclusive({ signals, recording }: NodeTables, one: number, other: number): boolean {
  const [a, b] = [signals[one], signals[other]]
  return isMessage(a) && isMessage(b) && !recording.pairs.has(a.atom, b.atom)
}

/** Builds a `NodeTable` from edges that are added in order of their source vertex. */
export class TableBuilder {
  readonly #firstEdges = [0]
  readonly #sources: number[] = []
  readonly #targets: number[] = []
  readonly #causes: number[] = []
  readonly #sent: number[] = []

  addEdge(target: number, cause: number, list: number): void {
    if (this.#sources.push(this.#firstEdges.length - 1) > maxEdges)
      throw new ProofAbandoned('A node has too many steps.')
    this.#targets.push(target)
    this.#causes.push(cause)
    this.#sent.push(list)
  }

  endVertex(): void {
    this.#firstEdges.push(this.#sources.length)
  }

  build(locals: NodeTable['locals'], lists: NodeTable['lists']): NodeTable {
    return {
      locals,
      lists,
      firstEdges: new Int32Array(this.#firstEdges),
      sources: new Int32Array(this.#sources),
      targets: new Int32Array(this.#targets),
      causes: new Int32Array(this.#causes),
      sent: new Int32Array(this.#sent),
    }
  }
}

/** Splits each local state by the budgets its node has used. `AtomPairs` would be too large with such states. */
export function* buildNodeTables(recording: Recording, meter: WorkMeter): Resumable<NodeTables> {
  const signals: Signal[] = [...recording.messages.values()]
  const nodes: NodeTable[] = []
  for (const node of recording.nodes.keys()) nodes.push(yield* unfoldNode(recording, node, signals, meter))
  return { recording, signals, nodes }
}

/** @param signals the list of all signals, to which this appends the node's budget tokens */
function* unfoldNode(recording: Recording, node: number, signals: Signal[], meter: WorkMeter): Resumable<NodeTable> {
  const { pairs, budgetAtoms, messages } = recording
  const { states } = recording.nodes[node]
  const signalByAtom = new Map([...messages.values()].map(({ atom }, signal) => [atom, signal]))
  const tokens = new Map<string, number>()
  const tokenOf = (budget: number, use: number) =>
    getOrMake(tokens, `${budget} ${use}`, () => signals.push({ to: node, budget, use }) - 1)

  const lists: number[][] = [[]]
  const listByText = new Map([['', 0]])
  const listByIdentity = new Map<readonly number[], number>()
  const addList = (sent: readonly number[]) =>
    lists.push([...new Set(sent)].map((envelope) => signalByAtom.get(messages.get(envelope)!.atom)!)) - 1
  const listOf = (sent: readonly number[]) =>
    getOrMake(listByIdentity, sent, () => getOrMake(listByText, sent.join(), () => addList(sent)))

  /** The vertices with the same uses of budgets, by local state. */
  type Layer = { readonly uses: readonly number[]; readonly vertices: Map<number, number> }
  const layers = new Map<string, Layer>()
  const layerOf = (uses: readonly number[]) => getOrMake(layers, uses.join(), () => ({ uses, vertices: new Map() }))
  const vertices: { readonly state: RecordedState; readonly layer: Layer }[] = []
  const vertexOf = (local: number, layer: Layer) =>
    getOrMake(layer.vertices, local, () => {
      const state = states.get(local)!
      // The budget atoms count the uses of all nodes, which are at least this node's uses.
      const fits = (used: number, budget: number) =>
        budgetAtoms[budget].slice(used).some((atom) => pairs.has(state.atom, atom))
      return layer.uses.every(fits) ? vertices.push({ state, layer }) - 1 : none
    })

  const builder = new TableBuilder()
  function addEdge({ next, cause, sent, budget }: RecordedStep, layer: Layer): void {
    const after = budget === none ? layer : layerOf(layer.uses.with(budget, layer.uses[budget] + 1))
    const target = vertexOf(next, after)
    if (target === none) return
    const signal = budget === none ? (signalByAtom.get(cause) ?? none) : tokenOf(budget, after.uses[budget])
    builder.addEdge(target, signal, listOf(sent))
  }

  vertexOf(none, layerOf(budgetAtoms.map(() => 0)))
  for (const { state, layer } of vertices) {
    const returns = ({ next, budget }: RecordedStep) => next === state.local && budget === none
    for (const step of state.steps) if (step.begun && returns(step)) addEdge(step, layer)
    for (const step of state.steps) if (step.begun && !returns(step)) addEdge(step, layer)
    builder.endVertex()
    meter.count('tuple', state.steps.length)
    yield
  }
  return builder.build(
    vertices.map(({ state }) => state.local),
    lists,
  )
}
