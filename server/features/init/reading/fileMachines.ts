/** Finds the machines of a file by its syntax, and how a notebook can import each. */

import ts from 'typescript'
import type { FileMachine } from '../../../common/editor/firstNotebook.js'
import { listedBy } from '../../../runtime/language/imports.js'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { hiddenNames } from '../../../runtime/language/project/hiddenNames.js'
import { childrenOf, containsName, hasModifier, isIdentifier, unwrapped } from '../../../runtime/language/syntax.js'
import { Code } from './code.js'
import { type MachineCalls, machineCalls } from './machineParts.js'

export interface FoundMachine extends FileMachine {
  readonly calls: MachineCalls
  /** The machine, the function that returns it, or the class with such a method. */
  readonly declared: ts.Node
  /** The function or method that returns the machine, if it has to be called. */
  readonly factory?: ts.SignatureDeclaration
  /** The method, getter or field of the class `declared`. */
  readonly member?: ts.ClassElement
  /** How to get the machine from the object or the actor that holds it, such as `.machine`. */
  readonly suffix?: string
  /** Name under which the file exports `declared`: `default` for the default export. See also `hiddenNames.ts`. */
  readonly exportedAs?: string
}

/** The machines in a text. Reads no other file and no types, so it is cheap enough for code lenses. */
export function machinesInText(path: string, text: string): FileMachine[] {
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)
  return machinesIn(file, new Code(file)).map(plainMachine)
}

export const plainMachine = ({ name, start, obstacle, exportAt }: FoundMachine): FileMachine => ({
  name,
  start,
  ...(obstacle && { obstacle }),
  ...(exportAt !== undefined && { exportAt }),
})

/** True if a machine names another machine of its file, for example as its child. */
export function uses({ declared, calls }: FoundMachine, other: FoundMachine): boolean {
  return [declared, ...calls.implementations.map(({ node }) => node)].some((node) => containsName(node, other.name))
}

/** The machines of a file, in source order. If it has none, its exported configurations count as machines. */
export function machinesIn(file: ts.SourceFile, code: Code): FoundMachine[] {
  const exports = exportsOf(file)
  const hiddenButImportable = ts.isExternalModule(file) ? hiddenNames(file) : []
  const found: FoundMachine[] = []
  const configs: FoundMachine[] = []
  for (const statement of file.statements) {
    const start = statement.getStart()
    const before = found.length
    for (const { name, node, exportedAs = exports.get(name) } of declaredBy(statement)) {
      const hidden = { obstacle: 'notExported' as const, ...(ts.isExternalModule(file) && { exportAt: start }) }
      const access = exportedAs ? { exportedAs } : hiddenButImportable.includes(name) ? {} : hidden
      if (!ts.isClassLike(node)) {
        const made = madeBy(code, { node })
        if (made) found.push({ name, start, declared: node, ...made, ...access })
        const config = { node }
        if (exportedAs && code.field(config, 'states') && code.field(config, 'initial'))
          configs.push({ name, start, declared: node, calls: { config, implementations: [] }, exportedAs })
        continue
      }
      for (const member of node.members) {
        if (!member.name || !ts.isIdentifier(member.name)) continue
        const value = ts.isPropertyDeclaration(member) ? (member.initializer ?? assignedTo(member)) : member
        const made = value && madeBy(code, { node: value })
        if (made)
          found.push({
            name: `${name}.${member.name.text}`,
            start: member.getStart(),
            declared: node,
            member,
            ...made,
            ...access,
          })
      }
    }
    if (found.length === before) found.push(...enclosedIn(statement, code))
  }
  return found.length > 0 ? found : configs
}

/** The value that the constructor gives a field. */
function assignedTo(field: ts.PropertyDeclaration): ts.Node | undefined {
  const statements = field.parent.members.find(ts.isConstructorDeclaration)?.body?.statements
  return statements
    ?.filter(ts.isExpressionStatement)
    .map(({ expression }) => expression)
    .filter(ts.isBinaryExpression)
    .find(({ left }) => left.getText() === `this.${field.name.getText()}`)?.right
}

function madeBy(code: Code, value: Value): Pick<FoundMachine, 'calls' | 'factory' | 'suffix'> | undefined {
  const meant = code.follower.follow(value)
  const isFactory = ts.isFunctionLike(meant.node)
  const results = isFactory ? code.follower.results(meant) : [value]
  const [calls] = results.flatMap((each) => machineCalls(code, each) ?? [])
  // A machine that is declared elsewhere is found there.
  const isOwn = ({ calls }: Held) => ts.findAncestor(calls.created?.node, (node) => node === value.node)
  const made = calls ? { calls } : results.flatMap((each) => heldBy(code, each)).find(isOwn)
  return made && { ...made, ...(ts.isFunctionLike(meant.node) && { factory: meant.node }) }
}

type Held = Pick<FoundMachine, 'calls' | 'suffix'>

/** The machines in the fields of an object, or the machine of an actor. */
function heldBy(code: Code, value: Value): Held[] {
  const call = code.follower.follow(value)
  const actor = (code.callee(call) === 'start' && code.follower.method(call)?.receiver) || call
  const parts = code.callee(actor) === 'createActor' ? new Map([['logic', argumentOf(actor, 0)]]) : code.entries(value)
  return [...parts].flatMap(([key, part]) => {
    const calls = part && isIdentifier(key) && machineCalls(code, part)
    return calls ? [{ calls, suffix: `.${key}` }] : []
  })
}

/** Machines that are made somewhere inside a statement, where no import reaches them. */
function enclosedIn(node: ts.Node, code: Code): FoundMachine[] {
  const value = { node }
  const calls = code.callee(value) === 'createMachine' && machineCalls(code, value)
  if (calls) {
    const name = ts.isVariableDeclaration(node.parent) ? node.parent.name.getText() : 'machine'
    return [{ name, start: node.getStart(), obstacle: 'enclosed', declared: node, calls }]
  }
  return childrenOf(node).flatMap((child) => enclosedIn(child, code))
}

interface Declared {
  readonly name: string
  readonly node: ts.Node
  readonly exportedAs?: string | undefined
}

function declaredBy(statement: ts.Statement): Declared[] {
  const has = (kind: ts.ModifierSyntaxKind) => hasModifier(statement, kind)
  const declared = (name: string, node: ts.Node): Declared => ({
    name,
    node,
    exportedAs: has(ts.SyntaxKind.DefaultKeyword) ? 'default' : has(ts.SyntaxKind.ExportKeyword) ? name : undefined,
  })
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name, initializer }) =>
      ts.isIdentifier(name) && initializer ? [declared(name.text, initializer)] : [],
    )
  if (ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement))
    return [declared(statement.name?.text ?? 'default', statement)]
  return exportedBy(statement).flatMap(([name, node]) =>
    ts.isIdentifier(unwrapped(node)) ? [] : [{ name, node, exportedAs: name }],
  )
}

/** Maps local names to exported names, for exports that are separate from the declaration: `export { a as b }`. */
const exportsOf = (file: ts.SourceFile): Map<string, string> =>
  new Map(
    file.statements.flatMap(exportedBy).flatMap(([name, node]) => {
      const local = unwrapped(node)
      return ts.isIdentifier(local) ? [[local.text, name] as const] : []
    }),
  )

/** What `export default a`, `export { a }` and their CommonJS forms export, by the exported name. */
function exportedBy(statement: ts.Statement): (readonly [string, ts.Node])[] {
  if (ts.isExportAssignment(statement)) return [['default', statement.expression]]
  if (ts.isExportDeclaration(statement) && !statement.moduleSpecifier && !statement.isTypeOnly) {
    const values = listedBy(statement)?.filter(({ isTypeOnly }) => !isTypeOnly) ?? []
    return values.map(({ name, propertyName = name }) => [name.text, propertyName])
  }
  if (!ts.isExpressionStatement(statement) || !ts.isBinaryExpression(statement.expression)) return []
  const { left, right } = statement.expression
  const [, name] = /^(?:module\.)?exports\.([\w$]+)$/.exec(left.getText()) ?? []
  if (name) return [[name, right]]
  if (left.getText() !== 'module.exports') return []
  if (!ts.isObjectLiteralExpression(right)) return [['default', right]]
  return right.properties.flatMap((each) =>
    each.name && ts.isIdentifier(each.name)
      ? [[each.name.text, ts.isPropertyAssignment(each) ? each.initializer : each.name]]
      : [],
  )
}
