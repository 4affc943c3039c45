/** Shifts the times (or terms) in the parts of a global state: local states, mailboxes and observers. */

import { getOrMake } from '../../../common/util/collections.js'
import { copyVector } from '../../interning/hash.js'
import { type Envelopes, emptyMailbox, type Mailboxes } from '../environment/network.js'
import type { LocalStates } from '../locals/localStates.js'
import type { Node } from '../locals/nodes.js'
import { beyondContext } from '../machine/snapshotKey.js'
import type { Observations, Observers } from '../observers/observers.js'
import type { Displacement, MovableNumbers } from './movableNumbers.js'

/** The parts of a model that may contain times or terms. */
export interface Parts {
  readonly nodes: readonly Node[]
  readonly localStates: LocalStates
  readonly envelopes: Envelopes
  readonly mailboxes: Mailboxes
  readonly observers: Observers
  readonly observations: Observations
}

/** A global state as its two vectors. */
export interface VectorPair {
  readonly configuration: Int32Array
  readonly network: Int32Array
}

/** Cache of shifted parts, by the id of the part and the shift. */
class Known {
  readonly #all: (Map<number | string, number> | undefined)[] = []

  of(part: number, numbers: readonly number[], by: Displacement, move: () => number): number {
    if (numbers.length === 0) return part
    const far = distanceOf(numbers, by)
    if (far === 0) return part
    this.#all[part] ??= new Map()
    return getOrMake(this.#all[part], far, move)
  }
}

/** Cache key of a shift: the distance if it is the same for all numbers, otherwise all distances as a string. */
function distanceOf(numbers: readonly number[], by: Displacement): number | string {
  const first = by(numbers[0])
  for (let i = 1; i < numbers.length; i++) if (by(numbers[i]) !== first) return numbers.map(by).join()
  return first
}

/** Adds the numbers that a short list lacks. This loop is faster than `includes`. */
function addNew(all: number[], numbers: readonly number[]): void {
  for (let at = 0; at < numbers.length; at++) {
    let index = 0
    while (index < all.length && all[index] !== numbers[at]) index++
    if (index === all.length) all.push(numbers[at])
  }
}

export class MovedParts {
  readonly #ofLocals: (readonly number[] | undefined)[] = []
  readonly #ofMailboxes: (readonly number[] | undefined)[] = []
  readonly #ofObservers: readonly (readonly number[] | undefined)[][]
  readonly #ofObservations: (readonly number[] | undefined)[] = []
  readonly #locals = new Known()
  readonly #mailboxes = new Known()
  readonly #observers: readonly Known[]
  readonly #observations = new Known()

  /**
   * @param hasClocks whether the nodes' clocks are shifted too
   * @param ignoresDeadLetters only for a model in which no node that is down comes back
   */
  constructor(
    readonly model: Parts,
    readonly numbers: MovableNumbers,
    readonly hasClocks: boolean,
    readonly ignoresDeadLetters = false,
  ) {
    this.#ofObservers = model.observers.all.map(() => [])
    this.#observers = model.observers.all.map(() => new Known())
  }

  /** The part of a state that its normal form is made of; the same object if that is all of it. */
  compared(state: VectorPair): VectorPair {
    if (!this.ignoresDeadLetters) return state
    const { configuration, network } = state
    const isDead = (mailbox: number, node: number) =>
      mailbox !== emptyMailbox && !this.model.localStates.all[configuration[node]].isReachable
    if (!network.some(isDead)) return state
    return { configuration, network: network.map((mailbox, node) => (isDead(mailbox, node) ? emptyMailbox : mailbox)) }
  }

  /** The global state with all its times (or terms) shifted. @param room vectors for the result */
  state({ configuration, network }: VectorPair, by: Displacement, room?: VectorPair): VectorPair {
    const { nodes, observers } = this.model
    const moved = room ?? { configuration: configuration.slice(), network: network.slice() }
    copyVector(configuration, moved.configuration)
    copyVector(network, moved.network)
    for (let node = 0; node < nodes.length; node++) {
      // Messages to Byzantine nodes vanish.
      if (nodes[node].byzantine) continue
      moved.configuration[node] = this.local(configuration[node], by)
      moved.network[node] = this.mailbox(network[node], by)
    }
    for (let index = 0; index < observers.all.length; index++) {
      const at = observers.first + index
      moved.configuration[at] = this.observer(index, configuration[at], by)
    }
    return moved
  }

  local(local: number, by: Displacement): number {
    return this.#locals.of(local, this.ofLocal(local), by, () => {
      const { localStates } = this.model
      const { node, timerList } = localStates.all[local]
      const rename = <T>(value: T) => this.numbers.moved(value, by)
      const { clock, turned } = timerList
      const after = this.hasClocks ? { clock: clock + 1000 * by(clock / 1000), turned } : timerList
      return localStates.renamed(local, node, { context: rename, value: rename }, after)
    })
  }

  mailbox(mailbox: number, by: Displacement): number {
    return this.#mailboxes.of(mailbox, this.ofMailbox(mailbox), by, () =>
      this.model.mailboxes.map(mailbox, (envelope) => this.#envelope(envelope, by)),
    )
  }

  /** Shifts the state of an observer. @param index index of the observer */
  observer(index: number, state: number, by: Displacement): number {
    return this.#observers[index].of(state, this.ofObserver(index, state), by, () =>
      this.model.observers.all[index].renamed(state, (value) => this.numbers.moved(value, by)),
    )
  }

  /** Shifts the observations of a step. @param number their interned id; must not be 0 */
  observed(number: number, by: Displacement): number {
    return this.#observations.of(number, this.ofObserved(number), by, () => {
      const { observations } = this.model
      const { node, events, traffic } = observations.at(number)
      const { received, sent } = traffic ?? { sent: [] }
      return observations.intern(
        node,
        events.map((event) => observations.values.of(this.numbers.moved(event, by)).value as typeof event),
        {
          received: received === undefined ? undefined : this.#envelope(received, by),
          sent: sent.map((envelope) => this.#envelope(envelope, by)),
        },
      )
    })
  }

  #envelope(envelope: number, by: Displacement): number {
    const { envelopes } = this.model
    const { from, to, sent } = envelopes.all[envelope]
    return envelopes.timedLike(envelopes.intern(from, to, this.numbers.moved(sent, by)), envelopes.all[envelope])
  }

  /** All shiftable numbers in a state, including its clock times. */
  ofState(state: VectorPair): readonly number[] {
    const { configuration, network } = this.compared(state)
    const all: number[] = []
    const { nodes, observers } = this.model
    for (let node = 0; node < nodes.length; node++) {
      if (nodes[node].byzantine) continue
      addNew(all, this.ofLocal(configuration[node]))
      if (network[node] !== emptyMailbox) addNew(all, this.ofMailbox(network[node]))
    }
    for (let index = 0; index < observers.all.length; index++) {
      addNew(all, this.ofObserver(index, configuration[observers.first + index]))
    }
    return all
  }

  /** The shiftable numbers in a local state. If clocks are shifted, the node's clock time comes first. */
  ofLocal(local: number): readonly number[] {
    let found = this.#ofLocals[local]
    if (!found) {
      const { up, context, survivors = [], timers, chart, timerList } = this.model.localStates.all[local]
      const kept = [...survivors.map(({ value }) => value), ...timers.map(({ event }) => event)]
      const numbers = this.#in(up ? [context, beyondContext(chart), ...kept] : kept)
      found = this.hasClocks ? [timerList.clock / 1000, ...numbers] : numbers
      this.#ofLocals[local] = found
    }
    return found
  }

  ofMailbox(mailbox: number): readonly number[] {
    let found = this.#ofMailboxes[mailbox]
    if (!found) {
      const { mailboxes, envelopes } = this.model
      const all = Array.from({ length: mailboxes.count(mailbox) }, (_, position) => mailboxes.at(mailbox, position))
      found = this.#in(all.map((envelope) => envelopes.all[envelope].event))
      this.#ofMailboxes[mailbox] = found
    }
    return found
  }

  ofObserver(index: number, state: number): readonly number[] {
    return (this.#ofObservers[index][state] ??= this.numbers.in(this.model.observers.all[index].content(state).data))
  }

  /** The shiftable numbers in a step's observations. @param number their interned id; must not be 0 */
  ofObserved(number: number): readonly number[] {
    return (this.#ofObservations[number] ??= this.#inObserved(number))
  }

  #inObserved(number: number): readonly number[] {
    const { events, traffic } = this.model.observations.at(number)
    const { received, sent = [] } = traffic ?? {}
    const messages = [...(received === undefined ? [] : [received]), ...sent]
    return this.#in([...events, ...messages.map((envelope) => this.model.envelopes.all[envelope].sent)])
  }

  #in(values: readonly unknown[]): readonly number[] {
    return [...new Set(values.flatMap((value) => this.numbers.in(value)))]
  }
}
