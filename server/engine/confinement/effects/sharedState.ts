/** Finds mutable state outside a machine that one of its functions writes and another reads. */
import type { AnyStateMachine } from 'xstate'
import { withDescendants } from '../../../../protocols/model/validation/machineNames.js'
import { readsOf } from '../../code/effects/reader.js'
import type { Reads } from '../../code/effects/reads.js'
import { anyKey, fieldOf } from '../../code/effects/things.js'
import { type AnyFunction, isFunction, mayContain, sourceOf, wordsIn } from '../../code/functions.js'
import { capturesThis, isThisOf, receiversOfCall } from '../../code/graph/arrows.js'
import { graphOfCheck } from '../../code/graph/graph.js'
import { computed, isOnlyWritten, membersIn, writesIn } from '../../code/graph/summary.js'
import type { NamedValue } from '../../code/inspector.js'
import { isBuiltIn, isCollection, isData, isMachine, isObject } from '../../code/objects.js'
import { positionIn, stackAt } from '../../code/scripts.js'
import { isStorageName, storageNames } from '../../code/standIns.js'
import { type AnyNode, nameOf, textOf } from '../../code/syntax.js'
import { objectsIn, objectsReadIn } from './readObjects.js'
import { stateNodes, transitionsOf } from './stateNodes.js'

/** What a set of functions reads, including through their helpers. */
export interface Read {
  /** Maps each variable name that is read, and each object reachable from a variable, to that variable's name. */
  readonly state: ReadonlyMap<string | object, string>
  /** Names the variable through which they would notice a write. Unlike `state`, it follows values through calls. */
  readonly noticing: (write: string | object) => string | undefined
  /** Like `state`, for all that is within the objects which they pass to other code. That code may read any of it. */
  readonly passed: () => ReadonlyMap<string | object, string>
  /** Identifiers in their source. `context` counts only where a function in the context is called. */
  readonly words: ReadonlySet<string>
  /** The functions and their helpers, the nearest first. */
  readonly functions: readonly AnyFunction[]
}

/**
 * The functions on which the steps of a machine and its children depend: guards, assigners, delays and the like.
 *
 * @param matters decides whether to include an action
 */
export const decidersOf = (top: AnyStateMachine, matters: (action: AnyFunction) => boolean): Set<AnyFunction> =>
  new Set(ingredientsOf(top, matters).filter(isFunction))

/** The functions of {@link decidersOf}, and the constants beside them: parameters, events and assigned values. */
export function ingredientsOf(top: AnyStateMachine, matters: (action: AnyFunction) => boolean): unknown[] {
  const found = new Set<unknown>()
  const meet = (value: unknown): void => {
    if (typeof value !== 'function') {
      found.add(value)
      if (isObject(value) && 'params' in value) meet(value.params)
    } else if (!isBuiltIn(value)) found.add(value)
    else {
      const { assignment, collect, event, to, delay, guards = [] } = value as unknown as Record<string, object>
      for (const part of [assignment, collect, event, to, delay, ...Object.values({ ...assignment, ...guards })])
        meet(part)
    }
  }
  const machines = new Set([top])
  for (const { root, implementations } of machines) {
    const states = stateNodes(root)
    const transitions = states.flatMap(transitionsOf)
    const actions: unknown[] = [
      ...Object.values(implementations.actions),
      ...states.flatMap(({ entry, exit }) => [...entry, ...exit]),
      ...transitions.flatMap(({ actions }) => actions),
    ]
    for (const action of actions) {
      const meant = typeof action === 'function' ? action : implementations.actions[Object(action).type]
      if (typeof meant === 'function' && matters(meant as AnyFunction)) meet(action)
    }
    for (const each of Object.values({ ...implementations.guards, ...implementations.delays })) meet(each)
    for (const { guard } of transitions) meet(guard)
    const invoked = states.flatMap(({ config }) => [config.invoke ?? []].flat().map(({ src }) => src))
    for (const logic of [...Object.values(implementations.actors), ...invoked])
      if (isMachine(logic)) machines.add(logic)
      else if (isObject(logic) && !('start' in logic)) meet(Object(logic).config)
  }
  return [...found]
}

/**
 * Finds the outside state that some functions read.
 * @param apart source text to exclude; functions that contain it are skipped
 */
export function readBy(roots: Iterable<AnyFunction>, apart?: string, ignoresWrites = false): Read {
  const state = new Map<string | object, string>()
  const functions: AnyFunction[] = []
  const all = [...roots]
  // The way to a method is the object on which it was found, with the variable that leads there.
  graphOfCheck().query<NamedValue>(all, {
    visit(vertex, follow, owner) {
      const user = vertex.value
      if (!isFunction(user) || (apart !== undefined && sourceOf(user).includes(apart))) return
      functions.push(user)
      const { uses, maker, closure } = vertex.code
      const bound = closure?.bound
      const receivers = capturesThis(user) ? receiversOfCall(user, owner?.slice(1).filter(isObject) ?? []) : []
      const variables: NamedValue[] = receivers.map((each) => ['this', each])
      if (owner) variables.push(owner)
      for (const { variable: name, value, node, scope } of maker?.kind === 'host' ? [] : uses) {
        if (!scope || isThisOf(value) || (ignoresWrites && isOnlyWritten(node, user) && isData(value))) continue
        const variable = bound ? user.name : node ? textOf(node) : name
        // In its own module, `flags.isOn` is `isOn`.
        for (const each of bound ? [] : [variable, name]) state.set(each, variable)
        // The target of a bound function is a method of its `this`.
        if (isFunction(value)) follow(value, bound && [variable, bound[1]])
        variables.push([variable, value])
      }
      const members = membersIn(user)
      for (const [variable, root] of variables) {
        for (const object of objectsReadIn(root, members, (method, owner) => follow(method, [variable, owner]))) {
          // The object that makes a machine usually has fields for its view as well, which no step reads.
          const isByField = /^this\b/.test(variable) && !isCollection(object) && !members.includes(computed)
          if (!isByField) state.set(object, variable)
          else for (const key of [anyKey, ...members] as const) state.set(fieldOf(object, key), 'a field of this')
        }
      }
    },
  })
  const words = new Set(functions.flatMap((each) => wordsIn(each)))
  if (!functions.some((each) => mayContain(each, isCallInContext))) words.delete('context')
  let passed: Read['state'] | undefined
  let reads: Reads | undefined
  // This analysis is slow, and only needed if an action writes.
  const traced = (): Reads => (reads ??= readsOf(all.filter((root) => functions.includes(root))))
  return {
    state,
    noticing: (write) => state.get(write) ?? traced().noticed.get(write),
    passed: () => (passed ??= objectsIn(traced().passed)),
    words,
    functions,
  }
}

/** May the functions read browser storage, under its own name or another? */
export const mayReadStorage = ({ words, functions }: Read): boolean =>
  words.has('getItem') ||
  [...words].some(isStorageName) ||
  functions.some((each) =>
    graphOfCheck()
      .at(each)
      .code.uses.some(({ value }) => storageNames.has(value)),
  )

/** The functions that compute the first contexts of a machine's actors, their inputs and their outputs. */
export function startersOf(machine: AnyStateMachine, restarts: boolean): AnyFunction[] {
  return withDescendants(machine)
    .flatMap((each) => [
      (restarts || each !== machine) && each.config.context,
      ...stateNodes(each.root).flatMap(({ invoke, output }) => [output, ...invoke.map(({ input }) => input)]),
    ])
    .filter(isFunction)
}

/** The inputs of the child machines, which really run: values, or functions that compute them. */
export const childInputsOf = (top: AnyStateMachine): unknown[] =>
  withDescendants(top).flatMap(({ root, implementations: { actions, actors } }) =>
    stateNodes(root)
      .flatMap((node) => [
        ...[node.config.invoke ?? []].flat(),
        ...[...node.entry, ...node.exit, ...transitionsOf(node).flatMap((each) => each.actions)].map((action) =>
          Object(typeof action === 'string' ? actions[action] : action),
        ),
      ])
      .flatMap(({ src, input }) => (isMachine(typeof src === 'string' ? actors[src] : src) ? [input] : [])),
  )

/** Like {@link readBy}, but without the variables that the functions only write to, as in `samples.push(level)`. */
export const consultedBy = (functions: Iterable<AnyFunction>, apart?: string): Read => readBy(functions, apart, true)

const isCallInContext = (node: AnyNode): boolean =>
  'callee' in node && node.callee.type === 'MemberExpression' && nameOf(node.callee.object) === 'context'

export interface OutsideVariable {
  readonly name: string
  /** The stack frame of the code that changes it. */
  readonly stack: string
}

/** The likely cause of a step with two results: a variable outside of the machine, such as a counter of ids. */
export function findOutsideVariable(machine: AnyStateMachine): OutsideVariable | undefined {
  for (const user of readBy([...decidersOf(machine, isBuiltIn), ...startersOf(machine, true)]).functions) {
    const { uses, maker } = graphOfCheck().at(user).code
    // What packages change is mostly a cache.
    const [changed] = maker?.kind === 'user' ? uses.flatMap(({ node }) => writesIn(user).through.get(node) ?? []) : []
    if (changed) return { name: textOf(changed), stack: stackAt(positionIn(user, changed)) }
  }
  return undefined
}
