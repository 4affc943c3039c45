/**
 * Loads the modules that cells import: libraries of the kernel, files beside the notebook, packages, and other cells.
 */
import { Console } from 'node:console'
import { dirname, extname, isAbsolute, join, resolve } from 'node:path'
import { Writable } from 'node:stream'
// biome-ignore lint/style/noRestrictedImports: `import.meta.url` is what Node.js makes it
import { pathToFileURL } from 'node:url'
import { Script } from 'node:vm'
import { isNotebook, partOfNotebook } from '../../language/notebookFile.js'
import { twinRegister } from '../../traces/index.js'
import { fileAddress, filePath } from '../../wire/editor/fileAddress.js'
import { importerIn } from '../bundles/importerIn.js'
import { type Disk, localDisk, type SentFile } from '../cluster/disk.js'
import type { CompiledCell, CompiledModule, ReadFile } from './kernelMessages.js'
import { registerScript, SourceError } from './stacks.js'

/** Exports of a module, by name. */
export type Exports = Record<string, unknown>

/** Returns an imported module at once, because the module was loaded before the code started. */
export type Require = (specifier: string) => unknown

/** Functions with which a cell shows its values. */
export interface Shows {
  /** Receives the value of the cell's last expression. */
  showLast(value: unknown): Promise<void>
}

interface LoadedFile extends ReadFile {
  /** The path; for a notebook followed by `#` and the part that is imported. */
  readonly source: string
  readonly exports: { value: unknown }
  /** Content of the file, from which another machine can load it. */
  content?: SentFile['content']
  readonly imports: Set<LoadedFile>
  readonly ready: Promise<void>
  /** File that this file waits for. */
  waitsFor?: LoadedFile
}

export class Modules {
  readonly #folder: string
  readonly #own: ReadonlyMap<string, Exports>
  readonly #quiet: ReadonlyMap<string, Exports>
  readonly #compile: (path: string) => Promise<CompiledModule>
  readonly #disk: Disk
  readonly #files = new Map<string, LoadedFile>()
  readonly #importers = new Map<string, (specifier: string) => Promise<Exports>>()

  /**
   * @param folder folder that the imports of cells are resolved from
   * @param own libraries of the kernel by specifier. They have precedence over packages in the folder.
   * @param quiet the same libraries for the cells of imported notebooks. They show nothing.
   * @param compile returns the JavaScript of a file, or of a part of a notebook
   * @param disk finds files and packages
   */
  constructor(
    folder: string,
    own: ReadonlyMap<string, Exports>,
    quiet: ReadonlyMap<string, Exports>,
    compile: (source: string) => Promise<CompiledModule>,
    disk: Disk = localDisk,
  ) {
    this.#folder = folder
    this.#own = own
    this.#quiet = quiet
    this.#compile = compile
    this.#disk = disk
  }

  /**
   * Evaluates the code of a cell.
   * @param cells returns the exports of another cell by its specifier
   * @param files receives the files that the cell imports, directly or through other files
   */
  async evaluateCell(
    cell: CompiledCell,
    cells: (specifier: string) => Exports | undefined,
    { showLast }: Shows,
    files: Map<string, ReadFile>,
  ): Promise<Exports> {
    const { id, code, requires, label } = cell
    registerScript(id, cell, id, label.replace(/ \(.*/, ''))
    const load = (specifier: string) => this.#load(specifier, this.#folder, (file) => collect(file, files))
    const required = await preload(
      requires.filter((specifier) => !cells(specifier)),
      load,
    )
    const exports: Exports = {}
    await run(id, code, {
      exports,
      require: (specifier: string) => cells(specifier) ?? required(specifier),
      __import: load,
      __meta: { url: pathToFileURL(join(this.#folder, 'notebook')).href, dirname: this.#folder },
      __show: showLast,
      __twin: twinRegister(id),
    })
    return exports
  }

  /** Files that were loaded, for another machine. */
  get loaded(): SentFile[] {
    return [...this.#files.values()].flatMap(({ path, source, content }) =>
      content ? [{ path, source, content }] : [],
    )
  }

  /** Loads a file or a package, as an import in a cell does. */
  load(specifier: string): Promise<unknown> {
    return this.#load(specifier, this.#folder, () => {})
  }

  #load(specifier: string, folder: string, note: (file: LoadedFile) => void, importer?: LoadedFile): Promise<unknown> {
    const own = (importer && isPart(importer) ? this.#quiet : this.#own).get(specifier)
    if (own) return Promise.resolve(own)
    const isPath = /^\.{0,2}\/|^\.{1,2}$|^file:/.test(specifier) || isAbsolute(specifier)
    return isPath ? this.#loadFile(specifier, folder, note, importer) : this.#loadPackage(specifier, folder)
  }

  async #loadFile(
    specifier: string,
    folder: string,
    note: (file: LoadedFile) => void,
    importer?: LoadedFile,
  ): Promise<unknown> {
    const { notebook: written, part } = partOfNotebook(specifier) ?? { notebook: specifier, part: '' }
    const path = this.#disk.find(resolve(folder, filePath(written) ?? written))
    if (!path) throw new ImportError(`There is no file "${written}" in ${folder}. Correct the path.`)
    const source = isNotebook(path) ? `${path}#${part}` : path
    let file = this.#files.get(source)
    if (!file || (!isLoading(file, importer) && isOutdated(file, this.#disk, new Set()))) {
      file = this.#startFile(path, source)
      this.#files.set(source, file)
    }
    importer?.imports.add(file)
    // In a cycle the importer gets the exports that exist so far, as in any CommonJS program.
    if (!isLoading(file, importer)) {
      if (importer) importer.waitsFor = file
      await file.ready
      if (importer) delete importer.waitsFor
    }
    note(file)
    return file.exports.value
  }

  #startFile(path: string, source: string): LoadedFile {
    const file: LoadedFile = {
      path,
      source,
      modified: this.#disk.modified(path),
      exports: { value: {} },
      imports: new Set(),
      // The evaluation starts after this object is complete, because a file may import itself.
      ready: Promise.resolve().then(() => this.#evaluateFile(file)),
    }
    file.ready.catch(() => {
      if (this.#files.get(source) === file) this.#files.delete(source)
    })
    return file
  }

  async #evaluateFile(file: LoadedFile): Promise<void> {
    const { path, source } = file
    if (extname(path) === '.json') {
      const value = this.#json(path)
      file.content = { json: value }
      const names = typeof value === 'object' && value !== null ? value : {}
      file.exports.value = { ...names, default: value, __esModule: true }
      return
    }
    const compiled = await this.#compile(source)
    file.content = { compiled }
    registerScript(source, compiled, fileAddress(path), path)
    const folder = dirname(path)
    const load = (specifier: string) => this.#load(specifier, folder, () => {}, file)
    const required = await preload(compiled.requires, load)
    const exports = file.exports.value as Exports
    const module = { exports }
    const meta = { url: pathToFileURL(path).href, filename: path, dirname: folder }
    const names = {
      ...{ exports, module, require: required, __filename: path, __dirname: folder },
      ...(isPart(file) && { console: silence }),
    }
    await run(source, compiled.code, {
      ...names,
      __import: load,
      __meta: meta,
      __twin: twinRegister(fileAddress(path)),
    })
    // A CommonJS file may replace its exports object.
    if (module.exports !== exports) file.exports.value = module.exports
  }

  #json(path: string): unknown {
    try {
      return this.#disk.json(path)
    } catch (error) {
      throw new ImportError(`${path} is not JSON: ${(error as Error).message}`)
    }
  }

  async #loadPackage(specifier: string, importing: string): Promise<Exports> {
    const folder = this.#disk.packagesFor(importing)
    let importer = this.#importers.get(folder)
    if (!importer) {
      importer = importerIn(folder)
      this.#importers.set(folder, importer)
    }
    try {
      return viewOf(await importer(specifier))
    } catch (error) {
      const code = (error as { code?: string }).code
      if (code !== 'ERR_MODULE_NOT_FOUND' && code !== 'ERR_UNSUPPORTED_DIR_IMPORT') throw error
      const name = specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/')
      throw new ImportError(
        `Cannot find "${specifier}" from ${folder}. Install it there (npm install ${name}), or correct the name.`,
      )
    }
  }
}

/** Thrown if an import cannot be loaded. */
class ImportError extends Error {
  override readonly name = 'ImportError'
}

/** Loads modules one after the other. A missing module causes an error only when the code requires it. */
async function preload(specifiers: readonly string[], load: (specifier: string) => Promise<unknown>): Promise<Require> {
  const loaded = new Map<string, () => unknown>()
  for (const specifier of specifiers) {
    try {
      const exports = await load(specifier)
      loaded.set(specifier, () => exports)
    } catch (error) {
      loaded.set(specifier, () => {
        // A new error has a stack that leads to the import.
        const isPlaceless = error instanceof SourceError && error.error.frames.length === 0
        throw error instanceof ImportError || isPlaceless ? new ImportError(error.message) : error
      })
    }
  }
  return (specifier) => {
    const give = loaded.get(specifier)
    if (!give) throw new ImportError(`require("${specifier}") needs a literal name; use await import(...) instead.`)
    return give()
  }
}

/** Runs compiled code as the body of an asynchronous function whose parameters are `names`. */
async function run(file: string, code: string, names: Record<string, unknown>): Promise<void> {
  const head = `(async function (${Object.keys(names).join(', ')}) {`
  const script = new Script(`${head}${code}\n})`, { filename: file, columnOffset: -head.length })
  await script.runInThisContext()(...Object.values(names))
}

/**
 * Exports of a package for compiled code. Node.js imports a CommonJS package with `module.exports` as its default
 * export. The view adds the names that Node.js did not detect there. If the package was compiled from an ES module, the
 * default export is `exports.default`, as with TypeScript's `esModuleInterop`.
 */
function viewOf(module: Exports): Exports {
  const whole = (Object(module.default) === module.default ? module.default : {}) as Exports
  const sources = new Map<string, Exports>()
  for (const name of Object.keys(module)) sources.set(name, module)
  for (const name of Object.keys(whole)) if (!sources.has(name)) sources.set(name, whole)
  if ('__esModule' in whole && whole.__esModule && 'default' in whole) sources.set('default', whole)
  sources.delete('__esModule')
  const view: Exports = {}
  for (const [name, source] of sources) Object.defineProperty(view, name, { enumerable: true, get: () => source[name] })
  return Object.defineProperty(view, '__esModule', { value: true })
}

/** True if `file` waits for `importer`, directly or through other files. The two then import each other. */
function isLoading(file: LoadedFile, importer: LoadedFile | undefined): boolean {
  for (let at: LoadedFile | undefined = file; at && importer; at = at.waitsFor) if (at === importer) return true
  return false
}

function isOutdated(file: LoadedFile, disk: Disk, seen: Set<LoadedFile>): boolean {
  if (seen.has(file)) return false
  seen.add(file)
  const { path, modified, imports } = file
  return disk.modified(path) !== modified || [...imports].some((imported) => isOutdated(imported, disk, seen))
}

function collect(file: LoadedFile, files: Map<string, ReadFile>, seen = new Set<LoadedFile>()): void {
  if (seen.has(file)) return
  seen.add(file)
  files.set(file.path, { path: file.path, modified: file.modified })
  for (const imported of file.imports) collect(imported, files, seen)
}

/** Is this a part of a notebook? */
const isPart = ({ path, source }: LoadedFile): boolean => source !== path

/** The `console` of imported notebooks. It prints nothing, because their output belongs to them. */
const silence = new Console(new Writable({ write: (_text, _encoding, done) => done() }))
