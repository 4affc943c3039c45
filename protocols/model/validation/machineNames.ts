/** Reads the names of a machine's events, delays, timers and context keys without running the machine. */
import type { AnyStateMachine } from 'xstate'
import { asyncTraitsOf } from '../roles/asyncRoles.js'
import { isMisspelt } from './nearest.js'

type StateNode = AnyStateMachine['root']

/** Properties of the functions that XState's action creators make. */
interface BuiltIn {
  readonly type?: string
  readonly id?: string
  readonly delay?: unknown
  readonly src?: unknown
  readonly event?: { readonly type: string } | ((...args: never[]) => unknown)
  readonly assignment?: object
  readonly collect?: (...args: never[]) => unknown
}

/**
 * Returns the types of the events that a machine handles; `undefined` if it has a wildcard, which handles every event.
 */
export function eventsOf(machine: AnyStateMachine): readonly string[] | undefined {
  const events = statesOf(machine.root).flatMap(({ transitions }) => [...transitions.keys()] as string[])
  if (events.some((event) => event.endsWith('*'))) return undefined
  return events.filter((event) => !event.startsWith('xstate.'))
}

/** A machine, and the machines that it and its children may start, as far as their declarations show them. */
export function withDescendants(machine: AnyStateMachine): readonly AnyStateMachine[] {
  const all = new Set([machine])
  for (const each of all) {
    const inline = statesOf(each.root).flatMap(({ config }) => [config.invoke ?? []].flat().map(({ src }) => src))
    const spawned = actionsOf(each).map(({ src }) => src)
    for (const logic of [...Object.values(each.implementations.actors ?? {}), ...inline, ...spawned]) {
      if (typeof logic === 'object' && logic !== null && 'root' in logic) all.add(logic as AnyStateMachine)
    }
  }
  return [...all]
}

/** The names of a machine's delays. */
export const delaysOf = (machine: AnyStateMachine): readonly string[] => [
  ...Object.keys(machine.implementations.delays ?? {}),
  ...afterKeys(machine).filter((delay) => Number.isNaN(Number(delay))),
  ...actionsOf(machine).flatMap(({ delay }) => (typeof delay === 'string' ? [delay] : [])),
]

/**
 * Returns the names of a machine's timers, as traces show them; `undefined` if its functions may start other timers.
 */
export function timersOf(machine: AnyStateMachine): readonly string[] | undefined {
  if (asyncTraitsOf(machine)?.handler) return ['sleep', 'repeat', 'callTimeout', 'callFailure', 'turn']
  // Timers of children are named by their paths.
  if (withDescendants(machine).length > 1) return undefined
  const timers = [...afterKeys(machine)]
  for (const { type, id, delay, event, collect } of actionsOf(machine)) {
    if (mentions(collect, 'delay')) return undefined
    // XState starts the timers of `after` with its own actions.
    if (delay === undefined || id?.startsWith('xstate.after.')) continue
    if (id !== undefined) timers.push(id)
    else if (typeof event === 'object') timers.push(event.type)
    else {
      // A function makes the event. A raised event is one of the machine's own events; an event that is sent may have
      // any type.
      const events = type === 'xstate.raise' ? eventsOf(machine) : undefined
      if (!events) return undefined
      timers.push(...events)
    }
  }
  return timers
}

/**
 * Returns the keys of a machine's context: the keys that it starts with, and the keys in `asked` that one of its
 * functions may add. The code that a function calls is not visible here. So, if the machine has such functions, every
 * key in `asked` counts unless it looks like a misspelt known key.
 *
 * @returns `undefined` if the first context cannot be computed here
 */
export function contextKeysOf(
  machine: AnyStateMachine,
  input: unknown,
  asked: readonly string[],
): readonly string[] | undefined {
  let context: unknown = machine.config.context ?? {}
  try {
    if (typeof context === 'function') context = guardedCall(context as Factory, { input })
  } catch {
    return undefined
  }
  if (typeof context !== 'object' || context === null) return undefined
  const actions = actionsOf(machine)
  const known = [
    ...Object.keys(context),
    ...actions.flatMap(({ assignment }) => (typeof assignment === 'object' ? Object.keys(assignment) : [])),
  ]
  const functions = actions.flatMap(({ assignment, collect }) => [assignment, collect]).filter(isFunction)
  const isAdded = (key: string) =>
    functions.some((each) => mentions(each, key)) || (functions.length > 0 && !isMisspelt(key, known))
  return [...new Set([...known, ...asked.filter(isAdded)])]
}

/** Key of the engine's global function that runs work without letting it write files or use the network. */
export const guardOfEngine = Symbol.for('protocol-notebook.guard')

type Factory = (args: object) => unknown

function guardedCall(factory: Factory, args: object): unknown {
  const guard = (globalThis as { [guardOfEngine]?: (code: Factory, work: () => unknown) => unknown })[guardOfEngine]
  return guard ? guard(factory, () => factory(args)) : factory(args)
}

const afterKeys = ({ root }: AnyStateMachine): readonly string[] =>
  statesOf(root).flatMap(({ config }) => Object.keys(config.after ?? {}))

const statesOf = (state: StateNode): readonly StateNode[] => [
  state,
  ...Object.values(state.states).flatMap((child) => statesOf(child as StateNode)),
]

/** Returns the machine's actions that are functions: its named actions, and the actions written in its states. */
function actionsOf({ root, implementations }: AnyStateMachine): readonly BuiltIn[] {
  const inStates = statesOf(root).flatMap(({ entry, exit, transitions, always = [] }) => [
    ...entry,
    ...exit,
    ...[...[...transitions.values()].flat(), ...always].flatMap(({ actions }) => actions),
  ])
  const all: readonly unknown[] = [...Object.values(implementations.actions ?? {}), ...inStates]
  return all.filter((action): action is BuiltIn & (() => void) => typeof action === 'function')
}

const isFunction = (value: unknown): value is (...args: never[]) => unknown => typeof value === 'function'

/** Does the source text of a function contain this word? */
const mentions = (of: unknown, word: string): boolean =>
  isFunction(of) &&
  String(of)
    .split(/[^\p{L}\p{N}_$]+/u)
    .includes(word)

/** The paths of a machine's states, such as `checkout.failed`. */
export const statePathsOf = (machine: AnyStateMachine): string[] =>
  statesOf(machine.root).flatMap(({ path }) => (path.length > 0 ? path.join('.') : []))
