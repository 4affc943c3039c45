import type { Finding } from '../../../engine/properties/index.js'
import { runOf } from '../../../engine/search/contentRuns/runs.js'
import type { Expander, ShownRun } from '../../../engine/search/parts.js'
import type { Search } from '../../../engine/search/search.js'
import { ActionKind, actionOf, continuesStep, type StateVectors } from '../../../engine/semantics/index.js'
import { SetJudge } from '../setJudge.js'
import type { LinkTask } from '../task.js'
import { type LinkConfiguration, type LinkMove, noMessage } from './configurations.js'
import { guidedRun } from './guidedRun.js'
import type { LinkEdge, LinkState, LinkStore } from './linkStore.js'
import type { Link } from './links.js'

/** An enabled move. `left` is the link from which the move takes its message, with that message removed. */
interface EnabledMove {
  readonly move: LinkMove
  readonly left?: Link
  readonly flushes?: boolean
}

const bytesPerEdge = 72

/** Expands and checks states whose network consists of links. A violation is reported only with a real run. */
export class LinkExpander implements Expander {
  readonly isConsistent = true
  /** Number of states that have been expanded, or skipped because another state subsumes them. */
  cursor = 0
  readonly judge: SetJudge
  /** Whether to record edges, which only an undecided liveness property needs. */
  keepsEdges = false
  readonly #runsByProperty = new Map<string, ShownRun>()
  readonly #checkedMoves = new WeakSet<LinkMove>()
  readonly #emptyNetwork: Int32Array

  constructor(
    readonly search: Search,
    readonly store: LinkStore,
    task: LinkTask,
  ) {
    this.judge = new SetJudge(search, task)
    this.#emptyNetwork = new Int32Array(search.model.nodes.length)
  }

  begin(): void {
    const { search, store } = this
    for (const { property } of search.findings) this.judge.stopChecking(property)
    for (const { configuration } of store.all) if (!configuration.isInside) this.#enterConfiguration(configuration)
  }

  advance(to: number): void {
    const { search, store } = this
    for (; this.cursor < to && store.waitingCount > 0 && !search.stopped; this.cursor++) {
      const state = store.dequeueState()
      if (!state.coveredBy) this.#expand(state)
    }
  }

  runTo(finding: Finding): ShownRun {
    return this.#runsByProperty.get(finding.property) ?? runOf(this.search, [this.store.starts[finding.state]], finding)
  }

  #expand(state: LinkState): void {
    const { configuration } = state
    const choices = this.#enabledMovesIn(state)
    if (this.search.judge.judgesStuck && this.#mayBeStuck(state))
      this.#evaluate('deadlock', configuration, configuration)
    const edges: LinkEdge[] = []
    // Take steps that keep the configuration first, because their successor often subsumes this state.
    for (const stays of [true, false]) {
      for (const choice of choices) {
        if ((choice.move.target === configuration) !== stays) continue
        const edge = this.#takeMove(state, choice)
        if (state.coveredBy || this.search.stopped) return
        if (edge) edges.push(edge)
      }
    }
    if (!this.keepsEdges) return
    state.edges = edges
    this.store.edgeBytes += bytesPerEdge * edges.length
  }

  #enabledMovesIn({ configuration, network }: LinkState): EnabledMove[] {
    const { graph } = this.store
    const choices: EnabledMove[] = graph.movesOf(configuration, noMessage).map((move) => ({ move }))
    for (const link of network) {
      for (const { message, rest, same, flushes } of link.heads) {
        for (const move of graph.movesOf(configuration, message))
          choices.push({ move, left: move.kind === ActionKind.deliver ? rest : same, flushes })
      }
      for (const { message, rest } of link.losses) {
        const move = graph.lossOf(configuration, message)
        // Skip a loss from a star (`m*`) that leaves the link unchanged and only spends the loss budget.
        if (move && (rest !== link || move.target === configuration)) choices.push({ move, left: rest })
      }
    }
    return choices
  }

  /** Whether the abstract state includes a real state in which only faults are enabled. */
  #mayBeStuck({ configuration, network }: LinkState): boolean {
    const mayIdle = ({ current }: Link) =>
      current.certain.length === 0 ||
      current.heads.some(({ message }) => !this.store.graph.accepts(configuration, message))
    return !configuration.hasProgress && network.every(mayIdle)
  }

  #takeMove({ configuration, network, depth }: LinkState, { move, left, flushes }: EnabledMove): LinkEdge | undefined {
    const { search, store } = this
    const { target } = move
    const next = store.builder.networkAfter(network, move, left)
    if (!next) return undefined
    const { sent } = store.builder
    const flushed = flushes ? [...store.builder.flushed, left!.channel] : store.builder.flushed
    search.generated++
    if (target.isInside === undefined) this.#checkWithin(target)
    if (!target.isInside) {
      search.outside++
      if (search.judge.judgesSteps) this.#checkMoveOutOfBound(configuration, move)
      return { move, to: undefined, left, sent, flushed }
    }
    if (search.judge.judgesSteps) this.#checkMove(configuration, move)
    const to =
      store.findSubsuming(target, next) ?? (search.hasRoom() ? store.append(target, next, depth + 1) : undefined)
    return { move, to, left, sent, flushed }
  }

  #checkWithin(configuration: LinkConfiguration): void {
    const { id, vector } = configuration
    configuration.isInside = false
    if (this.judge.isInside(vector, this.#emptyNetwork)) this.#enterConfiguration(configuration)
    else this.search.border.judge({ configuration: vector, network: this.#emptyNetwork }, id)
  }

  #enterConfiguration(configuration: LinkConfiguration): void {
    configuration.isInside = true
    this.#evaluate('state', configuration, configuration)
    // This stuttering step stands for all steps that change no node, such as the omitted losses.
    if (this.search.judge.judgesSteps) this.#evaluate('step', configuration, configuration)
  }

  #checkMoveOutOfBound(from: LinkConfiguration, move: LinkMove): void {
    if (this.#checkedMoves.has(move)) return
    this.#checkedMoves.add(move)
    const network = this.#emptyNetwork
    const [before, after] = [from, move.target].map(({ vector }) => ({ configuration: vector, network }))
    this.search.border.judgeStep(before, move, after, false)
  }

  #checkMove(from: LinkConfiguration, move: LinkMove): void {
    if (this.#checkedMoves.has(move)) return
    this.#checkedMoves.add(move)
    const isRest =
      move.kind === ActionKind.timer && continuesStep(actionOf(this.search.model, move, from.vector[move.a]))
    if (!isRest) this.#evaluate('step', from, move.target)
  }

  #evaluate(what: Parameters<SetJudge['settledBy']>[0], before: LinkConfiguration, after: LinkConfiguration): void {
    const { search, store, judge } = this
    for (const property of judge.settledBy(what, this.vectorsOf(before), this.vectorsOf(after))) {
      const run = guidedRun(search, store, property, before)
      if (!run) {
        judge.abandon(property)
        continue
      }
      this.#runsByProperty.set(property, run)
      search.findings.push({ property, state: 0, ...(run.finding.last && { last: run.finding.last }) })
      judge.markSettled(property)
    }
  }

  vectorsOf({ id, vector }: LinkConfiguration): StateVectors {
    return { configuration: id, locals: vector, network: this.#emptyNetwork }
  }
}
