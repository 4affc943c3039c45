/** Runs the same machine in the product: step by step, in a search, and in a simulation. */

import { type AnyStateMachine, createMachine, type EventObject } from 'xstate'
import { type Protocol, protocol, traceDriven, workload } from '../../../protocols/model/index.js'
import { isEndlessStep } from '../../../protocols/model/roles/failedNodes.js'
import { type ForgottenOrders, isSkipped, pure } from '../../../server/engine/confinement/index.js'
import { directSearch } from '../../../server/engine/search/assemble.js'
import type { Search } from '../../../server/engine/search/search.js'
import { ActionKind, Model, type Step } from '../../../server/engine/semantics/index.js'
import { Run } from '../../../server/tools/simulator/run/run.js'
import { toMillis } from '../../../server/tools/simulator/run/time.js'
import { type Options, Setting } from '../../../server/tools/simulator/setting.js'
import { attempt } from './holding.js'
import type { Moment, Pending } from './judge.js'

/** Parts that the protocols of all machines share. */
const listening = protocol({
  name: 'twin',
  nodes: { m: { machine: createMachine({}) }, p: { machine: createMachine({}), count: 2 } },
  // A message to a node whose machine does not run disappears.
  faults: { byzantine: { nodes: ['p'], messages: [] } },
})

/**
 * A protocol with the machine as `m1`, and with `p1` and `p2`, which only receive events.
 *
 * @param inputs events that may happen at any time in a search
 */
export const protocolOf = (machine: AnyStateMachine, input: unknown, inputs: readonly EventObject[]): Protocol =>
  ({
    ...listening,
    nodes: { ...listening.nodes, m: { machine, input: () => input } },
    inputs: { m: inputs.map((event) => ({ event, max: 'unbounded' })) },
  }) as unknown as Protocol

export const modelOf = (twin: Protocol, forgotten?: ForgottenOrders): Model =>
  runningOnce(new Model(twin, undefined, forgotten))

/**
 * The product runs some steps twice, to find machines with a hidden state. Here it rarely does, to keep the test fast.
 */
function runningOnce(model: Model): Model {
  model.localStates.runs.twice = 0
  return model
}

/**
 * Setting of a simulation.
 *
 * @param events events that the machine receives
 * @param times time of each event, in milliseconds
 */
export function settingOf(twin: Protocol, events: readonly EventObject[], times: readonly number[]): Setting {
  const event = ({ number }: { number: number }) => events[number]
  const options = { duration: 1e6, workload: workload.open({ to: 'm', arrivals: traceDriven(times), event }) }
  const setting = new Setting(twin, options as unknown as Options)
  runningOnce(setting.memory.model)
  return setting
}

function momentOf(
  { localStates, envelopes, nodes }: Model,
  { next, observed, sent }: Pick<Step, 'next' | 'observed' | 'sent'>,
): Moment {
  const { snapshot, timers } = localStates.all[next]
  const { value, context, status, output, error } = snapshot!
  if (isEndlessStep(error)) throw error
  const sendings = sent.map((envelope) => {
    const { to, sent: event } = envelopes.all[envelope]
    return { to: nodes[to].id, event }
  })
  // An action without an implementation does nothing in XState, and is recorded here.
  const emitted = observed.filter((event) => !isSkipped(event))
  return { value, context, status, output, emitted, sent: sendings, timers: timers as readonly Pending[] }
}

/** Takes single steps of the machine. */
export class Stepped {
  #local = -1

  constructor(readonly model: Model) {}

  start(): Moment {
    return this.#took(() => this.model.localStates.initial(0))
  }

  give(event: EventObject): Moment {
    const { localStates, envelopes } = this.model
    return this.#took(() => localStates.onMessage(this.#local, envelopes.intern(1, 0, event)))
  }

  fire(timer: number): Moment {
    return this.#took(() => this.model.localStates.onTimer(this.#local, timer))
  }

  #took(take: () => Step): Moment {
    // The real actor runs the same closures between two steps, so no write is undone, as in a real program.
    const step = pure(take, true)
    this.#local = step.next
    return momentOf(this.model, step)
  }
}

/** A successor of a state. */
export interface Successor {
  readonly isTimer: boolean
  /** Index of the timer or input. */
  readonly which: number
  /** -1 if the search has not reached the state. */
  readonly state: number
  readonly moment: Moment
}

/** States that a search of the machine reaches. */
export class Searched {
  /** Error of the machine, if it fails in some state. */
  readonly error: unknown
  readonly #search: Search

  /** @param depth limit on the levels of states */
  constructor(
    readonly model: Model,
    depth: number,
  ) {
    this.#search = directSearch(model, { depth, complete: true })
    this.error =
      attempt(() => this.#search.run(() => 0, 1))[1] ??
      model.localStates.all.map(({ snapshot }) => snapshot?.error).find(isEndlessStep)
  }

  /** Number of states. */
  get states(): number {
    return this.#search.states.size
  }

  /** Moment of a state, as if the machine had just reached it. */
  moment(state: number): Moment {
    this.#search.load(state)
    const next = this.#search.successors.configuration[0]
    return momentOf(this.model, { next, observed: [], sent: [] })
  }

  /** @throws the error of the machine, if one of its events or timers fails */
  successors(state: number): readonly Successor[] {
    const found: Successor[] = []
    const search = this.#search
    search.load(state)
    const { timers } = this.model.localStates.all[search.successors.configuration[0]]
    // As in a check. Otherwise `structuredClone` is the real one, which refuses the proxies that notice writes.
    pure(() =>
      search.successors.expand({
        successor: (kind, _, which, step) => {
          const isTimer = kind === ActionKind.timer
          const successor = { isTimer, state: search.find(), moment: momentOf(this.model, step as Step) }
          // Equal timers have one successor, which stands for all of them.
          const places = isTimer ? [...timers.keys()].filter((place) => timers[place] === timers[which]) : [which]
          for (const which of places) found.push({ ...successor, which })
          return true
        },
      }),
    )
    return found
  }
}

/** A run that records the moment of each step of the machine. */
class RecordingRun extends Run {
  readonly moments: Moment[] = []

  override give(node: number, event: EventObject): boolean {
    return super.give(node, event) || this.#record(undefined)
  }

  protected override takeStep(...[node, step, ...rest]: Parameters<Run['apply']>): void {
    super.takeStep(node, step, ...rest)
    if (node === 0) this.#record(step)
  }

  #record(step: Step | undefined): true {
    const { model } = this.memory
    const came = step ?? { next: this.state[0], observed: [], sent: [] }
    this.moments.push({ at: toMillis(this.now), ...momentOf(model, came) })
    return true
  }
}

/** First moments of a simulation, at least `count` if there are as many, and the error that ended it. */
export function simulated(
  setting: Setting,
  count: number,
): { readonly moments: readonly Moment[]; readonly error: unknown } {
  let run: RecordingRun | undefined
  try {
    // As in a simulation, which also replaces `structuredClone`.
    return pure(() => {
      run = new RecordingRun(setting, 1, false)
      while (run.moments.length < count && !run.advance(1));
      return { moments: run.moments, error: undefined }
    })
  } catch (error) {
    return { moments: run?.moments ?? [], error }
  }
}
