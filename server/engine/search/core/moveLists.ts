import {
  ActionKind,
  isAboutMessage,
  type Model,
  outcomeIn,
  type Step,
  type SuccessorSink,
  type Successors,
  slot,
  withOutcome,
} from '../../semantics/index.js'
import type { ComponentIds } from './componentIds.js'
import { CoreIntArray } from './coreIntArray.js'
import { addressOf, type CoreMemory, field } from './coreMemory.js'
import { firstCustomKind, InterningJournal, StepMismatch } from './journal.js'

/** Parts of the list of a node's own moves, in the order of actions: timers, inputs, and the rest. */
const ownParts = 3
const ownPart = (kind: number): number => (kind === ActionKind.timer ? 0 : kind === ActionKind.input ? 1 : 2)
/** A memo's key packs `environment * nodesOfKey + node` into one word; must match assembly/tables/moveLists.ts. */
const nodeKeyFactor = 512
/**
 * Layout of a message in a mailbox's contents: the index of its delivery word, and the flags in its first word. Must
 * match assembly/tables/moveLists.ts.
 */
const deliveredWord = 1
const isBehind = 1
const isRepeated = 2
const isRejected = 3
const isFollowed = 1 << 30
const envelopeShift = 2
/** Flags a placeholder for the conditional moves of an input or timer; must match assembly/tables/moveLists.ts. */
const isGate = 0x200

/** Kinds of requests from the core, as in assembly/imports.ts. An entry of the journal is a kind and its operands. */
const requestKind = {
  contents: 0,
  effects: 1,
  delivered: 2,
  lost: 3,
  own: 4,
  mailboxMoves: 5,
  putIn: 6,
  observe: 7,
} as const
/** Requests that are never journalled, because checkpointed checks with gates or `capacity` use the direct expander. */
const unjournalledRequestKind = { gated: 8, rejections: 9 } as const

/** Notified of each step after its moves are recorded. All ids are the model's. */
export interface StepListener {
  /** Steps that a node takes without a message. */
  ownSteps(local: number, environment: number): void
  delivery(local: number, envelope: number): void
  observation(observer: number, state: number, observations: number): void
}

/** Records moves from `Successors` in the core's memory, so that the core can apply them without running a machine. */
export class MoveLists {
  readonly #messages: number
  readonly #own: number
  readonly #mailboxMoves: number
  readonly #global: number
  readonly #mailboxAfterSend: number
  readonly #observed: number
  readonly #rejected: number = 0
  /** Number of words of a message in the contents of a mailbox. */
  readonly #messageWords: number
  /** Receiver of each envelope. */
  readonly #receivers: CoreIntArray
  /** For each node, the address of the contents of each of its mailboxes. */
  readonly #contents: readonly CoreIntArray[]
  /**
   * Address of a shared empty move list with one part, followed by one with {@link ownParts}. Sharing them keeps them
   * in the processor's cache.
   */
  readonly #emptyList: number
  readonly #locals: Int32Array
  readonly #mailboxes: Int32Array
  readonly journal = new InterningJournal()
  listener: StepListener | undefined
  /** Whether a journal is being replayed. Recomputed moves must then match those in the restored memory. */
  #isRestoring = false

  constructor(
    readonly model: Model,
    readonly successors: Successors,
    readonly memory: CoreMemory,
    readonly components: ComponentIds,
  ) {
    this.#messages = memory.createMemo()
    this.#own = memory.createMemo()
    // Two kinds of moves depend on a whole mailbox: Byzantine nodes never send a message that is already there, and
    // time cannot pass while a message is due.
    this.#mailboxMoves = model.lies.length > 0 || model.clock ? memory.createMemo() : 0
    this.#global = memory.createMemo()
    this.#mailboxAfterSend = memory.createMemo()
    this.#observed = memory.createMemo()
    memory.set(field.messages, this.#messages)
    memory.set(field.own, this.#own)
    memory.set(field.mailboxMoves, this.#mailboxMoves)
    memory.set(field.global, this.#global)
    memory.set(field.mailboxAfterSend, this.#mailboxAfterSend)
    memory.set(field.observed, this.#observed)
    this.#messageWords = model.mailboxes.discipline === 'set' ? 3 : 2
    memory.set(field.messageBytes, 4 * this.#messageWords)
    this.#receivers = new CoreIntArray(memory, addressOf(field.receivers))
    const contents = memory.allocate(4 * model.nodes.length)
    memory.set(field.contents, contents)
    this.#contents = model.nodes.map((_, node) => new CoreIntArray(memory, contents + 4 * node))
    this.#emptyList = memory.allocate(4 * (1 + ownParts))
    memory.put(this.#emptyList, 4)
    this.#locals = new Int32Array(successors.configuration.length)
    this.#mailboxes = new Int32Array(successors.network.length)
    const { queues } = model
    if (!queues) return
    this.#rejected = memory.createMemo()
    const fullAt = model.nodes.map((_, node) => Math.min(queues.fullOf(node) ?? 2 ** 30, 2 ** 30))
    memory.set(field.queues, memory.store([this.#rejected, ...fullAt]))
  }

  /** Writes the contents of the mailboxes in an initial state, which is in the vectors of `successors`. */
  begin(): void {
    this.successors.network.forEach((mailbox, node) => {
      this.#mailbox(node, mailbox)
    })
  }

  /** Enlarges the arrays before a round, if they are nearly full. */
  makeRoom(): void {
    for (const numbers of this.#growableArrays) numbers.makeRoom()
  }

  /** Length and capacity of each array in the core's memory. */
  get arraySizes(): readonly (readonly number[])[] {
    return this.#growableArrays.map(({ lengthAndCapacity }) => lengthAndCapacity)
  }

  get #growableArrays(): readonly CoreIntArray[] {
    return [this.#receivers, ...this.#contents]
  }

  /**
   * Replays a journal after the core's memory is restored, so that the model assigns the same ids as before. The
   * recorded moves stay in the memory.
   *
   * @throws StepMismatch if the model's steps differ from the recorded ones
   */
  restore(journal: Int32Array, room: readonly (readonly number[])[]): void {
    const { model } = this
    this.#isRestoring = true
    this.journal.words = undefined
    this.#growableArrays.forEach((numbers, index) => {
      numbers.lengthAndCapacity = room[index]
    })
    const [width, nodes] = [this.#locals.length, this.#mailboxes.length]
    for (let at = 0; at < journal.length;) {
      const entry = journal[at++]
      if (entry >= firstCustomKind) {
        const operands = journal.slice(at + 1, at + 1 + journal[at])
        at += 1 + operands.length
        this.journal.replayers[entry - firstCustomKind](operands)
      } else if (entry === requestKind.putIn) {
        const [before, envelope] = [journal[at++], journal[at++]]
        const component = this.components.width + model.envelopes.all[envelope].to
        const after = model.mailboxes.put(before, envelope)
        this.#compare(component, after, this.#mailboxAfterSend, this.#numberOf(component, before), envelope, 0)
      } else if (entry === requestKind.observe) {
        const [observer, before, observations] = [journal[at++], journal[at++], journal[at++]]
        const after = model.observers.after(observer, before, observations)
        const component = model.observers.first + observer
        this.#compare(component, after, this.#observed, observer, this.#numberOf(component, before), observations)
        this.listener?.observation(observer, before, observations)
      } else {
        const [node, position] = [journal[at++], journal[at++]]
        this.#locals.set(journal.subarray(at, at + width))
        this.#mailboxes.set(journal.subarray(at + width, at + width + nodes))
        at += width + nodes
        this.#fill(entry, node, position)
      }
    }
    this.#compareMailboxes()
    this.journal.words = [...journal]
    this.#isRestoring = false
  }

  /** @throws StepMismatch if the recorded receivers or mailbox contents differ from the model's */
  #compareMailboxes(): void {
    const { memory, components, model } = this
    for (const [envelope, { to }] of model.envelopes.all.slice(0, this.#receivers.lengthAndCapacity[0]).entries())
      if (this.#receivers.get(envelope) !== to) throw new StepMismatch()
    for (const [node, contents] of this.#contents.entries()) {
      const component = components.width + node
      for (let number = 0; number < components.valueCount(component); number++) {
        const at = contents.get(number)
        if (at === 0) continue
        const words = this.#wordsOf(components.modelIdOf(component, number))
        const differs = (word: number, position: number) =>
          memory.at(at + 4 + 4 * this.#messageWords * position) !== word
        if (memory.at(at) !== words.length || words.some(differs)) throw new StepMismatch()
      }
    }
  }

  /** Compares a component's new value with the recorded one, if any. @throws StepMismatch if they differ */
  #compare(component: number, after: number, ...place: [memo: number, a: number, b: number, c: number]): void {
    const known = this.memory.core.memoGet(...place)
    if (known !== 0 && known !== this.#numberOf(component, after) + 1) throw new StepMismatch()
  }

  /** See `fill` in assembly/imports.ts. */
  fill(what: number, node: number, position: number): number {
    this.components.readShown(this.#locals, this.#mailboxes)
    this.journal.words?.push(what, node, position, ...this.#locals, ...this.#mailboxes)
    this.#fill(what, node, position)
    return 1
  }

  #notify(listener: StepListener, what: number, node: number, position: number): void {
    const nodes = this.#mailboxes.length
    const local = this.#locals[node]
    if (what === requestKind.own && node < nodes) listener.ownSteps(local, this.#locals[nodes])
    if (what === requestKind.effects) listener.delivery(local, this.model.mailboxes.at(this.#mailboxes[node], position))
  }

  #fill(what: number, node: number, position: number): void {
    const { successors } = this
    successors.configuration.set(this.#locals)
    successors.network.set(this.#mailboxes)
    try {
      this.#record(what, node, position)
    } catch (error) {
      // Several nodes may fail in this state. `expand` throws the error of the first one in the order of actions.
      successors.configuration.set(this.#locals)
      successors.network.set(this.#mailboxes)
      successors.expand({ successor: () => true })
      throw error
    }
    if (this.listener) this.#notify(this.listener, what, node, position)
  }

  #record(what: number, node: number, position: number): void {
    const nodes = this.#mailboxes.length
    const mailbox = this.#mailboxes[node]
    const environment = this.#numberOf(nodes, this.#locals[nodes])
    if (node === nodes) this.#storeMoves(this.#global, environment, 0, 0, [this.#environmentMoves()])
    else if (what === requestKind.contents) this.#mailbox(node, mailbox)
    else if (what === requestKind.delivered || what === requestKind.lost)
      this.#recordRemoval(what, node, mailbox, position)
    else {
      const local = this.#numberOf(node, this.#locals[node])
      if (what === requestKind.effects) this.#recordMessage(node, local, environment, position)
      else if (what === requestKind.own) this.#storeMoves(this.#own, local, environment, node, this.#ownMovesOf(node))
      else if (what === unjournalledRequestKind.gated) this.#recordGate(node, local, environment, position)
      else if (what === unjournalledRequestKind.rejections) this.#recordRejections(node, local, environment)
      else {
        const number = this.#mailbox(node, mailbox)
        this.#storeMoves(
          this.#mailboxMoves,
          local,
          number,
          environment * nodeKeyFactor + node,
          this.#mailboxMovesOf(node),
        )
      }
    }
  }

  #environmentMoves(): number[] {
    const { successors } = this
    const list: number[] = []
    const sink = this.#sinkInto(() => list, successors.network.length)
    successors.expandPartitions(sink)
    successors.expandTime(sink)
    return list
  }

  #ownMovesOf(node: number): number[][] {
    const { conditions, inputs } = this.model
    const lists = Array.from({ length: ownParts }, (): number[] => [])
    this.successors.expandOwn(node, {
      ...this.#sinkInto((kind) => lists[ownPart(kind)], node),
      conditional: (input) =>
        lists[ownPart(ActionKind.input)].push(
          ActionKind.input | isGate,
          node,
          input,
          conditions.numberOf(input, node),
          0,
          0,
        ),
      conditionalTimer: (timer) =>
        lists[ownPart(ActionKind.timer)].push(
          this.#moveHeader(ActionKind.timer | isGate, undefined),
          node,
          inputs.length + 2 * timer,
          timer,
          0,
          0,
        ),
    })
    this.addReceivers()
    return lists
  }

  /** Records the conditional moves behind a gate. The loaded state selects which of a timer's two gates this is. */
  #recordGate(node: number, local: number, environment: number, gate: number): void {
    const { successors } = this
    const timer = (gate - this.model.inputs.length) >> 1
    const list = this.#listOf(node, (sink) =>
      timer < 0 ? successors.expandInput(node, gate, sink) : successors.expandTimer(node, timer, sink),
    )
    this.#storeMoves(this.#own, local, environment, (gate + 1) * nodeKeyFactor + node, [list])
  }

  /** Records which messages a node's full queue may reject, and their moves; see assembly/tables/moveLists.ts. */
  #recordRejections(node: number, local: number, environment: number): void {
    const { successors, model, memory } = this
    const nodes = this.#mailboxes.length
    const mailbox = this.#mailboxes[node]
    const positions = successors.rejectable(node)
    for (const position of positions) {
      const list = this.#listOf(node, (sink) => successors.expandRejection(node, position, sink))
      const word = memory.at(this.#messageAddress(node, mailbox, position)) | isRejected
      this.#storeMoves(this.#messages, local, word, environment, [list])
    }
    const partition = model.environment.at(this.#locals[nodes], slot.partition)
    const stance = 1 + model.queues!.stanceOf(this.#locals[node]) * (model.partitions.length + 1) + partition
    this.#storeMoves(this.#rejected, this.#mailbox(node, mailbox), stance, nodes + node, [positions])
    if (this.hasRoom && memory.core.memoGet(this.#rejected, local, environment, node) === 0)
      memory.memoSet(this.#rejected, local, environment, node, stance)
  }

  /** Moves that depend on a node's whole mailbox: Byzantine messages to it, and the effect of the next time step. */
  #mailboxMovesOf(node: number): number[][] {
    const { successors, model } = this
    const lies = this.#listOf(node, (sink) => successors.expandLies(node, sink))
    const time: number[] = []
    const after = model.clock && successors.timeOf(node)
    if (after) time.push(0, this.#mailbox(node, after.mailbox), 0, this.#numberOf(node, after.local), 0, 0)
    this.addReceivers()
    return [lies, time]
  }

  /** Records the moves of the message at a position of a node's mailbox. */
  #recordMessage(node: number, local: number, environment: number, position: number): void {
    const list = this.#listOf(node, (sink) => this.successors.expandMessage(node, position, sink))
    const word = this.memory.at(this.#messageAddress(node, this.#mailboxes[node], position))
    this.#storeMoves(this.#messages, local, word, environment, [list])
  }

  /** Records the mailbox of a node after the message at a position was delivered or lost. */
  #recordRemoval(what: number, node: number, mailbox: number, position: number): void {
    const { mailboxes } = this.model
    const isDelivery = what === requestKind.delivered
    const word = isDelivery ? deliveredWord : this.#messageWords - 1
    const left = isDelivery ? mailboxes.afterDelivery(mailbox, position) : mailboxes.without(mailbox, position)
    const number = this.#mailbox(node, left)
    if (!this.hasRoom) return
    const place = this.#messageAddress(node, mailbox, position) + 4 * word
    if (this.#isRestoring && ![0, number + 1].includes(this.memory.at(place))) throw new StepMismatch()
    this.memory.put(place, number + 1)
  }

  /** Address of the words of the message at a position of a mailbox. */
  #messageAddress(node: number, mailbox: number, position: number): number {
    return this.#contents[node].get(this.#mailbox(node, mailbox)) + 4 + 4 * this.#messageWords * position
  }

  /** Writes the contents of a mailbox; see assembly/tables/moveLists.ts. @returns the address */
  #writeContents(mailbox: number): number {
    const { memory } = this
    const words = this.#wordsOf(mailbox)
    const contents = memory.allocateWords(1 + this.#messageWords * words.length)
    memory.put(contents, words.length)
    for (let position = 0; position < words.length; position++)
      memory.put(contents + 4 + 4 * this.#messageWords * position, words[position])
    return contents
  }

  /** First word of each message in a mailbox. */
  #wordsOf(mailbox: number): number[] {
    const { mailboxes, losses } = this.model
    const words: number[] = []
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const bits = mailboxes.deliverable(mailbox, position)
        ? 0
        : mailboxes.losable(mailbox, position)
          ? isBehind
          : isRepeated
      const followed = losses.needSuffix && mailboxes.isFollowed(mailbox, position) ? isFollowed : 0
      words.push((mailboxes.at(mailbox, position) << envelopeShift) | bits | followed)
    }
    return words
  }

  /**
   * Creates a sink that encodes each successor as a move.
   *
   * @param into returns the list for moves of a kind
   * @param node the acting node, or the node count for the environment
   */
  #sinkInto(into: (kind: number) => number[], node: number): SuccessorSink {
    const { successors } = this
    return {
      successor: (kind, a, b, step) => {
        const local = node < successors.network.length ? this.#numberOf(node, successors.configuration[node]) : 0
        const ofMessage = isAboutMessage(kind)
        const list = into(kind)
        list.push(this.#moveHeader(kind, step), ofMessage ? 0 : a, ofMessage ? withOutcome(0, outcomeIn(b)) : b, local)
        list.push(this.#environment(), step?.observations ?? 0)
        if (step) list.push(...step.sent)
        return true
      },
    }
  }

  /** The moves of a node that `expand` finds, in one list. */
  #listOf(node: number, expand: (sink: SuccessorSink) => void): number[] {
    const list: number[] = []
    expand(this.#sinkInto(() => list, node))
    this.addReceivers()
    return list
  }

  /** Records the receivers of new envelopes. */
  addReceivers(): void {
    const { all } = this.model.envelopes
    this.#receivers.extend(all.length, (envelope) => all[envelope].to)
  }

  /**
   * First word of a move: its kind, a bit that is set if it is not a fault, and the number of messages that it sends.
   */
  #moveHeader(kind: number, step: Step | undefined): number {
    const word = kind | (this.successors.progress ? 0x100 : 0) | ((step?.sent.length ?? 0) << 16)
    this.successors.progress = false
    return word
  }

  /** See `putIn` in assembly/imports.ts. */
  putIn(mailbox: number, envelope: number): number {
    const { components, model, memory } = this
    const { to } = model.envelopes.all[envelope]
    const before = components.modelIdOf(components.width + to, mailbox)
    this.journal.words?.push(requestKind.putIn, before, envelope)
    const after = this.#mailbox(to, model.mailboxes.put(before, envelope))
    if (this.hasRoom) memory.memoSet(this.#mailboxAfterSend, mailbox, envelope, 0, after + 1)
    return after
  }

  /** See `observe` in assembly/imports.ts. */
  observe(observer: number, state: number, observations: number): number {
    const { components, model, memory } = this
    const component = model.observers.first + observer
    const before = components.modelIdOf(component, state)
    this.journal.words?.push(requestKind.observe, observer, before, observations)
    const after = this.#numberOf(component, model.observers.after(observer, before, observations))
    if (this.hasRoom) memory.memoSet(this.#observed, observer, state, observations, after + 1)
    this.listener?.observation(observer, before, observations)
    return after
  }

  /**
   * Caches a value that the core asked for, if there is room.
   *
   * @param place the memo, and the key under which the core looks the value up
   * @returns the value's core id
   */
  record(component: number, value: number, place: readonly [memo: number, a: number, b: number, c: number]): number {
    const number = this.numberOf(component, value)
    if (this.hasRoom) this.memory.memoSet(...place, number + 1)
    return number
  }

  /** The core id of a value of any component. */
  numberOf(component: number, value: number): number {
    const node = component - this.components.width
    return node < 0 ? this.#numberOf(component, value) : this.#mailbox(node, value)
  }

  /** See {@link ComponentIds.number}. @throws StepMismatch if a replay produces a value that was never saved */
  #numberOf(component: number, modelNumber: number): number {
    if (this.#isRestoring && !this.components.has(component, modelNumber)) throw new StepMismatch()
    return this.components.number(component, modelNumber)
  }

  #environment(): number {
    const { configuration, network } = this.successors
    return this.#numberOf(network.length, configuration[network.length])
  }

  /** The core id of a node's mailbox. Also writes its contents if it is new. */
  #mailbox(node: number, mailbox: number): number {
    const number = this.#numberOf(this.components.width + node, mailbox)
    const contents = this.#contents[node]
    if (contents.get(number) === 0) contents.set(number, this.#writeContents(mailbox))
    return number
  }

  /**
   * Whether all ids fit into the key layout and the arrays. If not, nothing may be recorded, because other threads
   * could read an id that they cannot store.
   */
  get hasRoom(): boolean {
    return this.memory.get(field.layoutOverflow) === 0 && !this.memory.isCrowded
  }

  #storeMoves(memo: number, a: number, b: number, c: number, list: readonly number[][]): void {
    const { memory } = this
    const known = this.hasRoom ? memory.core.memoGet(memo, a, b, c) : 0
    if (!this.hasRoom || (known !== 0 && !this.#isRestoring)) return
    const words = list.map(() => 0)
    list.forEach((part, index) => {
      words.push(...part)
      words[index] = 4 * words.length
    })
    if (known !== 0) {
      if (words.some((word, index) => memory.at(known + 4 * index) !== word)) throw new StepMismatch()
      return
    }
    const isEmptyOwn = list.length === ownParts && words.length === ownParts
    const at =
      words.length === 1 ? this.#emptyList : isEmptyOwn ? this.#emptyList + 4 : memory.allocateWords(words.length)
    memory.write(at, words)
    memory.memoSet(memo, a, b, c, at)
  }
}
