/** Outline of a machine, for its chart: the states and transitions. */

import type { AnyStateMachine } from 'xstate'
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { stateOrderOf } from '../../common/report/chart/stateColours.js'
import type { StateOutline } from '../../common/report/outline.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { combinedLabel, expressionLabel } from '../../common/wording/chartLabels.js'
import { anonymousGuard } from '../../common/wording/transitions.js'
import { valueText } from '../../common/wording/values.js'
import { isFunction, sourceOf, syntaxOf } from '../code/functions.js'
import { kindOf } from '../code/nodeKind.js'
import { memoize, writtenText } from '../code/syntax.js'
import { type AnyStateNode, stateNodes, transitionsOf } from '../confinement/index.js'
import { type Fitted, guardText, operatorOf, transitionParts } from '../semantics/index.js'
import { actionTexts } from './actionTexts.js'

/** Outlines of all machines, by role. */
export const machinesOf = ({ nodes }: Pick<Protocol, 'nodes'>): { [role: string]: StateOutline } =>
  Object.fromEntries(Object.entries(nodes).map(([role, { machine }]) => [role, outlineOf(machine as AnyStateMachine)]))

export const outlineOf = ({ root }: AnyStateMachine): StateOutline => outline(root)

/**
 * Configuration that the author wrote. XState's own `entry` and `exit` also hold the actions
 * that start and cancel timers.
 */
interface Config {
  readonly initial?: unknown
  readonly target?: unknown
  readonly entry?: unknown
  readonly exit?: unknown
}

/** The parameters that tell the uses of a named guard apart, unless a function computes them. */
function paramsText(guard: unknown): string {
  const { params } = Object(guard)
  return params === undefined || typeof params === 'function' ? '' : `(${valueText(params)})`
}

/** Label of a guard. An anonymous function that only returns an expression is shown as that expression. */
function guardLabel(guard: unknown): string {
  const { written, guards } = Object(guard)
  if (written) return guardLabel(written)
  const operator = operatorOf(guard)
  if (operator) return combinedLabel(operator, guards.map(guardLabel))
  const name = guardText(guard) + paramsText(guard)
  if (!isFunction(guard) || name !== anonymousGuard) return name
  const body = syntaxOf(guard)?.body
  const result =
    body?.type === 'BlockStatement' ? body.body[0]?.type === 'ReturnStatement' && body.body[0].argument : body
  if (!result) return name
  // The parser saw a prefix before the source, so align the two at their ends.
  return expressionLabel(writtenText({ text: sourceOf(guard).padStart(syntaxOf(guard)!.end) }, result))
}

function outline(node: AnyStateNode): StateOutline {
  const { initial, target, entry, exit } = node.config as Config
  // The actions and guards of handlers and services are the library's, and say nothing about the author's code.
  const showsCode = !kindOf(node.machine).isGenerated
  const first = node.type === 'history' ? target : ((initial as { target?: unknown } | undefined)?.target ?? initial)
  const invokes = node.invoke.map(({ src }) =>
    typeof src === 'string' && !src.startsWith('xstate.invoke.') ? src : 'an actor',
  )
  return {
    key: node.key,
    type: node.type,
    ...(typeof first === 'string' && { initial: first }),
    ...(node.history === 'deep' && { deep: true }),
    ...(showsCode && entry !== undefined && { entry: actionTexts(entry) }),
    ...(exit !== undefined && { exit: actionTexts(exit) }),
    ...(invokes.length > 0 && { invokes }),
    transitions: transitionsOf(node).map((transition) => {
      const { on, guard, target } = transitionParts(transition)
      const { actions, reenter } = transition
      const name = guard && guard + paramsText(transition.guard)
      const condition = guard && guardLabel(transition.guard)
      return {
        on,
        ...(name && { guard: name }),
        ...(showsCode && condition !== name && { condition }),
        target,
        ...(showsCode && actions.length > 0 && { actions: actionTexts(actions) }),
        ...(reenter && target.length > 0 && { reenter: true }),
      }
    }),
    states: Object.values(node.states as Record<string, AnyStateNode>).map(outline),
  }
}

// The protocol data that a trace diagram needs: the nodes, and the order of their machines' states.

type Lanes = Required<Pick<Trace, 'nodes' | 'stateOrder'>> & Pick<Trace, 'tick' | 'services'>

/** Diagram data for each protocol. Cached, because a search can produce thousands of traces of one protocol. */
export const lanesOf = memoize(
  (protocol: Pick<Fitted, 'nodes' | 'fittedTick'>): Lanes => ({
    nodes: nodesOf(protocol),
    ...servicesOf(protocol),
    stateOrder: stateOrderOf(machinesOf(protocol)),
    ...(protocol.fittedTick && { tick: protocol.fittedTick }),
  }),
)

/** A machine without states and transitions, which only holds a place, counts as a service without methods. */
function servicesOf(protocol: Pick<Fitted, 'nodes'>): Pick<Trace, 'services'> {
  const all = nodesOf(protocol).map(({ id, role }) => ({ id, machine: protocol.nodes[role].machine }))
  const others = all.filter(({ machine }) => !kindOf(machine).isReplayed)
  const isService = (machine: AnyStateMachine) =>
    kindOf(machine).methods || machine.events.length + Object.keys(machine.states).length === 0
  const fits = others.length < all.length && others.every(({ machine }) => isService(machine))
  return fits ? { services: others.map(({ id }) => id) } : {}
}

/** The keys of the states that the code of the properties names, by their keys or their tags. Goals do not count. */
export function namedStatesOf({ nodes, properties }: Pick<Fitted, 'nodes' | 'properties'>): string[] {
  const demands = Object.values(properties).filter(({ kind }) => !traitsOf(kind).isGoal)
  const code = demands.flatMap((each) => Object.values(each).filter(isFunction).map(sourceOf))
  const words = new Set(code.flatMap((text) => text.match(/(?<=['"`.])[\w-]+(?=['"`])/g) ?? []))
  const states = Object.values(nodes).flatMap(({ machine }) => stateNodes((machine as AnyStateMachine).root).slice(1))
  return [...new Set(states.flatMap(({ key, tags }) => ([key, ...tags].some((word) => words.has(word)) ? key : [])))]
}
