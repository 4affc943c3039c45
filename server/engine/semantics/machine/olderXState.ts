/**
 * Compatibility shims for older versions of XState 5. They provide the hooks that a step relies on, without changing
 * how the machine behaves in its own version.
 */
import type { AnyActorScope, AnyMachineSnapshot, AnyStateMachine } from 'xstate'
import { defer, unwind } from '../../../../protocols/model/cleanups.js'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { unsupported } from '../../../../protocols/model/validation/xstateVersions.js'
import { memoize } from '../../code/syntax.js'
import { type AnyTransition, stateNodes, transitionsOf } from '../../confinement/effects/stateNodes.js'

type Resolved = readonly [snapshot: unknown, params?: unknown, actions?: readonly unknown[]]

/** A built-in XState action, such as the result of `assign(...)`. */
interface Builtin {
  readonly type: string
  resolve(...args: unknown[]): Resolved
  readonly retryResolve?: unknown
  execute?(scope: AnyActorScope, params: unknown): void
}

/** The current macrostep, if its machine needs the shims. */
let running: { readonly machine: AnyStateMachine; microstepsLeft: number } | undefined

/** Enforces the limit on microsteps, which XState itself does only from 5.31 on. Call it after each microstep. */
export function countMicrostep(): void {
  if (running && --running.microstepsLeft < 0) throw new Error('Infinite loop detected')
}

/** Patches a machine with the shims that its XState version needs. Its `options.maxIterations` must be set. */
export function adaptToVersion(machine: AnyStateMachine): void {
  const { usesExecutor, keepsFirstError, reportsMicrosteps, reportsTransitions } = traitsOf(
    machine.constructor as never,
  )
  // A machine this old can only come from a package: the project's own XState is checked before its files run.
  if (!reportsMicrosteps) throw new ProtocolError(unsupported(`The machine "${machine.id}"`, '5.12 or older'))
  // Without the internal field that reports them, a compiled chart would silently take no transition.
  if (!reportsTransitions)
    throw new ProtocolError(
      `The machine "${machine.id}" uses a version of XState that does not report its transitions as those of XState 5 do. Update Protocol Notebook, or use an earlier XState 5.`,
    )
  const hasLimit = 'options' in (machine as object)
  if (usesExecutor && keepsFirstError && hasLimit) return
  if (!hasLimit) Object.assign(machine, { options: machine.config.options })
  if (!usesExecutor) handActionsOver(machine)
  for (const name of ['getInitialSnapshot', 'transition', 'microstep'] as const) {
    const step = machine[name] as (...args: unknown[]) => never
    machine[name] = (...args: unknown[]) => {
      if (!usesExecutor) showPhase(args, name === 'getInitialSnapshot')
      const outer = running
      running = { machine, microstepsLeft: machine.options.maxIterations as number }
      const level = defer(() => {
        running = outer
      })
      try {
        return step.apply(machine, args)
      } catch (error) {
        if (name !== 'getInitialSnapshot') throw error
        return failedAtStart(machine, error) as never
      } finally {
        unwind(level)
      }
    }
  }
}

/**
 * Before 5.19, XState defers starting and stopping children unless `self` is running. Children are real actors and
 * track this themselves; for a node's `self` it is set here.
 */
function showPhase(args: readonly unknown[], isStart: boolean): void {
  const { self } = args[isStart ? 0 : 2] as AnyActorScope
  if (!('_actorScope' in self))
    Object.defineProperty(self, '_processingStatus', { value: isStart ? 0 : 1, writable: true })
}

function failedAtStart(machine: AnyStateMachine, error: unknown): AnyMachineSnapshot {
  const context = typeof machine.config.context === 'object' ? machine.config.context : {}
  return { ...machine.resolveState({ value: {}, context }), status: 'error', error }
}

/**
 * Before 5.19, XState runs actions directly instead of passing them to `actionExecutor`, where we decide whether and
 * when they run. It does call an action's `resolve`, so actions are wrapped to reach the executor from there.
 */
function handActionsOver(machine: AnyStateMachine): void {
  const replace = <T extends object, K extends keyof T>(owner: T, key: K, other: (plain: T[K]) => unknown) => {
    const plain = owner[key]
    const inStep = other(plain)
    Object.defineProperty(owner, key, { get: () => (running?.machine === machine ? inStep : plain) })
  }
  for (const node of stateNodes(machine.root)) {
    replace(node, 'entry', inline)
    replace(node, 'exit', inline)
    if (node.config.initial !== undefined) replace(node.initial, 'actions', inline)
    for (const transition of transitionsOf(node)) replace(transition, 'actions', inline)
  }
  replace(machine, 'implementations', (all) => ({
    ...all,
    actions: new Proxy({}, { get: (_, name: string) => handingOver(all.actions[name], name) }),
  }))
}

const inline = (actions: readonly unknown[]): unknown[] =>
  actions.map((action) => (typeof action === 'function' ? handingOver(action, action.name || '(anonymous)') : action))

/** @param action `undefined` for a name without implementation */
function handingOver(action: object | undefined, name: string): unknown {
  if (!action || !('resolve' in action)) {
    const resolve = (scope: AnyActorScope, snapshot: unknown, info: unknown, params: unknown): Resolved => {
      scope.actionExecutor({ type: name, info, params, exec: action } as never)
      return [snapshot]
    }
    return Object.assign(() => {}, { resolve })
  }
  const builtin = action as Builtin
  // Older versions misspell two of the action types.
  const type = builtin.type?.replace(/^x?snapshot\./, 'xstate.')
  const resolve = (
    scope: AnyActorScope,
    snapshot: unknown,
    info: unknown,
    given: unknown,
    _: unknown,
    extra: unknown,
  ) => {
    const [next, params, actions] = builtin.resolve(scope, snapshot, info, given, builtin, extra)
    const exec = builtin.execute?.bind(null, scope, params)
    if (exec) scope.actionExecutor({ type, info, params, exec } as never)
    return [next, params, actions && inline(actions)]
  }
  const { retryResolve } = builtin
  return Object.assign(() => {}, { resolve }, retryResolve ? { retryResolve } : {})
}

interface Traits {
  usesExecutor: boolean
  /** True if an error of the initial transition ends in a snapshot, and is not thrown. */
  keepsFirstError: boolean
  reportsMicrosteps: boolean
  /** True if the report of a microstep has the transitions that it took. */
  reportsTransitions: boolean
}

/**
 * Machines do not expose their XState version, so features are detected on a small machine of the same class. A program
 * may have several copies of XState.
 */
const traitsOf = memoize((StateMachine: new (config: object) => AnyStateMachine): Traits => {
  const traits = { usesExecutor: false, keepsFirstError: true, reportsMicrosteps: false, reportsTransitions: false }
  const fail = () => {
    throw new Error('An action fails.')
  }
  const actionExecutor = () => {
    traits.usesExecutor = true
    fail()
  }
  try {
    new StateMachine({ entry() {} }).getInitialSnapshot({ self: {}, defer: fail, actionExecutor } as never, undefined)
  } catch {
    traits.keepsFirstError = false
  }
  const probe = new StateMachine({ initial: 'a', states: { a: { on: { go: 'b' } }, b: {} } })
  const _sendInspectionEvent = ({ type, _transitions }: { type: string; _transitions?: AnyTransition[] }) => {
    traits.reportsMicrosteps ||= type === '@xstate.microstep'
    traits.reportsTransitions ||= _transitions?.[0] === transitionsOf(probe.root.states.a)[0]
  }
  const scope = { self: {}, system: { _sendInspectionEvent } }
  probe.transition(probe.resolveState({ value: 'a', context: {} }), { type: 'go' }, scope as never)
  return traits
})
