/** Records macro steps in the WebAssembly core's memory. See core/assembly/macroSteps.ts for the layout. */

import type { MacroStepCallbacks } from '../../engine/search/core/coreJudging.js'
import { field } from '../../engine/search/core/coreMemory.js'
import type { CoreStore } from '../../engine/search/core/coreStore.js'
import type { Classes } from '../../engine/search/core/projectionSet.js'
import {
  ActionKind,
  type CodedAction,
  copyOf,
  type StateVectors,
  type VectorPair,
} from '../../engine/semantics/index.js'
import { deadMessageQueryOf } from './deadMessages.js'
import type { SmallStep } from './lazySteps.js'
import type { LocalKnowledge, RoundAssumptions } from './localKnowledge.js'
import { macroStepsIn } from './reducedSteps.js'

/** The kinds of request that the core makes. */
const coreRequest = { macroSteps: 0, isDead: 1, forcedMove: 2, mayBeAnswered: 3, mayBeEager: 4 } as const
const coreAnswer = { no: 1, yes: 2 } as const
/** The flag of a forced move (one that is taken at once) that only drops dead messages from a mailbox. */
const dropsDeadFlag = 0x200
const maxNodesInKey = 512

export class MacroStepTables implements MacroStepCallbacks {
  size = 0
  /** The address of a memo table for each kind of request. */
  readonly #memoTables: readonly number[]
  readonly #classes: Classes
  readonly #shownState: VectorPair

  constructor(
    readonly knowledge: LocalKnowledge,
    readonly assumed: RoundAssumptions,
    readonly store: CoreStore,
  ) {
    const { memory, moves } = store
    this.#memoTables = Object.values(coreRequest).map(() => memory.createMemo())
    this.#classes = {
      components: [...knowledge.model.nodes.keys()],
      classOf: (_, local) => knowledge.projections.of(local),
    }
    this.#shownState = copyOf(moves.successors)
    const block = memory.allocateWords(this.#memoTables.length)
    memory.write(block, this.#memoTables)
    memory.set(field.macroSteps, block)
  }

  fill(what: number, node: number, operand: number): number {
    const { configuration, network } = this.#shownState
    const { components } = this.store
    components.readShown(configuration, network)
    const local = components.number(node, configuration[node])
    const mailboxOf = (owner: number) => components.number(components.width + owner, network[owner])
    const environment = components.number(network.length, configuration[network.length])
    const slice = [local, mailboxOf(node), environment * maxNodesInKey + node] as const
    const yesIf = (isTrue: boolean) => (isTrue ? coreAnswer.yes : coreAnswer.no)
    const { lazy, dead, eager } = this.assumed
    if (what === coreRequest.macroSteps) this.#recordMacroSteps(node, slice)
    else if (what === coreRequest.forcedMove) this.#memoise(what, slice, this.#encodeForcedMove(node))
    else if (what === coreRequest.mayBeEager)
      this.#memoise(what, [local, 0, slice[2]], yesIf(eager.isPossibleIn(lazy.sliceIn(this.#shownState, node).config)))
    else if (what === coreRequest.isDead)
      this.#memoise(what, [local, operand, 0], yesIf(dead.isDead(configuration[node], operand)))
    else {
      const key = [local, mailboxOf(operand), operand * maxNodesInKey + node] as const
      this.#memoise(what, key, yesIf(eager.mayBeAnswered(configuration[node], network[operand])))
    }
    return 1
  }

  vectorsAfter(state: number, { a: node, b: local }: CodedAction): StateVectors {
    const { configuration: locals, network } = copyOf(this.#shownState)
    this.store.read(state, locals, network)
    locals[node] = this.store.components.modelIdOf(node, local)
    return { configuration: this.store.configurations.intern(locals), locals, network }
  }

  classesFor(locals: Int32Array): Classes | undefined {
    return this.knowledge.reads.noteState(locals) ? this.#classes : undefined
  }

  /** Stores a node's macro steps in the core, in a decision tree that branches on which sent messages are dead. */
  #recordMacroSteps(node: number, slice: readonly [number, number, number]): void {
    const { memory, moves } = this.store
    const answers = new Map<number, boolean>()
    const steps = macroStepsIn(this.assumed, this.#shownState, node, (query, isDead) => answers.set(query, isDead))
    const words = [0, 0]
    for (const { last } of steps) this.#appendMoveWords(words, last)
    words[1] = 4 * words.length
    moves.addReceivers()
    if (!moves.hasRoom) return
    const queries = [...answers]
    let link = 0
    let known = 0
    for (
      let at = memory.core.memoGet(this.#memoTables[coreRequest.macroSteps], ...slice);
      at !== 0;
      at = memory.at(link)
    )
      link = at + (queries[known++][1] ? 8 : 4)
    const tree = queries
      .slice(known)
      .reduceRight(
        (below, [query, isDead]) => this.#writeToCore([query + 1, isDead ? 0 : below, isDead ? below : 0]),
        this.#writeToCore(words),
      )
    if (link === 0) this.#memoise(coreRequest.macroSteps, slice, tree)
    else {
      memory.publish(link, tree)
      this.size++
    }
  }

  #encodeForcedMove(node: number): number {
    const { lazy, dead, eager } = this.assumed
    const slice = lazy.sliceIn(this.#shownState, node)
    const mailbox = dead.withoutDeadMessages(slice.config, slice.mailbox)
    const words: number[] = []
    if (mailbox !== slice.mailbox)
      words.push(dropsDeadFlag, this.store.moves.numberOf(this.store.components.width + node, mailbox))
    else {
      const step = eager.stepFrom(slice)
      if (!step) return coreAnswer.no
      this.#appendMoveWords(words, step)
      this.store.moves.addReceivers()
    }
    return this.#writeToCore(words)
  }

  #appendMoveWords(words: number[], { move: { sent, observations, gate }, to: { config, mailbox } }: SmallStep): void {
    const { moves, components } = this.store
    const { node, local, environment } = config
    // `step` properties cannot read the action here, so `restart` stands in for every kind: it has no second operand.
    words.push(ActionKind.restart | (sent.length << 16), moves.numberOf(components.width + node, mailbox), gate)
    words.push(moves.numberOf(node, local), moves.numberOf(components.nodes, environment), observations)
    for (const envelope of sent) words.push(deadMessageQueryOf(envelope, config))
  }

  #writeToCore(words: readonly number[]): number {
    const address = this.store.memory.allocateWords(words.length)
    this.store.memory.write(address, words)
    return address
  }

  #memoise(what: number, key: readonly [number, number, number], value: number): void {
    const { memory, moves } = this.store
    if (moves.hasRoom) memory.memoSet(this.#memoTables[what], ...key, value)
    if (moves.hasRoom) this.size++
  }
}
