/** Proposes typical properties of a protocol, with its own roles, states and context. */
import ts from 'typescript'
import { keyText } from '../../../common/wording/source.js'
import type { Edit } from '../lint/rule.js'
import type { DeclaredProtocol, DeclaredRole } from '../machines/reading/declaredProtocol.js'
import { isLiteralFunction, plainName, withoutParentheses } from '../syntax.js'
import { inserted, type Refactoring, type Span, touches } from './refactoring.js'

interface Template {
  readonly name: string
  readonly kind: string
  /** Source text of the property's arguments. */
  readonly of: string
}

/** Names of states that only one node should have at a time, and of fields on which nodes should agree. */
const single = /leader|primary|master|coordinator|holder|holding|critical|locked|owner|active/i
const agreed = /decided|decision|chosen|value|outcome|committed|result/i
const maxTemplates = 8

export function addProperties(protocol: DeclaredProtocol, span: Span): Refactoring[] {
  const properties = protocol.settings.get('properties')
  if (!properties || !touches(properties, span) || !ts.isFunctionLike(properties.node)) return []
  const object = returnedBy(properties.node)
  if (!object) return []
  const known = new Set(protocol.properties.map(({ name }) => name.name))
  return templatesFor(protocol)
    .filter(({ name }) => !known.has(name))
    .slice(0, maxTemplates)
    .flatMap((template): Refactoring[] => {
      const kinds = kindsOf(properties.source, properties.node as ts.ArrowFunction, template.kind)
      if (!kinds) return []
      const text = `${keyText(template.name)}: ${kinds.call}(${template.of})`
      const edits = [...kinds.edits, inserted(properties.source, object, text)]
      return [{ title: `Add property "${template.name}"`, kind: 'refactor.rewrite', edits }]
    })
}

function templatesFor({ roles }: DeclaredProtocol): Template[] {
  return [
    ...roles.flatMap((role) => statesOf(role).flatMap((state) => ofState(role.name.name, state, role.count !== 1))),
    ...roles.filter(({ count }) => count !== 1).flatMap(agreements),
    { name: 'no deadlock', kind: 'noDeadlock', of: '' },
  ]
}

/**
 * Top-level states that only one node should have, judging by their names. If there are none, the states without
 * transitions.
 */
function statesOf({ machine }: DeclaredRole): string[] {
  const states = machine?.origin.root.children ?? []
  const named = states.filter(({ key }) => single.test(key))
  const chosen = named.length > 0 ? named : states.filter(({ transitions }) => transitions.length === 0)
  return chosen.map(({ key }) => key)
}

function ofState(role: string, state: string, several: boolean): Template[] {
  const [param, is] = [`({ ${role} })`, `(node) => node.matches('${state}')`]
  const some = `${param} => ${role}.some(${is})`
  return [
    ...(several
      ? [{ name: `never two in ${state}`, kind: 'always', of: `${param} => ${role}.filter(${is}).length <= 1` }]
      : []),
    { name: `some ${role} reaches ${state}`, kind: 'reachable', of: some },
    { name: `eventually some ${role} is in ${state}`, kind: 'eventually', of: some },
  ]
}

function agreements({ name: { name: role }, machine }: DeclaredRole): Template[] {
  return (machine?.setup?.context?.members ?? [])
    .map(({ name }) => name.name)
    .filter((field) => agreed.test(field))
    .map((field) => ({
      name: `agreement on ${field}`,
      kind: 'always',
      of: `({ ${role} }) => new Set(${role}.map((node) => node.context.${field}).filter((value) => value !== undefined && value !== null)).size <= 1`,
    }))
}

/**
 * The expression for a property constructor such as `always` inside the user's `properties` function, and the edits
 * that bring it into scope.
 */
function kindsOf(
  source: string,
  { parameters, body }: ts.ArrowFunction,
  kind: string,
): { call: string; edits: Edit[] } | undefined {
  const [first] = parameters
  if (!first) {
    const open = body.getSourceFile().text.lastIndexOf('(', parameters.end)
    return { call: kind, edits: [{ source, start: open + 1, end: open + 1, text: `{ ${kind} }` }] }
  }
  const { name } = first
  if (ts.isIdentifier(name)) return { call: `${name.text}.${kind}`, edits: [] }
  if (!ts.isObjectBindingPattern(name)) return undefined
  const bound = name.elements.find((each) => plainName(each.propertyName ?? each.name) === kind)
  if (bound) return ts.isIdentifier(bound.name) ? { call: bound.name.text, edits: [] } : undefined
  const last = name.elements.at(-1)
  const at = last?.end ?? name.getStart() + 1
  return { call: kind, edits: [{ source, start: at, end: at, text: last ? `, ${kind}` : ` ${kind} ` }] }
}

/** Object literal that a function returns; `undefined` if it returns anything else. */
function returnedBy(node: ts.Node): ts.ObjectLiteralExpression | undefined {
  if (!isLiteralFunction(node) && !ts.isMethodDeclaration(node)) return undefined
  const { body } = node
  const result = body && ts.isBlock(body) ? body.statements.filter(ts.isReturnStatement).at(-1)?.expression : body
  const bare = result && withoutParentheses(result)
  return bare && ts.isObjectLiteralExpression(bare) ? bare : undefined
}
