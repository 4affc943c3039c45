/**
 * Infers from its source whether a machine mutates the objects it is given. The answer only chooses how its steps run,
 * and either way is sound: see inPlace.ts.
 */
import type { AnyStateMachine } from 'xstate'
import { changesArgument } from '../../../code/effects/utilities.js'
import { type AnyFunction, isFunction, nodesIn, syntaxOf } from '../../../code/functions.js'
import { isThisOf } from '../../../code/graph/arrows.js'
import { graphOfCheck } from '../../../code/graph/graph.js'
import { isDescribed, makerOf } from '../../../code/graph/makers.js'
import type { Vertex } from '../../../code/graph/vertex.js'
import { type AnyNode, assignedBy, descendantsOf, memberOf, mutators, stringOf, textOf } from '../../../code/syntax.js'
import { actionsOf, stateNodes, transitionsOf } from '../../effects/stateNodes.js'
import { isOnlyData, uniquesIn } from '../instances/opaque.js'
import { type Calls, GivenValues } from './givenValues.js'

/** @param input computes what the nodes start with, which may have functions, too */
export function changesInPlace(machine: AnyStateMachine, input: unknown): boolean {
  const classes = [...uniquesIn(machine.config.context)].flatMap((each) => (isOnlyData(each) ? each.constructor : []))
  const all = [...functionsOf([machine, input, ...classes])]
  if (!writeAny(all)) return false
  // Variants of a design often share one `setup`, and each uses only some of its actions.
  const { actions, ...others } = machine.implementations
  const names = namesIn(machine, all)
  const used = Object.entries(actions).filter(([name]) => names.has(name))
  return writeAny([...functionsOf([machine.config, used, others, input, ...classes])])
}

/** May a guard change what it is given? Then asking it twice is not the same as asking it once. */
export function guardsChangeInPlace({ root, implementations }: AnyStateMachine): boolean {
  const guards = stateNodes(root).flatMap((node) => transitionsOf(node).map(({ guard }) => guard))
  return writeAny([...functionsOf([guards, implementations.guards])])
}

type Functions = readonly (readonly [Vertex, isOfClass: boolean])[]

/** The names of the actions in a machine's states, and all strings that its functions could enqueue. */
function namesIn(machine: AnyStateMachine, functions: Functions): Set<unknown> {
  const strings = functions.flatMap(([{ value, parts }]) => [
    ...nodesIn(value as AnyFunction).map(stringOf),
    ...parts.map((part) => part.value),
  ])
  return new Set([...actionsOf(machine).map((action) => Object(action).type ?? action), ...strings])
}

function writeAny(functions: Functions): boolean {
  const changed = functions.map(([vertex]) => changedIn(vertex))
  if (changed.every((nodes) => nodes.length === 0)) return false
  const calls: Calls = new Map()
  const values = functions.map(([vertex, isOfClass]) => new GivenValues(vertex, isOfClass, calls))
  return changed.some((nodes, at) => nodes.some((node) => values[at].has(node)))
}

/** Maps each function to `true` if it belongs to a class that the code names, whose instances may be part of a state. */
function functionsOf(roots: readonly unknown[]): Map<Vertex, boolean> {
  const functions = new Map<Vertex, boolean>()
  graphOfCheck().query<boolean>(roots, {
    isStronger: (way, earlier) => way === true && !earlier,
    visit(vertex, follow, isMethod = false) {
      const { value, orm, client } = vertex
      if (orm || client) return
      const maker = vertex.code.maker?.kind ?? 'user'
      if (isFunction(value) && !isDescribed(value) && /^(user|package)$/.test(maker))
        functions.set(vertex, isMethod || syntaxOf(value)?.type === 'ClassExpression')
      for (const { to, key } of vertex.edges) if (key !== 'constructor') follow(to, isMethod || key === 'prototype')
      if (/^(user|engine)$/.test(maker)) for (const part of vertex.parts) if (!isThisOf(part.value)) follow(part.value)
    },
  })
  return functions
}

const isOfPackage = (value: unknown): boolean => isFunction(value) && makerOf(value).kind === 'package'

function changedIn(vertex: Vertex): AnyNode[] {
  const nodes = nodesIn(vertex.value as AnyFunction)
  const initialising = new Set(nodes.filter(isConstructor).flatMap((node) => descendantsOf(node)))
  const usesPackage = () => vertex.parts.some((part) => isOfPackage(part.value))
  const changed = nodes.flatMap((node) => (initialising.has(node) ? [] : changedBy(node, usesPackage)))
  // The functions of a package mostly change their own temporaries, through parameters.
  return vertex.maker?.kind === 'package' ? changed.filter((node) => /^this\b/.test(textOf(node))) : changed
}

const isConstructor = (node: AnyNode): boolean => node.type === 'MethodDefinition' && node.kind === 'constructor'

/** The expressions whose objects a node changes. */
function changedBy(node: AnyNode, usesPackage: () => boolean): AnyNode[] {
  if (node.type !== 'CallExpression')
    return assignedBy(node).flatMap((target) => (target.type === 'MemberExpression' ? target.object : []))
  const { callee, arguments: args } = node
  const text = textOf(callee)
  const isBorrowed = /\.(call|apply)$/.test(text) && mutators.has(text.split('.').at(-2) ?? '')
  const isReflective = /^(Object|Reflect)\.(assign|set|defineProperty|defineProperties|deleteProperty)$/.test(text)
  const isMutator = mutators.has(memberOf(callee)) || /^(abort|append)$/.test(memberOf(callee))
  return [
    ...(isBorrowed || isReflective || (changesArgument(text) && usesPackage()) ? args.slice(0, 1) : []),
    ...(isMutator && callee.type === 'MemberExpression' ? [callee.object] : []),
  ]
}
