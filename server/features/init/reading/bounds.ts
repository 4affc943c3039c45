/** Proposes `within`: bounds for the counters and lists of a context that may grow without end. */
import ts from 'typescript'
import { distinctBy } from '../../../common/util/collections.js'
import type { Value } from '../../../runtime/language/machines/reading/follow.js'
import { plainName, unwrapped } from '../../../runtime/language/syntax.js'
import type { Bound } from '../draft.js'
import type { AnalysedMachine, MachineAnalysis } from './analysis.js'
import { partOf, rootOf } from './paths.js'

/**
 * How often a counter may be incremented, or a list appended to, unless a guard has a higher limit. The more values
 * grow, the fewer increments each gets, because their combinations multiply.
 */
const stepsFor = (values: number): number => (values <= 2 ? 3 : values <= 4 ? 2 : 1)
/** A guard's limit is ignored if it takes more increments than this to reach it. */
const maxSteps = 30

export function proposedBounds(analysis: MachineAnalysis, machine: AnalysedMachine): Bound[] {
  const growing = machine.parts.syntax.flatMap((value) => {
    const growth = growthAt(analysis, value)
    const path = growth && contextPath(growth.of)
    return path && isStoredAs(value.node, path.at(-1)!) ? [{ path, growth }] : []
  })
  const steps = stepsFor(new Set(growing.map(({ path }) => path.join())).size)
  // If a value has two increments in the same direction, the larger one sets the bound.
  const sorted = growing.toSorted((a, b) => (a.growth.by ?? Number.MAX_VALUE) - (b.growth.by ?? Number.MAX_VALUE))
  const largest = distinctBy(sorted, ({ path, growth }) => `${path} ${growth.direction}`)
  return largest.map(({ path, growth }) => boundOf(analysis, machine, path, growth, steps))
}

interface Growth {
  readonly of: ts.Node
  /** `1` or `-1` for a number, `list` for a list or a string. */
  readonly direction: 1 | -1 | 'list'
  /** Size of the increment; `undefined` if it is computed. */
  readonly by: number | undefined
}

function growthAt({ code, checker }: MachineAnalysis, value: Value): Growth | undefined {
  const { node } = value
  if (ts.isSpreadElement(node) && ts.isArrayLiteralExpression(node.parent) && node.parent.elements.length > 1)
    return { of: node.expression, direction: 'list', by: 1 }
  const method = code.follower.method(value)
  if (method?.name === 'concat' || method?.name === 'push')
    return { of: method.receiver.node, direction: 'list', by: 1 }
  if (!ts.isBinaryExpression(node)) return undefined
  const { kind } = node.operatorToken
  if (kind !== ts.SyntaxKind.PlusToken && kind !== ts.SyntaxKind.MinusToken) return undefined
  const isReversed = kind === ts.SyntaxKind.PlusToken && !contextPath(node.left)
  const [of, step] = isReversed ? [node.right, node.left] : [node.left, node.right]
  const literal = code.literal({ ...value, node: step })
  if (checker.getTypeAtLocation(node).flags & ts.TypeFlags.StringLike)
    return { of, direction: 'list', by: typeof literal === 'string' ? literal.length : 8 }
  const by = typeof literal === 'number' ? Math.abs(literal) : undefined
  return { of, direction: kind === ts.SyntaxKind.PlusToken ? 1 : -1, by }
}

const numbersIn = (literals: readonly unknown[]): number[] => literals.filter((each) => typeof each === 'number')

/** The property path of a context access: `['a', 'b']` for `context.a.b`, and `['a']` for `context.a ?? 0`. */
function contextPath(expression: ts.Node): string[] | undefined {
  const node = unwrapped(expression)
  if (ts.isBinaryExpression(node) && /^(\?\?|\|\|)$/.test(node.operatorToken.getText())) return contextPath(node.left)
  const [, path] = /^(?:\w+\.)?context((?:\??\.[\w$]+)+)$/.exec(node.getText()) ?? []
  return path?.split(/\??\./).slice(1)
}

/** True if an expression is part of the new value of this key. */
const isStoredAs = (node: ts.Node, key: string): boolean =>
  ts.findAncestor(node, (each) => ts.isObjectLiteralElement(each) && !!each.name && plainName(each.name) === key) !==
  undefined

function boundOf(
  analysis: MachineAnalysis,
  machine: AnalysedMachine,
  path: readonly string[],
  { direction, ...growth }: Growth,
  steps: number,
): Bound {
  const { code, clues, checker } = analysis
  const stored = path.reduce(partOf, rootOf({ machine: machine.path }, 'context'))
  const initial = path.slice(1).reduce((value, each) => code.field(value, each), machine.context.get(path[0]))
  let type = machine.types.context
  let text = 'context'
  let mayLack = false
  for (const each of path) {
    text += `${mayLack ? '?.' : '.'}${each}`
    type = analysis.fieldOf(type, each)
    mayLack ||= !type || checker.getNonNullableType(type) !== type || (type.flags & ts.TypeFlags.Any) !== 0
  }
  const size = analysis.fieldOf(type, 'size') ? 'size' : 'length'
  const [measure, name] =
    direction === 'list' ? [`${text}${mayLack ? '?.' : '.'}${size}`, partOf(stored, size)] : [text, stored]
  const literal = code.literal(initial)
  const limits = numbersIn(clues.usesOf(name).literals)
  // An increment that comes from an event is one of its sample values: a guard's limit, or 1.
  const by = growth.by ?? Math.max(1, ...limits.map(Math.abs))
  const sign = direction === 'list' ? 1 : direction
  const items =
    initial && ts.isArrayLiteralExpression(code.follower.follow(initial).node) ? code.items(initial).length : 0
  // An initial value that comes from the input is one of its sample values: a guard's limit, or 1.
  const unknownStart = direction === 'list' ? items : sign * Math.max(1, ...limits.map((limit) => sign * limit))
  const start = typeof literal === 'number' ? literal : typeof literal === 'string' ? literal.length : unknownStart
  const distances = limits.map((limit) => sign * (limit - start) + by).filter((each) => each <= maxSteps * by)
  const bound = start + sign * Math.max(steps * by, ...distances)
  return { path, measure: mayLack ? `(${measure} ?? ${start})` : measure, sign, limit: bound }
}
