/**
 * A simulated run that a reader steers. It is a function of its seed and its interventions, so the `Run` here is only
 * a cache: it goes on where it can, and begins again for an earlier moment or other interventions. It never gets ahead
 * of the view, so an intervention costs the same however long the run is.
 */
import type { Protocol, TimedFault } from '../../../../protocols/model/index.js'
import type { Frame } from '../../../common/report/simulation/frame.js'
import type { Intervention, LiveMoment, LiveRequests } from '../../../common/report/simulation/playback.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import type { JsonValue } from '../../../common/util/json.js'
import { fromJson, toJson } from '../../../common/util/json.js'
import { inTask, now, pure } from '../../../engine/confinement/index.js'
import { walkOf } from '../../explorer/index.js'
import { widened } from '../../replay/index.js'
import { Run } from '../run/run.js'
import { toMicros, toMillis } from '../run/time.js'
import { asIntervention, type Options, Setting } from '../setting.js'
import { simulate } from '../simulate.js'
import { validateSimulation } from '../validation.js'
import { writtenOf } from './events.js'
import { excessesOf } from './excesses.js'
import { Frames } from './frames.js'

/** A hundred days, in milliseconds. A clock can show little more. */
const endless = 100 * 24 * 60 * 60 * 1000
/** Real time after which a request is answered with the frame that the run has reached, so that the kernel stays free. */
const sliceMs = 200
/** Steps for shrinking a violation while the reader waits. */
const shrink = 200_000
/** Maximum length of a run that the checker continues. A longer one keeps only that many actions and its latest. */
const maxRecorded = 1000

export class LiveRun {
  #setting: Setting | undefined
  #frames: Frames | undefined
  #run: Run | undefined
  /** The interventions that the run knows, as JSON. */
  #known = ''

  /**
   * @param options result of `mergedOptions`, including `added`
   * @param added the options that the call does not have, but that a repetition needs
   */
  constructor(
    readonly protocol: Protocol,
    readonly options: Options,
    readonly added: Options,
  ) {}

  get frames(): Frames {
    this.#frames ??= new Frames(this.#runAt({ at: 0, interventions: [] }).memory.model.nodes)
    return this.#frames
  }

  show({ known, ...moment }: LiveRequests['show']['asked']): Frame {
    return this.#guarded((frames) => {
      const run = this.#runAt(moment)
      advance(run, toMicros(moment.at), known, now() + sliceMs)
      return frameOf(frames, run, moment)
    })
  }

  /** An intervention gets a microsecond of its own, so that no order of simultaneous events can differ in a repetition. */
  intervene({
    at,
    interventions: all,
    fault,
  }: LiveRequests['intervene']['asked']): LiveRequests['intervene']['answer'] {
    const before = { at, interventions: all.filter((each) => toMicros(each.at) <= toMicros(at)) }
    return this.#guarded((frames) => {
      let run = this.#runAt(before)
      let time = toMicros(at)
      do advance(run, time++)
      while (run.next === time)
      const added = { at: toMillis(time), ...fault } as Intervention
      const after = { at: added.at, interventions: [...before.interventions, added] }
      validateSimulation(this.protocol, { interventions: faultsOf([added]) })
      if (run.ended) run = this.#runAt(after)
      else run.script.add(asIntervention(faultsOf([added])[0]), run.setting.recorded.length)
      this.#known = JSON.stringify(after.interventions)
      advance(run, time - 1)
      const { count } = run.log
      const { length } = run.timeline
      advance(run, time)
      const hasEffect =
        added.fault === 'input' ? run.log.count > count || hasQueue(run, added.node) : run.timeline.length > length
      if (hasEffect) return { ...after, frame: frameOf(frames, run, after), hasEffect }
      const kept = { at: after.at, interventions: all }
      run = this.#runAt(kept)
      advance(run, time)
      return { ...kept, frame: frameOf(frames, run, kept), hasEffect }
    })
  }

  /** The options with which `simulate` repeats the run up to a moment, apart from those of the call. */
  keep({ at, interventions }: LiveMoment): { readonly [name: string]: JsonValue } {
    const until = Math.max(toMillis(toMicros(at)), toMillis(1))
    const violated = this.#guarded(() => {
      const run = this.#runAt({ at: until, interventions })
      advance(run, toMicros(until))
      return run.violations.map(({ property }) => [property, 'violated'])
    })
    return {
      ...(toJson(this.added) as object),
      until,
      ...((violated.length > 0 || this.options.expect) && { expect: Object.fromEntries(violated) }),
      ...(violated.length > 0 && { stop: false, shrink: 0, shortest: 0 }),
      interventions: interventions.filter((each) => each.at <= until),
    }
  }

  /** A short run with the same violation, as a simulation shows it. */
  async explain({ at, interventions, property }: LiveRequests['explain']['asked']): Promise<Trace | undefined> {
    const repeated = { until: Math.max(at, toMillis(1)), interventions: faultsOf(interventions), stop: false }
    const quickly = { metrics: false, threads: 1, cluster: false, shortest: 0, shrink }
    const { properties } = await simulate(this.protocol, { ...this.options, ...repeated, ...quickly } as never)
    return properties[property]?.causes[0]?.trace
  }

  /**
   * The run as steps of a protocol: the declared one, or one that also allows what the reader has done.
   * @throws Error if the run is too long
   */
  async trace(moment: LiveMoment): Promise<{ protocol: Protocol; trace: Trace }> {
    const from = this.#guarded(() => {
      const run = this.#runAt(moment)
      advance(run, toMicros(moment.at))
      const actions = run.log.recorded!
      if (actions.length > maxRecorded) throw new Error('This run is too long for a hint. Drag the slider back.')
      return actions.flatMap((action) => writtenOf(run, action) ?? [])
    })
    const takenBy = async (protocol: Protocol) => {
      const walk = await walkOf(protocol, { from })
      return { protocol, trace: await inTask(() => walk.trace()) }
    }
    // Under the declared name, later walks would take this protocol, and get hints that no check covers.
    const name = `${this.protocol.name}, with your interventions`
    return takenBy(this.protocol)
      .catch(() => takenBy({ ...widened(this.protocol, from, false), name }))
      .catch(() => takenBy({ ...widened(this.protocol, from, true), name }))
  }

  /** The same run with a cache of its own. */
  copy(): LiveRun {
    return new LiveRun(this.protocol, this.options, this.added)
  }

  /** Frees the memory of the run. The next request begins it again. */
  rest(): void {
    this.#run = this.#setting = undefined
  }

  #guarded<T>(work: (frames: Frames) => T): T {
    try {
      return pure(() => work(this.frames))
    } catch (error) {
      // A step has ended in the middle.
      this.rest()
      throw error
    }
  }

  /** A run with these interventions that is not yet past the moment. */
  #runAt({ at, interventions }: LiveMoment): Run {
    const known = JSON.stringify(interventions)
    if (this.#run && known === this.#known && this.#run.now <= toMicros(at)) return this.#run
    const options = { ...this.options, until: endless, interventions: faultsOf(interventions) }
    this.#setting = new Setting(this.protocol, options, this.#setting)
    this.#run = new Run(this.#setting, options.seed ?? 1, false, { isPaced: true, isWatched: true, recorded: [] })
    this.#known = known
    return this.#run
  }
}

const faultsOf = (all: readonly Intervention[]): TimedFault[] => all.map((each) => fromJson(each) as TimedFault)

/** An input that has to wait for its node may still be taken. */
const hasQueue = ({ traffic, memory }: Run, id: JsonValue): boolean =>
  traffic.stations[memory.model.nodes.findIndex((node) => node.id === id)].takesTime

function frameOf(frames: Frames, run: Run, { interventions }: LiveMoment): Frame {
  const done = faultsOf(interventions.filter(({ at }) => toMicros(at) <= run.now))
  return { ...frames.of(run), excesses: excessesOf(run, done) }
}

/**
 * @param to in microseconds
 * @param known it stops at a violation beyond this number, after the other events of that microsecond
 * @param deadline real time at which it stops
 */
function advance(run: Run, to: number, known = Number.POSITIVE_INFINITY, deadline = Number.POSITIVE_INFINITY): void {
  for (let count = 1; !run.ended && (count % 16 > 0 || now() < deadline); count++) {
    if (run.inputs.giveUnblocked()) continue
    if (run.next === Number.POSITIVE_INFINITY) run.finish()
    else if (run.next > Math.min(to, run.violations[known]?.at ?? to)) return
    else run.advance(1)
    run.log.recorded!.splice(maxRecorded, run.log.recorded!.length - maxRecorded - 1)
  }
}
