/**
 * Resolves imports with TypeScript's resolver and the `tsconfig.json` of the importing file. The kernel, the editor,
 * the cache and the watcher all use this module, so that they see the same files.
 */

import { existsSync, readdirSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, dirname, isAbsolute, join, parse, resolve } from 'node:path'
import ts from 'typescript'
import { isSupported, unsupported } from '../../../../protocols/model/validation/xstateVersions.js'
import { filePath } from '../../../common/editor/fileAddress.js'
import { isOwnModule } from '../../../common/util/ownModules.js'
import { isNotebook, partOfNotebook } from '../notebookFile.js'
import { assetKindOf, withoutQuery } from './assets.js'
import { addCommand, foldersFrom } from './packageManager.js'
import { packageLocator, plugAndPlayFault } from './plugAndPlay.js'
import { isInstalled, systemFor, type Tsconfig, tsconfigOf } from './tsconfigs.js'
import { isXState, type XStateCopy, xstateAt } from './xstateCopy.js'

/** A file that is compiled. */
export interface FoundFile {
  readonly kind: 'file'
  readonly path: string
  /** The path; followed by `#` and the imported part for a notebook, or by the query of the import, as `?raw`. */
  readonly source: string
}

export type Found =
  | FoundFile
  /**
   * A package that Node.js loads. If that fails, `otherwise` is used, because many packages are written for bundlers.
   */
  | { readonly kind: 'package'; readonly otherwise: FoundFile | Refused }
  /** An import of XState. `copy` is the project's installation, or `undefined` if ours is used. */
  | { readonly kind: 'xstate'; readonly copy: XStateCopy | undefined }
  | Refused

interface Refused {
  readonly kind: 'refused'
  readonly message: string
}

/**
 * @param importer path of the file or notebook with the import
 * @param consulted receives the paths on whose existence or content the answer depends
 * @param exists lets an editor add files that are not saved
 */
export function findImport(
  specifier: string,
  importer: string,
  consulted = new Set<string>(),
  exists: (path: string) => boolean = ts.sys.fileExists,
): Found {
  if (isXState(specifier)) {
    const copy = xstateAt(dirname(importer), consulted)
    if (!copy || isSupported(copy.version)) return { kind: 'xstate', copy }
    // Only the application's machines must behave as they do there. Cells and models can use our XState.
    if (isOfCells(importer) || isModel(importer, consulted)) return { kind: 'xstate', copy: undefined }
    return { kind: 'refused', message: `${unsupported(dirname(importer), copy.version)} ${xstateRemedy(importer)}` }
  }
  const { file, query } = withoutQuery(specifier)
  const { notebook, part } = partOfNotebook(file) ?? { notebook: file, part: '' }
  const name = filePath(notebook) ?? notebook
  const config = tsconfigOf(importer, consulted)
  const locate = packageLocator(dirname(importer)) ?? String
  const isThere = (asked: string) => {
    const path = locate(asked)
    consulted.add(resolve(path))
    return exists(path)
  }
  const pathWith = (options: ts.CompilerOptions | undefined) => pathOf(name, importer, options, isThere)
  const path = name.startsWith('node:') ? undefined : pathWith(config?.options)
  const suffix = query ? `?${query}` : path && isNotebook(path) ? `#${part}` : ''
  const found: FoundFile | Refused =
    path === undefined
      ? { kind: 'refused', message: missingImport(name, importer, config) }
      : { kind: 'file', path, source: path + suffix }
  if (isPath(name)) return found
  if (path === undefined) return { kind: 'package', otherwise: found }
  const needsNoCompiler = isInstalled(path) ? !assetKindOf(path) : /\.[cm]?js$/.test(path)
  const isAlias = () => (name.startsWith('#') ? !isInstalled(path) : config && pathWith(undefined) !== path)
  // A file under `baseUrl` may shadow a Node built-in such as `events` or `constants`; an installed package may not.
  const isPackage = !suffix && needsNoCompiler && ((isBuiltin(name) && isInstalled(path)) || !isAlias())
  return isPackage ? { kind: 'package', otherwise: found } : found
}

/** A kernel knows only its notebook's folder, so its cells import from a file there that it calls `notebook`. */
const isOfCells = (importer: string): boolean => isNotebook(importer) || basename(importer) === 'notebook'

/** The library does not load beside an unsupported XState, so a file that imports it is no part of the application. */
function isModel(importer: string, consulted: Set<string>): boolean {
  consulted.add(importer)
  const { importedFiles } = ts.preProcessFile(ts.sys.readFile(importer) ?? '', true, true)
  return importedFiles.some(({ fileName }) => isOwnModule(fileName))
}

const xstateRemedy = (importer: string): string =>
  `Install that (${addCommand(dirname(importer))} xstate@5). Or, if ${basename(importer)} is written for XState 5 and only notebooks use it, add \`import 'protocol-notebook'\` to it: it then gets the bundled XState.`

const isPath = (specifier: string): boolean => /^\.{1,2}(?:[\\/]|$)/.test(specifier) || isAbsolute(specifier)

/** Compiler options for module resolution: bundler mode, which is the most permissive, plus the project's aliases. */
export function resolvingOptions(project: ts.CompilerOptions = {}): ts.CompilerOptions {
  const taken = ['baseUrl', 'paths', 'pathsBasePath', 'rootDirs', 'moduleSuffixes'].filter((name) => name in project)
  return {
    ...Object.fromEntries(taken.map((name) => [name, project[name]])),
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    customConditions: ['node', ...(project.customConditions ?? [])],
    resolveJsonModule: true,
    allowJs: true,
  }
}

function pathOf(
  name: string,
  importer: string,
  project: ts.CompilerOptions | undefined,
  exists: (path: string) => boolean,
): string | undefined {
  const options = resolvingOptions(project)
  const { readFile, realpath = String } = systemFor(dirname(importer))
  const resolved = (specifier: string, more: ts.CompilerOptions, fileExists: (path: string) => boolean) => {
    const host = { fileExists, readFile, realpath }
    return ts.resolveModuleName(specifier, importer, { ...options, ...more }, host).resolvedModule?.resolvedFileName
  }
  // `noDtsResolution` makes TypeScript find the implementation instead of the `.d.ts`, as in "Go to Source Definition".
  const code = (specifier: string) => resolved(specifier, { noDtsResolution: true }, exists)
  // TypeScript does not resolve `a.css`, but probes for `a.d.css.ts`. Map that path back to the real file.
  const described = (path: string) => path.replace(/\.d(\.[^./]+)\.ts$/, '$1')
  const other = () => {
    const path = resolved(name, {}, (each) => !/\.d\.[cm]?ts$/.test(each) && exists(described(each)))
    return path && realpath(described(path))
  }
  // Fall back to declaration files: `export { Shape } from './types'` survives compilation even if only `types.d.ts`
  // exists.
  const declarations = () => resolved(name, {}, exists)
  const exact = resolve(dirname(importer), name)
  const isData = isNotebook(name) || assetKindOf(name) !== undefined
  // If both `a.js` and `a.ts` exist, `./a.js` means `a.ts` only when the importer is a TypeScript file.
  const isLiteral = isData || (/\.[cm]?js$/.test(name) && !/\.[cm]?tsx?$/.test(importer))
  if (isLiteral && isPath(name) && exists(exact)) return exact
  const path =
    code(name) ??
    other() ??
    // Bundlers try these extensions, too.
    ['.mjs', '.mts', '.json'].reduce<string | undefined>((found, ending) => found ?? code(name + ending), undefined) ??
    (isPath(name) && exists(exact) ? exact : declarations())
  const isOnlyDeclared = path !== undefined && /\.d\.[cm]?ts$/.test(path)
  // A package that has only declarations counts as missing: it is not built, or only its `@types` are installed.
  if (isOnlyDeclared && !isPath(name) && (isInstalled(path) || resolved(name, noAliases, exists) === path))
    return undefined
  return path && resolve(path)
}

const noAliases = { paths: undefined, baseUrl: undefined } as unknown as ts.CompilerOptions

/** Explains why an import cannot be resolved. It suggests an installation only if the name can only be a package. */
function missingImport(specifier: string, importer: string, config: Tsconfig | undefined): string {
  const folder = dirname(importer)
  if (isPath(specifier)) return `There is no file "${specifier}" in ${folder}. Correct the path.`
  return `Cannot find "${specifier}" from ${folder}. ${advice(specifier, folder, config)}`
}

function advice(specifier: string, folder: string, config: Tsconfig | undefined): string {
  const name = specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/')
  const alias = Object.keys(config?.options.paths ?? {}).find((pattern) => isAliasOf(pattern, specifier, name))
  if (alias)
    return `"paths" in ${config?.path} has the alias "${alias}", which leads to no such file. Correct one of them.`
  const base = config?.options.baseUrl
  if (base !== undefined && hasEntry(base, name.split('/')[0]))
    return `There is no such file under ${base}, the "baseUrl" of ${config?.path}. Correct the path.`
  const fault = plugAndPlayFault(folder)
  if (fault) return fault
  const locate = packageLocator(folder) ?? String
  const installed = foldersFrom(folder)
    .map((each) => locate(join(each, 'node_modules', name)))
    .find((each) => existsSync(each))
  if (installed) return `The package in ${installed} has no such file. Build the package, or correct the name.`
  if (config?.fault) return `It may be an alias, but ${config.path} is incomplete: ${config.fault}`
  if (specifier.startsWith('#')) return '"imports" in package.json leads to no such file. Correct one of them.'
  const root = config ? dirname(config.path) : folder
  const isOwnFolder = [root, join(root, 'src')].some((each) => hasEntry(each, name.split('/')[0].replace(/^@/, '')))
  if (isOwnFolder || !/^(?:@[a-z\d][\w.-]*\/)?[a-z\d][\w.-]*$/i.test(name))
    return 'If it is an alias of your bundler, add it to "paths" in tsconfig.json. If it is a package, install your dependencies.'
  return `Install it there (${addCommand(folder)} ${name}), or correct the name.`
}

/** True if a pattern of tsconfig's `paths` matches the specifier or its package name. A bare `*` does not count. */
function isAliasOf(pattern: string, specifier: string, name: string): boolean {
  const [start, end] = pattern.split('*')
  if (end === undefined) return pattern === specifier || pattern === name
  return start === `${name}/` || (pattern !== '*' && specifier.startsWith(start) && specifier.endsWith(end))
}

const hasEntry = (folder: string, name: string): boolean =>
  existsSync(folder) && readdirSync(folder).some((entry) => entry === name || parse(entry).name === name)
