/**
 * The code path of a step: the user's guards and actions that XState runs, in order. XState itself reads nothing of
 * contexts and events but the event's type. So if all guards return the same values for another context and event, the
 * step takes the same code path. To find its result, it is enough to run these functions again.
 *
 * A code path is known only for steps on a single event, with guards and actions of a few kinds.
 */

import type { AnyActorScope, AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { defer, unwind } from '../../../../../protocols/model/cleanups.js'
import { memoize } from '../../../code/syntax.js'
import { stateNodes, transitionsOf } from '../../../confinement/effects/stateNodes.js'
import type { Sending } from '../../actors/system.js'
import { checkDelay } from '../delays.js'
import type { LocalStepper } from '../localStep.js'
import { adaptToVersion } from '../olderXState.js'

/** Result of replaying a step's guard and action calls: the new context, and the step's effects. */
export interface End {
  readonly context: object
  readonly sent: readonly Sending[]
  readonly observed: readonly EventObject[]
  /** The context at the last `sync()`, if there is one. */
  readonly synced?: object | undefined
}

interface Guarded {
  readonly guard: (args: object, params: undefined) => unknown
  readonly result: boolean
}

/** A built-in XState action, such as the result of `assign(...)`. */
interface Builtin {
  readonly type: string
  readonly assignment?: unknown
  resolve(...args: unknown[]): [snapshot: unknown, params: unknown, actions?: readonly unknown[]]
  execute?(scope: AnyActorScope, params: unknown): void
}

interface SendTo {
  readonly to: unknown
  readonly event: unknown
  readonly delay: unknown
  readonly id: unknown
}

interface Acting {
  readonly action: Builtin | ((info: object, params: undefined) => unknown)
  /** Snapshot in which the action ran. Following the code path replaces its context. */
  readonly snapshot: AnyMachineSnapshot | undefined
  /** The timers that the action sets and cancels through `enqueue`, as a text; see {@link withEnqueuedTimers}. */
  readonly enqueued?: { timers?: string }
}

export type CodePath = readonly (Guarded | Acting)[]

const enqueuing = 'xstate.enqueueActions'

/** Kinds of actions whose effects depend on nothing but the user's functions. */
const timeless = ['xstate.assign', 'xstate.emit', 'xstate.sendTo', 'xstate.log', enqueuing]
const kinds = { timeless: new Set(timeless), timed: new Set([...timeless, 'xstate.raise', 'xstate.cancel']) }

/** The `type` of a built-in XState action; `undefined` for a guard or a plain function. */
const typeOf = (step: Guarded | Acting) => ('action' in step && 'resolve' in step.action ? step.action.type : undefined)

/**
 * The calls to replay for a code path: all but the actions that always set or cancel the same timer.
 *
 * @returns `undefined` if timers of the code path depend on the context or the event
 */
export function userCallsOf(codePath: CodePath): CodePath | undefined {
  const isCall = (step: Guarded | Acting) => typeOf(step) === undefined || kinds.timeless.has(typeOf(step)!)
  return codePath.every((step) => isCall(step) || isConstant(step as Acting)) ? codePath.filter(isCall) : undefined
}

/**
 * Lets the calls enqueue actions on timers. These are not run, but must be those of the first replay, which has to be
 * that of the recorded step.
 */
export const withEnqueuedTimers = (userCalls: CodePath): CodePath =>
  userCalls.map((each) => ('action' in each && typeOf(each) === enqueuing ? { ...each, enqueued: {} } : each))

/** Describes an action that cancels a timer, or sets one whose event has no payload; `undefined` for all others. */
function timerText(acting: Acting): string | undefined {
  if (!isConstant(acting)) return undefined
  const { event, delay, id, sendId } = acting.action as {
    event?: EventObject
    delay?: unknown
    id?: unknown
    sendId?: string
  }
  return event && Reflect.ownKeys(event).length > 1 ? undefined : JSON.stringify([sendId, id, delay, event?.type])
}

/** Does the action set or cancel the same timer whenever it runs? */
function isConstant({ action, snapshot }: Acting): boolean {
  const { type, event, delay, sendId } = action as unknown as { [key: string]: unknown }
  if (type === 'xstate.cancel') return typeof sendId === 'string'
  const delays = (snapshot?.machine.implementations.delays ?? {}) as Record<string, unknown>
  const isNumber = typeof (typeof delay === 'string' ? delays[delay] : delay) === 'number'
  return type === 'xstate.raise' && typeof event === 'object' && isNumber
}

/** Records code paths of the steps of one machine. */
class CodePathRecorder {
  /** Copy of the machine whose guards and actions record their calls. */
  readonly #machine: AnyStateMachine
  /** True if a code path determines the whole step: the machine has no history states and no output functions. */
  readonly #isKnown: boolean
  #event: EventObject | undefined
  #codePath: (Guarded | Acting)[] | undefined

  /** @param machine machine from `prepareMachine` */
  constructor(machine: AnyStateMachine) {
    const { config, implementations } = machine
    const StateMachine = machine.constructor as new (config: object, implementations: object) => AnyStateMachine
    this.#machine = new StateMachine(config, implementations)
    const nodes = stateNodes(this.#machine.root)
    this.#isKnown = nodes.every(({ type, output }) => type !== 'history' && typeof output !== 'function')
    for (const node of nodes) {
      if (node.type === 'compound') {
        node.initial.actions = node.initial.actions.map((action) => this.#notingAction(action)) as never
      }
      node.entry = node.entry.map((action) => this.#notingAction(action)) as never
      node.exit = node.exit.map((action) => this.#notingAction(action)) as never
      for (const transition of transitionsOf(node)) {
        transition.actions = transition.actions.map((action) => this.#notingAction(action)) as never
        if (transition.guard !== undefined) transition.guard = this.#notingGuard(transition.guard) as never
      }
    }
    adaptToVersion(this.#machine)
  }

  /**
   * Runs a step and records its code path.
   *
   * @param snapshot snapshot of the original machine
   * @returns `undefined` if the result does not depend on guards and actions alone
   */
  of(stepper: LocalStepper, snapshot: AnyMachineSnapshot, event: EventObject): CodePath | undefined {
    const machine = this.#machine
    if (!this.#isKnown) return undefined
    this.#event = event
    this.#codePath = []
    const level = defer(() => {
      this.#codePath = undefined
    })
    try {
      const nodes = snapshot._nodes.map(({ id }: { id: string }) => machine.getStateNodeById(id))
      const before = { ...snapshot, machine, _nodes: nodes } as AnyMachineSnapshot
      let passed: AnyMachineSnapshot[] = []
      const run = (scope: AnyActorScope) => {
        passed = machine.microstep(before, event, scope as never)
        return passed.at(-1)?.context as object
      }
      if (!stepper.retraces(event, run)) return undefined
      // XState repeats an eventless transition until nothing changes. If `enqueueActions` changed nothing here, it
      // still might with another context, so discard the code path.
      const mayGoOn = passed.at(-1) === passed.at(-2) && this.#codePath.some((step) => typeOf(step) === enqueuing)
      return mayGoOn ? undefined : this.#codePath
    } catch {
      return undefined
    } finally {
      unwind(level)
    }
  }

  #note(event: unknown, what: Guarded | Acting): void {
    if (event !== this.#event) throw new Error('An event of its own making.')
    this.#codePath?.push(what)
  }

  #notingGuard(reference: unknown): unknown {
    const guard = typeof reference === 'string' ? this.#machine.implementations.guards[reference] : reference
    if (typeof guard !== 'function') return unknownKind
    if ('check' in guard) {
      // The result of `and`, `or` and `not` follows from those of their parts.
      const guards = 'guards' in guard && (guard.guards as unknown[]).map((part) => this.#notingGuard(part))
      return guards ? Object.assign(() => {}, guard, { guards }) : unknownKind
    }
    return (args: { event: unknown }, params: undefined) => {
      const result = guard(args as never, params as never) as unknown
      this.#note(args.event, { guard: guard as Guarded['guard'], result: Boolean(result) })
      return result
    }
  }

  #notingAction(reference: unknown): unknown {
    const action = typeof reference === 'string' ? this.#machine.implementations.actions[reference] : reference
    if (typeof action !== 'function') return unknownKind
    if (!('resolve' in action)) {
      const run = action as unknown as (info: { event: unknown }, params: undefined) => unknown
      const noting = (info: { event: unknown }, params: undefined) => {
        this.#note(info.event, { action: run as Acting['action'], snapshot: undefined })
        return run(info, params)
      }
      // Copy the action's marker properties, which tell `EffectRules` that it is safe to call.
      return Object.assign(noting, run)
    }
    const builtin = action as unknown as Builtin
    if (!kinds.timed.has(builtin.type)) return unknownKind
    return Object.assign(() => {}, builtin, {
      resolve: (...args: unknown[]) => {
        const [, snapshot, { event }] = args as [unknown, AnyMachineSnapshot, { event: unknown }]
        this.#note(event, { action: builtin, snapshot })
        return builtin.resolve(...args)
      },
    })
  }
}

const recorderOf = memoize((machine: AnyStateMachine) => new CodePathRecorder(machine))

/** Runs a step and records its code path; see {@link CodePathRecorder.of}. */
export function recordCodePath(
  stepper: LocalStepper,
  snapshot: AnyMachineSnapshot,
  event: EventObject,
): CodePath | undefined {
  return recorderOf(stepper.machine).of(stepper, snapshot, event)
}

/**
 * Replays the guard and action calls of a code path.
 *
 * @returns the context to which they lead, which has no symbols as keys; `undefined` if the step takes another code
 *   path
 * @throws Error if an action enqueues a timer, unless {@link withEnqueuedTimers} allows it
 */
export function contextAlong(
  scope: AnyActorScope,
  userCalls: CodePath,
  context: object,
  event: EventObject,
): object | undefined {
  const after = new Replayer(scope, context, event).along(userCalls)
  return after && after !== context && Object.getOwnPropertySymbols(after).length > 0 ? undefined : after
}

/** Applies an `assign` to a context directly; XState's own `assign` would build a whole snapshot. */
function assigned(scope: AnyActorScope, assignment: unknown, context: object, event: EventObject): object {
  const given = { context, event, self: scope.self, system: scope.system, spawn: refuse }
  if (typeof assignment === 'function') return Object.assign({}, context, assignment(given, undefined))
  const after = Object.assign({}, context) as Record<string, unknown>
  const assigners = assignment as Record<string, unknown>
  for (const key of Object.keys(assigners)) {
    const value = assigners[key]
    after[key] = typeof value === 'function' ? value(given, undefined) : value
  }
  return after
}

/**
 * Follows a code path with another context and event.
 *
 * @param stepper stepper of the node that takes the step
 * @returns `undefined` if the step takes another code path, or if its result is uncertain
 */
export function follow(
  stepper: LocalStepper,
  codePath: CodePath,
  context: object,
  event: EventObject,
): End | undefined {
  try {
    return stepper.ask(contextAlong, codePath, context, event)
  } catch {
    return undefined
  }
}

class Replayer {
  /** If it is defined, actions on timers are described here, and not run. */
  timers: string | undefined

  constructor(
    readonly scope: AnyActorScope,
    public context: object,
    readonly event: EventObject,
  ) {}

  /** @returns the context after the code path; `undefined` if a guard's value or the enqueued timers differ */
  along(codePath: CodePath): object | undefined {
    for (let i = 0; i < codePath.length; i++) {
      const step = codePath[i]
      if ('guard' in step) {
        const result = step.guard({ context: this.context, event: this.event }, undefined)
        if (Boolean(result) !== step.result) return undefined
      } else {
        this.timers = step.enqueued && ''
        this.act(step.action, step.snapshot)
        if (step.enqueued && (step.enqueued.timers ??= this.timers) !== this.timers) return undefined
      }
    }
    return this.context
  }

  act(action: Acting['action'], snapshot: AnyMachineSnapshot | undefined): void {
    const { scope, context, event } = this
    if ('resolve' in action && action.type === 'xstate.assign') {
      this.context = assigned(scope, action.assignment, context, event)
      return
    }
    const args = { context, event, self: scope.self, system: scope.system }
    if (!('resolve' in action)) {
      scope.actionExecutor({ type: '', info: args, params: undefined, exec: action } as never)
      return
    }
    if (action.type === 'xstate.sendTo' && this.#send(action as unknown as SendTo, args)) return
    if (!kinds.timeless.has(action.type)) {
      const text = this.timers !== undefined && timerText({ action, snapshot })
      if (!text) throw new Error('An action of another kind.')
      this.timers += text
      return
    }
    // Only `enqueueActions` reads the context of the snapshot, because its `check` evaluates guards.
    const now = action.type === enqueuing ? { ...snapshot, context } : snapshot
    const resolved = action.resolve(scope, now, args, undefined, action, extra)
    if (snapshot && action.type === 'xstate.sendTo') {
      checkDelay(snapshot.machine, resolved[1] as never)
    }
    action.execute?.(scope, resolved[1])
    const actions = resolved[2]
    if (actions === undefined) return
    for (let i = 0; i < actions.length; i++) {
      const isNamed = typeof actions[i] === 'string'
      const next = isNamed ? snapshot?.machine.implementations.actions[actions[i] as string] : actions[i]
      // Whether a plain function may run also depends on its name, which a replay does not pass on.
      if (typeof next !== 'function' || (isNamed && !('resolve' in next))) throw new Error('An action of another kind.')
      this.act(next as unknown as Acting['action'], snapshot)
    }
  }

  /** Fast path for the common form of XState's `sendTo`. @returns false in other cases, such as a delay */
  #send({ to, event, delay, id }: SendTo, args: object): boolean {
    if (typeof to !== 'function' || typeof event !== 'function' || delay !== undefined || id !== undefined) return false
    const { scope } = this
    const message = event(args, undefined)
    const receiver = to(args, undefined)
    if (typeof receiver !== 'object' || receiver === null || message.type.startsWith('xstate.')) {
      throw new Error('An action of another kind.')
    }
    const { _relay } = scope.system as unknown as { _relay(from: object, to: object, message: EventObject): void }
    scope.defer(() => _relay(scope.self, receiver, message))
    return true
  }
}

const extra = Object.freeze({ internalQueue: Object.freeze([]), deferredActorIds: Object.freeze([]) })

const refuse = () => {
  throw new Error('It spawns an actor.')
}

const unknownKind = refuse
