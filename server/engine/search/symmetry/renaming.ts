/**
 * Renames the parts of a global state. Every string that equals an id is renamed: in contexts, outputs, timers and
 * messages, as a value and as a key. `renamedParts.ts` caches the results, and `constants.ts` has the exceptions.
 */

import type { EventObject } from 'xstate'
import { getOrMake } from '../../../common/util/collections.js'
import { mixPair } from '../../interning/index.js'
import { beyondContext, type Model, Partition, slot, snapshotKey, withoutData } from '../../semantics/index.js'
import { hashOf } from '../contentRuns/valueHashes.js'
import { NumberedPairs, NumberedTexts } from '../reductions/numbered.js'
import { ReductionRefused } from '../reductions/refusal.js'
import { envelopesIn } from '../vectorPairs.js'
import { ContextConstants, type MachineContext } from './constants.js'
import { RenamedInputs } from './renamedInputs.js'
import { nodesOf, RenamedParts } from './renamedParts.js'
import { keyWithIdsErased, renameIds } from './renamedValues.js'
import type { Permutation, SymmetricNodes } from './symmetricNodes.js'

export class Renaming {
  readonly locals: RenamedParts
  /**
   * Contexts of plain local states, which have no timers, no output and no storage besides the context and the
   * machine's states.
   */
  readonly #contexts: RenamedParts
  readonly #allContexts: { readonly node: number; readonly context: MachineContext }[] = []
  /** Per node, the index of each context in `#allContexts`. */
  readonly #contextIndexes: readonly Map<object, number>[]
  /** For each local state, its index in `#allContexts`; -1 if it has timers or other data besides its context. */
  readonly #contextIndexByLocal: number[] = []
  readonly envelopes: RenamedParts
  readonly mailboxes: RenamedParts
  readonly inputs: RenamedInputs
  readonly #envelopeSupport: (readonly number[] | undefined)[] = []
  readonly #erasedKeys = new NumberedPairs()
  readonly #erasedTextIds: (number | undefined)[] = []
  readonly #erasedTexts = new NumberedTexts()
  readonly #textHashes: (number | undefined)[] = []
  /** Cached hash of each envelope with node ids erased, by envelope id and then by `marked` plus 1. */
  readonly #envelopeHashes: ((number | undefined)[] | undefined)[] = []
  readonly #nodeIndexById: ReadonlyMap<string, number>
  readonly #constants: ContextConstants
  /** Index of each network partition plus 1, keyed by the links that it cuts. */
  readonly #partitionNumbers: ReadonlyMap<string, number>

  /**
   * @param initial id of each node's initial local state
   * @throws ReductionRefused if the nodes of a role start with different data
   */
  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    initial: ArrayLike<number>,
  ) {
    const symmetric = model.nodes.flatMap(({ id }, node) => (nodes.classOf[node] >= 0 ? [[id, node] as const] : []))
    this.#nodeIndexById = new Map(symmetric)
    this.inputs = new RenamedInputs(model, nodes, this)
    this.#constants = new ContextConstants(model, nodes, this, initial)
    this.#partitionNumbers = new Map(model.partitions.map(({ key }, index) => [key, index + 1]))
    this.#contextIndexes = model.nodes.map(() => new Map())
    const { all } = model.localStates
    this.#contexts = new RenamedParts(
      {
        own: (part) => this.#allContexts[part].node,
        others: (part) => this.#nodesInContext(part),
        label: (part, node) => this.#erasedText(this.#variableContext(part), this.#allContexts[part].node, node),
        renamed: (part, to) => this.#renamedContext(part, to),
      },
      nodes,
    )
    this.locals = new RenamedParts(
      {
        own: (local) => all[local].node,
        others: (local) => this.nodesIn(this.#renamableParts(local)).filter((other) => other !== all[local].node),
        label: (local, node) => this.#erasedLocalText(local, node),
        renamed: (local, to) => this.#renamedLocal(local, to),
        cells: (local) => {
          const context = this.#contextIndexOf(local)
          return context < 0 ? undefined : this.#contexts.cells(context)
        },
      },
      nodes,
    )
    this.envelopes = new RenamedParts(
      {
        own: (envelope) => model.envelopes.all[envelope].to,
        others: (envelope) => {
          const { to } = model.envelopes.all[envelope]
          return this.envelopeSupport(envelope).filter((node) => node !== to)
        },
        label: (envelope, node) => String(node === model.envelopes.all[envelope].from),
        renamed: (envelope, to) => this.#renamedEnvelope(envelope, to),
      },
      nodes,
    )
    this.mailboxes = new RenamedParts(
      {
        own: (mailbox) => this.#receiverOf(mailbox),
        others: (mailbox) => {
          const receiver = this.#receiverOf(mailbox)
          const found = envelopesIn(model, mailbox).flatMap((envelope) => this.envelopeSupport(envelope))
          return sortedUnique(found.filter((node) => node !== receiver))
        },
        label: (mailbox, node) => this.mailboxHash(mailbox, node),
        renamed: (mailbox, to) => model.mailboxes.map(mailbox, (envelope) => this.envelope(envelope, to)),
      },
      nodes,
    )
  }

  get bytes(): number {
    const tables = [this.locals, this.#contexts, this.envelopes, this.mailboxes, this.#erasedKeys]
    return tables.reduce((sum, { bytes }) => sum + bytes, 8 * this.#erasedTextIds.length)
  }

  /** Returns a copy of the value with renamed ids. */
  value(value: unknown, to: Permutation): unknown {
    return renameIds(value, (text) => {
      const node = this.#nodeIndexById.get(text)
      return node === undefined ? text : this.model.nodes[to[node]].id
    })
  }

  /** Index of the symmetric node with this id; `undefined` if there is none. */
  numberOf(text: string): number | undefined {
    return this.#nodeIndexById.get(text)
  }

  /** Symmetric nodes whose ids occur in a value. */
  nodesIn(value: unknown): number[] {
    const found: number[] = []
    renameIds(value, (text) => {
      const node = this.#nodeIndexById.get(text)
      if (node !== undefined) found.push(node)
      return text
    })
    return sortedUnique(found)
  }

  local(local: number, to: Permutation): number {
    return this.locals.of(local, to)
  }

  /** Renames the trigger of a step: an envelope's id, or -1 minus an input's index. */
  cause(cause: number, to: Permutation): number {
    return cause < 0 ? -1 - this.inputs.of(-1 - cause, to) : this.envelope(cause, to)
  }

  envelope(envelope: number, to: Permutation): number {
    return this.envelopes.of(envelope, to)
  }

  mailbox(mailbox: number, to: Permutation): number {
    return mailbox === 0 ? 0 : this.mailboxes.of(mailbox, to)
  }

  /** Renames the environment's state: budgets of inputs that name nodes, crashed nodes, and the active partition. */
  environment(original: number, to: Permutation): number {
    const { partitions, environment: all, nodes } = this.model
    let environment = this.inputs.environment(original, to)
    if (all.nodeSlots.some((_, node) => all.isDown(original, node))) {
      const moves = all.nodeSlots.map((own, node) => [own, all.nodeSlots[to[node]]] as const)
      environment = all.moved(environment, moves)
    }
    const inForce = all.at(environment, slot.partition)
    if (inForce === 0) return environment
    const links = partitions[inForce - 1].links.map(([a, b]) => [to[a], to[b]] as const)
    const renamed = this.#partitionNumbers.get(new Partition(nodes.length, links).key)
    if (renamed === undefined) {
      throw new ReductionRefused('symmetry', 'the partitions that may happen are not the same for all nodes of a role.')
    }
    return all.part(environment, renamed)
  }

  /** The symmetric nodes that occur in a local state, except for the node that owns the local state. */
  localSupport(local: number): readonly number[] {
    return nodesOf(othersOf(this.locals.cells(local)))
  }

  /** Bit set of the symmetric nodes in a local state or mailbox. Includes the receiver of a non-empty mailbox. */
  nodesMentionedIn(local: number, mailbox: number): number {
    const inLocal = othersOf(this.locals.cells(local))
    return mailbox === 0 ? inLocal : this.mailboxes.cells(mailbox).reduce((bits, cell) => bits | cell, inLocal)
  }

  /** Symmetric nodes that occur in an envelope, including its sender and its receiver. */
  envelopeSupport(envelope: number): readonly number[] {
    const { from, to, sent } = this.model.envelopes.all[envelope]
    this.#envelopeSupport[envelope] ??= sortedUnique([
      ...[from, to].filter((node) => this.nodes.classOf[node] >= 0),
      ...this.nodesIn(sent),
    ])
    return this.#envelopeSupport[envelope]
  }

  /** Symmetric nodes that occur in a mailbox, without its receiver. */
  mailboxSupport(mailbox: number): readonly number[] {
    return mailbox === 0 ? [] : nodesOf(othersOf(this.mailboxes.cells(mailbox)))
  }

  /** Id of a local state with node ids erased. @param marked node whose id becomes a special mark; -1 for none */
  erasedLocal(local: number, marked: number): number {
    return this.#erasedTextIdOf(this.locals, local, marked)
  }

  /** Like {@link erasedLocal}, for a mailbox. */
  erasedMailbox(mailbox: number, marked: number): number {
    return mailbox === 0 ? 0 : this.#erasedTextIdOf(this.mailboxes, mailbox, marked)
  }

  #erasedTextIdOf(parts: RenamedParts, part: number, marked: number): number {
    const [root, isLocal] = [parts.root(part), parts === this.locals]
    const node = marked < 0 ? -1 : parts.correspondingRootNode(part, marked)
    const key = this.#erasedKeys.of(isLocal ? root : -1 - root, node)
    this.#erasedTextIds[key] ??= this.#erasedTexts.of(
      isLocal ? this.#erasedLocalText(root, node) : this.#erasedMailboxText(root, node),
    )
    return this.#erasedTextIds[key]
  }

  /** Hash of the text behind {@link erasedLocal}, independent of the order in which the search numbers values. */
  localHash(local: number, marked: number): number {
    const text = this.erasedLocal(local, marked)
    return (this.#textHashes[text] ??= hashOf(this.#erasedTexts.at(text))[0])
  }

  /** Like {@link localHash}, for a mailbox. Sums cached hashes of its messages, because mailboxes are numerous. */
  mailboxHash(mailbox: number, marked: number): number {
    const { mailboxes, envelopes, nodes } = this.model
    let [sum, sender, place] = [0, -1, 0]
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const envelope = mailboxes.at(mailbox, position)
      const { from } = envelopes.all[envelope]
      place = from === sender && mailboxes.discipline === 'fifo' ? place + 1 : 0
      sender = from
      const hashes = (this.#envelopeHashes[envelope] ??= new Array(nodes.length + 1))
      hashes[marked + 1] ??= hashOf(this.#erasedEnvelopeText(envelope, marked))[0]
      sum = (sum + mixPair(hashes[marked + 1]!, place)) | 0
    }
    return sum
  }

  #renamedLocal(local: number, to: Permutation): number {
    const { localStates, values } = this.model
    const { node } = localStates.all[local]
    const number = this.#contextIndexOf(local)
    if (number < 0) {
      return localStates.renamed(local, to[node], {
        context: (context) => this.#renameContextFields(context as MachineContext, node, to),
        value: (value) => this.value(value, to),
      })
    }
    const { context } = this.#allContexts[this.#contexts.of(number, to)]
    return localStates.table.withContext(local, to[node], values.of(context))
  }

  /** Index of a local state's context; -1 if the local state has timers or other data besides its context. */
  #contextIndexOf(local: number): number {
    const known = this.#contextIndexByLocal[local]
    if (known !== undefined) return known
    const { node, context, snapshot, timers, survivors } = this.model.localStates.all[local]
    const isMore = !snapshot || timers.length > 0 || survivors !== undefined || beyondContext(snapshot) !== undefined
    this.#constants.verify(node, context as MachineContext)
    const number = isMore ? -1 : this.#internContext(node, context as MachineContext)
    this.#contextIndexByLocal[local] = number
    return number
  }

  /** Returns the context's index in `#allContexts`. @param context in canonical form */
  #internContext(node: number, context: MachineContext): number {
    const numbers = this.#contextIndexes[node]
    return getOrMake(numbers, context, () => this.#allContexts.push({ node, context }) - 1)
  }

  #renamedContext(number: number, to: Permutation): number {
    const { node, context } = this.#allContexts[number]
    const renamed = this.model.values.of(this.#renameContextFields(context, node, to)).value
    return this.#internContext(to[node], renamed as MachineContext)
  }

  #renameContextFields(context: MachineContext, node: number, to: Permutation): object {
    const renamed: Record<string, unknown> = {}
    for (const key of Object.keys(context)) {
      const [name, value] = this.#constants.has(node, key)
        ? [key, this.#constants.of(to[node], key)]
        : [this.value(key, to) as string, this.value(context[key], to)]
      // An assignment to a key such as "__proto__" would not create a property.
      if (name in renamed) Object.defineProperty(renamed, name, { value, enumerable: true })
      else renamed[name] = value
    }
    return renamed
  }

  #renamedEnvelope(envelope: number, to: Permutation): number {
    const { envelopes } = this.model
    const content = envelopes.all[envelope]
    const sent = this.value(content.sent, to) as EventObject
    return envelopes.timedLike(envelopes.intern(to[content.from], to[content.to], sent), content)
  }

  #nodesInContext(number: number): readonly number[] {
    const { node } = this.#allContexts[number]
    return this.nodesIn(this.#variableContext(number)).filter((other) => other !== node)
  }

  #variableContext(number: number): object {
    const { node, context } = this.#allContexts[number]
    return this.#constants.without(node, context)
  }

  #receiverOf(mailbox: number): number {
    return this.model.envelopes.all[this.model.mailboxes.at(mailbox, 0)].to
  }

  /** The data of a local state that can contain node ids, without constant lists of nodes such as `peers`. */
  #renamableParts(local: number): unknown {
    const { node, context, timers, snapshot, survivors } = this.model.localStates.all[local]
    const own = (of: object) => this.#constants.without(node, of)
    const pending = timers.map(({ id, event, to, left }) => [id, event, to, left])
    const surviving = survivors?.map(({ value }) => own(value as object))
    return [own(context), asUnordered(pending), beyondContext(snapshot), surviving && asUnordered(surviving)]
  }

  #erasedLocalText(local: number, marked: number): string {
    const { node, snapshot, isAbsent } = this.model.localStates.all[local]
    const chart = snapshot
      ? snapshotKey({ ...withoutData(snapshot), context: {} }, this.model.values).key
      : isAbsent
        ? 'absent'
        : ''
    const whose = this.nodes.classOf[node] < 0 ? this.model.nodes[node].id : this.model.nodes[node].role
    return `${whose}|${chart}|${this.#erasedText(this.#renamableParts(local), node, marked)}`
  }

  #erasedMailboxText(mailbox: number, marked: number): string {
    const { envelopes, mailboxes } = this.model
    // Unless the network is FIFO, each message is a queue of its own.
    const queues: string[] = []
    for (const [position, envelope] of envelopesIn(this.model, mailbox).entries()) {
      const queue = mailboxes.discipline === 'fifo' ? envelopes.all[envelope].from : position
      queues[queue] = `${queues[queue] ?? ''}>${this.#erasedEnvelopeText(envelope, marked)}`
    }
    return `@${queues.flat().sort().join()}`
  }

  #erasedEnvelopeText(envelope: number, marked: number): string {
    const { from, to, sent, left, arrived } = this.model.envelopes.all[envelope]
    return this.#erasedText([this.model.nodes[from].id, sent, left, arrived], to, marked)
  }

  #erasedText(value: unknown, own: number, marked: number): string {
    return keyWithIdsErased(value, (text) => {
      const node = this.#nodeIndexById.get(text)
      if (node === undefined) return undefined
      return node === own ? '@' : node === marked ? '*' : `#${this.nodes.classOf[node]}`
    })
  }
}

/** Union of all node sets but the first, which holds the node that owns the local state or mailbox. */
const othersOf = (cells: readonly number[]): number => cells.reduce((bits, cell, index) => (index ? bits | cell : 0), 0)

/** Converts a list whose order does not count into a Set, because comparisons ignore the order of a Set. */
const asUnordered = (values: readonly unknown[]): unknown => (values.length > 1 ? new Set(values) : values)

const sortedUnique = (nodes: readonly number[]): number[] => [...new Set(nodes)].sort((a, b) => a - b)
