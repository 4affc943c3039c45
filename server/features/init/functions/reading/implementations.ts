/** Finds the code behind an interface of the project, which the file of a function need not import. */
import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import ts from 'typescript'
import { foldersFrom } from '../../../../runtime/language/project/packageManager.js'
import { hasModifier } from '../../../../runtime/language/syntax.js'
import { standInsBehind } from './fileHandlers.js'
import { isOfProject } from './reach.js'

const excluded = ['node_modules', 'dist', 'build', 'test', 'tests', '__tests__', '*.test.ts', '*.spec.ts', '*.d.ts']

const hasStore = (path: string): boolean => standInsBehind(`./${basename(path)}`, path).length > 0

/** The files that may implement, with a store, what the constructors in a file take. */
export function implementingFiles(path: string): string[] {
  const lists = (ts.sys.readFile(path) ?? '').match(/\bconstructor\s*\([^{]*/g) ?? []
  const names = lists.flatMap((list) => list.match(/(?<=:\s*)[A-Z]\w+/g) ?? []).join('|')
  const root = foldersFrom(dirname(path)).find((folder) => existsSync(join(folder, 'package.json')))
  if (!names || !root) return []
  const implementing = new RegExp(`\\bimplements\\s[\\w\\s,]*\\b(${names})\\b|\\):\\s*(${names})\\s*\\{`)
  const patterns = excluded.map((name) => `**/${name}`)
  return ts.sys
    .readDirectory(root, ['.ts'], patterns)
    .filter((each) => implementing.test(ts.sys.readFile(each) ?? '') && hasStore(each))
}

/** An exported class that implements a type with methods, or a function that makes one, with a store behind it. */
export function implementationOf(
  type: ts.Type,
  program: ts.Program,
): ts.ClassDeclaration | ts.FunctionDeclaration | undefined {
  const checker = program.getTypeChecker()
  const partsOf = (whole: ts.Type) => whole.getProperties().map((each) => checker.getTypeOfSymbol(each))
  const isOwn = (each: ts.Type) => each.getSymbol()?.declarations?.some((at) => isOfProject(at.getSourceFile()))
  const hasMethods = (each: ts.Type) => isOwn(each) && partsOf(each).some((part) => part.getCallSignatures().length > 0)
  if (!isOwn(type) || ![type, ...partsOf(type)].some(hasMethods)) return undefined
  const isIt = (node?: ts.Node) => node !== undefined && checker.getTypeAtLocation(node) === type
  const found = program
    .getSourceFiles()
    .filter(isOfProject)
    .flatMap(({ statements }) => statements.filter((each) => hasModifier(each, ts.SyntaxKind.ExportKeyword)))
    .filter((each) => ts.isClassDeclaration(each) || ts.isFunctionDeclaration(each))
    .filter((each) =>
      ts.isClassDeclaration(each) ? each.heritageClauses?.some(({ types }) => types.some(isIt)) : isIt(each.type),
    )
  return found.find(
    (each) => each.name && !/memory|mock|fake|stub/i.test(each.name.text) && hasStore(each.getSourceFile().fileName),
  )
}
