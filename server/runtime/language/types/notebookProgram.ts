/** A notebook as a TypeScript program. Each cell is a virtual module beside the notebook's file. */
import { createHash } from 'node:crypto'
import { dirname, posix, resolve, sep } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import ts from 'typescript'
import type { API, RawCompilerOptions } from 'typescript-native/sync'
import { analyseCells, type CellSource, type LinkedCell, moduleText } from '../cells.js'
import { fileKey } from '../fileKey.js'
import { isNotebook } from '../notebookFile.js'
import { assetExtensions } from '../project/assets.js'
import { stampOf } from '../project/fileStamp.js'
import { findImport } from '../project/findImport.js'
import { systemFor } from '../project/projectSystem.js'
import type { EditedFiles } from './editedFiles.js'
import { baseLib, hostLibs, hostTypeRoot } from './hostLibs.js'
import { type ImportedModule, ImportedNotebooks } from './importedNotebooks.js'
import { ModuleResolver } from './moduleResolver.js'
import { NativeProject } from './nativeProject.js'
import { OpenedFiles } from './openedFiles.js'
import { type Sources, sourcesFrom } from './sources.js'
import { Types } from './types.js'
import type { TypesLayout } from './typesLayout.js'

const declared = (patterns: readonly string[], type: string): string =>
  patterns.map((pattern) => `declare module '*${pattern}' { const value: ${type}; export default value }\n`).join('')

const endings = (extensions: readonly string[]): string[] => extensions.map((extension) => `.${extension}`)

/**
 * Ambient declarations for the bundler features that the kernel emulates, such as asset imports and `import.meta.env`.
 */
const bundlerDeclarations = [
  'interface ImportMetaEnv { readonly [name: string]: any }\n',
  'interface ImportMeta { url: string; readonly env: ImportMetaEnv }\n',
  declared(endings(assetExtensions.style), '{ readonly [name: string]: string }'),
  declared([...endings(assetExtensions.url), '?raw', '?url', '?inline'], 'string'),
].join('')

/** A cell and its virtual module. */
export interface CellModule {
  readonly cell: LinkedCell
  /** Path of the virtual module. */
  readonly path: string
  /** Text of the virtual module: the cell's text, then generated imports and exports. */
  readonly text: string
  readonly version: number
}

/**
 * Up to this many cells, each module imports all names of the cells above it. That is quadratic, so in larger notebooks
 * only the module in focus does.
 */
const maxCellsImportingAll = 64

/** What the programs of a server have in common. */
export interface Shared {
  readonly layout: TypesLayout
  readonly registry: ts.DocumentRegistry
  readonly cancellation: ts.HostCancellationToken
  readonly edited: EditedFiles
  readonly compiler: () => API
}

export class NotebookProgram {
  readonly #shared: Shared
  readonly #path: string
  readonly #resolver: ModuleResolver
  #options: ts.CompilerOptions
  readonly #modules = new Map<string, CellModule>()
  readonly #ids = new Map<string, string>()
  readonly #bundlerPath: string
  readonly #lib: string
  readonly #edited: EditedFiles
  readonly #libraries: readonly string[]
  readonly #imported = new ImportedNotebooks((path) => this.read(path))
  readonly #included: string[] = []
  readonly #opened = new OpenedFiles((path) => this.read(path))
  readonly #trees = new Map<string, { readonly version: string; readonly tree: ts.SourceFile | undefined }>()
  #sources: (Sources & { readonly version: number }) | undefined
  #native: NativeProject | undefined
  #types: Types | undefined
  #service: ts.LanguageService | undefined
  #cells: readonly LinkedCell[] = []
  #system: ts.System
  #focused: string | undefined
  #version = 0

  /** @param path path of the notebook on disk. It need not exist. */
  constructor(path: string, shared: Shared) {
    const { layout, edited } = shared
    this.#shared = shared
    this.#path = withSlashes(path)
    this.#lib = withSlashes(layout.lib)
    this.#edited = edited
    this.#system = systemFor(dirname(path))
    const options = optionsFor(this.#path, layout)
    this.#bundlerPath = posix.join(this.#lib, 'protocol-notebook.bundlers.d.ts')
    this.#resolver = new ModuleResolver(this.#path, layout)
    const libraries = this.#resolver.libraries()
    this.#libraries = Object.values(libraries)
    // If the libraries are not installed beside the notebook, TypeScript knows their import names only from `paths`.
    const paths = Object.fromEntries(Object.entries(libraries).map(([name, path]) => [name, [path]]))
    // It ignores those on another drive than their base, which by default is the notebook's folder.
    this.#options = { ...options, paths, pathsBasePath: withSlashes(layout.packages) }
  }

  /** Replaces the code cells. They are in the order of the notebook. */
  update(sources: readonly CellSource[]): void {
    this.#cells = analyseCells(sources, this.#cells)
    const removed = new Set(this.#modules.keys())
    for (const cell of this.#cells) {
      removed.delete(cell.id)
      this.#setModule(cell)
    }
    for (const id of removed) {
      this.#ids.delete(this.#modules.get(id)?.path ?? '')
      this.#modules.delete(id)
    }
    this.#version++
  }

  /**
   * Makes a cell's module import all visible names. Call it before a request, such as completion, that needs names
   * which the cell does not mention.
   */
  focus(id: string): void {
    if (this.#isSmall || id === this.#focused || !this.#modules.has(id)) return
    const changed = [this.#focused, id]
    this.#focused = id
    for (const cell of this.#cells) if (changed.includes(cell.id)) this.#setModule(cell)
    this.#version++
  }

  get #isSmall(): boolean {
    return this.#cells.length <= maxCellsImportingAll
  }

  #setModule(cell: LinkedCell): void {
    const before = this.#modules.get(cell.id)
    const path = before?.path ?? `${this.#path}${cellSuffix(cell.id)}.ts`
    const specifierOf = (id: string) => `./${posix.basename(this.#path)}${cellSuffix(id)}`
    const text = moduleText(cell, specifierOf, this.#isSmall || cell.id === this.#focused)
    const version = before ? before.version + (before.text === text ? 0 : 1) : this.#version
    this.#modules.set(cell.id, { cell, path, text, version })
    this.#ids.set(path, cell.id)
  }

  /** Adds a file that no cell imports. If it is JavaScript, TypeScript then infers the types of JavaScript files. */
  include(path: string): void {
    this.#included.push(withSlashes(path))
    if (/\.[mc]?jsx?$/.test(path)) this.#options = { ...this.#options, allowJs: true }
    this.#version++
  }

  /** To be called when files beside the notebook have been created, deleted or changed. */
  filesChanged(): void {
    this.#system = systemFor(dirname(this.#path))
    this.#resolver.forget()
    this.#imported.forget()
    this.filesEdited()
  }

  /**
   * To be called when the text of a file in an editor has changed. If no file of the program is affected, TypeScript
   * keeps the program, with all that it has checked.
   */
  filesEdited(): void {
    this.#version++
  }

  /** The code cells, in the order of the notebook. */
  get cells(): readonly LinkedCell[] {
    return this.#cells
  }

  /** The answers of TypeScript 7. They are valid until the next change. */
  get types(): Types {
    const before = this.#native
    if (!before?.follow(this.sources)) {
      const { paths, pathsBasePath, ...options } = this.#options
      const libraries = this.#resolver.libraries()
      this.#native = new NativeProject(this.#shared.compiler(), options as RawCompilerOptions, libraries, this.sources)
      // Until now it has kept the libraries parsed.
      before?.dispose()
    }
    const { project } = this.#native!
    if (this.#types?.project !== project) this.#types = new Types(project, (path) => this.treeOf(path))
    return this.#types
  }

  /** @throws ts.OperationCanceledException if an urgent request has come meanwhile. The result is kept. */
  diagnostics(path: string): ts.Diagnostic[] {
    const found = this.types.errorsIn(path)
    if (this.#shared.cancellation.isCancellationRequested()) throw new ts.OperationCanceledException()
    return found
  }

  get sources(): Sources {
    if (this.#sources?.version !== this.#version) {
      const sources = sourcesFrom([this.#bundlerPath, ...this.#ids.keys(), ...this.#included], {
        treeOf: (path) => (this.#isLeftToCompiler(path) ? undefined : this.treeOf(path)),
        resolve: (literal, from) => this.#resolve(literal, from, ts.ModuleKind.ESNext)?.resolvedFileName,
        isCopy: (path) => this.#opened.moduleAt(path) !== undefined,
      })
      this.#sources = { ...sources, version: this.#version }
    }
    return this.#sources
  }

  /** The syntax tree of a module or a file. */
  treeOf(path: string): ts.SourceFile | undefined {
    const version = this.#versionOf(path)
    if (this.#trees.get(path)?.version !== version) {
      const text = this.read(path)
      const tree = text === undefined ? undefined : ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)
      this.#trees.set(path, { version, tree })
    }
    return this.#trees.get(path)!.tree
  }

  /** TypeScript 6, for what the API of 7 cannot answer. Its first answer takes seconds. */
  get service(): ts.LanguageService {
    this.#service ??= ts.createLanguageService(this.#host(this.#shared.cancellation), this.#shared.registry)
    return this.#service
  }

  /** The program of {@link service}, with the files of the latest update. */
  get program(): ts.Program {
    const program = this.service.getProgram()
    if (!program) throw new Error('a language service without a program')
    return program
  }

  /**
   * Pattern of the cells' virtual modules. No import from them is proposed, because cells see each other's names
   * anyway.
   */
  get cellFiles(): string {
    return `${this.#path}.cell-*`
  }

  /** Main files of the libraries that every notebook has, by their import names. */
  get libraries(): ReadonlyMap<string, string> {
    return new Map(Object.entries(this.#resolver.libraries()))
  }

  /** Folders with Node's declarations, if the notebook's project has none that are as recent. */
  get lentTypes(): readonly string[] {
    return (this.#options.typeRoots ?? []).flatMap((root) => [`${root}/node`, posix.join(root, '../undici-types')])
  }

  /** True if a path leads to an inner file of the library, which no user imports directly. */
  isInsideLibrary(path: string): boolean {
    const file = fileKey(resolve(dirname(this.#path), path))
    return this.#resolver.isInside(file) && !this.#libraries.some((library) => fileKey(library) === file)
  }

  /** True for a user file, which a refactoring may change. False for cells and libraries. */
  isAuthored(path: string): boolean {
    return (
      !this.moduleAt(path) && !this.importedAt(path) && !path.includes('/node_modules/') && !/\.d\.[mc]?ts$/.test(path)
    )
  }

  /** True if a path is on disk or in an editor, so that an editor can show it. */
  isFile(path: string): boolean {
    return path !== this.#bundlerPath && !this.moduleAt(path) && !this.importedAt(path)
  }

  /** The virtual module at `path`, if it belongs to an imported notebook or is a file's copy (see `openedFiles.ts`). */
  importedAt(path: string): ImportedModule | undefined {
    return this.#imported.moduleAt(path) ?? this.#opened.moduleAt(path)
  }

  module(id: string): CellModule | undefined {
    return this.#modules.get(id)
  }

  /** Cell whose virtual module has this path. */
  moduleAt(path: string): CellModule | undefined {
    return this.#modules.get(this.#ids.get(path) ?? '')
  }

  /** Text of a file from an editor, or else from the disk. */
  read(path: string): string | undefined {
    return this.#textInMemory(path) ?? this.#system.readFile(path)
  }

  dispose(): void {
    this.#service?.dispose()
    this.#native?.dispose()
  }

  /** Folder whose `node_modules` contains xstate. */
  get #packages(): string | undefined {
    return this.#libraries.map((path) => /^(.*?)\/node_modules\/xstate\//.exec(path)?.[1]).find((found) => found)
  }

  #host(cancellation: ts.HostCancellationToken): ts.LanguageServiceHost {
    let resolved: Sources['imports'] | undefined
    let haveMoved = false
    const host = {
      getCompilationSettings: () => this.#options,
      getCurrentDirectory: () => posix.dirname(this.#path),
      getDefaultLibFileName: () => posix.join(this.#lib, baseLib),
      getProjectVersion: () => {
        // TypeScript notices a changed text, but not that an import has come to mean another file.
        haveMoved = !isDeepStrictEqual(resolved, this.sources.imports)
        resolved = this.sources.imports
        return String(this.#version)
      },
      getScriptFileNames: () => [
        this.#bundlerPath,
        // The libraries are listed even if no cell imports them, so that completion proposes their exports.
        ...this.#libraries,
        ...this.#ids.keys(),
        ...this.#included,
      ],
      getScriptVersion: (path) => this.#versionOf(path),
      getScriptSnapshot: (path) => this.#snapshotOf(path),
      getCancellationToken: () => cancellation,
      resolveModuleNameLiterals: (literals, from, _redirect, options, file) =>
        literals.map((literal) => ({
          resolvedModule: this.#resolve(literal, from, ts.getModeForUsageLocation(file, literal, options)),
        })),
      useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames,
      fileExists: (path) => this.#exists(path),
      readFile: (path) => this.read(path),
      directoryExists: (path) => this.#system.directoryExists(path),
      getDirectories: ts.sys.getDirectories,
      readDirectory: ts.sys.readDirectory,
      realpath: (path) => this.#system.realpath?.(path) ?? path,
      // TypeScript's types do not declare these methods, but TypeScript calls them.
      hasInvalidatedResolutions: () => haveMoved,
      // A folder whose packages can be imported from anywhere.
      getGlobalTypingsCacheLocation: () => this.#packages,
    } satisfies ts.LanguageServiceHost & Record<'hasInvalidatedResolutions' | 'getGlobalTypingsCacheLocation', unknown>
    return host
  }

  #resolve(literal: ts.StringLiteralLike, from: string, mode: ts.ResolutionMode): ts.ResolvedModuleFull | undefined {
    const path =
      this.moduleAt(posix.join(posix.dirname(this.#path), `${literal.text}.ts`))?.path ??
      this.#imported.resolve(notebookPath(literal.text, from))
    if (path) return { resolvedFileName: path, extension: ts.Extension.Ts }
    const found = this.#resolver.resolve(literal.text, from, mode)
    const isOfCell = this.moduleAt(from) ?? this.#imported.moduleAt(from)
    const opened =
      found &&
      isOfCell &&
      !this.#isInstalled(found.resolvedFileName) &&
      this.#opened.resolve(found.resolvedFileName, literal)
    return opened ? { ...found, resolvedFileName: opened } : found
  }

  /** TypeScript asks for every file after each edit, but takes the text only of those with a new version. */
  #snapshotOf(path: string): ts.IScriptSnapshot | undefined {
    if (!this.#exists(path)) return undefined
    let known: string | undefined
    const text = () => (known ??= this.read(path) ?? '')
    return {
      getText: (start, end) => text().slice(start, end),
      getLength: () => text().length,
      getChangeRange: () => undefined,
    }
  }

  /** TypeScript 7 reads installed files by itself, unless Yarn keeps them in a zip file. JavaScript has no types. */
  #isLeftToCompiler(path: string): boolean {
    if (/\.[mc]?jsx?$/.test(path)) return !this.#options.allowJs
    const isOnDisk = this.#textInMemory(path) === undefined && !/\.zip\/|\/__virtual__\//.test(path)
    return this.#isInstalled(path) && isOnDisk
  }

  #exists(path: string): boolean {
    return this.#textInMemory(path) !== undefined || this.#system.fileExists(path)
  }

  #textInMemory(path: string): string | undefined {
    if (path === this.#bundlerPath) return bundlerDeclarations
    return (this.moduleAt(path) ?? this.importedAt(path))?.text ?? this.#edited.get(path)?.text
  }

  /** Installed files do not change while the server runs. The user's files may. */
  #isInstalled(path: string): boolean {
    return path.includes('/node_modules/') || this.#resolver.isBundled(path)
  }

  #versionOf(path: string): string {
    const module = this.moduleAt(path)
    if (module) return String(module.version)
    const notebook = this.importedAt(path)?.notebook
    if (notebook !== undefined) return this.#versionOf(notebook)
    if (this.#isInstalled(path)) return 'installed'
    return this.#edited.get(path)?.version ?? stampOf(path)
  }
}

function optionsFor(path: string, { packages }: TypesLayout): ts.CompilerOptions {
  const options: ts.CompilerOptions = {
    strict: true,
    target: ts.ScriptTarget.ESNext,
    lib: hostLibs(),
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    moduleDetection: ts.ModuleDetectionKind.Force,
    allowImportingTsExtensions: true,
    resolveJsonModule: true,
    jsx: ts.JsxEmit.Preserve,
    noEmit: true,
    skipLibCheck: true,
    types: ['node'],
  }
  const host = { ...systemFor(dirname(path)), getCurrentDirectory: () => posix.dirname(path) }
  const own = ts.resolveTypeReferenceDirective('node', path, options, host).resolvedTypeReferenceDirective
  // Declarations that are no package have no version, and stay.
  const root = own && !own.packageId ? undefined : hostTypeRoot(own?.packageId?.version)
  return root ? { ...options, typeRoots: [posix.join(withSlashes(packages), 'node_modules', root)] } : options
}

/** Absolute path of an import, if it means a notebook or a part of one. */
function notebookPath(specifier: string, importer: string): string {
  const found = isNotebook(specifier) && !specifier.startsWith('.') ? findImport(specifier, importer) : undefined
  return found?.kind === 'file' ? withSlashes(found.path) : posix.join(posix.dirname(importer), specifier)
}

/** Suffix of a cell's module path. It depends only on the cell's id, so that it stays the same when the cell moves. */
function cellSuffix(id: string): string {
  return `.cell-${createHash('sha1').update(id).digest('hex').slice(0, 12)}`
}

/** A path with forward slashes, as TypeScript writes it on every system. */
function withSlashes(path: string): string {
  return sep === '/' ? path : path.replaceAll(sep, '/')
}
