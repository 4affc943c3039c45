/**
 * Makes conditions from text that a user types: "two leaders", "server2 down", the name of a property, or
 * an expression over the nodes.
 */
import type { AnyStateMachine, StateValue } from 'xstate'
import { type NodeView, nodesOf, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { sumOf } from '../../common/util/collections.js'
import { errorMessage } from '../../common/util/errors.js'
import { stateNodes } from '../../engine/confinement/index.js'
import { propertyOf } from '../../engine/properties/index.js'
import type { Condition, GoalDescription } from './reach.js'

type AnyNode = NodeView<AnyStateMachine>

/**
 * Makes a condition from text.
 *
 * @param text text that the user typed
 * @param names additional names for expressions: the functions that a notebook declares
 * @throws ProtocolError with a list of possible conditions, if the text is not a condition
 */
export function readGoal(
  text: string,
  protocol: Protocol,
  names: { readonly [name: string]: unknown } = {},
): GoalDescription {
  const typed = text.trim().replace(/^reach:\s*/i, '')
  if (!typed)
    throw new ProtocolError('Say what to look for: "two leaders", a property, or an expression over the nodes.')
  return ofProperty(typed, protocol) ?? ofNodes(typed, protocol) ?? expression(typed, protocol, names)
}

function ofProperty(typed: string, protocol: Protocol): GoalDescription | undefined {
  const name = typed.replace(/^(violates?|violated)\s+/i, '').replace(/^["“](.*)["”]$/, '$1')
  if (!Object.hasOwn(protocol.properties, name)) return undefined
  const property = propertyOf(protocol, name)!
  if ('states' in property)
    throw new ProtocolError(`“${name}” is about all runs, so no single state shows it. Name a state.`)
  if (property.demand === 'one value') {
    const isValue = (value: unknown) => value !== undefined && value !== null && value !== false
    return (state) => isValue(property.value(state as never))
  }
  return property.isGoal || property.decidedBy === 'path' ? property.predicate : { violated: name }
}

const amounts = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine']

/** Conditions such as "two leaders", "no candidate", "3 followers", "server2 leader" and "server2 is down". */
function ofNodes(typed: string, protocol: Protocol): Condition | undefined {
  const [, first, rest] = /^(\S+)\s+(?:is\s+)?(\S+)$/.exec(typed) ?? []
  if (first === undefined) return undefined
  const places = placesOf(protocol)
  const place = [rest, rest.replace(/s$/, '')].find((each) => places.has(each))
  if (place === undefined) return undefined
  const node = nodesOf(protocol).find(({ id }) => id === first)
  if (node) return (state) => (state as ByRole)[node.role].some((each) => each.id === first && isIn(each, place))
  const amount = /^\d+$/.test(first) ? Number(first) : /^an?$/i.test(first) ? 1 : amounts.indexOf(first.toLowerCase())
  if (amount < 0) return undefined
  const roles = Object.keys(protocol.nodes)
  return (state) => {
    const count = sumOf(roles, (role) => (state as ByRole)[role].filter((each) => isIn(each, place)).length)
    return amount === 0 ? count === 0 : count >= amount
  }
}

type ByRole = { readonly [role: string]: readonly AnyNode[] }

/** Words for where a node can be: the keys and tags of all machines' states, `up`, `down` and `absent`. */
function placesOf({ nodes }: Protocol): ReadonlySet<string> {
  const states = Object.values(nodes).flatMap(({ machine }) => stateNodes((machine as AnyStateMachine).root))
  return new Set(['up', 'down', 'absent', ...states.flatMap(({ key, tags }) => [key, ...tags])])
}

function isIn(node: AnyNode, place: string): boolean {
  if (place === 'down' && !node.up && node.present) return true
  if (place === 'absent' && !node.present) return true
  if (place === 'up' && node.up) return true
  return node.up && (keysOf(node.value).includes(place) || node.hasTag(place as never))
}

function keysOf(value: StateValue): string[] {
  if (typeof value === 'string') return [value]
  return Object.entries(value).flatMap(([key, below]) => (below === undefined ? [key] : [key, ...keysOf(below)]))
}

const isName = (name: string): boolean => /^[A-Za-z_$][\w$]*$/.test(name) && name !== 'default'

function expression(typed: string, { name, nodes }: Protocol, names: { readonly [name: string]: unknown }): Condition {
  const own = [...Object.keys(nodes).filter(isName), 'messages', 'stabilised']
  const others = Object.keys(names).filter((other) => isName(other) && ![...own, 'state'].includes(other))
  let made: (...given: unknown[]) => unknown
  try {
    const body = `'use strict'; const { ${own.join(', ')} } = state; return (${typed}\n)`
    made = new Function(...others, 'state', body) as typeof made
  } catch (error) {
    const fault = errorMessage(error)
    throw new ProtocolError(
      `"${typed}" is not a condition of "${name}" (${fault}). Write "two leaders" with a state or a tag of its machines, a property's name, or an expression over ${own.join(', ')}.`,
    )
  }
  const values = others.map((other) => names[other])
  return (state) => {
    const value = made(...values, state)
    return Boolean(typeof value === 'function' ? value(state) : value)
  }
}
