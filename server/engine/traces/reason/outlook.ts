/**
 * A small search from the loop of a counterexample: can the run still violate its property under more fairness? It goes
 * on with fair steps, and with steps like those of its loop. Any other step would make it another counterexample.
 */
import { getOrMake, runToEnd } from '../../../common/util/collections.js'
import { TupleTree } from '../../interning/index.js'
import { Judge } from '../../properties/index.js'
import { ContentOrder, type FairGraph, type FairLabels, FairnessObligations, FairPaths } from '../../search/index.js'
import {
  ActionKind,
  type CodedAction,
  copyInto,
  copyOf,
  indexIn,
  isRejection,
  type Model,
  mapSteps,
  Successors,
  type VectorPair,
  Views,
} from '../../semantics/index.js'
import { forbiddenAmong, type PathProperty } from '../explain/forbiddenAmong.js'

export interface LoopStep {
  readonly from: VectorPair
  readonly action: CodedAction
}

/** The part of a run that repeats. It has one state and no move if nothing more happens. */
export interface Loop {
  readonly states: readonly VectorPair[]
  readonly moves: readonly LoopStep[]
}

export interface Outlook {
  /** A fair loop in which the property is still violated. */
  readonly loop: Loop | undefined
  /** Was every way followed, until the goal? */
  readonly isComplete: boolean
  /** A shortest way to the goal by fair steps alone. Empty if none was found. */
  readonly way: readonly LoopStep[]
}

/** This many states are expanded along fair steps, and as many again along all steps. */
const maxStates = 300

interface KnownStep {
  readonly action: CodedAction
  readonly end: VectorPair
  /** Its place in the order of the semantics, in which obligations are computed. */
  readonly place: number
}

/** The steps from each state, in the order of their content. They are the same under any fairness, so trials share them. */
export class KnownSteps {
  readonly #byState = new Map<string, readonly KnownStep[]>()
  readonly #successors: Successors
  readonly #order: ContentOrder

  constructor(model: Model) {
    this.#successors = new Successors(model)
    this.#order = new ContentOrder(model)
  }

  from(state: VectorPair): readonly KnownStep[] {
    return getOrMake(this.#byState, keyOf(state), () => {
      const successors = this.#successors
      copyInto(successors, state)
      let place = 0
      return this.#order.sorted(mapSteps(successors, (action) => ({ action, end: copyOf(successors), place: place++ })))
    })
  }
}

const keyOf = ({ configuration, network }: VectorPair): string => `${configuration} ${network}`

/** @param name name of the property */
export function outlookFrom(
  start: Loop,
  steps: KnownSteps,
  labels: FairLabels,
  name: string,
  property: PathProperty,
): Outlook {
  const graph = new LocalGraph(steps, labels, new Set(start.moves.map(({ action }) => habitOf(action))))
  const { among, visiting, valueIn } = forbiddenAmong(graph.states, new Views(labels.model), name, property)
  const isGoal = (state: number) => !among(state) || (!valueIn && visiting?.(state) === false)

  const ways = new Map<number, readonly LoopStep[]>(start.states.map((state) => [graph.add(state, -1), []]))
  for (const [state, way] of ways) {
    if (graph.expanded.size >= start.states.length + maxStates) break
    for (const { action, target, isFair } of among(state) ? graph.edgesOf(state) : [])
      if (isFair && target >= 0 && !ways.has(target)) ways.set(target, [...way, { from: graph.states[state], action }])
  }
  const most = graph.expanded.size + maxStates
  let next = 0
  for (; next < graph.size && graph.expanded.size < most; next++) if (among(next)) graph.edgesOf(next)

  const isExpanded = (state: number) => graph.expanded.has(state)
  const lasso = runToEnd(new FairPaths(graph).lasso({ among: isExpanded, visiting, valueIn }))
  const moves = lasso?.loop.map(({ from, edge }) => ({
    from: graph.states[from],
    action: graph.edgesOf(from)[edge].action,
  }))
  return {
    loop: lasso && {
      states: moves!.length > 0 ? moves!.map(({ from }) => from) : [graph.states[lasso.stem.at(-1)!]],
      moves: moves!,
    },
    isComplete: next === graph.size && !graph.isCut,
    way: [...ways].find(([state]) => isGoal(state))?.[1] ?? [],
  }
}

/** The same for steps that are alike: all of one kind, such as losses, but inputs one by one. */
const habitOf = ({ kind, a, b }: CodedAction): string =>
  kind === ActionKind.input ? `${kind} ${a} ${indexIn(b)}` : `${kind}`

interface Edge {
  readonly action: CodedAction
  /** -1 if no loop can have the edge. */
  readonly target: number
  readonly settled: readonly number[]
  readonly isFair: boolean
}

/** Stores its edges. States are numbered in the order of their content, so threads do not change the result. */
class LocalGraph implements FairGraph {
  readonly states: VectorPair[] = []
  readonly expanded = new Map<number, { readonly edges: readonly Edge[]; readonly enabled: readonly number[] }>()
  /** Has `within` excluded a successor? */
  isCut = false
  targets = new Int32Array()
  discharged: readonly (readonly number[])[] = []
  enabled: readonly number[] = []
  readonly #numbers = new Map<string, number>()
  readonly #predecessors: number[] = []
  readonly #obligations: FairnessObligations
  readonly #bound: Judge
  readonly #configurations: TupleTree

  /** @param habits the steps that are followed although they are not fair */
  constructor(
    readonly steps: KnownSteps,
    readonly labels: FairLabels,
    readonly habits: ReadonlySet<string>,
  ) {
    const { model } = labels
    this.#obligations = new FairnessObligations(new Successors(model), labels)
    this.#bound = new Judge(model)
    this.#configurations = new TupleTree(model.width)
  }

  get size(): number {
    return this.states.length
  }

  add(state: VectorPair, predecessor: number): number {
    return getOrMake(this.#numbers, keyOf(state), () => {
      this.#predecessors.push(predecessor)
      return this.states.push(state) - 1
    })
  }

  edgesOf(state: number): readonly Edge[] {
    return getOrMake(this.expanded, state, () => {
      const found = this.steps.from(this.states[state])
      const actions = new Int32Array(3 * found.length)
      for (const { action, place } of found) actions.set([action.kind, action.a, action.b], 3 * place)
      const settled: (readonly number[])[] = []
      copyInto(this.#obligations.successors, this.states[state])
      this.#obligations.label(actions, found.length, settled)
      const edges = found.flatMap(({ action, end, place }) => {
        const isFair = this.#ownLabelsOf(state, action).length > 0
        if (!isFair && !this.habits.has(habitOf(action))) return []
        return { action, settled: settled[place], isFair, target: this.#targetOf(state, action, end) }
      })
      return { edges, enabled: this.#obligations.enabled }
    }).edges
  }

  #targetOf(state: number, action: CodedAction, end: VectorPair): number {
    const { configuration, network } = end
    if (this.labels.fairness.rejections === 'finite' && isRejection(action)) return -1
    if (this.#bound.inside(this.#configurations.intern(configuration), configuration, network))
      return this.add(end, state)
    this.isCut = true
    return -1
  }

  #ownLabelsOf(state: number, { kind, a, b }: CodedAction): readonly number[] {
    if (kind !== ActionKind.timer) return this.labels.ofAction(kind, a, indexIn(b))
    const { timers } = this.labels.model.localStates.all[this.states[state].configuration[a]]
    return this.labels.ofTimer(a, timers[indexIn(b)])
  }

  expand(state: number): number {
    const { edges = [], enabled = [] } = this.expanded.get(state) ?? {}
    this.targets = Int32Array.from(edges, ({ target }) => target)
    this.discharged = edges.map(({ settled }) => settled)
    this.enabled = enabled
    return edges.length
  }

  inOrder(count: number): Iterable<number> {
    return Array(count).keys()
  }

  predecessor(state: number): number {
    return this.#predecessors[state]
  }

  levelOf(label: number): number {
    return this.labels.levelOf(label)
  }

  groupOf(label: number): number {
    return this.labels.groupOf(label)
  }
}
