/** Indexes of the machines in open notebooks, and in those that import an open file. They always match the current texts. */

import { isBuiltin } from 'node:module'
import ts from 'typescript'
import type { Location, Range, TextDocumentPositionParams } from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { documentName, fileAddress, filePath } from '../../common/editor/fileAddress.js'
import { getOrMake } from '../../common/util/collections.js'
import type { CellSource } from '../../runtime/language/cell.js'
import { libraryFiles } from '../../runtime/language/machines/libraryFiles.js'
import { indexMachines, type MachineIndex, ParsedTexts } from '../../runtime/language/machines/machineIndex.js'
import { Occurrences } from '../../runtime/language/machines/names/occurrences.js'
import type { Place } from '../../runtime/language/machines/reading/place.js'
import { codeOf, isNotebook } from '../../runtime/language/notebookFile.js'
import { findImport } from '../../runtime/language/project/findImport.js'
import { isCode } from '../../runtime/language/project/importGraph.js'
import { isInstalled } from '../../runtime/language/project/tsconfigs.js'
import { isXState } from '../../runtime/language/project/xstateCopy.js'
import type { FileTexts } from './fileTexts.js'
import type { Importers } from './importers.js'
import { type OpenNotebooks, rangeOf } from './notebooks.js'

/** Machines and names of one notebook. */
export interface NotebookMachines {
  readonly index: MachineIndex
  readonly occurrences: Occurrences
}

interface Known extends NotebookMachines {
  readonly revision: number
  /** Stamps of the files that the index has read or looked for. */
  readonly files: ReadonlyMap<string, string>
}

export class Machines {
  readonly #known = new Map<string, Known>()
  readonly #texts = new Map<string, ParsedTexts>()

  /** @param parts folder with the sources of the library's machines */
  constructor(
    readonly notebooks: OpenNotebooks,
    readonly files: FileTexts,
    readonly importers: Importers,
    /** Folder with the sources of the library's machines. */
    readonly parts: string,
  ) {
    notebooks.onClose(() => this.#forgetOthers())
    importers.onChange(() => this.#forgetOthers())
  }

  /** URIs of the notebooks that have an index. The open ones come first. */
  get all(): string[] {
    return [...new Set([...this.notebooks.all, ...this.importers.all])]
  }

  /** Document of a cell with its notebook, or of an open file with the first notebook that imports it. */
  find(uri: string): { readonly document: TextDocument; readonly notebook: string } | undefined {
    const cell = this.notebooks.findCell(uri)
    if (cell || !this.files.isEdited(uri)) return cell
    const document = this.files.documentOf(uri)
    const notebook = document && this.all.find((each) => this.of(each).index.ownFiles.has(document.uri))
    return document && notebook ? { document, notebook } : undefined
  }

  /** Index of the notebook at a position of the editor, with the document and the offset. See {@link find}. */
  at({ textDocument, position }: TextDocumentPositionParams) {
    const found = this.find(textDocument.uri)
    if (!found) return undefined
    const { index, occurrences } = this.of(found.notebook)
    return { index, occurrences, ...found, offset: found.document.offsetAt(position) }
  }

  of(notebook: string): NotebookMachines {
    const revision = this.notebooks.revisionOf(notebook)
    const before = this.#known.get(notebook)
    if (before?.revision === revision && this.#areUnchanged(before.files)) return before
    const texts = getOrMake(this.#texts, notebook, () => new ParsedTexts())
    const files = new Map<string, string>()
    const cells = this.cellsOf(notebook)
    if (!this.notebooks.has(notebook)) files.set(notebook, this.files.stampOf(notebook))
    const find = libraryFiles(this.parts, (specifier, importer) => this.#find(notebook, specifier, importer, files))
    const index = indexMachines(cells, find, texts)
    const known = { revision, files, index, occurrences: new Occurrences(index) }
    this.#known.set(notebook, known)
    return known
  }

  /** The code of a closed notebook is one text, whose positions are those of its file. */
  cellsOf(notebook: string): readonly CellSource[] {
    if (this.notebooks.has(notebook)) return this.notebooks.cellsOf(notebook)
    const document = this.files.documentOf(notebook)
    return document ? [{ id: notebook, text: codeOf(document.getText()) }] : []
  }

  /** True if the cells imported user files when the index was last made. */
  importsFiles(notebook: string): boolean {
    return (this.#known.get(notebook)?.files.size ?? 0) > 0
  }

  /** Document of a cell or an imported file, by its URI. */
  documentOf(source: string): TextDocument | undefined {
    return this.notebooks.findCell(source)?.document ?? this.files.documentOf(source)
  }

  /** Reason why this notebook may not change a text; `undefined` if it may. */
  refusalOf(source: string): string | undefined {
    const name = documentName(source)
    if (source.startsWith(`${fileAddress(this.parts)}/`)) {
      return `This name is declared in ${name} of protocol-notebook, which cannot be changed.`
    }
    return isNotebook(source) ? `This name is also in ${name}. Change it there first.` : undefined
  }

  /** Change stamp of a cell or an imported file: a string that differs after every change. */
  stampOf(source: string): string {
    const cell = this.notebooks.findCell(source)?.document
    return cell ? `cell ${cell.version}` : this.files.stampOf(source)
  }

  rangeOf(place: Place): Range | undefined {
    const document = this.documentOf(place.source)
    return document && rangeOf(document, place)
  }

  locationOf(place: Place): Location | undefined {
    const range = this.rangeOf(place)
    return range && { uri: place.source, range }
  }

  #forgetOthers(): void {
    const { all } = this
    for (const notebook of this.#known.keys()) {
      if (all.includes(notebook)) continue
      this.#known.delete(notebook)
      this.#texts.delete(notebook)
    }
  }

  #areUnchanged(files: ReadonlyMap<string, string>): boolean {
    return [...files].every(([uri, stamp]) => this.files.stampOf(uri) === stamp)
  }

  #find(notebook: string, specifier: string, importer: string, files: Map<string, string>) {
    const from = filePath(importer) ?? this.notebooks.pathOf(notebook)
    const consulted = new Set<string>()
    const exists = (path: string) => ts.sys.fileExists(path) || this.files.isEdited(fileAddress(path))
    const found = findImport(specifier, from, consulted, exists)
    // Packages are not read. An import that finds nothing may find a file later.
    const isMissing = (found.kind === 'package' ? found.otherwise : found).kind === 'refused'
    if ((found.kind !== 'file' && !isMissing) || isXState(specifier) || isBuiltin(specifier)) return undefined
    for (const path of found.kind === 'file' ? consulted.add(found.path) : consulted) {
      if (!isInstalled(path)) files.set(fileAddress(path), this.files.stampOf(fileAddress(path)))
    }
    const document = found.kind === 'file' && isCode(found) && this.files.documentOf(fileAddress(found.path))
    if (!document) return undefined
    const text = document.getText()
    return { id: document.uri, text: isNotebook(found.path) ? codeOf(text) : text }
  }
}
