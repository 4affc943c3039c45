/** An inline or a named function. */
import ts from 'typescript'
import { bare, descendantsOf, isCallOf, isReference, nameOf, type Project, type Rule } from './rewriting.js'

/** Gives each inline function a name, and puts each named one in the place of its name. */
export const functions: Rule = (project, { text, insertBefore, did }) => {
  let isInlining = false
  const named = (node: ts.ArrowFunction): string | undefined => {
    const statement = ts.findAncestor(node, ({ parent }) => ts.isBlock(parent) || ts.isSourceFile(parent))!
    if (!isMovable(project, node, statement)) return undefined
    const name = project.newName('helper')
    const head = node.getText().slice(0, node.body.getStart() - node.getStart())
    insertBefore(statement, `const ${name} = ${head}${text(node.body)}`)
    return did('named function', name)
  }
  const inlined = (node: ts.Identifier): string | undefined => {
    const declaration = symbolAt(project, node.text, node)?.valueDeclaration
    if (!declaration || !ts.isVariableDeclaration(declaration) || !declaration.initializer) return undefined
    const value = declaration.initializer
    const isConstant = ts.getCombinedNodeFlags(declaration) & ts.NodeFlags.Const
    if (!isConstant || !ts.isArrowFunction(value) || contains(value, node) || !isMovable(project, value, node))
      return undefined
    // A statement that begins with a parenthesis would continue the line above it.
    if (ts.findAncestor(node, ts.isExpressionStatement)?.getStart() === node.getStart()) return undefined
    isInlining = true
    const copy = text(value)
    isInlining = false
    return did('inline function', ts.isShorthandPropertyAssignment(node.parent) ? `${node.text}: ${copy}` : `(${copy})`)
  }
  return (node) => {
    if (isInlining) return undefined
    if (ts.isArrowFunction(node) && (ts.isPropertyAssignment(node.parent) || isArgument(node))) return named(node)
    // A function that is neither called nor passed may be compared by identity.
    const isUsed = isReference(node) && /^(CallExpression|(Shorthand)?PropertyAssignment)$/.test(kindOf(node.parent))
    return isUsed ? inlined(node) : undefined
  }
}

/** Moves the inline guards and assigners of each machine to its implementations. */
export const implementations: Rule = (project, { text, did }) => {
  // A machine that is made from the `config` of another one would lack them.
  if (project.hasName('config')) return () => undefined
  const moved: { readonly machine: ts.Node; readonly guards: string[]; readonly actions: string[] }[] = []
  const partsOf = (node: ts.CallExpression) =>
    `${text(node.expression)}(${node.arguments.map((each) => text(each)).join(', ')})`
  return (node) => {
    if (isCallOf(node, /^createMachine$/)) {
      moved.push({ machine: node, guards: [], actions: [] })
      const machine = partsOf(node)
      const { guards, actions } = moved.pop()!
      return `${machine}.provide({ guards: { ${guards} }, actions: { ${actions} } })`
    }
    const list = moved.at(-1)
    if (
      !list ||
      ts.findAncestor(node.parent, (each) => ts.isCallExpression(each) || ts.isFunctionLike(each)) !== list.machine
    )
      return undefined
    const owner = ts.isArrayLiteralExpression(node.parent) ? node.parent.parent : node.parent
    const key = ts.isPropertyAssignment(owner) ? nameOf(owner) : ''
    const isGuard = key === 'guard' && ts.isArrowFunction(bare(node))
    if (!isGuard && !(/^(actions|entry|exit)$/.test(key) && isCallOf(node, /^assign$/))) return undefined
    const name = project.newName(isGuard ? 'isEnabled' : 'update')
    list[isGuard ? 'guards' : 'actions'].push(`${name}: ${node.getText()}`)
    return did(isGuard ? 'named guard' : 'named action', `'${name}'`)
  }
}

const kindOf = ({ kind }: ts.Node): string => ts.SyntaxKind[kind]

const isArgument = (node: ts.Node): boolean => ts.isCallExpression(node.parent) && node.parent.expression !== node

const contains = (outer: ts.Node, inner: ts.Node): boolean =>
  ts.findAncestor(inner, (each) => each === outer) !== undefined

const symbolAt = ({ checker }: Project, name: string, place: ts.Node): ts.Symbol | undefined =>
  checker.resolveName(name, place, ts.SymbolFlags.Value | ts.SymbolFlags.Alias, false)

/** Do all names in a function mean the same in another place? */
function isMovable(project: Project, moved: ts.Node, place: ts.Node): boolean {
  // A loop's own variable is not in scope before the loop.
  const scope = ts.isStatement(place) ? place.parent : place
  return descendantsOf(moved).every((node) => {
    if (node.kind === ts.SyntaxKind.ThisKeyword || node.kind === ts.SyntaxKind.SuperKeyword) return false
    if (!isReference(node)) return true
    const symbol = symbolAt(project, node.text, node)
    const isOwn = symbol?.declarations?.some((each) => contains(moved, each))
    return isOwn || symbol === symbolAt(project, node.text, scope)
  })
}
