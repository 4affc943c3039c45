/**
 * The conditions of inputs (`when`), as predicates of the state alone. A `when` that takes its node and its event gives
 * one predicate for each pair of them, so whatever caches or watches a predicate needs to know nothing else.
 */
import type { EventObject } from 'xstate'
import { withClosure } from '../../../../protocols/model/actions/action.js'
import { idsByRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { nodesIn, syntaxOf } from '../../code/functions.js'
import { type InputEntry, inputsOf } from './environmentStates.js'

type When = NonNullable<InputEntry['when']>

export interface InputCondition {
  /** Index in `Model.inputs`. */
  readonly input: number
  /** The node that would get the input; `undefined` if all nodes of the role share the condition. */
  readonly node: number | undefined
  /** Names the condition in errors. */
  readonly name: string
  readonly predicate: (state: never) => boolean
}

/**
 * Can a condition read a second argument? A parameter with a default, as in `(state, limit = 2)`, is meant for
 * something else.
 */
function takesNode(when: When): boolean {
  const syntax = syntaxOf(when)
  if (!syntax || !('params' in syntax)) return when.length !== 1
  const [first, second] = syntax.params
  if (second) return second.type !== 'AssignmentPattern' || second.left.type !== 'Identifier'
  return (
    first?.type === 'RestElement' ||
    nodesIn(when).some((node) => node.type === 'Identifier' && node.name === 'arguments')
  )
}

/** @param index position of the node in its role */
function askedFor(when: When, role: string, index: number, event: EventObject): InputCondition['predicate'] {
  return withClosure({ when, role, index, event }, (state: never) => when(state, { node: state[role][index], event }))
}

/** A condition that is true where one of the given ones is. */
export function anyOf(conditions: readonly When[]): When {
  const own = conditions.filter(takesNode)
  const shared = conditions.flatMap((when) => (takesNode(when) ? [] : (when as InputCondition['predicate'])))
  const isAllowed = (state: never) => shared.some((when) => when(state))
  return own.length === 0 ? isAllowed : (state, to) => isAllowed(state) || own.some((when) => when(state, to))
}

export class InputConditions {
  readonly count: number
  /**
   * The events of these inputs are the user's own objects, so that comparing one by identity is noticed, as with any
   * constant.
   */
  readonly #inputs: readonly InputEntry[]
  /** For each input, the number of its first condition, and the first node of its role if each node has its own. */
  readonly #starts: readonly { readonly condition: number; readonly node: number | undefined }[]
  /** Made on demand, because a simulation may have thousands of nodes, and an event for each. */
  readonly #made = new Map<number, InputCondition>()

  constructor(protocol: Protocol) {
    const [nodes, ids] = [nodesOf(protocol), idsByRole(protocol)]
    let count = 0
    this.#inputs = inputsOf(protocol)
    this.#starts = this.#inputs.map(({ when, role }) => {
      const node = when && takesNode(when) ? nodes.findIndex((each) => each.role === role) : undefined
      const condition = count
      if (when) count += node === undefined ? 1 : ids[role].length
      return { condition, node }
    })
    this.count = count
  }

  get all(): InputCondition[] {
    return Array.from({ length: this.count }, (_, condition) => this.at(condition))
  }

  /** Number of the condition under which a node gets an input, which must have a `when`. */
  numberOf(input: number, node: number): number {
    const start = this.#starts[input]
    return start.condition + node - (start.node ?? node)
  }

  /** Numbers of all conditions of an input. */
  numbersOf(input: number): number[] {
    const [first, end] = [this.#starts[input].condition, this.#starts[input + 1]?.condition ?? this.count]
    return Array.from({ length: end - first }, (_, index) => first + index)
  }

  /** The condition under which a node gets an input; `undefined` if there is none. */
  of(input: number, node: number): InputCondition | undefined {
    return this.#inputs[input].when && this.at(this.numberOf(input, node))
  }

  at(condition: number): InputCondition {
    return getOrMake(this.#made, condition, () => {
      const input = this.#starts.findLastIndex((start) => start.condition <= condition)
      const { when, role, event } = this.#inputs[input]
      const start = this.#starts[input]
      const index = condition - start.condition
      const name = `the condition of input ${event.type}`
      return start.node === undefined
        ? { input, node: undefined, name, predicate: when as InputCondition['predicate'] }
        : { input, node: start.node + index, name, predicate: askedFor(when!, role, index, event) }
    })
  }
}
