/**
 * The dictionary of a check on many computers. Each model numbers local states, messages and mailboxes in the order in
 * which it sees them. So shards name contents by *entries*: numbers that are the same on every computer.
 *
 * The dictionary begins with the initial states. In each level, each partition adds a *page* with the contents that
 * were new to it. Several entries may mean the same. A page is a sequence of:
 * - mailboxes: the node plus 1, the number of messages, and the messages;
 * - derivations: 0, the entries of a state, the number of new entries, and for each one an action of the state, a part
 *   of its successor, and the hash of that part; then a checksum of all actions and successors of the state.
 *
 * A reader takes the actions of a derivation itself. So no snapshot is ever serialised, and the model's own tables
 * decide which contents are equal.
 */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { mix, mixPair } from '../../../engine/interning/index.js'
import type { Search } from '../../../engine/search/search.js'
import { envelopesIn, pairIn } from '../../../engine/search/vectorPairs.js'
import {
  type CodedAction,
  emptyMailbox,
  isAboutMessage,
  type Model,
  mapSteps,
  outcomeIn,
  Successors,
  statesText,
  type VectorPair,
  withOutcome,
} from '../../../engine/semantics/index.js'
import { VarintReader } from './varints.js'

/**
 * Place of a page in the dictionary. Its writer did not know the other pages of the level, so it numbered its new
 * entries from `first` on. Adding `shift` gives their numbers in the dictionary.
 */
export interface PagePlace {
  readonly first: number
  readonly shift: number
}

/** An action in numbers that are the same on every computer: kind, entry or operand, time of the message, operand. */
export type SharedAction = readonly [number, number, number, number]

/** A successor, and the action that leads to it. */
export interface Successor {
  readonly action: CodedAction
  /** Components of the configuration, then the envelopes that the action sends. */
  readonly parts: readonly number[]
}

/** Thrown when replaying a dictionary page gives different steps than its writer recorded. */
export class OtherDerivations extends ProtocolError {}

export class Dictionary {
  /** For each entry, the index of the state component that it is a value of; {@link count} for a message. */
  readonly components: number[] = []
  /** For each dictionary entry, the id that this computer's model has for its content. */
  readonly meanings: number[] = []
  /** Number of components of a state. */
  readonly count: number
  readonly model: Model
  /** How to renumber the entries of each dictionary page read so far, by search level and then by partition. */
  readonly places: PagePlace[][] = []
  /** First entry of each content, by component and by the model's number. */
  readonly #entries: Map<number, number>[]
  readonly #successors: Successors
  /** The initial states, in numbers that are the same on every computer. */
  readonly initial: readonly unknown[]

  /** @param search has the initial states, and no others */
  constructor(search: Search) {
    const { model, states, successors } = search
    this.model = model
    this.count = model.width + model.nodes.length
    this.#entries = Array.from({ length: this.count + 1 }, () => new Map())
    this.#successors = new Successors(model)
    const addNew = (component: number, meaning: number) =>
      this.entryOf(component, meaning) ?? this.add(component, meaning)
    const initial: unknown[] = []
    for (let state = 0; state < states.size; state++) {
      search.load(state)
      for (const [component, meaning] of [...successors.configuration, ...successors.network].entries())
        addNew(component, meaning)
      for (const mailbox of successors.network)
        for (const envelope of envelopesIn(model, mailbox)) addNew(this.count, model.envelopes.all[envelope].content)
      const messages = Array.from(successors.network, (mailbox) => envelopesIn(model, mailbox))
      initial.push([this.entriesOf(successors), messages.flat().map((envelope) => this.sharedEnvelope(envelope))])
    }
    this.initial = [...initial, this.components.map((component, entry) => this.hashOf(component, this.meanings[entry]))]
  }

  get size(): number {
    return this.meanings.length
  }

  entryOf(component: number, meaning: number): number | undefined {
    return this.#entries[component].get(meaning)
  }

  /**
   * Adds a dictionary entry for a component's value, and returns its number.
   * @param meaning the model's id of the value
   */
  add(component: number, meaning: number): number {
    const entry = this.size
    this.components.push(component)
    this.meanings.push(meaning)
    if (!this.#entries[component].has(meaning)) this.#entries[component].set(meaning, entry)
    return entry
  }

  /** Removes the entries from `size` on. Each of them must be the only one of its content. */
  truncate(size: number): void {
    while (this.size > size) this.#entries[this.components.pop()!].delete(this.meanings.pop()!)
  }

  /** Dictionary entries of a state's components. Every component must already have one. */
  entriesOf({ configuration, network }: VectorPair): number[] {
    return [...configuration, ...network].map((meaning, component) => this.entryOf(component, meaning)!)
  }

  /** State whose components have these entries. */
  stateOf(entries: readonly number[]): VectorPair {
    const meanings = Int32Array.from(entries, (entry) => this.meanings[entry])
    return pairIn(this.model, meanings)
  }

  /** Encodes an envelope: its message's entry, and `left` and `arrived` as one number. `undefined` if no entry. */
  sharedEnvelope(envelope: number): readonly [entry: number, time: number] | undefined {
    const { content, left, arrived } = this.model.envelopes.all[envelope]
    const entry = this.entryOf(this.count, content)
    return entry === undefined
      ? undefined
      : [entry, left === undefined ? Number(arrived) : 1 + 2 * left + Number(arrived)]
  }

  /** @param action action of a state whose components have entries */
  sharedAction({ kind, a, b }: CodedAction): SharedAction {
    if (!isAboutMessage(kind)) return [kind, a, 0, b]
    // A message's position in its mailbox is the same on every computer only for FIFO, so it is otherwise dropped.
    return [
      kind,
      ...this.sharedEnvelope(a)!,
      this.model.mailboxes.discipline === 'fifo' ? b : withOutcome(0, outcomeIn(b)),
    ]
  }

  /** All successors of a state. @param state the model's numbers of its components */
  outcomesOf(state: readonly number[]): Successor[] {
    const successors = this.#successors
    const { configuration, network } = successors
    configuration.set(state.slice(0, configuration.length))
    network.set(state.slice(configuration.length))
    return mapSteps(successors, (action, step) => ({ action, parts: [...configuration, ...(step?.sent ?? [])] }))
  }

  /** @throws ProtocolError if none of the outcomes has the action */
  outcomeBy([kind, operand, time, b]: SharedAction, outcomes: readonly Successor[]): Successor {
    const isMessage = isAboutMessage(kind)
    const a = isMessage ? this.#envelope(operand, time) : operand
    const isAnywhere = isMessage && this.model.mailboxes.discipline !== 'fifo'
    const found = outcomes.find(
      ({ action }) =>
        action.kind === kind && action.a === a && (isAnywhere ? outcomeIn(action.b) === outcomeIn(b) : action.b === b),
    )
    if (!found) throw this.#otherSteps()
    return found
  }

  /**
   * Order-independent checksum of a state's outcomes. Detects a changed step even if its result already has an entry.
   *
   * @param entryOf entries as the writer of the page has numbered them
   */
  checksumOf(outcomes: readonly Successor[], entryOf = this.entryOf.bind(this)): number {
    let sum = 0
    for (const { action, parts } of outcomes) {
      const entries = parts.map((meaning, part) => entryOf(this.componentOfPart(part), meaning) ?? -1)
      sum = (sum + [...this.sharedAction(action), ...entries].reduce(mixPair)) | 0
    }
    return sum >>> 1
  }

  /** State component for an index into {@link Successor.parts}; {@link count} for a sent message. */
  componentOfPart(part: number): number {
    return part < this.model.width ? part : this.count
  }

  hashOf(component: number, meaning: number): number {
    return component === this.count ? envelopeHash(this.model, meaning) : componentHash(this.model, component, meaning)
  }

  /**
   * Reads the pages of the next level. Yields often.
   *
   * @param pages one page of each partition
   * @param takesAll `true`: derivations without new entries are taken, too. Then the model has taken each step of a
   * node that any partition has taken.
   */
  *read(pages: readonly Uint8Array[], takesAll: boolean): Generator<void, void> {
    const first = this.size
    const places: PagePlace[] = []
    for (const page of pages) {
      const place = { first, shift: this.size - first }
      places.push(place)
      const written = new Map<string, number>()
      for (const reader = new VarintReader(page); !reader.isAtEnd; yield) {
        const node = reader.read() - 1
        if (node < 0) this.#readDerivation(reader, place, takesAll, written)
        else this.#readMailbox(reader, place, node)
      }
    }
    this.places.push(places)
  }

  #readMailbox(reader: VarintReader, place: PagePlace, node: number): void {
    const { mailboxes, width } = this.model
    let mailbox = emptyMailbox
    for (let left = reader.read(); left > 0; left--)
      mailbox = mailboxes.put(mailbox, this.#envelope(entryAt(place, reader.read()), reader.read()))
    this.add(width + node, mailbox)
  }

  /** @param written the writer's entries of the contents that its derivations have added, by component and meaning */
  #readDerivation(reader: VarintReader, place: PagePlace, takesAll: boolean, written: Map<string, number>): void {
    // The state is of the level before, so its entries are on earlier pages.
    const state = Array.from({ length: this.count }, () => this.meanings[reader.read()])
    const news = reader.read()
    const outcomes = news > 0 || takesAll ? this.outcomesOf(state) : []
    for (let left = news; left > 0; left--) {
      const [kind, operand, time, b, part, hash] = Array.from({ length: 6 }, () => reader.read())
      const shared = isAboutMessage(kind) ? entryAt(place, operand) : operand
      const meaning = this.outcomeBy([kind, shared, time, b], outcomes).parts[part]
      const component = this.componentOfPart(part)
      if (meaning === undefined || this.hashOf(component, meaning) !== hash) throw this.#otherSteps()
      written.set(`${component} ${meaning}`, this.add(component, meaning) - place.shift)
    }
    const checksum = reader.read()
    const entryOf = (component: number, meaning: number) => {
      const entry = this.entryOf(component, meaning)
      return entry === undefined || entry < place.first ? entry : written.get(`${component} ${meaning}`)
    }
    if ((news > 0 || takesAll) && this.checksumOf(outcomes, entryOf) !== checksum) throw this.#otherSteps()
  }

  #envelope(entry: number, time: number): number {
    const { envelopes } = this.model
    const content = this.meanings[entry]
    if (time === 0) return content
    if (envelopes.delta === undefined) return envelopes.arrived(content)
    return envelopes.timedLike(content, { ...envelopes.all[content], left: (time - 1) >> 1, arrived: time % 2 === 0 })
  }

  #otherSteps(): OtherDerivations {
    return new OtherDerivations(
      `"${this.model.protocol.name}" takes other steps on another machine. Do its functions use a variable that changes, or a package in another version?`,
    )
  }
}

/** Converts an entry as the page's writer numbered it to its number in the dictionary. */
export const entryAt = ({ first, shift }: PagePlace, number: number): number =>
  number < first ? number : number + shift

// Hashes of contents, which are the same on every computer. They choose the partition of a state, and show if two
// computers compute different steps. They never decide whether two states are equal, so a collision does no harm.

/** Hash of a component's value; 0 for observers and mailboxes. @param value the model's number of the value */
export function componentHash(model: Model, component: number, value: number): number {
  const { nodes, localStates, environment, values } = model
  if (component > nodes.length) return 0
  let hash = component
  if (component === nodes.length) {
    for (const each of environment.contentOf(value)) hash = mixPair(hash, each)
  } else {
    const { chart, context, timers } = localStates.all[value]
    hash = mixPair(mixPair(hash, values.of(chart ? statesText(chart._nodes) : '').a), values.of(context).a)
    for (const { left } of timers) hash = mixPair(hash, left?.latest ?? 1)
  }
  return mix(hash)
}

const envelopeHash = ({ envelopes, values }: Model, envelope: number): number =>
  mixPair(values.of(envelopes.all[envelope].event).a, envelopes.all[envelope].to)
