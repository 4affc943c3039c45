/**
 * Types of a code cell and of what its text declares and uses. Positions are UTF-16 units from the start of the text.
 */
import type ts from 'typescript'

/** Kind of a name: a value at run time, a type, or both. */
export type Meaning = 'value' | 'type' | 'both'

/** A code cell: the URI of its document and its text. */
export interface CellSource {
  readonly id: string
  readonly text: string
}

/** A range of a cell's text, in UTF-16 units from the start of the text. */
export interface TextSpan {
  readonly start: number
  readonly end: number
}

/** A name that a cell declares at its top level. The span is its first declaration. */
export interface Declaration extends TextSpan {
  readonly name: string
  /**
   * `both` for classes, enums and namespaces. Also for imports, because the parser does not know what a module exports.
   */
  readonly meaning: Meaning
  /** True if the cell's own text exports the name. */
  readonly exported: boolean
  readonly imported: boolean
}

/** One occurrence of a name that its cell does not declare. */
export interface Reference extends TextSpan {
  readonly name: string
  /** Meaning that the occurrence needs; `both` if either will do (`export { name }`, the left side of `name.Type`). */
  readonly meaning: Meaning
  /** True if the occurrence needs no value at run time: types, and `typeof name` in a type. */
  readonly typeOnly: boolean
}

/** An explicit `import`, `export ... from` or `import('...')`. The span is the specifier with its quotes. */
export interface ModuleImport extends TextSpan {
  readonly specifier: string
  readonly typeOnly: boolean
  readonly dynamic: boolean
}

export interface SyntaxProblem extends TextSpan {
  readonly message: string
  /** TypeScript's code of the diagnostic. */
  readonly code: number
}

/** The result of parsing one cell in isolation. */
export interface ParsedCell extends CellSource {
  /** The syntax tree, with parent links. It is empty if the code is nested too deeply. */
  readonly tree: ts.SourceFile
  readonly declarations: readonly Declaration[]
  /** Names in `export { a, b as c } from '...'`. Importers of the notebook see them; its other cells do not. */
  readonly reexports: readonly Pick<Declaration, 'name' | 'meaning'>[]
  readonly references: readonly Reference[]
  readonly imports: readonly ModuleImport[]
  readonly syntax: readonly SyntaxProblem[]
  readonly topLevelAwait: boolean
  /** True if the cell declares names for external values: `declare const process`, or `import fs = require('fs')`. */
  readonly reachesOut: boolean
  /** Text that closes the brackets, template or comment left open in the cell; `''` if none is open. */
  readonly closers: string
}

/** A name that another cell declares, and the places where this cell uses it. */
export interface Link {
  readonly name: string
  /** Id of the cell that declares the name. */
  readonly cell: string
  /** True if no use of the name needs its value at run time. */
  readonly typeOnly: boolean
  readonly spans: readonly TextSpan[]
}

/** A cell and its links to the other cells of its notebook. */
export interface LinkedCell extends ParsedCell {
  /** Free names that an earlier cell declares. Each links to the nearest such cell. */
  readonly uses: readonly Link[]
  /** Free names that only a later cell declares. Using one is an error, unless it is also a global. */
  readonly later: readonly Link[]
  /** All names that the cell could use from earlier cells. */
  readonly visible: VisibleNames
}

/** A cell's view of the names of its notebook. The cells share one table, because a copy for each would be quadratic. */
export interface VisibleNames {
  get(name: string): Visible | undefined
  has(name: string): boolean
  /** The names, in the order of their first declarations. */
  keys(): string[]
}

/** A name that is visible from earlier cells: the nearest cell that declares it, and whether as a value or a type. */
export interface Visible {
  readonly cell: string
  readonly meaning: Meaning
}
