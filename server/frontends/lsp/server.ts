/** What the features of the language server share. Each takes the parts that it needs. */

import type {
  ClientCapabilities,
  CodeAction,
  CodeActionParams,
  CompletionItem,
  CompletionParams,
  Connection,
  Location,
  LocationLink,
  Range,
  ReferenceParams,
  RenameParams,
  TextDocumentPositionParams,
  WorkspaceEdit,
} from 'vscode-languageserver/node'
import type { KernelSettings } from '../../runtime/execution/session.js'
import type { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import type { Asker } from './ask.js'
import type { BackgroundKernels } from './backgroundKernels.js'
import type { WorkspaceEdits } from './edits.js'
import type { FileTexts } from './fileTexts.js'
import type { LastReports, TypedReports } from './lastReports.js'
import type { Machines } from './machines.js'
import type { OpenNotebooks } from './notebooks.js'
import type { DiagnosticPublisher } from './publisher.js'
import type { Settings } from './settings.js'
import type { UnsavedImports } from './unsavedImports.js'

export interface Server {
  readonly connection: Connection
  readonly capabilities: ClientCapabilities
  readonly settings: Settings
  readonly notebooks: OpenNotebooks
  readonly texts: FileTexts
  readonly unsaved: UnsavedImports
  readonly machines: Machines
  readonly types: TypeService
  readonly asker: Asker
  readonly edits: WorkspaceEdits
  readonly publisher: DiagnosticPublisher
  readonly reports: LastReports
  readonly typedReports: TypedReports
  readonly kernel: KernelSettings
  readonly backgroundKernels: BackgroundKernels
}

/**
 * A source of answers that knows more about protocols than TypeScript. All methods are optional. A method returns
 * `undefined` if it has no answer, so that the other sources are asked.
 */
export interface Contributor {
  /** Replaces TypeScript's entries. */
  completion?(params: CompletionParams): CompletionItem[] | undefined
  /** Shown above TypeScript's description. */
  hover?(params: TextDocumentPositionParams): { markdown: string; range: Range | undefined } | undefined
  /** Replaces the summary that TypeScript's description has, in Markdown. */
  summary?(params: TextDocumentPositionParams): string | undefined
  /** Replaces TypeScript's definitions. */
  definition?(params: TextDocumentPositionParams): LocationLink[] | undefined
  /** Replaces TypeScript's references. */
  references?(params: ReferenceParams): Location[] | undefined
  /**
   * The first contributor with an answer does the renaming. Throws a ResponseError with the reason if the name cannot
   * be changed.
   */
  prepareRename?(params: TextDocumentPositionParams): { range: Range; placeholder: string } | undefined
  rename?(params: RenameParams): WorkspaceEdit | undefined
  /** Shown before TypeScript's actions. */
  codeActions?(params: CodeActionParams): CodeAction[] | undefined
}
