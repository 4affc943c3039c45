/**
 * Keeps the latest events of a run in a ring buffer, which is cheap enough to be always on. A *scene*
 * (an excerpt for playback) can be cut from it at any time.
 */

import type { Scene } from '../../../common/report/simulation/scene.js'
import type { FaultBand, Span } from '../../../common/report/simulation/spans.js'
import { lanesOf } from '../../../engine/traces/index.js'
import type { Meter } from '../metrics/meter.js'
import type { Flights } from '../run/flights.js'
import { toMillis } from '../run/time.js'
import type { World } from '../run/world.js'
import { PastStates } from './pastStates.js'

/** Number of events in the buffer; a power of 2. */
const capacity = 1024
const mask = capacity - 1
/** Events are recorded for playback only up to this many nodes. */
const maxWatched = 48
/** Fraction of a playback excerpt that comes after the moment of interest. */
const shareAfterMoment = 0.6

/** A message in flight, as ids. */
export interface UnderWay {
  readonly type: number
  readonly from: number
  readonly to: number
  readonly since: number
}

/** The end of a message, with an index in `fates`, or a node's change of state. Times are in microseconds. */
type FilmedEvent =
  | (UnderWay & { readonly at: number; readonly fate: number })
  | { readonly at: number; readonly node: number; readonly was: number; readonly state: number }

/** The part of `Run` that {@link Film}, the recorder of recent events, uses. */
interface FilmedWorld extends World {
  readonly log: { readonly count: number }
  readonly view: object
  readonly meter: Meter | undefined
  readonly traffic: { readonly flights: Flights; readonly underWay: readonly UnderWay[] }
  readonly faults: { readonly current: readonly FaultBand[] }
}

/**
 * Creates the recorder of a run's recent events; `undefined` if none is wanted or there are too many nodes.
 * @param keeps whether playback excerpts (scenes) are kept
 * @param pictured see `RunData.pictured`
 */
export function filmOf(run: FilmedWorld, keeps: boolean, pictured: readonly Span[] = []): Film | undefined {
  const isWanted = run.meter?.chosen.has('scenes') && run.memory.model.nodes.length <= maxWatched
  return isWanted ? new Film(run, keeps, pictured) : undefined
}

export class Film {
  readonly scenes: Scene[] = []
  /** States for the protocol's picture; `undefined` if it draws none, or if no scenes are kept. */
  readonly past: PastStates | undefined
  /** The ring buffer. */
  readonly #events: FilmedEvent[] = []
  #count = 0
  /** Event count at which the next playback excerpt is saved, and its title. */
  #due = capacity
  #about = 'the beginning'
  /** True once the last playback excerpt has been saved. */
  #isOver: boolean
  readonly #places: Int32Array

  constructor(
    readonly run: FilmedWorld,
    keeps: boolean,
    pictured: readonly Span[],
  ) {
    if (keeps && run.setting.protocol.picture) this.past = new PastStates(run, pictured)
    this.#places = new Int32Array(run.memory.model.nodes.length)
    this.#isOver = !keeps
    if (!keeps) this.#due = Number.POSITIVE_INFINITY
  }

  /**
   * Records that a message was delivered or lost.
   * @param fate index in `fates`
   * @param slot of the message in `flights`
   */
  message(fate: number, type: number, from: number, to: number, slot: number): void {
    this.#add({ at: this.run.now, fate, type, from, to, since: this.run.traffic.flights.since[slot] })
  }

  /** Records that a node has entered another state. */
  moved(node: number, state: number): void {
    const was = this.#places[node]
    if (was === state) return
    this.#places[node] = state
    this.#add({ at: this.run.now, node, was, state })
  }

  #add(event: FilmedEvent): void {
    this.#events[this.#count & mask] = event
    if (++this.#count >= this.#due) this.#keep()
  }

  /** Schedules a playback excerpt around the current moment. Each title is used only once. */
  around(title: string): void {
    if (this.#isOver || this.#about === title || this.scenes.some((scene) => scene.title === title)) return
    // A scene that is already scheduled is cut short here.
    if (this.#due < Number.POSITIVE_INFINITY && this.#count > 0) this.#keep()
    this.#about = title
    this.#due = this.#count + Math.round(capacity * shareAfterMoment)
  }

  /** Saves a final playback excerpt, which ends at the current moment. */
  upTo(title: string): void {
    if (this.#isOver) return
    this.#isOver = true
    if (this.#due < Number.POSITIVE_INFINITY) this.#keep()
    const last = this.scenes.at(-1)
    // In a short run, the last scene may already reach this moment.
    if (last && last.to >= toMillis(this.run.now)) return
    this.#keep(title)
  }

  /** Builds a playback excerpt from the latest events. @param maxEvents maximum number of events */
  cut(title: string, maxEvents: number): Scene {
    const { now, memory, meter, traffic, faults, setting } = this.run
    const first = Math.max(0, this.#count - Math.min(maxEvents, capacity))
    const start = [...this.#places]
    const changes: [number, number, number][] = []
    const messages: [number, number, number, number, number, number][] = []
    for (let number = this.#count - 1; number >= first; number--) {
      const event = this.#events[number & mask]
      if ('node' in event) {
        changes.push([toMillis(event.at), event.node, event.state])
        start[event.node] = event.was
      } else {
        messages.push([event.type, event.from, event.to, toMillis(event.since), toMillis(event.at), event.fate])
      }
    }
    const from = first === 0 ? 0 : toMillis(this.#events[first & mask].at)
    const to = toMillis(now)
    const still = traffic.underWay.map(
      ({ type, from, to: receiver, since }) => [type, from, receiver, toMillis(since), to, 2] as const,
    )
    const all = [...messages.reverse(), ...still.slice(0, maxEvents)]
    return {
      title,
      from,
      to,
      states: [...meter!.stateNames],
      stateOrder: lanesOf(setting.protocol).stateOrder,
      // The table may know later types from an earlier run with this seed.
      types: [...memory.types.keys()].slice(0, 1 + Math.max(-1, ...all.map(([type]) => type))),
      start,
      nodes: memory.model.nodes.map(({ id }) => id),
      changes: changes.reverse(),
      messages: all,
      faults: faults.current.filter((band) => band.from <= to && band.to >= from).slice(0, maxEvents),
    }
  }

  #keep(title = this.#about): void {
    this.#due = Number.POSITIVE_INFINITY
    const scene = this.cut(title, capacity)
    this.scenes.push(this.past?.drawnFor(scene) ?? scene)
  }
}
