import type { AnyStateMachine, EventObject } from 'xstate'
import { idsByRole, type Property, type Protocol } from '../../../../protocols/model/index.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import { getOrMake, sumOf } from '../../../common/util/collections.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { grown } from '../../interning/hash.js'
import { PairMemo } from '../../interning/pairMemo.js'
import { componentBit } from '../../interning/tupleTree.js'
import type { Coverage } from '../coverage.js'
import type { Envelopes } from '../environment/network.js'
import { Causality } from './causality.js'
import { Monitor } from './monitor.js'
import type { Observer } from './observer.js'
import { type OperationsProperty, RecordedHistory } from './recordedHistory.js'

/** Observations of one step of a node, in order. */
interface StepObservations {
  readonly node: number
  readonly events: readonly EventObject[]
  /** Messages of the step. `undefined` if no observer follows messages. */
  readonly traffic?: Traffic | undefined
}

/** Messages of a step, as envelope ids. */
export interface Traffic {
  /** Message that the node received; `undefined` if the step has another cause. */
  readonly received?: number | undefined
  /** True if the `received` message is lost, because the node was absent. */
  readonly isLost?: boolean
  /** Message that the network has lost, and the number of equal ones ahead of it. */
  readonly dropped?: readonly [envelope: number, copy: number]
  readonly sent: readonly number[]
}

const none: Traffic = { sent: [] }

/** Gives each distinct {@link StepObservations} an id from 1. 0 stands for no observations. */
export class Observations {
  readonly #all: (StepObservations | undefined)[] = [undefined]
  readonly #numbers = new Map<string, number>()

  /** @param followsMessages does an observer need the messages of the steps? */
  constructor(
    readonly values: CanonicalValues,
    readonly followsMessages: boolean,
  ) {}

  /** @param events canonical values @param traffic only used if an observer follows messages */
  intern(node: number, events: readonly EventObject[], traffic: Traffic = none): number {
    const { received, isLost, dropped, sent } = traffic
    const isSilent = !this.followsMessages || (received === undefined && !dropped && sent.length === 0)
    if (events.length === 0 && isSilent) return 0
    const messages = isSilent ? '' : `${received}${isLost ? ' lost' : ''} ${dropped}>${sent}`
    const key = `${node}:${this.values.of(events).name}:${messages}`
    return getOrMake(
      this.#numbers,
      key,
      () => this.#all.push({ node, events, traffic: isSilent ? undefined : traffic }) - 1,
    )
  }

  /** The ids given so far. */
  get numbers(): number[] {
    return [...this.#numbers.values()]
  }

  /** Looks up the observations of a step. @param number their id; must not be 0 */
  at(number: number): StepObservations {
    return this.#all[number] as StepObservations
  }
}

/** Cached verdict on an observer's state: not judged yet, allowed, or violating. */
const Known = { nothing: 0, sound: 1, violating: 2 } as const

/** An observer with its cached results. */
class Remembered {
  readonly #after = new PairMemo()
  #known = new Uint8Array(256)

  constructor(
    readonly observer: Observer,
    readonly observations: Observations,
  ) {}

  get bytes(): number {
    return this.#after.bytes + this.#known.byteLength + (this.observer.bytes ?? 0)
  }

  /** State after all observations of a step. The first violating state is final. */
  after(state: number, observations: number): number {
    let after = this.#after.get(state, observations)
    if (after < 0) {
      after = state
      const { observer } = this
      const { node, events, traffic } = this.observations.at(observations)
      if (traffic?.received !== undefined && observer.received && !this.violates(after))
        after = observer.received(after, node, traffic.received, traffic.isLost ?? false)
      if (traffic?.dropped && observer.dropped && !this.violates(after))
        after = observer.dropped(after, ...traffic.dropped)
      const passed = [after]
      for (const event of events) {
        if (this.violates(after)) break
        after = observer.after(after, node, event)
        passed.push(after)
      }
      after = observer.ended?.(passed) ?? after
      if (traffic?.sent.length && observer.sent && !this.violates(after))
        after = observer.sent(after, node, traffic.sent)
      this.#after.add(state, observations, after)
    }
    return after
  }

  violates(state: number): boolean {
    if (state >= this.#known.length) this.#known = grown(this.#known, state)
    if (this.#known[state] === Known.nothing) {
      this.#known[state] = this.observer.violation(state) === undefined ? Known.sound : Known.violating
    }
    return this.#known[state] === Known.violating
  }
}

/**
 * The observers of a protocol. Their states are the last components of a configuration, and every step of a node moves
 * them by its observations.
 */
export class Observers {
  readonly #all: readonly Remembered[]

  /** @param first index of the first observer in a configuration */
  constructor(
    readonly all: readonly Observer[],
    readonly first: number,
    observations: Observations,
  ) {
    this.#all = all.map((observer) => new Remembered(observer, observations))
  }

  get bytes(): number {
    return sumOf(this.#all, ({ bytes }) => bytes)
  }

  /** Puts the initial states into a configuration. */
  initialise(configuration: Int32Array): void {
    for (let i = 0; i < this.all.length; i++) configuration[this.first + i] = this.all[i].initial
  }

  /**
   * Advances the observers in a configuration by the observations of a step.
   *
   * @param observations interned id of the step's observations; must not be 0
   * @returns the changed components as bits; see {@link componentBit}
   */
  move(configuration: Int32Array, observations: number): number {
    let changed = 0
    for (let i = 0; i < this.#all.length; i++) {
      const at = this.first + i
      const before = configuration[at]
      const after = this.after(i, before, observations)
      if (after === before) continue
      configuration[at] = after
      changed |= componentBit(at)
    }
    return changed
  }

  /** State of observer `index` after the observations of a step. Results are cached. */
  after(index: number, state: number, observations: number): number {
    return this.#all[index].after(state, observations)
  }

  /** Is observer `index` in a state that violates its property? */
  violated(index: number, configuration: Int32Array): boolean {
    return this.#all[index].violates(configuration[this.first + index])
  }

  /** Is observer `index` in a state that must not last forever? */
  pending(index: number, configuration: Int32Array): boolean {
    return this.all[index].pending?.(configuration[this.first + index]) ?? false
  }

  /** For observer `index`: nonzero if the latest response was inconsistent. See {@link Observer.mistake}. */
  mistake(index: number, configuration: Int32Array): number {
    return this.all[index].mistake?.(configuration[this.first + index]) ?? 0
  }

  /** Observer of a property, and its state in a configuration; `undefined` if the property has no observer. */
  of(property: string, configuration: Int32Array): { observer: Observer; state: number } | undefined {
    const index = this.all.findIndex((observer) => observer.property === property)
    return index < 0 ? undefined : { observer: this.all[index], state: configuration[this.first + index] }
  }
}

export interface Observed extends Protocol {
  /** True in a search that begins again as soon as a recorded operation fails. */
  readonly isWithoutFailures?: boolean
}

/**
 * Observers that the properties of a protocol need, in the order of declaration.
 *
 * @throws ProtocolError if an observer cannot start
 */
export function observersOf(
  protocol: Observed,
  values: CanonicalValues,
  coverage: Coverage,
  envelopes: Envelopes,
): Observer[] {
  const nodes = idsByRole(protocol)
  const ids = Object.values(nodes).flat()
  return Object.entries<Property<never>>(protocol.properties).flatMap(([name, property]): Observer[] => {
    switch (property.kind) {
      case 'monitor':
        return [new Monitor(name, property.machine as AnyStateMachine, { nodes }, ids, values, coverage)]
      case 'causally':
        return [new Causality(name, property.relation, ids, values, envelopes, protocol.network.order === 'fifo')]
      default:
        if (!isOfOperations(property)) return []
        return [new RecordedHistory(name, property, ids, values, !protocol.isWithoutFailures, coverage)]
    }
  })
}

const isOfOperations = (property: Property<never>): property is OperationsProperty =>
  traitsOf(property.kind).ofOperations === true
