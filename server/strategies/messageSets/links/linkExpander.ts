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

/** A move, and what is left of the link from which it took its message. */
interface EnabledMove {
  readonly move: LinkMove
  readonly left?: Link
  readonly flushes?: boolean
}

const bytesPerEdge = 72

/** Expands and checks states whose network consists of links. A finding counts only once it has a real run. */
export class LinkExpander implements Expander {
  readonly isConsistent = true
  /** Number of states that have been expanded or covered. */
  cursor = 0
  readonly judge: SetJudge
  /** Whether to record edges, which only an undecided liveness property needs. */
  keepsEdges = false
  readonly #runs = new Map<string, ShownRun>()
  readonly #judgedMoves = new WeakSet<LinkMove>()
  readonly #empty: Int32Array

  constructor(
    readonly search: Search,
    readonly store: LinkStore,
    task: LinkTask,
  ) {
    this.judge = new SetJudge(search, task)
    this.#empty = new Int32Array(search.model.nodes.length)
  }

  begin(): void {
    const { search, store } = this
    for (const { property } of search.findings) this.judge.skip(property)
    for (const { configuration } of store.all) if (!configuration.isInside) this.#enter(configuration)
  }

  advance(to: number): void {
    const { search, store } = this
    for (; this.cursor < to && store.waiting > 0 && !search.stopped; this.cursor++) {
      const state = store.next()
      if (!state.coveredBy) this.#expand(state)
    }
  }

  runTo(finding: Finding): ShownRun {
    return this.#runs.get(finding.property) ?? runOf(this.search, [this.store.starts[finding.state]], finding)
  }

  #expand(state: LinkState): void {
    const { configuration } = state
    const choices = this.#choicesIn(state)
    if (this.search.judge.judgesStuck && this.#mayBeStuck(state)) this.#judge('deadlock', configuration, configuration)
    const edges: LinkEdge[] = []
    // Steps that keep the configuration come first, because their result often covers this state.
    for (const stays of [true, false]) {
      for (const choice of choices) {
        if ((choice.move.target === configuration) !== stays) continue
        const edge = this.#take(state, choice)
        if (state.coveredBy || this.search.stopped) return
        if (edge) edges.push(edge)
      }
    }
    if (!this.keepsEdges) return
    state.edges = edges
    this.store.edgeBytes += bytesPerEdge * edges.length
  }

  #choicesIn({ configuration, network }: LinkState): EnabledMove[] {
    const { graph } = this.store
    const choices: EnabledMove[] = graph.movesOf(configuration, noMessage).map((move) => ({ move }))
    for (const link of network) {
      for (const { message, rest, same, flushes } of link.heads) {
        for (const move of graph.movesOf(configuration, message))
          choices.push({ move, left: move.kind === ActionKind.deliver ? rest : same, flushes })
      }
      for (const { message, rest } of link.losses) {
        const move = graph.lossOf(configuration, message)
        // A loss from a star would only spend its budget.
        if (move && (rest !== link || move.target === configuration)) choices.push({ move, left: rest })
      }
    }
    return choices
  }

  /** Whether this state represents a real state in which only faults can happen. */
  #mayBeStuck({ configuration, network }: LinkState): boolean {
    const mayIdle = ({ current }: Link) =>
      current.certain.length === 0 ||
      current.heads.some(({ message }) => !this.store.graph.accepts(configuration, message))
    return !configuration.hasProgress && network.every(mayIdle)
  }

  #take({ configuration, network, depth }: LinkState, { move, left, flushes }: EnabledMove): LinkEdge | undefined {
    const { search, store } = this
    const { target } = move
    const next = store.builder.after(network, move, left)
    if (!next) return undefined
    const { sent } = store.builder
    const flushed = flushes ? [...store.builder.flushed, left!.channel] : store.builder.flushed
    search.generated++
    if (target.isInside === undefined) this.#checkBound(target)
    if (!target.isInside) {
      search.outside++
      if (search.judge.judgesSteps) this.#judgeMoveOut(configuration, move)
      return { move, to: undefined, left, sent, flushed }
    }
    if (search.judge.judgesSteps) this.#judgeMove(configuration, move)
    const to = store.covering(target, next) ?? (search.hasRoom() ? store.append(target, next, depth + 1) : undefined)
    return { move, to, left, sent, flushed }
  }

  #checkBound(configuration: LinkConfiguration): void {
    const { id, vector } = configuration
    configuration.isInside = false
    if (this.judge.isInside(vector, this.#empty)) this.#enter(configuration)
    else this.search.border.judge({ configuration: vector, network: this.#empty }, id)
  }

  #enter(configuration: LinkConfiguration): void {
    configuration.isInside = true
    this.#judge('state', configuration, configuration)
    // This stuttering step stands for all steps that change no node, such as the omitted losses.
    if (this.search.judge.judgesSteps) this.#judge('step', configuration, configuration)
  }

  #judgeMoveOut(from: LinkConfiguration, move: LinkMove): void {
    if (this.#judgedMoves.has(move)) return
    this.#judgedMoves.add(move)
    const [before, after] = [from, move.target].map(({ vector }) => ({ configuration: vector, network: this.#empty }))
    this.search.border.judgeStep(before, move, after, false)
  }

  #judgeMove(from: LinkConfiguration, move: LinkMove): void {
    if (this.#judgedMoves.has(move)) return
    this.#judgedMoves.add(move)
    const isRest =
      move.kind === ActionKind.timer && continuesStep(actionOf(this.search.model, move, from.vector[move.a]))
    if (!isRest) this.#judge('step', from, move.target)
  }

  #judge(what: Parameters<SetJudge['decided']>[0], before: LinkConfiguration, after: LinkConfiguration): void {
    const { search, store, judge } = this
    for (const property of judge.decided(what, this.vectorsOf(before), this.vectorsOf(after))) {
      const run = guidedRun(search, store, property, before)
      if (!run) {
        judge.abandon(property)
        continue
      }
      this.#runs.set(property, run)
      search.findings.push({ property, state: 0, ...(run.finding.last && { last: run.finding.last }) })
      judge.decide(property)
    }
  }

  vectorsOf({ id, vector }: LinkConfiguration): StateVectors {
    return { configuration: id, locals: vector, network: this.#empty }
  }
}
