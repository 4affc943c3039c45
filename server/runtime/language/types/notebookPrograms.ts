/** Makes the programs of notebooks. They share the parsed files, and the variances of the libraries. */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import ts from 'typescript'
import { isSupported } from '../../../../protocols/model/validation/xstateVersions.js'
import { getOrMake } from '../../../common/wire/collections.js'
import { unlessThrown } from '../../../common/wire/errors.js'
import { fileKey } from '../fileKey.js'
import { xstateAt } from '../project/xstateCopy.js'
import { EditedFiles } from './editedFiles.js'
import { NodeModules } from './nodeModules.js'
import { NotebookProgram } from './notebookProgram.js'
import { sampleCell } from './sampleCell.js'
import { libraryFolder, type TypesLayout, typesLayout } from './typesLayout.js'
import { Variances, type VarianceTable } from './variances.js'

/** Files that outlast the process, by their names. */
export interface Cache {
  read(name: string): Buffer | undefined
  write(name: string, content: () => string): void
}

export class NotebookPrograms {
  readonly edited: EditedFiles = new EditedFiles()
  readonly nodeModules: NodeModules = new NodeModules()
  readonly #layout: TypesLayout
  readonly #registry: ts.DocumentRegistry
  readonly #cancellation: ts.HostCancellationToken
  readonly #cache: Cache | undefined
  /** By the version of XState. */
  readonly #variances = new Map<string | undefined, Variances>()

  constructor(layout: TypesLayout, cancellation: ts.HostCancellationToken, cache?: Cache) {
    this.#layout = layout
    this.#registry = keepingLibraries(ts.createDocumentRegistry(ts.sys.useCaseSensitiveFileNames), layout)
    this.#cancellation = cancellation
    this.#cache = cache
  }

  /** @param path path of the notebook on disk. It need not exist. */
  open(path: string): NotebookProgram {
    const own = xstateAt(dirname(path))?.version
    const version = own && isSupported(own) ? own : this.#bundledVersion
    return this.#program(
      path,
      getOrMake(this.#variances, version, () => this.#variancesWith(this.#tableFor(path, version))),
    )
  }

  /**
   * The variances that the check of a typical cell finds, with the XState of a notebook's folder. Those of recursive
   * types depend on the order in which they are asked for, so a table that is stored always comes from this cell.
   */
  sampleTable(path: string): VarianceTable {
    const variances = this.#variancesWith({})
    const program = this.#program(path, variances)
    program.update([{ id: 'sample', text: sampleCell }])
    this.nodeModules.exactly(() => program.service.getSemanticDiagnostics(program.module('sample')!.path))
    program.dispose()
    return variances.table
  }

  get #bundledVersion(): string | undefined {
    return xstateAt(this.#layout.packages)?.version
  }

  /** The build has made the table for the bundled XState. That for another version is made once, and cached. */
  #tableFor(path: string, version: string | undefined): VarianceTable {
    const bundled = unlessThrown(() => readFileSync(this.#layout.variances, 'utf8'))
    if (!bundled) return {}
    if (version === this.#bundledVersion) return JSON.parse(bundled)
    const name = `variances/${createHash('sha1').update(`${ts.version} ${version} ${bundled}`).digest('hex')}.json`
    const cached = unlessThrown(() => JSON.parse(String(this.#cache?.read(name))))
    if (cached) return cached
    const table = this.sampleTable(path)
    this.#cache?.write(name, () => JSON.stringify(table))
    return table
  }

  #variancesWith(table: VarianceTable): Variances {
    const library = `${fileKey(libraryFolder(this.#layout))}/`
    return new Variances((path) => fileKey(path).startsWith(library), table)
  }

  #program(path: string, variances: Variances): NotebookProgram {
    const { edited, nodeModules } = this
    const shared = { layout: this.#layout, registry: this.#registry, cancellation: this.#cancellation }
    return new NotebookProgram(path, { ...shared, edited, nodeModules, variances })
  }
}

/** The last step of the build. It needs the TypeScript that we bundle. */
export function writeVariances(typesRoot: string): void {
  const layout = typesLayout(typesRoot)
  const programs = new NotebookPrograms(layout, { isCancellationRequested: () => false })
  writeFileSync(layout.variances, JSON.stringify(programs.sampleTable(join(typesRoot, 'sample'))))
}

/** Keeps the bundled declarations parsed when the last notebook closes. The next one would take seconds to read them again. */
function keepingLibraries(documents: ts.DocumentRegistry, { packages }: TypesLayout): ts.DocumentRegistry {
  const folder = `${packages.replaceAll(sep, '/').toLowerCase()}/`
  const isBundled = (path: string) => /\.d\.m?ts$/.test(path) && path.toLowerCase().startsWith(folder)
  return {
    ...documents,
    releaseDocumentWithKey(path, key, kind = ts.ScriptKind.Unknown, format?: ts.ResolutionMode) {
      if (!isBundled(path)) documents.releaseDocumentWithKey(path, key, kind, format)
    },
  }
}
