/**
 * Requests to TypeScript about a cell, and their answers. Offsets are UTF-16 units from the start of the cell's text.
 * Places in answers name a document, and count lines and characters from 0, as editors do. Generated text is never part
 * of an answer.
 */

import type { TextSpan } from './cell.js'

export interface Position {
  readonly line: number
  readonly character: number
}

export interface PositionRange {
  readonly start: Position
  readonly end: Position
}

/** A range of a document. The document is a cell, or a file by its URI. */
export interface Place {
  readonly uri: string
  readonly range: PositionRange
}

/** Source range of a declaration, and of the name in it. */
export interface Target extends Place {
  readonly nameRange: PositionRange
}

/** Replacement of a range. */
export interface TextChange {
  readonly range: PositionRange
  readonly newText: string
}

/** Changes of documents, by their URIs. */
export type Changes = { readonly [uri: string]: DocumentChanges }

export interface DocumentChanges {
  /** The document text for which the changes were computed. Their ranges are invalid in any other text. */
  readonly text: string
  /** Changes that do not overlap. */
  readonly changes: TextChange[]
}

/** The user's code style preferences. */
export interface Style {
  readonly tabSize: number
  readonly insertSpaces: boolean
  /** TypeScript's options, with the names that editors use under `typescript.format`. */
  readonly format?: { readonly [option: string]: unknown }
  /**
   * TypeScript's preferences, from the settings under `typescript.preferences`, `typescript.suggest` and
   * `typescript.inlayHints`.
   */
  readonly preferences?: { readonly [option: string]: unknown }
}

export interface RelatedPlace extends TextSpan {
  readonly cell: string
  readonly message: string
}

/** A diagnostic of a cell. */
export interface CellProblem extends TextSpan {
  readonly message: string
  /** TypeScript's code of the diagnostic. */
  readonly code: number
  readonly severity: 'error' | 'warning' | 'suggestion'
  /** True for code without effect. Editors show it faded. */
  readonly unnecessary: boolean
  /** True for the use of something deprecated. Editors strike it out. */
  readonly deprecated: boolean
  readonly related: readonly RelatedPlace[]
}

/** A type error, in a cell by its id or in a file by its URI. */
export interface TypeProblem extends Position {
  readonly uri: string
  readonly message: string
  /** TypeScript's code of the error. */
  readonly code: number
}

export interface CompletionEntry {
  readonly name: string
  /** TypeScript's name for the kind of entry: `const`, `function`, `property`, ... */
  readonly kind: string
  /** Sort key. Entries are sorted by this text. */
  readonly order: string
  /** Inserted text. Default: the name. */
  readonly insert?: string
  /** Replaced range. Default: the word before the position. */
  readonly replace?: TextSpan
  readonly deprecated: boolean
  readonly optional: boolean
  /** Module that the entry would be imported from, as shown to the user. */
  readonly from?: string
  /** Further data that a request for the entry's details needs. Plain JSON. */
  readonly key?: CompletionKey
}

/** Distinguishes entries with the same name. */
export interface CompletionKey {
  readonly source?: string
  readonly data?: object
}

export interface SnippetOffer {
  readonly prefix: string
  readonly description: string
  readonly body: string
  /** Sort key, comparable with those of the entries. */
  readonly order: string
  /** Other changes of the cell, such as the imports that the body needs. */
  readonly changes: TextChange[]
}

export interface Completions {
  readonly entries: readonly CompletionEntry[]
  readonly snippets: readonly SnippetOffer[]
  /** True if further typing may bring other entries. */
  readonly incomplete: boolean
}

/** Declaration and documentation of a name. */
export interface NameDescription {
  /** Declaration of the name in TypeScript. */
  readonly signature: string
  /** Roles, states and messages of a protocol, a machine or a node, in Markdown; `''` for anything else. */
  readonly summary: string
  /** The name's documentation comment, in Markdown; `''` if there is none. */
  readonly documentation: string
}

export interface CompletionDetails extends NameDescription {
  /** Other changes of the cell when the user accepts the entry, such as an import. */
  readonly changes: TextChange[]
}

export interface HoverDescription extends NameDescription, TextSpan {}

export interface Signature {
  readonly label: string
  readonly documentation: string
  /** Parameters. `label` is the range of the parameter in the label of the signature. */
  readonly parameters: readonly { readonly label: [number, number]; readonly documentation: string }[]
}

export interface SignatureHelp {
  readonly signatures: readonly Signature[]
  readonly active: number
  readonly activeParameter: number
}

export interface Definition {
  /** Range of the name that the request is about. */
  readonly origin: PositionRange
  readonly targets: readonly Target[]
}

export interface Highlight {
  readonly range: PositionRange
  readonly writes: boolean
}

/** Reason why a name cannot be renamed, in words, or the range and text of the name. */
export type Renaming = { readonly refusal: string } | { readonly range: PositionRange; readonly name: string }

export type Renamed = { readonly refusal: string } | { readonly changes: Changes }

export interface OutlineEntry {
  readonly name: string
  readonly kind: string
  readonly deprecated: boolean
  readonly range: PositionRange
  readonly nameRange: PositionRange
  readonly children: readonly OutlineEntry[]
}

export interface FoundSymbol extends Place {
  readonly name: string
  readonly kind: string
  /** Name of the declaration around the symbol; `''` at the top level of a cell. */
  readonly container: string
  readonly deprecated: boolean
}

/** A quick fix or a refactoring. */
export interface Action {
  readonly title: string
  /** Kind in the terms of the Language Server Protocol: `quickfix`, `refactor.extract.function`, ... */
  readonly kind: string
  /** Code and range of the diagnostic that the action fixes. */
  readonly resolves?: { readonly code: number; readonly span: TextSpan }
  readonly preferred: boolean
  /** Reason why the action is not available here. */
  readonly disabled?: string
  /** Edits of the action. If absent, they are computed on demand from `later`. */
  readonly changes?: Changes
  readonly later?: LaterAction
}

/** An action whose changes are computed when the user chooses it. */
export type LaterAction =
  | { readonly type: 'refactor'; readonly refactor: string; readonly action: string; readonly span: TextSpan }
  | { readonly type: 'fixAll'; readonly fixId: string }

/** Edits of a code action, and the location of a new name that the user may want to change. */
export interface ActionDone {
  readonly changes: Changes
  readonly rename?: Position & { readonly uri: string }
}

export interface FoldingPart {
  readonly startLine: number
  readonly endLine: number
  readonly kind?: 'comment' | 'imports' | 'region'
}

/** A range, linked to the next larger one around it. */
export interface Selection {
  readonly range: PositionRange
  readonly parent?: Selection
}

export interface Token extends Position {
  readonly length: number
  /** Index in `tokenTypes`. The bits of `modifiers` have the order of `tokenModifiers`. */
  readonly type: number
  readonly modifiers: number
}

export interface InlayHint {
  readonly position: Position
  readonly text: string
  readonly kind: 'type' | 'parameter' | 'value'
  readonly spaceBefore: boolean
  readonly spaceAfter: boolean
}

/** A function, or other code that calls functions. */
export interface Callable extends Target {
  readonly name: string
  readonly kind: string
  readonly container: string
}

export interface Call {
  readonly other: Callable
  /** Ranges of the calls in the caller. */
  readonly ranges: PositionRange[]
}

interface At {
  readonly offset: number
}

/** Data and answer for each kind of request. Each request names a cell, or only a notebook. */
export interface Questions {
  diagnostics: { asked: object; answer: readonly CellProblem[] }
  /** Type errors of the whole notebook, not of one cell. */
  typeErrors: { asked: object; answer: readonly TypeProblem[] }
  completion: { asked: At & { readonly trigger?: string; readonly style?: Style }; answer: Completions }
  completionDetails: {
    asked: At & { readonly name: string; readonly key?: CompletionKey; readonly style?: Style }
    answer: CompletionDetails | null
  }
  hover: { asked: At; answer: HoverDescription | null }
  signatureHelp: { asked: At & { readonly trigger?: string; readonly again?: boolean }; answer: SignatureHelp | null }
  definition: { asked: At; answer: Definition | null }
  typeDefinition: { asked: At; answer: readonly Target[] }
  implementation: { asked: At; answer: readonly Target[] }
  references: { asked: At & { readonly declaration: boolean }; answer: Place[] }
  highlights: { asked: At; answer: readonly Highlight[] }
  prepareRename: { asked: At; answer: Renaming }
  rename: { asked: At & { readonly to: string }; answer: Renamed }
  outline: { asked: object; answer: readonly OutlineEntry[] }
  symbols: { asked: { readonly query: string }; answer: readonly FoundSymbol[] }
  actions: {
    asked: {
      readonly span: TextSpan
      readonly problems: readonly { readonly code: number; readonly span: TextSpan }[]
      /** Requested code action kinds, or prefixes such as `refactor`. Default: all kinds. */
      readonly only?: readonly string[]
      /** True if the user asked for actions, false if the caret only moved. */
      readonly invoked: boolean
      readonly style?: Style
    }
    answer: readonly Action[]
  }
  action: { asked: { readonly action: LaterAction; readonly style?: Style }; answer: ActionDone | null }
  format: { asked: { readonly span?: TextSpan; readonly style: Style }; answer: TextChange[] }
  formatTyped: { asked: At & { readonly key: string; readonly style: Style }; answer: TextChange[] }
  folding: { asked: object; answer: FoldingPart[] }
  selection: { asked: { readonly positions: readonly Position[] }; answer: Selection[] }
  tokens: { asked: { readonly span?: TextSpan }; answer: readonly Token[] }
  inlayHints: { asked: { readonly span: TextSpan; readonly style?: Style }; answer: readonly InlayHint[] }
  callables: { asked: At; answer: readonly Callable[] }
  incomingCalls: { asked: { readonly place: Place }; answer: readonly Call[] }
  outgoingCalls: { asked: { readonly place: Place }; answer: readonly Call[] }
}

export type QuestionKind = keyof Questions
export type Asked<K extends QuestionKind> = Questions[K]['asked']
export type Answer<K extends QuestionKind> = Questions[K]['answer']
