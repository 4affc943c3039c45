/**
 * The code path of a step: the user's guards and actions that XState runs, in order. Advice reads it to find the function
 * that raises a value. It is known only for steps on a single event, with guards and actions of a few kinds.
 */
import type { AnyActorScope, AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { defer, unwind } from '../../../../protocols/model/cleanups.js'
import { memoize } from '../../code/syntax.js'
import { stateNodes, transitionsOf } from '../../confinement/effects/stateNodes.js'
import type { LocalStepper } from './localStepper.js'
import { adaptToVersion } from './olderXState.js'

interface Guarded {
  readonly guard: (args: object, params: undefined) => unknown
  readonly result: boolean
}

/** A built-in XState action, such as the result of `assign(...)`. */
interface Builtin {
  readonly type: string
  resolve(...args: unknown[]): [snapshot: unknown, params: unknown, actions?: readonly unknown[]]
}

interface Acting {
  readonly action: Builtin | ((info: object, params: undefined) => unknown)
  /** Snapshot in which the action ran. */
  readonly snapshot: AnyMachineSnapshot | undefined
}

export type CodePath = readonly (Guarded | Acting)[]

const enqueuing = 'xstate.enqueueActions'

const knownKinds = [
  'xstate.assign',
  'xstate.emit',
  'xstate.sendTo',
  'xstate.log',
  'xstate.raise',
  'xstate.cancel',
  enqueuing,
]

/** The `type` of a built-in XState action; `undefined` for a guard or a plain function. */
const typeOf = (step: Guarded | Acting) => ('action' in step && 'resolve' in step.action ? step.action.type : undefined)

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
    if (!knownKinds.includes(builtin.type)) return unknownKind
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

function unknownKind(): never {
  throw new Error('A guard or an action of another kind.')
}
