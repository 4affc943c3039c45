/** Finds the code that runs in a machine's steps, and functions by their names, so that a rule can follow calls. */
import ts from 'typescript'
import { distinctBy, getOrMake } from '../../../common/util/collections.js'
import type { Guard, Machine } from '../machines/machine.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { actionsOf, effectsOfState } from '../machines/messages.js'
import type { Code, Place } from '../machines/reading/place.js'
import { type BindingPath, bindingOf } from '../machines/reading/scopes.js'
import { childrenOf, isLiteralFunction, isReference, isWrapper, returnsOf, unwrapped } from '../syntax.js'

type FunctionNode = ts.FunctionDeclaration | ts.FunctionExpression | ts.ArrowFunction | ts.MethodDeclaration

export class Functions {
  readonly #byName = new Map<string, FunctionNode>()
  readonly #within = new Map<ts.Node, readonly ts.Node[]>()

  constructor({ files }: Pick<MachineIndex, 'files'>) {
    for (const file of files.values()) for (const statement of file.statements) this.#declare(statement)
  }

  /** The function that an expression defines or names; `undefined` if it does neither. */
  of(node: ts.Node): FunctionNode | undefined {
    if (isFunction(node)) return node
    return ts.isIdentifier(node) ? this.#byName.get(node.text) : undefined
  }

  /** A syntax node, its descendants, and the code of the functions that they refer to, without duplicates. */
  within(node: ts.Node): readonly ts.Node[] {
    return getOrMake(this.#within, node, () => {
      const seen = new Set<ts.Node>()
      const left = [node]
      for (let at = left.pop(); at; at = left.pop()) {
        if (seen.has(at)) continue
        seen.add(at)
        left.push(...childrenOf(at).reverse())
        const called = ts.isIdentifier(at) && isReference(at) ? this.#byName.get(at.text) : undefined
        if (called) left.push(called)
      }
      return [...seen]
    })
  }

  /** Expressions that a function may return. Follows calls of the user's functions. */
  results(node: ts.Node, depth = 0): ts.Expression[] {
    const expression = ts.isExpression(node) ? unwrapped(node) : node
    if (depth > 8) return []
    const made = this.of(expression)
    if (made) return returnsOf(made).flatMap((each) => this.results(each, depth + 1))
    if (ts.isConditionalExpression(expression)) {
      return [...this.results(expression.whenTrue, depth + 1), ...this.results(expression.whenFalse, depth + 1)]
    }
    if (ts.isCallExpression(expression)) {
      const called = this.of(expression.expression)
      if (called) return this.results(called, depth + 1)
    }
    return ts.isExpression(expression) ? [expression] : []
  }

  #declare(statement: ts.Statement): void {
    if (ts.isFunctionDeclaration(statement) && statement.name) this.#byName.set(statement.name.text, statement)
    if (!ts.isVariableStatement(statement)) return
    for (const { name, initializer } of statement.declarationList.declarations) {
      const value = initializer && unwrapped(initializer)
      if (ts.isIdentifier(name) && value && isFunction(value)) this.#byName.set(name.text, value)
    }
  }
}

export const isFunction = (node: ts.Node): node is FunctionNode =>
  isLiteralFunction(node) || ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node)

/** The keys that lead from an argument of `owner` to the value of an expression. */
export function pathFromArgument(node: ts.Node, owner: ts.Node): BindingPath | undefined {
  const below = (whole: ts.Node, key: string | number) => pathFromArgument(whole, owner)?.concat(key)
  if (isWrapper(node)) return pathFromArgument(node.expression, owner)
  if (ts.isPropertyAccessExpression(node)) return below(node.expression, node.name.text)
  if (ts.isElementAccessExpression(node) && ts.isNumericLiteral(node.argumentExpression))
    return below(node.expression, Number(node.argumentExpression.text))
  const declared = ts.isIdentifier(node) && isReference(node) ? bindingOf(node) : undefined
  if (declared?.kind !== 'parameter' || declared.of !== owner || declared.name === node) return undefined
  const { parent } = declared.name
  return ts.isBindingElement(parent) && parent.initializer ? undefined : declared.path
}

/** Guards, actions, delays and the initial context, each once. Named ones are given at their definition. */
export function codeOf(machine: Machine): Code[] {
  const inStates = machine.states.flatMap((state) => [
    ...effectsOfState(state).filter(({ kind }) => kind !== 'named'),
    ...state.transitions.flatMap(({ guard }) => guard ?? []).flatMap(inlineGuardsOf),
  ])
  const named = machine.implementations.flatMap(({ kind, value }) => (kind === 'actor' ? [] : value))
  return distinctBy([...inStates, ...named].concat(machine.context ?? []), ({ node }) => node)
}

/** Functions in a guard, including the guards that it combines. */
export const inlineGuardsOf = (guard: Guard): Code[] =>
  'guards' in guard ? guard.guards.flatMap(inlineGuardsOf) : guard.kind === 'inline' ? [guard] : []

export const plainActionsOf = (machine: Machine): Code[] => actionsOf(machine).filter(({ kind }) => kind === 'inline')

/** Code of several machines, each piece once, because machines made by `provide` share most of their code. */
export const codeOfAll = (machines: readonly Machine[]): Code[] =>
  distinctBy(machines.flatMap(codeOf), ({ node }) => node)

/** Source range of a syntax node that is in the same cell or file as `code`. */
export const placeIn = (code: Place, node: ts.Node): Place => ({
  source: code.source,
  start: node.getStart(),
  end: node.end,
})

/**
 * True if a node is in the same file or cell as the code. A function that the code calls by name may be in another
 * cell.
 */
export const isWithin = (code: Code, node: ts.Node): boolean => node.getSourceFile() === code.node.getSourceFile()
