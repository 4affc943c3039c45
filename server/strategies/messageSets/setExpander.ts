import { ProtocolError } from '../../../protocols/model/index.js'
import { Restart } from '../../engine/confinement/index.js'
import { areEqual, TupleTree } from '../../engine/interning/index.js'
import type { Finding } from '../../engine/properties/index.js'
import { runOf } from '../../engine/search/contentRuns/runs.js'
import type { Expander, ShownRun } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import { envelopesIn } from '../../engine/search/vectorPairs.js'
import {
  ActionKind,
  actionOf,
  continuesStep,
  type StateVectors,
  type VectorPair,
} from '../../engine/semantics/index.js'
import { SetEdges, SetSymmetry } from './edges.js'
import { LiveMessages } from './liveMessages.js'
import { activeReaction, emptySet, MessageBits, noReaction } from './messageBits.js'
import { type NodeMove, NodeMoves, withoutPartition } from './nodeMoves.js'
import { realRun, stagesTo } from './realRun.js'
import { hasBit, IntRows, lowestBit } from './rows.js'
import { SetJudge } from './setJudge.js'
import type { SetStore } from './setStore.js'
import type { SetTask } from './task.js'

/** A configuration is `entered` once it is checked and has its repeated messages, `expanded` once it has edges. */
const phase = { new: 0, entered: 1, expanded: 2 } as const
const outside = -1

/** Expands states whose network is a set of messages. Each step between configurations is computed only once. */
export class SetExpander implements Expander {
  readonly isConsistent = true
  cursor = 0
  readonly edges: SetEdges
  readonly messages: LiveMessages
  readonly #moves: NodeMoves
  readonly #bits: MessageBits
  readonly #judge: SetJudge
  /** The configurations after steps. For each, `#targets` has its representative plus 1 or `outside`, and the renaming. */
  readonly #reached: TupleTree
  readonly #targets = new IntRows(2)
  readonly #phases = new IntRows()
  /** By configuration: the messages whose edges are known. */
  readonly #tried = new IntRows()
  readonly #runs = new Map<string, ShownRun>()
  readonly #set = emptySet()
  readonly #successor = emptySet()
  readonly #locals: Int32Array
  readonly #empty: Int32Array

  constructor(
    readonly search: Search,
    readonly store: SetStore,
    readonly task: SetTask,
    readonly symmetry: Symmetry | undefined,
  ) {
    const { model } = search
    this.#moves = new NodeMoves(model)
    this.#bits = new MessageBits(this.#moves, task.counted, symmetry)
    this.edges = new SetEdges(store.configurations, this.#bits, symmetry && new SetSymmetry(symmetry, this.#bits))
    this.messages = new LiveMessages(this.edges)
    this.#judge = new SetJudge(search, task)
    this.#reached = new TupleTree(model.width)
    this.#locals = new Int32Array(model.width)
    this.#empty = new Int32Array(model.nodes.length)
  }

  get bytes(): number {
    const tables = [this.edges, this.messages, this.#bits, this.#reached, this.#targets, this.#phases, this.#tried]
    return tables.reduce((sum, { bytes }) => sum + bytes, this.symmetry?.bytes ?? 0)
  }

  begin(): void {
    const { search, store } = this
    // From here on, the border identifies configurations by their numbers in `#reached`.
    search.border.forget()
    for (const { property } of search.findings) this.#judge.skip(property)
    for (const [state, { configuration: given, network }] of store.starts.entries()) {
      const locals = withoutPartition(search.model, given)
      const configuration = store.configuration(state)
      const sent = [...network].flatMap((mailbox) => envelopesIn(search.model, mailbox))
      this.#enter({ configuration, locals, network: this.#empty }, state, 0)
      this.edges.start(configuration, this.#bits.listOf(sent), this.#set)
      this.messages.note(configuration, this.#set)
      store.sets.write(state, this.#set, this.#bits.width)
    }
  }

  advance(to: number): void {
    for (; this.cursor < to; this.cursor++) {
      this.expand(this.cursor, false)
      if (this.search.stopped) return
    }
  }

  /** @param isRevisit `true` to follow only the edges to configurations in which more messages have become live */
  expand(state: number, isRevisit: boolean): void {
    const { search, store, edges, messages } = this
    if (!store.isKept(state)) return
    const configuration = store.configuration(state)
    const [set, successor] = [this.#set, this.#successor]
    store.sets.read(state, set, this.#bits.width)
    if (!isRevisit) this.#addEdges(state, configuration)
    for (let edge = edges.first(configuration); edge && !search.stopped; edge = edges.next(edge)) {
      const cause = edges.cause(edge)
      const target = edges.target(edge)
      if ((cause >= 0 && !hasBit(set, cause)) || (isRevisit && !messages.isRevived(target))) continue
      search.generated++
      edges.apply(edge, set, successor)
      messages.note(target, successor)
      const { width } = this.#bits
      if (!store.covers(target, successor, messages.live, width) && search.hasRoom())
        store.sets.write(store.append(target, state, edge), successor, width)
    }
  }

  runTo(finding: Finding): ShownRun {
    return this.#runs.get(finding.property) ?? runOf(this.search, [this.store.starts[finding.state]], finding)
  }

  #addEdges(state: number, configuration: number): void {
    const [bits, locals] = [this.#bits, this.#locals]
    this.store.configurations.read(configuration, locals)
    if (this.#phases.get(configuration) !== phase.expanded) {
      this.#phases.set(configuration, 0, phase.expanded)
      for (const move of this.#moves.own(locals)) {
        if (move.step?.observations) this.symmetry?.observers.verify(locals, move.step.observations)
        if (!areEqual(move.after, locals)) this.#addEdge(state, move, -1)
      }
    }
    const { width } = bits
    const at = this.#tried.at(configuration, width)
    const { words } = this.#tried
    for (let i = 0; i < width; i++) {
      for (let fresh = this.#set[i] & ~words[at + i]; fresh; fresh &= fresh - 1) {
        const bit = lowestBit(fresh, i)
        const envelope = bits.envelopes[bit]
        if (bits.reaction(locals, bit) !== activeReaction || bits.of(envelope) !== bit) continue
        for (const move of this.#moves.deliveries(locals, envelope, bits.isCounted[bit])) {
          if (move.step?.observations) this.symmetry?.observers.verify(locals, move.step.observations)
          this.#addEdge(state, move, bit)
        }
      }
      words[at + i] |= this.#set[i]
    }
  }

  #addEdge(state: number, move: NodeMove, cause: number): void {
    const { search, store, edges } = this
    if (search.stopped) return
    const reached = this.#reached.intern(move.after)
    if (this.#targets.get(reached) === 0) this.#checkBound(reached, move)
    if (this.#targets.get(reached) === outside) {
      search.outside++
      if (search.judge.judgesSteps)
        search.border.judgeStep(this.#pair(this.#locals), move, this.#pair(move.after), false)
      return
    }
    const source = store.configuration(state)
    const target = this.#targets.get(reached) - 1
    const renaming = this.#targets.get(reached, 1)
    const list = this.#bits.listOf(move.step?.sent)
    const sent = renaming ? edges.symmetry!.list(list, renaming) : list
    const consumes = move.kind === ActionKind.deliver && this.#bits.isCounted[cause]
    const locals = this.#locals
    const network = this.#empty
    const { node } = move
    edges.add(source, { target, cause, consumes, node, before: locals[node], after: move.after[node], sent, renaming })
    this.messages.noteChange(source)
    if (
      search.judge.judgesSteps &&
      !(move.kind === ActionKind.timer && continuesStep(actionOf(search.model, move, locals[node])))
    ) {
      const after = { configuration: target, locals: move.after, network }
      this.#judgeStep({ configuration: source, locals, network }, after, state, edges.size)
    }
    if (this.#phases.get(target) !== phase.new) return
    store.configurations.read(target, move.after)
    this.#enter({ configuration: target, locals: move.after, network }, state, edges.size)
  }

  #checkBound(reached: number, { after }: NodeMove): void {
    const { model, border } = this.search
    if (this.#judge.isInside(after, this.#empty)) {
      const represented = this.edges.symmetry?.represent(this.#pair(after))
      this.#targets.set(reached, 0, this.store.configurations.intern(represented?.configuration ?? after) + 1)
      this.#targets.set(reached, 1, represented?.renaming ?? 0)
    } else {
      const properties = this.symmetry?.properties
      properties?.compareOne(properties.indexOf(model.protocol.within), this.#pair(after))
      border.judge(this.#pair(after), reached)
      this.#targets.set(reached, 0, outside)
    }
  }

  /** Checks a new configuration, reached by an edge from a state, and finds its repeated messages. */
  #enter(entered: StateVectors, state: number, edge: number): void {
    const { configuration, locals } = entered
    const { symmetry, search } = this
    this.#phases.set(configuration, 0, phase.entered)
    symmetry?.properties.compare(configuration, this.#pair(locals))
    for (const name of this.#judge.decided('state', entered, entered)) this.#confirm(name, state, edge)
    // This stuttering step stands for all steps that change no node, such as losses and ignored messages.
    if (search.judge.judgesSteps) this.#judgeStep(entered, entered, state, edge)
    if (search.stopped) return
    symmetry?.equivariance.verify(locals, this.#empty)
    let repeated = noReaction
    for (const { after, step } of this.#moves.own(locals))
      if (areEqual(after, locals)) repeated = this.#bits.joined(repeated, this.#bits.listOf(step?.sent))
    this.edges.setRepeated(configuration, repeated)
    if (this.#moves.hasReadMessages) throw new ProtocolError('The condition of an input reads `messages`.')
  }

  #judgeStep(before: StateVectors, after: StateVectors, state: number, edge: number): void {
    const unread = { kind: ActionKind.heal, a: 0, b: 0 }
    this.symmetry?.properties.compareStep(this.#pair(before.locals), unread, this.#pair(after.locals))
    for (const name of this.#judge.decided('step', before, after)) this.#confirm(name, state, edge)
  }

  /** Accepts a finding if the declared network has a run to it. @throws Restart if that run needs extra copies */
  #confirm(property: string, state: number, edge: number): void {
    const { search, store, task } = this
    const { run, overused } = realRun(search, this.#moves, property, stagesTo(store, this.edges, state, edge))
    if (run) {
      this.#runs.set(property, run)
      search.findings.push({ property, state, ...(run.finding.last && { last: run.finding.last }) })
      this.#judge.decide(property)
    } else if (overused.every((type) => task.counted.has(type))) this.#judge.abandon(property)
    else {
      for (const type of overused) task.counted.add(type)
      task.earlierWork = search.schedule.work ?? 0
      throw new Restart({ kind: 'copies' })
    }
  }

  #pair(configuration: Int32Array): VectorPair {
    return { configuration, network: this.#empty }
  }
}
