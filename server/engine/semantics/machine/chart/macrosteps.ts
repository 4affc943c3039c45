/**
 * Takes macrosteps from a compiled chart, in the place of a machine's `transition`. Only the user's functions run. The
 * common actions have shortcuts, and any other one runs as it does in XState.
 */
import {
  type AnyActorScope,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  assign,
  cancel,
  type EventObject,
  enqueueActions,
  raise,
  stopChild,
} from 'xstate'
import { type Args, evaluated } from '../../../../../protocols/model/actions/action.js'
import { letterOf, type Outbox } from '../../../../../protocols/model/actions/letters.js'
import { type NodeId, send } from '../../../../../protocols/model/index.js'
import { memoize } from '../../../code/syntax.js'
import { running } from '../../../confinement/values/running.js'
import type { Effect, NodeSystem } from '../../actors/system.js'
import { checkDelay } from '../delays.js'
import { withData } from '../snapshots.js'
import { type Asker, Chart, type Configuration, isCompilable, type Microstep } from './chart.js'
import { type Collect, Collector } from './collector.js'
import { isGuardTrue } from './guards.js'

/** The node that takes a macrostep. */
export interface Host {
  readonly scope: AnyActorScope
  readonly system: NodeSystem
  /** Effects wait until the macrostep is over. */
  defer(effect: Effect): void
}

/** A built-in action of XState, or a plain function, which has none of these fields. */
interface Action {
  readonly name: string
  readonly type: string
  readonly resolve?: Resolve
  execute?(scope: AnyActorScope, params: unknown): void
  readonly assignment: Record<string, unknown> | ((args: object, params: unknown) => object)
  readonly collect: Collect
  readonly sendId: unknown
}

interface Resolve {
  (...args: unknown[]): [snapshot: AnyMachineSnapshot, params?: unknown, actions?: readonly unknown[]]
  /** See `noting`. */
  readonly noted?: { readonly name: string; readonly resolve: Resolve }
}

const resolveOf = (action: unknown) => (action as Action).resolve
const [assigning, enqueuing] = [assign({}), enqueueActions(() => {})].map(resolveOf)
const [raising, cancelling] = [raise({ type: '' }), cancel('')].map(resolveOf)

export class Macrosteps implements Asker, Outbox {
  /** Compiling a machine costs about as much as this many steps of XState. Tests change it. */
  static compilesAfter = 50
  readonly #isCompilable: boolean
  #stepsOfXState = 0
  #chart: Chart | undefined
  readonly #collectors: Collector[] = []
  #depth = 0
  #host!: Host
  #configuration!: Configuration
  /** With the latest context, but with the states from before the running microstep. */
  #snapshot!: AnyMachineSnapshot
  #event!: EventObject
  readonly #extra = { internalQueue: [] as EventObject[], deferredActorIds: undefined }

  /** @param machine result of `prepareMachine` */
  constructor(readonly machine: AnyStateMachine) {
    this.#isCompilable = isCompilable(machine)
  }

  /** Is the step on an event compiled? If not, XState has to take it. */
  serves({ status }: AnyMachineSnapshot, { type }: EventObject): boolean {
    if (!this.#chart) {
      if (!this.#isCompilable || this.#stepsOfXState++ < Macrosteps.compilesAfter) return false
      this.#chart = new Chart(this.machine)
    }
    return status === 'active' && type !== '*' && (!type.startsWith('xstate.') || type.startsWith('xstate.after.'))
  }

  /** Like `snapshot.can(event)`. */
  can(snapshot: AnyMachineSnapshot, event: EventObject): boolean {
    return this.#first(snapshot, event).isHandled
  }

  /** Does the event select a transition, be it one that does nothing? */
  selects(snapshot: AnyMachineSnapshot, event: EventObject): boolean {
    return this.#first(snapshot, event).transitions.length > 0
  }

  /** Like `machine.transition`. */
  take(host: Host, snapshot: AnyMachineSnapshot, event: EventObject): AnyMachineSnapshot {
    const chart = this.#chart!
    const extra = this.#extra
    const limit = this.machine.options.maxIterations as number
    if (extra.internalQueue.length > 0) extra.internalQueue = []
    this.#host = host
    this.#depth = 0
    this.#perform(this.#first(snapshot, event))
    for (let count = 1, triesAlways = true; this.#snapshot.status === 'active'; count++) {
      if (count > limit) throw new Error('Infinite loop detected')
      const eventless = triesAlways ? chart.always(this.#configuration, this) : undefined
      if (eventless && eventless.transitions.length > 0) {
        // XState does not try them again after one that has made no new snapshot.
        const before = this.#snapshot
        this.#perform(eventless)
        triesAlways = this.#snapshot !== before
      } else if (extra.internalQueue.length > 0) {
        this.#event = extra.internalQueue.shift()!
        this.#perform(chart.on(this.#configuration, this.#event.type, this))
        triesAlways = true
      } else return this.#snapshot
    }
    const last = this.#snapshot
    for (const child of Object.values(last.children)) this.#run(stopChild(child as never))
    return last
  }

  holds(guard: unknown): boolean {
    return isGuardTrue(guard, this.#snapshot, this.#event)
  }

  send(to: NodeId, event: EventObject): void {
    // XState gives an event of this type another one.
    if (this.#host.system.isPeer(to) && event.type !== 'xstate.error') this.#host.defer({ kind: 'send', to, event })
    else this.#runBuiltin(send(to, event) as unknown as Action, this.#args, undefined)
  }

  emit(event: EventObject): void {
    this.#host.defer({ kind: 'emit', event })
  }

  receivers(name: string, find: (args: Args, name: string) => readonly NodeId[]): readonly NodeId[] {
    const { system } = this.#host
    return system.knownReceivers(name) ?? system.noteReceivers(name, find(this.#args, name))
  }

  #first(snapshot: AnyMachineSnapshot, event: EventObject): Microstep {
    const chart = this.#chart!
    this.#snapshot = snapshot
    this.#event = event
    const latest = this.#configuration?.snapshot
    if (latest?._nodes !== snapshot._nodes || latest.historyValue !== snapshot.historyValue)
      this.#configuration = chart.configurationOf(snapshot)
    return chart.on(this.#configuration, event.type, this)
  }

  #perform({ actions, to, moves, transitions, isHandled }: Microstep): void {
    for (let at = 0; at < actions.length; at++) this.#run(actions[at])
    if (moves) this.#snapshot = withData(to.snapshot, this.#snapshot.context, this.#snapshot.children)
    this.#configuration = to
    this.#host.system.tookMicrostep(this.#snapshot, transitions, isHandled)
  }

  get #args(): Args {
    const { self, system } = this.#host.scope
    return { context: this.#snapshot.context, event: this.#event, self, system } as Args
  }

  /** @param given a function, a name, or a name with parameters */
  #run(given: unknown): void {
    const args = this.#args
    let action = given as Action | undefined
    let name: string | undefined
    let params: unknown
    if (typeof given !== 'function') {
      const named = given as { type: string; params?: unknown }
      name = typeof given === 'string' ? given : named.type
      action = this.machine.implementations.actions[name] as Action | undefined
      if (typeof given !== 'string') params = evaluatedParams(named.params, args)
    }
    if (action?.resolve) this.#runResolvable(action, args, params)
    else {
      const type = typeof given === 'function' ? given.name || '(anonymous)' : name
      this.#host.scope.actionExecutor({ type, info: args, params, exec: action } as never)
    }
  }

  #runResolvable(action: Action, args: Args, params: unknown): void {
    const { resolve } = action
    if (resolve === enqueuing) this.#enqueue(action.collect, args, params)
    else if (resolve === raising) this.#raise(action, args, params)
    else if (resolve === cancelling) this.#host.defer({ kind: 'cancel', id: evaluated(action.sendId, args, params) })
    else if ((resolve!.noted?.resolve ?? resolve) === assigning && args.context) this.#assign(action, args, params)
    else {
      const letter = letterOf(action)
      if (letter) letter(this, args, params)
      else this.#runBuiltin(action, args, params)
    }
  }

  #assign({ assignment, resolve }: Action, { context, event, self, system }: Args, params: unknown): void {
    if (resolve!.noted) running.actions.push(resolve!.noted.name)
    const args = { context, event, spawn: this.#spawn, self, system }
    let update: Record<string, unknown> = {}
    if (typeof assignment === 'function') update = assignment(args, params) as typeof update
    else for (const key of Object.keys(assignment)) update[key] = evaluated(assignment[key], args as never, params)
    const snapshot = this.#snapshot
    this.#snapshot = withData(snapshot, Object.assign({}, context, update), snapshot.children)
  }

  /** Only XState's own `assign` has a real `spawn`. */
  readonly #spawn = (...given: unknown[]): unknown => {
    let child: unknown
    const spawning = assign(({ spawn }) => {
      child = (spawn as (...args: unknown[]) => unknown)(...given)
      return {}
    })
    this.#runBuiltin(spawning as unknown as Action, this.#args, undefined)
    return child
  }

  #enqueue(collect: Collect, args: Args, params: unknown): void {
    const collector = (this.#collectors[this.#depth++] ??= new Collector())
    const actions = collector.collect(collect, this.#snapshot, args, params)
    for (let at = 0; at < actions.length; at++) this.#run(actions[at])
    this.#depth--
  }

  #raise(action: Action, args: Args, params: unknown): void {
    const resolved = action.resolve!(this.#host.scope, this.#snapshot, args, params, action, this.#extra)[1]
    const { event, delay, id } = resolved as { event: EventObject; delay: unknown; id: unknown }
    checkDelay(this.machine, { event, delay })
    if (typeof delay === 'number') this.#host.defer({ kind: 'timer', id, event, delay })
  }

  #runBuiltin(action: Action, args: Args, given: unknown): void {
    const { scope } = this.#host
    const [snapshot, params, more = []] = action.resolve!(scope, this.#snapshot, args, given, action, this.#extra)
    this.#snapshot = snapshot
    if (action.execute) {
      // Older versions of XState misspell two of the types.
      const type = action.type.replace(/^x?snapshot\./, 'xstate.')
      scope.actionExecutor({ type, info: args, params, exec: action.execute.bind(null, scope, params) } as never)
    }
    for (const each of more) this.#run(each)
  }
}

const evaluatedParams = (params: unknown, { context, event }: Args): unknown =>
  typeof params === 'function' ? params({ context, event }) : params

/** All nodes of a role share them. */
export const macrostepsOf: (machine: AnyStateMachine) => Macrosteps = memoize((machine) => new Macrosteps(machine))
