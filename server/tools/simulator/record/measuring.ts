/** Creates the meter of a run, and takes its samples. */

import type { AnyStateMachine } from 'xstate'
import { measuredBy } from '../../../../protocols/model/index.js'
import { stateText } from '../../../common/wording/values.js'
import { memoize } from '../../../engine/code/syntax.js'
import { actionsOf } from '../../../engine/confinement/index.js'
import { Meter } from '../metrics/meter.js'
import type { Traffic } from '../run/traffic.js'
import type { World } from '../run/world.js'
import type { Film } from './film.js'

/** Meter of a run; `undefined` if nothing is to be measured. @param overTime whether time series are wanted */
export function meterOf(run: World & { readonly traffic: Traffic }, overTime: boolean): Meter | undefined {
  const { setting, traffic, memory } = run
  const { metrics = true } = setting.options
  if (metrics === false || (metrics !== true && metrics.length === 0)) return undefined
  const { nodes } = memory.model
  const counters = [...new Set(nodes.flatMap(({ stepper }) => countersOf(stepper.machine)))]
  const services = traffic.stations
  const chosen = metrics === true ? undefined : metrics
  const underWay = traffic.flights
  const { types } = memory
  const { warmUp, loadEnd } = setting
  return new Meter(run, { nodes, services, counters, warmUp, loadEnd, underWay, types, chosen, overTime })
}

/** A shorter interval between the samples at the beginning of a run. Times are in microseconds. */
export interface FineSampling {
  readonly every: number
  readonly until: number
}

export class Samples {
  /** Times of the next sample, and of the ends of the warm-up and of the workloads. */
  #sample: number
  #warm: number
  #loadEnd: number

  constructor(
    readonly run: World & { readonly meter: Meter | undefined },
    overTime: boolean,
    readonly fine?: FineSampling,
  ) {
    const { meter, setting } = run
    this.#loadEnd = setting.loadEnd
    this.#sample = meter && overTime ? this.#after(0) : Number.POSITIVE_INFINITY
    this.#warm = meter && setting.warmUp > 0 ? setting.warmUp : Number.POSITIVE_INFINITY
  }

  /** Takes all samples that are due up to a time. */
  upTo(time: number): void {
    while (this.#warm <= time || this.#sample <= time) {
      if (this.#warm <= this.#sample) {
        this.run.meter?.begin(this.#warm)
        this.#warm = Number.POSITIVE_INFINITY
      } else {
        this.run.meter?.sample(this.#sample)
        this.#sample = this.#after(this.#sample)
      }
    }
    if (time <= this.#loadEnd) return
    this.run.meter?.loadedUntil(this.#loadEnd)
    this.#loadEnd = Number.POSITIVE_INFINITY
  }

  /** Time of the sample that follows one. */
  #after(time: number): number {
    const { sample } = this.run.setting
    return this.fine && time < this.fine.until ? time + this.fine.every : time - (time % sample) + sample
  }
}

/**
 * Names of the counters that a machine declares with `measure('counter', name)`. They start at 0.
 * Those inside `enqueueActions` are missing, because they are known only when they run.
 */
const countersOf = memoize((machine: AnyStateMachine): readonly string[] => {
  const actions = [...Object.values(machine.implementations.actions ?? {}), ...actionsOf(machine)]
  return actions.map(measuredBy).flatMap((each) => (each?.metric === 'counter' ? each.name : []))
})

// Reports the names of the nodes' states to a run's metrics (`Meter`) and its playback recorder (`Film`).

/** The part of `Run` needed to report state changes for metrics and playback. */
interface WatchedWorld extends World {
  readonly meter: Meter | undefined
  readonly film: Film | undefined
}

/** Creates the reporter of a run's state changes; `undefined` if neither metrics nor playback need them. */
export function stateNamesOf(run: WatchedWorld): StateNames | undefined {
  const { meter, film } = run
  return meter && (film || meter.chosen.has('states')) ? new StateNames(run, meter, film) : undefined
}

export class StateNames {
  /** Maps the id of a `LocalShape` to the meter's id of the state's name. */
  #numbers: number[] = []

  constructor(
    readonly run: World,
    readonly meter: Meter,
    readonly film: Film | undefined,
  ) {}

  /** Reports that a node has entered a local state. */
  entered(node: number, local: number): void {
    const { meter, run } = this
    const { shape, chart, isAbsent } = run.memory.model.localStates.all[local]
    const name = chart ? (this.#numbers[shape.number] ??= meter.numberOf(stateText(chart.value) || 'running')) : -1
    meter.stays?.entered(node, isAbsent ? -1 : name < 0 ? meter.numberOf('down') : name, run.now)
    this.film?.moved(node, name < 0 ? meter.numberOf(isAbsent ? 'absent' : 'down') : name)
  }

  /** Switches to a renewed step cache, in which each `LocalShape` has a new id. */
  renew(): void {
    this.#numbers = []
  }
}
