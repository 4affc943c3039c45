/** Finds the declaration that a name means, in cells and in files, without types. */

import ts from 'typescript'
import { originalName } from '../imports.js'
import { lastValueIn, lookUpName, scopeOf } from '../scopes.js'
import { unwrapped } from '../syntax.js'

export class Bindings {
  /** @param cells a cell sees the names of those above it */
  constructor(readonly cells: readonly ts.SourceFile[]) {}

  /** The declaration that an identifier refers to; `undefined` for a global. */
  declarationOf(name: ts.Identifier): ts.Node | undefined {
    let found = lookUpName(name, lastValueIn)
    for (let index = this.cells.indexOf(name.getSourceFile()) - 1; !found && index >= 0; index--)
      found = lastValueIn(scopeOf(this.cells[index]).get(name.text))
    return found?.parent
  }

  /** Resolves a function literal, or the name of a declared function or `const`, to the function. */
  functionOf(value: ts.Node): ts.SignatureDeclaration | undefined {
    const declared = ts.isIdentifier(value) ? this.declarationOf(value) : value
    const meant = declared && (constantValue(declared) ?? declared)
    return ts.isFunctionLike(meant) ? meant : undefined
  }

  /**
   * Where an expression such as `check` or `kit.check` comes from.
   * @returns the specifier, and the name in that module; `undefined` if it does not begin with an imported name
   */
  importOf(value: ts.Expression): { readonly from: string; readonly name: string } | undefined {
    const root = baseOf(value)
    const declared = ts.isIdentifier(root) ? this.declarationOf(root) : undefined
    const specifier = declared && ts.findAncestor(declared, ts.isImportDeclaration)?.moduleSpecifier
    if (!specifier || !ts.isStringLiteral(specifier)) return undefined
    const imported = ts.isImportSpecifier(declared) ? originalName(declared) : undefined
    return { from: specifier.text, name: imported ?? (ts.isPropertyAccessExpression(value) ? value.name.text : '') }
  }
}

/** The value of a declaration with `const`. */
export const constantValue = (node: ts.Node): ts.Expression | undefined =>
  ts.isVariableDeclaration(node) && node.parent.flags & ts.NodeFlags.Const && node.initializer
    ? unwrapped(node.initializer)
    : undefined

/** The expression at the start of a member chain: `a` for `a.b[0]`. */
export function baseOf(node: ts.Expression): ts.Expression {
  const value = unwrapped(node)
  return ts.isPropertyAccessExpression(value) || ts.isElementAccessExpression(value) ? baseOf(value.expression) : value
}
