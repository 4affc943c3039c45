/**
 * Requests to TypeScript about a cell, and their answers. Offsets are UTF-16 units from the start of the cell's text.
 * Answers have the data types of LSP, unless the language server has more to do with them than to pass them on.
 * Generated text is never part of an answer.
 */

import type {
  CallHierarchyIncomingCall,
  CallHierarchyItem,
  CallHierarchyOutgoingCall,
  CodeAction,
  CompletionItem,
  CompletionList,
  DocumentHighlight,
  DocumentSymbol,
  FoldingRange,
  InlayHint,
  Location,
  LocationLink,
  Position,
  Range,
  SelectionRange,
  SignatureHelp,
  TextEdit,
  WorkspaceSymbol,
} from 'vscode-languageserver-types'
import type { TextSpan } from './cell.js'

/** Changes of documents, by their URIs. */
export type Changes = { readonly [uri: string]: DocumentChanges }

export interface DocumentChanges {
  /** The document text for which the changes were computed. Their ranges are invalid in any other text. */
  readonly text: string
  /** Changes that do not overlap. */
  readonly changes: TextEdit[]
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

/** The `data` of a completion item: what the request for its details needs. */
export interface ItemOrigin {
  readonly cell: string
  readonly offset: number
  readonly name: string
  /** The module from which the name is imported. */
  readonly source?: string
}

/** Declaration and documentation of a name. */
export interface HoverDescription {
  readonly range: Range
  /** Declaration of the name in TypeScript. */
  readonly signature: string
  /** Roles, states and messages of a protocol, a machine or a node, in Markdown; `''` for anything else. */
  readonly summary: string
  /** The name's documentation comment, in Markdown; `''` if there is none. */
  readonly documentation: string
}

/** Reason why a name cannot be renamed, in words, or the range and text of the name. */
export type Renaming = { readonly refusal: string } | { readonly range: Range; readonly placeholder: string }

export type Renamed = { readonly refusal: string } | { readonly changes: Changes }

/** A quick fix or a refactoring. The language server makes its `edit`, because it knows the versions of the texts. */
export interface Action extends CodeAction {
  readonly kind: string
  /** Code of the diagnostic that the action fixes. */
  readonly resolves?: number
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

export interface TokenClass {
  readonly type: string
  /** Those with a truthy value apply. */
  readonly modifiers: Record<string, boolean | number>
}

export type Token = Position & TokenClass & { readonly length: number }

interface At {
  readonly offset: number
}

/** Data and answer for each kind of request. Each request names a cell, or only a notebook. */
export interface CoreQuestions {
  diagnostics: { asked: object; answer: readonly CellProblem[] }
  /** Type errors of the whole notebook, not of one cell. */
  typeErrors: { asked: object; answer: readonly TypeProblem[] }
  completion: { asked: At & { readonly trigger?: string; readonly style?: Style }; answer: CompletionList }
  completionDetails: {
    asked: { readonly item: CompletionItem; readonly style?: Style }
    answer: CompletionItem | null
  }
  hover: { asked: At; answer: HoverDescription | null }
  signatureHelp: { asked: At & { readonly trigger?: string; readonly again?: boolean }; answer: SignatureHelp | null }
  definition: { asked: At; answer: LocationLink[] | null }
  typeDefinition: { asked: At; answer: Location[] }
  implementation: { asked: At; answer: Location[] }
  references: { asked: At & { readonly declaration: boolean }; answer: Location[] }
  highlights: { asked: At; answer: DocumentHighlight[] }
  prepareRename: { asked: At; answer: Renaming }
  rename: { asked: At & { readonly to: string }; answer: Renamed }
  outline: { asked: object; answer: DocumentSymbol[] }
  symbols: { asked: { readonly query: string }; answer: WorkspaceSymbol[] }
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
  format: { asked: { readonly span?: TextSpan; readonly style: Style }; answer: TextEdit[] }
  formatTyped: { asked: At & { readonly key: string; readonly style: Style }; answer: TextEdit[] }
  folding: { asked: object; answer: FoldingRange[] }
  selection: { asked: { readonly positions: readonly Position[] }; answer: SelectionRange[] }
  tokens: { asked: { readonly span?: TextSpan }; answer: readonly Token[] }
  inlayHints: { asked: { readonly span: TextSpan; readonly style?: Style }; answer: InlayHint[] }
  callables: { asked: At; answer: CallHierarchyItem[] }
  /** The items in the answers to these two have the `data` of the item in the request. */
  incomingCalls: { asked: { readonly item: CallHierarchyItem }; answer: CallHierarchyIncomingCall[] }
  outgoingCalls: { asked: { readonly item: CallHierarchyItem }; answer: CallHierarchyOutgoingCall[] }
}

/** A feature adds its own kinds by augmenting this interface. */
export interface Questions extends CoreQuestions {}

export type QuestionKind = keyof Questions
export type Asked<K extends QuestionKind> = Questions[K]['asked']
export type Answer<K extends QuestionKind> = Questions[K]['answer']
