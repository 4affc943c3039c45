/**
 * Loads the modules that cells import: libraries of the kernel, files beside the notebook, packages, and other cells.
 */
import { createRequire } from 'node:module'
import { dirname, join, relative, sep } from 'node:path'
// biome-ignore lint/style/noRestrictedImports: `import.meta.url` is what Node.js makes it
import { pathToFileURL } from 'node:url'
import { Script } from 'node:vm'
import { choose, clockOfNode, ProtocolError, toss } from '../../../../protocols/model/index.js'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import type { ReadFile } from '../../../common/editor/messages.js'
import { driversSpecifier } from '../../../common/util/ownModules.js'
import { noteScript } from '../../../engine/code/inspector.js'
import {
  browserStorages,
  createCount,
  forgetItemsOf,
  loadingAssumptions,
  loadingScope,
  noteLoading,
  running,
} from '../../../engine/confinement/index.js'
import { authorsCode, cellModules, cellScripts } from '../../../tools/simulator/index.js'
import type { FoundFile } from '../../language/project/findImport.js'
import { isXState, type XStateCopy, xstateAt } from '../../language/project/xstateCopy.js'
import type { CompiledCell, CompiledModule, Meaning } from '../kernel/kernelMessages.js'
import { registerScript, SourceError } from '../kernel/stacks.js'
import { cellSpecifier } from '../placeNames.js'
import { xstateVersion } from '../xstateVersion.js'
import { createBrowserScope, isMissingBrowserGlobal, resetPrints, silence } from './browserGlobals.js'
import { attemptCall, failedModule, reasonOf, throwIfFailed } from './failedModule.js'
import { ImportedModules, LazyImports, refuseImport } from './imported.js'
import { type Exports, loadDrivers, loadPackage, viewOf } from './packages.js'
import { createPlaceholder, UnknownValueError } from './placeholder.js'
import { replacementsOfCell } from './replaceModule.js'
import type { Sources } from './sources.js'
import { asTopLevel, interceptStarts } from './topLevelActors.js'

/** Functions with which a cell shows its values. */
export interface Shows {
  /** Receives the value of the cell's last expression. */
  showLast(value: unknown): Promise<void>
  /** Receives the object to which the cell adds its variables while it runs. */
  began?(exports: Exports): void
}

/** A cell or a file. */
interface Importer {
  readonly source: string
  readonly imports: Set<Importer>
}

interface LoadedFile extends ReadFile, FoundFile {
  readonly module: { exports: unknown }
  /** Files such as `tsconfig.json` that determine how this file is resolved and compiled. */
  readonly configs: ReadFile[]
  readonly imports: Set<LoadedFile>
  readonly ready: Promise<void>
  /** File that this file waits for. */
  waitsFor?: LoadedFile
  state: 'loading' | 'loaded' | 'failed'
  /** True if the author has been warned that this file failed to load. */
  isReported?: boolean
}

export class Modules {
  /** Path from which cells import. */
  readonly #notebook: string
  readonly #own: ReadonlyMap<string, Exports>
  readonly #quiet: ReadonlyMap<string, Exports>
  readonly #sources: Sources
  readonly #files = new Map<string, LoadedFile>()
  /** By their specifiers. */
  readonly #cells = new Map<string, Importer>()
  /** Files that were started or found unchanged since a cell last imported something. */
  readonly #current = new Set<LoadedFile>()
  /** Specifiers of the missing modules of which the author has been warned. */
  readonly #reported = new Set<string>()
  readonly #imported = new ImportedModules()
  readonly #lazy: LazyImports
  /** Set if this loader serves a single cell, which calls `replaceModule` or `withDrivers`. */
  #replaced:
    | { readonly cell: string; readonly importer: string; readonly modules: ReadonlyMap<string, object> }
    | undefined

  /**
   * @param folder folder that the imports of cells are resolved from
   * @param own libraries of the kernel by specifier. They have precedence over packages, except for XState.
   * @param quiet the same libraries for the cells of imported notebooks. They show nothing.
   */
  constructor(
    folder: string,
    own: ReadonlyMap<string, Exports>,
    quiet: ReadonlyMap<string, Exports>,
    sources: Sources,
  ) {
    this.#notebook = join(folder, 'notebook')
    this.#own = own
    this.#quiet = quiet
    this.#sources = sources
    this.#lazy = new LazyImports(sources)
  }

  /**
   * Evaluates the code of a cell.
   * @param cells returns the exports of another cell by its specifier
   * @param files receives the files that the cell imports, directly or through other files
   */
  async evaluateCell(
    cell: CompiledCell,
    cells: (specifier: string) => Exports | undefined,
    { showLast, began }: Shows,
    files: Map<string, ReadFile>,
  ): Promise<Exports> {
    const { id } = cell
    registerScript(id, cell, id, id)
    const importer: Importer = { source: id, imports: new Set() }
    this.#cells.set(cellSpecifier(id), importer)
    const noteFile = (file: LoadedFile) => {
      importer.imports.add(file)
      collect(file, files)
    }
    const load = async (modules: Modules, specifier: string) => {
      const other = cells(specifier)
      if (other) cellModules.add(other)
      const needed = this.#cells.get(specifier)
      if (needed) importer.imports.add(needed)
      return other ?? modules.#load(specifier, this.#notebook, noteFile)
    }
    const exports: Exports = {}
    resetPrints()
    cellScripts.add(id)
    authorsCode.set(id, cell.code)
    cellModules.add(exports)
    loadingScope.sources = () => sourcesOf(importer)
    began?.(exports)
    await this.#runCell(id, this.#notebook, cell, load, {
      exports,
      __meta: { url: pathToFileURL(this.#notebook).href, dirname: dirname(this.#notebook), env, glob },
      __show: showLast,
    }).finally(() => delete loadingScope.sources)
    return exports
  }

  /** With `replaceModule` or `withDrivers`, the cell gets a loader of its own, so that no other cell sees a stand-in. */
  async #runCell(
    cell: string,
    importer: string,
    compiled: CompiledModule,
    load: (modules: Modules, specifier: string) => Promise<unknown>,
    names: Record<string, unknown>,
  ): Promise<void> {
    const modules = new Map<string, object>()
    const own = new Modules(dirname(this.#notebook), this.#own, this.#quiet, this.#sources)
    own.#replaced = { cell, importer, modules }
    loadingAssumptions.delete(cell)
    const hasDrivers = compiled.code.includes('withDrivers')
    const loader = () => (hasDrivers || modules.size > 0 ? own : this)
    const hasHandlers = hasDrivers || compiled.code.includes('fromAsync')
    const imports: Imports = {
      async load(specifier) {
        const exports = await load(loader(), specifier)
        if (!hasHandlers) return exports
        await loader().#lazy.load(hasDrivers && Boolean(compiled.lazyImports?.includes(specifier)))
        // This notes the files that have been added.
        return load(loader(), specifier)
      },
      loaded: (specifier) => loader().#loaded(specifier, importer),
    }
    if (hasHandlers && !compiled.code.includes('replaceModule')) {
      const ofCell = new LazyImports(this.#sources)
      ofCell.add(compiled, importer, imports.load)
      await ofCell.load(false)
    }
    const evaluate = () => run(cell, compiled, imports, names)
    // Tracking the cell slows down all promises.
    await (compiled.code.includes('replaceModule') ? replacementsOfCell.run(modules, evaluate) : evaluate())
    const used = loadingAssumptions.get(cell)?.flatMap(({ names }) => names)
    for (const name of modules.keys()) {
      if (!used?.includes(name))
        console.warn(`Nothing imports "${name}" after replaceModule. Call it above the import, in the same cell.`)
    }
  }

  async #findReplacement(specifier: string, found: Meaning['found']): Promise<object | undefined> {
    if (!this.#replaced) return undefined
    const { cell, importer, modules } = this.#replaced
    for (const [name, exports] of modules) {
      const meant = ((await this.#sources.ask({ specifier: name, importer })) as Meaning).found
      if (meant.kind === 'file' && found.kind === 'file' ? meant.source !== found.source : name !== specifier) continue
      noteLoading(cell, 'replacedModules', name)
      const others = createPlaceholder('', (path) => `"${path}" of ${name} is used. Add it to replaceModule.`)
      return Object.setPrototypeOf({ ...exports, __esModule: true }, others)
    }
    return undefined
  }

  /** Lets a file of the project go on without a module that it imports. */
  #goOnWithout(specifier: string, error: unknown, importer: LoadedFile): object | undefined {
    const isMissing = error instanceof MissingImport
    if (!isMissing && !ofPackages.has(Object(error))) return undefined
    if (!this.#reported.has(specifier)) console.warn(`Going on without "${specifier}": ${reasonOf(error)}.`)
    this.#reported.add(specifier)
    noteLoading(importer.source, 'missingModules', specifier)
    return failedModule(specifier, isMissing ? atImport(error) : error, true)
  }

  /** Loads a file or a package, as an import in a cell does. */
  load(specifier: string): Promise<unknown> {
    return this.#load(specifier, this.#notebook, () => {})
  }

  /** The exports of a module, if they are at hand without waiting. */
  #loaded(specifier: string, from: string): unknown {
    return this.#imported.get(specifier, from) ?? this.#own.get(specifier)
  }

  /** @param from path of the file with the import */
  async #load(
    specifier: string,
    from: string,
    note: (file: LoadedFile) => void,
    importer?: LoadedFile,
  ): Promise<unknown> {
    let source: string | undefined
    const noteSource = (file: LoadedFile) => {
      source = file.source
      note(file)
    }
    const exports = await this.#find(specifier, from, noteSource, importer)
    this.#imported.add(specifier, from, { exports, source })
    return exports
  }

  async #find(
    specifier: string,
    from: string,
    note: (file: LoadedFile) => void,
    importer?: LoadedFile,
  ): Promise<unknown> {
    if (specifier === driversSpecifier)
      return loadDrivers(this.#own, this.#sources.packagesFor(dirname(this.#notebook)))
    const own = (importer && isPart(importer) ? this.#quiet : this.#own).get(specifier)
    if (own && !isXState(specifier)) return own
    const { found, configs } = (await this.#sources.ask({ specifier, importer: from })) as Meaning
    const replacement = await this.#findReplacement(specifier, found)
    if (replacement) return replacement
    const packages = this.#sources.packagesFor(dirname(from))
    if (found.kind === 'xstate') {
      const xstate = loadXState(specifier, found.copy, packages, own)
      if (importer) interceptStarts(xstate)
      return xstate
    }
    const exports = found.kind === 'package' && (await loadPackage(specifier, packages).catch(blamePackage))
    if (exports) return exports
    const meant = found.kind === 'package' ? found.otherwise : found
    if (meant.kind === 'refused') {
      importer?.configs.push(...configs.map((path) => ({ path, modified: this.#sources.modified(path) })))
      throw isXState(specifier) ? new ImportError(meant.message) : new MissingImport(meant.message)
    }
    if (!importer) this.#current.clear()
    let file = this.#files.get(meant.source)
    if (!file || (!isLoading(file, importer) && this.#isOutdated(file))) {
      file = this.#startFile(meant, configs)
      this.#files.set(meant.source, file)
    }
    importer?.imports.add(file)
    // In a cycle the importer gets the exports that exist so far, as in any CommonJS program.
    if (!isLoading(file, importer)) {
      if (importer) importer.waitsFor = file
      try {
        await file.ready
      } catch (error) {
        // The error is stale once the file is corrected.
        note(file)
        if (isInstalled(file)) blamePackage(error)
        const isOfItsCode =
          error instanceof UnknownValueError ||
          !(error instanceof ImportError || error instanceof SourceError || error instanceof ProtocolError)
        if (!importer || isPart(importer) || isPart(file) || !isOfItsCode) throw error
        noteLoading(importer.source, 'missingModules', specifier)
        return withoutFile(file, error)
      } finally {
        if (importer) delete importer.waitsFor
      }
    }
    note(file)
    return file.module.exports
  }

  #startFile(found: FoundFile, configs: readonly string[]): LoadedFile {
    const evaluate = () => this.#evaluateFile(file)
    const file: LoadedFile = {
      ...found,
      configs: configs.map((path) => ({ path, modified: this.#sources.modified(path) })),
      modified: this.#sources.modified(found.path),
      module: { exports: {} },
      imports: new Set(),
      state: 'loading',
      // The evaluation starts after this object is complete, because a file may import itself.
      ready: Promise.resolve().then(() => (isPart(file) ? evaluate() : asTopLevel(file.path, evaluate))),
    }
    const ends = (state: LoadedFile['state']) => () => Object.assign(file, { state })
    file.ready.then(ends('loaded'), ends('failed'))
    this.#current.add(file)
    return file
  }

  async #evaluateFile(file: LoadedFile): Promise<void> {
    const { path, source, module } = file
    const compiled = (await this.#sources.ask({ source })) as CompiledModule
    if (compiled.map) {
      registerScript(source, compiled, fileAddress(path), path)
      authorsCode.set(source, compiled.code)
    }
    const folder = dirname(path)
    const load = (modules: Modules, specifier: string) => modules.#load(specifier, path, () => {}, file)
    const names = {
      exports: module.exports,
      module,
      __filename: path,
      __dirname: folder,
      __meta: { url: pathToFileURL(path).href, filename: path, dirname: folder, env, glob },
      __attempt: (specifier: string, call: () => unknown) =>
        isInstalled(file) ? call() : attemptCall(source, specifier, call),
      __count: createCount(relative(dirname(this.#notebook), path).replaceAll(sep, '/')),
    }
    // The output of an imported notebook belongs to it.
    if (isPart(file)) return this.#runCell(source, path, compiled, load, { ...names, console: silence })
    loadingAssumptions.delete(source)
    forgetItemsOf(path)
    const { needed = [], optional = [] } = compiled.globals ?? {}
    for (const name of optional.filter(isMissingBrowserGlobal)) noteLoading(source, 'noBrowser', name)
    const standIns: StandIns = isInstalled(file)
      ? {}
      : {
          globals: createBrowserScope(needed, (name) => noteGlobal(name, source)),
          moduleFor: (specifier, error) => this.#goOnWithout(specifier, error, file),
        }
    const imports: Imports = {
      load: (specifier) => load(this, specifier),
      loaded: (specifier) => this.#loaded(specifier, path),
    }
    await run(source, compiled, imports, names, standIns)
    if (!isInstalled(file)) this.#lazy.add(compiled, path, imports.load)
  }

  /** Checks each file only once per import of a cell, because many import paths may lead to it. */
  #isOutdated(file: LoadedFile): boolean {
    const seen = new Set([file])
    for (const each of seen) {
      if (this.#current.has(each)) continue
      // Retry a failed file, unless its importers went on without it (`isReported`): a retry would load them all twice.
      if (each === file && each.state === 'failed' && !each.isReported) return true
      if ([each, ...each.configs].some(({ path, modified }) => this.#sources.modified(path) !== modified)) return true
      for (const imported of each.imports) seen.add(imported)
    }
    for (const each of seen) this.#current.add(each)
    return false
  }
}

/** Thrown if an import cannot be loaded. */
class ImportError extends Error {
  override readonly name = 'ImportError'
  /** Stack frames of the chain of imports that led to this error, innermost first. */
  imports = ''
}

/** The import leads to no file or package. */
class MissingImport extends ImportError {}

/** Errors with which installed packages have failed to load. */
const ofPackages = new WeakSet<object>()

function blamePackage(error: unknown): never {
  ofPackages.add(Object(error))
  throw error
}

const isInstalled = ({ path }: LoadedFile): boolean => /[\\/]node_modules[\\/]/.test(path)

function noteGlobal(name: string, source: string): void {
  if (!(clockOfNode in globalThis)) noteLoading(source, 'loadedInBlankPage', name)
  // In a step, storage has a record of its own.
  else if (!(name in browserStorages)) running.sources?.substitutions.note({ kind: 'blankPage', names: [name] })
}

/** Gets the calls of `import.meta.glob` that the compiler has left. */
function glob(): never {
  throw new Error(
    'import.meta.glob works only in an imported file, with literal paths (no aliases or []) and the options ' +
      'eager, import and query. Write it so, or replace the file with replaceModule.',
  )
}

/** `import.meta.env` as in a production build of Vite. Files such as `.env` are not read. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => /^(?:VITE|PUBLIC)_/.test(name))),
  MODE: 'production',
  PROD: true,
  DEV: false,
  SSR: false,
  BASE_URL: '/',
}

/**
 * Loads the XState that the importing file's own project has installed, so that its machines behave as they do there.
 * @param own the kernel's copy of the requested XState module
 */
function loadXState(specifier: string, copy: XStateCopy | undefined, packages: string, own: Exports | undefined) {
  if (own && (!copy || copy.version === xstateVersion)) return own
  const here = xstateAt(packages)
  if (copy && here?.version !== copy.version)
    throw new ImportError(`The machines use XState ${copy.version}. Install that version in ${packages}.`)
  try {
    return viewOf({ default: createRequire(join(packages, 'notebook'))(specifier) })
  } catch (error) {
    // Older versions of XState lack `xstate/graph`, so fall back to the kernel's copy.
    if (own && (error as { code?: string }).code === 'ERR_PACKAGE_PATH_NOT_EXPORTED') return own
    throw new ImportError(`Cannot load "${specifier}" from ${packages}: ${(error as Error).message.split('\n')[0]}`)
  }
}

/** What a file of the project gets in place of its application. */
interface StandIns {
  readonly globals?: object | undefined
  /** The exports for an import that has failed; `undefined` if the file cannot go on. */
  moduleFor?(specifier: string, error: unknown): object | undefined
}

interface Imports {
  load(specifier: string): Promise<unknown>
  /** `undefined` unless the module is loaded already. */
  loaded(specifier: string): unknown
}

/** Runs compiled code as the body of an asynchronous function that sees `names`. See `awaitRequires` for its imports. */
async function run(
  file: string,
  { code, nestedRequires }: CompiledModule,
  imports: Imports,
  names: Record<string, unknown>,
  { globals, moduleFor }: StandIns = {},
): Promise<void> {
  const loaded = new Map<string, () => unknown>()
  const errors = new Map<string, unknown>()
  // A missing module causes an error only when the code requires it.
  const __load = async (specifier: string) => {
    try {
      const exports = await imports.load(specifier)
      loaded.set(specifier, () => exports)
    } catch (error) {
      const fail = () => {
        throw atImport(error)
      }
      // Defer the error for a missing JSX runtime: TypeScript imports it in every file with JSX, but machines do not
      // need it.
      const isJsx = specifier.endsWith('/jsx-runtime')
      if (!isJsx) errors.set(specifier, error)
      loaded.set(specifier, isJsx ? () => ({ jsx: fail, jsxs: fail }) : fail)
    }
  }
  const require = (specifier: string) => {
    const give = loaded.get(specifier)
    if (!give) throw new ImportError(`require("${specifier}") needs a literal name; use await import(...) instead.`)
    return give()
  }
  // Only import declarations get stand-ins. Code may catch the error of a `require` or an `import()`.
  const __require = (specifier: string) =>
    (errors.has(specifier) && moduleFor?.(specifier, errors.get(specifier))) || require(specifier)
  const __namespace = (exports: unknown) => (Object(exports).__esModule ? exports : viewOf({ default: exports }))
  const __import = async (given: unknown) => {
    const specifier = String(given)
    if (!(clockOfNode in globalThis)) return __namespace(await imports.load(specifier))
    return __namespace(imports.loaded(specifier) ?? refuseImport(specifier))
  }
  // Lets a check watch what a function imports itself.
  __import.loaded = imports.loaded
  for (const specifier of nestedRequires) await __load(specifier)
  const all = {
    ...names,
    require,
    __require,
    __namespace,
    __ran: throwIfFailed,
    __load,
    __import,
    __early: refuseChoice,
  }
  // Put the code in an inner function, so that it may redeclare names such as `__dirname`.
  const head = `(function () { ${globals ? 'with (this) ' : ''}return function (${Object.keys(all).join(', ')}) { return async function () {`
  const script = new Script(`${head}${code}\n}}})`, { filename: file, columnOffset: -head.length })
  const wrapper = script.runInThisContext()
  // Not for files, whose paths the inspector turns into URLs.
  if (cellScripts.has(file)) noteScript(wrapper, file)
  await wrapper.call(globals)(...Object.values(all))()
}

/** See `compile/earlyChoices.ts`. */
function refuseChoice(called: unknown): unknown {
  if (called !== choose && called !== toss) return called
  const name = called === choose ? 'choose' : 'toss'
  throw new ProtocolError(
    `${name}(...) is called once, while the code loads, so a check would try only one outcome. Write \`() => ${name}(...)\`. For the input of a node use \`oneOf\`, and for an event declare one input for each payload.`,
  )
}

/** Gives an import error a stack that points to the failed import, followed by the chain of importing files. */
function atImport(error: unknown): unknown {
  const isPlaceless = error instanceof SourceError && error.error.frames.length === 0
  if (!(error instanceof ImportError) && !isPlaceless) return error
  const placed = new ImportError(error.message)
  const headline = String(placed)
  placed.imports = (error instanceof ImportError ? error.imports : '') + placed.stack?.slice(headline.length)
  placed.stack = headline + placed.imports
  return placed
}

/** Lets the importer go on without a file whose code has thrown an error. */
function withoutFile(file: LoadedFile, error: unknown): object {
  if (!file.isReported) console.warn(`Going on without ${file.path}, which failed while it loaded: ${reasonOf(error)}.`)
  file.isReported = true
  return failedModule(file.path, error, false, file.module.exports)
}

/** True if `file` waits for `importer`, directly or through other files. The two then import each other. */
function isLoading(file: LoadedFile, importer: LoadedFile | undefined): boolean {
  for (let at: LoadedFile | undefined = file; at && importer; at = at.waitsFor) if (at === importer) return true
  return false
}

function sourcesOf(cell: Importer): string[] {
  const all = new Set([cell])
  for (const { imports } of all) for (const imported of imports) all.add(imported)
  return [...all].map(({ source }) => source)
}

function collect(file: LoadedFile, files: Map<string, ReadFile>, seen = new Set<LoadedFile>()): void {
  if (seen.has(file)) return
  seen.add(file)
  for (const { path, modified } of [file, ...file.configs]) files.set(path, { path, modified })
  for (const imported of file.imports) collect(imported, files, seen)
}

/** True if the module comes from an imported notebook (`path#part`). */
const isPart = ({ path, source }: LoadedFile): boolean => source.startsWith(`${path}#`)
