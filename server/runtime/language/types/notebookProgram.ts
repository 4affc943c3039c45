/** A notebook as a TypeScript program. Each cell is a virtual module beside the notebook's file. */
import { createHash } from 'node:crypto'
import { dirname, posix, resolve } from 'node:path'
import ts from 'typescript'
import type { API, APIRequestGenerator, RawCompilerOptions } from 'typescript-native/sync'
import { analyseCells, type CellSource, type LinkedCell, moduleText, tooDeep } from '../cells.js'
import { fileKey, withSlashes } from '../fileKey.js'
import { isNotebook } from '../notebookFile.js'
import { stampOf } from '../project/fileStamp.js'
import { findImport } from '../project/findImport.js'
import { systemFor } from '../project/tsconfigs.js'
import type { Answer, Asked, QuestionKind } from '../questions.js'
import { bundlerDeclarations, compilerOptions, nodeTypesFor } from './environment.js'
import { type ImportedModule, ImportedNotebooks } from './importedNotebooks.js'
import { ModuleResolver } from './moduleResolver.js'
import { NativeProject } from './nativeProject.js'
import { OpenedFiles } from './openedFiles.js'
import { serviceHost } from './serviceHost.js'
import { type EditedFiles, type Sources, sourcesFrom } from './sources.js'
import { Types } from './types.js'
import type { TypesLayout } from './typesLayout.js'

/** A cell and its virtual module. */
export interface CellModule {
  readonly cell: LinkedCell
  /** Path of the virtual module. */
  readonly path: string
  /** Text of the virtual module: the cell's text, then generated imports and exports. */
  readonly text: string
  readonly version: number
}

/** Answers a request about a cell. `Questions` says what each kind asks and gets. */
export type CellAnswer<K extends QuestionKind> = (
  program: NotebookProgram,
  module: CellModule,
  asked: Asked<K>,
) => Answer<K>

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
  readonly #nodeTypes: string
  readonly #modules = new Map<string, CellModule>()
  readonly #ids = new Map<string, string>()
  readonly #bundlerPath: string
  readonly #imported = new ImportedNotebooks((path) => this.read(path))
  readonly #included: string[] = []
  readonly #opened = new OpenedFiles((path) => this.read(path))
  readonly #trees = new Map<string, { readonly version: string; readonly tree: ts.SourceFile | undefined }>()
  #sources: (Sources & { readonly version: number }) | undefined
  #native: NativeProject | undefined
  #types: Types | undefined
  #service: ts.LanguageService | undefined
  #cells: readonly LinkedCell[] = []
  system: ts.System
  #focused: string | undefined
  #version = 0

  /** @param path path of the notebook on disk. It need not exist. */
  constructor(path: string, shared: Shared) {
    const { layout } = shared
    this.#shared = shared
    this.#path = withSlashes(path)
    this.system = systemFor(dirname(path))
    this.#bundlerPath = posix.join(withSlashes(layout.lib), 'protocol-notebook.bundlers.d.ts')
    this.#resolver = new ModuleResolver(this.#path, layout)
    this.#nodeTypes = nodeTypesFor(this.#path, withSlashes(layout.packages))
  }

  get options(): ts.CompilerOptions {
    // A package that refers to Node's declarations must get the same ones as the cells.
    const typeRoots = [posix.join(this.#nodeTypes, '../..')]
    return { ...compilerOptions, typeRoots, allowJs: this.#included.some(isJavaScript) }
  }

  /** Replaces the code cells. They are in the order of the notebook. */
  update(sources: readonly CellSource[]): void {
    this.#cells = analyseCells(sources, this.#cells)
    for (const cell of this.#cells) this.#setModule(cell)
    const kept = new Set(this.#cells.map(({ id }) => id))
    for (const [id, { path }] of this.#modules) {
      if (kept.has(id)) continue
      this.#ids.delete(path)
      this.#trees.delete(path)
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
    const text =
      cell.syntax[0]?.message === tooDeep
        ? ''
        : moduleText(cell, specifierOf, this.#isSmall || cell.id === this.#focused)
    const version = before ? before.version + (before.text === text ? 0 : 1) : this.#version
    this.#modules.set(cell.id, { cell, path, text, version })
    this.#ids.set(path, cell.id)
  }

  /** Adds a file that no cell imports. If it is JavaScript, TypeScript then infers the types of JavaScript files. */
  include(path: string): void {
    this.#included.push(withSlashes(path))
    this.#version++
  }

  /** To be called when files beside the notebook have been created, deleted or changed. */
  filesChanged(): void {
    this.system = systemFor(dirname(this.#path))
    this.#resolver.forget()
    this.#imported.forget()
    // Only TypeScript 7 knows what the project's packages import, and an installation may have added that.
    if (this.#sources?.installed.some((path) => !this.#resolver.isBundled(path))) this.#native?.expire()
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
    const { sources } = this
    if (!before?.follow(sources)) {
      const options = this.options as RawCompilerOptions
      this.#native = new NativeProject(this.#shared.compiler(), options, this.libraries, sources)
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

  get sources(): Sources & { readonly version: number } {
    if (this.#sources?.version !== this.#version) {
      const given = [this.#bundlerPath, this.#nodeTypes, ...this.libraries.values()]
      const sources = sourcesFrom([...given, ...this.#ids.keys(), ...this.#included], {
        treeOf: (path) => (this.#isLeftToCompiler(path) ? undefined : this.treeOf(path)),
        resolve: (literal, from) => this.resolve(literal, from, ts.ModuleKind.ESNext)?.resolvedFileName,
        isCopy: (path) => this.#opened.moduleAt(path) !== undefined,
      })
      this.#sources = { ...sources, version: this.#version }
    }
    return this.#sources
  }

  /** The syntax tree of a module or a file. */
  treeOf(path: string): ts.SourceFile | undefined {
    const version = this.versionOf(path)
    if (this.#trees.get(path)?.version !== version) {
      const text = this.read(path)
      const tree = text === undefined ? undefined : ts.createSourceFile(path, text, ts.ScriptTarget.ESNext, true)
      this.#trees.set(path, { version, tree })
    }
    return this.#trees.get(path)!.tree
  }

  /** TypeScript 6, for what the API of 7 cannot answer. Its first answer takes seconds. */
  get service(): ts.LanguageService {
    const { layout, registry } = this.#shared
    const [notebook, lib, packages] = [dirname(this.#path), layout.lib, layout.packages].map(withSlashes)
    this.#service ??= ts.createLanguageService(serviceHost(this, { notebook, lib, packages }), registry)
    return this.#service
  }

  /** The program of {@link service}, with the files of the latest update. */
  get program(): ts.Program {
    return this.service.getProgram()!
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
    return this.#resolver.libraries()
  }

  /** True if the notebook's project has no declarations of Node that are as recent as ours. */
  get borrowsNodeTypes(): boolean {
    return this.#resolver.isBundled(this.#nodeTypes)
  }

  /** Sends many requests to TypeScript 7 in one message. */
  batch<T>(requests: readonly APIRequestGenerator<T>[]): T[] {
    return this.#shared.compiler().batch(...requests) as T[]
  }

  /** True if a path leads to an inner file of the library, which no user imports directly. */
  isInsideLibrary(path: string): boolean {
    const file = fileKey(resolve(dirname(this.#path), path))
    return this.#resolver.isInside(file) && ![...this.libraries.values()].some((library) => fileKey(library) === file)
  }

  /** True for a user file, which a refactoring may change. False for cells and libraries. */
  isAuthored(path: string): boolean {
    return this.isFile(path) && !path.includes('/node_modules/') && !/\.d\.[mc]?ts$/.test(path)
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
    return this.#textInMemory(path) ?? this.system.readFile(path)
  }

  /**
   * The text to which the offsets in an answer refer. The disk may have a newer one that no watcher has reported, and an
   * edit at these offsets would damage it.
   */
  analysedText(path: string): string | undefined {
    if (this.#isInstalled(path)) return this.read(path)
    const tree = this.sources.trees.get(path) ?? this.#service?.getProgram()?.getSourceFile(path)
    return tree?.text ?? this.read(path)
  }

  /** @returns the program of TypeScript 7, for the caller to dispose */
  close(): NativeProject | undefined {
    this.#service?.dispose()
    return this.#native
  }

  resolve(literal: ts.StringLiteralLike, from: string, mode: ts.ResolutionMode): ts.ResolvedModuleFull | undefined {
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

  /** TypeScript 7 reads installed files by itself, unless only Yarn can find them. JavaScript has no types. */
  #isLeftToCompiler(path: string): boolean {
    if (isJavaScript(path)) return !this.options.allowJs
    if (path === this.#bundlerPath) return false
    if (this.#resolver.isBundled(path)) return true
    return this.system === ts.sys && path.includes('/node_modules/') && this.#textInMemory(path) === undefined
  }

  exists(path: string): boolean {
    return this.#textInMemory(path) !== undefined || this.system.fileExists(path)
  }

  #textInMemory(path: string): string | undefined {
    if (path === this.#bundlerPath) return bundlerDeclarations
    return (this.moduleAt(path) ?? this.importedAt(path))?.text ?? this.#shared.edited.get(path)?.text
  }

  /** Installed files do not change while the server runs. The user's files may. */
  #isInstalled(path: string): boolean {
    return path.includes('/node_modules/') || this.#resolver.isBundled(path)
  }

  versionOf(path: string): string {
    const module = this.moduleAt(path)
    if (module) return String(module.version)
    const notebook = this.importedAt(path)?.notebook
    if (notebook !== undefined) return this.versionOf(notebook)
    if (this.#isInstalled(path)) return 'installed'
    return this.#shared.edited.get(path)?.version ?? stampOf(path)
  }
}

const isJavaScript = (path: string): boolean => /\.[mc]?jsx?$/.test(path)

/** Absolute path of an import, if it means a notebook or a part of one. */
function notebookPath(specifier: string, importer: string): string {
  const found = isNotebook(specifier) && !specifier.startsWith('.') ? findImport(specifier, importer) : undefined
  return found?.kind === 'file' ? withSlashes(found.path) : posix.join(posix.dirname(importer), specifier)
}

/** Suffix of a cell's module path. It depends only on the cell's id, so that it stays the same when the cell moves. */
function cellSuffix(id: string): string {
  return `.cell-${createHash('sha1').update(id).digest('hex').slice(0, 12)}`
}
