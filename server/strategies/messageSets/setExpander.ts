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
import { activeReaction, emptyMessageSet, MessageBits, noReaction } from './messageBits.js'
import { type NodeMove, NodeMoves, withoutPartition } from './nodeMoves.js'
import { realRun, stagesTo } from './realRun.js'
import { hasBit, IntRows, lowestBit } from './rows.js'
import { SetJudge } from './setJudge.js'
import type { SetStore } from './setStore.js'
import type { SetTask } from './task.js'

/** `entered`: a configuration's properties are checked and its resent messages known. `expanded`: it has edges. */
const configurationPhase = { new: 0, entered: 1, expanded: 2 } as const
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
  /** Configurations before symmetry reduction. `#canonicalIds` gives each its canonical id + 1, or `outside`. */
  readonly #rawVectors: TupleTree
  readonly #canonicalIds = new IntRows(2)
  readonly #phases = new IntRows()
  /** For each configuration: the set of messages whose deliveries already have edges. */
  readonly #triedMessages = new IntRows()
  readonly #runsByProperty = new Map<string, ShownRun>()
  readonly #currentSet = emptyMessageSet()
  readonly #successorSet = emptyMessageSet()
  readonly #locals: Int32Array
  readonly #emptyNetwork: Int32Array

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
    this.#rawVectors = new TupleTree(model.width)
    this.#locals = new Int32Array(model.width)
    this.#emptyNetwork = new Int32Array(model.nodes.length)
  }

  get bytes(): number {
    const rows = [this.#canonicalIds, this.#phases, this.#triedMessages]
    const tables = [this.edges, this.messages, this.#bits, this.#rawVectors, ...rows]
    return tables.reduce((sum, { bytes }) => sum + bytes, this.symmetry?.bytes ?? 0)
  }

  begin(): void {
    const { search, store } = this
    // From here on, `search.border` identifies configurations by their ids in `#rawVectors`.
    search.border.forget()
    for (const { property } of search.findings) this.#judge.stopChecking(property)
    for (const [state, { configuration: given, network }] of store.starts.entries()) {
      const locals = withoutPartition(search.model, given)
      const configuration = store.configuration(state)
      const sent = [...network].flatMap((mailbox) => envelopesIn(search.model, mailbox))
      this.#enterConfiguration({ configuration, locals, network: this.#emptyNetwork }, state, 0)
      this.edges.computeInitialSet(configuration, this.#bits.listIdOf(sent), this.#currentSet)
      this.messages.addPossibleMessages(configuration, this.#currentSet)
      store.sets.write(state, this.#currentSet, this.#bits.width)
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
    const [set, successor] = [this.#currentSet, this.#successorSet]
    store.sets.read(state, set, this.#bits.width)
    if (!isRevisit) this.#addEdges(state, configuration)
    for (let edge = edges.firstEdgeOf(configuration); edge && !search.stopped; edge = edges.nextEdge(edge)) {
      const cause = edges.deliveredBit(edge)
      const target = edges.target(edge)
      if ((cause >= 0 && !hasBit(set, cause)) || (isRevisit && !messages.hasNewlyLiveMessage(target))) continue
      search.generated++
      edges.applyToSet(edge, set, successor)
      messages.addPossibleMessages(target, successor)
      const { width } = this.#bits
      if (!store.covers(target, successor, messages.live, width) && search.hasRoom())
        store.sets.write(store.append(target, state, edge), successor, width)
    }
  }

  runTo(finding: Finding): ShownRun {
    return this.#runsByProperty.get(finding.property) ?? runOf(this.search, [this.store.starts[finding.state]], finding)
  }

  #addEdges(state: number, configuration: number): void {
    const [bits, locals] = [this.#bits, this.#locals]
    this.store.configurations.read(configuration, locals)
    if (this.#phases.get(configuration) !== configurationPhase.expanded) {
      this.#phases.set(configuration, 0, configurationPhase.expanded)
      for (const move of this.#moves.localMoves(locals)) {
        if (move.step?.observations) this.symmetry?.observers.verify(locals, move.step.observations)
        if (!areEqual(move.after, locals)) this.#addEdge(state, move, -1)
      }
    }
    const { width } = bits
    const at = this.#triedMessages.offsetOfRow(configuration, width)
    const { words } = this.#triedMessages
    for (let i = 0; i < width; i++) {
      for (let fresh = this.#currentSet[i] & ~words[at + i]; fresh; fresh &= fresh - 1) {
        const bit = lowestBit(fresh, i)
        const envelope = bits.envelopes[bit]
        if (bits.reaction(locals, bit) !== activeReaction || bits.bitOf(envelope) !== bit) continue
        for (const move of this.#moves.deliveries(locals, envelope, bits.isCounted[bit])) {
          if (move.step?.observations) this.symmetry?.observers.verify(locals, move.step.observations)
          this.#addEdge(state, move, bit)
        }
      }
      words[at + i] |= this.#currentSet[i]
    }
  }

  #addEdge(state: number, move: NodeMove, cause: number): void {
    const { search, store, edges } = this
    if (search.stopped) return
    const reached = this.#rawVectors.intern(move.after)
    if (this.#canonicalIds.get(reached) === 0) this.#checkWithin(reached, move)
    if (this.#canonicalIds.get(reached) === outside) {
      search.outside++
      if (search.judge.judgesSteps)
        search.border.judgeStep(this.#asState(this.#locals), move, this.#asState(move.after), false)
      return
    }
    const source = store.configuration(state)
    const target = this.#canonicalIds.get(reached) - 1
    const renaming = this.#canonicalIds.get(reached, 1)
    const list = this.#bits.listIdOf(move.step?.sent)
    const sent = renaming ? edges.symmetry!.renameList(list, renaming) : list
    const consumes = move.kind === ActionKind.deliver && this.#bits.isCounted[cause]
    const locals = this.#locals
    const network = this.#emptyNetwork
    const { node } = move
    edges.add(source, { target, cause, consumes, node, before: locals[node], after: move.after[node], sent, renaming })
    this.messages.noteChange(source)
    if (
      search.judge.judgesSteps &&
      !(move.kind === ActionKind.timer && continuesStep(actionOf(search.model, move, locals[node])))
    ) {
      const after = { configuration: target, locals: move.after, network }
      this.#checkStepProperties({ configuration: source, locals, network }, after, state, edges.size)
    }
    if (this.#phases.get(target) !== configurationPhase.new) return
    store.configurations.read(target, move.after)
    this.#enterConfiguration({ configuration: target, locals: move.after, network }, state, edges.size)
  }

  #checkWithin(reached: number, { after }: NodeMove): void {
    const { model, border } = this.search
    if (this.#judge.isInside(after, this.#emptyNetwork)) {
      const represented = this.edges.symmetry?.canonicalise(this.#asState(after))
      this.#canonicalIds.set(reached, 0, this.store.configurations.intern(represented?.configuration ?? after) + 1)
      this.#canonicalIds.set(reached, 1, represented?.renaming ?? 0)
    } else {
      const properties = this.symmetry?.properties
      properties?.comparePredicate(properties.indexOf(model.protocol.within), this.#asState(after))
      border.judge(this.#asState(after), reached)
      this.#canonicalIds.set(reached, 0, outside)
    }
  }

  /** Evaluates the properties in a new configuration, and finds the messages that it can resend forever. */
  #enterConfiguration(entered: StateVectors, state: number, edge: number): void {
    const { configuration, locals } = entered
    const { symmetry, search } = this
    this.#phases.set(configuration, 0, configurationPhase.entered)
    symmetry?.properties.compare(configuration, this.#asState(locals))
    for (const name of this.#judge.settledBy('state', entered, entered)) this.#confirmFinding(name, state, edge)
    // This stuttering step stands for all steps that change no node, such as losses and ignored messages.
    if (search.judge.judgesSteps) this.#checkStepProperties(entered, entered, state, edge)
    if (search.stopped) return
    symmetry?.equivariance.verify(locals, this.#emptyNetwork)
    let repeated = noReaction
    for (const { after, step } of this.#moves.localMoves(locals))
      if (areEqual(after, locals)) repeated = this.#bits.concatenateLists(repeated, this.#bits.listIdOf(step?.sent))
    this.edges.setRepeatedMessages(configuration, repeated)
    if (this.#moves.hasReadMessages) throw new ProtocolError('The condition of an input reads `messages`.')
  }

  #checkStepProperties(before: StateVectors, after: StateVectors, state: number, edge: number): void {
    const unread = { kind: ActionKind.heal, a: 0, b: 0 }
    this.symmetry?.properties.compareStep(this.#asState(before.locals), unread, this.#asState(after.locals))
    for (const name of this.#judge.settledBy('step', before, after)) this.#confirmFinding(name, state, edge)
  }

  /** Reports a violation or witness if a real run reaches it. @throws Restart to count more messages' copies */
  #confirmFinding(property: string, state: number, edge: number): void {
    const { search, store, task } = this
    const { run, overused } = realRun(search, this.#moves, property, stagesTo(store, this.edges, state, edge))
    if (run) {
      this.#runsByProperty.set(property, run)
      search.findings.push({ property, state, ...(run.finding.last && { last: run.finding.last }) })
      this.#judge.markSettled(property)
    } else if (overused.every((type) => task.counted.has(type))) this.#judge.abandon(property)
    else {
      for (const type of overused) task.counted.add(type)
      task.earlierWork = search.schedule.work ?? 0
      throw new Restart({ kind: 'copies' })
    }
  }

  #asState(configuration: Int32Array): VectorPair {
    return { configuration, network: this.#emptyNetwork }
  }
}
