/**
 * Finds what the results of a notebook depend on, without running it. `--changed-since`, `--watch`, `--grep` and the
 * cache all use this module.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { EncodingError, readText } from '../../../../notebooks/format/index.js'
import { driversSpecifier, isOwnModule } from '../../../common/util/ownModules.js'
import { analyseCells, type CellSource } from '../../../runtime/language/cells.js'
import { codeCellsOf, codeOf, isNotebook } from '../../../runtime/language/notebookFile.js'
import { stampOf } from '../../../runtime/language/project/fileStamp.js'
import { type FoundFile, findImport } from '../../../runtime/language/project/findImport.js'
import { isCode } from '../../../runtime/language/project/importGraph.js'
import { foldersFrom, lockFiles } from '../../../runtime/language/project/packageManager.js'
import { pnpFileName } from '../../../runtime/language/project/plugAndPlay.js'
import { isInstalled, tsconfigOf } from '../../../runtime/language/project/tsconfigs.js'
import { type XStateCopy, xstateAt } from '../../../runtime/language/project/xstateCopy.js'
import { type Reach, reachOf, type Unknown } from '../../../runtime/language/sideEffects/reach.js'
import { readNotebook } from '../notebookFile.js'
import { realPathOf } from './realPaths.js'

export interface Dependencies {
  /**
   * Absolute paths of all files that the notebook reads or looks for, also those that do not exist, because a new file
   * may take the place of another one. Each has its {@link stampOf stamp} from before it was read. The paths may lead
   * through links: see {@link realPathOf}.
   */
  readonly files: ReadonlyMap<string, string>
  /** Code of the files and notebooks that the notebook imports, directly or not, by their paths. */
  readonly modules: ReadonlyMap<string, string>
  /** The imports that lead to files, which need not be code. */
  readonly imports: readonly { readonly importer: string; readonly specifier: string; readonly found: FoundFile }[]
  /** Files that the project's copies of XState consist of. */
  readonly xstate: ReadonlySet<string>
  /** Paths of the logs that the notebook opens. */
  readonly logs: ReadonlySet<string>
  /** Paths of the files that the notebook writes, as far as its code shows them. */
  readonly written: ReadonlySet<string>
  /** False if the notebook's code shows that it writes no files. */
  readonly mayWrite: boolean
  /** Kinds of dependencies that cannot be tracked. If there are any, the notebook can never be skipped. */
  readonly unknowns: ReadonlySet<Unknown>
  /** False if its types may depend on more than these files and the declarations of Node.js, such as on a package. */
  readonly areTypesKnown: boolean
  /** The notebook's string literals, resolved as paths: the best guess at which files it reads, if that is unknown. */
  mentioned(): ReadonlySet<string>
}

/** Files that say which packages are installed. */
export const manifests = ['package.json', 'pnpm-workspace.yaml', pnpFileName, ...lockFiles]

/** @param cells the notebook's code cells. Default: those in its file. */
export function dependenciesOf(notebook: string, cells?: readonly CellSource[]): Dependencies {
  const search = new Search(resolve(notebook))
  search.addCells(cells)
  return search
}

class Search implements Dependencies {
  readonly files = new Map<string, string>()
  readonly modules = new Map<string, string>()
  readonly imports: Dependencies['imports'][number][] = []
  readonly xstate = new Set<string>()
  readonly logs = new Set<string>()
  readonly written = new Set<string>()
  readonly unknowns = new Set<Unknown>()
  mayWrite = false
  areTypesKnown = true
  /** Worklist of the imported code files to visit. It replaces recursion, because a chain of imports may be long. */
  readonly #due = new Set<string>()
  readonly #reaches: [path: string, reach: Reach][] = []

  constructor(readonly notebook: string) {
    this.#note([notebook])
    const folder = dirname(notebook)
    for (const start of [folder, realPathOf(folder).path]) {
      this.#note(foldersFrom(start).flatMap((each) => manifests.map((name) => join(each, name))))
      // The kernel runs on the project's XState, even if no cell imports it.
      this.#addXState(this.#consulting((consulted) => xstateAt(start, consulted)))
    }
  }

  addCells(given: readonly CellSource[] | undefined): void {
    const read = given ? { cells: given } : readNotebook(this.notebook)
    if (typeof read === 'string') this.unknowns.add('world')
    else this.#tryTo(() => this.#addCode(this.notebook, analyseCells(read.cells).map(reachOf)))
    for (const path of this.#due) this.#tryTo(() => this.#addModule(path))
  }

  mentioned(): ReadonlySet<string> {
    // Exclude strings such as `..` and `/tmp`: they are usually path fragments, and name very large folders.
    const mayBePath = (text: string) => /^[^\0\n]{1,260}$/.test(text) && !/^[./\\]*$|^\/[^/]*\/?$/.test(text)
    return new Set(
      this.#reaches.flatMap(([path, { strings }]) =>
        strings.filter(mayBePath).flatMap((text) => [path, this.notebook].map((from) => resolve(from, '..', text))),
      ),
    )
  }

  /** Runs `work`, tolerating unreadable files and too deeply nested code. Running the notebook reports those. */
  #tryTo(work: () => void): void {
    try {
      work()
    } catch (error) {
      const isOfInput = error instanceof RangeError || error instanceof EncodingError || 'syscall' in Object(error)
      if (!isOfInput) throw error
      this.unknowns.add('files')
      this.areTypesKnown = false
    }
  }

  #addModule(path: string): void {
    const text = readText(readFileSync(path), path)
    this.modules.set(path, isNotebook(path) ? codeOf(text) : text)
    this.#consulting((consulted) => tsconfigOf(path, consulted))
    // A JavaScript file may have its types in a `.d.ts` file beside it.
    const declarations = path.replace(/\.([cm]?)jsx?$/, '.d.$1ts')
    this.#note([declarations])
    if (this.files.get(declarations)) this.#due.add(declarations)
    this.#addCode(path, reachesOfModule(path, text))
  }

  #addCode(path: string, reaches: readonly Reach[]): void {
    for (const reach of reaches) {
      this.#reaches.push([path, reach])
      this.mayWrite ||= reach.mayWrite
      for (const unknown of reach.unknowns) this.unknowns.add(unknown)
      for (const log of reach.logs) this.logs.add(resolve(this.notebook, '..', log))
      for (const file of reach.written) this.written.add(resolve(this.notebook, '..', file))
    }
    this.#note(this.logs)
    for (const specifier of new Set(reaches.flatMap(({ specifiers }) => specifiers))) this.#addImport(specifier, path)
  }

  #addImport(specifier: string, importer: string): void {
    // A driver reads the files of a schema, and loads packages.
    if (specifier === driversSpecifier) {
      this.unknowns.add('files')
      this.areTypesKnown = false
    }
    if (isOwnModule(specifier)) return
    const meant = this.#consulting((consulted) => findImport(specifier, importer, consulted))
    if (meant.kind === 'xstate') this.#addXState(meant.copy)
    // Node.js loads packages itself, so the files that they depend on are unknown.
    else if (meant.kind === 'package') this.unknowns.add(isBuiltin(specifier) ? 'world' : 'files')
    else if (meant.kind === 'refused') this.unknowns.add('world')
    const isPackage = meant.kind === 'package' && !isBuiltin(specifier)
    this.mayWrite ||= isPackage
    if (isPackage || meant.kind === 'refused') this.areTypesKnown = false
    const found = meant.kind === 'package' ? meant.otherwise : meant
    if (found.kind !== 'file') return
    this.#note([found.path])
    if (meant.kind === 'package' && isInstalled(found.path)) return
    this.imports.push({ importer, specifier, found })
    if (isCode(found)) this.#due.add(found.path)
  }

  #addXState(copy: XStateCopy | undefined): void {
    if (!copy || this.xstate.has(copy.manifest)) return
    const dist = join(copy.manifest, '../dist')
    const names = existsSync(dist) ? readdirSync(dist).filter((name) => /(?<!development)\.cjs\.js$/.test(name)) : []
    for (const path of [copy.manifest, ...names.map((name) => join(dist, name))]) this.xstate.add(path)
    this.#note(this.xstate)
  }

  #consulting<T>(ask: (consulted: Set<string>) => T): T {
    const consulted = new Set<string>()
    const answer = ask(consulted)
    this.#note(consulted)
    return answer
  }

  #note(paths: Iterable<string>): void {
    for (const path of paths) if (!this.files.has(path)) this.files.set(path, stampOf(path))
  }
}

/** Many notebooks import the same files, so each text is parsed once. */
const parsedModules = new Map<string, { readonly text: string; readonly reaches: readonly Reach[] }>()

function reachesOfModule(path: string, text: string): readonly Reach[] {
  const known = parsedModules.get(path)
  if (known?.text === text) return known.reaches
  const reaches = analyseCells(isNotebook(path) ? codeCellsOf(text) : [{ id: path, text }]).map(reachOf)
  parsedModules.set(path, { text, reaches })
  return reaches
}
