/** Finds mutable state outside a machine that one of its functions writes and another reads. */
import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { type AnyFunction, isFunction, mayContain, nodesIn, sourceOf, syntaxOf, wordsIn } from '../../code/functions.js'
import { closureOf, type NamedValue, privateFieldsOf, urlOf } from '../../code/inspector.js'
import {
  isBuiltIn,
  isCollection,
  isData,
  isMachine,
  isModule,
  isObject,
  itemsOf,
  propertyOf,
} from '../../code/objects.js'
import { isStorageName, storageNames } from '../../code/standIns.js'
import { type AnyNode, childrenOf, memoize, nameOf, targetsOf } from '../../code/syntax.js'
import { capturedBy, type Follow, walk } from '../../code/walk.js'
import { stateNodes, transitionsOf } from './stateNodes.js'

/** Limits on the walk, which may lead into a large package. */
const maxWalked = { functions: 400, objects: 1000 }

/** What a set of functions reads, including through their helpers. */
export interface Read {
  /** Maps each variable name that is read, and each object reachable from a variable, to that variable's name. */
  readonly state: ReadonlyMap<string | object, string>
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
export function decidersOf(top: AnyStateMachine, matters: (action: AnyFunction) => boolean): Set<AnyFunction> {
  const functions = new Set<AnyFunction>()
  const meet = (value: unknown): void => {
    if (typeof value !== 'function') {
      if (isObject(value) && 'params' in value) meet(value.params)
    } else if (!isBuiltIn(value)) functions.add(value as AnyFunction)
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
  return functions
}

/**
 * Finds the outside state that some functions read.
 * @param apart source text to exclude; functions that contain it are skipped
 */
export function readBy(roots: Iterable<AnyFunction>, apart?: string, ignoresWrites = false): Read {
  const state = new Map<string | object, string>()
  const functions: AnyFunction[] = []
  /** @param owner of a method: the object on which it was found, and the variable that leads there */
  const visit = (value: object, follow: Follow<NamedValue>, owner?: NamedValue): void => {
    if (!isFunction(value) || (apart !== undefined && sourceOf(value).includes(apart))) return
    functions.push(value)
    if (ignoresWrites && isOfNode(value)) return
    const ignored = ignoresWrites ? onlyWrittenIn(value) : []
    const variables = owner ? [owner] : []
    const captured = capturedBy(value)
    for (const [name, part] of captured) {
      const variable = name.replace(/^(exports|\w+_\d+)\./, '') || value.name
      if (ignored.includes(variable) && isData(part)) continue
      if (name) state.set(variable, variable)
      // In its own module, `flags.isOn` is `isOn`.
      if (variable.includes('.')) state.set(variable.slice(variable.indexOf('.') + 1), variable)
      // The target of a bound function is a method of its `this`.
      if (isFunction(part)) follow(part, name ? undefined : [variable, captured[1][1]])
      variables.push([variable, part])
    }
    for (const [variable, root] of variables) {
      const objects = objectsReadIn(root, membersIn(value), (method, owner) => follow(method, [variable, owner]))
      for (const object of objects) state.set(object, variable)
    }
  }
  walk(roots, visit, maxWalked.functions)
  const words = new Set(functions.flatMap((each) => wordsIn(each)))
  if (!functions.some((each) => mayContain(each, isCallInContext))) words.delete('context')
  return { state, words, functions }
}

/** May the functions read browser storage, under its own name or another? */
export const mayReadStorage = ({ words, functions }: Read): boolean =>
  words.has('getItem') ||
  [...words].some(isStorageName) ||
  functions.some((each) => capturedBy(each).some(([, value]) => storageNames.has(value)))

/** The functions that compute the first contexts of a machine's actors, their inputs and their outputs. */
export function startersOf(machine: AnyStateMachine, restarts: boolean): AnyFunction[] {
  return withDescendants(machine)
    .flatMap((each) => [
      (restarts || each !== machine) && each.config.context,
      ...stateNodes(each.root).flatMap(({ invoke, output }) => [output, ...invoke.map(({ input }) => input)]),
    ])
    .filter(isFunction)
}

/** The functions that compute the inputs of the child machines, which really run. */
export const feedersOf = (top: AnyStateMachine): AnyFunction[] =>
  withDescendants(top).flatMap(({ root, implementations: { actions, actors } }) =>
    stateNodes(root)
      .flatMap((node) => [
        ...[node.config.invoke ?? []].flat(),
        ...[...node.entry, ...node.exit, ...transitionsOf(node).flatMap((each) => each.actions)].map((action) =>
          Object(typeof action === 'string' ? actions[action] : action),
        ),
      ])
      .flatMap(({ src, input }) => (isMachine(typeof src === 'string' ? actors[src] : src) ? [input] : []))
      .filter(isFunction),
  )

/** Like {@link readBy}, but without the variables that the functions only write to, as in `samples.push(level)`. */
export const consultedBy = (functions: Iterable<AnyFunction>, apart?: string): Read => readBy(functions, apart, true)

const isCallInContext = (node: AnyNode): boolean =>
  'callee' in node && node.callee.type === 'MemberExpression' && nameOf(node.callee.object) === 'context'

/** Functions of Node.js, such as `assert`, read none of the user's variables, and take seconds to walk. */
function isOfNode(value: AnyFunction): boolean {
  const { script } = closureOf(value)
  return script !== undefined && urlOf(script).startsWith('node:')
}

/** The objects that a function can reach from one, following only the members that it names and collection items. */
function objectsReadIn(root: unknown, members: readonly string[], followMethod: Follow<object>): object[] {
  const isPrivate = members.some((name) => name.startsWith('#'))
  const visit = (object: object, follow: Follow): void => {
    if (types.isProxy(object) || isModule('', object)) return
    const hidden = new Map(isPrivate ? privateFieldsOf(object) : [])
    for (const name of members) {
      const { get, value = get } = propertyOf(object, name) ?? {}
      const part = hidden.get(name) ?? value
      if (isFunction(part)) followMethod(part, object)
      else follow(part)
    }
    if (isCollection(object) || members.includes(computed)) for (const item of itemsOf(object)) follow(item)
  }
  return walk([root], visit, maxWalked.objects)
}

/** Names that occur in a function only in the targets of statements that write. */
function onlyWrittenIn(value: AnyFunction): string[] {
  const written = new Set<string>()
  const read = new Set<string>()
  const targets = new Set<AnyNode | undefined>()
  for (const node of nodesIn(value)) {
    if (node.type === 'ExpressionStatement') targets.add(targetsOf(node.expression)[0])
    else if (node.type === 'UnaryExpression' && node.operator === 'void') targets.add(targetsOf(node.argument)[0])
    else if (node.type === 'MemberExpression' && targets.has(node)) {
      targets.add(node.object)
      if (!node.computed) targets.add(node.property)
    } else if (node.type === 'Identifier') (targets.has(node) ? written : read).add(node.name)
  }
  return [...written].filter((name) => !read.has(name))
}

/** Stands for a member whose name is computed. */
const computed = '[]'

/** Names of the members that a function reads. Methods whose result is discarded, such as a logger's, do not count. */
const membersIn = memoize((value: AnyFunction): string[] => {
  const names = new Set<string>()
  const visit = (node: AnyNode): void => {
    const call = node.type === 'ExpressionStatement' && node.expression.type === 'CallExpression' && node.expression
    if (node.type === 'MemberExpression' || node.type === 'Property') names.add(node.computed ? computed : nameOf(node))
    for (const child of call ? call.arguments : childrenOf(node)) visit(child)
  }
  const syntax = syntaxOf(value)
  if (syntax) visit(syntax)
  return [...names]
})
