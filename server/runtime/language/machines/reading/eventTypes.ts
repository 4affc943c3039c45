/** Reads declared types: events of a machine, fields of its context. Needs only the syntax, and checks no types. */

import { uniqWith } from 'es-toolkit'
import ts from 'typescript'
import type { Declared, EventType, Field } from '../machine.js'
import type { Value } from './follow.js'
import { isAt, type Name } from './place.js'
import { isNothing, type Reader } from './reader.js'

/** A type node, with the bindings of the type parameters that are in scope. */
interface TypeValue {
  readonly node: ts.Node
  readonly given: ReadonlyMap<ts.TypeParameterDeclaration, TypeValue>
}

/** An object type. A union has several. */
interface ObjectType {
  readonly fields: readonly (Field & { readonly type: TypeValue | undefined })[]
  readonly message: boolean
}

interface ObjectTypes {
  readonly types: readonly ObjectType[]
  readonly complete: boolean
}

const unknownTypes: ObjectTypes = { types: [], complete: false }
const noArguments: TypeValue['given'] = new Map()

/** Type that `types` declares under a name: `types: { events: {} as E }`, `types: {} as { events: E }`. */
export function declaredType(reader: Reader, types: Value | undefined, name: string): TypeValue | undefined {
  if (!types) return undefined
  const cast = castOf(types.node)
  if (cast) {
    const [object] = objectTypes(reader, { node: cast, given: noArguments }, 0).types
    return object?.fields.find((field) => field.name.name === name)?.type
  }
  const value = reader.members(types, 'types')?.get(name)
  const type = value && castOf(value.node)
  return type && { node: type, given: noArguments }
}

export function eventTypes(reader: Reader, type: TypeValue): Declared<EventType> {
  const { types, complete } = objectTypes(reader, type, 0)
  let whole = complete
  const members = types.flatMap(({ fields, message }) => {
    const of = fields.find(({ name }) => name.name === 'type')?.type
    const named = of && literals(reader, of, 0)
    if (!named?.complete) whole = false
    const others = fields.flatMap(({ name, optional }) => (name.name === 'type' ? [] : [{ name, optional }]))
    return (named?.names ?? []).map((name): EventType => ({ type: name, fields: others, message }))
  })
  const distinct = uniqWith(members, (a, b) => isAt(a.type, b.type) && a.type.name === b.type.name)
  return { ...reader.place(type.node), members: distinct, complete: whole }
}

/** Fields of an object type. A union gives the fields of its first member, and is not `complete`. */
export function fieldsOf(reader: Reader, type: TypeValue): Declared<Field> {
  const { types, complete } = objectTypes(reader, type, 0)
  const members = (types[0]?.fields ?? []).map(({ name, optional }) => ({ name, optional }))
  return { ...reader.place(type.node), members, complete: complete && types.length === 1 }
}

/** The string literals of a union type such as `'a' | 'b'`. */
export const literalNames = (reader: Reader, type: TypeValue): readonly Name[] => literals(reader, type, 0).names

function objectTypes(reader: Reader, { node, given }: TypeValue, depth: number): ObjectTypes {
  if (depth > 20) return unknownTypes
  const deeper = (next: ts.Node) => objectTypes(reader, { node: next, given }, depth + 1)
  if (ts.isParenthesizedTypeNode(node) || ts.isTypeOperatorNode(node)) return deeper(node.type)
  if (ts.isUnionTypeNode(node)) return together(node.types.map(deeper))
  if (ts.isIntersectionTypeNode(node)) return node.types.map(deeper).reduce(both)
  if (ts.isTypeLiteralNode(node)) return { types: [literalType(reader, node.members, given)], complete: true }
  if (ts.isInterfaceDeclaration(node)) {
    const own: ObjectTypes = { types: [literalType(reader, node.members, given)], complete: true }
    const parents = node.heritageClauses?.flatMap(({ types }) => types.map(deeper)) ?? []
    return parents.reduce(both, own)
  }
  if (ts.isTypeReferenceNode(node) || ts.isExpressionWithTypeArguments(node))
    return referred(reader, node, given, depth)
  return node.kind === ts.SyntaxKind.NeverKeyword ? { types: [], complete: true } : unknownTypes
}

/** The name of a type with its arguments, by itself or after `extends`. */
type TypeUse = ts.TypeReferenceNode | ts.ExpressionWithTypeArguments

function referred(reader: Reader, use: TypeUse, given: TypeValue['given'], depth: number): ObjectTypes {
  const name = ts.isTypeReferenceNode(use) ? use.typeName : use.expression
  if (!ts.isIdentifier(name)) return unknownTypes
  const resolved = aliased(reader, name, use, given)
  if (resolved) return objectTypes(reader, resolved, depth + 1)
  const meaning = reader.sources.meaningOf(name)
  const known = meaning.kind === 'package' ? meaning.name : meaning.kind === 'unknown' ? name.text : ''
  const [first, second] = use.typeArguments ?? []
  if (!first) return unknownTypes
  const of = objectTypes(reader, { node: first, given }, depth + 1)
  const withFields = (change: (fields: ObjectType['fields']) => ObjectType['fields']) =>
    of.types.map((type) => ({ ...type, fields: change(type.fields) }))
  switch (known) {
    case 'Message':
      return { ...of, types: of.types.map((type) => ({ ...type, message: true })) }
    case 'Readonly':
    case 'Required':
    case 'NoInfer':
      return of
    case 'Partial':
      return { ...of, types: withFields((fields) => fields.map((field) => ({ ...field, optional: true }))) }
    case 'Omit':
    case 'Pick': {
      if (!second) return unknownTypes
      const keys = literals(reader, { node: second, given }, depth + 1)
      const names = new Set(keys.names.map((key) => key.name))
      const types = withFields((fields) => fields.filter(({ name }) => names.has(name.name) === (known === 'Pick')))
      return { types, complete: of.complete && keys.complete }
    }
    default:
      return unknownTypes
  }
}

/** Resolves the name of a user-declared type to its definition. */
function aliased(reader: Reader, name: ts.Identifier, use: TypeUse, given: TypeValue['given']): TypeValue | undefined {
  const declaration = reader.sources.declarationOf(name)
  if (declaration?.kind === 'typeParameter') return given.get(declaration.node)
  if (declaration?.kind !== 'type') return undefined
  const { node } = declaration
  const inside = new Map(
    (node.typeParameters ?? []).flatMap((parameter, index) => {
      const argument = use.typeArguments?.[index] ?? parameter.default
      return argument ? [[parameter, { node: argument, given }] as const] : []
    }),
  )
  return { node: ts.isTypeAliasDeclaration(node) ? node.type : node, given: inside }
}

function literalType(reader: Reader, members: readonly ts.TypeElement[], given: TypeValue['given']): ObjectType {
  const fields = members.flatMap((member) => {
    if (!ts.isPropertySignature(member) || !(ts.isIdentifier(member.name) || ts.isStringLiteral(member.name))) return []
    const name = reader.key(member, { node: member })
    const type = member.type && { node: member.type, given }
    return name ? [{ name, optional: member.questionToken !== undefined, type }] : []
  })
  return { fields, message: false }
}

function literals(reader: Reader, { node, given }: TypeValue, depth: number): { names: Name[]; complete: boolean } {
  const none = { names: [], complete: false }
  if (depth > 20) return none
  if (ts.isParenthesizedTypeNode(node)) return literals(reader, { node: node.type, given }, depth + 1)
  if (ts.isLiteralTypeNode(node)) {
    if (isNothing(node.literal)) return { names: [], complete: true }
    const name = ts.isStringLiteral(node.literal) && reader.name({ node: node.literal })
    return name ? { names: [name], complete: true } : none
  }
  if (ts.isUnionTypeNode(node)) {
    const each = node.types.map((type) => literals(reader, { node: type, given }, depth + 1))
    return { names: each.flatMap(({ names }) => names), complete: each.every(({ complete }) => complete) }
  }
  if (ts.isTypeReferenceNode(node) && ts.isIdentifier(node.typeName)) {
    const resolved = aliased(reader, node.typeName, node, given)
    return resolved ? literals(reader, resolved, depth + 1) : none
  }
  return none
}

function together(each: readonly ObjectTypes[]): ObjectTypes {
  return { types: each.flatMap(({ types }) => types), complete: each.every(({ complete }) => complete) }
}

/** Intersection of two types, for `&` and `extends`. */
function both(a: ObjectTypes, b: ObjectTypes): ObjectTypes {
  if (a.types.length === 0 || b.types.length === 0 || a.types.length * b.types.length > 200) {
    return { types: [...a.types, ...b.types], complete: false }
  }
  const types = a.types.flatMap((one) =>
    b.types.map((other) => ({
      fields: [...one.fields, ...other.fields],
      message: one.message || other.message,
    })),
  )
  return { types, complete: a.complete && b.complete }
}

/** The type in a type assertion: `T` in `{} as T`. */
function castOf(node: ts.Node): ts.TypeNode | undefined {
  if (ts.isParenthesizedExpression(node)) return castOf(node.expression)
  if (ts.isAsExpression(node)) return node.type
  return ts.isTypeAssertionExpression(node) ? node.type : undefined
}
