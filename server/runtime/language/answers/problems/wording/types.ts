/** Reads what a type allows, and what the libraries export. */
import ts from 'typescript'
import type { Found } from './found.js'

/** The members of a union, without `undefined` and `null`. */
export const choicesOf = (type: ts.Type | undefined): ts.Type[] =>
  (type?.isUnion() ? type.types : type ? [type] : []).filter(
    ({ flags }) => !(flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null | ts.TypeFlags.Never)),
  )

/** True for an object that is neither a list nor a function. */
export const isRecord = (checker: ts.TypeChecker, type: ts.Type): boolean =>
  !!(type.flags & ts.TypeFlags.StructuredType) &&
  !checker.isArrayLikeType(type) &&
  !checker.isTypeAssignableTo(type, checker.getStringType()) &&
  type.getCallSignatures().length === 0

export const isRequired = ({ flags }: ts.Symbol): boolean => !(flags & ts.SymbolFlags.Optional)

const isPublic = ({ name }: ts.Symbol): boolean => !name.startsWith('_')

/** The properties of all objects among the choices of a type. */
export const fieldsOf = (checker: ts.TypeChecker, type: ts.Type | undefined): ts.Symbol[] =>
  choicesOf(type && checker.getNonNullableType(type))
    .map((each) => checker.getBaseConstraintOfType(each) ?? each)
    .filter((each) => isRecord(checker, each))
    .flatMap((each) => checker.getPropertiesOfType(each).filter(isPublic))

export const namesOf = (symbols: readonly ts.Symbol[]): string[] => [...new Set(symbols.map(({ name }) => name))]

/** The members that every value of a type has. */
export const keysOf = (checker: ts.TypeChecker, type: ts.Type): string[] =>
  namesOf(checker.getPropertiesOfType(checker.getApparentType(type)).filter(isPublic))

export const expectedAt = (checker: ts.TypeChecker, node: ts.Node): ts.Type | undefined =>
  ts.isExpression(node) ? checker.getContextualType(node) : undefined

export const signatureOf = (type: ts.Type | undefined): ts.Signature | undefined =>
  choicesOf(type).flatMap((each) => each.getCallSignatures())[0]

/** The type of the first argument that a function in the place of `node` would get. */
export function argumentAt(checker: ts.TypeChecker, node: ts.Node): ts.Type | undefined {
  const first = signatureOf(expectedAt(checker, node))?.parameters[0]
  return first && checker.getTypeOfSymbol(first)
}

/** The shortest path of at most `maxDepth` keys that leads from a type to a key that `pick` selects. */
export function pathTo(
  checker: ts.TypeChecker,
  root: ts.Type | undefined,
  pick: string | ((names: string[]) => string | undefined),
  maxDepth: number,
): string[] | undefined {
  let level = [{ path: [] as string[], type: root }]
  for (let depth = 1; depth <= maxDepth; depth++) {
    const next: typeof level = []
    for (const { path, type } of level) {
      const fields = fieldsOf(checker, type)
      const names = namesOf(fields)
      const name = typeof pick === 'string' ? names.find((each) => each === pick) : pick(names)
      if (name !== undefined) return [...path, name]
      for (const field of depth < maxDepth ? fields : [])
        if (!opaque.has(field.name)) next.push({ path: [...path, field.name], type: checker.getTypeOfSymbol(field) })
    }
    level = next
  }
  return undefined
}

/** Keys of objects whose members no author writes. */
const opaque = new Set(['machine', 'self', 'system', 'signal', 'scenario'])

/** All exports of the libraries, with their import names. Ours come first, because XState has similar names. */
export const exportsOf = ({ checker, libraries }: Found): { from: string; name: string; symbol: ts.Symbol }[] =>
  [...libraries]
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([from, file]) => {
      const module = checker.getSymbolAtLocation(file)
      return (module ? checker.getExportsOfModule(module) : []).map((symbol) => ({ from, name: symbol.name, symbol }))
    })

/** A type that the library exports. */
export function libraryType(found: Found, name: string): ts.Type | undefined {
  const symbol = exportsOf(found).find((each) => each.name === name)?.symbol
  return symbol && found.checker.getDeclaredTypeOfSymbol(symbol)
}

/** True for a call of anything that a library exports, such as `uniform(...)` or `plot.sweep(...)`. */
export function isCallOfExport(found: Found, node: ts.Node): node is ts.CallExpression {
  if (!ts.isCallExpression(node)) return false
  const { checker } = found
  const name = ts.isPropertyAccessExpression(node.expression) ? node.expression.expression : node.expression
  const exported = ts.isIdentifier(name) ? exportsOf(found).filter((each) => each.name === name.text) : []
  return exported.some(({ symbol }) => checker.getTypeOfSymbol(symbol) === checker.getTypeAtLocation(name))
}

export const isMachine = (type: ts.Type): boolean => !!type.getProperty('getStateNodeById')
