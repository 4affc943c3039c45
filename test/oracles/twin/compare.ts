/** Compares how the product runs a machine with the judge: in a search, step by step, and in a simulation. */
import type { EventObject } from 'xstate'
import type { Protocol } from '../../../protocols/model/index.js'
import { ForgottenOrders, restartFor } from '../../../server/engine/confinement/index.js'
import type { Model } from '../../../server/engine/semantics/index.js'
import type { Happening } from './case.js'
import { type Agreed, attempt, type Difference, Found, Holding, isSameFault } from './holding.js'
import { Living, type Moment } from './judge.js'
import { modelOf, protocolOf, Searched, Stepped, settingOf, simulated } from './ours.js'
import { same } from './same.js'
import { machineOf } from './words.js'

/** A machine, its input and its events. */
export interface Run {
  readonly machine: object
  readonly input: unknown
  readonly script: readonly Happening[]
}

/** Limit on the number of moments of a simulation that are compared. */
const mostMoments = 8
/** Limit on the number of runs that are compared with a search. */
const mostRuns = 16

/**
 * Runs a machine in one way of the product, and compares it with the judge.
 *
 * @returns the first difference; `undefined` if there is none
 */
export function compare({ machine: config, input, script }: Run, way: Difference['way']): Difference | undefined {
  const machine = machineOf(config)
  const living = () => new Living(machine, input)
  const events = script.map(({ event }) => event)
  const inputs = events.filter((event, i) => !events.slice(0, i).some((other) => same(event, other))).slice(0, 2)
  const protocol = protocolOf(machine, input, inputs)
  try {
    if (way === 'search') new Searching(modelOf(protocol), inputs, living, way).run()
    else if (way === 'search in any order') searchInAnyOrder(protocol, inputs, living)
    else if (way === 'step') step(modelOf(protocol), script, living)
    else simulate(protocol, events, timesOf(script), living)
    return undefined
  } catch (error) {
    if (error instanceof Found) return error.difference
    throw error
  }
}

/**
 * Tries all short runs of inputs and of timers, which may fire at any time. The search must find every state of these
 * runs, and no other state.
 */
class Searching {
  /** Number of steps of each run. */
  #depth = 0
  readonly #reached = new Set([0])
  #runs = 0

  constructor(
    readonly model: Model,
    readonly inputs: readonly EventObject[],
    readonly living: () => Living,
    readonly way: Difference['way'],
  ) {}

  run(): void {
    const holding = new Holding(this.way)
    const judge = this.living()
    const start = holding.agree(
      () => judge.moment(),
      () => new Stepped(this.model).start(),
    )
    if (!start) return
    // If many actions are possible at once, the runs are shorter, to keep the test fast.
    this.#depth = [3, 3, 2][this.#choices(start).length] ?? 1
    const searched = new Searched(this.model, this.#depth)
    this.#follow(searched, { state: 0, path: [], at: start, holding, judge })
    if (searched.error || this.#runs > mostRuns || this.#reached.size === searched.states) return
    holding.fail('states', this.#reached.size, searched.states)
  }

  /** Tries all actions of a state, and of the states after it. */
  #follow(searched: Searched, { state, path, at, holding, judge: here }: Place): void {
    // A delayed event for another node may arrive after the machine has ended.
    if (path.length === this.#depth || (at.status !== 'active' && at.timers.length === 0)) return
    const choices = this.#choices(at)
    this.#runs += choices.length
    if (this.#runs > mostRuns) return
    const [successors, error] = attempt(() => searched.successors(state))
    const faults: unknown[] = []
    for (const [index, { what, isTimer, which, take }] of choices.entries()) {
      // The actor that reached this state takes the first action. For each other action, a new actor repeats the path.
      const judge = index === 0 ? here : this.#cameBy(path)
      const [right, fault] = attempt(() => take(judge))
      const after = holding.next(what)
      if (!successors) faults.push(fault)
      else after.faults(fault, undefined)
      if (!right || !successors) continue
      const found = successors.find((each) => each.isTimer === isTimer && each.which === which)
      // If the search has no successor for an action, the action must change nothing.
      const came = after.moments(right, found?.moment ?? searched.moment(state))
      const next = found?.state ?? state
      if (next < 0) continue
      this.#reached.add(next)
      this.#follow(searched, { state: next, path: [...path, take], at: came, holding: after, judge })
    }
    if (error && !faults.some((fault) => isSameFault(fault, error))) holding.fail('error', faults, error)
  }

  #cameBy(path: Place['path']): Living {
    const judge = this.living()
    judge.moment()
    for (const take of path) take(judge)
    return judge
  }

  #choices({ timers, places }: Agreed): readonly Choice[] {
    const given = this.inputs.map((event, which) => {
      return { what: event, isTimer: false, which, take: (judge: Living) => judge.give(event) }
    })
    const fired = timers.map((timer, place) => {
      const take = (judge: Living) => judge.fire(place)
      return { what: { timer }, isTimer: true, which: places[place], take }
    })
    return [...given, ...fired]
  }
}

interface Choice {
  readonly what: object
  readonly isTimer: boolean
  /** Index of the timer or input in the model. */
  readonly which: number
  readonly take: (judge: Living) => Moment
}

interface Place {
  readonly state: number
  /** Actions that lead to the state. */
  readonly path: readonly Choice['take'][]
  readonly at: Agreed
  readonly holding: Holding
  /** An actor in this state. */
  readonly judge: Living
}

/**
 * Searches as a check does: if a result depends on the order of some collection, the search starts again with that
 * order.
 */
function searchInAnyOrder(protocol: Protocol, inputs: readonly EventObject[], living: () => Living): void {
  const forgotten = new ForgottenOrders()
  for (;;) {
    try {
      new Searching(modelOf(protocol, forgotten), inputs, living, 'search in any order').run()
      return
    } catch (error) {
      const order = restartFor(error, 'order')
      if (!order) throw error
      // All orders are kept then, as in the other search.
      if (!order.moved) return
      forgotten.learn(order.moved)
    }
  }
}

/** One long run of messages, and of timers that may fire at any time. */
function step(model: Model, script: readonly Happening[], living: () => Living): void {
  const judge = living()
  const stepped = new Stepped(model)
  let holding = new Holding('step')
  let at = holding.agree(
    () => judge.moment(),
    () => stepped.start(),
  )
  for (const { after = 0, event } of script) {
    if (at && after > 0 && at.timers.length > 0) {
      const place = after % at.timers.length
      const own = at.places[place]
      holding = holding.next({ timer: at.timers[place] })
      at = holding.agree(
        () => judge.fire(place),
        () => stepped.fire(own),
      )
    }
    if (!at) return
    const message = { ...event, from: 'p1' }
    holding = holding.next(message)
    at = holding.agree(
      () => judge.give(message),
      () => stepped.give(event),
    )
  }
}

/** Runs the script in virtual time, and then the remaining timers. */
function simulate(
  protocol: Protocol,
  events: readonly EventObject[],
  times: readonly number[],
  living: () => Living,
): void {
  const right: Moment[] = []
  const [, fault] = attempt(() => {
    const judge = living()
    judge.moment()
    for (const [index, event] of events.entries()) {
      judge.passTo(times[index], right, mostMoments)
      if (right.length >= mostMoments) return
      right.push({ at: times[index], ...judge.give(event) })
    }
    judge.passTo(Number.MAX_SAFE_INTEGER, right, mostMoments)
  })
  const { moments, error } = simulated(settingOf(protocol, events, times), right.length + (fault ? 1 : 0))
  let holding = new Holding('simulation')
  for (const [index, moment] of right.entries()) {
    holding = holding.next({ at: moment.at })
    if (index < moments.length) holding.moments(moment, moments[index])
    else holding.fail('moment', moment, error)
  }
  holding.faults(fault, error)
}

/**
 * Time of each event, in milliseconds after the start. No timer is due at the same time, because delays are multiples
 * of 100 and the events are not.
 */
function timesOf(script: readonly Happening[]): number[] {
  let hundreds = 0
  return script.map(({ after = 0 }, index) => 100 * (hundreds += after) + index + 1)
}
