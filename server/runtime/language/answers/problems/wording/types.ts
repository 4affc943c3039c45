/** Reads what a type allows, and what the libraries export. */
import ts from 'typescript'
import { type Signature, SymbolFlags, type Type, TypeFlags, type Symbol as TypeSymbol } from 'typescript-native/sync'
import type { Types } from '../../../types/types.js'
import type { Found } from './found.js'

/** The members of a union, without `undefined` and `null`. */
export const choicesOf = (type: Type | undefined): Type[] =>
  (type?.isUnionType() ? type.getTypes() : type ? [type] : []).filter(
    ({ flags }) => !(flags & (TypeFlags.Undefined | TypeFlags.Null | TypeFlags.Never)),
  )

/** The string literals of a union type such as `'a' | 'b'`. */
export const literalsOf = (type: Type): string[] =>
  choicesOf(type).flatMap((each) => (each.isStringLiteralType() ? [each.value] : []))

/** True for an object that is neither a list nor a function. */
export const isRecord = (types: Types, type: Type): boolean =>
  !!(type.flags & TypeFlags.StructuredType) &&
  !types.checker.isArrayLikeType(type) &&
  !types.checker.isTypeAssignableTo(type, types.checker.getStringType()) &&
  type.getCallSignatures().length === 0

export const isRequired = ({ flags }: TypeSymbol): boolean => !(flags & SymbolFlags.Optional)

export function isOptionalParameter(types: Types, { valueDeclaration }: TypeSymbol): boolean {
  const declared = types.syntaxOf(valueDeclaration)
  return !!declared && ts.isParameter(declared) && !!(declared.questionToken ?? declared.initializer)
}

/** The declaration of the value that a name stands for. */
export function declarationOf(types: Types, name: ts.Node): ts.Node | undefined {
  const symbol = types.checker.getShorthandAssignmentValueSymbol(types.native(name.parent)) ?? types.symbolAt(name)
  return types.syntaxOf(symbol?.valueDeclaration)
}

const isPublic = ({ name }: TypeSymbol): boolean => !name.startsWith('_')

/** The properties of all objects among the choices of a type. */
export const fieldsOf = (types: Types, type: Type | undefined): TypeSymbol[] =>
  choicesOf(type?.getNonNullableType())
    .map((each) => types.checker.getBaseConstraintOfType(each) ?? each)
    .filter((each) => isRecord(types, each))
    .flatMap((each) => each.getProperties().filter(isPublic))

export const namesOf = (symbols: readonly TypeSymbol[]): string[] => [...new Set(symbols.map(({ name }) => name))]

/** The members that every value of a type has. */
export const keysOf = (type: Type): string[] => namesOf(type.getApparentType().getProperties().filter(isPublic))

export const signatureOf = (type: Type | undefined): Signature | undefined =>
  choicesOf(type).flatMap((each) => each.getCallSignatures())[0]

/** The type of the first argument that a function in the place of `node` would get. */
export function argumentAt(types: Types, node: ts.Node): Type | undefined {
  const first = signatureOf(types.expectedAt(node))?.getParameters()[0]
  return first && types.typeOf(first)
}

/** The shortest path of at most `maxDepth` keys that leads from a type to a key that `pick` selects. */
export function pathTo(
  types: Types,
  root: Type | undefined,
  pick: string | ((names: string[]) => string | undefined),
  maxDepth: number,
): string[] | undefined {
  let level = [{ path: [] as string[], type: root }]
  for (let depth = 1; depth <= maxDepth; depth++) {
    const next: typeof level = []
    for (const { path, type } of level) {
      const fields = fieldsOf(types, type)
      const names = namesOf(fields)
      const name = typeof pick === 'string' ? names.find((each) => each === pick) : pick(names)
      if (name !== undefined) return [...path, name]
      for (const field of depth < maxDepth ? fields : [])
        if (!opaque.has(field.name)) next.push({ path: [...path, field.name], type: types.typeOf(field) })
    }
    level = next
  }
  return undefined
}

/** Keys of objects whose members no author writes. */
const opaque = new Set(['machine', 'self', 'system', 'signal', 'scenario'])

/** All exports of the libraries, with their import names. Ours come first, because XState has similar names. */
export const exportsOf = ({ types, libraries }: Found): { from: string; name: string; symbol: TypeSymbol }[] =>
  [...libraries]
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([from, file]) => types.exportsIn(file).map((symbol) => ({ from, name: symbol.name, symbol })))

/** A type that the library exports. */
export function libraryType(found: Found, name: string): Type | undefined {
  const symbol = exportsOf(found).find((each) => each.name === name)?.symbol
  return symbol && found.types.checker.getDeclaredTypeOfSymbol(symbol)
}

/** True for a call of anything that a library exports, such as `uniform(...)` or `plot.sweep(...)`. */
export function isCallOfExport(found: Found, node: ts.Node): node is ts.CallExpression {
  if (!ts.isCallExpression(node)) return false
  const { types } = found
  const name = ts.isPropertyAccessExpression(node.expression) ? node.expression.expression : node.expression
  const exported = ts.isIdentifier(name) ? exportsOf(found).filter((each) => each.name === name.text) : []
  return exported.some(({ symbol }) => types.typeOf(symbol) === types.typeAt(name))
}

export const isMachine = (type: Type): boolean => !!type.getProperty('getStateNodeById')
