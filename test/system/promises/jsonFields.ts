/** Lists the fields of a JSON document by the type that the program gives it. */
import ts from 'typescript'

/**
 * One line for each field and each value that a field may have by its type. Fields whose types are declared in another
 * file have the name of their type: the public API has these types.
 */
export function jsonFields(file: string, name: string): string[] {
  const program = ts.createProgram([file], {
    ...{ module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2022, lib: ['lib.es2022.d.ts'] },
    ...{ types: [], strict: true, skipLibCheck: true },
  })
  const checker = program.getTypeChecker()
  const source = program.getSourceFile(file)
  const module = source && checker.getSymbolAtLocation(source)
  const document = module && checker.getExportsOfModule(module).find((each) => each.name === name)
  if (!document) throw new Error(`${file} exports no ${name}`)

  /** Has the type a name, and is it declared in another file? */
  function isElsewhere({ aliasSymbol, symbol }: ts.Type): boolean {
    const { name = '__type', declarations = [] } = aliasSymbol ?? symbol ?? {}
    return name !== '__type' && declarations.every((declaration) => declaration.getSourceFile() !== source)
  }

  function linesOf(type: ts.Type, at: string): string[] {
    if (type.isUnion() && !isElsewhere(type)) return type.types.flatMap((each) => linesOf(each, at))
    if (type.flags & ts.TypeFlags.Undefined) return []
    if (type.flags & ts.TypeFlags.BooleanLiteral) return [`${at}: boolean`]
    if (type.isLiteral()) return [`${at} = ${JSON.stringify(type.value)}`]
    if (checker.isArrayType(type))
      return checker.getTypeArguments(type as ts.TypeReference).flatMap((item) => linesOf(item, `${at}[]`))
    const isObject = type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)
    if (!isObject || (isElsewhere(type) && !type.isIntersection())) return [`${at}: ${checker.typeToString(type)}`]
    const named = checker
      .getPropertiesOfType(type)
      .map((field) => ({ name: field.name, type: checker.getTypeOfSymbol(field) }))
    return [
      ...checker.getIndexInfosOfType(type).flatMap((values) => linesOf(values.type, `${at}[NAME]`)),
      ...named.flatMap((field) => linesOf(field.type, at ? `${at}.${field.name}` : field.name)),
    ]
  }
  return linesOf(checker.getDeclaredTypeOfSymbol(document), '')
}
