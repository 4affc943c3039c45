/** Finds the exported functions of a file that use PostgreSQL or Redis. It reads syntax and imports, but no types. */
import { statSync } from 'node:fs'
import ts from 'typescript'
import { type FileHandler, type StandIn, standInsByImport } from '../../../../common/editor/handlerNotebook.js'
import { listedBy } from '../../../../runtime/language/imports.js'
import { findImport } from '../../../../runtime/language/project/findImport.js'
import { isCode } from '../../../../runtime/language/project/importGraph.js'
import { childrenOf, containsName, hasModifier, nodesIn, unwrapped } from '../../../../runtime/language/syntax.js'

export interface FoundHandler extends FileHandler {
  /** The function itself, without its wrappers. */
  readonly code: ts.SignatureDeclaration
  /** What its own file calls it, which may differ from the name of the export. */
  readonly ownName?: string
  /** The function with its wrappers. */
  readonly value: ts.Node
  /** The keys that lead to it from the module. For a method of instances, the last but one is that of the class. */
  readonly keys: readonly string[]
  /** The class of which it needs an instance. */
  readonly owner?: ts.ClassLikeDeclaration
  /** Set if the keys lead to a router, as that of Express. */
  readonly route?: { readonly method: string; readonly path: string }
  readonly standIns: readonly StandIn[]
}

type Member = Omit<FoundHandler, 'standIns'>

/** A name that the top level of a file declares. */
interface Declared {
  readonly name: string
  readonly statement: ts.Statement
  readonly value: ts.Node
  /** The module, for an import. */
  readonly from?: string
}

export const handlersInText = (path: string, text: string): FoundHandler[] =>
  functionsIn(ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)).filter(({ standIns }) => standIns.length)

/** All functions that a notebook can call, and that may wait for something. */
export function functionsIn(file: ts.SourceFile): FoundHandler[] {
  const declared = file.statements.flatMap(declaredBy)
  const membersOf = (node: ts.Node, name: string, keys: readonly string[], start: number): Member[] => {
    const value = unwrapped(node)
    if (keys.length > maxKeys) return []
    if (ts.isIdentifier(value)) {
      const found = declared.find((each) => each.name === value.text && each.value !== node && !each.from)
      const own = name === 'default' && found && !waitingFunctionIn(found.value) ? value.text : name
      return found && !ts.isIdentifier(unwrapped(found.value))
        ? [...membersOf(found.value, own, keys, found.statement.getStart()), ...routesOf(value.text, keys, file)]
        : []
    }
    const inner = (key: string) => (name === 'default' ? key : `${name}.${key}`)
    if (ts.isObjectLiteralExpression(value))
      return value.properties.flatMap((each) => {
        const key = each.name && ts.isIdentifier(each.name) ? each.name.text : undefined
        const part = ts.isPropertyAssignment(each) ? each.initializer : ts.isMethodDeclaration(each) ? each : each.name
        return key && part ? membersOf(part, inner(key), [...keys, key], each.getStart()) : []
      })
    const made = ts.isNewExpression(value) && declared.find((each) => each.name === value.expression.getText())?.value
    const type = made || value
    if (ts.isClassLike(type))
      return type.members.filter(isPublic).flatMap((each) => {
        const key = each.name?.getText() ?? ''
        const isStatic = hasModifier(each, ts.SyntaxKind.StaticKeyword)
        const part = ts.isPropertyDeclaration(each) ? each.initializer : each
        const owner = made || isStatic ? {} : { owner: type }
        const found = part ? membersOf(part, `${type.name?.text ?? name}.${key}`, [...keys, key], each.getStart()) : []
        return made && isStatic ? [] : found.map((member) => ({ ...member, ...owner }))
      })
    const code = waitingFunctionIn(value)
    const ownName = declared.find((each) => each.value === node)?.name
    return code ? [{ name, start, code, value, keys, ...(ownName && { ownName }) }] : []
  }
  const members = exportsOf(file, declared).flatMap(({ name, value, statement, keys }) =>
    membersOf(value, name, keys, statement.getStart()),
  )
  // A class may be exported together with an instance, which is the better way to its methods.
  const isBest = (member: Member) => {
    const same = members.filter(({ code }) => code === member.code)
    return member === (same.find(({ owner }) => !owner) ?? same[0])
  }
  return members.filter(isBest).map((member) => {
    const used = new Set([ts.findAncestor(member.code, ts.isClassLike) ?? member.value])
    const imports = new Set<string>()
    for (const node of used)
      for (const { name, value, from } of declared.filter(({ name }) => containsName(node, name)))
        if (from) imports.add(from)
        else if (name !== 'default') used.add(value)
    const standIns = standInsOf([...imports], file.fileName, file.text)
    const sendsSql = nodesIn(member.code).some((node) => ts.isStringLiteralLike(node) && sql.test(node.text))
    // A client that is a parameter may have no type.
    const isGiven = standIns.length === 0 && sendsSql && /\.query\(/.test(member.code.getText())
    return { ...member, standIns: isGiven ? ['postgres'] : standIns.sort() }
  })
}

const maxKeys = 3
const sql = /^\s*(select|insert|update|delete|with)\b/i

const isPublic = (member: ts.ClassElement): boolean =>
  member.name !== undefined &&
  ts.isIdentifier(member.name) &&
  !ts.isAccessor(member) &&
  !(ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier)

/** The calls such as `router.post('/orders', async (req, res) => ...)`. */
function routesOf(router: string, keys: readonly string[], file: ts.SourceFile): Member[] {
  if (!/\bRouter\(/.test(file.text)) return []
  return file.statements.filter(ts.isExpressionStatement).flatMap(({ expression: call }) => {
    if (!ts.isCallExpression(call)) return []
    const [, owner, method] = /^(\w+)\s*\.(get|post|put|patch|delete)$/.exec(call.expression.getText()) ?? []
    const [path, value] = [call.arguments[0], call.arguments.at(-1)]
    const code = owner === router && value && waitingFunctionIn(value)
    if (!code || !ts.isStringLiteralLike(path)) return []
    const name = `${method.toUpperCase()} ${path.text}`
    return { name, start: call.getStart(), code, value, keys, route: { method, path: path.text } }
  })
}

/** The module in `require('pg')`, also if a part of it is taken or called. */
export function requiredBy(node: ts.Node): string | undefined {
  if (ts.isPropertyAccessExpression(node)) return requiredBy(node.expression)
  if (!ts.isCallExpression(node)) return undefined
  const [first] = node.arguments
  const isRequire = node.expression.getText() === 'require' && first && ts.isStringLiteralLike(first)
  return isRequire ? first.text : requiredBy(node.expression)
}

function declaredBy(statement: ts.Statement): Declared[] {
  const isNamed =
    ts.isFunctionDeclaration(statement) ||
    ts.isClassDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement)
  if (isNamed) return [{ name: statement.name?.text ?? 'default', statement, value: statement }]
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name, initializer, type }) => {
      const value = initializer ?? type
      const from = value && requiredBy(value)
      return value ? namesIn(name).map((name) => ({ name, statement, value, ...(from && { from }) })) : []
    })
  if (!ts.isImportDeclaration(statement) || !statement.importClause) return []
  const value = statement.moduleSpecifier as ts.StringLiteral
  return namesIn(statement.importClause).map((name) => ({ name, statement, value, from: value.text }))
}

const namesIn = (node: ts.Node): string[] => (ts.isIdentifier(node) ? [node.text] : childrenOf(node).flatMap(namesIn))

function exportsOf(file: ts.SourceFile, declared: readonly Declared[]): (Declared & Pick<Member, 'keys'>)[] {
  return file.statements.flatMap((statement) => {
    const exported = (name: string, value: ts.Node, keys = [name]) => ({ name, statement, value, keys })
    if (ts.isExportAssignment(statement)) return [exported('default', statement.expression)]
    if (ts.isExportDeclaration(statement)) {
      const elements = statement.moduleSpecifier ? [] : (listedBy(statement) ?? [])
      return elements.map(({ name, propertyName }) => exported(name.text, propertyName ?? name))
    }
    if (ts.isExpressionStatement(statement) && ts.isBinaryExpression(statement.expression)) {
      const { left, right } = statement.expression
      const [isExport, key] = /^(?:module\.)?exports(?:\.(\w+))?$/.exec(left.getText()) ?? []
      if (!isExport) return []
      return [key ? exported(key, right, ['default', key]) : exported('default', right)]
    }
    if (!hasModifier(statement, ts.SyntaxKind.ExportKeyword)) return []
    const isDefault = hasModifier(statement, ts.SyntaxKind.DefaultKeyword)
    const own = declared.filter((each) => each.statement === statement)
    const identifierOf = (name: string) =>
      nodesIn(statement).find((node) => ts.isIdentifier(node) && node.text === name)
    return own.map(({ name, value }) =>
      isDefault
        ? exported('default', value)
        : exported(name, ts.isIdentifier(value) ? value : (identifierOf(name) ?? value)),
    )
  })
}

/** The function itself, or the one that a wrapper gets, as in `withUser(async (request) => ...)`. */
function waitingFunctionIn(value: ts.Node, isWrapped = false): ts.SignatureDeclaration | undefined {
  const node = unwrapped(value)
  if (ts.isCallExpression(node)) return node.arguments.map((each) => waitingFunctionIn(each, true)).find(Boolean)
  if (!ts.isFunctionLike(node) || !('body' in node) || !node.body) return undefined
  if (hasModifier(node, ts.SyntaxKind.AsyncKeyword)) return node
  // Without `async`, it may still return the promise of a method, such as `db.transaction(...)`.
  const last = ts.isBlock(node.body) ? node.body.statements.at(-1) : node.body
  const result = last && ts.isReturnStatement(last) ? last.expression : last
  const callee = result && ts.isCallExpression(result) && result.expression
  const isTagged = result && ts.isTaggedTemplateExpression(result)
  return !isWrapped && (isTagged || (callee && ts.isPropertyAccessExpression(callee))) ? node : undefined
}

/** Maximum number of project files through which an import is followed to a client. */
const maxDepth = 4

/** Many files take only the types of rows and the enums from Prisma, and need no database for that. */
function standInsOf(imports: readonly string[], path: string, text: string, depth = maxDepth): StandIn[] {
  const mayHavePrisma = /(Prisma|Transaction)Client\b|export \*/.test(text)
  const needed = imports.filter((specifier) => mayHavePrisma || specifier !== '@prisma/client')
  return [...new Set(needed.flatMap((specifier) => standInsBehind(specifier, path, depth)))]
}

export function standInsBehind(specifier: string, importer: string, depth = maxDepth): StandIn[] {
  if (Object.hasOwn(standInsByImport, specifier)) return [standInsByImport[specifier] as StandIn]
  const found = depth > 0 ? findImport(specifier, importer) : undefined
  const file = found?.kind === 'package' ? found.otherwise : found
  if (file?.kind !== 'file' || !isCode(file) || /[\\/]node_modules[\\/]/.test(file.path)) return []
  const { path } = file
  const modified = statSync(path, { throwIfNoEntry: false })?.mtimeMs
  const key = `${depth} ${path}`
  const last = known.get(key)
  // Lenses are asked for after each edit. A result is kept for a while, because files further on may change, too.
  if (last && last.modified === modified && performance.now() < last.until) return last.standIns
  const text = ts.sys.readFile(path) ?? ''
  const imports = ts.preProcessFile(text, true, true).importedFiles.map(({ fileName }) => fileName)
  const standIns = standInsOf(imports, path, text, depth - 1)
  known.set(key, { modified, until: performance.now() + 60_000, standIns })
  return standIns
}

const known = new Map<string, { modified: number | undefined; until: number; standIns: StandIn[] }>()
