/**
 * Side-effect analysis: finds the cells that can be skipped without affecting other cells. A cell qualifies only if
 * everything that it evaluates is known to be free of side effects.
 */

import { isBuiltin } from 'node:module'
import ts from 'typescript'
import { traitsOf } from '../../../common/util/globals.js'
import { specifierOf } from '../imports.js'
import { isXState } from '../project/xstateCopy.js'
import { assignedBy, liesIn, nodesIn, unwrapped } from '../syntax.js'
import { type Bindings, baseOf, constantValue } from './bindings.js'

export const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Methods of JavaScript's values, of protocols and of machines that change nothing. */
const pureMethods =
  words(`assign at concat createAction createMachine createStateConfig enqueueActions extend raise sendTo
  endsWith entries flat get has includes indexOf join keys padEnd padStart
  provide repeat slice split startsWith toFixed toLocaleString toLowerCase toReversed toString toUpperCase trim values with`)
/** Methods that have no side effects, provided that their callback has none. */
const callingMethods = words(
  'every filter find findIndex findLast flatMap forEach from map reduce replace replaceAll some then toSorted',
)
/** Methods that change their object. */
const changingMethods = words(
  'add clear copyWithin delete fill getOrInsert getOrInsertComputed pop push reverse set shift sort splice unshift',
)
/** These change no value, but another cell can tell that they were called. */
const locking = /^Object\.(?:freeze|seal)$/
/** Functions of XState that start actors or wait for them. */
const actorFunctions = words('createActor interpret toPromise waitFor')

export const isLibrary = (specifier: string): boolean => specifier === 'protocol-notebook' || isXState(specifier)

export class Effects {
  readonly #bindings: Bindings
  /** Property names under which the author's code defines functions. */
  readonly #methods = new Set<string>()
  readonly #hasHiddenEffects: boolean
  /** True if loading a file or a package may change something outside of it. */
  #importsAct = false

  /**
   * @param modules the files that the cells import
   * @param areComplete false if the cells may load other code, too
   */
  constructor(bindings: Bindings, modules: readonly ts.SourceFile[], areComplete: boolean) {
    this.#bindings = bindings
    const nodes = [...bindings.cells, ...modules].flatMap(nodesIn)
    for (const node of nodes) {
      const isMember = ts.isPropertyAssignment(node) || ts.isPropertyDeclaration(node)
      const value = ts.isShorthandPropertyAssignment(node) ? node.name : isMember ? node.initializer : undefined
      if (ts.isMethodDeclaration(node) || (value && bindings.functionOf(value)))
        this.#methods.add((node as ts.NamedDeclaration).name?.getText() ?? '')
    }
    this.#hasHiddenEffects = nodes.some((node) => this.#isHiddenEffect(node))
    this.#importsAct = !areComplete || modules.some((module) => this.mayHave(module))
  }

  /** True unless the cell is known to change nothing that another cell could see. */
  mayHave(cell: ts.SourceFile): boolean {
    return this.#hasHiddenEffects || this.#acts(cell, cell, new Set())
  }

  /**
   * True if the cell shows that it changes a value outside of it: by an assignment, or by a call or an import that it
   * makes only for the effect. Unlike {@link mayHave}, this leaves out cells that write files or start programs.
   */
  changesValues(cell: ts.SourceFile): boolean {
    return nodesIn(cell).some((node) => {
      if (ts.isImportDeclaration(node)) return !node.importClause
      const change = changedBy(node)
      if (change) return !enclosingFunction(node) && !this.#isOwn(change, cell)
      if (!ts.isCallExpression(node) || enclosingFunction(node)) return false
      const { parent } = ts.isAwaitExpression(node.parent) ? node.parent : node
      if (!ts.isExpressionStatement(parent)) return false
      return (
        !isBuiltin(this.#bindings.importOf(node.expression)?.from ?? '') && this.#callActs(node, false, cell, new Set())
      )
    })
  }

  /**
   * May evaluating this syntax node have a side effect?
   * @param scope the cell or the function whose own variables may change
   * @param seen functions that are examined already
   */
  #acts(node: ts.Node, scope: ts.Node, seen: Set<ts.Node>): boolean {
    // Defining a function has no effect. `#isHiddenEffect` covers what it may do when the library calls it.
    if (ts.isFunctionLike(node) || (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node))) return false
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
      const specifier = specifierOf(node)
      return this.#importsAct && !!specifier && !isLibrary(specifier.text)
    }
    if (ts.isTaggedTemplateExpression(node) || ts.isDecorator(node) || ts.isExternalModuleReference(node)) return true
    const target = changedBy(node)
    if (target && !this.#isOwn(target, scope)) return true
    const isCall = ts.isCallExpression(node) || ts.isNewExpression(node)
    if (isCall && this.#callActs(node, target !== undefined, scope, seen)) return true
    return ts.forEachChild(node, (child) => this.#acts(child, scope, seen)) ?? false
  }

  /** @param changesOwn true for a call that is known to change an object of the scope */
  #callActs(call: ts.CallExpression | ts.NewExpression, changesOwn: boolean, scope: ts.Node, seen: Set<ts.Node>) {
    const runs = (value: ts.Expression): boolean => {
      const called = this.#bindings.functionOf(unwrapped(value))
      if (!called) return !this.#isPureGlobal(value)
      if (seen.has(called)) return false
      seen.add(called)
      const own = liesIn(called, scope) ? scope : called
      return ts.forEachChild(called, (child) => this.#acts(child, own, seen)) ?? false
    }
    const callee = unwrapped(call.expression)
    const given = [...(call.arguments ?? [])]
    const method = ts.isPropertyAccessExpression(callee) ? callee.name.text : undefined
    const imported = this.#bindings.importOf(callee)
    if (imported && isLibrary(imported.from)) return actorFunctions.has(imported.name)
    if (this.#isPureGlobal(callee)) return given.some((each) => this.#bindings.functionOf(each) && runs(each))
    if (method === undefined) return runs(callee)
    if (this.#methods.has(method)) return true
    if (!callingMethods.has(method) && method !== 'sort') return !changesOwn && !pureMethods.has(method)
    const callback = given[/^(?:from|replace)/.test(method) ? 1 : 0]
    return callback !== undefined && !ts.isStringLiteralLike(callback) && runs(callback)
  }

  #isPureGlobal(node: ts.Expression): boolean {
    const base = baseOf(node)
    return ts.isIdentifier(base) && !!traitsOf(node.getText()).skipping && !this.#bindings.declarationOf(base)
  }

  /** True for a variable of the scope, and for a member of an object that the scope has made. */
  #isOwn({ changed, isObject }: Change, scope: ts.Node): boolean {
    const declared = ts.isIdentifier(changed) ? this.#bindings.declarationOf(changed) : undefined
    if (!declared || !liesIn(declared, scope)) return isObject && isFresh(changed)
    const value = constantValue(declared)
    return !isObject || (value !== undefined && isFresh(value))
  }

  /**
   * True for code that may change shared state without a call that shows it: a predicate that counts, a getter, an
   * iterator that is used up.
   */
  #isHiddenEffect(node: ts.Node): boolean {
    if (ts.isYieldExpression(node) || (ts.isNewExpression(node) && node.expression.getText() === 'Proxy')) return true
    const isKept = ts.isCallExpression(node) && ts.isVariableDeclaration(node.parent) && !enclosingFunction(node)
    if (isKept && /(?<!^Object)\.(?:values|keys|entries|matchAll)$/.test(node.expression.getText())) return true
    const change = changedBy(node)
    const within = change && enclosingFunction(node)
    return !!within && (change.isObject ? this.#mayBeShared(change.changed, within) : !this.#isOwn(change, within))
  }

  /** True for a function that is an argument, or that the library gets within one, such as a method of a service. */
  #isCallback(written: ts.Node): boolean {
    if (ts.isCallExpression(written.parent)) return true
    const isLiteral = (node: ts.Node) =>
      ts.isPropertyAssignment(node) || ts.isObjectLiteralExpression(node) || ts.isArrayLiteralExpression(node)
    let call = ts.findAncestor(written.parent, (node) => !isLiteral(node))
    // As in `setup(...).createMachine(...)`.
    while (call && ts.isCallExpression(call) && ts.isCallExpression(baseOf(call.expression)))
      call = baseOf(call.expression)
    const imported = call && ts.isCallExpression(call) ? this.#bindings.importOf(call.expression) : undefined
    return imported !== undefined && isLibrary(imported.from)
  }

  /**
   * True if other code may see the object. False if the function `within` created it, or receives it as a callback
   * parameter, such as an accumulator or a draft.
   */
  #mayBeShared(object: ts.Expression, within: ts.Node): boolean {
    const base = baseOf(object)
    if (base.kind === ts.SyntaxKind.ThisKeyword) return !ts.isConstructorDeclaration(within)
    // A function or a method may return an object that it keeps.
    if (ts.isCallExpression(base))
      return !isFresh(base) && !this.#isPureGlobal(base.expression) && this.#mayBeShared(base.expression, within)
    if (!ts.isIdentifier(base)) return false
    const declared = this.#bindings.declarationOf(base)
    if (!declared || !liesIn(declared, within)) return true
    const holder = ts.findAncestor(declared, (node) => ts.isParameter(node) || ts.isVariableDeclaration(node))
    if (holder && ts.isParameter(holder)) return !this.#isCallback(holder.parent)
    const value = holder && ts.isVariableDeclaration(holder) ? holder.initializer : undefined
    // Follow only an initialiser that ends before this use, or `var a = a` would recurse forever.
    return !value || liesIn(base, value) || value.end > base.pos || this.#mayBeShared(value, within)
  }
}

/** The names whose objects a cell changes outside of its functions: `settings` in `settings.limit = 3`. */
export const changedNames = (cell: ts.SourceFile): ts.Identifier[] =>
  nodesIn(cell).flatMap((node) => {
    const change = changedBy(node)
    return change?.isObject && !enclosingFunction(node) ? [baseOf(change.changed)].filter(ts.isIdentifier) : []
  })

/** Does a cell assign to a member of this name, on whatever object? */
export const assignsMember = (cell: ts.SourceFile, name: string): boolean =>
  nodesIn(cell)
    .flatMap((node) => assignedBy(node) ?? [])
    .some((target) => {
      const key = ts.isElementAccessExpression(target) ? target.argumentExpression : undefined
      if (key) return ts.isStringLiteralLike(key) && key.text === name
      return ts.isPropertyAccessExpression(target) && target.name.text === name
    })

interface Change {
  readonly changed: ts.Expression
  /** True if the content of an object changes, false if a variable does. */
  readonly isObject: boolean
}

function changedBy(node: ts.Node): Change | undefined {
  if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
    const { expression, name } = node.expression
    const path = ts.isIdentifier(expression) ? `${expression.text}.${name.text}` : ''
    const isGlobal = traitsOf(path).conduct === 'writes' || locking.test(path)
    const object = isGlobal ? node.arguments[0] : changingMethods.has(name.text) ? expression : undefined
    return object && { changed: unwrapped(object), isObject: true }
  }
  const assigned = assignedBy(node)
  const target = assigned && unwrapped(assigned)
  if (target && (ts.isPropertyAccessExpression(target) || ts.isElementAccessExpression(target)))
    return { changed: unwrapped(target.expression), isObject: true }
  return target && { changed: target, isObject: false }
}

/** True for an expression that makes a new object. */
const isFresh = (value: ts.Expression): boolean =>
  ts.isArrayLiteralExpression(value) ||
  ts.isObjectLiteralExpression(value) ||
  ((ts.isNewExpression(value) || ts.isCallExpression(value)) &&
    /^(?:Array|Map|Set|structuredClone|Object\.(?:keys|values|entries))$|\.(?:filter|from|map|slice)$/.test(
      value.expression.getText(),
    ))

/** The function in which code runs. A function that a method such as `map` calls at once is part of its caller. */
const enclosingFunction = (node: ts.Node): ts.Node | undefined =>
  ts.findAncestor(node, (each) => {
    if (!ts.isFunctionLike(each)) return false
    const callee = ts.isCallExpression(each.parent) ? each.parent.expression : undefined
    return !(callee && ts.isPropertyAccessExpression(callee) && callingMethods.has(callee.name.text))
  })
