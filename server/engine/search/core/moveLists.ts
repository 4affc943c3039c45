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
import { firstRegisteredKind, InterningJournal, StepMismatch } from './journal.js'

/** Number of sections in the list of a node's moves that need no message: timers, inputs, and all other actions. */
const ownListSections = 3
const ownSectionOf = (kind: number): number => (kind === ActionKind.timer ? 0 : kind === ActionKind.input ? 1 : 2)
/** A memo key packs `environment * nodeKeyFactor + node` into one word; must match assembly/tables/moveLists.ts. */
const nodeKeyFactor = 512
/** A timeout has other moves if it is timely, premature or excused: see assembly/tables/moveLists.ts. */
const gatesPerTimer = 3
/**
 * Layout of a message in a mailbox's contents: the index of its delivery word, and the flags in its first word. Must
 * match assembly/tables/moveLists.ts.
 */
const deliveredWordIndex = 1
const behindBit = 1
const repeatedBit = 2
const rejectedBits = 3
const isFollowed = 1 << 30
const envelopeShift = 2
/** Flags a placeholder for the conditional moves of an input or timer; must match assembly/tables/moveLists.ts. */
const gateBit = 0x200

/** Kinds of requests from the core; must match assembly/imports.ts. A journal entry is a kind and its operands. */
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
/** Request kinds that are never journalled: a checkpointed check that needs them uses `DirectExpander` instead. */
const unjournalledRequestKind = { gated: 8, rejections: 9 } as const

/** Is notified of each step once the step is recorded for the core. All ids are the model's, not the core's. */
export interface StepListener {
  /** Reports that the steps that a node can take without a message (timers, inputs, faults) were recorded. */
  ownSteps(local: number, environment: number): void
  delivery(local: number, envelope: number): void
  observation(observer: number, state: number, observations: number): void
}

/** Records steps from `Successors` as *moves* in the core's memory. The core applies them without running machines. */
export class MoveLists {
  readonly #messageMemo: number
  readonly #ownMemo: number
  readonly #mailboxMemo: number
  readonly #environmentMemo: number
  readonly #sendMemo: number
  readonly #observerMemo: number
  readonly #rejectionMemo: number = 0
  /** Number of words of a message in the contents of a mailbox. */
  readonly #messageWords: number
  /** Receiver of each envelope. */
  readonly #receivers: CoreIntArray
  /** For each node, maps the core id of a mailbox to the address of the mailbox's contents. */
  readonly #mailboxContents: readonly CoreIntArray[]
  /**
   * Address of two empty move lists, of one section and of {@link ownListSections}. All empty lists share this
   * memory, which keeps it in the processor's cache.
   */
  readonly #emptyLists: number
  readonly #localStates: Int32Array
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
    this.#messageMemo = memory.createMemo()
    this.#ownMemo = memory.createMemo()
    // Two kinds of moves depend on a whole mailbox: Byzantine nodes never send a message that is already there, and
    // time cannot pass while a message is due.
    this.#mailboxMemo = model.lies.length > 0 || model.clock ? memory.createMemo() : 0
    this.#environmentMemo = memory.createMemo()
    this.#sendMemo = memory.createMemo()
    this.#observerMemo = memory.createMemo()
    memory.set(field.messageMoves, this.#messageMemo)
    memory.set(field.ownMoves, this.#ownMemo)
    memory.set(field.mailboxMoves, this.#mailboxMemo)
    memory.set(field.environmentMoves, this.#environmentMemo)
    memory.set(field.mailboxAfterSend, this.#sendMemo)
    memory.set(field.observerSteps, this.#observerMemo)
    this.#messageWords = model.mailboxes.discipline === 'set' ? 3 : 2
    memory.set(field.messageBytes, 4 * this.#messageWords)
    this.#receivers = new CoreIntArray(memory, addressOf(field.receivers))
    const contents = memory.allocate(4 * model.nodes.length)
    memory.set(field.mailboxContents, contents)
    this.#mailboxContents = model.nodes.map((_, node) => new CoreIntArray(memory, contents + 4 * node))
    this.#emptyLists = memory.allocate(4 * (1 + ownListSections))
    memory.put(this.#emptyLists, 4)
    this.#localStates = new Int32Array(successors.configuration.length)
    this.#mailboxes = new Int32Array(successors.network.length)
    const { queues } = model
    if (!queues) return
    this.#rejectionMemo = memory.createMemo()
    const fullAt = model.nodes.map((_, node) => Math.min(queues.fullOf(node) ?? 2 ** 30, 2 ** 30))
    memory.set(field.queues, memory.store([this.#rejectionMemo, ...fullAt]))
  }

  /** Records the mailbox contents of the initial state that is loaded in `successors`. */
  begin(): void {
    this.successors.network.forEach((mailbox, node) => {
      this.#internMailbox(node, mailbox)
    })
  }

  /** Enlarges any nearly full array in the core's memory, before a parallel round. */
  makeRoom(): void {
    for (const numbers of this.#growableArrays) numbers.makeRoom()
  }

  /** Length and capacity of each array in the core's memory. */
  get arraySizes(): readonly (readonly number[])[] {
    return this.#growableArrays.map(({ lengthAndCapacity }) => lengthAndCapacity)
  }

  get #growableArrays(): readonly CoreIntArray[] {
    return [this.#receivers, ...this.#mailboxContents]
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
    const [width, nodes] = [this.#localStates.length, this.#mailboxes.length]
    for (let at = 0; at < journal.length;) {
      const entry = journal[at++]
      if (entry >= firstRegisteredKind) {
        const operands = journal.slice(at + 1, at + 1 + journal[at])
        at += 1 + operands.length
        this.journal.replayers[entry - firstRegisteredKind](operands)
      } else if (entry === requestKind.putIn) {
        const [before, envelope] = [journal[at++], journal[at++]]
        const component = this.components.width + model.envelopes.all[envelope].to
        const after = model.mailboxes.put(before, envelope)
        this.#verifyMemo(component, after, this.#sendMemo, this.#coreIdOf(component, before), envelope, 0)
      } else if (entry === requestKind.observe) {
        const [observer, before, observations] = [journal[at++], journal[at++], journal[at++]]
        const after = model.observers.after(observer, before, observations)
        const component = model.observers.first + observer
        this.#verifyMemo(
          component,
          after,
          this.#observerMemo,
          observer,
          this.#coreIdOf(component, before),
          observations,
        )
        this.listener?.observation(observer, before, observations)
      } else {
        const [node, position] = [journal[at++], journal[at++]]
        this.#localStates.set(journal.subarray(at, at + width))
        this.#mailboxes.set(journal.subarray(at + width, at + width + nodes))
        at += width + nodes
        this.#serveRequest(entry, node, position)
      }
    }
    this.#assertMailboxesMatch()
    this.journal.words = [...journal]
    this.#isRestoring = false
  }

  /** @throws StepMismatch if the recorded receivers or mailbox contents differ from the model's */
  #assertMailboxesMatch(): void {
    const { memory, components, model } = this
    for (const [envelope, { to }] of model.envelopes.all.slice(0, this.#receivers.lengthAndCapacity[0]).entries())
      if (this.#receivers.get(envelope) !== to) throw new StepMismatch()
    for (const [node, contents] of this.#mailboxContents.entries()) {
      const component = components.width + node
      for (let number = 0; number < components.valueCount(component); number++) {
        const at = contents.get(number)
        if (at === 0) continue
        const words = this.#encodeMessages(components.modelIdOf(component, number))
        const differs = (word: number, position: number) =>
          memory.at(at + 4 + 4 * this.#messageWords * position) !== word
        if (memory.at(at) !== words.length || words.some(differs)) throw new StepMismatch()
      }
    }
  }

  /** Checks a component's recomputed value against the memo entry at `place`, if any. @throws StepMismatch */
  #verifyMemo(component: number, after: number, ...place: [memo: number, a: number, b: number, c: number]): void {
    const known = this.memory.core.memoGet(...place)
    if (known !== 0 && known !== this.#coreIdOf(component, after) + 1) throw new StepMismatch()
  }

  /** See `fill` in assembly/imports.ts. */
  fill(what: number, node: number, position: number): number {
    this.components.readShown(this.#localStates, this.#mailboxes)
    this.journal.words?.push(what, node, position, ...this.#localStates, ...this.#mailboxes)
    this.#serveRequest(what, node, position)
    return 1
  }

  #notifyListener(listener: StepListener, what: number, node: number, position: number): void {
    const nodes = this.#mailboxes.length
    const local = this.#localStates[node]
    if (what === requestKind.own && node < nodes) listener.ownSteps(local, this.#localStates[nodes])
    if (what === requestKind.effects) listener.delivery(local, this.model.mailboxes.at(this.#mailboxes[node], position))
  }

  #serveRequest(what: number, node: number, position: number): void {
    const { successors } = this
    successors.configuration.set(this.#localStates)
    successors.network.set(this.#mailboxes)
    try {
      this.#recordRequested(what, node, position)
    } catch (error) {
      // Several nodes may fail in this state. `expand` throws the error of the first failing action, in action order.
      successors.configuration.set(this.#localStates)
      successors.network.set(this.#mailboxes)
      successors.expand({ successor: () => true })
      throw error
    }
    if (this.listener) this.#notifyListener(this.listener, what, node, position)
  }

  #recordRequested(what: number, node: number, position: number): void {
    const nodes = this.#mailboxes.length
    const mailbox = this.#mailboxes[node]
    const environment = this.#coreIdOf(nodes, this.#localStates[nodes])
    if (node === nodes) this.#storeMoves(this.#environmentMemo, environment, 0, 0, [this.#environmentMoves()])
    else if (what === requestKind.contents) this.#internMailbox(node, mailbox)
    else if (what === requestKind.delivered || what === requestKind.lost)
      this.#recordRemoval(what, node, mailbox, position)
    else {
      const local = this.#coreIdOf(node, this.#localStates[node])
      if (what === requestKind.effects) this.#recordMessage(node, local, environment, position)
      else if (what === requestKind.own)
        this.#storeMoves(this.#ownMemo, local, environment, node, this.#ownMovesOf(node))
      else if (what === unjournalledRequestKind.gated) this.#recordGate(node, local, environment, position)
      else if (what === unjournalledRequestKind.rejections) this.#recordRejections(node, local, environment)
      else {
        const number = this.#internMailbox(node, mailbox)
        this.#storeMoves(
          this.#mailboxMemo,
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
    const sink = this.#encodingSink(() => list, successors.network.length)
    successors.expandPartitions(sink)
    successors.expandTime(sink)
    return list
  }

  #ownMovesOf(node: number): number[][] {
    const { conditions, inputs } = this.model
    const lists = Array.from({ length: ownListSections }, (): number[] => [])
    this.successors.expandOwn(node, {
      ...this.#encodingSink((kind) => lists[ownSectionOf(kind)], node),
      conditional: (input) =>
        lists[ownSectionOf(ActionKind.input)].push(
          ActionKind.input | gateBit,
          node,
          input,
          conditions.numberOf(input, node),
          0,
          0,
        ),
      conditionalTimer: (timer) =>
        lists[ownSectionOf(ActionKind.timer)].push(
          this.#moveHeader(ActionKind.timer | gateBit, undefined),
          node,
          inputs.length + gatesPerTimer * timer,
          timer,
          0,
          0,
        ),
    })
    this.addReceivers()
    return lists
  }

  /** Records the moves of a conditional input or timer. For a timer, the loaded state determines if it is premature. */
  #recordGate(node: number, local: number, environment: number, gate: number): void {
    const { successors } = this
    const timer = Math.floor((gate - this.model.inputs.length) / gatesPerTimer)
    const list = this.#encodeMoves(node, (sink) =>
      timer < 0 ? successors.expandInput(node, gate, sink) : successors.expandTimer(node, timer, sink),
    )
    this.#storeMoves(this.#ownMemo, local, environment, (gate + 1) * nodeKeyFactor + node, [list])
  }

  /** Records which messages a node's full queue may reject, and their moves; see assembly/tables/moveLists.ts. */
  #recordRejections(node: number, local: number, environment: number): void {
    const { successors, model, memory } = this
    const nodes = this.#mailboxes.length
    const mailbox = this.#mailboxes[node]
    const positions = successors.rejectable(node)
    for (const position of positions) {
      const list = this.#encodeMoves(node, (sink) => successors.expandRejection(node, position, sink))
      const word = memory.at(this.#messageAddress(node, mailbox, position)) | rejectedBits
      this.#storeMoves(this.#messageMemo, local, word, environment, [list])
    }
    const partition = model.environment.at(this.#localStates[nodes], slot.partition)
    const stance = 1 + model.queues!.stanceOf(this.#localStates[node]) * (model.partitions.length + 1) + partition
    this.#storeMoves(this.#rejectionMemo, this.#internMailbox(node, mailbox), stance, nodes + node, [positions])
    if (this.hasRoom && memory.core.memoGet(this.#rejectionMemo, local, environment, node) === 0)
      memory.memoSet(this.#rejectionMemo, local, environment, node, stance)
  }

  /** Moves that depend on a node's whole mailbox: Byzantine messages to it, and the effect of the next time step. */
  #mailboxMovesOf(node: number): number[][] {
    const { successors, model } = this
    const lies = this.#encodeMoves(node, (sink) => successors.expandLies(node, sink))
    const time: number[] = []
    const after = model.clock && successors.timeOf(node)
    if (after) time.push(0, this.#internMailbox(node, after.mailbox), 0, this.#coreIdOf(node, after.local), 0, 0)
    this.addReceivers()
    return [lies, time]
  }

  /** Records the moves of the message at a position of a node's mailbox. */
  #recordMessage(node: number, local: number, environment: number, position: number): void {
    const list = this.#encodeMoves(node, (sink) => this.successors.expandMessage(node, position, sink))
    const word = this.memory.at(this.#messageAddress(node, this.#mailboxes[node], position))
    this.#storeMoves(this.#messageMemo, local, word, environment, [list])
  }

  /** Records the mailbox of a node after the message at a position was delivered or lost. */
  #recordRemoval(what: number, node: number, mailbox: number, position: number): void {
    const { mailboxes } = this.model
    const isDelivery = what === requestKind.delivered
    const word = isDelivery ? deliveredWordIndex : this.#messageWords - 1
    const left = isDelivery ? mailboxes.afterDelivery(mailbox, position) : mailboxes.without(mailbox, position)
    const number = this.#internMailbox(node, left)
    if (!this.hasRoom) return
    const place = this.#messageAddress(node, mailbox, position) + 4 * word
    if (this.#isRestoring && ![0, number + 1].includes(this.memory.at(place))) throw new StepMismatch()
    this.memory.put(place, number + 1)
  }

  /** Address of the words of the message at a position of a mailbox. */
  #messageAddress(node: number, mailbox: number, position: number): number {
    return this.#mailboxContents[node].get(this.#internMailbox(node, mailbox)) + 4 + 4 * this.#messageWords * position
  }

  /** Writes the contents of a mailbox; see assembly/tables/moveLists.ts. @returns the address */
  #writeContents(mailbox: number): number {
    const { memory } = this
    const words = this.#encodeMessages(mailbox)
    const contents = memory.allocateWords(1 + this.#messageWords * words.length)
    memory.put(contents, words.length)
    for (let position = 0; position < words.length; position++)
      memory.put(contents + 4 + 4 * this.#messageWords * position, words[position])
    return contents
  }

  /** Encodes each message of a mailbox as its first word in the core: the envelope id and the flags. */
  #encodeMessages(mailbox: number): number[] {
    const { mailboxes, losses } = this.model
    const words: number[] = []
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const bits = mailboxes.deliverable(mailbox, position)
        ? 0
        : mailboxes.losable(mailbox, position)
          ? behindBit
          : repeatedBit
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
  #encodingSink(into: (kind: number) => number[], node: number): SuccessorSink {
    const { successors } = this
    return {
      successor: (kind, a, b, step) => {
        const local = node < successors.network.length ? this.#coreIdOf(node, successors.configuration[node]) : 0
        const ofMessage = isAboutMessage(kind)
        const list = into(kind)
        list.push(this.#moveHeader(kind, step), ofMessage ? 0 : a, ofMessage ? withOutcome(0, outcomeIn(b)) : b, local)
        list.push(this.#environmentId(), step?.observations ?? 0)
        if (step) list.push(...step.sent)
        return true
      },
    }
  }

  /** Runs `expand`, and encodes the successors that it finds as one list of the node's moves. */
  #encodeMoves(node: number, expand: (sink: SuccessorSink) => void): number[] {
    const list: number[] = []
    expand(this.#encodingSink(() => list, node))
    this.addReceivers()
    return list
  }

  /** Writes the receiver of each new envelope to the core's memory. */
  addReceivers(): void {
    const { all } = this.model.envelopes
    this.#receivers.extend(all.length, (envelope) => all[envelope].to)
  }

  /** Encodes a move's first word: its kind, a bit that is set unless it is a fault, and its count of sent messages. */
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
    const after = this.#internMailbox(to, model.mailboxes.put(before, envelope))
    if (this.hasRoom) memory.memoSet(this.#sendMemo, mailbox, envelope, 0, after + 1)
    return after
  }

  /** See `observe` in assembly/imports.ts. */
  observe(observer: number, state: number, observations: number): number {
    const { components, model, memory } = this
    const component = model.observers.first + observer
    const before = components.modelIdOf(component, state)
    this.journal.words?.push(requestKind.observe, observer, before, observations)
    const after = this.#coreIdOf(component, model.observers.after(observer, before, observations))
    if (this.hasRoom) memory.memoSet(this.#observerMemo, observer, state, observations, after + 1)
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
    return node < 0 ? this.#coreIdOf(component, value) : this.#internMailbox(node, value)
  }

  /** See {@link ComponentIds.number}. @throws StepMismatch if a replay produces a value that was never saved */
  #coreIdOf(component: number, modelNumber: number): number {
    if (this.#isRestoring && !this.components.has(component, modelNumber)) throw new StepMismatch()
    return this.components.number(component, modelNumber)
  }

  #environmentId(): number {
    const { configuration, network } = this.successors
    return this.#coreIdOf(network.length, configuration[network.length])
  }

  /** The core id of a node's mailbox. Also writes its contents if it is new. */
  #internMailbox(node: number, mailbox: number): number {
    const number = this.#coreIdOf(this.components.width + node, mailbox)
    const contents = this.#mailboxContents[node]
    if (contents.get(number) === 0) contents.set(number, this.#writeContents(mailbox))
    return number
  }

  /**
   * Whether all ids fit into the key layout and the core's arrays. If not, no move may be recorded, because another
   * thread could read an id that does not fit into its keys.
   */
  get hasRoom(): boolean {
    return this.memory.get(field.layoutOverflow) === 0 && !this.memory.mustEndRound
  }

  #storeMoves(memo: number, a: number, b: number, c: number, list: readonly number[][]): void {
    const { memory } = this
    const known = this.hasRoom ? memory.core.memoGet(memo, a, b, c) : 0
    if (!this.hasRoom || (known !== 0 && !this.#isRestoring)) return
    const words = list.map(() => 0)
    list.forEach((part, index) => {
      // Not spread into one call: the partitions of a large model exceed the limit on arguments.
      for (const word of part) words.push(word)
      words[index] = 4 * words.length
    })
    if (known !== 0) {
      if (words.some((word, index) => memory.at(known + 4 * index) !== word)) throw new StepMismatch()
      return
    }
    const isEmptyOwn = list.length === ownListSections && words.length === ownListSections
    const at =
      words.length === 1 ? this.#emptyLists : isEmptyOwn ? this.#emptyLists + 4 : memory.allocateWords(words.length)
    memory.write(at, words)
    memory.memoSet(memo, a, b, c, at)
  }
}
