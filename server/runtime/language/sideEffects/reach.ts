/** Finds what code may access besides its own values and static imports: files, programs, the environment. */

import { isBuiltin } from 'node:module'
import ts from 'typescript'
import { toolsWith } from '../../../common/report/tools.js'
import { traitsOf } from '../../../common/util/globals.js'
import { type LinkedCell, tooDeep } from '../cells.js'
import { listedBy, originalName, specifierOf } from '../imports.js'
import { calledName, isCallee, nodesIn } from '../syntax.js'
import { words } from './effects.js'
import { usesHarmlessNames } from './harmless.js'

/**
 * Something that results may depend on, and that no list of files covers:
 * - `files`: files whose names the code does not show, as with `node:fs`, a package or a computed import
 * - `programs`: the programs of `drive`, and the traces that `cover` keeps
 * - `world`: anything else, such as the environment, the clock or the network
 */
export type Unknown = 'files' | 'programs' | 'world'

export interface Reach {
  /** Literal specifiers of all imports, including type-only imports and `require`. */
  readonly specifiers: readonly string[]
  /** Literal paths in calls of `openLog` and `judgeHistory`. */
  readonly logs: readonly string[]
  /** Literal paths in calls such as `writeFileSync`. */
  readonly written: readonly string[]
  /** True if the code mentions a function that writes files or starts programs. */
  readonly mayWrite: boolean
  readonly unknowns: ReadonlySet<Unknown>
  /** Strings of the code. If it reads files, some of them are probably their names. */
  readonly strings: readonly string[]
}

/** Globals through which code can load or evaluate more code. */
const loadingGlobals = words('Function eval global globalThis require')
/** Modules of Node.js that read no files. */
const filelessModules = words('assert buffer crypto events os path perf_hooks process stream timers url util zlib')
const writingFunction = /^(?:writeFile|appendFile|mkdir|rm|unlink)(?:Sync)?$|^createWriteStream$/
const writingWord =
  /\b(?:write|append|mkd|rename|copy|cp|rm|unlink|symlink|truncate|spawn|exec|fork|drive|cover|checkpoint|createWrite)/

/** Property names that imply an untracked dependency, on whatever object they are accessed. */
const reachingMembers = new Map<string, Unknown>([
  ...toolsWith('hasEffects').map((name) => [name, 'programs'] as const),
  ...toolsWith('readsFiles').map((name) => [name, 'files'] as const),
  ['require', 'files'],
  ['getBuiltinModule', 'files'],
  ['loadEnvFile', 'files'],
  // `f.constructor` is `Function`, which can evaluate arbitrary code.
  ['constructor', 'world'],
])

/** @throws RangeError if the code is nested too deeply */
export function reachOf(cell: LinkedCell): Reach {
  if (cell.syntax[0]?.message === tooDeep) throw new RangeError(tooDeep)
  const file = cell.tree
  const specifiers = cell.imports.map(({ specifier }) => specifier)
  const logs: string[] = []
  const written: string[] = []
  const strings = new Set<string>()
  const unknowns = new Set<Unknown>()
  const declared = new Set(cell.uses.map(({ name }) => name))
  if (cell.syntax.length > 0 || !usesHarmlessNames(cell, new Set([...declared, 'exports']), 'caching'))
    unknowns.add('world')
  const globals = new Map(
    cell.references.flatMap(({ name, typeOnly, start }) => (typeOnly || declared.has(name) ? [] : [[start, name]])),
  )

  /** Notes a module that is loaded while the code runs. */
  const load = (specifier: ts.Expression | undefined): void => {
    const text = specifier && ts.isStringLiteralLike(specifier) ? specifier.text : undefined
    if (text !== undefined) specifiers.push(text)
    unknowns.add(text === undefined || readsFiles(text) ? 'files' : 'world')
  }
  const visitName = (node: ts.Identifier): void => {
    const { parent, text } = node
    const global = globals.get(node.getStart(file)) ?? ''
    if (loadingGlobals.has(global) && !(text === 'require' && isCallee(node))) unknowns.add('files')
    // The column holds for a global as a whole, except for `Math`.
    const member = ts.isPropertyAccessExpression(parent) ? parent.name.text : 'random'
    if (global === 'Math' && traitsOf(`Math.${member}`).conduct !== 'computes') unknowns.add('world')
    if (text === 'openLog' || text === 'judgeHistory') {
      const [path] = isCallee(node) ? (parent as ts.CallExpression).arguments : []
      if (path && ts.isStringLiteralLike(path)) logs.push(path.text)
      else if (!ts.isImportSpecifier(parent) || parent.propertyName) unknowns.add('files')
    } else if (isMember(node)) addMember(text)
  }
  const addMember = (name: string): void => {
    const unknown = reachingMembers.get(name)
    if (unknown) unknowns.add(unknown)
  }
  for (const node of nodesIn(file)) {
    if (ts.isIdentifier(node)) visitName(node)
    else if (ts.isStringLiteralLike(node) || ts.isTemplateHead(node)) {
      const { parent } = node
      if (ts.isElementAccessExpression(parent) || node.text === 'constructor') addMember(node.text)
      if (!ts.isCallExpression(parent) || !writingFunction.test(calledName(parent))) strings.add(node.text)
      else if (parent.arguments[0] === node) written.push(node.text)
    } else if (ts.isCallExpression(node)) {
      const { expression } = node
      const isRequire = ts.isIdentifier(expression) && expression.text === 'require'
      if (expression.kind === ts.SyntaxKind.ImportKeyword || isRequire) load(node.arguments[0])
    } else if (ts.isExternalModuleReference(node)) load(node.expression)
    else if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
      if (readsFiles(specifierOf(node)?.text ?? '') && !importsOnlyWriters(node)) unknowns.add('files')
    } else if (ts.isMetaProperty(node) && node.keywordToken === ts.SyntaxKind.ImportKeyword) unknowns.add('world')
  }
  for (const { fileName } of file.referencedFiles) specifiers.push(fileName.replace(/^(?![./])/, './'))
  // A declaration file never runs, so it has no run-time dependencies.
  if (/\.d\.[cm]?ts$/.test(cell.id)) unknowns.clear()
  // JSX implicitly imports a runtime package.
  if (/\.[jt]sx$/.test(cell.id)) unknowns.add('world')
  return { specifiers, logs, written, mayWrite: writingWord.test(cell.text), unknowns, strings: [...strings] }
}

/** True for the modules of Node.js that may read files. */
const readsFiles = (specifier: string): boolean =>
  isBuiltin(specifier) && !filelessModules.has(specifier.replace(/^node:|\/.*/g, ''))

function importsOnlyWriters(node: ts.ImportDeclaration | ts.ExportDeclaration): boolean {
  if (!ts.isImportDeclaration(node) || node.importClause?.name) return false
  return listedBy(node)?.every((each) => writingFunction.test(originalName(each))) ?? false
}

/** True for a name that is taken from an object or a module: `a.name`, `const { name } = a`, `import { name }`. */
function isMember(node: ts.Identifier): boolean {
  const { parent } = node
  if (ts.isPropertyAccessExpression(parent)) return parent.name === node
  const isTaken = ts.isImportSpecifier(parent) || ts.isExportSpecifier(parent) || ts.isBindingElement(parent)
  return isTaken && (parent.propertyName ?? parent.name) === node
}
