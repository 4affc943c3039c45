/** Finds places where properties ask for the state of a node: `node.matches('leader')`, `node.hasTag('busy')`. */
import ts from 'typescript'
import { bySyntax, calledName, isWrapper, type MethodCall, methodCallsIn } from '../../syntax.js'
import type { Machine, Target } from '../machine.js'
import type { DeclaredProtocol } from '../reading/declaredProtocol.js'
import type { Code, Name } from '../reading/place.js'
import type { Reader } from '../reading/reader.js'
import { stateAt } from './targets.js'

/** A name in a call of `matches` or `hasTag`. */
export interface StateTest {
  readonly kind: 'matches' | 'hasTag'
  readonly name: Name
  /** Keys of the states around the named one: `['ready']` for `waiting` in `matches({ ready: 'waiting' })`. */
  readonly within: readonly string[]
  /** Machines of the nodes that the call may concern; empty if the source does not show them. */
  readonly machines: readonly Machine[]
  /** For `matches`: the named state in each of the machines. */
  readonly targets: readonly Target[]
}

/** Methods of a list that return one or several of its elements. */
const selecting = new Set(['filter', 'find', 'findLast', 'slice', 'at', 'toReversed', 'toSorted', 'concat', 'values'])

export function stateTests(reader: Reader, protocols: readonly DeclaredProtocol[]): StateTest[] {
  const found = new Map<string, StateTest>()
  for (const protocol of protocols) {
    for (const predicate of predicatesOf(protocol)) {
      for (const { call, kind } of testCallsIn(predicate.node)) {
        const role = roleOf(reader, call.expression.expression, predicate.node)
        const machine = protocol.roles.find(({ name }) => name.name === role)?.machine
        for (const test of testsOf(reader, call, kind, machine)) {
          const key = `${test.name.source}:${test.name.start}`
          const before = found.get(key)
          if (!before) found.set(key, test)
          else if (!before.machines.some((known) => known.origin === machine?.origin)) {
            const machines = [...before.machines, ...test.machines]
            found.set(key, { ...before, machines, targets: [...before.targets, ...test.targets] })
          }
        }
      }
    }
  }
  return [...found.values()]
}

/** The functions of a protocol that take a global state: its properties' predicates, and `within`. */
export function predicatesOf(protocol: DeclaredProtocol): Code[] {
  const within = protocol.settings.get('within')
  const parts = protocol.properties.flatMap(({ parts }) => parts)
  return [...parts, ...(within ? [within] : [])].filter(({ node }) => ts.isFunctionLike(node))
}

const testCallsIn = bySyntax((within: ts.Node) =>
  methodCallsIn(within).flatMap((call) => {
    const kind = calledName(call)
    return kind === 'matches' || kind === 'hasTag' ? [{ call, kind } as const] : []
  }),
)

function testsOf(reader: Reader, call: MethodCall, kind: StateTest['kind'], machine: Machine | undefined): StateTest[] {
  const [first] = call.arguments
  if (!first) return []
  const machines = machine ? [machine] : []
  const test = (name: Name, target: Target | undefined, within: readonly string[] = []): StateTest => ({
    kind,
    name,
    within,
    machines,
    targets: target ? [target] : [],
  })
  /** Tests in `matches({ leading: 'busy' })`. Each key, and the value, names a state. */
  function nested(node: ts.Expression, path: readonly string[]): StateTest[] {
    const testOf = (name: Name): StateTest => {
      const found = machine && stateAt(machine.root, { ...name, name: [...path, name.name].map(escaped).join('.') })
      return test(name, found && { ...found, name }, path)
    }
    const name = reader.name({ node })
    if (name) return [testOf(name)]
    if (!ts.isObjectLiteralExpression(node) || path.length > 10) return []
    return node.properties.flatMap((property) => {
      const key = reader.key(property, { node })
      if (!key || !ts.isPropertyAssignment(property)) return []
      return [testOf(key), ...nested(property.initializer, [...path, key.name])]
    })
  }

  const name = reader.name({ node: first })
  if (name) return [test(name, kind === 'matches' && machine ? stateAt(machine.root, name) : undefined)]
  return kind === 'matches' ? nested(first, []) : []
}

export const escaped = (key: string): string => key.replaceAll('\\', '\\\\').replaceAll('.', '\\.')

/**
 * Role of the nodes that an expression in a predicate stands for; `''` for the whole global state, `undefined` if the
 * source does not show it.
 */
function roleOf(reader: Reader, node: ts.Node, predicate: ts.Node, depth = 0): string | undefined {
  if (depth > 20) return undefined
  const of = (next: ts.Node) => roleOf(reader, next, predicate, depth + 1)
  if (isWrapper(node)) return of(node.expression)
  if (ts.isPropertyAccessExpression(node)) return of(node.expression) === '' ? node.name.text : undefined
  if (ts.isElementAccessExpression(node)) {
    const whole = of(node.expression)
    if (whole !== '') return whole
    return ts.isStringLiteral(node.argumentExpression) ? node.argumentExpression.text : undefined
  }
  if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
    return selecting.has(node.expression.name.text) ? of(node.expression.expression) : undefined
  }
  const declaration = reader.sources.declarationOf(node)
  if (!declaration) return undefined
  if (declaration.kind === 'variable') return inside(of(declaration.from), declaration.path)
  if (declaration.kind === 'element') return inside(of(declaration.of), declaration.path)
  if (declaration.kind !== 'parameter') return undefined
  if (declaration.of === predicate) return inside('', declaration.path)
  // The parameter belongs to the callback of a call such as `server.some(...)`.
  const call = declaration.of.parent
  if (!call || !ts.isCallExpression(call) || !ts.isPropertyAccessExpression(call.expression)) return undefined
  return inside(of(call.expression.expression), declaration.path)
}

function inside(whole: string | undefined, path: readonly (string | number)[]): string | undefined {
  const [first, ...more] = path
  if (whole === undefined || first === undefined) return whole
  if (whole === '') return typeof first === 'string' && first !== '...' ? inside(first, more) : undefined
  return typeof first === 'number' || first === '...' ? inside(whole, more) : undefined
}
