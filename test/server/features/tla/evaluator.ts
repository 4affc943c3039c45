/**
 * Visits the states of a TLA+ module, slowly and without any part of the checker: it reads the module's text. It knows
 * the part of the language that exported modules use.
 */
import { readFileSync } from 'node:fs'
import { Language, type Node, Parser } from 'web-tree-sitter'
import { toolFile } from '../../../tools.js'
import { Entries, functionFrom, keyOf, setFrom, type TlaFunction, type TlaSet, type Value } from './values.js'

/** Values of the variables. In a step, the new values have a prime. */
type State = ReadonlyMap<string, Value>
type Scope = ReadonlyMap<string, Value>

interface Operator {
  readonly parameters: readonly string[]
  readonly body: Node
}

/** Parses a module. @throws Error that names the first place that is not TLA+ */
export async function parsed(text: string): Promise<Node> {
  await Parser.init()
  const grammar = toolFile('development', '@tlaplus/tree-sitter-tlaplus/tree-sitter-tlaplus.wasm')
  const parser = new Parser()
  parser.setLanguage(await Language.load(readFileSync(grammar)))
  const tree = parser.parse(text)
  if (!tree) throw new Error('The module cannot be parsed.')
  const broken = tree.rootNode.descendantsOfType('ERROR')[0]
  if (tree.rootNode.hasError)
    throw new Error(`Not TLA+: line ${(broken?.startPosition.row ?? 0) + 1}: ${broken?.text.slice(0, 80)}`)
  return tree.rootNode
}

export class Evaluator {
  readonly #operators = new Map<string, Operator>()
  readonly #constants = new Map<string, Value>()
  readonly #variables: readonly string[]
  #state: State = new Map()

  constructor(module: Node) {
    this.#variables = module
      .descendantsOfType('variable_declaration')
      .flatMap((node) => partsOf(node!).map(({ text }) => text))
    for (const node of module.descendantsOfType('operator_definition')) {
      const named = node!.namedChildren.filter((each) => each!.type !== 'comment') as Node[]
      const equals = named.findIndex(({ type }) => type === 'def_eq')
      const [name, ...parameters] = named.slice(0, equals).map(({ text }) => text)
      this.#operators.set(name, { parameters, body: named[equals + 1] })
    }
  }

  /** All states, in the order of discovery. */
  states(): State[] {
    const found = new Map<string, State>()
    const add = (state: State) => {
      const key = this.#variables.map((name) => keyOf(state.get(name) as Value)).join('|')
      if (!found.has(key)) found.set(key, state)
    }
    const unprimed = (state: State): State => new Map([...state].map(([name, value]) => [name.replace("'", ''), value]))
    // The initial predicate gives values to variables as a step does, but without primes.
    for (const state of this.#steps(this.#bodyOf('Init'), new Map(), new Map(), '')) add(state)
    for (const state of found.values()) {
      this.#state = state
      for (const next of this.#steps(this.#bodyOf('Next'), new Map(), new Map(), "'")) add(unprimed(next))
    }
    return [...found.values()]
  }

  /** Is the invariant true in a state? */
  holds(name: string, state: State): boolean {
    this.#state = state
    return this.#value(this.#bodyOf(name), new Map()) as boolean
  }

  #bodyOf(name: string): Node {
    return this.#operators.get(name)!.body
  }

  /** Every way in which an action gives values to variables. @param prime mark of the variables that get values */
  *#steps(node: Node, scope: Scope, given: State, prime: string): Iterable<State> {
    const children = partsOf(node)
    switch (node.type) {
      case 'conj_list':
        return yield* this.#all(
          children.map((item) => partsOf(item)[1]),
          scope,
          given,
          prime,
        )
      case 'parentheses':
        return yield* this.#steps(children[0], scope, given, prime)
      case 'identifier_ref':
      case 'bound_op': {
        const operator = this.#operators.get(children[0]?.text ?? node.text)
        if (operator && operator.parameters.length === 0) return yield* this.#steps(operator.body, scope, given, prime)
        break
      }
      case 'bounded_quantification': {
        if (children[0].type !== 'exists') break
        const [, bound, body] = children
        for (const value of this.#bound(bound, scope).values)
          yield* this.#steps(body, new Map(scope).set(partsOf(bound)[0].text, value), given, prime)
        return
      }
      case 'bound_prefix_op':
        if (children[0].type !== 'unchanged') break
        for (const each of children[1].type === 'tuple_literal' ? itemsOf(children[1]) : [children[1]])
          given = new Map(given).set(`${each.text}'`, this.#state.get(each.text) as Value)
        return yield given
      case 'bound_infix_op': {
        const [left, operator, right] = children
        if (operator.type === 'lor') {
          yield* this.#steps(left, scope, given, prime)
          return yield* this.#steps(right, scope, given, prime)
        }
        if (operator.type === 'land') return yield* this.#all([left, right], scope, given, prime)
        const isVariable = this.#variables.some((name) => `${name}${prime}` === left.text)
        if (isVariable && !given.has(left.text) && (operator.type === 'eq' || operator.type === 'in')) {
          const value = this.#value(right, scope, given)
          for (const each of operator.type === 'eq' ? [value] : (value as TlaSet).keys)
            yield new Map(given).set(left.text, each)
          return
        }
      }
    }
    if (this.#value(node, scope, given) === true) yield given
  }

  *#all([first, ...others]: readonly Node[], scope: Scope, given: State, prime: string): Iterable<State> {
    if (!first) return yield given
    for (const after of this.#steps(first, scope, given, prime)) yield* this.#all(others, scope, after, prime)
  }

  #bound(bound: Node, scope: Scope): { readonly name: string; readonly values: readonly Value[] } {
    const [name, , set] = partsOf(bound)
    return { name: name.text, values: (this.#value(set, scope) as TlaSet).keys }
  }

  /** @param next values of primed variables, as far as they are known */
  #value(node: Node, scope: Scope, next?: State): Value {
    const children = partsOf(node)
    const value = (child: Node, more?: readonly [string, Value]) =>
      this.#value(child, more ? new Map(scope).set(...more) : scope, next)
    switch (node.type) {
      case 'nat_number':
        return Number(node.text)
      case 'boolean':
        return node.text === 'TRUE'
      case 'string':
        return JSON.parse(node.text) as string
      case 'parentheses':
        return value(children[0])
      case 'identifier_ref':
        return this.#named(node.text, [], scope, next)
      case 'bound_op':
        return this.#named(
          children[0].text,
          children.slice(1).map((each) => value(each)),
          scope,
          next,
        )
      case 'tuple_literal':
        return itemsOf(node).map((each) => value(each))
      case 'finite_set_literal':
        return setFrom(children.map((each) => value(each)))
      case 'set_filter': {
        const { name, values } = this.#bound(children[0], scope)
        return setFrom(values.filter((each) => value(children[1], [name, each])))
      }
      case 'set_map': {
        const { name, values } = this.#bound(children[1], scope)
        return setFrom(values.map((each) => value(children[0], [name, each])))
      }
      case 'function_literal': {
        const { name, values } = this.#bound(children[0], scope)
        return functionFrom(values.map((each) => [each, value(children[2], [name, each])]))
      }
      case 'record_literal': {
        const names = children.filter((_, index) => index % 3 === 0)
        return functionFrom(names.map(({ text }, index) => [text, value(children[3 * index + 2])]))
      }
      case 'record_value':
        return applied(value(children[0]), children[1].text)
      case 'function_evaluation':
        return applied(value(children[0]), value(children[1]))
      case 'except': {
        const before = value(children[0])
        const [place, after] = partsOf(children[1])
        const [at] = partsOf(place)
        const key = at.type === 'except_update_record_field' ? partsOf(at)[0].text : value(partsOf(at)[0])
        const changed = value(after, ['@', applied(before, key)])
        return Array.isArray(before)
          ? before.with((key as number) - 1, changed)
          : functionFrom([...(before as TlaFunction).entries, [key, changed]])
      }
      case 'prev_func_val':
        return scope.get('@') as Value
      case 'if_then_else':
        return value(children[0]) ? value(children[1]) : value(children[2])
      case 'case': {
        const arm = children.filter(({ type }) => type === 'case_arm').find((each) => value(partsOf(each)[0]))
        if (!arm) throw new Error(`No case applies: ${node.text.slice(0, 80)}`)
        return value(partsOf(arm)[2])
      }
      case 'conj_list':
        return children.every((item) => value(partsOf(item)[1]))
      case 'bounded_quantification': {
        const { name, values } = this.#bound(children[1], scope)
        const isTrue = (each: Value) => value(children[2], [name, each]) as boolean
        return children[0].type === 'exists' ? values.some(isTrue) : values.every(isTrue)
      }
      case 'bound_postfix_op':
        return next?.get(node.text) ?? this.#after(children[0], scope, next as State)
      case 'bound_prefix_op':
        return this.#prefixed(children[0].type, children[1], scope, next)
      case 'bound_infix_op':
        return this.#infixed(children[1].type, children[0], children[2], value)
      default:
        throw new Error(`The evaluator does not know ${node.type}: ${node.text.slice(0, 80)}`)
    }
  }

  /** Value of an expression after the step. */
  #after(node: Node, scope: Scope, next: State): Value {
    const before = this.#state
    this.#state = new Map([...next].map(([name, value]) => [name.replace("'", ''), value]))
    try {
      return this.#value(node, scope)
    } finally {
      this.#state = before
    }
  }

  #prefixed(operator: string, operand: Node, scope: Scope, next?: State): Value {
    switch (operator) {
      case 'lnot':
        return !this.#value(operand, scope, next)
      case 'negative':
        return -(this.#value(operand, scope, next) as number)
      case 'union':
        return setFrom((this.#value(operand, scope, next) as TlaSet).keys.flatMap((each) => (each as TlaSet).keys))
      case 'enabled':
        for (const _ of this.#steps(operand, scope, new Map(), "'")) return true
        return false
      default:
        throw new Error(`The evaluator does not know ${operator}.`)
    }
  }

  #infixed(operator: string, left: Node, right: Node, value: (node: Node) => Value): Value {
    if (operator === 'land') return value(left) && value(right)
    if (operator === 'lor') return value(left) || value(right)
    const [a, b] = [value(left), value(right)]
    switch (operator) {
      case 'eq':
        return keyOf(a) === keyOf(b)
      case 'neq':
        return keyOf(a) !== keyOf(b)
      case 'in':
        return (b as TlaSet).has(a)
      case 'gt':
        return a > b
      case 'plus':
        return (a as number) + (b as number)
      case 'minus':
        return (a as number) - (b as number)
      case 'dots_2':
        return setFrom(
          Array.from({ length: Math.max(0, (b as number) - (a as number) + 1) }, (_, i) => (a as number) + i),
        )
      case 'cup':
        return setFrom([...(a as TlaSet).keys, ...(b as TlaSet).keys])
      case 'setminus':
        return setFrom((a as TlaSet).keys.filter((each) => !(b as TlaSet).has(each)))
      case 'oplus':
        return bagSum(a as TlaFunction, b as TlaFunction, 1)
      case 'ominus':
        return bagSum(a as TlaFunction, b as TlaFunction, -1)
      case 'circ':
        return typeof a === 'string' ? a + (b as string) : [...(a as Value[]), ...(b as Value[])]
      default:
        throw new Error(`The evaluator does not know ${operator}.`)
    }
  }

  #named(name: string, values: readonly Value[], scope: Scope, next?: State): Value {
    const known =
      scope.get(name) ?? (next?.get(name) as Value | undefined) ?? this.#state.get(name) ?? this.#constants.get(name)
    if (known !== undefined) return known
    const operator = this.#operators.get(name)
    if (!operator) return builtin(name, values)
    const { parameters, body } = operator
    const result = this.#value(body, new Map(parameters.map((parameter, index) => [parameter, values[index]])), next)
    // The tables never change.
    if (parameters.length === 0 && body.type === 'tuple_literal') this.#constants.set(name, result)
    return result
  }
}

function builtin(name: string, [a, b, c]: readonly Value[]): Value {
  const list = a as Value[]
  switch (name) {
    case 'EmptyBag':
      return functionFrom([])
    case 'SetToBag':
      return functionFrom((a as TlaSet).keys.map((each) => [each, 1]))
    case 'BagToSet':
      return setFrom((a as TlaFunction).keys)
    case 'BagCardinality':
      return (a as TlaFunction).entries.reduce((sum, [, count]) => sum + (count as number), 0)
    case 'Cardinality':
      return (a as TlaSet).size
    case 'Len':
      return list.length
    case 'Head':
      return list[0]
    case 'Tail':
      return list.slice(1)
    case 'Append':
      return [...list, b]
    case 'SubSeq':
      return list.slice((b as number) - 1, c as number)
    default:
      throw new Error(`The evaluator does not know ${name}.`)
  }
}

function bagSum(a: TlaFunction, b: TlaFunction, sign: 1 | -1): TlaFunction {
  const count = (bag: TlaFunction, each: Value) => (bag.get(each) as number | undefined) ?? 0
  const all = setFrom([...a.keys, ...b.keys]).keys.map(
    (each) => [each, count(a, each) + sign * count(b, each)] as const,
  )
  return functionFrom(all.filter(([, sum]) => sum > 0))
}

function applied(to: Value, argument: Value): Value {
  const found = to instanceof Entries ? (to as TlaFunction).get(argument) : (to as Value[])[(argument as number) - 1]
  if (found === undefined) throw new Error(`${keyOf(argument)} is not in the domain.`)
  return found
}

/** Named children, without comments. */
const partsOf = (node: Node): Node[] => node.namedChildren.filter((each) => each!.type !== 'comment') as Node[]

/** Items of a tuple. */
const itemsOf = (node: Node): Node[] => partsOf(node).slice(1, -1)
