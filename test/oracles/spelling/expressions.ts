/** `?:` or `if`, and `Object.keys` or `entries`. */
import ts from 'typescript'
import { bare, nameOf, type Rule } from './rewriting.js'

/** Exchanges `?:` and `if` wherever a function returns one of two values. */
export const branches: Rule = (_, { text, did }) => {
  const asIf = (node: ts.Node | undefined): string | undefined => {
    const value = node && bare(node)
    if (!value || !ts.isConditionalExpression(value)) return undefined
    const [test, yes, no] = [value.condition, value.whenTrue, value.whenFalse].map(text)
    return did('if', `{ if (${test}) return (${yes}); return (${no}) }`)
  }
  /** An `if` without `else` takes the last statement of its block for one. */
  const casesOf = (node: ts.Node | undefined) => {
    if (!node || !ts.isIfStatement(node)) return undefined
    const [yes, no] = [node.thenStatement, node.elseStatement ?? neighbourOf(node, 1)].map(returnedBy)
    return yes && no && { test: node.expression, yes, no, takesNext: !node.elseStatement }
  }
  return (node) => {
    if (node.parent && ts.isArrowFunction(node.parent) && node.parent.body === node) return asIf(node)
    if (ts.isReturnStatement(node)) return casesOf(neighbourOf(node, -1))?.takesNext ? '' : asIf(node.expression)
    const cases = casesOf(node)
    if (!cases || (cases.takesNext && !ts.isReturnStatement(neighbourOf(node, 1)!))) return undefined
    return did('?:', `return (${text(cases.test)}) ? (${text(cases.yes)}) : (${text(cases.no)});`)
  }
}

/** Exchanges `a || b` and `a ? true : b`, and likewise for `&&`, if `a` is a boolean. */
export const connectives: Rule =
  (_, { text, did }) =>
  (node) => {
    if (ts.isConditionalExpression(node) && isBoolean(node.condition)) {
      const { condition, whenTrue, whenFalse } = node
      if (whenFalse.kind === ts.SyntaxKind.TrueKeyword) return did('||', `!(${text(condition)}) || (${text(whenTrue)})`)
      if (whenTrue.kind === ts.SyntaxKind.TrueKeyword) return did('||', `(${text(condition)}) || (${text(whenFalse)})`)
    }
    if (!ts.isBinaryExpression(node) || !ts.isArrowFunction(node.parent) || !isBoolean(node.left)) return undefined
    const operator = node.operatorToken.getText()
    if (operator !== '||' && operator !== '&&') return undefined
    const [left, right] = [node.left, node.right].map(text)
    return did('?: for a connective', operator === '||' ? `${left} ? true : ${right}` : `${left} ? ${right} : false`)
  }

/** Exchanges `Object.keys` and `Object.values` with `Object.entries`, and `for…in` with a loop over the keys. */
export const tables: Rule = (project, { text, did }) => {
  const key = project.newName('each')
  return (node) => {
    if (ts.isForInStatement(node))
      return did(
        'Object.keys',
        `for (${text(node.initializer)} of Object.keys((${text(node.expression)}) ?? {})) ${text(node.statement)}`,
      )
    const loop = ts.isForOfStatement(node) && listingOf(node.expression)
    if (loop && loop.method === 'keys' && ts.isForOfStatement(node))
      return did('for…in', `for (${text(node.initializer)} in ${text(loop.table)}) ${text(node.statement)}`)
    const listing = listingOf(node)
    if (!listing) return undefined
    const { method, table } = listing
    if (method !== 'entries') {
      const pattern = method === 'keys' ? key : `, ${key}`
      return did('Object.entries', `Object.entries(${text(table)}).map(([${pattern}]) => ${key})`)
    }
    const path = table.getText()
    return /^[\w.]+$/.test(path)
      ? did('Object.keys', `Object.keys(${path}).map((${key}) => [${key}, ${path}[${key}]])`)
      : undefined
  }
}

function listingOf(node: ts.Node): { readonly method: string; readonly table: ts.Node } | undefined {
  if (!ts.isCallExpression(node) || !/^Object\.(keys|values|entries)$/.test(node.expression.getText())) return undefined
  return { method: nameOf(node.expression), table: node.arguments[0] }
}

function neighbourOf(node: ts.Node, offset: number): ts.Statement | undefined {
  if (!ts.isBlock(node.parent)) return undefined
  const { statements } = node.parent
  return statements[statements.indexOf(node as ts.Statement) + offset]
}

function returnedBy(node: ts.Statement | undefined): ts.Expression | undefined {
  if (node && ts.isBlock(node) && node.statements.length === 1) return returnedBy(node.statements[0])
  return node && ts.isReturnStatement(node) ? node.expression : undefined
}

function isBoolean(expression: ts.Node): boolean {
  const node = bare(expression)
  if (ts.isPrefixUnaryExpression(node)) return node.operator === ts.SyntaxKind.ExclamationToken
  if (ts.isCallExpression(node))
    return /^(matches|hasTag|includes|has|some|every)$/.test(nameOf(node.expression)) && !node.getText().includes('?.')
  if (!ts.isBinaryExpression(node)) return false
  const operator = node.operatorToken.getText()
  return /^(&&|\|\|)$/.test(operator)
    ? isBoolean(node.left) && isBoolean(node.right)
    : /^([!=]==?|[<>]=?|in)$/.test(operator)
}
