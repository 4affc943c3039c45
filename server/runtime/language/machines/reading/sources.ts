/** The parsed cells and files of a machine index, and name resolution across them. */
import ts from 'typescript'
import { appendTo } from '../../../../common/util/collections.js'
import { isOwnModule } from '../../../../common/util/ownModules.js'
import type { CellSource } from '../../cell.js'
import { specifierOf } from '../../imports.js'
import { isNotebook } from '../../notebookFile.js'
import { isInstalled } from '../../project/tsconfigs.js'
import { bySyntax } from '../../syntax.js'
import { bindingOf, bindingsOf, exportedFrom, type NameDeclaration } from './scopes.js'

/**
 * Returns the text of an imported file. Its id is the URI or path that is used in `Place.source`. For a package it
 * returns a file with those exports whose code can be followed; see `libraryFiles.ts`.
 */
export type FindFile = (specifier: string, importer: string) => CellSource | undefined

/** Syntax trees of texts. Only a changed text is parsed again. */
export class ParsedTexts {
  readonly #known = new Map<string, { readonly text: string; readonly file: ts.SourceFile }>()

  parse({ id, text }: CellSource): ts.SourceFile {
    const known = this.#known.get(id)
    if (known?.text === text) return known.file
    const kind = /\.(tsx|jsx)$/.test(id) ? ts.ScriptKind.TSX : ts.ScriptKind.TS
    const file = ts.createSourceFile(id, text, ts.ScriptTarget.ESNext, true, kind)
    this.#known.set(id, { text, file })
    return file
  }

  /** Forgets all texts except those with the given ids. */
  keep(ids: ReadonlySet<string>): void {
    for (const id of this.#known.keys()) if (!ids.has(id)) this.#known.delete(id)
  }
}

/** Meaning of a name: its declaration, or an export of a package. */
export type Meaning =
  | { readonly kind: 'declared'; readonly declaration: NameDeclaration }
  | { readonly kind: 'package'; readonly module: string; readonly name: string }
  /** The name has no known declaration. It is a global, or its import is not written yet. */
  | { readonly kind: 'unknown' }

export class Sources {
  /** Syntax trees of user code: those of the cells in their order, then those of the files. */
  readonly files: readonly ts.SourceFile[]
  /** Position of each code cell in the notebook, by its syntax tree. */
  readonly #cells: ReadonlyMap<ts.SourceFile, number>
  /** For each name, its declarations at the top levels of the cells, in their order. */
  readonly #declared = new Map<string, { index: number; file: ts.SourceFile; declaration: NameDeclaration }[]>()
  readonly #ids = new Map<ts.SourceFile, string>()
  readonly #imports = new Map<string, ts.SourceFile | undefined>()
  readonly #find: FindFile
  readonly #texts: Pick<ParsedTexts, 'parse'>

  constructor(cells: readonly CellSource[], texts: Pick<ParsedTexts, 'parse'>, find: FindFile) {
    this.#find = find
    this.#texts = texts
    this.#cells = new Map(cells.map((cell, index) => [this.#add(cell), index]))
    for (const [file, index] of this.#cells) {
      for (const [name, declaration] of bindingsOf(file)) {
        appendTo(this.#declared, name, { index, file, declaration })
      }
    }
    const files = new Set(this.#cells.keys())
    // The loop also visits the files that it appends, because files import files.
    for (const file of files) {
      for (const specifier of specifiersOf(file).filter(({ text }) => !isPackage(text))) {
        const imported = this.#imported(specifier.text, file)
        if (imported) files.add(imported)
      }
    }
    this.files = [...files]
  }

  /** All syntax trees by their ids, also those of packages that were followed so far. */
  get all(): ReadonlyMap<string, ts.SourceFile> {
    return new Map([...this.#ids].map(([file, id]) => [id, file]))
  }

  /** The user's files that were followed so far, by their ids, each with the specifier in a cell that leads to it. */
  get ownFiles(): ReadonlyMap<string, ts.StringLiteral> {
    const reached = new Map<ts.SourceFile, ts.StringLiteral | undefined>(
      [...this.#cells.keys()].map((cell) => [cell, undefined]),
    )
    const own = new Map<string, ts.StringLiteral>()
    for (const [importer, inCell] of reached) {
      for (const specifier of specifiersOf(importer).filter(({ text }) => !isOwnModule(text))) {
        const file = this.#imports.get(this.#importKey(specifier.text, importer))
        if (!file || reached.has(file) || isInstalled(this.idOf(file))) continue
        reached.set(file, inCell ?? specifier)
        if (!isNotebook(this.idOf(file))) own.set(this.idOf(file), inCell ?? specifier)
      }
    }
    return own
  }

  idOf(file: ts.SourceFile): string {
    return this.#ids.get(file) ?? file.fileName
  }

  /** Meaning of an identifier in one of the texts. */
  meaningOf(identifier: ts.Identifier): Meaning {
    const bound = bindingOf(identifier)
    const file = identifier.getSourceFile()
    if (bound) return this.#meaning(bound, file)
    const cell = this.#cells.get(file) ?? 0
    const earlier = this.#declared.get(identifier.text)?.findLast(({ index }) => index < cell)
    return earlier ? this.#meaning(earlier.declaration, earlier.file) : { kind: 'unknown' }
  }

  /** Declaration of a name; `undefined` if the texts have none, or if the node is no identifier. */
  declarationOf(node: ts.Node): NameDeclaration | undefined {
    const meaning = ts.isIdentifier(node) ? this.meaningOf(node) : undefined
    return meaning?.kind === 'declared' ? meaning.declaration : undefined
  }

  /** Meaning of a member of `import * as name`. */
  memberOf(namespace: NameDeclaration, name: string): Meaning {
    if (namespace.kind !== 'import') return { kind: 'unknown' }
    return this.#exported(namespace.specifier, name, namespace.node.getSourceFile(), 0)
  }

  #meaning(declaration: NameDeclaration, file: ts.SourceFile): Meaning {
    if (declaration.kind !== 'import') return { kind: 'declared', declaration }
    const { specifier, name } = declaration
    if (name === '*' && !isPackage(specifier) && this.#imported(specifier, file))
      return { kind: 'declared', declaration }
    return this.#exported(specifier, name, file, 0)
  }

  #exported(specifier: string, name: string, importer: ts.SourceFile, depth: number): Meaning {
    const outside: Meaning = { kind: 'package', module: specifier, name }
    const file = this.#imported(specifier, importer)
    if (!file) return outside
    if (depth > 20) return { kind: 'unknown' }
    const local = exportedFrom(file, name)
    for (const { from, as } of local.elsewhere) {
      const found = this.#exported(from, as, file, depth + 1)
      if (found.kind !== 'unknown') return found
    }
    if (local.declaration) return this.#meaning(local.declaration, file)
    return isPackage(specifier) ? outside : { kind: 'unknown' }
  }

  #imported(specifier: string, importer: ts.SourceFile): ts.SourceFile | undefined {
    const key = this.#importKey(specifier, importer)
    if (!this.#imports.has(key)) {
      const found = this.#find(specifier, this.idOf(importer))
      this.#imports.set(key, found && this.#add(found))
    }
    return this.#imports.get(key)
  }

  #importKey(specifier: string, importer: ts.SourceFile): string {
    return `${this.idOf(importer)}\n${specifier}`
  }

  #add(source: CellSource): ts.SourceFile {
    const file = this.#texts.parse(source)
    this.#ids.set(file, source.id)
    return file
  }
}

const isPackage = (specifier: string): boolean => !/^\.{0,2}\//.test(specifier)

const specifiersOf = bySyntax((file: ts.SourceFile): readonly ts.StringLiteral[] =>
  file.statements.flatMap((statement) => specifierOf(statement) ?? []),
)
