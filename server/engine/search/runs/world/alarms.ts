/** The clocks and timer deadlines of a random run. It mirrors the rules of `Clock`, `Passing` and `TickingClocks`. */

import { changeTimers, type Model, noChange, type Step, type Way } from '../../../semantics/index.js'
import { durationOf } from '../../agenda.js'
import type { Luck } from '../../luck.js'

/** The deadlines of a pending timer, in microseconds on its node's clock. */
export interface Alarm {
  /** The timer's delay in milliseconds, as XState reports it. */
  readonly delay: number
  /** When the timer fires in the fault-free schedule; infinite if it never does. */
  due: number
  /** The interval in which the timing model allows the timer to fire. */
  earliest: number
  latest: number
  /** The time from when the timer was set to `latest`. */
  span: number
  /** Breaks ties between a node's timers with the same `latest`: lower fires first. NaN if any order is allowed. */
  turn: number
}

/** The random choices that determine a run's delays and clock drift. */
export interface TimingChoices {
  readonly luck: Luck
  /** By node: 1 if its clock runs as fast as allowed, -1 if as slowly, 0 if exact. Empty if no clock drifts. */
  readonly drifts: readonly number[]
}

export class Alarms {
  /** The alarms of each node, in the order of its timers. */
  readonly all: Alarm[][]
  /** By node: the microseconds that have passed on its clock. */
  readonly times: number[]
  /** The real time since the start of the run, in microseconds. */
  now = 0
  #timingChoices!: TimingChoices
  #nextTurn = 0

  /** @param configuration the run's current configuration, shared with its `World` */
  constructor(
    readonly model: Model,
    readonly configuration: Int32Array,
  ) {
    this.all = model.nodes.map(() => [])
    this.times = model.nodes.map(() => 0)
  }

  /** Resets the clocks for a new run. @param steps each node's initial step; `undefined` after a `from` prefix */
  begin(timing: TimingChoices, steps: readonly Step[] | undefined): void {
    const { localStates, clock } = this.model
    this.#timingChoices = timing
    this.now = 0
    this.times.fill(0)
    for (let node = 0; node < this.all.length; node++) {
      this.all[node] = []
      if (steps) this.change(node, steps[node])
      else
        for (const [place, { delay, left }] of localStates.all[this.configuration[node]].timers.entries()) {
          const alarm = (this.all[node][place] = this.#newAlarm(delay))
          this.#schedule(node, place, clock && left)
          alarm.turn = left?.turn ?? Number.NaN
        }
    }
    // The timers of a `from` prefix are numbered from 0, so new timers must come after them.
    this.#nextTurn += this.all.reduce((sum, { length }) => sum + length, 0)
  }

  /** Applies a step's timer changes. The configuration must already hold the node's new local state. */
  change(node: number, { timers }: Step): void {
    if (timers === noChange) return
    changeTimers(this.all[node], timers, this.#newAlarm)
    for (const { place, from } of timers.put) if (from < 0) this.#schedule(node, place, undefined)
  }

  /** Applies the global stabilisation time: each timer may fire at once, and must fire within its full delay. */
  stabilise(): void {
    for (const [node, alarms] of this.all.entries()) {
      const time = this.times[node]
      for (const alarm of alarms) Object.assign(alarm, { earliest: time, latest: time + alarm.span, turn: Number.NaN })
    }
  }

  /** Whether the timing model allows a timer to fire now. @param place index among the node's timers */
  mayFire(node: number, place: number): boolean {
    const { earliest, latest, turn } = this.all[node][place]
    return earliest <= this.times[node] && !this.all[node].some((other) => other.latest === latest && other.turn < turn)
  }

  /** Microseconds until the next timer is due; infinite if none will be. */
  get soonest(): number {
    let soonest = Number.POSITIVE_INFINITY
    for (let node = 0; node < this.all.length; node++) {
      const [alarms, time] = [this.all[node], this.times[node]]
      for (let place = 0; place < alarms.length; place++) {
        const left = alarms[place].due - time
        if (left > 0 && left < soonest) soonest = left
      }
    }
    return soonest
  }

  /** Microseconds until the last timer is due. */
  get longest(): number {
    let longest = 0
    for (let node = 0; node < this.all.length; node++)
      for (const { due } of this.all[node])
        if (Number.isFinite(due)) longest = Math.max(longest, due - this.times[node])
    return longest
  }

  /** Microseconds until the timing model forces some timer to fire. */
  get slack(): number {
    let slack = Number.POSITIVE_INFINITY
    for (let node = 0; node < this.all.length; node++)
      for (const { latest } of this.all[node]) slack = Math.min(slack, latest - this.times[node])
    return slack
  }

  /** Whether the clocks that machines read advance at different rates in this run. */
  get areDrifting(): boolean {
    return this.model.times !== undefined && this.#timingChoices.drifts.length > 0
  }

  /** Advances time. @param way how far each node's clock advances. Default: all by the same amount. */
  advance(microseconds: number, way?: Way): void {
    this.now += microseconds
    for (let node = 0; node < this.times.length; node++) this.times[node] += way ? way.clocks[node] : microseconds
  }

  /**
   * Picks the next tick for drifting clocks: among those that the model allows, the best match for the run's drifts.
   *
   * @param longest the maximum length of the tick, in microseconds
   */
  nextDriftingTick(longest: number, isTimed: boolean): Way | undefined {
    const { clock, nodes, localStates } = this.model
    const stops = this.all.map((alarms, node) => {
      const ahead = (moment: number) => moment - this.times[node]
      const moments = isTimed ? alarms.flatMap(({ earliest, latest }) => [ahead(earliest), ahead(latest)]) : []
      const due = Math.min(...(isTimed ? alarms.map(({ latest }) => ahead(latest)) : []))
      return { due, timers: [...new Set(moments)].filter((left) => left > 0).sort((a, b) => a - b), marks: [] }
    })
    if (stops.some(({ due }) => due === 0)) return undefined
    const spreadAfter = (way?: Way) => {
      const times = nodes.flatMap(({ byzantine }, node) => {
        const { clock, turned } = localStates.all[this.configuration[node]].timerList
        return byzantine ? [] : clock - turned + this.times[node] + (way?.clocks[node] ?? 0)
      })
      return Math.max(...times) - Math.min(...times)
    }
    const most = Math.max(1000 * clock!.timing.skew!, spreadAfter())
    const meritOf = ({ length, clocks }: Way) =>
      clocks.reduce((sum, time, node) => sum + this.#timingChoices.drifts[node] * (time - length), length)
    const ways = clock!.ways.from(longest, stops).filter((way) => spreadAfter(way) <= most)
    return ways.reduce<Way | undefined>((best, way) => (best && meritOf(best) >= meritOf(way) ? best : way), undefined)
  }

  readonly #newAlarm = (delay: number): Alarm => ({
    delay,
    due: 0,
    earliest: 0,
    latest: Number.POSITIVE_INFINITY,
    span: Number.POSITIVE_INFINITY,
    turn: this.#nextTurn++,
  })

  /** Computes a timer's deadlines. @param known the timer's remaining ticks; `undefined` if it has just been set */
  #schedule(node: number, place: number, known: { earliest: number; latest: number; turn?: number } | undefined): void {
    const { model } = this
    const [alarm, time] = [this.all[node][place], this.times[node]]
    const duration = 1000 * durationOf(model, alarm.delay, node, this.#timingChoices.luck.spread)
    alarm.due = time + duration
    if (!model.clock) return
    const { name, delay, outcome } = model.localStates.all[this.configuration[node]].timers[place]
    const left =
      known ?? model.clock.left(model.nodes[node], name, outcome ? delay : alarm.delay, outcome !== undefined)
    const [least, most] = [model.clock.ways.timeOf(left.earliest), model.clock.ways.timeOf(left.latest)]
    // If machines cannot read their clocks, drift only widens the range of each delay.
    const drift = model.times ? 0 : (this.#timingChoices.drifts[node] ?? 0)
    const preferred = drift > 0 ? least : drift < 0 && Number.isFinite(most) ? most : duration
    if (Number.isFinite(duration)) alarm.due = time + Math.min(most, Math.max(least, preferred))
    alarm.earliest = time + least
    alarm.latest = time + most
    alarm.span = most
    if (left.turn === undefined) alarm.turn = Number.NaN
  }
}
