/** Presents the maximal link states as a graph for fair-cycle detection. `fairLoopAnalysis.ts` handles deliveries. */
import type { Fairness } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { OutcomeTree, RandomChoices } from '../../../engine/search/liveness/endComponents.js'
import type { FairGraph } from '../../../engine/search/liveness/fairGraph.js'
import { FairLabels } from '../../../engine/search/liveness/fairLabels.js'
import { FairnessObligations } from '../../../engine/search/liveness/obligations.js'
import { outcomeTreeOf } from '../../../engine/search/liveness/stateRandomChoices.js'
import { ActionKind, indexIn } from '../../../engine/semantics/index.js'
import { type ConfigurationGraph, type LinkConfiguration, type LinkMove, noMessage } from './configurations.js'
import { type LinkEdge, type LinkState, representativeOf } from './linkStore.js'

/** The fairness obligations of configurations, and those that each move discharges, under one fairness setting. */
export class MoveLabels {
  readonly labels: FairLabels
  readonly #obligations: FairnessObligations
  readonly #obligationsByConfiguration = new Map<LinkConfiguration, readonly number[]>()
  readonly #dischargedByMove = new Map<LinkMove, readonly number[]>()

  constructor(
    readonly graph: ConfigurationGraph,
    fairness: Fairness,
  ) {
    this.labels = new FairLabels(graph.model, { ...fairness, deliveries: 'none' })
    this.#obligations = new FairnessObligations(graph.successors, this.labels)
  }

  obligationsOf(configuration: LinkConfiguration): readonly number[] {
    return getOrMake(this.#obligationsByConfiguration, configuration, () => {
      this.#computeLabels(configuration, noMessage)
      return this.#obligations.enabled
    })
  }

  dischargedBy(move: LinkMove, from: LinkConfiguration): readonly number[] {
    if (move.kind === ActionKind.lose) return []
    if (!this.#dischargedByMove.has(move)) this.#computeLabels(from, move.message)
    return this.#dischargedByMove.get(move)!
  }

  #computeLabels(configuration: LinkConfiguration, message: number): void {
    const moves = this.graph.movesOf(configuration, message)
    const settled: (readonly number[])[] = []
    this.graph.load(configuration, message)
    this.#obligations.label(Int32Array.from(moves.flatMap(({ kind, a, b }) => [kind, a, b])), moves.length, settled)
    for (const [at, move] of moves.entries()) this.#dischargedByMove.set(move, settled[at])
  }
}

const noTimers = { due: 0, notDue: 0, carried: [] }

export class LinkGraph implements FairGraph, Pick<RandomChoices, 'openIn' | 'at'> {
  targets = new Int32Array(0)
  discharged: readonly (readonly number[])[] = []
  enabled: readonly number[] = []
  /** The edges that no fair run takes infinitely often. Their actions still count as enabled for fairness. */
  readonly removed = new Set<LinkEdge>()
  /** Number of edges that {@link expand} has returned. */
  work = 0

  constructor(
    readonly states: readonly LinkState[],
    readonly moveLabels: MoveLabels,
  ) {}

  get size(): number {
    return this.states.length
  }

  expand(state: number): number {
    const { moveLabels } = this
    const { configuration, edges = [] } = this.states[state]
    this.work += edges.length
    this.enabled = moveLabels.obligationsOf(configuration)
    this.discharged = edges.map(({ move }) => moveLabels.dischargedBy(move, configuration))
    if (this.targets.length < edges.length) this.targets = new Int32Array(2 * edges.length)
    for (const [at, edge] of edges.entries())
      this.targets[at] = edge.to && !this.removed.has(edge) ? representativeOf(edge.to).id : -1
    return edges.length
  }

  levelOf(label: number): number {
    return this.moveLabels.labels.levelOf(label)
  }

  groupOf(label: number): number {
    return this.moveLabels.labels.groupOf(label)
  }

  inOrder(count: number): Iterable<number> {
    return Array(count).keys()
  }

  predecessor(): number {
    return -1
  }

  openIn(): number {
    return 0
  }

  /** Groups edges into the random outcomes of one step: those with the same action and the same remaining link. */
  at(state: number): ReturnType<RandomChoices['at']> {
    const edges = this.states[state].edges!
    const drawn = [...edges.entries()].filter(([, { move }]) => move.step?.choices?.some(({ isChance }) => isChance))
    const steps = Map.groupBy(drawn, ([, { move, left }]) => `${move.kind} ${move.a} ${indexIn(move.b)} ${left?.id}`)
    const forks = [...steps.values()].map(
      (own): OutcomeTree =>
        outcomeTreeOf(
          own.map(([edge, { move }]) => ({ edge, choices: move.step!.choices! })),
          0,
        ),
    )
    return { forks, timerEffects: edges.map(() => noTimers) }
  }
}
