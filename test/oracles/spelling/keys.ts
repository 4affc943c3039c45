/** A key of a context under another name. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { root } from '../../docs/pages.js'
import { bare, isCallOf, isUnder, nameOf, type Project, type Rule, wrapped } from './rewriting.js'

/** A snapshot has fields of these names too, so a check might confuse the two. */
const ambiguousNames = ['value', 'status', 'output', 'children']

/** The members that JavaScript, XState and the library know. */
const knownMembers = new Set([
  ...[Array, String, Set, Map, Promise, Date, Error, Object, Function, Number].flatMap((each) =>
    [each, each.prototype].flatMap(Object.getOwnPropertyNames),
  ),
  ...[Math, JSON, console, process].flatMap(Object.getOwnPropertyNames),
  ...'context event input output error status value type target guard actions entry exit initial states on after'.split(
    ' ',
  ),
  ...'always invoke src id tags meta params delay self system children data done history description'.split(' '),
  ...['protocol-notebook', 'drivers'].flatMap(
    (name) =>
      readFileSync(join(root, `test/system/promises/offered/${name}.api.md`), 'utf8').match(/\w+(?=\??[:(<])/g) ?? [],
  ),
])

/**
 * Renames each key that it safely can. If the project only ever names the keys of a context, then just those places
 * change, and a key may get or lose an ambiguous name. Otherwise all members of that name change.
 */
export const keys: Rule = (project, { did }) => {
  const contexts = project.nodes.filter((node) => isContextLiteral(node))
  const declared = new Set(contexts.flatMap(({ properties }) => properties.map(nameOf)))
  // `broadcast` reads this one.
  declared.delete('peers')
  // A log shows the keys of the nodes by their names.
  if (project.nodes.some((node) => isCallOf(node, /^openLog$/))) declared.clear()
  const isExact = namesAllKeys(project)
  const unused = isExact ? ambiguousNames.filter((name) => !declared.has(name)) : []
  const names = new Map<string, string>()
  for (const key of declared) {
    if (!/^\w+$/.test(key) || !(isExact ? !isInText(project, key) : isOwnMember(project, key))) continue
    // The order of the keys in a table may decide ties, and the suffix keeps it.
    const name = (ambiguousNames.includes(key) ? undefined : unused.shift()) ?? project.newName(`${key}Kept`)
    names.set(key, did(ambiguousNames.includes(name) ? 'ambiguous key' : 'renamed key', name))
  }
  return (node) => {
    if (ts.isStringLiteral(node) && isKeyPath(node)) {
      const [key, ...rest] = node.text.split(/(?=[.[])/)
      return names.has(key) ? `'${names.get(key)}${rest.join('')}'` : undefined
    }
    const name = ts.isIdentifier(node) && names.get(node.text)
    if (!name || !isMemberName(node) || (isExact && !isOfContext(node.parent))) return undefined
    const isShorthand =
      ts.isShorthandPropertyAssignment(node.parent) || (ts.isBindingElement(node.parent) && !node.parent.propertyName)
    return isShorthand ? `${name}: ${node.text}` : name
  }
}

/** The options that name keys in strings. */
const isKeyPath = (node: ts.Node): boolean => isUnder(node, /^(durable|growing)$/)

function isMemberName(node: ts.Node): boolean {
  const { parent } = node
  if (ts.isBindingElement(parent))
    return (
      ts.isObjectBindingPattern(parent.parent) &&
      !parent.dotDotDotToken &&
      (parent.propertyName ?? parent.name) === node
    )
  const isMember =
    ts.isPropertyAccessExpression(parent) || ts.isObjectLiteralElementLike(parent) || ts.isClassElement(parent)
  return (isMember || ts.isPropertySignature(parent)) && parent.name === node
}

/** May a string stand for the key, as in `context['key']`, or hold it, as SQL does? */
const isInText = ({ nodes }: Project, key: string): boolean =>
  nodes.some(
    (node) =>
      (ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node)) &&
      !isKeyPath(node) &&
      /^\S*$|^\s*(select|insert|update|create|delete) |"/i.test(node.text) &&
      node.text.split(/\W/).includes(key),
  )

/** Can all members of this name be renamed, because no other code or data knows them? */
function isOwnMember(project: Project, key: string): boolean {
  const isDeclaredName = (node: ts.Node) =>
    ts.isObjectLiteralElementLike(node) &&
    nameOf(node) === key &&
    /^(nodes|states|on|actors|actions|guards|delays|expect)$/.test(nameOf(node.parent.parent))
  const isForeign = (node: ts.Node) =>
    (ts.isImportDeclaration(node) &&
      (!/^(xstate|protocol-notebook|node:.*|\..*(?<!\.json))$/.test(nameOf(node.moduleSpecifier)) ||
        node.importClause?.getText().includes('*'))) ||
    isCallOf(node, /^(readFile|readFileSync|readLog|readTrace)$/) ||
    (ts.isParameterPropertyDeclaration(node, node.parent) && nameOf(node) === key)
  return (
    !knownMembers.has(key) &&
    !isInText(project, key) &&
    !project.nodes.some((node) => isDeclaredName(node) || isForeign(node))
  )
}

const isContext = (node: ts.Node | undefined): boolean => node !== undefined && nameOf(bare(node)) === 'context'

/** The expressions that a value, or the result of a function, is one of. */
function resultsOf(expression: ts.Node): ts.Node[] {
  const node = bare(expression)
  if (ts.isArrowFunction(node)) return resultsOf(node.body)
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(resultsOf)
  if (ts.isBlock(node)) return node.statements.flatMap(returnedIn)
  return [node]
}

function returnedIn(node: ts.Node): ts.Node[] {
  if (ts.isReturnStatement(node)) return node.expression ? resultsOf(node.expression) : []
  const found: ts.Node[] = []
  if (!ts.isFunctionLike(node)) ts.forEachChild(node, (child) => void found.push(...returnedIn(child)))
  return found
}

/** The contexts, or parts of one, that a `context:` or an `assign` gives. */
function givenBy(node: ts.Node): ts.Node[] {
  if (ts.isPropertyAssignment(node) && nameOf(node) === 'context' && !isUnder(node, /^types$/))
    return resultsOf(node.initializer)
  return isCallOf(node, /^assign$/) && node.arguments.length === 1 ? resultsOf(node.arguments[0]) : []
}

const isContextLiteral = (node: ts.Node): node is ts.ObjectLiteralExpression =>
  ts.isObjectLiteralExpression(node) && ts.findAncestor(node, (each) => givenBy(each).includes(node)) !== undefined

/** Is this access, property or element of a pattern about a key of a context? */
function isOfContext(member: ts.Node): boolean {
  if (ts.isPropertyAccessExpression(member)) return isContext(member.expression)
  if (!ts.isBindingElement(member)) return isContextLiteral(member.parent)
  const whole = member.parent.parent
  return ts.isBindingElement(whole) ? isContext(whole.propertyName) : isContext(whole.initializer)
}

/** Is each context written as a literal, and read key by key? The library's machines have contexts that are not. */
function namesAllKeys({ nodes }: Project): boolean {
  const isPlain = (node: ts.Node) =>
    ts.isObjectLiteralExpression(node) &&
    node.properties.every((each) => ts.isIdentifier(each.name ?? each) && !ts.isFunctionLike(each))
  const hasNoRest = (node: ts.Node) =>
    ts.isObjectBindingPattern(node) && node.elements.every((each) => !each.dotDotDotToken)
  return nodes.every((node) => {
    if (!givenBy(node).every(isPlain) || (ts.isImportSpecifier(node) && node.propertyName)) return false
    if (ts.isPropertyAssignment(node) && nameOf(node) === 'machine' && ts.isCallExpression(node.initializer))
      return isCallOf(node.initializer, /^(createMachine|provide)$/)
    if (!ts.isIdentifier(node) || node.text !== 'context' || ts.isPropertySignature(node.parent)) return true
    const { parent } = node
    if (ts.isBindingElement(parent)) return !parent.propertyName || hasNoRest(parent.name)
    if (ts.isPropertyAssignment(parent) && parent.name === node) return true
    const { parent: user } = wrapped(ts.isPropertyAccessExpression(parent) && parent.name === node ? parent : node)
    return ts.isPropertyAccessExpression(user) || (ts.isVariableDeclaration(user) && hasNoRest(user.name))
  })
}
